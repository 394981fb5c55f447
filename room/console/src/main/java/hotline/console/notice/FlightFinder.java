package hotline.console.notice;

import hotline.api.view.FlightViews;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import hotline.console.page.WordQuery;
import hotline.console.present.FlightText;
import hotline.text.Sentence;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Matches flights against the words that the pages show of them, for the board's filter and for the
 * search. An instance serves one request.
 */
public final class FlightFinder {
  /** Describing a flight is slow, so only this many are also matched by their place and levels. */
  private static final int DESCRIBED_FLIGHTS_MAX = 1_000;

  private final PageContext page;
  private final WordQuery query;
  private final Map<String, List<FlightViews.Conflict>> conflictsByFlight;
  private int describedCount;

  public FlightFinder(PageContext page, WordQuery query) {
    this.page = page;
    this.query = query;
    this.conflictsByFlight = conflictsByFlight(page);
  }

  /** Returns the conflicts that have not ended, by the entity of each of their two flights. */
  static Map<String, List<FlightViews.Conflict>> conflictsByFlight(PageContext page) {
    return page.activeConflicts()
        .flatMap(it -> Stream.of(Map.entry(it.ownEntity(), it), Map.entry(it.otherEntity(), it)))
        .collect(
            Collectors.groupingBy(
                Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
  }

  /** Returns whether a flight matches. Ask about the most relevant flights first. */
  public boolean matches(FlightViews.Notice notice) {
    String names =
        Stream.of(
                Stream.of(notice.reference(), notice.party(), notice.category()),
                Optional.ofNullable(notice.label()).stream(),
                Stream.of(
                    notice.state().name(),
                    Texts.language()
                        .format(Sentence.displayNameOf("notice.state", notice.state()))),
                conflictsByFlight.getOrDefault(notice.entity(), List.of()).stream()
                    .flatMap(conflict -> Stream.of(conflict.name(), conflict.reference())))
            .flatMap(words -> words)
            .collect(Collectors.joining(" "));
    if (query.matches(names)) {
      return true;
    }
    if (describedCount++ >= DESCRIBED_FLIGHTS_MAX) {
      return false;
    }
    FlightText flight = FlightText.of(page, notice);
    return query.matches(names, Texts.language().format(flight.whereText()), flight.levelsText());
  }
}
