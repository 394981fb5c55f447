package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static hotline.node.scenario.notice.ConflictsTest.findOnlyOpenConflict;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.line.terms.SeparationTerms;
import hotline.line.terms.Terms;
import hotline.node.scenario.TwoNodes;
import hotline.node.store.NodeDatabase;
import hotline.testkit.GateTest;
import hotline.testkit.SqliteDamage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the separation minima apply even between notices whose recorded extents do not
 * overlap.
 */
@GateTest
class MinimaTest {
  private static final String BLOCK_CENTRE = "47.0 N 8.0 E";

  @TempDir Path folder;

  private final Instant baseTime = TwoNodes.START.plusSeconds(3_600).truncatedTo(ChronoUnit.HOURS);

  private NoticeRequest.Declare blockNotice(
      String centre, String radius, String floor, String ceiling, Duration duration) {
    Instant from = baseTime.plus(Duration.ofHours(1));
    NoticeRequest.Volume volume =
        new NoticeRequest.Volume(
            List.of(centre),
            radius,
            floor,
            ceiling,
            from.toString(),
            from.plus(duration).toString(),
            null);
    return NoticeRequest.Declare.builder("transit").volumes(List.of(volume)).build();
  }

  private NoticeRequest.Declare blockNotice(String centre, String floor, String ceiling) {
    return blockNotice(centre, "10 NM", floor, ceiling, Duration.ofHours(1));
  }

  private static void declareAndAwaitOnBothNodes(
      TwoNodes line, LineApi api, NoticeRequest.Declare request) {
    int count = api.notices().notices(false).size() + 1;
    assertSucceeded(api.submit(request));
    line.waitUntil(
        () ->
            line.north().notices().notices(false).size() == count
                && line.south().notices().notices(false).size() == count,
        "both nodes have the notice");
  }

  private static void awaitConflictOnBothNodes(TwoNodes line, String certainty) {
    line.waitUntil(
        () -> findOnlyOpenConflict(line.north(), certainty).isPresent(), certainty + " in north");
    line.waitUntil(
        () -> findOnlyOpenConflict(line.south(), certainty).isPresent(), certainty + " in south");
  }

  private static void blockDetailRequests(TwoNodes line) {
    line.unreachableTargets.put(NORTH + " DETAILS", true);
    line.unreachableTargets.put(SOUTH + " DETAILS", true);
  }

  @Test
  void conflictAtSharedLevelIsPossibleUntilDetailsArriveAndThenExact() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      blockDetailRequests(line);
      // This block is exactly the vertical minimum above the highest of the other blocks, so it
      // never conflicts with them.
      declareAndAwaitOnBothNodes(line, line.north(), blockNotice(BLOCK_CENTRE, "FL250", "FL300"));
      declareAndAwaitOnBothNodes(line, line.north(), blockNotice(BLOCK_CENTRE, "FL100", "FL200"));
      NoticeRequest.Declare above = blockNotice(BLOCK_CENTRE, "FL200", "FL240");
      assertThat(line.south().noticePreviews().preview(above).conflicts())
          .extracting(FlightViews.Conflict::certainty)
          .containsExactly(Certainty.POSSIBLE);
      declareAndAwaitOnBothNodes(line, line.south(), above);
      awaitConflictOnBothNodes(line, "POSSIBLE");

      line.unreachableTargets.clear();
      awaitConflictOnBothNodes(line, "EXACT");
      for (LineApi api : List.of(line.north(), line.south())) {
        FlightViews.Conflict conflict = api.conflicts().conflicts(false).getFirst();
        assertThat(conflict.toMove()).isEqualTo(SOUTH);
        assertThat(conflict.overlapBand().floor()).isEqualTo(19_500);
        assertThat(conflict.overlapBand().ceiling()).isEqualTo(20_500);
      }
    }
  }

  /**
   * One degree of latitude is 60 NM, so the edge of South's first circle is 5.5 NM from North's
   * circle, and the edge of its second is 2 NM from it.
   */
  @Test
  void circlesConflictOnlyWithinTheHorizontalMinimumOfTheTermsInForce() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      blockDetailRequests(line);
      declareAndAwaitOnBothNodes(line, line.north(), blockNotice(BLOCK_CENTRE, "FL100", "FL200"));
      declareAndAwaitOnBothNodes(
          line, line.south(), blockNotice("47.425 N 8.0 E", "FL100", "FL200"));
      line.waitUntil(
          () -> findOnlyOpenConflict(line.north(), "POSSIBLE").isPresent(),
          "the extents alone show a possible conflict");
      line.unreachableTargets.clear();
      line.waitUntil(
          () -> line.north().conflicts().conflicts(false).isEmpty(), "North has no conflict");
      line.waitUntil(
          () -> line.south().conflicts().conflicts(false).isEmpty(), "South has no conflict");

      declareAndAwaitOnBothNodes(
          line, line.south(), blockNotice("46.6335 N 8.0 E", "FL100", "FL200"));
      awaitConflictOnBothNodes(line, "EXACT");

      SeparationTerms sixMiles = new SeparationTerms(6 * 1_852_000, 1_000, 0, 0, 0, 3_000);
      Terms next =
          line.defaultTerms().draftSuccessor().set(SeparationTerms.CLAUSE, sixMiles).build();
      assertSucceeded(line.north().submit(new TermsRequest.Propose(next.encode())));
      line.waitUntil(
          () -> line.south().terms().currentTerms().size() == 2, "south sees the proposal");
      assertSucceeded(
          line.south()
              .submit(new TermsRequest.Decide(next.hash().hex(), TermsRequest.Verb.SIGN, "")));
      for (LineApi api : List.of(line.north(), line.south())) {
        line.waitUntil(
            () ->
                api.conflicts().conflicts(false).stream()
                    .map(FlightViews.Conflict::certainty)
                    .toList()
                    .equals(List.of(Certainty.EXACT, Certainty.EXACT)),
            "the pair that was clear is in conflict");
      }
    }
  }

  @Test
  void volumesExceedingEnquirySizeLimitAreStillCompared() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      Duration duration = Duration.ofHours(20);
      declareAndAwaitOnBothNodes(
          line, line.north(), blockNotice(BLOCK_CENTRE, "60 NM", "FL100", "FL200", duration));
      declareAndAwaitOnBothNodes(
          line, line.south(), blockNotice(BLOCK_CENTRE, "60 NM", "FL205", "FL300", duration));
      awaitConflictOnBothNodes(line, "EXACT");
    }
  }

  /**
   * Older releases stored only the fact that the request about a pair of notices had been answered,
   * in the table "told". Such a row must not be taken to mean that the notices are separated.
   */
  @Test
  void answerStoredByOlderReleaseDoesNotClearConflict() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      blockDetailRequests(line);
      declareAndAwaitOnBothNodes(line, line.north(), blockNotice(BLOCK_CENTRE, "FL100", "FL200"));
      declareAndAwaitOnBothNodes(line, line.south(), blockNotice(BLOCK_CENTRE, "FL205", "FL240"));
      awaitConflictOnBothNodes(line, "POSSIBLE");
      FlightViews.Conflict pair = line.north().conflicts().conflicts(false).getFirst();
      line.stop(NORTH);
      SqliteDamage.deleteRecoveryCopy(line.dataFolder(NORTH).resolve("private.db"));
      try (NodeDatabase database =
          NodeDatabase.open(
              line.dataFolder(NORTH).resolve("private.db"),
              NodeDatabase.Opener.FILE_OPENER,
              List.of())) {
        int _ = database.executeUpdate("DROP TABLE answered");
        int _ =
            database.executeUpdate(
                "INSERT INTO told VALUES (unhex(?), 1, unhex(?), 1)",
                pair.ownEntity(),
                pair.otherEntity());
      }
      line.start(NORTH);
      awaitConflictOnBothNodes(line, "POSSIBLE");
      line.unreachableTargets.clear();
      awaitConflictOnBothNodes(line, "EXACT");
    }
  }
}
