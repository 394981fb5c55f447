package hotline.console;

import hotline.api.view.MessagingViews;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The watches that the fake line shows. */
final class SampleWatches {
  private SampleWatches() {}

  static MessagingViews.Watch watch(
      String party, String post, @Nullable String officer, @Nullable Instant since) {
    return new MessagingViews.Watch(party, post, officer, since, null, null, List.of());
  }

  static MessagingViews.Watch withPendingHandover(
      MessagingViews.Watch by, String to, List<String> open, @Nullable String note) {
    return new MessagingViews.Watch(
        by.party(), by.post(), by.officer(), by.since(), to, Samples.NOW, open, note);
  }
}
