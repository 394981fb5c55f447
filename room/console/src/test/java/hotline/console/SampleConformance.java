package hotline.console;

import hotline.api.view.ConformanceState;
import hotline.api.view.ConformanceViews;
import hotline.api.view.MatchedBy;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.TrafficViews;
import hotline.text.Sentence;
import java.util.List;

/** Sample flights of this party: one outside its volumes, and one without a track. */
final class SampleConformance {
  private SampleConformance() {}

  static List<ConformanceViews.Flight> flights() {
    return List.of(
        new ConformanceViews.Flight(
            Samples.entityId(412),
            "N-0412",
            2,
            NoticeStatus.ACTIVATED,
            "SWR12AB",
            new ConformanceViews.FlownBy("SWR12AB", null, "1054", null),
            new TrafficViews.Aircraft("4b1805", "SWR12AB", 38_000, true),
            MatchedBy.CALLSIGN,
            ConformanceState.OUTSIDE,
            Samples.todayAt("07:59:20"),
            2_250_000L,
            300L,
            0L,
            false,
            null,
            NoticeStatus.NONCONFORMING,
            Sentence.verbatim("It is outside by 1.21 NM, 300 ft.")
                .followedBy(Sentence.of("conformance.says.proposal", "NONCONFORMING"))),
        new ConformanceViews.Flight(
            Samples.entityId(287),
            "N-0287",
            1,
            NoticeStatus.ACCEPTED,
            null,
            new ConformanceViews.FlownBy(null, null, null, null),
            null,
            null,
            ConformanceState.NO_TRACK,
            Samples.todayAt("07:10:00"),
            null,
            null,
            null,
            false,
            null,
            null,
            Sentence.verbatim("No track is known as the one that flies it.")));
  }
}
