package hotline.node.service.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.PilotCall;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews;
import hotline.text.Sentence;
import hotline.traffic.report.Place;
import hotline.traffic.watch.Advice;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.AvoidingAction;
import hotline.traffic.watch.Manoeuvre;
import hotline.traffic.watch.Surroundings;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PilotCallsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          TURN_RIGHT | 60 | 59 | turn right 60 degrees immediately to avoid
          TURN_LEFT | 1 | 1 | maintain present track to avoid
          CLIMB | 21000 | 1000 | avoiding action, climb immediately to flight level 210,
          CLIMB | 3000 | 780 | avoiding action, climb immediately, gain 800 feet from present level,
          DESCEND | 17000 | 900 | avoiding action, descend immediately, lose 900 feet from present level,
          STOP_CLIMB_OR_DESCENT | 24000 | 300 | avoiding action, stop climb or descent immediately at flight level 240,
          """)
  void phraseCanBeReadOutAsItStands(Manoeuvre manoeuvre, int target, int remaining, String action) {
    assertThat(call(manoeuvre, target, remaining).phrase())
        .hasToString(
            "NOR2, "
                + action
                + " traffic at 2 o'clock, 8 miles, crossing right to left, same level");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          20  | 300 | 20440 | -900 | same direction, 400 feet above, descending
          90  | 300 | 19000 | 1500 | crossing left to right, 1000 feet below, climbing
          200 | 300 | 20025 | 100  | opposite direction, same level
          270 | 10  |       | 0    | slow moving, level unknown
          """)
  void trafficHasItsDirectionAndLevel(
      int degrees, int knots, @Nullable Integer feet, int climbFpm, String words) {
    assertThat(
            PilotCalls.describeTraffic(
                track(0, 0, 350, 0), track(0.1, 0, degrees, 0, knots, feet, climbFpm)))
        .hasToString("traffic at 12 o'clock, 6 miles, " + words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          24000 | 2000  | stop climb immediately at flight level 240
          9000  | -2000 | stop descent immediately, within 300 feet of present level
          """)
  void stopNamesTheClimbOrTheDescent(int target, int climbFpm, String words) {
    var action = new AvoidingAction(Manoeuvre.STOP_CLIMB_OR_DESCENT, target);

    assertThat(AdviceText.wordingOf(action, 300, climbFpm).spoken()).hasToString(words);
  }

  @Test
  void blindDescentHasItsCautionOutsideThePhrase() {
    assertThat(call(Manoeuvre.DESCEND, 17_000, 900).cautions())
        .containsExactly(Sentence.of("say.blind"));
  }

  @ParameterizedTest
  @CsvSource({"0, 3", "90, 12", "180, 9", "270, 6", "359, 3", "61, 1"})
  void clockCodeIsRelativeToTheOwnTrackAcrossTheAntimeridian(int track, int hour) {
    assertThat(PilotCalls.describeTraffic(track(60, 179.9, track, 0), track(60, -179.9, 0, 0)))
        .asString()
        .startsWith("traffic at " + hour + " o'clock, 6 miles");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          4  | 0.1   | 0    | 180 | bearing 360 degrees true, 6 miles, tracking 180 degrees true
          0  | 0     | -0.1 | 180 | bearing 270 degrees true, 6 miles, tracking 180 degrees true
          29 | 0.006 | 0.01 | 10  | bearing 060 degrees true, less than a mile, slow moving
          30 | 0.1   | 0    | 180 | at 6 o'clock, 6 miles, same direction
          """)
  void hoveringPilotGetsDirectionsFromTrueNorth(
      int ownKnots, double lat, double lng, int trafficKnots, String words) {
    assertThat(
            PilotCalls.describeTraffic(
                track(0, 0, 180, 0, ownKnots, 3_000, 0),
                track(lat, lng, 180, 0, trafficKnots, 3_000, 0)))
        .hasToString("traffic " + words + ", same level");
  }

  @Test
  void recentPositionIsAdvancedAndAnOldOneIsNotStated() {
    assertThat(PilotCalls.describeTraffic(track(0, 0, 0, 0), track(0.1, 0, 180, 20_000)))
        .hasToString("traffic at 12 o'clock, 4 miles, opposite direction, same level");
    assertThat(PilotCalls.describeTraffic(track(0, 0, 0, 0), track(0.1, 0, 180, 21_000)))
        .hasToString("traffic, position uncertain");
  }

  private static PilotCall call(Manoeuvre manoeuvre, int target, int remaining) {
    Advice.Point point = new Advice.Point(0, new Place(0, 0), target);
    Advice outcome =
        new Advice(
            "a", manoeuvre, 360, target, Advice.Effect.SOLVES, List.of(), List.of(point, point));
    var advice =
        new AircraftAdvice(
            "a",
            new AvoidingAction(manoeuvre, target),
            outcome,
            0,
            null,
            remaining,
            0,
            false,
            null,
            null);
    return Objects.requireNonNull(
        PilotCalls.of(
            advice,
            Surroundings.UNKNOWN,
            null,
            track(0, 0, 0, 0),
            track(4 / 60.0, 7 / 60.0, 270, 0)));
  }

  private static TrafficViews.Track track(double lat, double lng, int degrees, long ageMs) {
    return track(lat, lng, degrees, ageMs, 360, 20_000, 0);
  }

  private static TrafficViews.Track track(
      double lat,
      double lng,
      int degrees,
      long ageMs,
      int knots,
      @Nullable Integer feet,
      int climbFpm) {
    return new TrafficViews.Track(
        "a",
        "NOR2",
        null,
        "feed",
        TrackState.LIVE,
        ageMs,
        Math.round(lat * 1e9),
        Math.round(lng * 1e9),
        ageMs,
        feet,
        null,
        null,
        knots,
        degrees,
        climbFpm,
        false,
        0,
        0,
        null,
        null,
        null);
  }
}
