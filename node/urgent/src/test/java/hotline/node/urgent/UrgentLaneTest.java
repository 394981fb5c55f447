package hotline.node.urgent;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.Views;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a STOP is delivered despite other traffic, floods and errors. */
class UrgentLaneTest {
  private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(60);

  /** The number of statements that a party may send in one burst. */
  private static final int MAX_STATEMENTS_PER_BURST = 600;

  private static final Optional<PeerReply> ACCEPTED_REPLY = Optional.of(PeerReply.empty(204));
  private static final Optional<PeerReply> NO_REPLY = Optional.empty();

  @TempDir Path folder;

  private static boolean isStop(Statement statement) {
    return statement.header().kind() == Kind.STOP.code();
  }

  private static void waitUntil(BooleanSupplier condition, String description) {
    Await.atMost(WAIT_TIMEOUT).until(condition::getAsBoolean, description);
  }

  @Test
  void warningFromTheRecordSoundsOnceItsSendersClockProvesToBeBehind() throws Exception {
    try (UrgentLaneFixture north = new UrgentLaneFixture(folder, _ -> ACCEPTED_REPLY)) {
      north.lane.start();
      MessageBody.Message warning = MessageBody.Message.withoutContent(Kind.WARNING);
      north.trueClockOffset = Duration.ofMinutes(-30);
      north.lane.onRecorded(north.signNextStatement("south", warning));
      north.trueClockOffset = Duration.ofMinutes(-12);
      Statement recent = north.signNextStatement("south", warning);
      north.lane.onRecorded(recent);
      OpenAlarms alarms = north.lane.openAlarms();
      assertThat(alarms.incomingOpenAlarms()).isEmpty();

      north.knownClockOffset = north.trueClockOffset;
      north.lane.onPeerClockFurtherBehind();

      waitUntil(() -> !alarms.incomingOpenAlarms().isEmpty(), "a warning raises its alarm");
      assertThat(alarms.incomingOpenAlarms())
          .extracting(each -> each.statement().id())
          .containsExactly(recent.id());
    }
  }

  @Test
  void stopOvertakesTheStatementInFlightAndAllWaitingOnes() throws Exception {
    List<Statement> delivered = new CopyOnWriteArrayList<>();
    CountDownLatch deliveryStarted = new CountDownLatch(1);
    CountDownLatch receiptsReleased = new CountDownLatch(1);
    Function<Statement, Optional<PeerReply>> south =
        statement -> {
          deliveryStarted.countDown();
          if (!isStop(statement)) {
            awaitLatch(receiptsReleased);
          }
          delivered.add(statement);
          return ACCEPTED_REPLY;
        };
    try (UrgentLaneFixture north = new UrgentLaneFixture(folder, south)) {
      for (int i = 0; i < 5; i++) {
        var _ = north.lane.submit(UrgentLaneFixture.deliveryReceiptBody(i));
      }
      north.lane.start();
      deliveryStarted.await();
      var _ = north.lane.submit(UrgentLaneFixture.stopBody());
      try {
        waitUntil(() -> !delivered.isEmpty(), "the STOP is delivered");
      } finally {
        receiptsReleased.countDown();
      }
      waitUntil(() -> delivered.size() == 6, "all statements are delivered");
      assertThat(isStop(delivered.getFirst())).as("first of %s", delivered).isTrue();
    }
  }

  private static void awaitLatch(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * The recipient never answers the first statement, as if its disk hung while writing it. The
   * other statements must still be delivered.
   */
  @Test
  void undeliverableStatementDoesNotBlockOthers() throws IOException {
    List<Statement> delivered = new CopyOnWriteArrayList<>();
    try (UrgentLaneFixture north =
        new UrgentLaneFixture(
            folder,
            statement -> {
              if (statement.header().sequence() == 1) {
                return NO_REPLY;
              }
              delivered.add(statement);
              return ACCEPTED_REPLY;
            })) {
      for (int i = 0; i < 3; i++) {
        var _ = north.lane.submit(UrgentLaneFixture.stopBody());
      }
      north.lane.start();
      waitUntil(() -> delivered.size() == 2, "the other two statements are delivered");
    }
  }

  @Test
  void onlyTheFirstReceiptForAMessageJustSentShowsThatThePeerIsReachable() throws IOException {
    Set<StatementId> sent = ConcurrentHashMap.newKeySet();
    try (UrgentLaneFixture north =
        new UrgentLaneFixture(
            folder,
            statement -> {
              sent.add(statement.id());
              return Optional.of(PeerReply.empty(204));
            })) {
      north.lane.start();
      StatementId stop = north.lane.submit(UrgentLaneFixture.stopBody()).statement().id();
      waitUntil(() -> sent.contains(stop), "the STOP is sent");
      for (Statement other :
          List.of(
              north.signNextStatement("south", UrgentLaneFixture.stopBody()),
              north.signNextStatement("south", UrgentLaneFixture.deliveryReceiptBody(1)),
              north.signNextStatement("east", new MessageBody.Delivered(stop)))) {
        assertThat(north.deliverAndGetStatus(other)).isEqualTo(204);
      }
      assertThat(north.promptReceipts).isEmpty();

      Statement receipt = north.signNextStatement("south", new MessageBody.Delivered(stop));
      assertThat(north.deliverAndGetStatus(receipt)).isEqualTo(204);
      assertThat(north.deliverAndGetStatus(receipt)).isEqualTo(204);
      assertThat(north.promptReceipts).containsExactly("south");
    }
  }

  @Test
  void refusalByTheRecipientRaisesAWarning() throws IOException {
    Optional<PeerReply> refusal =
        Optional.of(PeerProblems.problem(422, "wrong-line", "Another line."));
    try (UrgentLaneFixture north = new UrgentLaneFixture(folder, _ -> refusal)) {
      north.lane.start();
      var _ = north.lane.submit(UrgentLaneFixture.stopBody());
      waitUntil(() -> !north.warnings().activeWarnings().isEmpty(), "a warning is raised");
      assertThat(north.warnings().activeWarnings())
          .extracting(Views.Trouble::code)
          .containsExactly("urgent-refused-by-south");
      assertThat(north.warnings().activeWarnings().getFirst().sentence())
          .doesNotContain("Another line.");
    }
  }

  /**
   * Someone else who replays one of South's statements must not be able to use up South's rate
   * limit.
   */
  @Test
  void replaysDoNotCountAgainstTheSendersRateLimit() throws IOException {
    try (UrgentLaneFixture north = new UrgentLaneFixture(folder, _ -> NO_REPLY)) {
      Statement old =
          north.signNextStatement("south", MessageBody.Message.withoutContent(Kind.LINE_CHECK));
      for (int i = 0; i <= MAX_STATEMENTS_PER_BURST; i++) {
        assertThat(north.deliverAndGetStatus(old)).isEqualTo(204);
      }
      assertThat(
              north.deliverAndGetStatus(
                  north.signNextStatement("south", UrgentLaneFixture.stopBody())))
          .isEqualTo(204);
    }
  }

  /**
   * A thief with South's node key floods North with STOPs in order to use up South's rate limit.
   * North must still accept the revocation of that key.
   */
  @GateTest
  @Test
  void floodWithAStolenKeyCannotBlockItsRevocation() throws IOException {
    try (UrgentLaneFixture north = new UrgentLaneFixture(folder, _ -> NO_REPLY)) {
      int status = 204;
      while (status == 204) {
        status =
            north.deliverAndGetStatus(
                north.signNextStatement("south", UrgentLaneFixture.stopBody()));
      }
      assertThat(status).isEqualTo(429);
      KeyBody revoke = new KeyBody.Revoke(SigningKey.generate(new SecureRandom()).publicKey(), "");
      assertThat(north.deliverAndGetStatus(north.signNextStatement("south", revoke)))
          .isEqualTo(204);
    }
  }

  /**
   * South's node sends many delivery receipts when another party floods it. Those receipts must not
   * use up the rate limit for South's STOPs.
   */
  @GateTest
  @Test
  void receiptsDoNotUseUpTheRateLimitForStops() throws IOException {
    try (UrgentLaneFixture north = new UrgentLaneFixture(folder, _ -> NO_REPLY)) {
      int status = 204;
      for (int i = 0; status == 204; i++) {
        status =
            north.deliverAndGetStatus(
                north.signNextStatement("south", UrgentLaneFixture.deliveryReceiptBody(i)));
      }
      assertThat(status).isEqualTo(429);
      assertThat(
              north.deliverAndGetStatus(
                  north.signNextStatement("south", UrgentLaneFixture.stopBody())))
          .isEqualTo(204);
    }
  }
}
