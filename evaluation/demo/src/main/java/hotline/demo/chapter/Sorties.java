package hotline.demo.chapter;

import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

/** Declares invented sorties. */
final class Sorties {
  private static final String PRECISE_FIGURES = "width 0 NM, margin 30 s, ";

  private Sorties() {}

  /**
   * Returns the declaration of a sortie without tolerances, which a chapter can time to the minute.
   *
   * @param minutes the time from the current minute until the take-off; negative if it is past
   * @param legs the sortie in the notation of the manual
   */
  static NoticeRequest.Declare of(String callsign, long minutes, String legs) {
    Instant takeOff =
        Instant.now().truncatedTo(ChronoUnit.MINUTES).plus(Duration.ofMinutes(minutes));
    return of(
        callsign,
        DemoNames.TRAINING_CATEGORY,
        takeOff,
        legs.replaceFirst("\\[", "[" + PRECISE_FIGURES));
  }

  /** Returns the declaration of a sortie with the default tolerances. */
  static NoticeRequest.Declare of(String callsign, String category, Instant takeOff, String legs) {
    return NoticeRequest.Declare.builder(category)
        .label(callsign)
        .route(
            new NoticeRequest.Route(
                List.of(legs), null, null, null, takeOff.toString(), null, null))
        .build();
  }

  /** Declares sorties, waits until both sides have them, and returns the id of the first. */
  static String declare(DemoContext demo, DemoParty side, NoticeRequest.Declare... sorties) {
    NoticesChapter.declareRequests(demo, Map.of(side, List.of(sorties)));
    return side.awaitNoticeId(String.valueOf(sorties[0].label()));
  }

  static FlightViews.Notice find(DemoParty side, String entity) {
    return side.client()
        .notices()
        .notice(entity)
        .orElseThrow(() -> new DemoException(side.displayName() + "'s flight has been ended."));
  }
}
