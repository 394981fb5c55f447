package hotline.node.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.node.site.ListenAddress;
import hotline.node.tls.MachineTls;
import hotline.node.tls.TlsIdentity;
import hotline.testkit.Await;
import hotline.testkit.FreePort;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a sequencer that is replicated across several machines with Raft. All the machines run in
 * one process, and are connected by mutual TLS.
 */
@GateTest
@RealTime
class GroupSequencerTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration ELECTION_TIMEOUT = Duration.ofMinutes(3);
  private static final long SNAPSHOT_INTERVAL_ENTRIES = 10;

  /** The name of the hook that Ratis runs whenever a machine receives entries or a heartbeat. */
  private static final String APPEND_ENTRIES_HOOK = "RaftServerImpl.appendEntries";

  @TempDir Path folder;

  private final List<GroupSequencer> sequencers = new ArrayList<>();
  private final List<ListMachine> machines = new ArrayList<>();
  private final List<ListenAddress> addresses = new ArrayList<>();

  /**
   * An offset that the test adds to the sequencers' clock, so that the timeout for detecting a
   * stuck machine expires without waiting.
   */
  private final AtomicLong clockOffsetNs = new AtomicLong();

  @AfterEach
  void closeSequencers() throws IOException {
    CodeInjectionForTesting.remove(APPEND_ENTRIES_HOOK);
    for (GroupSequencer each : sequencers) {
      each.close();
    }
  }

  private int startMachine(String machineName, boolean isFounder) throws IOException {
    Path data = folder.resolve(machineName);
    Files.createDirectories(data);
    if (machines.isEmpty()) {
      var _ =
          TlsIdentity.loadOrCreateAuthority(
              data, "north", InstantSource.system(), new SecureRandom());
    } else {
      TlsIdentity.copyAuthority(folder.resolve("a"), data);
    }
    ListenAddress address = new ListenAddress("127.0.0.1", FreePort.next());
    Path order = data.resolve("order");
    GroupMember member =
        new GroupMember(
            GroupMember.loadOrCreateId(order, machineName, new SecureRandom()),
            address,
            isFounder,
            MachineTls.forMachine(
                data, "north", machineName, InstantSource.system(), new SecureRandom()));
    ListMachine machine = new ListMachine();
    GroupSequencer sequencer =
        new GroupSequencer(
            order,
            machine,
            member,
            SNAPSHOT_INTERVAL_ENTRIES,
            () -> System.nanoTime() + clockOffsetNs.get());
    sequencer.start();
    sequencers.add(sequencer);
    machines.add(machine);
    addresses.add(address);
    return machines.size() - 1;
  }

  private Optional<GroupStateMachine> ratisAdapterOf(int machineIndex) {
    return sequencers.get(machineIndex).server().map(GroupSequencer.RunningServer::stateMachine);
  }

  private GroupAdmin newAdminClient() throws IOException {
    return new GroupAdmin(
        addresses.getFirst(),
        MachineTls.forAdministration(
            folder.resolve("a"), "north", InstantSource.system(), new SecureRandom()));
  }

  private static void waitUntil(BooleanSupplier condition) {
    Await.atMost(TIMEOUT).until(condition::getAsBoolean, "the expected state of the sequencer");
  }

  private static byte[] entryBytes(int entryNumber) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(entryNumber).array();
  }

  /**
   * Submits an entry to the sequencer, retrying until it succeeds, and returns the index that the
   * entry was given.
   */
  private static int submitUntilOrdered(Sequencer sequencer, int entryNumber) {
    AtomicInteger index = new AtomicInteger();
    Await.atMost(ELECTION_TIMEOUT)
        .pollingEvery(Duration.ofMillis(50))
        .until(
            () -> {
              try {
                index.set(
                    ByteBuffer.wrap(sequencer.submit(entryBytes(entryNumber), null).join())
                        .getInt());
                return true;
              } catch (CompletionException retry) {
                return false;
              }
            },
            "an index for entry " + entryNumber);
    return index.get();
  }

  private int awaitLeader(int... candidateMachineIndexes) {
    List<Integer> leaders = new ArrayList<>();
    Await.atMost(ELECTION_TIMEOUT)
        .until(
            () -> {
              IntStream.of(candidateMachineIndexes)
                  .filter(i -> sequencers.get(i).isLeading())
                  .forEach(leaders::add);
              return !leaders.isEmpty();
            },
            "a leader");
    return leaders.getFirst();
  }

  @Test
  void everyMachineAcceptsEntriesAndGroupSurvivesLossOfLeader() throws IOException {
    int a = startMachine("a", true);
    assertThat(submitUntilOrdered(sequencers.get(a), 0)).isEqualTo(0);
    int b = startMachine("b", false);
    int c = startMachine("c", false);
    for (int each : new int[] {b, c}) {
      var _ = newAdminClient().addMachine(addresses.get(each));
    }
    int nextEntryIndex = 1;
    for (int round = 0; round < 20; round++) {
      for (int each : new int[] {a, b, c}) {
        assertThat(submitUntilOrdered(sequencers.get(each), nextEntryIndex))
            .isEqualTo(nextEntryIndex);
        nextEntryIndex++;
      }
    }
    nextEntryIndex = assertRecoversAfterRatisCloses(awaitLeader(a, b, c), nextEntryIndex);
    int first = awaitLeader(a, b, c);
    sequencers.get(first).close();
    int survivor = first == a ? b : a;
    int other = first == c ? b : c;
    for (int each : new int[] {survivor, other}) {
      int index = submitUntilOrdered(sequencers.get(each), nextEntryIndex);
      // An entry that was in flight when the leader stopped may be appended twice, because the
      // test's state machine does not remove duplicates.
      assertThat(index).isGreaterThanOrEqualTo(nextEntryIndex);
      nextEntryIndex = index + 1;
    }
    int size = nextEntryIndex;
    waitUntil(() ->
        machines.get(survivor).entries().size() >= size
            && machines.get(other).entries().size() >= size);
    assertThat(machines.get(other).entries())
        .containsExactlyElementsOf(machines.get(survivor).entries());
    assertThat(machines.get(first).entries())
        .containsExactlyElementsOf(
            machines.get(survivor).entries().subList(0, machines.get(first).entries().size()));
  }

  /**
   * Closes a machine's Ratis server, as Ratis itself does after a long JVM pause, and asserts that
   * the sequencer restarts it and accepts entries again. Returns the index that the next entry will
   * be given.
   */
  private int assertRecoversAfterRatisCloses(int machineIndex, int nextEntryIndex)
      throws IOException {
    GroupSequencer sequencer = sequencers.get(machineIndex);
    GroupSequencer.RunningServer closed = sequencer.server().orElseThrow();
    closed.server().raftDivision().orElseThrow().getRaftServer().close();
    assertThat(sequencer.isRunning()).isFalse();
    waitUntil(() -> sequencer.server().filter(current -> current != closed).isPresent());
    int index = submitUntilOrdered(sequencer, nextEntryIndex);
    assertThat(index).isGreaterThanOrEqualTo(nextEntryIndex);
    return index + 1;
  }

  @Test
  void groupSurvivesLossOfLeaderAsSoonAsTheThirdMachineIsAdded() throws IOException {
    int a = startMachine("a", true);
    assertThat(submitUntilOrdered(sequencers.get(a), 0)).isEqualTo(0);
    int b = startMachine("b", false);
    int c = startMachine("c", false);
    var _ = newAdminClient().addMachine(addresses.get(b));
    AtomicInteger requestsToLose = loseFirstRequestsAfterAdmission(memberId("c"));
    var _ = newAdminClient().addMachine(addresses.get(c));
    int leader = awaitLeader(a, b, c);
    sequencers.get(leader).close();
    assertThat(submitUntilOrdered(sequencers.get(leader == a ? b : a), 1)).isEqualTo(1);
    assertThat(requestsToLose).hasValueLessThanOrEqualTo(0);
  }

  /**
   * Makes a joining machine reject the first 20 requests that the leader sends after admitting it.
   * The other machines then commit the membership change without it. Because the leader backs off
   * after repeated failures, the new machine is unable to vote for several seconds.
   *
   * @return a counter of the requests that remain to be rejected
   */
  private static AtomicInteger loseFirstRequestsAfterAdmission(String memberId) {
    AtomicInteger requestsToLose = new AtomicInteger(20);
    CodeInjectionForTesting.put(
        APPEND_ENTRIES_HOOK,
        (receiver, _, arguments) -> {
          if (receiver.toString().equals(memberId)
              && arguments[1] instanceof AppendEntriesRequestProto request
              && !request.getInitializing()
              && requestsToLose.getAndDecrement() > 0) {
            throw new IllegalStateException("the test loses this request");
          }
          return true;
        });
    return requestsToLose;
  }

  @Test
  void newMachineCatchesUpFromSnapshotBeforeItIsAdded() throws IOException {
    int a = startMachine("a", true);
    for (int i = 0; i < 5 * SNAPSHOT_INTERVAL_ENTRIES; i++) {
      assertThat(submitUntilOrdered(sequencers.get(a), i)).isEqualTo(i);
    }
    int b = startMachine("b", false);
    var _ = newAdminClient().addMachine(addresses.get(b));
    assertThat(machines.get(b).hasCaughtUp()).isTrue();
    waitUntil(() -> machines.get(b).entries().size() == machines.get(a).entries().size());
    assertThat(machines.get(b).entries()).containsExactlyElementsOf(machines.get(a).entries());
    assertThat(submitUntilOrdered(sequencers.get(b), 50)).isEqualTo(50);
  }

  /**
   * Checks that a machine is restarted if it has copied the missing entries from the leader but
   * Ratis has not resumed replication. This happens when Ratis stops asking for the result of the
   * snapshot installation.
   */
  @Test
  void machineStuckAfterCatchingUpIsRestarted() throws Exception {
    int a = startMachine("a", true);
    for (int i = 0; i < 5 * SNAPSHOT_INTERVAL_ENTRIES; i++) {
      assertThat(submitUntilOrdered(sequencers.get(a), i)).isEqualTo(i);
    }
    int b = startMachine("b", false);
    var _ = newAdminClient().addMachine(addresses.get(b));
    waitUntil(() -> machines.get(b).entries().size() == machines.get(a).entries().size());
    GroupStateMachine before = ratisAdapterOf(b).orElseThrow();
    TermIndex installed =
        before
            .notifyInstallSnapshotFromLeader(followerRoleWithLeader(a), TermIndex.valueOf(1, 1))
            .get();
    assertThat(installed.getIndex()).isPositive();
    assertThat(before.isStuckAfterCatchUp()).isFalse();
    clockOffsetNs.set(Duration.ofMinutes(1).toNanos());
    waitUntil(() -> ratisAdapterOf(b).filter(current -> current != before).isPresent());
    assertThat(ratisAdapterOf(b).orElseThrow().isStuckAfterCatchUp()).isFalse();
    int index = submitUntilOrdered(sequencers.get(b), 50);
    assertThat(index).isGreaterThanOrEqualTo(50);
    waitUntil(() -> machines.get(b).entries().size() == machines.get(a).entries().size());
    assertThat(machines.get(b).entries()).containsExactlyElementsOf(machines.get(a).entries());
  }

  private RoleInfoProto followerRoleWithLeader(int leaderMachineIndex) throws IOException {
    RaftPeerProto peer =
        RaftPeerProto.newBuilder()
            .setId(ByteString.copyFromUtf8(memberId("a")))
            .setAddress(
                addresses.get(leaderMachineIndex).host()
                    + ":"
                    + addresses.get(leaderMachineIndex).port())
            .build();
    return RoleInfoProto.newBuilder()
        .setFollowerInfo(
            FollowerInfoProto.newBuilder().setLeaderInfo(ServerRpcProto.newBuilder().setId(peer)))
        .build();
  }

  @Test
  void lostMachineIsReplacedInOneStepAndItsIdIsNotReused() throws IOException {
    int a = startMachine("a", true);
    assertThat(submitUntilOrdered(sequencers.get(a), 0)).isEqualTo(0);
    int b = startMachine("b", false);
    int c = startMachine("c", false);
    for (int each : new int[] {b, c}) {
      var _ = newAdminClient().addMachine(addresses.get(each));
    }
    String lost = memberId("b");
    sequencers.get(b).close();
    int d = startMachine("d", false);
    assertThat(newAdminClient().replaceMachine(lost, addresses.get(d)).id()).startsWith("d-");
    assertThat(submitUntilOrdered(sequencers.get(d), 1)).isEqualTo(1);
    assertThat(newAdminClient().listMachines())
        .extracting(GroupAdmin.Machine::id)
        .doesNotContain(lost)
        .hasSize(3);
    newAdminClient().removeMachine(memberId("c"));
    assertThat(newAdminClient().listMachines()).hasSize(2);
    assertThatThrownBy(() -> newAdminClient().removeMachine(lost))
        .hasMessageContaining("no machine " + lost);
    assertThat(GroupMember.loadOrCreateId(folder.resolve("fresh"), "b", new SecureRandom()))
        .isNotEqualTo(lost);
  }

  @Test
  @LongTest
  void groupMembershipCanChangeWhileEntriesAreSubmitted() throws Exception {
    int a = startMachine("a", true);
    int b = startMachine("b", false);
    int c = startMachine("c", false);
    int d = startMachine("d", false);
    Map<Integer, Integer> indexes = new ConcurrentHashMap<>();
    AtomicBoolean stopped = new AtomicBoolean();
    Thread writer =
        Thread.ofPlatform()
            .start(() -> {
              for (int entryNumber = 0; !stopped.get(); entryNumber++) {
                indexes.put(entryNumber, submitUntilOrdered(sequencers.get(a), entryNumber));
              }
            });
    Runnable awaitProgress =
        () -> {
          int before = indexes.size();
          waitUntil(() -> indexes.size() >= before + 10);
        };
    for (int each : new int[] {b, c}) {
      var _ = newAdminClient().addMachine(addresses.get(each));
      awaitProgress.run();
    }
    String lost = memberId("b");
    sequencers.get(b).close();
    awaitProgress.run();
    var _ = newAdminClient().replaceMachine(lost, addresses.get(d));
    awaitProgress.run();
    newAdminClient().removeMachine(memberId("c"));
    awaitProgress.run();
    assertThat(newAdminClient().listMachines())
        .extracting(GroupAdmin.Machine::id)
        .containsOnly(memberId("a"), memberId("d"));
    // Add the removed machine c to the group again without restarting it. This must work whether or
    // not it has noticed its removal.
    var _ = newAdminClient().addMachine(addresses.get(c));
    awaitProgress.run();
    stopped.set(true);
    writer.join();
    for (int each : new int[] {c, d}) {
      waitUntil(() -> machines.get(each).entries().size() == machines.get(a).entries().size());
      assertThat(machines.get(each).entries()).containsExactlyElementsOf(machines.get(a).entries());
    }
    assertThat(machines.get(a).entries())
        .startsWith(machines.get(b).entries().toArray(byte[][]::new));
    indexes.forEach((entryNumber, index) ->
        assertThat(machines.get(a).entries().get(index)).isEqualTo(entryBytes(entryNumber)));
  }

  @Test
  void startFailsWithAClearErrorWhenThePortIsInUse() throws IOException {
    int a = startMachine("a", true);
    sequencers.get(a).stop();
    try (ServerSocket _ =
        new ServerSocket(addresses.get(a).port(), 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> sequencers.get(a).start())
          .isInstanceOf(IOException.class)
          .hasMessageContaining("machine-listen");
    }
    sequencers.get(a).start();
    assertThat(submitUntilOrdered(sequencers.get(a), 0)).isEqualTo(0);
  }

  private String memberId(String machineName) throws IOException {
    return GroupMember.loadOrCreateId(
        folder.resolve(machineName).resolve("order"), machineName, new SecureRandom());
  }

  @Test
  void leaderRejectsEntriesUntilItIsAllowedToOrder() throws IOException {
    int a = startMachine("a", true);
    waitUntil(() -> sequencers.get(a).isLeading());
    sequencers.get(a).stop();
    boolean[] allowed = new boolean[1];
    var _ =
        sequencers
            .get(a)
            .setGroupListener(
                new Sequencer.GroupListener() {
                  @Override
                  public boolean canOrderEntries() {
                    return allowed[0];
                  }

                  @Override
                  public void onLeadershipChanged(boolean leads) {}

                  @Override
                  public void onFirstEntryFromCurrentLeader() {}
                });
    sequencers.get(a).start();
    waitUntil(() -> sequencers.get(a).isLeading());
    assertThatThrownBy(() -> sequencers.get(a).submit(entryBytes(1), null).join())
        .hasCauseInstanceOf(NotOrderedException.class);
    allowed[0] = true;
    assertThat(submitUntilOrdered(sequencers.get(a), 1)).isEqualTo(0);
  }
}
