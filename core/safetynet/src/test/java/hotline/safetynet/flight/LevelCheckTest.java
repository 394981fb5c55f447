package hotline.safetynet.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.body.NoticeState;
import hotline.line.party.PartyTerms;
import hotline.line.sheet.Sheet;
import hotline.line.sheet.SheetResult;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.danger.DangerRegister;
import hotline.safetynet.picture.WatchSettings;
import hotline.testkit.LongTest;
import hotline.testkit.ProjectRoot;
import hotline.traffic.report.AircraftStatus.Emergency;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.Doubt;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.TrackAssessment;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/**
 * Tests when an aircraft in another party's levels sounds. North has FL320-330, South FL350-360.
 */
class LevelCheckTest extends StripFixture {
  private static final Terms TERMS = alternatingTerms();

  private final DangerRegister dangers = new DangerRegister(() -> {});
  private final LevelCheck check = new LevelCheck(dangers);
  private final Plot hawk = named("4b0001", "HAWK2");
  private TrackAssessment assessment = TrackAssessment.TRUSTED;

  private static Terms alternatingTerms() {
    Terms first =
        TermsDefaults.firstTerms(
            "north",
            List.of(party("north"), party("south")),
            List.of("transit"),
            List.of(),
            List.of());
    Map<String, List<String>> values =
        Map.of(
            "area",
            List.of("44 N 4 E", "49 N 4 E", "49 N 12 E", "44 N 12 E"),
            "rvsm-approved",
            List.of("yes"),
            "levels-pattern",
            List.of("alternate"));
    return ((SheetResult.Valid) Sheet.forFirstTerms(first).buildTerms(values, 0)).terms();
  }

  private static PartyTerms party(String name) {
    Function<String, PublicKey> key =
        role ->
            SigningKey.fromSeed(Arrays.copyOf((name + role).getBytes(StandardCharsets.UTF_8), 32))
                .publicKey();
    return new PartyTerms(
        name,
        key.apply("root"),
        List.of(new PartyTerms.NodeKey("one", key.apply("one"))),
        key.apply("log"),
        key.apply("outcomes"),
        key.apply("cosigner"),
        List.of("duty"));
  }

  /** Flies for a time, with the height as a function of the second. */
  private void fly(int seconds, IntUnaryOperator feet) {
    standing.clear();
    standing.add("HAWK2");
    for (int second = 0; second < seconds; second++) {
      hawk.feet = feet.applyAsInt(second);
      after(1, hawk.at(hawk.northNm - 0.01));
      List<Strips.Followed> assessed =
          strips.all().stream()
              .map(each ->
                  new Strips.Followed(
                      each.strip(),
                      each.track() == null ? null : each.track().withAssessment(assessment),
                      each.formerIds()))
              .toList();
      var shown =
          new Strips(
              0,
              assessed,
              strips.trackIds(),
              strips.claims(),
              strips.closed(),
              strips.interruptedFeeds());
      var plans = new DeclaredPlans(flights, List.of(), Optional.of(TERMS), "north");
      new AircraftChecks(
              MatchedFlights.NONE.withStrips(shown),
              check.update(plans, shown, nowUs),
              BreachCheck.Result.NONE,
              dangers,
              FeedOutages.NONE,
              nowUs,
              0)
          .run();
    }
  }

  private List<Danger> found() {
    return dangers.of(DangerKind.OTHER_LEVELS, "").list();
  }

  @Test
  void soundsOnceAfterAMinuteAndEndsWhenTheAircraftHasLeft() {
    fly(58, _ -> 35_000);
    assertThat(found()).isEmpty();
    fly(10, _ -> 35_000);
    fly(200, second -> second % 2 == 0 ? 34_750 : 35_100);
    assertThat(found()).singleElement().matches(each -> each.isOpen() && each.soundCount() == 1);
    assessment = TrackAssessment.of(Doubt.JUMP);
    fly(10, _ -> 33_000);
    assertThat(found().getFirst().hasEnded()).as("on a doubtful height").isFalse();
    assessment = TrackAssessment.TRUSTED;
    fly(1, _ -> 33_000);
    assertThat(found().getFirst().hasEnded()).isTrue();
  }

  @Test
  void deviationsSharedLevelsClimbsAndDoubtsAreSilent() {
    for (int feet : new int[] {33_300, 31_700, 34_300, 34_800}) {
      fly(90, _ -> feet);
    }
    fly(600, second -> 34_000 + second * 5);
    assessment = TrackAssessment.of(Doubt.CONTRADICTED);
    fly(120, _ -> 35_000);
    assertThat(found()).isEmpty();
  }

  @Test
  void resolutionAdvisoryLeavesFiveMinutesToReturn() {
    assessment =
        new TrackAssessment(null, 0, null, null, List.of(), List.of(), false, Emergency.NONE, true);
    fly(30, second -> 34_000 + second * 33);
    assessment = TrackAssessment.TRUSTED;
    fly(340, _ -> 35_000);
    assertThat(found()).isEmpty();
    fly(30, _ -> 35_000);
    assertThat(found()).hasSize(1);
  }

  @Test
  void declaredFlightCoversTheAircraftUntilItsEnd() {
    var volume =
        new Volume(
            new Circle(BASE, 50_000_000),
            new HeightBand(Datum.STANDARD_PRESSURE, 34_500, 35_500),
            new TimeInterval(NOW_US, NOW_US + 3 * MINUTE_US));
    flights.add(
        new OwnNotice(
            notice(1, NoticeState.ACTIVATED, NOW_US),
            callsign("HAWK2"),
            List.of(volume),
            List.of()));
    fly(230, _ -> 35_000);
    assertThat(found()).isEmpty();
    fly(20, _ -> 35_000);
    assertThat(found()).hasSize(1);
  }

  /**
   * Plays two hours of Swiss traffic through all checks, with nothing declared. Ours are the
   * aircraft that, by a simple reading of the recording, never stay in South's levels.
   */
  @Test
  @LongTest
  void swissTrafficSoundsOnlyForTheAircraftThatIgnoresItsLevels() throws IOException {
    List<TargetReport> reports = readSwissRecording();
    Map<String, List<TargetReport>> byAircraft =
        reports.stream()
            .collect(
                Collectors.groupingBy(
                    each -> Objects.requireNonNull(each.aircraft()),
                    TreeMap::new,
                    Collectors.toList()));
    List<String> keeping =
        byAircraft.keySet().stream()
            .filter(id -> longestStayS(byAircraft.getOrDefault(id, List.of())) < 45)
            .toList();
    long passing =
        keeping.stream()
            .filter(id ->
                byAircraft.getOrDefault(id, List.of()).stream()
                    .anyMatch(each -> southLevelOf(each) > 0))
            .count();
    assertThat(passing).as("ours that pass through South's levels").isGreaterThan(10);
    assertThat(soundsOn(reports, keeping)).isEmpty();

    String ignoring =
        byAircraft.keySet().stream()
            .max(
                Comparator.comparingLong(
                    id -> longestStayS(byAircraft.getOrDefault(id, List.of()))))
            .orElseThrow();
    List<String> ours = new ArrayList<>(keeping);
    ours.add(ignoring);
    assertThat(soundsOn(reports, ours)).containsExactly(ignoring);
  }

  private static int southLevelOf(TargetReport report) {
    int feet = Objects.requireNonNull(report.pressureFt());
    return IntStream.of(23_000, 24_000, 29_000, 30_000, 35_000, 36_000, 41_000)
        .filter(level -> Math.abs(feet - level) <= 100)
        .findFirst()
        .orElse(0);
  }

  private static long longestStayS(List<TargetReport> reports) {
    long longestUs = 0;
    TargetReport first = reports.getFirst();
    for (TargetReport each : reports) {
      if (southLevelOf(each) == 0 || southLevelOf(each) != southLevelOf(first)) {
        first = each;
      }
      longestUs = Math.max(longestUs, each.timeUs() - first.timeUs());
    }
    return longestUs / SECOND_US;
  }

  /** Returns the track of each sound. */
  private static List<String> soundsOn(List<TargetReport> reports, List<String> ours) {
    WatchSettings usual = WatchSettings.DEFAULT;
    var settings =
        new WatchSettings(
            null, usual.jitterFt(), usual.lookAheadS(), usual.conformance(), Map.of(), ours, false);
    var plans = new DeclaredPlans(List.of(), List.of(), Optional.of(TERMS), "north");
    var net = new SafetyNet(() -> {});
    Map<String, String> sounds = new TreeMap<>();
    long timeUs = reports.getFirst().timeUs();
    for (TargetReport report : reports) {
      for (; timeUs < report.timeUs(); timeUs += 10 * SECOND_US) {
        net.update(
            timeUs,
            0,
            settings,
            plans,
            FeedOutages.NONE,
            failure -> {
              throw failure;
            });
        for (Danger each : net.dangers().of(DangerKind.OTHER_LEVELS, "").list()) {
          sounds.put(
              each.number() + "." + each.soundCount(), each.trackIds().findFirst().orElseThrow());
        }
      }
      net.tracks().hear("swiss", report);
    }
    return List.copyOf(sounds.values());
  }

  private static List<TargetReport> readSwissRecording() throws IOException {
    var file =
        ProjectRoot.resolve(
            "evaluation/demo/src/main/resources/hotline/demo/stage/swiss-two-hours.csv.gz");
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      List<List<String>> rows =
          new String(in.readAllBytes(), StandardCharsets.US_ASCII)
              .lines()
              .map(each -> List.of(each.split(",", -1)))
              .toList();
      List<TargetReport> reports = new ArrayList<>();
      for (List<String> row : rows.subList(1, rows.size())) {
        Function<String, String> text = name -> row.get(rows.getFirst().indexOf(name));
        Function<String, Double> number = text.andThen(Double::valueOf);
        reports.add(
            new TargetReport.Builder(Math.round(number.apply("time_s") * 1e6))
                .aircraft(text.apply("icao24"))
                .place(
                    new Place(
                        Math.round(number.apply("lat_deg") * 1e9),
                        Math.round(number.apply("lon_deg") * 1e9)))
                .pressureFt(number.apply("baro_alt_ft").intValue())
                .build());
      }
      reports.sort(Comparator.comparingLong(TargetReport::timeUs));
      return reports;
    }
  }
}
