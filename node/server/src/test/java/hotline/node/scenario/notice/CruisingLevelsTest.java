package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightCheck;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.line.terms.NonRvsmZone;
import hotline.line.terms.Terms;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the minima and the cruising levels on two nodes whose first terms nobody has edited. */
@GateTest
class CruisingLevelsTest {
  private static final String WEST = "35 N 30 E";
  private static final String EAST = "35 N 32 E";

  @TempDir Path folder;
  private TwoNodes line;

  @BeforeEach
  void startLine() throws IOException {
    line = new TwoNodes(folder).start();
    Terms first = NonRvsmZone.addTo(line.defaultTerms());
    line.agreeOnTerms(first);
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  private static String at(int minute) {
    return TwoNodes.START
        .plus(120 + minute, ChronoUnit.MINUTES)
        .truncatedTo(ChronoUnit.MINUTES)
        .toString();
  }

  private static NoticeRequest.Declare route(String from, String to, String level) {
    return NoticeRequest.Declare.builder("transit")
        .route(new NoticeRequest.Route(List.of(from, to), level, null, null, at(0), at(20), null))
        .build();
  }

  private static NoticeRequest.Declare sortie(String text) {
    return NoticeRequest.Declare.builder("transit")
        .route(new NoticeRequest.Route(List.of(text), null, null, null, at(0), null, null))
        .build();
  }

  private static NoticeRequest.Declare block(String floor, String ceiling) {
    var volume =
        new NoticeRequest.Volume(
            List.of("35 N 31 E"), "8 NM", floor, ceiling, at(-30), at(90), null);
    return NoticeRequest.Declare.builder("transit").volumes(List.of(volume)).build();
  }

  private void declareAtSouth(NoticeRequest.Declare flight) {
    assertSucceeded(line.south().submit(flight));
    line.awaitAllEntriesConfirmedAtSouth();
  }

  private FlightCheck check(NoticeRequest.Declare flight) {
    return line.north().flightChecks().checkFlight(flight);
  }

  private FlightCheck.FreeAlternative alternativeTo(NoticeRequest.Declare flight) {
    return Objects.requireNonNull(check(flight).alternative());
  }

  @Test
  void jetsHeadOnAtFl330AndFl340Conflict() {
    declareAtSouth(route(WEST, EAST, "FL330"));
    assertThat(check(route(EAST, WEST, "FL350")).free()).isTrue();
    assertThat(check(route(EAST, WEST, "FL340")).free()).isFalse();
    assertThat(alternativeTo(route(EAST, WEST, "FL340")).verticalFeet()).isEqualTo(1_000);

    assertSucceeded(line.north().submit(route(EAST, WEST, "FL340")));
    line.waitUntil(
        () ->
            line.south().conflicts().conflicts(false).stream()
                .anyMatch(each -> each.minima() != null),
        "South lists the conflict");
    assertThat(
            Objects.requireNonNull(line.south().conflicts().conflicts(false).getFirst().minima())
                .text())
        .hasToString("5.0 NM or 2000 ft, above FL290 without RVSM");
  }

  @Test
  void fl280StaysClearOfFl290() {
    declareAtSouth(route(EAST, WEST, "FL280"));
    assertThat(check(route(WEST, EAST, "FL290")).free()).isTrue();
    assertThat(check(sortie(WEST + " [FL290, 300 kt] to " + EAST)).free()).isTrue();
    assertThat(check(sortie("35 N 31 E [FL290, 300 kt, stay 30 min, 5 NM]")).free()).isTrue();
  }

  @Test
  void movesEndAtTheLevelsOfTheTableWithoutRvsm() {
    declareAtSouth(block("FL300", "FL330"));
    FlightCheck.FreeAlternative westbound = alternativeTo(route(EAST, WEST, "FL330"));
    assertThat(westbound.verticalFeet()).isEqualTo(2_000);
    assertThat(westbound.words().toString()).doesNotContain("opposite");
    FlightCheck.FreeAlternative eastbound = alternativeTo(route(WEST, EAST, "FL330"));
    assertThat(eastbound.verticalFeet()).isEqualTo(2_000);
    assertThat(eastbound.words().toString()).contains("opposite");

    String onAndOffTheTable = "%s [FL330, 300 kt] to %s to %1$s [FL340]".formatted(WEST, EAST);
    assertThat(alternativeTo(sortie(onAndOffTheTable)).verticalFeet()).isEqualTo(2_000);
  }

  @Test
  void semicircularRuleAppliesToAltitudes() {
    declareAtSouth(block("3000 ft AMSL", "6200 ft AMSL"));
    assertThat(
            List.of(
                route(WEST, EAST, "7000 ft AMSL"),
                sortie(WEST + " to " + EAST + " [7000 ft AMSL, 200 kt]"),
                route(EAST, WEST, "7000 ft AMSL"),
                sortie(EAST + " to " + WEST + " [7000 ft AMSL, 200 kt]"),
                route(WEST, EAST, "6500 ft AMSL")))
        .extracting(each -> alternativeTo(each).verticalFeet())
        .containsExactly(2_000L, 2_000L, 1_000L, 1_000L, 1_000L);
  }

  @Test
  void worldwideZoneIsNoPlace() {
    assertThat(line.north().terms().currentTerms().getFirst().zones())
        .extracting(each -> each.zone())
        .containsExactly("west");
    var suspension =
        new StatusRequest.State(
            PartyState.SUSPENDED,
            null,
            null,
            "Exercise",
            new Views.Scope("without-rvsm", null),
            null);
    assertThat(line.north().submit(suspension).sentence().toString()).contains("is not a place");
  }
}
