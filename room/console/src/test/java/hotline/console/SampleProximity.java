package hotline.console;

import hotline.api.view.FlightViews;
import hotline.api.view.LineSort;
import hotline.api.view.TermsViews;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;

/** Sample area proximity warnings and exclusions. */
final class SampleProximity {
  private SampleProximity() {}

  static ProximityViews.Warning warning(
      long number, boolean own, AlertState state, AlertAlarm alarm) {
    boolean inside = state != AlertState.PREDICTED;
    Instant entry = Samples.todayAt("08:00:00").plusSeconds(inside ? -20 : 40);
    String callsign = own ? "EZY81QJ" : "DLH4YK";
    Sentence words =
        Sentence.of(
            inside ? "proximity.entered" : "proximity.enters", callsign + " (FL190)", entry);
    var aircraft = new TrafficViews.Aircraft("4b1805", callsign, 19_000, !own);
    return new ProximityViews.Warning(
        number,
        2,
        state,
        Samples.entityId(own ? 412 : 287),
        own ? "N-0412" : "S-0287",
        own ? "north" : "south",
        own,
        "patrol",
        own ? "DLH4YK" : null,
        own ? 2 : null,
        entry.minusSeconds(60),
        entry,
        own ? 3 : 1,
        List.of(
            new ProximityViews.Intruder(
                aircraft,
                inside,
                entry,
                own,
                false,
                own ? words : words.followedBy(Sentence.of("proximity.coarse")),
                46_900_000_000L,
                7_100_000_000L)),
        alarm,
        alarm == AlertAlarm.ACCEPTED ? Samples.NOW : null,
        alarm == AlertAlarm.ACCEPTED ? "Ann" : null,
        false,
        null,
        false,
        null,
        null,
        false,
        null);
  }

  static ProximityViews.Exclusion transitCategoryExclusion() {
    return new ProximityViews.Exclusion(
        "transit", null, "transit", Samples.todayAt("13:10:00"), "Ann");
  }

  static TermsViews.Terms.Line agreedLine(FlightViews.Band band) {
    return new TermsViews.Terms.Line(
        "rhine",
        "The Rhine",
        LineSort.LINE,
        List.of(46_600_000_000L, 9_500_000_000L, 47_700_000_000L, 8_900_000_000L),
        0,
        band,
        "south",
        "north");
  }
}
