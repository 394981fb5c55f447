package hotline.node.scenario.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.Certainty;
import hotline.api.view.ConflictState;
import hotline.api.view.Crossing;
import hotline.api.view.DisclosureDirection;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticePreview;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@GateTest
class PlanningTest {
  @TempDir Path folder;

  @Test
  void conflictIsDetectedAssignedAndClearedOnBothNodes() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      TwoNodes.assertSucceeded(
          line.north().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 20)));
      TwoNodes.assertSucceeded(
          line.south().submit(line.circleNotice("47.0 N 8.05 E", "5 NM", 11_000, 22)));
      line.waitUntil(
          () -> hasExactConflict(line.north()) && hasExactConflict(line.south()),
          "both nodes know the exact conflict");
      FlightViews.Conflict south = firstOpenConflict(line.south()).orElseThrow();
      assertThat(south.toMove()).isEqualTo("south");
      assertThat(firstOpenConflict(line.north()).orElseThrow().toMove()).isEqualTo("south");
      line.waitUntil(
          () ->
              firstOpenConflict(line.south())
                  .filter(FlightViews.Conflict::toBeAnsweredHere)
                  .isPresent(),
          "south is asked to move");

      NoticeRequest.Shift shift = line.south().planner().findShift(south.ownEntity()).orElseThrow();
      String message = firstOpenConflict(line.south()).orElseThrow().messageId();
      Reply reply =
          line.south()
              .submit(
                  new NoticeRequest.Shift(
                      shift.entity(), shift.verticalFeet(), shift.seconds(), message));
      TwoNodes.assertSucceeded(reply);
      line.waitUntil(
          () ->
              firstOpenConflict(line.north()).isEmpty()
                  && firstOpenConflict(line.south()).isEmpty(),
          "neither node has an open conflict");
      line.waitUntil(
          () ->
              line.north().conflicts().conflicts(true).stream()
                  .anyMatch(c -> c.state() == ConflictState.CLEARED),
          "the conflict is shown as cleared");
      assertThat(line.north().disclosures().disclosures(100))
          .extracting(FlightViews.Disclosure::direction)
          .contains(DisclosureDirection.RECEIVED, DisclosureDirection.GIVEN);
    }
  }

  /**
   * A flight that crosses a boundary agreed in the terms is reported in the preview, in the reply
   * to the declaration and in the notice. The owner's node uses the exact volumes, and the other
   * nodes use the approximate extents.
   */
  @Test
  void crossingOfAgreedBoundaryIsReportedOnBothNodes() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      NoticeRequest.Declare crossingNotice = line.circleNotice("47.0 N 9.9 E", "5 NM", 10_000, 20);
      assertThat(line.north().noticePreviews().preview(crossingNotice))
          .isInstanceOfSatisfying(
              NoticePreview.class,
              draft ->
                  assertThat(draft.crossings())
                      .singleElement()
                      .satisfies(one -> {
                        assertThat(one.line()).isEqualTo("river");
                        assertThat(one.exact() && one.late()).isTrue();
                        assertThat(one.words()).startsWith("crosses the river: 30 min notice");
                      }));
      assertThat(line.north().notices().notices(false)).isEmpty();
      Reply reply = TwoNodes.assertSucceeded(line.north().submit(crossingNotice));
      assertThat(reply.sentence())
          .contains("The flight crosses the river: 30 min notice", "(late).");
      line.waitUntil(
          () -> !line.south().notices().notices(false).isEmpty(), "South sees the notice");
      assertThat(line.north().notices().notices(false).getFirst().crossings().getFirst().exact())
          .isTrue();
      Crossing atSouth = line.south().notices().notices(false).getFirst().crossings().getFirst();
      assertThat(atSouth.exact()).isFalse();
      assertThat(atSouth.words()).startsWith("may cross the river: 30 min notice required, 1");
      line.waitUntil(
          () ->
              line.south().lineStatistics().statistics().weeks().stream()
                  .anyMatch(w -> w.lateCrossings() == 1),
          "the late crossing is counted");
      NoticeRequest.Declare clearNotice = line.circleNotice("47.0 N 9.0 E", "5 NM", 10_000, 20);
      assertThat(line.north().noticePreviews().preview(clearNotice))
          .isInstanceOfSatisfying(
              NoticePreview.class, draft -> assertThat(draft.crossings()).isEmpty());
    }
  }

  /**
   * The preview of a notice must match the notice that is then declared, as shown both on its
   * owner's node and on the other party's node.
   */
  @Test
  void previewMatchesTheDeclaredNotice() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      TwoNodes.assertSucceeded(
          line.south().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 20)));
      line.waitUntil(
          () -> line.north().notices().notices(false).size() == 1, "north sees the first");
      NoticeRequest.Declare request = line.circleNotice("47.0 N 8.05 E", "5 NM", 11_000, 22);
      NoticePreview draft = line.north().noticePreviews().preview(request);
      assertThat(line.north().notices().notices(false)).hasSize(1);
      assertThat(line.north().disclosures().disclosures(10)).isEmpty();
      assertThat(draft.conflicts())
          .singleElement()
          .satisfies(one -> {
            assertThat(one.certainty()).isEqualTo(Certainty.POSSIBLE);
            assertThat(one.toMove()).isEqualTo("north");
            assertThat(one.otherParty()).isEqualTo("south");
          });
      assertThat(draft.opens()).containsExactly(new NoticePreview.Opens("south", 1));
      assertThat(draft.leadSeconds())
          .isEqualTo(line.defaultTerms().times().noticeLeadUs() / 1_000_000);

      line.unreachableTargets.put("north DETAILS", true);
      TwoNodes.assertSucceeded(line.north().submit(request));
      line.waitUntil(
          () -> line.south().notices().notices(false).size() == 2, "South sees the notice");
      FlightViews.Notice shown =
          line.south().notices().notices(false).stream()
              .filter(one -> !one.own())
              .findFirst()
              .orElseThrow();
      FlightViews.Notice seen = draft.seen();
      assertThat(seen.own()).isFalse();
      assertThat(seen.label()).isNull();
      assertThat(seen.volumes()).isEmpty();
      assertThat(seen.cellTokens()).isEqualTo(shown.cellTokens());
      assertThat(seen.band()).isEqualTo(shown.band());
      assertThat(seen.start()).isEqualTo(shown.start());
      assertThat(seen.end()).isEqualTo(shown.end());
      assertThat(seen.late()).isEqualTo(shown.late());
      assertThat(seen.category()).isEqualTo(shown.category());
      assertThat(seen.covered()).isEqualTo(shown.covered());
      assertThat(seen.version()).isEqualTo(shown.version());
      line.waitUntil(
          () -> hasExactConflict(line.north()),
          "the conflict is exact once South's volumes are disclosed");

      FlightViews.Conflict open = firstOpenConflict(line.north()).orElseThrow();
      NoticeRequest.Declare amended =
          NoticeRequest.Declare.builder(request.category())
              .entity(open.ownEntity())
              .label(request.label())
              .volumes(request.volumes())
              .build();
      NoticePreview amendedPreview = line.north().noticePreviews().preview(amended);
      assertThat(amendedPreview.seen().version()).isEqualTo(2);
      assertThat(amendedPreview.conflicts())
          .singleElement()
          .satisfies(one -> {
            assertThat(one.certainty()).isEqualTo(Certainty.EXACT);
            assertThat(one.place()).isEqualTo(open.place());
            assertThat(one.overlapStart()).isEqualTo(open.overlapStart());
          });
    }
  }

  @Test
  void conflictStaysPossibleWhileTheOtherNodeIsUnreachable() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.unreachableTargets.put("south DETAILS", true);
      TwoNodes.assertSucceeded(
          line.south().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 20)));
      TwoNodes.assertSucceeded(
          line.north().submit(line.circleNotice("47.0 N 8.05 E", "5 NM", 11_000, 22)));
      line.waitUntil(
          () -> firstOpenConflict(line.north()).isPresent(), "North sees a possible conflict");
      assertThat(firstOpenConflict(line.north()).orElseThrow().certainty())
          .isEqualTo(Certainty.POSSIBLE);
      line.waitUntil(
          () -> hasExactConflict(line.south()),
          "South, which can reach North, knows the exact conflict");
      assertThat(firstOpenConflict(line.north()).orElseThrow().certainty())
          .isEqualTo(Certainty.POSSIBLE);
      line.unreachableTargets.clear();
      line.waitUntil(
          () -> hasExactConflict(line.north()),
          "North knows the exact conflict once South is reachable");
    }
  }

  @Test
  void invalidGeometryIsRefusedWithAMessage() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      for (NoticeRequest.Declare invalid :
          List.of(
              line.circleNotice("north pole", "5 NM", 10_000, 20),
              line.circleNotice("47.0 N 8.0 E", "far", 10_000, 20),
              line.circleNotice("47.0 N 8.0 E", "9000000 km", 10_000, 20))) {
        Reply reply = line.north().submit(invalid);
        assertThat(reply.done()).isFalse();
        assertThat(reply.sentence()).isNotBlank();
      }
      assertThat(line.north().notices().notices(true)).isEmpty();
    }
  }

  private static boolean hasExactConflict(LineApi api) {
    return firstOpenConflict(api).filter(each -> each.certainty() == Certainty.EXACT).isPresent();
  }

  private static Optional<FlightViews.Conflict> firstOpenConflict(LineApi api) {
    return api.conflicts().conflicts(false).stream().findFirst();
  }
}
