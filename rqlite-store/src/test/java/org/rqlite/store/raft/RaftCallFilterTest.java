// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.engine.log.Entry;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.apply.AppliedState;
import org.rqlite.store.apply.ListDatabase;
import org.rqlite.store.wait.Polling;
import org.rqlite.testkit.Ports;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RaftCallFilterTest {
    @TempDir
    static Path folder;

    private RaftNode node;
    private GrpcCall call;

    @BeforeAll
    void start() throws IOException {
        var port = Ports.free();
        var config = new RaftConfig(
                folder.resolve("raft"),
                Files.createDirectories(folder.resolve("tmp")),
                "n1",
                Optional.of(Requests.CLUSTER),
                "127.0.0.1",
                port,
                StoreConfig.Raft.DEFAULT,
                new StoreConfig.Snapshots(Duration.ofSeconds(10), 1000, 1 << 20),
                1L << 30);
        var database = new ListDatabase();
        node = RaftNode.start(
                new RaftNode.Parts(
                        database,
                        new LocalRaftState("n1", new AppliedState(database.recovered())),
                        InstantSource.system(),
                        new SplittableRandom(1),
                        NoPeers.PEERS,
                        new RaftCounters(new Metrics())),
                config,
                new Halts());
        node.found(Requests.CLUSTER, List.of("n1"));
        assertThat(Polling.until(node::isReadyLeader, Duration.ofSeconds(20))).isTrue();
        node.proposer().propose(new Entry.Founded(Requests.founding()));
        call = GrpcCall.to("127.0.0.1:" + port);
    }

    @AfterAll
    void stop() {
        call.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ratis.grpc.AdminProtocolService/setConfiguration",
                "ratis.grpc.AdminProtocolService/transferLeadership",
                "ratis.grpc.AdminProtocolService/groupManagement",
                "ratis.grpc.AdminProtocolService/snapshotManagement",
                "ratis.grpc.AdminProtocolService/leaderElectionManagement",
                "ratis.grpc.AdminProtocolService/groupList",
                "ratis.grpc.AdminProtocolService/groupInfo",
                "ratis.grpc.RaftClientProtocolService/ordered",
                "ratis.grpc.RaftClientProtocolService/unordered"
            })
    void a9AdministrationAndClientsAreRefusedAtThePort(String method) {
        assertThat(call.status(method)).isEqualTo("PERMISSION_DENIED not served to the outside");
    }

    @Test
    void aMethodThatDoesNotExistIsNotServed() {
        assertThat(call.status("ratis.grpc.NoSuchService/call")).startsWith("UNIMPLEMENTED");
    }

    @Test
    void s12AVoteIsAnsweredWhenItsFolderCanBeForced() {
        assertThat(call.status("ratis.grpc.RaftServerProtocolService/requestVote", vote("n1")))
                .isEqualTo("OK");
    }

    @Test
    void aQuestionForTheVoteOfAnotherNodeIsRefused() {
        assertThat(call.status(RaftCallFilter.VOTE, vote("n3")))
                .isEqualTo("UNAVAILABLE node n1 answers at the address of node n3");
    }

    @Test
    void aMessageOfAnotherClusterDoesNotReachRatis() {
        assertThat(call.status(RaftCallFilter.VOTE, vote("n1", new UUID(7, 7))))
                .isEqualTo("UNAVAILABLE node n1 is not in this cluster");
    }

    private static byte[] vote(String of) {
        return vote(of, Requests.CLUSTER);
    }

    private static byte[] vote(String of, UUID cluster) {
        var group =
                RaftGroupIdProto.newBuilder().setId(RaftGroupId.valueOf(cluster).toByteString());
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFromUtf8("n2"))
                        .setReplyId(ByteString.copyFromUtf8(of))
                        .setRaftGroupId(group))
                .setCandidateTerm(1)
                .setCandidateLastEntry(TermIndexProto.newBuilder().setTerm(0).setIndex(0))
                .setPreVote(false)
                .build()
                .toByteArray();
    }
}
