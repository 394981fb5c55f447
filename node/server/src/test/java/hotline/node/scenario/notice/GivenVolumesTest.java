package hotline.node.scenario.notice;

import static hotline.api.view.DisclosureViews.DisclosureBasis.ENQUIRY;
import static hotline.api.view.DisclosureViews.DisclosureBasis.FLIGHT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hotline.api.request.NoticeRequest;
import hotline.api.view.DisclosureViews.DisclosureTotal;
import hotline.api.view.DisclosureViews.GivenVolumes;
import hotline.api.view.FlightViews;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.SqliteDamage;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares what a flight's owner is told with what the other party's node really holds. */
@GateTest
class GivenVolumesTest {
  @TempDir Path folder;

  @Test
  void ownerSeesWhatAPartyWithoutAnyFlightHasObtainedByEnquiring() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String flight = declareRoute(line);
      assertThat(line.north().disclosures().givenVolumes(flight)).isEmpty();
      assertThat(line.north().disclosures().disclosureTotals()).isEmpty();
      int total = line.findNotice(line.north(), flight).volumes().size();

      int part = enquire(line, flight, "47.0 N 7.0 E", "3 NM");
      assertThat(part).isBetween(1, total - 1);
      assertThat(line.north().disclosures().givenVolumes(flight))
          .extracting(
              GivenVolumes::party,
              GivenVolumes::basis,
              GivenVolumes::volumes,
              GivenVolumes::totalVolumes)
          .containsExactly(tuple("south", ENQUIRY, part, total));

      line.runFor(Duration.ofSeconds(1));
      // The second answer repeats volumes of the first, which must not be counted twice.
      int more = enquire(line, flight, "47.0 N 7.4 E", "25 NM");
      assertThat(more).isGreaterThan(part);
      List<GivenVolumes> given = line.north().disclosures().givenVolumes(flight);
      assertThat(given).extracting(GivenVolumes::volumes).containsExactly(more);
      assertThat(given.getFirst().last()).isAfter(given.getFirst().first());
      assertThat(line.north().disclosures().disclosureTotals())
          .containsExactly(new DisclosureTotal("south", ENQUIRY, 1, more, given.getFirst().last()));
      assertThat(line.south().disclosures().givenVolumes(flight)).isEmpty();
      assertThat(line.south().disclosures().disclosureTotals()).isEmpty();

      restartWithoutIndex(line);
      assertThat(line.north().disclosures().givenVolumes(flight)).isEqualTo(given);

      line.advanceClockMinutes(31 * 24 * 60);
      assertThat(line.north().disclosures().disclosureTotals()).isEmpty();
    }
  }

  @Test
  void requestForADeclaredFlightIsShownAsSuch() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String flight = declareRoute(line);
      TwoNodes.assertSucceeded(line.south().submit(block("47.0 N 7.0 E", "3 NM")));
      line.waitUntil(
          () -> !line.findNotice(line.south(), flight).volumes().isEmpty(), "South has a volume");
      assertThat(line.north().disclosures().givenVolumes(flight))
          .extracting(GivenVolumes::party, GivenVolumes::basis, GivenVolumes::version)
          .contains(tuple("south", FLIGHT, 1L));
    }
  }

  @Test
  void longLogIsIndexedWholeBeforeTheNextAnswer() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String flight = declareRoute(line);
      int first = enquire(line, flight, "47.0 N 7.0 E", "3 NM");
      line.stop(TwoNodes.NORTH);
      // The only answer to a third party lies near the end of a long backlog.
      executeAtNorth(
          line,
          "DROP TABLE given",
          "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1100)"
              + " INSERT INTO disclosure SELECT NULL, at_us, direction, iif(i = 1050, 'west', peer),"
              + " on_behalf, opened, withheld, digest, request, answer FROM disclosure, n");
      var _ = line.start(TwoNodes.NORTH);
      int both = enquire(line, flight, "47.0 N 9.0 E", "3 NM");
      assertThat(both).isGreaterThan(first);
      assertThat(line.north().disclosures().givenVolumes(flight))
          .extracting(GivenVolumes::party, GivenVolumes::volumes)
          .containsExactly(tuple("south", both), tuple("west", first));
    }
  }

  private static String declareRoute(TwoNodes line) {
    var route =
        new NoticeRequest.Route(
            List.of("47.0 N 7.0 E", "47.0 N 9.0 E"), "FL120", null, null, "+120", null, "250 kt");
    TwoNodes.assertSucceeded(
        line.north()
            .submit(NoticeRequest.Declare.builder("transit").label("HAWK1").route(route).build()));
    line.waitUntil(() -> !line.south().notices().notices(false).isEmpty(), "South sees the flight");
    return line.south().notices().notices(false).getFirst().entity();
  }

  /** Lets South check a block, and returns how many volumes of the flight it then holds. */
  private static int enquire(TwoNodes line, String flight, String centre, String radius) {
    var _ = line.south().flightChecks().checkFlight(block(centre, radius));
    FlightViews.Notice atSouth = line.findNotice(line.south(), flight);
    return atSouth.volumes().size();
  }

  private static NoticeRequest.Declare block(String centre, String radius) {
    var volume =
        new NoticeRequest.Volume(List.of(centre), radius, "FL100", "FL140", "+100", "+160", null);
    return NoticeRequest.Declare.builder("transit").volumes(List.of(volume)).build();
  }

  /** Leaves North with only the log, as release 0.7.0 writes it. */
  private static void restartWithoutIndex(TwoNodes line) throws IOException, SQLException {
    line.stop(TwoNodes.NORTH);
    executeAtNorth(line, "DROP TABLE given");
    var _ = line.start(TwoNodes.NORTH);
  }

  private static void executeAtNorth(TwoNodes line, String... sql)
      throws SQLException, IOException {
    Path file = line.dataFolder(TwoNodes.NORTH).resolve("private.db");
    SqliteDamage.deleteRecoveryCopy(file);
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        var statement = connection.createStatement()) {
      for (String each : sql) {
        statement.execute(each);
      }
    }
  }
}
