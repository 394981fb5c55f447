package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.RatisInGate;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the life cycle of a conflict between two overlapping notices, from their declaration to the
 * answer to the CONFLICT message.
 */
@RatisInGate
public class ConflictsTest {
  private static final String NORTH_FLIGHT_CENTRE = "47.0 N 8.0 E";
  private static final String SOUTH_FLIGHT_CENTRE = "47.02 N 8.03 E";
  private static final int FLOOR_FT = 10_000;

  @TempDir Path folder;

  /**
   * Declares two overlapping notices and waits until both nodes have them. North declares first, so
   * South must move.
   */
  private static void declareOverlappingNotices(TwoNodes line, int startsInMinutes) {
    int before = line.north().notices().notices(false).size();
    assertSucceeded(
        line.north()
            .submit(
                line.circleNotice(NORTH_FLIGHT_CENTRE, "5 NM", FLOOR_FT - 1_000, startsInMinutes)));
    line.waitUntil(
        () -> line.south().notices().notices(false).size() == before + 1, "south sees the first");
    assertSucceeded(
        line.south()
            .submit(line.circleNotice(SOUTH_FLIGHT_CENTRE, "5 NM", FLOOR_FT, startsInMinutes)));
    line.waitUntil(
        () -> line.north().notices().notices(false).size() == before + 2, "north sees the second");
    line.waitUntil(
        () -> line.south().notices().notices(false).size() == before + 2, "south sees both");
  }

  public static Optional<FlightViews.Conflict> findOnlyOpenConflict(LineApi api, String certainty) {
    List<FlightViews.Conflict> open = api.conflicts().conflicts(false);
    return open.size() == 1 && open.getFirst().certainty().name().equals(certainty)
        ? Optional.of(open.getFirst())
        : Optional.empty();
  }

  /**
   * Waits until both nodes know the exact conflict and South has been asked to move, then returns
   * South's view of it.
   */
  private static FlightViews.Conflict awaitExactConflict(TwoNodes line) {
    line.waitUntil(
        () -> findOnlyOpenConflict(line.north(), "EXACT").isPresent(),
        "North knows the exact conflict");
    line.waitUntil(
        () ->
            findOnlyOpenConflict(line.south(), "EXACT")
                .filter(each -> each.messageId() != null)
                .isPresent(),
        "south is asked to move");
    line.waitUntil(
        () ->
            findOnlyOpenConflict(line.north(), "EXACT")
                .filter(each -> each.messageId() != null)
                .isPresent(),
        "north sees that it has asked");
    return findOnlyOpenConflict(line.south(), "EXACT").orElseThrow();
  }

  private static long countAnsweredRequests(LineApi api) {
    return api.disclosures().disclosures(1_000).stream()
        .filter(each -> each.withheld() == 0)
        .count();
  }

  private static long countConflictMessages(LineApi api) {
    return api.messages().messages(1_000).stream()
        .filter(each -> each.kind() == MessageKind.CONFLICT)
        .count();
  }

  @Test
  void bothNodesFindSameConflictAndMovingFlightClearsIt() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      declareOverlappingNotices(line, 30);
      FlightViews.Conflict south = awaitExactConflict(line);
      FlightViews.Conflict north = findOnlyOpenConflict(line.north(), "EXACT").orElseThrow();
      assertThat(north.reference()).isEqualTo(south.reference());
      assertThat(north.overlapStart()).isEqualTo(south.overlapStart());
      assertThat(north.overlapEnd()).isEqualTo(south.overlapEnd());
      assertThat(north.overlapBand()).isEqualTo(south.overlapBand());
      assertThat(north.messageId()).isEqualTo(south.messageId());
      assertThat(List.of(north.toMove(), south.toMove())).containsOnly(SOUTH);
      assertThat(Objects.requireNonNull(south.place()).referencePoint()).isEqualTo("zrh");
      assertThat(south.toBeAnsweredHere()).isTrue();
      assertThat(north.toBeAnsweredHere()).isFalse();
      assertThat(countConflictMessages(line.north())).isEqualTo(1);

      NoticeRequest.Shift shift = line.south().planner().findShift(south.ownEntity()).orElseThrow();
      assertThat(shift.verticalFeet()).isEqualTo(2_000L);
      String message = Objects.requireNonNull(south.messageId());
      assertSucceeded(
          line.south()
              .submit(
                  new NoticeRequest.Shift(shift.entity(), shift.verticalFeet(), null, message)));
      for (LineApi api : List.of(line.north(), line.south())) {
        line.waitUntil(() -> api.conflicts().conflicts(false).isEmpty(), "the conflict is cleared");
        assertThat(api.conflicts().conflicts(true))
            .singleElement()
            .satisfies(each -> assertThat(each.state()).isEqualTo(ConflictState.CLEARED));
        line.waitUntil(
            () ->
                api.messages()
                    .message(message)
                    .filter(each -> "WILCO".equals(each.delivery().answer()))
                    .isPresent(),
            "the answer WILCO is shown");
      }
      FlightViews.Notice moved = line.findNotice(line.south(), south.ownEntity());
      assertThat(moved.version()).isEqualTo(2);
      assertThat(moved.label()).isEqualTo("TEST01");
      assertThat(moved.volumes().getFirst().band().floor()).isEqualTo(FLOOR_FT + 2_000L);
      assertThat(line.findNotice(line.north(), south.ownEntity()).label()).isNull();
    }
  }

  @GateTest
  @Test
  void conflictAnsweredUnableStaysOpenAndShowsTheAnswer() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      declareOverlappingNotices(line, 30);
      String message = Objects.requireNonNull(awaitExactConflict(line).messageId());
      assertSucceeded(
          line.south().submit(new MessageRequest.Answer(message, AnswerWord.STANDBY, null)));
      assertSucceeded(
          line.south().submit(new MessageRequest.Answer(message, AnswerWord.UNABLE, "no room")));
      for (LineApi api : List.of(line.north(), line.south())) {
        line.waitUntil(
            () ->
                findOnlyOpenConflict(api, "EXACT")
                    .filter(each -> each.state() == ConflictState.UNABLE)
                    .isPresent(),
            "the conflict shows UNABLE");
        assertThat(findOnlyOpenConflict(api, "EXACT").orElseThrow().toBeAnsweredHere()).isFalse();
      }
    }
  }

  @Test
  void unreachablePeerLeavesConflictUnconfirmedAndPreventsSearchForMove() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.unreachableTargets.put(NORTH + " DETAILS", true);
      declareOverlappingNotices(line, 30);
      line.waitUntil(
          () -> findOnlyOpenConflict(line.north(), "EXACT").isPresent(),
          "North knows the exact conflict");
      line.waitUntil(
          () -> findOnlyOpenConflict(line.south(), "POSSIBLE").isPresent(),
          "South knows only of a possible conflict");
      FlightViews.Conflict possible = findOnlyOpenConflict(line.south(), "POSSIBLE").orElseThrow();
      assertThat(possible.place()).isNull();
      assertThat(line.findNotice(line.south(), possible.otherEntity()).volumes()).isEmpty();
      assertThatThrownBy(() -> line.south().planner().findShift(possible.ownEntity()))
          .isInstanceOf(RefusedException.class);
      line.unreachableTargets.clear();
      line.waitUntil(
          () -> findOnlyOpenConflict(line.south(), "EXACT").isPresent(),
          "South receives the details");
      assertThat(line.south().planner().findShift(possible.ownEntity())).isPresent();
    }
  }

  @Test
  void restartRetainsConflictAndRepeatsNoRequest() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      declareOverlappingNotices(line, 30);
      FlightViews.Conflict before = awaitExactConflict(line);
      FlightViews.Notice own = line.findNotice(line.south(), before.ownEntity());
      // Each node makes two requests for exact volumes: one on behalf of its notice, and one about
      // the airspace around that notice. A request that overtakes the record is withheld and
      // repeated, so only the answered ones are counted.
      line.waitUntil(
          () ->
              countAnsweredRequests(line.south()) == 4 && countAnsweredRequests(line.north()) == 4,
          "both nodes have their answers");
      int disclosures = line.south().disclosures().disclosures(1_000).size();
      line.stop(SOUTH);
      line.stop(NORTH);
      line.unreachableTargets.put(NORTH + " DETAILS", true);
      line.unreachableTargets.put(SOUTH + " DETAILS", true);
      line.start();
      FlightViews.Conflict after = awaitExactConflict(line);
      assertThat(after).isEqualTo(before);
      assertThat(line.findNotice(line.south(), before.ownEntity()).volumes())
          .isEqualTo(own.volumes());
      assertThat(line.findNotice(line.south(), before.ownEntity()).label()).isEqualTo(own.label());
      assertThat(line.south().disclosures().disclosures(1_000)).hasSize(disclosures);
      // Record a later message. A duplicate CONFLICT message would have been recorded before it.
      assertSucceeded(
          line.north().submit(MessageRequest.Send.toAll(MessageKind.TEXT, "after", "en")));
      assertThat(countConflictMessages(line.north())).isEqualTo(1);
    }
  }

  @GateTest
  @Test
  void secondAmendmentIsRefusedWhileTheFirstIsQueued() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      declareOverlappingNotices(line, 30);
      FlightViews.Conflict conflict = awaitExactConflict(line);
      String entity = conflict.ownEntity();
      line.unreachableTargets.put(NORTH, true);
      Reply first = line.south().submit(new NoticeRequest.Shift(entity, 2_000L, null, null));
      assertThat(first.state()).isEqualTo(Reply.State.QUEUED);
      Reply second = line.south().submit(new NoticeRequest.Shift(entity, 500L, null, null));
      assertThat(second.code()).isEqualTo("amendment-waits");
      line.unreachableTargets.clear();
      line.waitUntil(
          () -> line.findNotice(line.south(), entity).version() == 2,
          "the first amendment is recorded");
      assertThat(line.findNotice(line.south(), entity).volumes().getFirst().band().floor())
          .isEqualTo(FLOOR_FT + 2_000L);
      line.waitUntil(
          () -> line.north().conflicts().conflicts(false).isEmpty(),
          "North sees that the conflict is cleared");
    }
  }

  @Test
  void movesExceedingLimitsOfTermsAreRefused() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      assertSucceeded(
          line.south().submit(line.circleNotice(NORTH_FLIGHT_CENTRE, "5 NM", FLOOR_FT, 30)));
      line.waitUntil(
          () -> line.south().notices().notices(false).size() == 1, "the notice is declared");
      String entity = line.south().notices().notices(false).getFirst().entity();
      List<NoticeRequest.Shift> invalidShifts =
          List.of(
              new NoticeRequest.Shift(entity, 300L, null, null),
              new NoticeRequest.Shift(entity, 2_500L, null, null),
              new NoticeRequest.Shift(entity, 500L, 90L, null),
              new NoticeRequest.Shift(entity, null, null, null),
              new NoticeRequest.Shift(entity, 0L, null, null),
              new NoticeRequest.Shift(entity, null, 660L, null),
              new NoticeRequest.Shift(entity, null, Long.MIN_VALUE, null),
              new NoticeRequest.Shift(entity, null, Long.MAX_VALUE, null));
      for (NoticeRequest.Shift each : invalidShifts) {
        assertThat(line.south().submit(each).code()).isEqualTo("shift-not-allowed");
      }
      NoticeRequest.Declare withoutUnits = line.circleNotice("47 8", "5", FLOOR_FT, 30);
      assertThat(line.south().submit(withoutUnits).code()).isEqualTo("not-understood");
      assertThat(line.findNotice(line.south(), entity).version()).isEqualTo(1);
    }
  }
}
