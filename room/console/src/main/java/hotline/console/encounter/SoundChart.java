package hotline.console.encounter;

import hotline.api.view.traffic.EncounterViews;
import hotline.api.view.traffic.EncounterViews.EncounterPeriod;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Lays out the bar chart of alarms per hour. Its horizontal coordinates are percentages, so that
 * the chart fits any width without scaling its text.
 */
public record SoundChart(List<EncounterPeriod> periods) {
  /** The alarms per hour with which a trial may go on; see docs/operations/trial.md. */
  public static final int LIMIT_PER_HOUR = 6;

  public static final int BASELINE_PX = 130;

  private static final int BAR_HEIGHT_MAX_PX = 110;
  private static final int SLOTS_MIN = 6;
  private static final int NUMBERED_BARS_MAX = 12;
  private static final int TIME_LABELS_MAX = 3;

  /** Returns the alarms per hour, or 0 for a period that has no {@link #hasRate rate}. */
  public static double rateOf(EncounterPeriod period) {
    return EncounterViews.alarmsPerHour(period.alarms(), period.watchedS()).orElse(0);
  }

  public static String formatRate(EncounterPeriod period) {
    return String.format(Locale.ROOT, "%.1f", rateOf(period)).replace(".0", "");
  }

  public static boolean isAboveLimit(EncounterPeriod period) {
    return rateOf(period) > LIMIT_PER_HOUR;
  }

  public static boolean hasRate(EncounterPeriod period) {
    return EncounterViews.alarmsPerHour(period.alarms(), period.watchedS()).isPresent();
  }

  public long countAboveLimit() {
    return periods.stream().filter(SoundChart::isAboveLimit).count();
  }

  public long countRated() {
    return periods.stream().filter(SoundChart::hasRate).count();
  }

  private EncounterPeriod busiest() {
    return Collections.max(periods, Comparator.comparingDouble(SoundChart::rateOf));
  }

  /** Returns the top of a bar. A quiet period has a thin one, unlike a period without a rate. */
  public int topPx(double rate) {
    double highest = Math.max(1.5 * LIMIT_PER_HOUR, rateOf(busiest()));
    return BASELINE_PX - Math.max(2, (int) Math.round(BAR_HEIGHT_MAX_PX * rate / highest));
  }

  /** Converts a number of periods to a share of the chart's width. */
  public String percent(double slots) {
    return String.format(Locale.ROOT, "%.2f%%", 100 * slots / slotCount());
  }

  private int slotCount() {
    return Math.max(SLOTS_MIN, periods.size());
  }

  public boolean showsRate(EncounterPeriod period) {
    return periods.size() <= NUMBERED_BARS_MAX || period.equals(busiest());
  }

  public boolean showsTime(int index) {
    return index % Math.ceilDiv(slotCount(), TIME_LABELS_MAX) == 0;
  }
}
