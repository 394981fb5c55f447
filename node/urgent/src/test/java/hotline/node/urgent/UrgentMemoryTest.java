package hotline.node.urgent;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.base.DiskThread;
import hotline.node.base.Warnings;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a flood neither exhausts a node's memory nor evicts an active alarm. */
@GateTest
class UrgentMemoryTest {
  /**
   * The number of statements in a flood. It is more than the store of urgent statements retains for
   * one party.
   */
  private static final int FLOOD_STATEMENT_COUNT = 4_000;

  /** The number of statements between two writes to disk. */
  private static final int STATEMENTS_PER_WRITE = 500;

  @TempDir Path folder;
  private UrgentLaneFixture signingFixture;
  private UrgentStore store;

  @BeforeEach
  void setUp() throws IOException {
    signingFixture = new UrgentLaneFixture(folder, _ -> Optional.empty());
    store = openStore();
  }

  private UrgentStore openStore() throws IOException {
    return UrgentStore.open(
        folder.resolve("flooded"),
        Instant.now(),
        new Warnings(InstantSource.system(), () -> {}),
        new DiskThread("test", Duration.ZERO));
  }

  @AfterEach
  void tearDown() throws IOException {
    store.close();
    signingFixture.close();
  }

  private StatementId receiveUrgentStatement(String party, MessageBody body) {
    Statement statement = signingFixture.signNextStatement(party, body);
    UrgentStore.ReceivedStatement received =
        new UrgentStore.ReceivedStatement(statement, Instant.now(), false, true);
    assertThat(store.addReceived(received)).isTrue();
    store.openAlarms.onReceived(received);
    return statement.id();
  }

  private void repeatWithPeriodicWrites(Runnable action) {
    for (int i = 0; i < FLOOD_STATEMENT_COUNT; i++) {
      action.run();
      if (i % STATEMENTS_PER_WRITE == 0) {
        assertThat(store.retryFailedWrites()).isTrue();
      }
    }
  }

  private List<StatementId> activeAlarmIds() {
    return store.openAlarms.incomingOpenAlarms().stream()
        .map(each -> each.statement().id())
        .toList();
  }

  @Test
  void activeAlarmsSurviveAFlood() throws IOException {
    StatementId eastStop = receiveUrgentStatement("east", UrgentLaneFixture.stopBody());
    StatementId southStop = receiveUrgentStatement("south", UrgentLaneFixture.stopBody());
    repeatWithPeriodicWrites(
        () -> receiveUrgentStatement("south", MessageBody.Message.withoutContent(Kind.LINE_CHECK)));
    assertThat(store.receivedStatements().size()).isLessThan(FLOOD_STATEMENT_COUNT);
    assertThat(store.findReceived(southStop)).isPresent();
    assertThat(activeAlarmIds().size()).isLessThan(FLOOD_STATEMENT_COUNT);
    assertThat(activeAlarmIds().containsAll(List.of(eastStop, southStop))).isTrue();

    repeatWithPeriodicWrites(() -> receiveUrgentStatement("south", UrgentLaneFixture.stopBody()));
    StatementId latest = receiveUrgentStatement("south", UrgentLaneFixture.stopBody());
    assertThat(store.receivedStatements().size()).isLessThan(2 * FLOOD_STATEMENT_COUNT);
    assertThat(activeAlarmIds().containsAll(List.of(eastStop, latest))).isTrue();

    int retained = store.receivedStatements().size();
    store.close();
    store = openStore();
    assertThat(store.receivedStatements().size())
        .as("after a restart")
        .isLessThanOrEqualTo(retained);
    assertThat(store.findReceived(eastStop)).isPresent();
  }

  /**
   * A node sends a delivery receipt for every message that it receives, so a flood also fills its
   * store with its own receipts. Evicting those must not evict its own STOP or its receipts to
   * other parties.
   */
  @Test
  void floodEvictsItsOwnReceiptsButNotOwnStopOrReceiptsToOtherParties() {
    Statement ownStop = signingFixture.signNextStatement("north", UrgentLaneFixture.stopBody());
    store.addOwnStatement(ownStop);
    Statement toEast =
        signingFixture.signNextStatement(
            "north",
            new MessageBody.Delivered(
                receiveUrgentStatement("east", UrgentLaneFixture.stopBody())));
    store.addOwnStatement(toEast);
    repeatWithPeriodicWrites(() -> {
      StatementId check =
          receiveUrgentStatement("south", MessageBody.Message.withoutContent(Kind.LINE_CHECK));
      store.addOwnStatement(
          signingFixture.signNextStatement("north", new MessageBody.Delivered(check)));
    });
    assertThat(store.ownStatements().size()).isLessThan(FLOOD_STATEMENT_COUNT);
    assertThat(store.ownStatements().containsAll(List.of(ownStop, toEast))).isTrue();
  }
}
