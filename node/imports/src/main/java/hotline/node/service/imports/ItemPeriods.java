package hotline.node.service.imports;

import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDuration;
import hotline.airspace.typed.TypedPosition;
import hotline.api.query.ImportApi;
import hotline.api.request.NoticeRequest.Continuation;
import hotline.formats.AirspaceItem;
import hotline.formats.schedule.Schedule;
import hotline.node.base.Micros;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The periods of an imported item that have not ended and that begin within the horizon. A period
 * that is longer than the terms allow is split into consecutive ones.
 *
 * @param periods empty if the item is reviewed as a whole, with the times that it states
 * @param continuation how the item continues after these periods, or null if it does not
 */
record ItemPeriods(
    List<TimeInterval> periods,
    List<Sentence> warnings,
    List<Sentence> notes,
    @Nullable Continuation continuation) {
  private static final long HOUR_US = 3_600_000_000L;
  private static final long DAY_US = 24 * HOUR_US;
  static final long DEFAULT_HORIZON_US = 7 * DAY_US;
  private static final long HORIZON_MAX_US = 31 * DAY_US;
  static final long SEARCH_MAX_US = 370 * DAY_US;
  private static final int PERIODS_MAX = 200;
  private static final ItemPeriods WHOLE = new ItemPeriods(List.of(), List.of(), List.of(), null);

  /** Parses the setting {@code horizon}, or throws {@link BadInput}. */
  static long parseHorizonUs(String text) {
    long us = TypedDuration.us(text);
    if (us <= 0 || us > HORIZON_MAX_US) {
      throw new BadInput("import.horizon-range", HORIZON_MAX_US / DAY_US);
    }
    return us;
  }

  static ItemPeriods of(ItemReview.Context context, AirspaceItem item) {
    if (item.error != null || item.setAsideReason != null || item.shapes.isEmpty()) {
      return WHOLE;
    }
    long nowUs = context.input().nowUs();
    long longestUs = context.terms().limits().noticeDurationUs();
    TimeInterval validity = readValidity(context, item);
    if (validity == null || validity.endUs() <= nowUs) {
      return WHOLE;
    }
    Schedule schedule = context.mapping().setting("start").isEmpty() ? item.schedule : null;
    String horizon = context.mapping().setting(ImportApi.HORIZON_SETTING_NAME);
    // The node computes later periods from these texts, so it must find the same sunrises.
    List<String> corners =
        schedule == null
            ? List.of()
            : item.extremePoints().stream().map(TypedPosition::write).toList();
    List<Position> extremes = corners.stream().map(TypedPosition::position).toList();
    long fromUs = Math.max(nowUs, validity.startUs());
    long searchEndUs = Math.min(validity.endUs(), fromUs + SEARCH_MAX_US);
    List<TimeInterval> first = List.of();
    for (long us = fromUs; first.isEmpty() && us < searchEndUs; us += DEFAULT_HORIZON_US) {
      first = activePeriods(schedule, extremes, validity, us, us + DEFAULT_HORIZON_US);
    }
    List<Sentence> warnings = new ArrayList<>();
    item.checkStatedTimes(validity, nowUs).ifPresent(warnings::add);
    PropertyMapping mapping = context.mapping();
    if (!mapping.setting("start").equals(ImportApi.NO_PROPERTY)) {
      String startAndEnd =
          mapping.fieldValue("start", item.properties)
              + " "
              + mapping.fieldValue("end", item.properties);
      item.checkTimestamps(validity, nowUs, startAndEnd).ifPresent(warnings::add);
    }
    if (first.isEmpty()) {
      warnings.add(Sentence.of("import.no-period"));
      schedule = null;
    }
    long firstUs = first.isEmpty() ? fromUs : Math.max(fromUs, first.getFirst().startUs());
    long limitUs =
        horizon.isEmpty() ? firstUs + DEFAULT_HORIZON_US : nowUs + parseHorizonUs(horizon);
    if (firstUs >= limitUs) {
      warnings.add(Sentence.of("import.beyond-horizon"));
      limitUs = firstUs + 1;
    }
    boolean isEstimated = item.isEndEstimated && mapping.setting("end").isEmpty();
    var continuation =
        new Continuation(
            Micros.toInstant(validity.endUs()),
            isEstimated,
            schedule == null ? null : schedule.text(),
            corners);
    if (item.schedule == null && validity.endUs() - validity.startUs() <= longestUs) {
      return new ItemPeriods(List.of(), warnings, List.of(), isEstimated ? continuation : null);
    }
    List<TimeInterval> pieces = new ArrayList<>();
    for (TimeInterval period :
        activePeriods(schedule, extremes, validity, firstUs, limitUs + longestUs)) {
      // Pieces are counted from the period's start, so that a later import continues the series.
      long startUs =
          period.startUs() + Math.max(0, nowUs - period.startUs()) / longestUs * longestUs;
      for (;
          startUs < Math.min(limitUs, period.endUs()) && pieces.size() < PERIODS_MAX;
          startUs += longestUs) {
        pieces.add(new TimeInterval(startUs, Math.min(period.endUs(), startUs + longestUs)));
      }
    }
    boolean continues =
        !pieces.isEmpty()
            && validity.endUs() > pieces.getLast().endUs()
            && (validity.endUs() > limitUs || pieces.size() == PERIODS_MAX);
    return new ItemPeriods(
        pieces,
        warnings,
        continues
            ? List.of(
                Sentence.of("import.note.continues", Micros.toInstant(pieces.getLast().endUs())))
            : List.of(),
        continues || isEstimated ? continuation : null);
  }

  static List<TimeInterval> activePeriods(
      @Nullable Schedule schedule,
      List<Position> extremes,
      TimeInterval validity,
      long fromUs,
      long untilUs) {
    if (schedule == null) {
      return List.of(validity);
    }
    var window = new TimeInterval(fromUs, Math.min(untilUs, validity.endUs()));
    return schedule.periodsOverlapping(window, extremes).stream()
        .flatMap(period -> period.common(validity).stream())
        .toList();
  }

  /** Returns the item's whole validity, or null if it is faulty. The review reports the fault. */
  private static @Nullable TimeInterval readValidity(
      ItemReview.Context context, AirspaceItem item) {
    InputReader input = context.input();
    String start = context.mapping().fieldValue("start", item.properties);
    String end = context.mapping().fieldValue("end", item.properties);
    try {
      TimeInterval validity =
          item.isOpenEnded && context.mapping().setting("end").isEmpty()
              ? new TimeInterval(input.startUs(start), TimeInterval.MAX_US)
              : input.interval(start, end);
      // A time relative to now is rounded outward, so that the page can be declared as displayed.
      return InputReader.at(input.nowUs() + 1).startUs(start) == input.startUs(start)
              || (validity.endUs() - validity.startUs()
                      <= context.terms().limits().noticeDurationUs()
                  && item.schedule == null)
          ? validity
          : new TimeInterval(
              validity.startUs() / HOUR_US * HOUR_US,
              Math.min(TimeInterval.MAX_US, Math.ceilDiv(validity.endUs(), HOUR_US) * HOUR_US));
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}
