package hotline.bench.outcome;

/** The ways in which the same days are flown. */
enum Arm {
  NO_LINE("No line", false),
  EXACT("Exact flights", false),
  BROAD("Broad flights", false),
  WATCH("Live watch", true),
  EXACT_AND_WATCH("Exact flights and watch", true),
  BROAD_AND_WATCH("Broad flights and watch", true);

  final String title;
  final boolean isWatched;

  Arm(String title, boolean isWatched) {
    this.title = title;
    this.isWatched = isWatched;
  }
}
