package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Follows docs/operations/change-of-host.md on a line of three nodes whose host is lost. */
@GateTest
@Timeout(400)
@RealTime
class ChangeOfHostTest {
  private static final List<String> REMAINING = List.of("south", "east");

  private final Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(900);
  private ThreePartyLine line;

  @BeforeEach
  void foundLine(@TempDir Path temp) throws IOException {
    line = new ThreePartyLine(temp);
    line.found();
  }

  @AfterEach
  void stopNodes() throws IOException {
    line.close();
  }

  @Test
  void remainingPartiesContinueWithTheirTermsFlightsStatusesAndStops() throws IOException {
    Views.Line old = fillLineAndLoseHost();
    FlightViews.Notice flight = ownFlight(line.api("south")).orElseThrow();
    Path settings = line.path("east/hotline.toml");
    Files.writeString(settings, "\n[separation]\nlookahead = '90s'\n", StandardOpenOption.APPEND);
    String token = Files.readString(line.path("east/api.token"));

    String terms = switchSouth();
    line.start("south");
    // East is still on the old line, and receives this STOP only once it has switched.
    String gapStop = stop("south", "Meanwhile");
    line.await("south", "East's refusal", _ -> !line.warnings("south", "urgent-refused").isEmpty());
    awaitStopWarnings("south", "“Northern”", "“ToNorth”", "“Unrecorded”");
    switchEast(terms);
    line.start("east");

    line.await("east", "the STOP", api -> api.messages().message(gapStop).isPresent());
    awaitStopWarnings("south", "“Northern”", "“ToNorth”");
    awaitStopWarnings("east", "“Northern”");
    assertThat(line.warnings("east", "former-stop")).allMatch(Views.Trouble::alarm);
    assertThat(line.warnings("south", "former-stop")).noneMatch(Views.Trouble::alarm);
    line.sign(terms, "east");
    awaitCarriedOver(old, flight);
    assertThat(settings).content().contains("\nhost = \"south\"", "\nlookahead = \"90s\"");
    assertThat(line.path("east/api.token")).content().isEqualTo(token);
    assertThat(line.path("east/parties/north.party")).doesNotExist();
    assertThat(line.warnings("east", "former-traffic").toString()).contains("north has left");
    assertThat(line.warnings("east", "former-unrecorded").toString()).contains("TEXT");

    line.run("east", "line dismiss", line.warnings("east", "former-stop").getFirst().code());
    awaitStopWarnings("east");
    line.stop("south", "east");
    line.start("south", "east");
    awaitStopWarnings("south", "“Northern”", "“ToNorth”");
    awaitCarriedOver(old, flight);
    assertThat(line.warnings("east", "former-stop")).isEmpty();
    assertOldLineIsReadable(old, flight);

    line.stop("south");
    assertThat(line.refusal("east", "line continue --host east"))
        .contains("Only east would remain, and a line needs two parties");
  }

  @Test
  void keepOutsAreCheckedUntilTheyAreRepeatedOrDismissed() throws IOException {
    declare("south", "S1", "46.9 N 9.5 E");
    for (String party : List.of("north", "east")) {
      line.run(party, "keep-out send --radius 20NM --at", singleArgument("46.9 N 9.5 E"));
    }
    line.await("south", "both keep-outs", api -> api.keepOuts().keepOutsInEffect().size() == 2);
    awaitAllEntriesConfirmed();
    line.stop("north");

    String terms = switchSouth();
    line.start("south");
    awaitKeepOutsAtSouth("east former", "north former");
    line.await(
        "south",
        "the flight that is not declared again yet",
        api ->
            api.keepOuts().keepOutsInEffect().stream()
                .allMatch(each ->
                    List.of("S1").equals(each.flights())
                        && each.summary().toString().startsWith("Not declared again")));
    switchEast(terms);
    line.start("east");
    line.sign(terms, "east");
    awaitKeepOutsAtSouth("east repeated", "north former");
    line.await(
        "south",
        "the affected flight",
        api ->
            api.keepOuts().keepOutsInEffect().stream()
                .allMatch(each ->
                    List.of("S1").equals(each.flights())
                        && !each.summary().toString().contains("Not declared again")));

    line.await("south", "one warning", _ -> line.warnings("south", "former-stop").size() == 1);
    line.run("south", "line dismiss", line.warnings("south", "former-stop").getFirst().code());
    awaitKeepOutsAtSouth("east repeated");
  }

  @Test
  @LongTest
  void movedSortieKeepsItsLegsAndItsTakeOffOnTheNewLine() throws IOException {
    line.run(
        "south",
        "notice declare --broad --category transit --label S1 --start " + start + " --route",
        singleArgument(
            "46.84 N 6.91 E [take off, 300 kt] to 46.85 N 9.53 E [FL220, stay 40 min, 10 NM] to"
                + " 46.84 N 6.91 E [land]"));
    line.await("south", "the sortie", api -> ownFlight(api).isPresent());
    line.run(
        "south",
        "notice shift --feet 1000",
        ownFlight(line.api("south")).orElseThrow().reference());
    line.await("south", "the move", api -> ownFlight(api).orElseThrow().version() == 2);
    String id = ownFlight(line.api("south")).orElseThrow().entity();
    for (Request each :
        List.of(
            new NoticeRequest.Ready(id),
            new NoticeRequest.AcceptTakeOff(id, TakeOffChoice.NOW, null))) {
      assertThat(line.api("south").submit(each)).matches(Reply::done);
    }
    line.await("south", "the take-off", ChangeOfHostTest::hasTakenOff);
    FlightViews.Notice flight = ownFlight(line.api("south")).orElseThrow();
    awaitAllEntriesConfirmed();
    line.stop("north");

    String terms = switchSouth();
    line.start("south");
    switchEast(terms);
    line.start("east");
    line.sign(terms, "east");
    line.await("south", "the sortie's take-off", ChangeOfHostTest::hasTakenOff);
    line.await("south", "the warning", _ -> !line.warnings("south", "former-private").isEmpty());
    assertThat(line.warnings("south", "former-private").getFirst().sentence().toString())
        .contains("the pilot has not been told", "S1");
    line.run("south", "line dismiss former-private");

    FlightViews.Notice again = ownFlight(line.api("south")).orElseThrow();
    assertThat(again.volumes()).isEqualTo(flight.volumes());
    assertThat(again.broad()).isEqualTo(flight.broad());
    assertThat(line.api("south").notices().enteredFlight(again.entity(), 1).orElseThrow().where())
        .contains("[FL230, stay 40 min, radius 10 NM] to 46.84 N 6.91 E [FL230, land]");
  }

  @Test
  @LongTest
  void flightThatLeftLateWithoutAHostIsDeclaredOnceAtItsRealTime() throws IOException {
    Instant planned = start.minusSeconds(1_800);
    line.run(
        "south",
        "notice declare --category transit --label S1 --start " + planned + " --route",
        singleArgument("46.84 N 6.91 E [take off, 100 kt] to 46.85 N 9.53 E [FL220, land]"));
    line.await("south", "the sortie", api -> ownFlight(api).isPresent());
    FlightViews.Notice flight = ownFlight(line.api("south")).orElseThrow();
    awaitAllEntriesConfirmed();
    line.stop("north");
    line.run("south", "notice activate --took-off " + planned.plusSeconds(600), flight.reference());

    String terms = switchSouth();
    line.start("south");
    switchEast(terms);
    line.start("east");
    line.sign(terms, "east");
    line.await(
        "south", "the amendment", api -> ownFlight(api).filter(it -> it.version() > 1).isPresent());
    line.await("south", "all flights", _ -> line.warnings("south", "former-flights").isEmpty());

    FlightViews.Notice copy = ownFlight(line.api("south")).orElseThrow();
    assertThat(line.api("south").notices().notices(true)).hasSize(1);
    assertThat(copy.state()).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(copy.volumes().getFirst().start())
        .isEqualTo(flight.volumes().getFirst().start().plusSeconds(600));
  }

  private static boolean hasTakenOff(LineApi api) {
    return ownFlight(api).map(FlightViews.Notice::broad).map(each -> each.tookOff()).isPresent();
  }

  private void awaitKeepOutsAtSouth(String... expected) {
    line.await(
        "south",
        List.of(expected).toString(),
        api ->
            api.keepOuts().keepOutsInEffect().stream()
                .map(each -> each.from() + (each.message() == null ? " former" : " repeated"))
                .sorted()
                .toList()
                .equals(List.of(expected)));
  }

  /** Fills the line, stops its host, and returns South's final view of it. */
  private Views.Line fillLineAndLoseHost() throws IOException {
    declare("north", "N1", "46.2 N 6.2 E");
    String flight = declare("south", "S1 --broad", "46.9 N 9.5 E");
    line.run("south", "notice activate", flight);
    line.run("south", "conformance flown-by --squawk 4213", flight);
    declare("east", "E1", "46.9 N 9.5 E");
    line.run("south", "status restore Open");
    line.await("east", "South's state", api -> api.partyStatus().statusDeclarations().size() == 1);
    line.run("south", "status suspend --zone alps Exercise");
    String northern = stop("north", "Northern");
    line.await("south", "the STOP", api -> api.messages().message(northern).isPresent());
    line.run("south", "message accept --post duty --officer Boris", northern);
    stop("south", "ToNorth", "--to north");
    line.run("south", "message lift", stop("south", "Lifted"));
    awaitAllEntriesConfirmed();
    line.stop("north");
    String unrecorded =
        stop(
            "east", "Unrecorded", "--floor FL100 --ceiling FL120 --at", singleArgument("47 N 9 E"));
    line.await("south", "the STOP", api -> api.messages().message(unrecorded).isPresent());
    line.run("south", "message accept --post duty --officer Boris", unrecorded);
    line.run("east", "message send text Queued");
    // South may have been copying a last receipt when the host stopped, so its view is read last.
    return line.api("south").line();
  }

  /**
   * Waits until all outboxes are empty, and all three nodes have the same confirmed entries. Call
   * this before stopping the host for good: a follower retains only the entries that it has
   * cosigned, although its API may already have shown later ones.
   */
  private void awaitAllEntriesConfirmed() {
    line.await(
        "south",
        "the confirmation of all entries",
        api -> {
          long size = api.line().record().size();
          return List.of("north", "south", "east").stream()
              .map(each -> line.api(each).line())
              .allMatch(each ->
                  each.outbox().waiting() == 0
                      && each.record().size() == size
                      && each.record().confirmedSize() == size);
        });
  }

  /** Makes South the host, and returns the hash of the draft terms. */
  private String switchSouth() throws IOException {
    Cli.ArgumentGroup command =
        new Cli.ArgumentGroup("line continue --json --host south --out", line.path("south.line"));
    assertThat(line.refusal("south", command)).contains("The node is running");
    JsonNode prepared = line.run("south", command, "--prepare").outputAsJson();
    assertThat(prepared.get("switched").asBoolean()).isFalse();
    line.stop("south");
    line.run("south", "key away --to", line.path("south.root"));
    assertThat(line.refusal("south", command)).contains("must be signed with the root key");
    Files.move(line.path("south.root"), line.path("south/keys/root.key"));
    for (int run = 0; run < 2; run++) {
      JsonNode result = line.run("south", command).outputAsJson();
      assertThat(result.get("switched").asBoolean()).isTrue();
      assertThat(result.get("phrase")).isEqualTo(prepared.get("phrase"));
    }
    return prepared.get("terms").asString();
  }

  private void switchEast(String terms) throws IOException {
    line.stop("east");
    byte[] genesis = Files.readAllBytes(line.path("east/genesis.cbor"));
    assertThat(line.refusal("east", "line continue", line.path("south.line"), "--phrase 1234"))
        .contains("phrase differs");
    assertThat(line.refusal("east", "line continue", line.file("north.line")))
        .contains("the current line");
    assertThat(line.refusal("east", "line continue --host south")).contains("give one file");
    assertThat(line.path("east/genesis.cbor")).hasBinaryContent(genesis);
    for (int run = 0; run < 2; run++) {
      assertThat(line.run("east", "line continue", line.file("south.line")).out())
          .contains("hotline terms sign --data " + line.path("east") + " " + terms);
    }
  }

  private void awaitCarriedOver(Views.Line old, FlightViews.Notice flight) {
    for (String party : REMAINING) {
      line.await(
          party,
          "both links, both statuses and the recorded STOPs",
          api ->
              messages(api, MessageKind.TEXT).size() == 2
                  && api.partyStatus().statusDeclarations().size() == 2
                  && messages(api, MessageKind.STOP).stream().allMatch(each -> each.index() != null)
                  && api.conflicts().conflicts(false).size() == 1
                  && line.warnings(party, "former-flights").isEmpty());
      LineApi api = line.api(party);
      assertThat(api.line().host()).isEqualTo("south");
      assertThat(api.terms().currentTerms().getFirst().signers()).containsExactly("east", "south");
      assertThat(api.terms().currentTerms().getFirst().zones()).hasSize(1);
      assertThat(api.notices().notices(true))
          .extracting(FlightViews.Notice::party)
          .containsExactlyInAnyOrder("south", "east");
      assertThat(api.partyStatus().statusDeclarations())
          .anyMatch(
              each -> each.state() == PartyState.SUSPENDED && "alps".equals(each.scope().zone()));
      List<MessagingViews.Message> stops = messages(api, MessageKind.STOP);
      assertThat(stops).hasSize(2);
      assertThat(stops)
          .filteredOn(each -> each.from().equals("east"))
          .singleElement()
          .satisfies(each -> {
            assertThat(each.text()).startsWith("Unrecorded (Repeats our STOP of ");
            assertThat(Objects.requireNonNull(each.band()).ceiling()).isEqualTo(12_000);
            assertThat(Objects.requireNonNull(each.place()).latNanodegrees())
                .isEqualTo(47_000_000_000L);
          });
    }
    assertThat(messages(line.api("east"), MessageKind.TEXT))
        .allSatisfy(each -> assertThat(each.text()).contains(old.lineId() + " without north"))
        .filteredOn(each -> each.from().equals("south"))
        .singleElement()
        .satisfies(each ->
            assertThat(each.text())
                .contains("checkpoint: " + old.record().confirmedSize() + " entries, root "));
    FlightViews.Notice again = ownFlight(line.api("south")).orElseThrow();
    assertThat(again.volumes()).isEqualTo(flight.volumes());
    assertThat(again.broad()).isNotNull().isEqualTo(flight.broad());
    assertThat(again.label()).isEqualTo("S1");
    assertThat(again.state()).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(line.api("south").ownAircraft().aircraftIdentifiers(again.entity()))
        .hasValueSatisfying(each -> assertThat(each.squawk()).isEqualTo("4213"));
  }

  /** Reads the old line in a restored backup, which shows that backups include it. */
  private void assertOldLineIsReadable(Views.Line old, FlightViews.Notice flight)
      throws IOException {
    String reserve = "/former/" + old.lineId().substring(0, 16) + "/reserve";
    Files.createFile(line.path("south" + reserve));
    line.run("south", "backup --plain-text --out", line.path("backup.zip"));
    line.run("restored", "restore", line.path("backup.zip"));
    assertThat(line.path("restored/carry-over")).doesNotExist();
    assertThat(line.path("restored" + reserve)).doesNotExist();
    String former = "restored/former/" + old.lineId().substring(0, 16);
    JsonNode verified =
        runSuccessfully("record verify --json --line", old.lineId(), line.path(former))
            .outputAsJson();
    assertThat(verified.get("root").asString()).isEqualTo(old.record().root());
    line.start(former);
    assertThat(ownFlight(line.api(former)).orElseThrow().volumes()).isEqualTo(flight.volumes());
    assertThat(line.run(former, "message list").out()).contains("Northern");
    line.stop(former);
  }

  @Test
  @LongTest
  void outdatedPartyFileAndSecondHostAreCorrectedWithoutLosingAnything() throws IOException {
    // The two flights of a formation have identical declarations, and must remain two flights.
    for (int i = 0; i < 2; i++) {
      line.run("east", "notice activate", declare("east", "Pair", "46.9 N 9.5 E"));
    }
    line.await("east", "the activations", api -> countActivatedFlights(api) == 2);
    String northern = stop("north", "Northern");
    line.await("east", "the STOP", api -> api.messages().message(northern).isPresent());
    awaitAllEntriesConfirmed();
    line.stop("north", "south", "east");
    assertThat(line.refusal("north", "line continue --host north")).contains("north is the host");
    assertThat(line.refusal("south", "line continue --host south --without east"))
        .contains("a line needs two");
    line.run("east", "key replace-cosigner");

    // By a misunderstanding, both parties become the host.
    line.run("east", "line continue --host east --out", line.path("east.line"));
    Cli.ArgumentGroup command =
        new Cli.ArgumentGroup("line continue --json --host south --out", line.path("south.line"));
    line.run("south", command);
    assertThat(line.refusal("east", "line continue", line.file("south.line")))
        .contains("outdated keys of your party");
    line.run("east", "party export --out", line.path("east.party"));
    String terms =
        line.run("south", command, line.file("east.party")).outputAsJson().get("terms").asString();
    line.run("east", "line continue", line.file("south.line"));

    line.start("south", "east");
    line.sign(terms, "east");
    awaitStopWarnings("east", "“Northern”");
    line.await(
        "south",
        "East's flights and both links, confirmed",
        api ->
            api.notices().notices(false).size() == 2
                && countActivatedFlights(api) == 2
                && messages(api, MessageKind.TEXT).size() == 2
                && api.line().record().confirmedSize() == api.line().record().size());
  }

  /** Waits until a node warns of exactly the STOPs of the old line that have these texts. */
  private void awaitStopWarnings(String party, String... texts) {
    line.await(
        party,
        "warnings of " + List.of(texts),
        _ -> {
          List<Views.Trouble> shown = line.warnings(party, "former-stop-");
          return shown.size() == texts.length
              && List.of(texts).stream().allMatch(shown.toString()::contains);
        });
  }

  private static long countActivatedFlights(LineApi api) {
    return api.notices().notices(false).stream()
        .filter(each -> each.state() == NoticeStatus.ACTIVATED)
        .count();
  }

  /** Declares a flight, and returns its reference once the party's own node has it. */
  private String declare(String party, String label, String position) {
    List<String> earlier = ownReferences(line.api(party));
    line.run(
        party,
        "notice declare --category transit --radius 5NM --floor FL310 --ceiling FL330",
        "--start %s --end %s --label %s --at".formatted(start, start.plusSeconds(1800), label),
        singleArgument(position));
    line.await(party, "the flight", api -> ownReferences(api).size() > earlier.size());
    return ownReferences(line.api(party)).stream()
        .filter(each -> !earlier.contains(each))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> ownReferences(LineApi api) {
    return api.notices().notices(false).stream()
        .filter(FlightViews.Notice::own)
        .map(FlightViews.Notice::reference)
        .toList();
  }

  private String stop(String party, String text, Object... options) {
    return line.run(party, "stop --json", text, new Cli.ArgumentGroup(options))
        .outputAsJson()
        .get("id")
        .asString();
  }

  private static Optional<FlightViews.Notice> ownFlight(LineApi api) {
    return api.notices().notices(false).stream().filter(FlightViews.Notice::own).findFirst();
  }

  private static List<MessagingViews.Message> messages(LineApi api, MessageKind kind) {
    return api.messages().messages(100).stream().filter(each -> each.kind() == kind).toList();
  }
}
