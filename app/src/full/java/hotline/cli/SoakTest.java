package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.request.StatusRequest;
import hotline.api.view.PartyState;
import hotline.testkit.Chance;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs two real nodes through three simulated months in about a minute, with every {@link
 * SoakFault}. {@code -Dseed=N} selects another plan, and {@code -Dhotline.soak=10m} repeats
 * three-month periods for at least that long.
 */
@LongTest
@RealTime
class SoakTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final Duration MIN_DURATION =
      Duration.parse("PT" + System.getProperty("hotline.soak", "0s"));

  /**
   * The duration of a fault. It is longer than the one-minute timeout after which the sequencer of
   * a frozen node gives up.
   */
  private static final Duration FAULT_DURATION = Duration.ofSeconds(75);

  /** The time within which an isolated node must raise a warning. */
  private static final Duration WARNING_TIMEOUT = Duration.ofSeconds(20);

  @TempDir Path folder;

  @Test
  void lineStillWorksAfterMonthsOfFaults() throws Exception {
    long endNs = System.nanoTime() + MIN_DURATION.toNanos();
    Chance chance = Chance.of(SEED);
    Set<SoakFault> faults = SoakFault.selectedFaults();
    try (SoakLine line = new SoakLine(folder)) {
      SoakWorkload workload = new SoakWorkload(line);
      workload.takeWatchesAndOpenLine();
      SoakSummary summary = new SoakSummary(line, workload);
      try {
        do {
          SoakPlan plan = new SoakPlan(chance, faults);
          System.out.printf("soak: -Dseed=%d, %s%n", SEED, plan);
          for (int day = 1; day <= SoakPlan.DURATION_DAYS; day++) {
            simulateDay(line, workload, summary, chance, plan, day);
          }
          verifyLineWorks(line, workload);
        } while (System.nanoTime() < endNs);
        workload.verifyNoStatementIsLost();
      } finally {
        summary.print();
      }
    }
  }

  /**
   * Simulates one day, on which at least one statement is submitted and confirmed by both nodes.
   */
  private static void simulateDay(
      SoakLine line,
      SoakWorkload workload,
      SoakSummary summary,
      Chance chance,
      SoakPlan plan,
      int day)
      throws Exception {
    Instant next = line.clock.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1));
    Duration hour = Duration.ofMinutes(chance.between(0, 11 * 60));
    line.clock.advanceWallClock(Duration.between(line.clock.now(), next).plus(hour));
    String party = chance.pick(SoakLine.PARTIES);
    assertThat(workload.sendText(party, "Day " + day + ".")).isTrue();
    if (chance.oneIn(4)) {
      String _ = workload.sendUrgentMessage(party, "WARNING", null);
    }
    var _ = workload.awaitAllConfirmed("a quiet day, " + day);
    Optional<SoakPlan.ScheduledFault> event = plan.faultOnDay(day);
    if (event.isPresent()) {
      summary.recordRecovery(day, event.get(), runFault(line, workload, event.get()));
    }
  }

  /**
   * Injects a fault, submits statements during and after it, and returns the time until all are
   * confirmed.
   */
  private static Duration runFault(
      SoakLine line, SoakWorkload workload, SoakPlan.ScheduledFault event) throws Exception {
    line.beginFault(event);
    line.clock.advanceWallClock(Duration.ofHours(event.hours()));
    line.clock.fastForward(WARNING_TIMEOUT);
    for (String each : event.isolatedParties()) {
      String warningCode = "not-reachable-" + SoakLine.otherParty(each);
      workload.awaitCondition(
          () -> line.hasWarning(each, warningCode),
          each + " raises a warning",
          "the start of " + event);
    }
    for (String each : event.runningParties()) {
      boolean _ = workload.sendText(each, "Beside a fault.");
      String _ = workload.sendUrgentMessage(each, "STOP", event.fault());
    }
    line.clock.fastForward(FAULT_DURATION);
    line.endFault(event);
    String precedingEvent = event.toString();
    for (String each : SoakLine.PARTIES) {
      assertThat(workload.sendText(each, "After a fault.")).as(precedingEvent).isTrue();
      String _ = workload.sendUrgentMessage(each, "WARNING", null);
    }
    return workload.awaitAllConfirmed(precedingEvent);
  }

  private static void verifyLineWorks(SoakLine line, SoakWorkload workload) {
    for (String party : SoakLine.PARTIES) {
      Reply notice = workload.declareFlight(party);
      assertThat(notice.state()).as("%s", notice).isNotEqualTo(Reply.State.REFUSED);
      String _ = workload.sendUrgentMessage(party, "STOP", null);
    }
    workload.performLineChecks("the end");
    var _ = workload.awaitAllConfirmed("the end");
    for (String party : SoakLine.PARTIES) {
      assertThat(line.api(party).notices().notices(false)).hasSize(2);
    }
    Reply suspended =
        line.api(SoakLine.SOUTH)
            .submit(new StatusRequest.State(PartyState.SUSPENDED, null, null, "A pause."));
    assertThat(suspended.done()).as("%s", suspended).isTrue();
    Reply offer =
        line.api(SoakLine.SOUTH).submit(new StatusRequest.Offer(null, "Shall we go on?", 600));
    String id = Objects.requireNonNull(offer.id(), offer::toString);
    awaitAgreement(
        line, () -> workload.newestOpenOfferId(SoakLine.NORTH).filter(id::equals).isPresent());
    Reply agreed =
        line.api(SoakLine.NORTH)
            .submit(new StatusRequest.Decide(id, StatusRequest.Verb.ACCEPT, ""));
    assertThat(agreed.done()).as("%s", agreed).isTrue();
    for (String party : SoakLine.PARTIES) {
      awaitAgreement(
          line,
          () ->
              line.api(party).line().parties().stream()
                  .map(it -> it.state().name())
                  .allMatch("IN_FORCE"::equals));
      assertThat(line.api(party).line().troubles()).as(party).isEmpty();
    }
  }

  private static void awaitAgreement(SoakLine line, BooleanSupplier condition) {
    MultiProcessLine.awaitCondition(condition, "both agree: " + line.describeAllNodes());
  }
}
