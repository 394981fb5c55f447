package hotline.connectors.paging;

import hotline.api.view.LineMode;
import hotline.text.Languages;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates alarms and texts for the tests of paging. */
final class SampleAlarms {
  static final Instant START_TIME = Instant.parse("2027-03-04T10:00:00Z");

  private SampleAlarms() {}

  static PagedAlarm alarm(
      String id, PagedKind kind, @Nullable String party, Instant arrived, String... details) {
    return new PagedAlarm(
        id,
        id,
        kind,
        PagedAlarm.Variant.PLAIN,
        party,
        LineMode.LIVE,
        arrived,
        arrived,
        "/messages/" + id,
        1,
        List.of(details),
        null);
  }

  static PagerText pagerText(LineMode mode, String language, boolean withDetails) {
    return new PagerText(
        "north",
        "a",
        mode,
        Languages.BUILT_IN.get(language),
        withDetails,
        URI.create("https://hotline.example"),
        InstantSource.fixed(START_TIME));
  }
}
