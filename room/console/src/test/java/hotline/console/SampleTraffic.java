package hotline.console;

import hotline.api.view.traffic.AdviceEffect;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertCause;
import hotline.api.view.traffic.AlertHeights;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.FeedKind;
import hotline.api.view.traffic.FeedState;
import hotline.api.view.traffic.PilotCall;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews;
import hotline.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sample tracks, alerts and feeds. */
final class SampleTraffic {
  private SampleTraffic() {}

  static TrafficViews.Sky trafficSummary() {
    return new TrafficViews.Sky(Samples.todayAt("08:00:00"), 212, 3, 1, 180, 0, 0, true);
  }

  static List<TrafficViews.Track> tracks() {
    return List.of(
        new TrafficViews.Track(
            "4b1805",
            "SWR12AB",
            "1054",
            "tower",
            TrackState.LIVE,
            400,
            46_912_000_000L,
            7_120_000_000L,
            400L,
            38_000,
            38_600,
            null,
            441,
            92,
            -64,
            false,
            0,
            0,
            null,
            null,
            null),
        new TrafficViews.Track(
            "3c6445",
            null,
            null,
            "tower",
            TrackState.COASTING,
            31_000,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            false,
            0,
            0,
            null,
            null,
            null),
        new TrafficViews.Track(
            "3c6444",
            null,
            null,
            "tower",
            TrackState.LOST,
            90_000,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            false,
            2,
            14,
            null,
            null,
            null));
  }

  static List<TrafficViews.Alert> alerts() {
    return List.of(
        new TrafficViews.Alert(
            7,
            AlertState.PREDICTED,
            new TrafficViews.Aircraft("3c6444", null, 37_975, false),
            new TrafficViews.Aircraft("4b1805", "SWR12AB", 38_000, true),
            AlertCause.LEVEL_OFF,
            Samples.todayAt("07:59:30"),
            Samples.todayAt("08:00:00"),
            Samples.todayAt("08:01:05"),
            21_000_000,
            200,
            alertHandling("ACCEPTED"),
            AlertHeights.PRESSURE,
            null,
            null,
            null,
            null));
  }

  /** Returns the officers' actions for an alert in the given alarm state. */
  static TrafficViews.Life alertHandling(String alarm) {
    boolean accepted = alarm.equals("ACCEPTED");
    return new TrafficViews.Life(
        AlertAlarm.valueOf(alarm),
        accepted ? Samples.todayAt("07:59:40") : null,
        accepted ? "Ann" : null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** Returns the sample alert with the given number, state and alarm state. */
  static TrafficViews.Alert alert(long number, String state, String alarm) {
    return alert(number, state, alarm, null);
  }

  static TrafficViews.Alert alert(
      long number, String state, String alarm, @Nullable DangerOccurrence occurrence) {
    TrafficViews.Alert one = alerts().getFirst();
    return new TrafficViews.Alert(
        number,
        AlertState.valueOf(state),
        one.first(),
        one.second(),
        one.cause(),
        one.raised(),
        one.last(),
        one.begins(),
        one.closestMm(),
        one.closestFt(),
        alertHandling(alarm),
        one.heights(),
        null,
        null,
        null,
        occurrence);
  }

  static AlertViews.Detail alertDetail(TrafficViews.Alert alert) {
    return new AlertViews.Detail(
        alert,
        Samples.todayAt("08:00:00"),
        new AlertViews.Approach(Samples.todayAt("08:01:30"), 5_500_000, 150),
        tracks().getFirst(),
        Sentence.verbatim("045° 12.0 NM from Zurich"),
        tracks().getLast(),
        null,
        List.of(
            new AlertViews.Advice(
                "4b1805",
                Sentence.verbatim("DESCEND TO FL370"),
                AdviceEffect.SOLVES,
                List.of(),
                List.of(),
                List.of()),
            new AlertViews.Advice(
                "4b1805",
                Sentence.verbatim("CLIMB TO FL390"),
                AdviceEffect.SOLVES,
                List.of("4ca7b6"),
                List.of("south KQWM4"),
                List.of("north TRBD2"))),
        new AlertViews.Draft(
            "Two aircraft are predicted to lose separation at 08:01:05Z.",
            "46.9 N 7.1 E",
            "045° 12.0 NM from Zurich",
            "FL378",
            "FL381"),
        List.of("guard 121.5 MHz"),
        List.of(
            new AlertViews.Event(
                Samples.todayAt("07:59:30"), Sentence.verbatim("raised: level-off"))),
        List.of(
            new AlertViews.Coordinated(
                alert.first().id(), null, Samples.todayAt("07:59:30"), null, null, null, null),
            new AlertViews.Coordinated(
                alert.second().id(),
                new AlertViews.Advice(
                    alert.second().id(),
                    Sentence.verbatim("DESCEND TO FL370"),
                    AdviceEffect.SOLVES,
                    List.of(),
                    List.of(),
                    List.of()),
                Samples.todayAt("07:59:50"),
                Sentence.verbatim("CLIMB TO FL390"),
                null,
                null,
                new PilotCall(
                    List.of(
                        Sentence.of(
                            "traffic.advice.changed",
                            Samples.todayAt("07:59:50"),
                            Sentence.of("say.plain.climb", 390),
                            Sentence.of("traffic.advice.change.unsafe"))),
                    Sentence.of(
                        "say.level",
                        alert.second().callsign(),
                        Sentence.of("say.now.descend", 370),
                        Sentence.of("say.traffic", 2, 8)),
                    Sentence.of("say.plain.descend", 370),
                    40))),
        null,
        false);
  }

  static List<TrafficViews.Feed> feeds() {
    return List.of(
        new TrafficViews.Feed(
            "tower",
            FeedKind.SBS,
            "127.0.0.1:30003",
            FeedState.RUNNING,
            Samples.todayAt("06:00:00"),
            400L,
            81_204,
            212,
            List.of(new TrafficViews.Count("MALFORMED", 3)),
            0,
            0,
            null,
            60_000L,
            null),
        new TrafficViews.Feed(
            "radar",
            FeedKind.CAT062,
            "239.1.2.3:8600",
            FeedState.WAITING,
            Samples.todayAt("06:00:00"),
            null,
            0,
            0,
            List.of(),
            0,
            0,
            Sentence.verbatim("This machine has no network interface eth7."),
            360_000L,
            null));
  }
}
