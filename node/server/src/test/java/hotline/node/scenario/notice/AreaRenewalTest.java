package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.FlightViews.Notice;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.node.scenario.TwoNodes;
import hotline.node.store.NodeDatabase;
import hotline.testkit.GateTest;
import hotline.testkit.SqliteDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** South imports a NOTAM on 5 January, and North, which is the host, checks flights through it. */
@GateTest
class AreaRenewalTest {
  private static final String DAILY =
      """
      A1234/27 NOTAMN
      Q) LSAS/QRDCA/IV/BO/W/000/250/4700N00800E010
      A) LSAS B) 2701060700 C) 2701301500
      D) DAILY 0700-1500
      E) DANGER AREA ACTIVATED RADIUS 10NM CENTRED ON 4700N00800E. LIVE FIRING.
      F) GND G) FL250
      """;

  @TempDir Path folder;
  private TwoNodes line;

  @BeforeEach
  void startLine() throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  @Test
  void notamIsProtectedUntilItsEndAcrossRestartsAndDaysOff() throws IOException {
    List<ImportItem> items = review(DAILY);
    line.stop(SOUTH);
    var _ = line.start(SOUTH);
    carryOut(items);
    assertThat(isFree(14, "10:00")).isTrue();

    goTo(8, "12:00");
    assertThat(days()).isEqualTo(range(6, 15));
    assertThat(isFree(14, "10:00")).isFalse();
    assertThat(isFree(14, "18:00")).isTrue();
    assertThat(line.south().planner().locks()).as("those that are not over").hasSize(8);

    line.stop(SOUTH);
    line.setClock(at(25, "10:00"));
    line.settleClock(SOUTH);
    var _ = line.start(SOUTH);
    line.runFor(Duration.ofSeconds(40));
    assertThat(days()).endsWith(15, 25, 26, 27, 28, 29, 30).doesNotHaveDuplicates();
    assertThat(isFree(25, "11:00")).isFalse();
    assertThat(isFree(31, "10:00")).isTrue();
    assertThat(warning("areas-not-renewed")).isEmpty();
  }

  @Test
  void onlyTheEndingOfTheLastPeriodStopsTheRenewal() {
    carryOut(review(DAILY, "disclosure=broad"));
    assertThat(end(flights().get(2)).sentence().toString())
        .contains("still renewed", flights().getLast().reference());
    goTo(7, "12:00");
    assertThat(days()).containsExactly(6, 7, 9, 10, 11, 12, 13, 14);
    assertThat(flights()).allMatch(each -> each.broad() != null);

    assertThat(end(flights().getLast()).sentence().toString()).contains("no longer renewed");
    goTo(9, "12:00");
    assertThat(days()).endsWith(13);

    carryOut(review(DAILY).stream().filter(each -> each.warnings().isEmpty()).toList());
    goTo(11, "12:00");
    assertThat(days()).containsExactly(6, 7, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18);
  }

  @Test
  void replacementIsRenewedInsteadUntilItIsCancelled() {
    carryOut(review(DAILY));
    goTo(6, "12:00");
    carryOut(
        review(
            DAILY
                .replace("A1234/27 NOTAMN", "A1240/27 NOTAMR A1234/27")
                .replace("2701060700 C) 2701301500", "2701061600 C) PERM")
                .replace("0700-1500", "1600-2000")));
    goTo(9, "18:00");
    assertThat(days()).isEqualTo(range(6, 16));
    assertThat(flights()).extracting(Notice::label).containsOnly("A1240/27");
    assertThat(isFree(15, "10:00")).isTrue();
    assertThat(isFree(15, "17:00")).isFalse();

    carryOut(review("A1250/27 NOTAMC A1240/27\nA) LSAS B) 2701091800"));
    goTo(11, "18:00");
    assertThat(flights()).isEmpty();
  }

  @Test
  void replacementWithoutFurtherPeriodsStopsTheRenewal() {
    carryOut(review(DAILY));
    carryOut(
        review(
            DAILY
                .replace("A1234/27 NOTAMN", "A1240/27 NOTAMR A1234/27")
                .replace("2701301500", "2701121500")));
    goTo(9, "12:00");
    assertThat(days()).isEqualTo(range(6, 12));
  }

  @Test
  void suspensionSoundsOnceAndPutsNoRefusalIntoTheRecord() {
    carryOut(review(DAILY));
    assertSucceeded(
        line.north().submit(new StatusRequest.State(PartyState.SUSPENDED, null, null, "Pause.")));
    goTo(6, "07:10");
    assertThat(warning("areas-not-renewed")).isEmpty();
    goTo(6, "09:00");
    Views.Trouble raised = warning("areas-not-renewed").orElseThrow();
    assertThat(raised.sentence().toString()).contains("A1234/27", "suspension");
    assertThat(line.south().todo().todoItems())
        .anyMatch(each -> each.sounding() && each.title().toString().contains("renewed"));
    goTo(14, "09:00");
    assertThat(warning("areas-not-renewed").orElseThrow().since()).isEqualTo(raised.since());
    assertThat(line.south().line().troubles()).noneMatch(each -> each.code().startsWith("refused"));

    assertSucceeded(
        line.north().submit(new StatusRequest.State(PartyState.IN_FORCE, null, null, "Resume.")));
    line.runFor(Duration.ofSeconds(45));
    assertThat(days()).endsWith(12, 14, 15, 16, 17, 18, 19, 20, 21);
    assertThat(warning("areas-not-renewed")).isEmpty();
  }

  @Test
  void missingHostSoundsUntilItReturns() throws IOException {
    carryOut(review(DAILY));
    line.stop(NORTH);
    line.runFor(Duration.ofMinutes(1));
    goTo(7, "12:00");
    assertThat(warning("areas-not-renewed").orElseThrow().sentence().toString()).contains("host");

    var _ = line.start(NORTH);
    line.runFor(Duration.ofMinutes(1));
    assertThat(days()).isEqualTo(range(6, 14));
    assertThat(warning("areas-not-renewed")).isEmpty();
  }

  @Test
  void estimatedEndIsPassedOnlyShortlyBeforeItAndSounds() {
    carryOut(review(DAILY.replace("2701301500\nD) DAILY 0700-1500", "2701061500 EST")));
    goTo(6, "13:00");
    assertThat(flights()).hasSize(1);
    goTo(6, "14:30");
    assertThat(isFree(6, "18:00")).isFalse();
    assertThat(warning("areas-without-end")).isEmpty();
    goTo(6, "15:01");
    assertThat(warning("areas-without-end").orElseThrow().alarm()).isTrue();

    end(flights().getLast());
    goTo(7, "14:30");
    assertThat(flights()).hasSize(1);
    assertThat(warning("areas-without-end")).isEmpty();
  }

  @Test
  void areaOfTheLastReleaseSoundsUntilItIsImportedAgain() throws IOException {
    carryOut(review(DAILY));
    line.stop(SOUTH);
    try (var database =
        NodeDatabase.open(privateDatabase(), NodeDatabase.Opener.FILE_OPENER, List.of())) {
      int _ = database.executeUpdate("DROP TABLE area_period");
    }
    SqliteDamage.deleteRecoveryCopy(privateDatabase());
    var _ = line.start(SOUTH);
    line.runFor(Duration.ofSeconds(25));
    assertThat(warning("areas-without-end").orElseThrow().sentence().toString())
        .contains("A1234/27");

    carryOut(
        review(DAILY, "horizon=14 d").stream().filter(each -> each.warnings().isEmpty()).toList());
    goTo(13, "12:00");
    assertThat(warning("areas-without-end")).isEmpty();
    assertThat(days()).isEqualTo(range(6, 20));
  }

  @Test
  void olderDatabaseDoesNotReviveACancelledNotam() throws IOException {
    carryOut(review(DAILY));
    line.stop(SOUTH);
    Path backup = Files.copy(privateDatabase(), folder.resolve("backup.db"));
    var _ = line.start(SOUTH);
    goTo(7, "12:00");
    carryOut(review("A1250/27 NOTAMC A1234/27\nA) LSAS B) 2701071200"));

    line.stop(SOUTH);
    Files.copy(backup, privateDatabase(), StandardCopyOption.REPLACE_EXISTING);
    SqliteDamage.deleteRecoveryCopy(privateDatabase());
    var _ = line.start(SOUTH);
    goTo(9, "12:00");
    assertThat(flights()).isEmpty();
  }

  @Test
  void copyOnAnotherLineIsRenewed() {
    List<ImportItem> items = review(DAILY);
    carryOut(items.subList(0, 1));
    String original = flights().getFirst().entity();
    var state = line.south().privateStates().privateState(original).orElseThrow();
    end(flights().getFirst());
    line.runFor(Duration.ofSeconds(25));

    assertSucceeded(
        line.south()
            .submit(
                requireNonNull(items.getFirst().declare()).toBuilder().continuation(null).build()));
    String copy = flights().getFirst().entity();
    assertSucceeded(
        line.south().submit(new NoticeRequest.RestorePrivateState(copy, original, state.items())));
    goTo(6, "12:00");
    assertThat(days()).isEqualTo(range(6, 13));
  }

  private Path privateDatabase() {
    return line.dataFolder(SOUTH).resolve("private.db");
  }

  private List<ImportItem> review(String text, String... settings) {
    String id = line.south().imports().importFile(text.getBytes(UTF_8)).file();
    return line.south()
        .imports()
        .reviewImport(new ImportQuery(id, List.of(settings), null, null))
        .items();
  }

  private void carryOut(List<ImportItem> items) {
    assertThat(items).isNotEmpty();
    for (ImportItem each : items) {
      assertSucceeded(
          line.south().submit(each.end() == null ? requireNonNull(each.declare()) : each.end()));
    }
    line.awaitAllEntriesConfirmedAtSouth();
  }

  private Reply end(Notice flight) {
    Reply reply =
        assertSucceeded(
            line.south()
                .submit(new NoticeRequest.ChangeState(flight.entity(), NoticeStatus.ENDED)));
    line.awaitAllEntriesConfirmedAtSouth();
    return reply;
  }

  private static Instant at(int day, String time) {
    return Instant.parse("2027-01-%02dT%s:00Z".formatted(day, time));
  }

  private void goTo(int day, String time) {
    line.setClock(at(day, time));
    line.runFor(Duration.ofSeconds(40));
  }

  private List<Notice> flights() {
    return line.south().notices().notices(false);
  }

  /** Returns the day of January on which each of South's flights starts. */
  private List<Integer> days() {
    return flights().stream()
        .map(each -> (int) Duration.between(at(1, "00:00"), each.start()).toDays() + 1)
        .toList();
  }

  private static List<Integer> range(int first, int last) {
    return IntStream.rangeClosed(first, last).boxed().toList();
  }

  private boolean isFree(int day, String time) {
    Instant start = at(day, time);
    var volume =
        new NoticeRequest.Volume(
            List.of("47 N 8 E"),
            "2 NM",
            "FL100",
            "FL110",
            start.toString(),
            start.plusSeconds(600).toString(),
            null);
    var flight = NoticeRequest.Declare.builder("transit").volumes(List.of(volume)).build();
    return line.north().flightChecks().checkFlight(flight).free();
  }

  private Optional<Views.Trouble> warning(String code) {
    return line.south().line().troubles().stream().filter(it -> it.code().equals(code)).findAny();
  }
}
