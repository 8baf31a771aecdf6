// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.rqlite.testkit.Eventually;

/// A real port whose log blocks, as it does on a slow disk.
class CallThreadsTest {
    private static final String RAFT = "ratis.grpc.RaftServerProtocolService";
    private static final MethodDescriptor<byte[], byte[]> APPEND =
            method("appendEntries", MethodDescriptor.MethodType.BIDI_STREAMING);
    private static final MethodDescriptor<byte[], byte[]> VOTE =
            method("requestVote", MethodDescriptor.MethodType.UNARY);

    private final CompletableFuture<Boolean> disk = new CompletableFuture<>();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final AtomicInteger resets = new AtomicInteger();
    private PeerNode node;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws IOException {
        node = PeerNode.startWith(ServerServiceDefinition.builder(RAFT)
                .addMethod(VOTE, (call, _) -> answer(call))
                .addMethod(APPEND, (call, _) -> {
                    threads.add(Thread.currentThread());
                    disk.join();
                    return answer(call);
                })
                .build());
        channel = NettyChannelBuilder.forAddress("127.0.0.1", node.port())
                .usePlaintext()
                .build();
    }

    @AfterEach
    void stop() {
        disk.complete(true);
        channel.shutdownNow();
        node.close();
    }

    @Test
    void streamsThatAreResetAtOnceTakeFewThreadsAndHoldNothingElseUpI10() throws Exception {
        assertThat(ask(VOTE).get(30, TimeUnit.SECONDS)).isEqualTo(Status.Code.OK); // the connection stands
        var before = ask(APPEND);

        for (var sent = 1; sent <= CallThreads.WAITING_MAX + 200; sent++) {
            var call = channel.newCall(APPEND, CallOptions.DEFAULT);
            call.start(new ClientCall.Listener<>() {}, new Metadata());
            call.cancel("reset", null);
            if (sent % 50 == 0) assertThat(ask(VOTE).get(30, TimeUnit.SECONDS)).isEqualTo(Status.Code.OK);
        }

        assertThat(threads).hasSizeLessThanOrEqualTo(CallThreads.THREADS);
        assertThat(ask(APPEND).get(30, TimeUnit.SECONDS)).isEqualTo(Status.Code.UNAVAILABLE);
        try (var client = PeerNode.client()) {
            assertThat(client.ask(node.address(), new Question.Meta(), PeerNode.SOON)
                            .answer())
                    .isEqualTo(new Answer.Done());
        }
        disk.complete(true);
        assertThat(before.get(30, TimeUnit.SECONDS)).isEqualTo(Status.Code.OK);
        Eventually.passes(() -> assertThat(ask(APPEND).join()).isEqualTo(Status.Code.OK));
        assertThat(resets).as("each would be a line in the log").hasValue(0);
    }

    private CompletableFuture<Status.Code> ask(MethodDescriptor<byte[], byte[]> method) {
        var ended = new CompletableFuture<Status.Code>();
        var call = channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(2, TimeUnit.MINUTES));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        ended.complete(status.getCode());
                    }
                },
                new Metadata());
        call.request(1);
        call.halfClose();
        return ended;
    }

    private ServerCall.Listener<byte[]> answer(ServerCall<byte[], byte[]> call) {
        call.sendHeaders(new Metadata());
        call.sendMessage(new byte[0]);
        call.close(Status.OK, new Metadata());
        return new ServerCall.Listener<>() {
            @Override
            public void onCancel() {
                resets.incrementAndGet();
            }
        };
    }

    private static MethodDescriptor<byte[], byte[]> method(String name, MethodDescriptor.MethodType type) {
        return Wire.ASK.toBuilder()
                .setFullMethodName(RAFT + "/" + name)
                .setType(type)
                .build();
    }
}
