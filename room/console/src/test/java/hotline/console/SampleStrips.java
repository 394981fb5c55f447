package hotline.console;

import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews;
import hotline.api.view.traffic.TrackEmergency;
import hotline.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Strips and their dangers, for the tests of the pages. */
public final class SampleStrips {
  private SampleStrips() {}

  static StripViews.AircraftStrip strip(
      long number, StripViews.StripState state, @Nullable NoticeStatus offer) {
    var flight =
        new StripViews.StripFlight(
            SampleConformance.flights().getFirst().entity(), "HAWK", NoticeStatus.ACTIVATED, 1);
    return new StripViews.AircraftStrip(
        number,
        "HAWK" + number,
        state,
        Samples.NOW,
        flight,
        false,
        "4b180" + number,
        Samples.NOW,
        null,
        false,
        offer,
        Sentence.displayNameOf("strip.state", state));
  }

  /** Returns one danger of one aircraft. */
  public static StripViews.Attention attentionFor(StripViews.Concern concern) {
    StripViews.AircraftStrip aircraft = strip(1, StripViews.StripState.AIRBORNE, null);
    var danger =
        new StripViews.AircraftDanger(
            concern,
            "aircraft-" + concern + ":1.1",
            null,
            false,
            aircraft,
            TrackEmergency.GENERAL,
            SampleConformance.flights().getFirst().entity(),
            NoticeStatus.NONCONFORMING,
            aircraft.words());
    return new StripViews.Attention("north", List.of(danger), List.of(), List.of(), List.of());
  }
}
