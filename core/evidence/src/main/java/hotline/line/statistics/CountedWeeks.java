package hotline.line.statistics;

/**
 * The range of weeks for which separate statistics are collected: from one year before the line was
 * founded to twenty years after. All other weeks are merged into one, so that a wrong clock cannot
 * create an unlimited number of rows.
 */
record CountedWeeks(int first, int last) {
  private static final int WEEKS_PER_YEAR_MAX = 53;
  private static final int YEARS_COUNTED_AFTER_FOUNDING = 20;

  static CountedWeeks of(long foundedUs) {
    int founded = Week.of(foundedUs).number();
    return new CountedWeeks(
        Math.max(0, founded - WEEKS_PER_YEAR_MAX),
        founded + YEARS_COUNTED_AFTER_FOUNDING * WEEKS_PER_YEAR_MAX);
  }

  Week countedWeekOf(long timeUs) {
    Week week = Week.of(timeUs);
    return week.number() < first || week.number() > last ? Week.OUT_OF_RANGE : week;
  }
}
