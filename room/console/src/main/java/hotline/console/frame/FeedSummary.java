package hotline.console.frame;

import hotline.api.query.IfRecordOpen;
import hotline.api.view.traffic.FeedState;
import hotline.api.view.traffic.TrafficViews;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import java.util.List;
import java.util.Optional;

/**
 * The state of the traffic feeds, in a few words for the status line.
 *
 * @param needsAttention whether a configured feed is not delivering
 */
public record FeedSummary(Html text, boolean needsAttention) {
  /** Summarises the node's feeds. The text is empty while the record is unavailable. */
  public static FeedSummary of(PageContext page) {
    return IfRecordOpen.queryOrEmpty(() -> Optional.of(summarise(page)))
        .orElse(new FeedSummary(Html.empty(), false));
  }

  private static FeedSummary summarise(PageContext page) {
    List<TrafficViews.Feed> feeds = page.api().traffic().feeds();
    long working =
        feeds.stream()
            .filter(feed -> feed.state() == FeedState.RUNNING && feed.trouble() == null)
            .count();
    if (feeds.isEmpty()) {
      return new FeedSummary(page.text("frame.feed.none"), false);
    }
    if (working == 0) {
      return new FeedSummary(page.text("frame.feed.down"), true);
    }
    if (working < feeds.size()) {
      return new FeedSummary(page.text("frame.feed.partial", working, feeds.size()), true);
    }
    long aircraft = page.api().traffic().trafficSummary().live();
    boolean isRecorded = feeds.stream().anyMatch(feed -> feed.kind().isRecorded());
    return new FeedSummary(
        page.text(isRecorded ? "frame.feed.recording" : "frame.feed.live", aircraft), false);
  }
}
