package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.FlightAttentionApi.PastFlight;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi.ListedItem;
import hotline.api.request.DeclarationBuilder;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.view.FlightViews.Notice;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.node.scenario.TwoNodes;
import hotline.node.store.NodeDatabase;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** South leaves its flights unended, and North, which is the host, sees what becomes of them. */
@GateTest
class PastFlightsTest {
  private static final Instant HOUR = Instant.parse("2027-01-05T10:00:00Z");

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
  void unflownFlightsAreEndedInSilenceADayAfterTheirDeclaredEndWhateverTheirRoutes()
      throws IOException {
    Notice early = declare(route("EARLY", 7, 17).broad(true));
    Notice late = declare(route("LATE", 12, 24).broad(true));
    assertThat(early.end()).as("both have the same blocks").isEqualTo(late.end());
    assertSucceeded(line.south().submit(new NoticeRequest.Ready(late.entity())));

    restartSouthAt(late.end().plus(ofDays(1)).minus(ofMinutes(2)));
    assertThat(live()).containsExactlyInAnyOrder(early.entity(), late.entity());

    line.runFor(ofMinutes(2));
    assertThat(live()).isEmpty();
    assertThat(listed()).isEmpty();
    assertThat(line.south().line().troubles()).noneMatch(each -> each.code().startsWith("refused"));
    assertThat(items()).noneMatch(each -> each.title().toString().matches(".*(EARLY|LATE).*"));
  }

  @Test
  void stepOfTheClockEndsNothing() throws IOException {
    Notice flight = declare(route("HAWK1", 7, 19));
    restartSouthAt(TwoNodes.START.plus(ofMinutes(5)));

    line.setClock(HOUR.plus(ofDays(30)));
    line.runFor(ofMinutes(1));

    assertThat(live()).containsExactly(flight.entity());
  }

  @Test
  void flightsThatMayHaveFlownShareOneSilentItemAndAreEndedTogether() throws IOException {
    declare(route("UNFLOWN", 7, 19));
    String activated = declare(route("ACTIVE", 7, 19)).entity();
    String broad = declare(route("BROAD", 7, 19).broad(true)).entity();
    String refused = declare(route("REFUSED", 7, 19)).entity();
    String tomorrow = declare(route("NEXT", 3_000, 3_020)).entity();
    line.setClock(HOUR.plus(ofMinutes(7)));
    assertSucceeded(activate(activated));
    assertSucceeded(line.south().submit(new NoticeRequest.CorrectTakeOff(broad, "planned")));
    assertSucceeded(
        line.north().submit(new StatusRequest.State(PartyState.SUSPENDED, null, null, "Pause.")));
    line.awaitAllEntriesConfirmedAtSouth();
    assertThat(activate(refused).code()).isEqualTo("suspended");

    // The take-offs must outlast the clean-up of the flights that can no longer be flown.
    restartSouthAt(HOUR.plus(ofHours(6)));
    restartSouthAt(HOUR.plus(ofHours(26)));

    assertThat(live()).containsExactlyInAnyOrder(activated, broad, refused, tomorrow);
    assertThat(listed()).containsExactlyInAnyOrder(activated, broad, refused);
    assertThat(items()).noneMatch(each -> each.kind() == ItemKind.OUT_OF_TIME_FLIGHT);
    assertThat(items())
        .filteredOn(each -> each.kind() == ItemKind.PAST_FLIGHTS && !each.sounding())
        .extracting(each -> each.title().toString())
        .containsExactly("Past flights not ended: 3");

    assertThat(end().code()).isEqualTo("not-understood");
    assertThat(end(tomorrow).code()).isEqualTo("version-outdated");
    assertThat(assertSucceeded(end(activated, broad, tomorrow)).sentence().toString())
        .contains("2 of 3");
    assertThat(live()).containsExactlyInAnyOrder(refused, tomorrow);
    assertThat(listed()).containsExactly(refused);
  }

  @Test
  void nothingWaitsForAnAbsentHostExceptWhatAnOfficerEnds() throws IOException {
    declare(route("UNFLOWN", 7, 19));
    String activated = declare(route("ACTIVE", 7, 19)).entity();
    line.setClock(HOUR.plus(ofMinutes(7)));
    assertSucceeded(activate(activated));
    line.awaitAllEntriesConfirmedAtSouth();
    line.stop(NORTH);

    restartSouthAt(HOUR.plus(ofDays(2)));
    long waiting = line.south().line().outbox().waiting();
    assertThat(end(activated).state()).isEqualTo(Reply.State.QUEUED);
    assertThat(listed()).isEmpty();
    assertThat(end(activated).done()).isFalse();
    assertThat(waiting).as("only the beginning of the new chain").isLessThanOrEqualTo(1);

    var _ = line.start(NORTH);
    line.runFor(ofMinutes(2));
    assertThat(live()).isEmpty();
  }

  @Test
  void flightWhoseDataIsLostIsLeftToAnOfficer() throws IOException {
    String flight = declare(route("HAWK1", 7, 19)).entity();
    line.stop(SOUTH);
    Path file = line.dataFolder(SOUTH).resolve("private.db");
    try (var database = NodeDatabase.open(file, NodeDatabase.Opener.FILE_OPENER, List.of())) {
      int _ = database.executeUpdate("DELETE FROM own_volume");
    }
    // The node would otherwise recover the volumes.
    Files.deleteIfExists(file.resolveSibling(".private.db.copy"));
    var _ = line.start(SOUTH);

    restartSouthAt(HOUR.plus(ofDays(2)));

    assertThat(listed()).containsExactly(flight);
    assertThat(live()).containsExactly(flight);
  }

  @Test
  void liveFlightsDoNotAccumulateOverTheDays() throws IOException {
    for (int day = 0; day < 4; day++) {
      for (int i = 0; i < 6; i++) {
        int start = 1_440 * day + 60 * i;
        declare(route("HAWK" + i, start, start + 12));
      }
      restartSouthAt(HOUR.plus(ofDays(day + 1)).minus(ofHours(1)));
      assertThat(live()).as("only yesterday's, on day %d", day).hasSize(6);
    }
  }

  @Test
  void backlogOfFlightsThatWereEnteredLaterIsEndedAfterAnHour() throws IOException {
    List<Request> flights =
        IntStream.range(0, 120)
            .mapToObj(i -> HOUR.minus(ofDays(40)).plus(ofHours(i)))
            .map(start -> TwoNodes.circleNotice(start, "47 N 8 E", "2 NM", 10_000))
            .<Request>map(each -> each.toBuilder().enteredLater(true).build())
            .toList();
    assertThat(line.south().submitAll(flights)).allMatch(Reply::done);

    restartSouthAt(TwoNodes.START.plus(ofMinutes(50)));
    assertThat(live()).hasSize(120);

    restartSouthAt(TwoNodes.START.plus(ofMinutes(65)));
    assertThat(live()).isEmpty();
  }

  @Test
  void permanentAreaKeepsOnlyItsCurrentPeriodsAndIsRenewedAfterALongSuspension()
      throws IOException {
    String notam =
        """
        A1234/27 NOTAMN
        Q) LSAS/QRDCA/IV/BO/W/000/250/4700N00800E010
        A) LSAS B) 2701060700 C) PERM
        D) DAILY 0700-1500
        E) DANGER AREA ACTIVATED RADIUS 10NM CENTRED ON 4700N00800E. LIVE FIRING.
        F) GND G) FL250
        """;
    String file = line.south().imports().importFile(notam.getBytes(UTF_8)).file();
    line.south()
        .imports()
        .reviewImport(new ImportQuery(file, List.of(), null, null))
        .items()
        .forEach(each -> assertSucceeded(line.south().submit(requireNonNull(each.declare()))));
    setNorthsStatus(PartyState.SUSPENDED);

    restartSouthAt(HOUR.plus(ofDays(20)));
    assertThat(live()).as("the period from which the area is renewed").hasSize(1);
    assertThat(listed()).isEmpty();

    setNorthsStatus(PartyState.IN_FORCE);
    line.runFor(ofMinutes(2));
    assertThat(line.north().notices().notices(false))
        .hasSize(8)
        .allMatch(each -> each.end().isAfter(line.clock.instant()));
  }

  private void setNorthsStatus(PartyState state) {
    assertSucceeded(line.north().submit(new StatusRequest.State(state, null, null, "Notice.")));
    line.awaitAllEntriesConfirmedAtSouth();
  }

  private static DeclarationBuilder route(String label, int startMinute, int endMinute) {
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .route(
            new NoticeRequest.Route(
                List.of("47.1 N 8.1 E", "47.1 N 8.8 E"),
                "FL120",
                null,
                null,
                HOUR.plus(ofMinutes(startMinute)).toString(),
                HOUR.plus(ofMinutes(endMinute)).toString(),
                null));
  }

  private Notice declare(DeclarationBuilder flight) {
    Reply reply = assertSucceeded(line.south().submit(flight.build()));
    line.awaitAllEntriesConfirmedAtSouth();
    return line.south().notices().noticeDeclaredAt(requireNonNull(reply.index())).orElseThrow();
  }

  private Reply activate(String flight) {
    return line.south().submit(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED));
  }

  private Reply end(String... flights) {
    return line.south().submit(new NoticeRequest.EndPast(List.of(flights)));
  }

  /** Runs South for over a minute, from a time on which its clock has settled. */
  private void restartSouthAt(Instant time) throws IOException {
    line.runFor(Duration.ofSeconds(2));
    line.stop(SOUTH);
    line.setClock(time);
    line.settleClock(SOUTH);
    var _ = line.start(SOUTH);
    line.runFor(Duration.ofSeconds(70));
  }

  private List<String> live() {
    return line.north().notices().notices(false).stream().map(Notice::entity).toList();
  }

  private List<String> listed() {
    return line.south().flightAttention().pastFlights().stream().map(PastFlight::entity).toList();
  }

  private List<ListedItem> items() {
    return line.south().todo().todoItems();
  }
}
