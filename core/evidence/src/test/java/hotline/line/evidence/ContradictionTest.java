package hotline.line.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.ChannelState;
import hotline.line.body.Condition;
import hotline.line.body.Scope;
import hotline.line.body.StatusBody;
import hotline.line.fixture.TestLine;
import hotline.line.status.ChannelStatus;
import hotline.line.status.Contradiction;
import hotline.line.status.Statuses;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the detection of contradictions, which arise when a party declares two different statuses
 * for the same period. The line's state retains both statuses.
 */
class ContradictionTest {
  private static final long HOUR_US = 3600 * TestLine.SECOND_US;
  private static final Scope EAST_ZONE_SCOPE = new Scope(Optional.of("east"), Optional.empty());
  private static final Scope WEST_ZONE_SCOPE = new Scope(Optional.of("west"), Optional.empty());

  private final TestLine line = TestLine.createWithTwoParties();
  private final Statuses statuses = line.state.statuses();

  @Test
  void futureDatedStatusChangeIsNotContradiction() {
    submitStatus(ChannelState.IN_FORCE, 0, Scope.WHOLE_LINE);
    submitStatus(ChannelState.SUSPENDED, line.nowUs + TestLine.SECOND_US, Scope.WHOLE_LINE);
    submitStatus(ChannelState.IN_FORCE, line.nowUs + HOUR_US, Scope.WHOLE_LINE);
    assertThat(statuses.contradictoryStatusesOf("south")).isEmpty();
  }

  @Test
  void backdatedStatusContradictsEarlierStatus() {
    long firstUs = line.nowUs + TestLine.SECOND_US;
    ChannelStatus first = submitStatus(ChannelState.IN_FORCE, firstUs, Scope.WHOLE_LINE);
    line.nowUs += HOUR_US;
    long fromUs = line.nowUs - HOUR_US / 2;
    ChannelStatus second = submitStatus(ChannelState.SUSPENDED, fromUs, Scope.WHOLE_LINE);
    assertThat(second.claimedUs()).isEqualTo(fromUs);
    assertThat(second.effectiveUs()).as("it takes effect when it is signed").isEqualTo(line.nowUs);
    assertThat(second.contradicts()).containsExactly(first.statement());
    assertThat(statuses.contradictoryStatusesOf("south"))
        .containsExactly(new Contradiction(first, second, fromUs, line.nowUs));
    assertThat(statuses.contradictoryStatusesOf("north")).isEmpty();
    assertThat(statuses.isSuspended("south", fromUs))
        .as("the earlier status still applies to the past")
        .isFalse();
  }

  /**
   * Checks the period for which two statuses contradict each other within one zone. A status for
   * the whole line applies in a zone only until a status for that zone takes effect, so a backdated
   * status contradicts it only up to that time.
   */
  @Test
  void contradictionInZoneEndsWhenStatusForThatZoneBegins() {
    ChannelStatus wholeLineStatus =
        submitStatus(ChannelState.SUSPENDED, line.nowUs + TestLine.SECOND_US, Scope.WHOLE_LINE);
    line.nowUs += HOUR_US;
    ChannelStatus east =
        submitStatus(ChannelState.IN_FORCE, line.nowUs + TestLine.SECOND_US, EAST_ZONE_SCOPE);
    line.nowUs += HOUR_US;
    ChannelStatus backdated =
        submitStatus(ChannelState.IN_FORCE, wholeLineStatus.claimedUs(), EAST_ZONE_SCOPE);
    assertThat(statuses.contradictoryStatusesOf("south"))
        .containsExactly(
            new Contradiction(
                wholeLineStatus, backdated, wholeLineStatus.claimedUs(), east.effectiveUs()));
  }

  @Test
  void cancellingScheduledSuspensionIsRecordedAsContradiction() {
    long laterUs = line.nowUs + HOUR_US;
    ChannelStatus announced = submitStatus(ChannelState.SUSPENDED, laterUs, Scope.WHOLE_LINE);
    ChannelStatus reopened =
        submitStatus(ChannelState.IN_FORCE, line.nowUs + TestLine.SECOND_US, Scope.WHOLE_LINE);
    assertThat(statuses.contradictoryStatusesOf("south"))
        .containsExactly(new Contradiction(announced, reopened, laterUs, null));
    assertThat(reopened.contradicts()).containsExactly(announced.statement());
  }

  @Test
  void disjointScopesAndRepeatedStatusAreNotContradictions() {
    submitStatus(ChannelState.SUSPENDED, line.nowUs + HOUR_US, EAST_ZONE_SCOPE);
    submitStatus(ChannelState.IN_FORCE, 0, WEST_ZONE_SCOPE);
    submitStatus(ChannelState.SUSPENDED, 0, EAST_ZONE_SCOPE);
    assertThat(statuses.contradictoryStatusesOf("south")).isEmpty();
    submitStatus(ChannelState.IN_FORCE, TestLine.START_US, Scope.WHOLE_LINE);
    assertThat(statuses.contradictoryStatusesOf("south"))
        .as("a status for the whole line also covers the east zone")
        .hasSize(1);
  }

  @Test
  void backdatedStatusWithDifferentConditionIsContradiction() {
    Condition transit =
        new Condition(
            "transit", List.of(new Condition.Rule(Optional.of("transit"), Optional.empty())));
    submitStatus(ChannelState.IN_FORCE, 0, Scope.WHOLE_LINE);
    line.submitAccepted(
        "south",
        new StatusBody.State(
            ChannelState.IN_FORCE, TestLine.START_US, Optional.of(transit), "as always"));
    assertThat(statuses.contradictoryStatusesOf("south"))
        .singleElement()
        .satisfies(found -> {
          assertThat(found.earlier().condition()).isNull();
          assertThat(found.later().words()).isEqualTo("as always");
        });
  }

  @Test
  void onlyLatestContradictionsAreRetained() {
    for (int i = 0; i < 50; i++) {
      submitStatus(
          i % 2 == 0 ? ChannelState.IN_FORCE : ChannelState.SUSPENDED, 0, Scope.WHOLE_LINE);
    }
    List<Contradiction> retained = statuses.contradictoryStatusesOf("south");
    assertThat(retained).hasSize(32);
    assertThat(retained.getLast().later()).isEqualTo(statuses.latestStatus("south").orElseThrow());
  }

  private ChannelStatus submitStatus(ChannelState state, long effectiveUs, Scope scope) {
    line.submitAccepted(
        "south", new StatusBody.State(state, effectiveUs, Optional.empty(), "words", scope));
    return statuses.statusesDeclaredBy("south").getLast();
  }
}
