// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;

/// Prints so many free ports on one line, for the servers that the examples start.
final class FreePorts {
    public static void main(String[] arguments) throws IOException {
        var sockets = new ArrayList<ServerSocket>();
        for (var left = Integer.parseInt(arguments[0]); left > 0; left--) {
            sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        }
        System.out.println(String.join(" ", sockets.stream().map(socket -> "" + socket.getLocalPort()).toList()));
        for (var socket : sockets) socket.close();
    }
}
