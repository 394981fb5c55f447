package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightCheck;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.BroadViews;
import hotline.api.view.Certainty;
import hotline.api.view.DisclosureViews;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.node.config.Disclosure;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.SqliteDamage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes a broad flight through its life on two real nodes, and checks what each of them holds. */
@GateTest
class BroadFlightsTest {
  private static final List<String> ROUTE = List.of("47.1234 N 7.1234 E", "47.1234 N 8.3456 E");

  /** A place in the blocks that is 15 NM from the route. */
  private static final String BESIDE_ROUTE = "47.38 N 7.7 E";

  private static final String ON_ROUTE = "47.125 N 7.7 E";

  @TempDir Path folder;
  private TwoNodes line;
  private Instant hour;

  @BeforeEach
  void startLine() throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
    hour = line.clock.instant().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(3));
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  @Test
  void checkOfEverythingObtainsOnlyTheBlocks() {
    String flight = declare(route("HAWK1", "FL120").toBuilder().broad(true).build());
    var _ = line.south().flightChecks().checkFlight(block(ON_ROUTE, "100 NM"));

    FlightViews.Notice own = own(flight);
    FlightViews.Notice seen = line.findNotice(line.south(), flight);
    assertThat(seen.broad()).isNull();
    assertThat(seen.volumes())
        .isEqualTo(own.volumes())
        .singleElement()
        .satisfies(block -> {
          assertThat(block.outlineLatLngNanodegrees()).allMatch(each -> each % 500_000_000 == 0);
          assertThat(List.of(block.start(), block.end())).containsExactly(timeAt(0), timeAt(30));
          assertThat(block.path()).isNull();
        });
    assertThat(own.flownVolumes()).hasSizeGreaterThan(1).allMatch(each -> each.path() != null);
    assertThat(line.north().disclosures().givenVolumes(flight))
        .singleElement()
        .matches(DisclosureViews.GivenVolumes::broad);
  }

  @Test
  void moveClearsTheOtherPartyAsBlocksAndOurOwnFlightsAsRoutes() {
    String flight = declare(route("HAWK1", "FL120").toBuilder().broad(true).build());
    // Every level above is in the blocks of our other flights, and every level below on a route.
    for (String level : List.of("FL130", "FL140")) {
      declare(
          route(List.of(BESIDE_ROUTE, "47.38 N 8.3 E"), "ABOVE", level).toBuilder()
              .broad(true)
              .build());
    }
    declare(route("BELOW", "FL110"));
    declare(route("BELOW", "FL100"));
    assertSucceeded(line.north().submit(new PlanRequest.Lock(flight, false, true)));
    obstruct(flight, "47.0 N 7.0 E");
    FlightViews.Notice before = own(flight);

    NoticeRequest.Shift move = line.north().planner().findShift(flight).orElseThrow();
    long feet = Objects.requireNonNull(move.verticalFeet());
    assertThat(feet).isPositive();
    FlightViews.Notice after = amend(flight, move);
    assertThat(after.volumes().getFirst().band().floor())
        .isEqualTo(before.volumes().getFirst().band().floor() + feet);
    assertThat(after.flownVolumes().getFirst().band().floor())
        .isEqualTo(before.flownVolumes().getFirst().band().floor() + feet);
    line.waitUntil(() -> own(flight).conflicts() == 0, "the conflict is resolved");
  }

  @Test
  void makingTheFlightExactIsPreviewedAndClearsAConflictOfTheBlocks() {
    String flight = declare(route("HAWK1", "FL120").toBuilder().broad(true).build());
    String beside = obstruct(flight, BESIDE_ROUTE);
    String across = obstruct(flight, ON_ROUTE);
    List<FlightViews.Volume> route = own(flight).flownVolumes();

    BroadViews.ExactPreview preview =
        line.north().noticePreviews().previewExact(flight).orElseThrow();
    assertThat(preview.cleared()).containsExactly(beside);
    assertThat(preview.remaining()).containsExactly(across);
    assertThat(line.south().submit(new NoticeRequest.MakeExact(flight, null, null)).done())
        .isFalse();

    FlightViews.Notice exact =
        amend(flight, new NoticeRequest.MakeExact(flight, null, preview.version()));
    assertThat(exact.broad()).isNull();
    assertThat(exact.volumes()).isEqualTo(route);
    line.waitUntil(() -> conflictsOf(flight).equals(List.of(across)), "only one conflict remains");
    assertThat(line.north().noticePreviews().previewExact(flight)).isEmpty();
  }

  @Test
  void checkOffersABroadAlternativeAndCountsTheConflictsOfTheBlocks() {
    assertSucceeded(line.south().submit(block(BESIDE_ROUTE, "2 NM")));
    line.waitUntil(() -> !line.north().notices().notices(false).isEmpty(), "North sees the flight");

    FlightCheck check =
        line.north()
            .flightChecks()
            .checkFlight(route("HAWK1", "FL120").toBuilder().broad(true).build());
    assertThat(check.free()).isFalse();
    assertThat(Objects.requireNonNull(check.preview().broad()).conflictsOfBlocks()).isOne();
    NoticeRequest.Declare alternative = Objects.requireNonNull(check.alternative()).notice();
    assertThat(line.north().flightChecks().checkFlight(alternative).free()).isTrue();
    assertThat(own(declare(alternative)).broad()).isNotNull();
  }

  @Test
  void flightStaysBroadWhenAClientThatKnowsNothingOfItAmendsIt() throws IOException {
    String flight = declare(route("HAWK1", "FL120").toBuilder().broad(true).build());
    restartNorth();
    FlightViews.Notice first = own(flight);
    assertThat(first.flownVolumes()).isNotEqualTo(first.volumes());

    FlightViews.Volume block = first.volumes().getFirst();
    var echo =
        new NoticeRequest.Volume(
            List.of(
                "47 N 7 E",
                "47 N 7.5 E",
                "47 N 8 E",
                "47 N 8.5 E",
                "47.5 N 8.5 E",
                "47.5 N 8 E",
                "47.5 N 7.5 E",
                "47.5 N 7 E"),
            null,
            FlightViews.toTypedHeight(block.band(), block.band().floor()),
            FlightViews.toTypedHeight(block.band(), block.band().ceiling()),
            block.start().toString(),
            block.end().toString(),
            null);
    FlightViews.Notice renamed =
        amend(
            flight,
            NoticeRequest.Declare.builder("training")
                .entity(flight)
                .label("HAWK2")
                .volumes(List.of(echo))
                .build());
    assertThat(renamed.flownVolumes())
        .as("restating the blocks keeps the route")
        .isEqualTo(first.flownVolumes());

    FlightViews.Notice higher = amend(flight, amendment(flight, "FL200"));
    assertThat(higher.broad()).isNotNull();
    assertThat(higher.volumes()).hasSize(1);
  }

  @Test
  void reloadedSettingAppliesToNewFlightsWithoutAChoice() {
    String earlier = declare(route("HAWK1", "FL120"));
    line.northDisclosure = Disclosure.BROAD;
    Objects.requireNonNull(line.nodes.get(TwoNodes.NORTH))
        .reload(() -> line.config(TwoNodes.NORTH));

    assertThat(own(declare(route("HAWK2", "FL160"))).broad()).isNotNull();
    assertThat(own(declare(route("HAWK3", "FL200").toBuilder().broad(false).build())).broad())
        .isNull();
    assertThat(amend(earlier, amendment(earlier, "FL240")).broad()).isNull();
  }

  @Test
  void otherTablesHoldOnlyTheBlocksWhichOutliveTheRoute() throws Exception {
    String flight = declare(route("HAWK1", "FL120").toBuilder().broad(true).build());
    List<FlightViews.Volume> blocks = own(flight).volumes();
    line.stop(TwoNodes.NORTH);
    Path file = line.dataFolder(TwoNodes.NORTH).resolve("private.db");
    assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).contains("47.1234");
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        var statement = connection.createStatement()) {
      statement.execute("DROP TABLE private_route");
      statement.execute("DROP TABLE private_volume");
      statement.execute("DROP TABLE sortie_legs");
      statement.execute("VACUUM");
    }
    SqliteDamage.deleteRecoveryCopy(file);
    assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain("47.1234");
    var _ = line.start(TwoNodes.NORTH);

    assertThat(own(flight).volumes()).isEqualTo(blocks);
    assertThat(Objects.requireNonNull(own(flight).broad()).privateVolumes()).isEmpty();
    assertThat(line.north().submit(new NoticeRequest.MakeExact(flight, null, null)).done())
        .isFalse();
    assertThat(amend(flight, amendment(flight, "FL120")).volumes()).isEqualTo(blocks);
  }

  @Test
  void flightStaysBroadAfterARestoreHasLostItsVolumes() throws Exception {
    String broad = declare(route("HAWK1", "FL120").toBuilder().broad(true).build());
    String exact = declare(route("HAWK2", "FL160"));
    line.stop(TwoNodes.NORTH);
    Files.delete(line.dataFolder(TwoNodes.NORTH).resolve("private.db"));
    SqliteDamage.deleteRecoveryCopy(line.dataFolder(TwoNodes.NORTH).resolve("private.db"));
    var _ = line.start(TwoNodes.NORTH);

    assertThat(amend(broad, amendment(broad, "FL120")).broad()).isNotNull();
    assertThat(amend(exact, amendment(exact, "FL160")).broad()).isNull();
  }

  @Test
  void makingAnExactFlightBroadSaysThatNothingIsTakenBack() {
    NoticeRequest.Declare broadly =
        amendment(declare(route("HAWK1", "FL120")), "FL120").toBuilder().broad(true).build();

    assertThat(assertSucceeded(line.north().submit(broadly)).sentence())
        .asString()
        .contains("does not take back");
  }

  @Test
  void previewNamesWhatOnlyTheBlocksFail() {
    NoticeRequest.Declare nearRiver =
        route(List.of("47.2 N 9.0 E", "47.2 N 9.6 E"), "HAWK1", "FL120");

    assertThat(line.north().noticePreviews().preview(nearRiver).crossings()).isEmpty();
    assertThat(
            Objects.requireNonNull(
                    line.north()
                        .noticePreviews()
                        .preview(nearRiver.toBuilder().broad(true).build())
                        .broad())
                .brokenRules())
        .singleElement()
        .asString()
        .contains("For the blocks only", "the river");
  }

  @Test
  void activationAndEndAreDueWithTheBlocks() {
    String flight = declare(route("HAWK1", "FL120").toBuilder().broad(true).build());
    line.advanceClockMinutes((int) Duration.between(line.clock.instant(), hour).toMinutes() - 5);
    assertThat(line.north().flightAttention().broadFlightsDue()).isEmpty();

    line.advanceClockMinutes(6);
    assertThat(line.north().flightAttention().broadFlightsDue())
        .map(BroadViews.StateDue::next)
        .containsExactly(NoticeStatus.ACTIVATED);
    assertSucceeded(
        line.north().submit(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED)));
    line.waitUntil(() -> own(flight).state() == NoticeStatus.ACTIVATED, "the flight is active");
    line.advanceClockMinutes(24);
    assertThat(line.north().flightAttention().broadFlightsDue())
        .as("only the route has ended")
        .isEmpty();
    line.advanceClockMinutes(6);
    assertThat(line.north().flightAttention().broadFlightsDue())
        .map(BroadViews.StateDue::next)
        .containsExactly(NoticeStatus.ENDED);
  }

  private Instant timeAt(int minute) {
    return hour.plus(Duration.ofMinutes(minute));
  }

  private NoticeRequest.Declare route(String label, String level) {
    return route(ROUTE, label, level);
  }

  private NoticeRequest.Declare route(List<String> points, String label, String level) {
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .route(
            new NoticeRequest.Route(
                points, level, null, null, timeAt(7).toString(), timeAt(19).toString(), null))
        .build();
  }

  private NoticeRequest.Declare amendment(String flight, String level) {
    return NoticeRequest.Declare.builder("transit")
        .entity(flight)
        .label("HAWK1")
        .route(route("HAWK1", level).route())
        .build();
  }

  private NoticeRequest.Declare block(String centre, String radius) {
    var volume =
        new NoticeRequest.Volume(
            List.of(centre),
            radius,
            "FL119",
            "FL120",
            timeAt(0).toString(),
            timeAt(30).toString(),
            null);
    return NoticeRequest.Declare.builder("transit").volumes(List.of(volume)).build();
  }

  /** Declares a flight of North, and returns its id once South sees it. */
  private String declare(NoticeRequest.Declare request) {
    return declare(line.north(), request, line.south()).entity();
  }

  private FlightViews.Notice declare(LineApi owner, NoticeRequest.Declare request, LineApi other) {
    List<String> known =
        other.notices().notices(false).stream().map(FlightViews.Notice::entity).toList();
    assertSucceeded(owner.submit(request));
    line.waitUntil(
        () ->
            other.notices().notices(false).size() > known.size()
                && owner.notices().notices(false).size() > known.size(),
        "both nodes see the flight");
    return other.notices().notices(false).stream()
        .filter(each -> !known.contains(each.entity()))
        .findFirst()
        .orElseThrow();
  }

  /** Lets South declare a small circle in a flight's blocks, and returns its reference. */
  private String obstruct(String flight, String centre) {
    String reference = declare(line.south(), block(centre, "2 NM"), line.north()).reference();
    line.waitUntil(() -> conflictsOf(flight).contains(reference), "North knows the conflict");
    return reference;
  }

  private List<String> conflictsOf(String flight) {
    return line.north().conflicts().conflicts(false).stream()
        .filter(each -> each.ownEntity().equals(flight) && each.certainty() == Certainty.EXACT)
        .map(FlightViews.Conflict::otherReference)
        .toList();
  }

  private FlightViews.Notice amend(String flight, NoticeRequest request) {
    int version = own(flight).version();
    assertSucceeded(line.north().submit(request));
    line.waitUntil(() -> own(flight).version() > version, "the flight is amended");
    return own(flight);
  }

  private FlightViews.Notice own(String flight) {
    return line.findNotice(line.north(), flight);
  }

  private void restartNorth() throws IOException {
    line.stop(TwoNodes.NORTH);
    var _ = line.start(TwoNodes.NORTH);
  }
}
