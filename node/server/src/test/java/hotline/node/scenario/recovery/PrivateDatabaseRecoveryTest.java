package hotline.node.scenario.recovery;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.Views;
import hotline.node.scenario.TwoNodes;
import hotline.node.store.DamagedDatabaseException;
import hotline.node.store.NodeDatabase;
import hotline.testkit.GateTest;
import hotline.testkit.SqliteDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damages North's private database while it has a flight that conflicts with one of South. */
@GateTest
class PrivateDatabaseRecoveryTest {
  private static final String PLACE = "47.0 N 8.0 E";

  @TempDir Path folder;
  private TwoNodes line;
  private Path database;
  private Path copy;
  private String kept;

  @BeforeEach
  void declareConflict() throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
    database = line.dataFolder(NORTH).resolve("private.db");
    copy = database.resolveSibling(".private.db.copy");
    kept = declare(line.north(), "KEPT1", PLACE, 60);
    var _ = declare(line.south(), "OTHER1", PLACE, 60);
    line.runFor(Duration.ofSeconds(30));
    assertThat(line.north().disclosures().givenVolumes(kept)).isNotEmpty();
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  private String declare(LineApi party, String label, String place, int startsInMinutes) {
    assertSucceeded(party.submit(flight(label, place, 10_000, startsInMinutes)));
    line.awaitAllEntriesConfirmedAtSouth();
    return party.notices().notices(false).stream()
        .filter(each -> label.equals(each.label()))
        .map(FlightViews.Notice::entity)
        .findFirst()
        .orElseThrow();
  }

  private NoticeRequest.Declare flight(
      String label, String place, int floorFt, int startsInMinutes) {
    return line.circleNotice(place, "5 NM", floorFt, startsInMinutes).toBuilder()
        .label(label)
        .build();
  }

  private List<Views.Trouble> warnings(String code) {
    return line.north().line().troubles().stream().filter(it -> it.code().equals(code)).toList();
  }

  private void restartNorth() throws IOException {
    var _ = line.start(NORTH);
    line.runFor(Duration.ofSeconds(30));
  }

  private void assertThatChecksGoOn() {
    assertThat(line.north().urgentOnly()).isEmpty();
    assertThat(database.resolveSibling("private.db.damaged")).exists();
    FlightViews.Notice flight = line.findNotice(line.north(), kept);
    assertThat(flight.label()).isEqualTo("KEPT1");
    assertThat(flight.volumes()).hasSize(1);
    assertThat(flight.conflicts()).isEqualTo(1);
    assertThat(line.north().flightChecks().checkFlight(flight("NEW1", PLACE, 10_000, 60)).free())
        .isFalse();
    assertThat(line.north().flightChecks().checkFlight(flight("NEW1", PLACE, 30_000, 60)).free())
        .isTrue();
  }

  @Test
  void badSectorInTheHeaderCostsNothing() throws IOException {
    line.stop(NORTH);
    SqliteDamage.zeroSector(database, 0);
    restartNorth();

    assertThatChecksGoOn();
    assertThat(warnings("volumes-lost")).isEmpty();
    assertThat(line.north().disclosures().givenVolumes(kept)).isNotEmpty();
    assertThat(line.north().disclosures().disclosureGap().incompleteUntil()).isNull();
  }

  @Test
  void runningNodeRecoversItsFlightsFromTheCopyAndShowsTheGapOfItsLog() throws IOException {
    SqliteDamage.zeroPages(database);
    assertThatThrownBy(() -> NodeDatabase.check(database))
        .isInstanceOf(DamagedDatabaseException.class);
    line.runFor(Duration.ofSeconds(30));

    assertThatChecksGoOn();
    assertThat(warnings("volumes-lost")).isEmpty();
    assertThat(line.north().disclosures().disclosureGap().incompleteUntil())
        .isAfter(TwoNodes.START.plusSeconds(30));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void deletedDatabaseIsRecoveredAndDoesNotEmptyTheCopy(boolean whileRunning) throws IOException {
    if (whileRunning) {
      Files.delete(database);
      line.runFor(Duration.ofSeconds(30));
    } else {
      line.stop(NORTH);
      Files.delete(database);
      restartNorth();
    }

    assertThatChecksGoOn();
    assertThat(warnings("volumes-lost")).isEmpty();
    assertThat(line.north().disclosures().disclosureGap().incompleteUntil()).isNotNull();

    line.stop(NORTH);
    SqliteDamage.zeroPages(database);
    restartNorth();
    assertThatChecksGoOn();
  }

  @Test
  void logAdmitsItsGapEvenIfTheCopyIsDeletedToo() throws IOException {
    line.stop(NORTH);
    Files.delete(database);
    Files.delete(copy);
    restartNorth();

    assertThat(warnings("volumes-lost")).hasSize(1);
    assertThat(line.north().disclosures().disclosureGap().incompleteUntil()).isNotNull();
  }

  @Test
  void flightThatIsNewerThanTheCopySounds() throws IOException {
    Path earlierCopy = Files.copy(copy, folder.resolve("earlier"));
    String lost = declare(line.north(), "LOST1", "48.0 N 9.0 E", 60);
    line.stop(NORTH);
    Files.copy(earlierCopy, copy, REPLACE_EXISTING);
    SqliteDamage.zeroPages(database);
    restartNorth();

    assertThatChecksGoOn();
    assertThat(line.findNotice(line.north(), lost).volumes()).isEmpty();
    assertThat(warnings("volumes-lost")).hasSize(1);
  }

  @Test
  void copiedVolumesThatDoNotMatchTheirCommitmentAreLost() throws IOException {
    String other = declare(line.north(), "ELSEWHERE1", "48.0 N 9.0 E", 60);
    line.stop(NORTH);
    try (NodeDatabase stale = NodeDatabase.open(copy, NodeDatabase.Opener.FILE_OPENER, List.of())) {
      int changed =
          stale.executeUpdate(
              "UPDATE own_volume SET bytes = (SELECT bytes FROM own_volume WHERE entity = unhex(?))"
                  + " WHERE entity = unhex(?)",
              kept,
              other);
      assertThat(changed).isEqualTo(1);
    }
    SqliteDamage.zeroPages(database);
    restartNorth();

    assertThatChecksGoOn();
    assertThat(line.findNotice(line.north(), other).volumes()).isEmpty();
    assertThat(warnings("volumes-lost"))
        .singleElement()
        .matches(each -> each.sentence().toString().contains("ELSEWHERE1"));
  }

  @Test
  void flightThatWasDueCountsAsAirborneSoThatItsNewLevelIncludesTheClimb() throws IOException {
    String due = declare(line.north(), "DUE1", "48.0 N 9.0 E", 1);
    line.runFor(Duration.ofMinutes(2));
    line.stop(NORTH);
    SqliteDamage.zeroPages(database);
    restartNorth();

    for (String each : List.of(due, kept)) {
      assertSucceeded(
          line.north().submit(new NoticeRequest.Shift(each, 2_000L, null, null, null, false)));
    }

    assertThat(line.findNotice(line.north(), due).volumes()).hasSizeGreaterThan(1);
    assertThat(line.findNotice(line.north(), kept).volumes()).hasSize(1);
  }
}
