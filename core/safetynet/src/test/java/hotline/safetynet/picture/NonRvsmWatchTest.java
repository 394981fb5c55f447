package hotline.safetynet.picture;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.party.PartyTerms;
import hotline.line.terms.NonRvsmZone;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.Tracks;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.PairAdvisor;
import hotline.traffic.watch.Surroundings;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Flies two jets head-on, under terms that require 2,000 ft above FL290. */
class NonRvsmWatchTest {
  private static final long START_US = 1_700_000_000_000_000L;

  /** The change in latitude per second at 240 m/s. */
  private static final long STEP_NANODEGREES = 2_158_000L;

  private static LiveWatch watchHeadOn(
      int firstFt, int secondFt, boolean isFirstOwn, int untilPassS) {
    var watch = new LiveWatch(WatchSettings.DEFAULT_MINIMA, 120);
    WatchSettings.DEFAULT.applyTo(watch, Optional.of(terms()));
    var tracks = new Tracks();
    for (int second = 0; second < 30; second++) {
      long nowUs = START_US + second * 1_000_000L;
      tracks.hear("f", report(0xa, nowUs, second - 30 - untilPassS, 0, firstFt));
      tracks.hear("f", report(0xb, nowUs, 30 + untilPassS - second, 180, secondFt));
      watch.update(nowUs, tracks.at(nowUs), track -> isFirstOwn && track.id().contains("00000a"));
    }
    return watch;
  }

  private static TargetReport report(int address, long timeUs, int steps, double track, int feet) {
    return new TargetReport.Builder(timeUs)
        .aircraft(address)
        .place(new Place(46_000_000_000L + steps * STEP_NANODEGREES, 7_000_000_000L))
        .pressureFt(feet)
        .motion(240 / 0.514444, track)
        .climbFpm(0)
        .onGround(false)
        .build();
  }

  @ParameterizedTest
  @CsvSource({
    "33000, 34000, true, true",
    "29000, 30000, true, true",
    "33000, 34000, false, false",
    "33000, 33500, false, true",
    "33100, 34900, true, false",
    "28000, 29000, true, false",
    "28100, 29100, true, false"
  })
  void only2000FeetSeparateAnOwnAircraftAboveFl290(
      int firstFt, int secondFt, boolean isFirstOwn, boolean isAlerted) {
    assertThat(watchHeadOn(firstFt, secondFt, isFirstOwn, 90).situations())
        .hasSize(isAlerted ? 1 : 0);
  }

  /** Returns the levels that are advised if the pair is first seen at various distances. */
  private static List<Integer> advisedLevels(int feet, boolean isFirstOwn) {
    return IntStream.rangeClosed(4, 12)
        .mapToObj(tens -> watchHeadOn(feet, feet, isFirstOwn, 10 * tens))
        .flatMap(watch ->
            watch.situations().stream()
                .flatMap(alert ->
                    new PairAdvisor(Surroundings.UNKNOWN).advise(watch.scene(), alert).stream()))
        .map(AircraftAdvice::action)
        .filter(Objects::nonNull)
        .filter(action -> !action.isTurn())
        .map(action -> action.target())
        .toList();
  }

  @Test
  void advisedLevelRestoresTheMinimaOfThePair() {
    System.out.println(
        "LEVELS "
            + advisedLevels(33_000, false)
            + advisedLevels(33_000, true)
            + advisedLevels(29_000, true));
    assertThat(advisedLevels(33_000, false)).containsAnyOf(32_000, 34_000);
    assertThat(advisedLevels(33_000, true)).isNotEmpty().doesNotContain(32_000, 34_000);
    assertThat(advisedLevels(29_000, true)).isNotEmpty().doesNotContain(30_000);
  }

  private static Terms terms() {
    return NonRvsmZone.addTo(
        TermsDefaults.firstTerms(
            "north",
            List.of(party("north"), party("south")),
            List.of("transit"),
            List.of(),
            List.of()));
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
}
