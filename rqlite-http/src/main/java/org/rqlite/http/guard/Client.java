// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.guard;

/// The client of one exchange, and the time by which it must have done its part. The thread that serves the exchange
/// only, but for [#writeBegins], [#writeEnds] and [#cut].
public sealed interface Client permits ClientConnection, ClientStream {
    /// How the present request's body is framed.
    ///
    /// @return as its head says
    Framing framing();

    /// A body is being read from now on.
    void bodyBegins();

    /// A piece of the body came; the whole is still bounded.
    void bodyMoves();

    /// Bytes of the body came.
    ///
    /// @param count how many since the last call
    void bodyCame(int count);

    /// So many bytes of a body of any size came, which earn their client time for more.
    ///
    /// @param bytes how many
    void bodyEarns(int bytes);

    /// The body was read; the server may take its time.
    void bodyEnds();

    /// A piece of the answer is about to be written.
    void writeBegins();

    /// The piece is with the client's TCP; the next one is for the server to make, which may take its time.
    void writeEnds();

    /// The answer was written; the next request may come.
    void answered();

    /// Work for the client begins, and the thread is interrupted if the client leaves. The body is not read any more.
    ///
    /// @param work decides how soon
    void watchBegins(ClientWatch.Work work);

    /// The work is over. If the thread was interrupted because the client left, that is undone here.
    ///
    /// @return whether the client has left; false if there was no watch
    boolean watchEnds();

    /// Whether the client has given up this exchange but may keep its connection. Any thread.
    ///
    /// @return false with HTTP/1.1
    boolean isReset();

    /// Whether other exchanges go on over the same connection, so that none of them may announce its end.
    ///
    /// @return false with HTTP/1.1
    boolean isShared();

    /// Whether the client speaks HTTP/1.0: it knows no chunks, so the end of an answer whose length is not known
    /// beforehand is the end of the connection.
    ///
    /// @return false with HTTP/1.1 and later
    boolean isOld();

    /// An answer begins whose end is that of the connection. Until [#end] the connection can only be reset, by the end
    /// of this process, too: so what is not whole does not look whole.
    void answerIsOpen();

    /// Ends the exchange after its answer although its body was not read. What the client still sends is read and
    /// dropped, for a second at most: closing a socket with unread bytes would destroy the answer on its way.
    ///
    /// @return whether the connection ended with it
    boolean end();

    /// Ends the connection at once, from any thread; a half-written answer stays half. Does nothing if
    /// the exchange [was reset][#isReset].
    void cut();
}
