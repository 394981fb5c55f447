package hotline.line.status;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.RulesVersion;
import hotline.line.body.ChannelState;
import hotline.line.body.Scope;
import hotline.record.merkle.Merkle;
import hotline.record.statement.StatementId;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests which of a party's statuses applies to a flight at a given time. {@link StatusHistory},
 * which retains only a limited number of statuses, is compared with a model that retains all of
 * them.
 */
class StatusHistoryTest {
  private static final List<Scope> SAMPLE_SCOPES =
      List.of(
          Scope.WHOLE_LINE, scope("east", null), scope(null, "transit"), scope("east", "transit"));

  /**
   * One predicate for each of four sample flights, which tests whether a status's scope includes
   * that flight. The first flight is neither in the zone "east" nor of the category "transit". The
   * second is only in the zone, the third is only of the category, and the fourth is both.
   */
  private static final List<Predicate<Scope>> SAMPLE_FLIGHT_MATCHERS =
      SAMPLE_SCOPES.stream()
          .<Predicate<Scope>>map(activityScope -> scope -> scope.includes(activityScope))
          .toList();

  private static final int DISTINCT_EFFECTIVE_TIME_COUNT = 3;

  /**
   * Builds every history of three statuses from the sample scopes and effective times. For each
   * sample flight and each time, the applicable status must match the model.
   */
  @Test
  void applicableStatusMatchesModelForAllSequencesOfThreeStatuses() {
    int variants = SAMPLE_SCOPES.size() * DISTINCT_EFFECTIVE_TIME_COUNT;
    for (int historyNumber = 0; historyNumber < variants * variants * variants; historyNumber++) {
      List<ChannelStatus> statuses = new ArrayList<>();
      int rest = historyNumber;
      for (int i = 0; i < 3; i++) {
        statuses.add(
            createStatus(
                i,
                rest % SAMPLE_SCOPES.size(),
                rest / SAMPLE_SCOPES.size() % DISTINCT_EFFECTIVE_TIME_COUNT));
        rest /= variants;
      }
      assertMatchesModel(statuses);
    }
  }

  @GateTest
  @Test
  void longHistoriesRetainEveryStatusThatStillApplies() {
    for (long seed = 0; seed < 20; seed++) {
      Chance chance = Chance.of(seed);
      StatusHistory history = StatusHistory.EMPTY;
      List<ChannelStatus> all = new ArrayList<>();
      for (int i = 0; i < 300; i++) {
        ChannelStatus next =
            createStatus(
                i,
                (int) chance.between(0, SAMPLE_SCOPES.size() - 1),
                i + (int) chance.between(0, 50));
        history = history.withStatus(next, RulesVersion.ONE).orElseThrow();
        all.add(next);
        assertThat(history.said().size()).isLessThanOrEqualTo(StatusHistory.RETAINED_STATUSES_MAX);
        for (Predicate<Scope> flightMatcher : SAMPLE_FLIGHT_MATCHERS) {
          for (int timeUs = i; timeUs < i + 60; timeUs += 7) {
            assertThat(history.statusAt(timeUs, flightMatcher))
                .isEqualTo(expectedStatus(all, timeUs, flightMatcher));
          }
        }
      }
    }
  }

  @Test
  void statusHistoryAtCapacityRejectsNewStatusUnlessItReplacesAnother() {
    StatusHistory history = StatusHistory.EMPTY;
    for (int i = 0; i < StatusHistory.RETAINED_STATUSES_MAX; i++) {
      history =
          history
              .withStatus(createStatus(i, scope("z" + i, null), 0), RulesVersion.ONE)
              .orElseThrow();
    }
    assertThat(history.withStatus(createStatus(99, scope("z99", null), 0), RulesVersion.ONE))
        .isEmpty();
    assertThat(history.withStatus(createStatus(99, Scope.WHOLE_LINE, 1_000), RulesVersion.ONE))
        .as("a status that takes effect later is rejected too")
        .isEmpty();
    assertThat(
            history
                .withStatus(createStatus(99, Scope.WHOLE_LINE, 99), RulesVersion.ONE)
                .map(StatusHistory::said))
        .as("an immediate status for the whole line is always accepted")
        .hasValueSatisfying(statuses -> assertThat(statuses.size()).isLessThanOrEqualTo(64));
    assertThat(history.withStatus(createStatus(99, scope("z7", null), 99), RulesVersion.ONE))
        .as("a status that replaces another is accepted")
        .isPresent();
  }

  private static void assertMatchesModel(List<ChannelStatus> statuses) {
    StatusHistory history = StatusHistory.EMPTY;
    for (ChannelStatus next : statuses) {
      history = history.withStatus(next, RulesVersion.ONE).orElseThrow();
    }
    for (Predicate<Scope> flightMatcher : SAMPLE_FLIGHT_MATCHERS) {
      for (int timeUs = -1; timeUs <= DISTINCT_EFFECTIVE_TIME_COUNT; timeUs++) {
        assertThat(history.statusAt(timeUs, flightMatcher))
            .isEqualTo(expectedStatus(statuses, timeUs, flightMatcher));
      }
    }
    for (int timeUs = -1; timeUs <= DISTINCT_EFFECTIVE_TIME_COUNT; timeUs++) {
      List<ChannelStatus> statusesInEffect = history.statusesInEffect(timeUs);
      for (Predicate<Scope> flightMatcher : SAMPLE_FLIGHT_MATCHERS) {
        assertThat(
                statusesInEffect.reversed().stream()
                    .filter(each -> flightMatcher.test(each.scope()))
                    .findFirst())
            .as("the statuses in effect are enough to find the applicable one")
            .isEqualTo(expectedStatus(statuses, timeUs, flightMatcher));
      }
    }
  }

  private static Optional<ChannelStatus> expectedStatus(
      List<ChannelStatus> statuses, long timeUs, Predicate<Scope> flightMatcher) {
    @Nullable ChannelStatus last = null;
    for (ChannelStatus each : statuses) {
      if (each.effectiveUs() <= timeUs && flightMatcher.test(each.scope())) {
        last = each;
      }
    }
    return Optional.ofNullable(last);
  }

  private static ChannelStatus createStatus(int statusNumber, int scopeIndex, long effectiveUs) {
    return createStatus(statusNumber, SAMPLE_SCOPES.get(scopeIndex), effectiveUs);
  }

  private static ChannelStatus createStatus(int statusNumber, Scope scope, long effectiveUs) {
    return new ChannelStatus(
        "north",
        scope,
        statusNumber % 2 == 0 ? ChannelState.SUSPENDED : ChannelState.IN_FORCE,
        effectiveUs,
        effectiveUs,
        statusNumber,
        null,
        "words",
        new StatementId(Merkle.plain(ByteBuffer.allocate(4).putInt(statusNumber).array())),
        statusNumber,
        List.of());
  }

  private static Scope scope(@Nullable String zone, @Nullable String category) {
    return new Scope(Optional.ofNullable(zone), Optional.ofNullable(category));
  }
}
