package hotline.node.scenario.group;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.order.GroupAdmin;
import hotline.node.scenario.HostGroup;
import hotline.node.scenario.PowerCut;
import hotline.node.site.ListenAddress;
import hotline.node.tls.MachineTls;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a Raft vote is durable before it is sent. A machine that forgot its vote after a power
 * cut could vote twice in the same term.
 */
@LongTest
@RealTime
class DurableVoteTest {
  private static final RaftGroupId RAFT_GROUP_ID = RaftGroupId.valueOf(new UUID(0x686f746cL, 1));

  /** A Raft term number far higher than any that the machines reach through their own elections. */
  private static final long HIGH_RAFT_TERM = 1_000_000;

  @TempDir Path folder;

  @Test
  void grantedVoteSurvivesPowerCut() throws Exception {
    PowerCut powerCut = new PowerCut(Files.createDirectory(folder.resolve("power")));
    try (HostGroup host =
        HostGroup.withSimulatedLinks(folder, List.of(HostGroup.OFFICERS_MACHINE, "b"))) {
      host.processes()
          .useSimulatedDisk(
              "b",
              process -> {
                try {
                  return powerCut.installIn(process, host.dataFolder("b"), Optional.empty());
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              });
      host.processes().start(HostGroup.OFFICERS_MACHINE, "b");
      host.addMachine(HostGroup.OFFICERS_MACHINE, "b");
      List<String> ids =
          host.listMembers(HostGroup.OFFICERS_MACHINE).stream()
              .map(GroupAdmin.Machine::id)
              .toList();
      String voter = ids.stream().filter(id -> id.startsWith("b-")).findFirst().orElseThrow();
      String candidate = ids.stream().filter(id -> !id.equals(voter)).findFirst().orElseThrow();
      host.processes().kill(HostGroup.OFFICERS_MACHINE);
      ManagedChannel channel = openChannelToMachineB(host);
      try {
        host.waitUntil(() -> requestVote(channel, candidate, voter), "the vote is granted");
      } finally {
        channel.shutdownNow();
      }
      host.processes().kill("b");
      powerCut.restoreSurvivingFiles(host.dataFolder("b"), Optional.empty());
      Path log = host.dataFolder("b").resolve("order").resolve(RAFT_GROUP_ID.getUuid().toString());
      assertThat(log.resolve("current").resolve("raft-meta"))
          .content()
          .contains("term=" + HIGH_RAFT_TERM, "votedFor=" + candidate);
    }
  }

  /**
   * Opens a gRPC channel to machine b. The channel uses the TLS identity of the desk machine (the
   * officers' machine), which the test has killed.
   */
  private static ManagedChannel openChannelToMachineB(HostGroup host) throws IOException {
    MachineTls.Managers tls =
        MachineTls.forMachine(
            host.dataFolder(HostGroup.OFFICERS_MACHINE),
            HostGroup.NORTH,
            HostGroup.OFFICERS_MACHINE,
            InstantSource.system(),
            new SecureRandom());
    GrpcTlsConfig tlsConfig =
        new GrpcTlsConfig.Builder()
            .setKeyManager(tls.keys())
            .setTrustManager(tls.trust())
            .setMutualTls(true)
            .setSslProvider(SslProvider.JDK)
            .setProtocols("TLSv1.3")
            .build();
    ListenAddress address = host.network().realAddress("b");
    return NettyChannelBuilder.forAddress(address.host(), address.port())
        .sslContext(GrpcUtil.buildSslContextForClient(tlsConfig))
        .build();
  }

  private static boolean requestVote(ManagedChannel channel, String candidate, String voter) {
    RequestVoteReplyProto reply =
        RaftServerProtocolServiceGrpc.newBlockingStub(channel)
            .requestVote(
                RequestVoteRequestProto.newBuilder()
                    .setServerRequest(
                        RaftRpcRequestProto.newBuilder()
                            .setRequestorId(ByteString.copyFromUtf8(candidate))
                            .setReplyId(ByteString.copyFromUtf8(voter))
                            .setRaftGroupId(
                                RaftGroupIdProto.newBuilder().setId(RAFT_GROUP_ID.toByteString())))
                    .setCandidateTerm(HIGH_RAFT_TERM)
                    .setCandidateLastEntry(
                        TermIndexProto.newBuilder()
                            .setTerm(HIGH_RAFT_TERM)
                            .setIndex(HIGH_RAFT_TERM))
                    .build());
    return reply.getServerReply().getSuccess();
  }
}
