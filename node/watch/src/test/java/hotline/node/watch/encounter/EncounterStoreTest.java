package hotline.node.watch.encounter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Position;
import hotline.api.RefusedException;
import hotline.api.view.traffic.EncounterViews.EncounterCluster;
import hotline.api.view.traffic.EncounterViews.EncounterLog;
import hotline.api.view.traffic.EncounterViews.EncounterTimes;
import hotline.api.view.traffic.EncounterViews.EncounterTotals;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.node.base.Micros;
import hotline.node.store.NodeDatabase;
import hotline.safetynet.boundary.SeenCrossing;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.DangerFacts;
import hotline.safetynet.danger.DangerKind;
import hotline.testkit.GateTest;
import hotline.text.BadInput;
import hotline.traffic.report.Place;
import hotline.traffic.watch.Cause;
import hotline.traffic.watch.Situation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rows, totals, limits and export of the log of encounters. */
class EncounterStoreTest {
  private static final Instant START = Instant.parse("2027-03-04T10:00:00Z");
  private NodeDatabase database;
  private EncounterStore store;
  private EncounterService service;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    database =
        NodeDatabase.open(
            folder.resolve("alerts.db"), NodeDatabase.Opener.FILE_OPENER, EncounterStore.SCHEMA);
    store = new EncounterStore(database);
    service =
        new EncounterService(
            () -> START.plusSeconds(200_000), () -> Optional.of(store), Optional::empty);
  }

  @AfterEach
  void close() throws IOException {
    database.close();
  }

  private static long us(long second) {
    return Micros.fromInstant(START.plusSeconds(second));
  }

  private static DangerEvent event(DangerEvent.Type type, long second) {
    return new DangerEvent(type, us(second), 1, "a", "TURN_LEFT 40");
  }

  private void saveAlert(long number, long second, long closestMm, DangerEvent... later)
      throws IOException {
    store.save(alert(number, second, closestMm, 2, later), START.plusSeconds(second));
  }

  private Danger alert(long number, long second, long closestMm, int sounds, DangerEvent... later) {
    var pair =
        new Situation(
            number,
            "a",
            "b",
            Situation.State.PAST,
            Cause.STRAIGHT,
            us(second),
            us(second),
            us(second),
            closestMm,
            200);
    var aircraft =
        List.of(
            new DangerFacts.Involved("a", "NOR2", number == 1, false),
            new DangerFacts.Involved("b", null, false, false));
    var facts = new DangerFacts(pair, null, null, aircraft, true, false, null);
    var events =
        Stream.concat(Stream.of(event(DangerEvent.Type.RAISED, second)), Stream.of(later)).toList();
    return new Danger(
        DangerKind.ALERT,
        "",
        number,
        2,
        null,
        facts,
        new Place(-47_000_000_000L, 8_000_000_000L),
        events,
        new Danger.Sounds(sounds, us(second)));
  }

  private void saveCrossing(long second, String name) throws IOException {
    store.save(
        new SeenCrossing(
            second,
            "river",
            name,
            true,
            true,
            us(second),
            us(second),
            new Position(0, 0),
            null,
            null,
            name,
            null,
            null,
            false),
        START.plusSeconds(second));
  }

  private EncounterLog all() {
    return service.encounterLog("", "", "", false, "", 0, 100);
  }

  private List<String> csv() {
    return new String(service.exportEncounters("", "", "", false, ""), StandardCharsets.UTF_8)
        .lines()
        .toList();
  }

  @Test
  void periodsAreHoursOfTheRecordingAndShowWhereNoFeedWorked() throws IOException {
    for (int second = 0; second <= 540; second += 5) {
      if (second <= 180 || second >= 450) {
        store.noteWatching(us(second), 20);
      }
    }
    saveAlert(1, 10, 0);
    saveAlert(2, 179, 0);
    saveAlert(3, 541, 0);

    var log = service.encounterLog("", "", "", false, "", 0, 10);

    long each = log.totals().alarms() / 3;
    assertThat(each).isPositive();
    assertThat(log.periods())
        .extracting(period -> period.alarms())
        .containsExactly(2 * each, 0L, each);
    assertThat(log.periods())
        .extracting(period -> period.watchedS())
        .containsExactly(3_600L, 0L, 1_800L);
  }

  @Test
  void shareOfNuisancesCountsOnlyTheAlertsThatSounded() throws IOException {
    DangerEvent mark = event(DangerEvent.Type.NUISANCE, 5);
    store.save(alert(1, 0, 1, 1, mark), START);
    store.save(alert(2, 0, 1, 0, mark), START);
    store.save(alert(3, 0, 1, 0), START);

    EncounterTotals totals = service.encounterLog("", "", "", false, "", 0, 9).totals();

    assertThat(List.of(totals.encounters(), totals.alerts(), totals.nuisances()))
        .containsExactly(3L, 1L, 1L);
    assertThat(totals.formatNuisanceShare()).isEqualTo("100 %");
  }

  @Test
  void totalsCoverTheWholeSelection() throws IOException {
    saveAlert(
        1,
        0,
        926_000,
        event(DangerEvent.Type.ADVISED, 1),
        event(DangerEvent.Type.ACKNOWLEDGED, 4),
        event(DangerEvent.Type.INFRINGED, 90),
        event(DangerEvent.Type.ACKNOWLEDGED, 95));
    saveAlert(
        2, 60, 1, event(DangerEvent.Type.ACKNOWLEDGED, 70), event(DangerEvent.Type.NUISANCE, 70));
    saveAlert(3, 86_400, 1, event(DangerEvent.Type.INFRINGED, 86_400));
    saveCrossing(5, "X");
    for (int second : new int[] {0, 3, 6, 100, 104}) {
      store.noteWatching(us(second), 360);
    }

    EncounterLog log = service.encounterLog("", "", "", false, "", 1, 1);

    assertThat(log.encounters()).extracting(LoggedEncounter::number).containsExactly(2L);
    assertThat(log.totals())
        .isEqualTo(
            new EncounterTotals(
                4,
                6,
                3_600,
                4,
                3,
                1,
                1,
                0L,
                new EncounterTimes(2, 0L, 45L, 90L),
                new EncounterTimes(2, 4L, 7L, 10L)));
    assertThat(log.clusters()).extracting(EncounterCluster::count).containsExactly(3L, 1L);
    assertThat(
            service.encounterLog("2027-03-04", "2027-03-04", "alert", false, "", 0, 9).encounters())
        .hasSize(2);
    assertThat(
            service
                .encounterLog("2027-03-04 10:01", log.to().toString(), "", false, "", 0, 9)
                .totals()
                .watchedS())
        .isEqualTo(1_440);
    assertThat(service.encounterLog("", "", "", true, "", 0, 9).encounters()).hasSize(1);
    assertThat(
            service
                .encounterLog("", "", "", false, log.clusters().getFirst().cell(), 0, 9)
                .encounters())
        .hasSize(3);
    assertThat(csv())
        .hasSize(5)
        .element(1)
        .isEqualTo(
            "2027-03-04T10:00:00Z,alert,1,,NOR2 | b,a | b,yes,,-47.00000,8.00000,0.500,200,"
                + "infringed,2,90,\"NOR2 after 1 s: TURN LEFT, TRACK 040\",4,no");
  }

  @Test
  void resumedAlertKeepsItsLeastDistanceAndAReusedNumberReplacesNothing() throws IOException {
    saveAlert(1, 0, 900);
    saveAlert(1, 0, 500);
    saveAlert(1, 0, 700);
    saveAlert(1, 60, 800);

    assertThat(all().encounters())
        .extracting(LoggedEncounter::closestMm)
        .containsExactly(800L, 500L);
  }

  @GateTest
  @Test
  void floodDisplacesOnlyItsOwnKindAndExpiryAlsoRemovesWatchedTime() throws IOException {
    saveAlert(1, 0, 1);
    for (int second = 1; second <= 5; second++) {
      saveCrossing(second, "X");
      store.noteWatching(us(second), 1);
    }
    store.prune(us(0), 4);
    assertThat(all().encounters())
        .extracting(LoggedEncounter::number)
        .containsExactly(5L, 4L, 3L, 1L);
    assertThat(all().incompleteUntil()).isEqualTo(START.plusSeconds(2));

    store.prune(us(4), 4);
    assertThat(all().encounters()).hasSize(2);
    assertThat(all().totals().watchedS()).isEqualTo(1);
    assertThat(all().incompleteUntil()).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"4E1234", "004711", "=1+1", " =A1", "-1", "+1", "@A1", "dec001", "MAR12", "TRUE"})
  void textThatASpreadsheetWouldConvertIsMarked(String text) throws IOException {
    saveCrossing(1, text);

    assertThat(csv().getLast()).contains(",'" + text + ",'" + text + ",no,'" + text + ",");
  }

  @Test
  void textCannotBeginAnotherCellOrRow() throws IOException {
    saveCrossing(1, "Река;=1\n\",x");

    assertThat(csv()).hasSize(2).last().asString().contains(",\"Река;'=1 \"\",x\",");
  }

  @ParameterizedTest
  @CsvSource({
    "2027-02-30,'','',not a date",
    "03/04/2027,'','',not a date",
    "2028-01-01,'','',must begin",
    "'',near,'',reported-alert",
    "'','',x,cell"
  })
  void badSelectionIsRefused(String from, String kind, String cell, String reason) {
    assertThatThrownBy(() -> service.encounterLog(from, "", kind, false, cell, 0, 1))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(reason);
  }

  @Test
  void unreadableLogIsNotShownAsEmpty() throws IOException {
    saveCrossing(1, "X");
    database.executeUpdate("UPDATE encounter SET json = '{'");

    assertThatThrownBy(this::all).isInstanceOf(RefusedException.class);
  }
}
