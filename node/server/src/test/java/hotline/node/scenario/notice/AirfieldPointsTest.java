package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static hotline.node.scenario.TwoNodes.position;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.query.PointApi.AirfieldQuestion;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PointRequest;
import hotline.api.request.PointRequest.AirfieldAnswer;
import hotline.api.view.EnteredSortie.Span;
import hotline.api.view.FlightViews;
import hotline.flight.Tolerances;
import hotline.node.config.AlertConfig;
import hotline.node.config.Base;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Marks own points as airfields on real nodes. The positions of the strips are approximate. */
@GateTest
class AirfieldPointsTest {
  private TwoNodes line;

  @BeforeEach
  void startLine(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder);
    line.tolerances = Tolerances.DEFAULT;
    line.northTrafficConfig =
        new TrafficConfig(
            List.of(),
            null,
            200,
            120,
            ConformanceConfig.DEFAULT,
            AlertConfig.DEFAULT,
            List.of(new Base("north-pad", position(7.5, 32.5), 1_300)));
    line.start().agreeOnTerms();
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  private String submit(PointRequest request) {
    return assertSucceeded(line.north().submit(request)).sentence().toString();
  }

  private String load(String file, @Nullable AirfieldAnswer answer) {
    return submit(new PointRequest.Load(file.getBytes(UTF_8), null, null, answer));
  }

  private static String strips() throws IOException {
    try (var in = requireNonNull(AirfieldPointsTest.class.getResourceAsStream("strips.csv"))) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static List<String> listed(LineApi api) {
    return api.points().listedPoints("", 0, 100).points().stream()
        .map(it -> it.name() + " " + it.airfield() + " " + it.elevationFt())
        .toList();
  }

  private @Nullable AirfieldQuestion question() {
    return line.north().points().listedPoints("", 0, 1).question();
  }

  private static NoticeRequest.Declare route(String text) {
    return NoticeRequest.Declare.builder("transit")
        .route(new NoticeRequest.Route(List.of(text), "FL090", null, null, "+120", null, "150 kt"))
        .build();
  }

  private FlightViews.Notice declare(String label, String text) {
    assertSucceeded(line.north().submit(route(text).toBuilder().label(label).build()));
    Supplier<Optional<FlightViews.Notice>> flight =
        () ->
            line.north().notices().notices(false).stream()
                .filter(it -> label.equals(it.label()))
                .findFirst();
    line.waitUntil(() -> flight.get().isPresent(), "the flight is listed");
    return flight.get().orElseThrow();
  }

  /** Returns the heights of the take-off and the landing, without those that a flight lacks. */
  private List<Span> groundOf(FlightViews.Notice flight) {
    var sortie = line.north().notices().enteredFlight(flight.entity(), 1).orElseThrow().sortie();
    return sortie == null
        ? List.of()
        : sortie.legs().stream().filter(it -> it.level().isEmpty()).map(it -> it.span()).toList();
  }

  private static void assertElevation(Span span, long feet) {
    assertThat(span.floorFeet()).isBetween(feet - 200, feet);
    assertThat(span.ceilingFeet()).isBetween(feet, feet + 200);
  }

  @Test
  void routeBetweenStripsConflictsWithAFiringAreaThatItClimbsThrough() throws IOException {
    var firing =
        new NoticeRequest.Volume(
            List.of("6.685N 33.046E"), "2 NM", "GND", "FL050", "+100", "+200", null);
    assertSucceeded(
        line.south()
            .submit(NoticeRequest.Declare.builder("training").volumes(List.of(firing)).build()));
    assertThat(load(strips(), null)).contains("Does this list hold airfields?");
    assertThat(groundOf(declare("LEVEL", "Gumuruk to Likuangole"))).isEmpty();

    submit(new PointRequest.Mark(null, requireNonNull(question()).list(), true));
    assertThat(question()).isNull();
    FlightViews.Notice outbound = declare("OUT", "Juba to Pibor");
    FlightViews.Notice back = declare("BACK", "Pibor to Juba");
    FlightViews.Notice hop = declare("HOP", "Gumuruk to Likuangole");

    assertElevation(groundOf(outbound).getFirst(), 1_513);
    assertElevation(groundOf(outbound).getLast(), 1_350);
    line.waitUntil(
        () -> line.north().conflicts().conflicts(false).size() == 3,
        "all but the level flight conflict");
    assertThat(line.north().conflicts().conflicts(false).toString())
        .contains(outbound.entity(), back.entity(), hop.entity());
  }

  @Test
  void baseServesByItsNameAndAnUnknownElevationEndsAtTheEstimatedGround() {
    submit(new PointRequest.Save("Bush", "7.2N 31.2E", true, null));
    List<Span> ground = groundOf(declare("PAD", "North Pad to Bush"));

    assertElevation(ground.getFirst(), 1_300);
    assertThat(ground.getLast().floorFeet()).isNegative();
    assertThat(ground.getLast().ceilingFeet())
        .as("the plain is at 1,350 ft")
        .isBetween(1_350L, 5_000L);
  }

  @Test
  void eachListIsAskedAboutOnceAndItsMarksSurvive() throws IOException {
    load("name,lat,lon,elevation (m)\nKinyeti,3.95,32.91,3187\n", null);
    line.advanceClockMinutes(1);
    String fields = "name,lat,lon,elevation (ft)\nPibor,6.79,33.13,1350\nYida,10.1,30.09,\n";
    load(fields, null);
    assertThat(requireNonNull(question()).names()).containsExactly("Pibor", "Yida");
    var answer = new PointRequest.Mark(null, requireNonNull(question()).list(), true);
    assertThat(submit(answer)).contains("airfields: 2", "without an elevation: 1, including Yida");
    assertThat(line.north().submit(answer).sentence().key()).isEqualTo("points.answered");
    assertThat(requireNonNull(question()).names()).containsExactly("Kinyeti");
    assertThat(load(fields, null)).doesNotContain("Does this list");
    load("name,type,lat,lon\nJUB,VOR,4.88,31.6\nBoma,hub,6.18,34.39\n", AirfieldAnswer.YES);
    line.stop(NORTH);
    var _ = line.start(NORTH);

    List<String> expected =
        List.of(
            "Boma true null",
            "JUB false null",
            "Kinyeti null 10456",
            "Pibor true 1350",
            "Yida true null");
    assertThat(listed(line.north())).isEqualTo(expected);
    assertSucceeded(
        line.south()
            .submit(new PointRequest.Load(line.north().points().exportPoints(), null, null)));
    assertThat(listed(line.south())).isEqualTo(expected);
  }

  @Test
  void correctionKeepsTheMarkAndKeepsTheElevationOnlyNearby() {
    submit(new PointRequest.Save("Pad", "7N 32E", null, "410 m"));
    submit(new PointRequest.Save("Pad", "7.01N 32E"));
    assertThat(listed(line.north())).containsExactly("Pad true 1345");
    submit(new PointRequest.Mark("pad", null, false));
    assertThat(listed(line.north())).containsExactly("Pad false 1345");
    submit(new PointRequest.Mark("pad", null, true));
    assertThat(submit(new PointRequest.Save("Pad", "7.1N 32E"))).contains("without an elevation");
    assertThat(listed(line.north())).containsExactly("Pad true null");

    assertThat(
            List.of(
                new PointRequest.Save("Pad", "7N 32E", true, "1350"),
                new PointRequest.Save("Pad", "7N 32E", true, "FL090"),
                new PointRequest.Save("Pad", "7N 32E", true, "9000 m"),
                new PointRequest.Mark("Other", null, true),
                new PointRequest.Mark(null, null, false)))
        .map(request -> line.north().submit(request))
        .noneMatch(Reply::done);
    assertThat(listed(line.north())).containsExactly("Pad true null");
  }

  @Test
  void listOfAnEarlierReleaseIsAskedAbout() throws IOException {
    load("name,lat,lon\nPibor,6.79,33.13\n", AirfieldAnswer.YES);
    line.stop(NORTH);
    Path file = line.dataFolder(NORTH).resolve("points.json");
    Files.writeString(
        file, Files.readString(file).replaceAll(",\"(airfield|elevationFt|checksum)\":\\w+", ""));
    var _ = line.start(NORTH);

    assertThat(listed(line.north())).containsExactly("Pibor null null");
    assertThat(requireNonNull(question()).names()).containsExactly("Pibor");
  }
}
