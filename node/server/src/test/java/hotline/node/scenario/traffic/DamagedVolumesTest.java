package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.line.terms.Retention;
import hotline.node.scenario.TwoNodes;
import hotline.node.store.NodeDatabase;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what a node does about damaged, lost and expired contents of {@code private.db}. */
@GateTest
class DamagedVolumesTest extends OutageScenario {
  private static final long DAY_US = 86_400_000_000L;

  @Test
  void damagedVolumesAndRoutesSoundAndAreNotUsed() throws IOException {
    try (TwoNodes line = startWithoutFeeds()) {
      String damaged = declare(line, line.north(), "DAMAGED", "47.2 N 6.2 E", false);
      String older = declare(line, line.north(), "OLDER", "48.2 N 6.2 E", false);
      String control = declare(line, line.north(), "CONTROL", "49.2 N 6.2 E", false);
      String broad = declare(line, line.north(), "RELIEF1", "50.2 N 6.2 E", true);
      assertSucceeded(
          line.north().submit(new NoticeRequest.ChangeState(broad, NoticeStatus.ACTIVATED)));
      line.stop(NORTH);
      try (NodeDatabase database = openDatabase(line)) {
        flipBit(database, "own_volume", damaged);
        flipBit(database, "own_volume", older);
        int _ = database.executeUpdate("DELETE FROM private_volume WHERE item = 0");
        // Release 0.8.0 stores no checksums.
        int _ =
            database.executeUpdate(
                "DELETE FROM own_volume_checksum WHERE entity IN (unhex(?), unhex(?))",
                older,
                control);
      }

      LineApi north = line.start(NORTH).api();
      assertThat(textOf(awaitSound(north, warning("volumes-lost"))))
          .containsPattern("exact volumes[^.]*DAMAGED")
          .containsPattern("exact volumes[^.]*OLDER")
          .containsPattern("routes[^.]*RELIEF1")
          .doesNotContain("CONTROL");
      assertThat(line.findNotice(north, damaged).volumes()).isEmpty();
      assertThat(line.findNotice(north, older).volumes()).isEmpty();
      assertThat(line.findNotice(north, control).volumes()).hasSize(1);

      var _ =
          submit(
              line.south(), new KeepOutRequest.SendKeepOut(circle("47.2 N 6.2 E", "5 NM"), null));
      line.waitUntil(
          () ->
              north.keepOuts().keepOutsInEffect().stream()
                  .flatMap(each -> Stream.ofNullable(each.affected()))
                  .flatMap(each -> each.flights().stream())
                  .anyMatch(each -> each.name().equals("DAMAGED")),
          "a keep-out over the true place names the flight");

      for (String each : List.of(damaged, older)) {
        assertSucceeded(north.submit(new NoticeRequest.ChangeState(each, NoticeStatus.ENDED)));
      }
      assertSucceeded(
          north.submit(flight("RELIEF1", "50.2 N 6.2 E", true).toBuilder().entity(broad).build()));
      awaitNone(north, warning("volumes-lost"));
    }
  }

  @Test
  void damagedVolumesOfAnotherPartyAreRequestedAgain() throws IOException {
    try (TwoNodes line = startWithoutFeeds()) {
      var _ = declare(line, line.north(), "OURS", "47.2 N 6.2 E", false);
      String theirs = declare(line, line.south(), "THEIRS", "47.2 N 6.2 E", false);
      awaitExactConflict(line);
      List<FlightViews.Volume> volumes = line.findNotice(line.north(), theirs).volumes();
      line.stop(NORTH);
      try (NodeDatabase database = openDatabase(line)) {
        flipBit(database, "opened", theirs);
      }

      var _ = line.start(NORTH);
      awaitExactConflict(line);
      assertThat(line.findNotice(line.north(), theirs).volumes()).isEqualTo(volumes);
    }
  }

  @Test
  void routeExpiresInSilenceUnlessItsFlightIsStillActive() throws IOException {
    try (TwoNodes line = use(new TwoNodes(folder)).start()) {
      line.agreeOnTerms(
          line.defaultTerms()
              .toDraft()
              .set(Retention.CLAUSE, new Retention(DAY_US, DAY_US))
              .build());
      String past = declare(line, line.north(), "PAST", "47.2 N 6.2 E", true);
      String active = declare(line, line.north(), "ACTIVE", "48.2 N 6.2 E", true);
      assertSucceeded(
          line.north().submit(new NoticeRequest.ChangeState(active, NoticeStatus.ACTIVATED)));
      List<FlightViews.Volume> blocks = line.findNotice(line.north(), past).volumes();
      line.stop(NORTH);
      line.advanceClockMinutes(26 * 60);
      line.settleClock(NORTH);

      LineApi north = line.start(NORTH).api();
      line.waitUntil(() -> routeOf(line, past).isEmpty(), "the route has been deleted");
      assertThat(line.findNotice(north, past).volumes()).isEqualTo(blocks);
      assertThat(routeOf(line, active)).hasSize(1);
      line.stop(NORTH);
      try (NodeDatabase database = openDatabase(line)) {
        flipBit(database, "private_volume", active);
      }
      assertThat(textOf(awaitSound(line.start(NORTH).api(), warning("volumes-lost"))))
          .contains("ACTIVE")
          .doesNotContain("PAST");
    }
  }

  private static List<FlightViews.Volume> routeOf(TwoNodes line, String flight) {
    return Objects.requireNonNull(line.findNotice(line.north(), flight).broad()).privateVolumes();
  }

  private static void awaitExactConflict(TwoNodes line) {
    line.waitUntil(
        () ->
            line.north().conflicts().conflicts(false).stream()
                .anyMatch(each -> each.certainty() == Certainty.EXACT),
        "North knows the conflict");
  }

  private static NoticeRequest.Declare flight(String label, String centre, boolean isBroad) {
    var volume =
        new NoticeRequest.Volume(List.of(centre), "5 NM", "FL200", "FL220", "+1", "+50", null);
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .volumes(List.of(volume))
        .broad(isBroad)
        .build();
  }

  private static String declare(
      TwoNodes line, LineApi owner, String label, String centre, boolean isBroad) {
    assertSucceeded(owner.submit(flight(label, centre, isBroad)));
    line.waitUntil(() -> !findByLabel(owner, label).isEmpty(), "the flight is recorded");
    return findByLabel(owner, label).getFirst().entity();
  }

  private static List<FlightViews.Notice> findByLabel(LineApi owner, String label) {
    return owner.notices().notices(false).stream()
        .filter(each -> label.equals(each.label()))
        .toList();
  }

  private static NodeDatabase openDatabase(TwoNodes line) throws IOException {
    return NodeDatabase.open(
        line.dataFolder(NORTH).resolve("private.db"), NodeDatabase.Opener.FILE_OPENER, List.of());
  }

  /** Changes one bit in the latitude of a flight's only volume. */
  private static void flipBit(NodeDatabase database, String table, String flight)
      throws IOException {
    String ofFlight = " WHERE entity = unhex(?)";
    byte[] bytes =
        database
            .read("SELECT bytes FROM " + table + ofFlight, row -> row.getBytes(1), flight)
            .getFirst();
    bytes[7] ^= 1;
    int _ = database.executeUpdate("UPDATE " + table + " SET bytes = ?" + ofFlight, bytes, flight);
  }
}
