package hotline.bench.outcome;

import hotline.bench.outcome.ArmTally.Sum;
import hotline.bench.outcome.OutcomeStudy.Day;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Pools the days of all seeds, and formats the results as Markdown tables. */
final class StudyReport {
  private final List<Day> days;

  StudyReport(List<Day> days) {
    this.days = days;
  }

  @Override
  public String toString() {
    return table(
            "Between | 95 % | Drawn | Remain | New | Their part | Largest part of a day"
                + " | Within | 95 % | Encounters | Each seed",
            this::risksOf)
        + table(
            "Conflicts a flight | Rescheduled | Wait | Minutes a wait | Reminders a flight"
                + " | Not cleared | Other level | Exact | Broad | Blocks amended",
            this::costsOf)
        + table(
            "Sounds of the watch a flight | Flights heard | Advised passes a flight"
                + " | Advised passes flown | Closer",
            this::soundsOf)
        + table("Causes between the parties", this::causesOf)
        + "%nWithout a line, there are %.2f near collisions within the parties for each between them.%n"
            .formatted(totalOf(Arm.NO_LINE).ratio(Sum.WITHIN, Sum.DRAWN));
  }

  private String table(String columns, Function<Arm, String> cells) {
    return Stream.of(Arm.values())
        .filter(arm -> !daysOf(arm).isEmpty())
        .map(arm -> "| " + arm.title + " | " + cells.apply(arm) + " |\n")
        .collect(
            Collectors.joining(
                "",
                "\n| Arm | "
                    + columns
                    + " |\n|"
                    + "---|".repeat(columns.split("\\|", -1).length + 1)
                    + "\n",
                ""));
  }

  private String risksOf(Arm arm) {
    List<Day> flown = daysOf(arm);
    ArmTally total = totalOf(arm);
    String bySeed =
        flown.stream()
            .map(Day::seed)
            .distinct()
            .map(seed -> flown.stream().filter(each -> each.seed() == seed).toList())
            .map(each -> "%.3f".formatted(ratioOf(each, arm, Sum.BETWEEN).value()))
            .collect(Collectors.joining(", "));
    return "%s | %.0f | %.0f | %.0f | %.3f | %.3f | %s | %.0f | %s"
        .formatted(
            format(ratioOf(flown, arm, Sum.BETWEEN), arm),
            total.get(Sum.DRAWN),
            total.get(Sum.DRAWN_REMAINING),
            total.get(Sum.NEW_ENCOUNTERS),
            total.ratio(Sum.NEW, Sum.DRAWN),
            Arrays.stream(sumsOf(flown, arm, Sum.NEW)).max().orElseThrow() / total.get(Sum.DRAWN),
            format(ratioOf(flown, arm, Sum.WITHIN), arm),
            total.get(Sum.WITHIN_ENCOUNTERS),
            bySeed);
  }

  /**
   * Formats a ratio and its interval. An arm with the watch has no interval, because a single wider
   * pass that advice makes worse can outweigh all the near collisions that have been counted.
   */
  private static String format(RiskRatio ratio, Arm arm) {
    return "%.3f | %s"
        .formatted(
            ratio.value(),
            ratio
                .interval()
                .filter(_ -> !arm.isWatched())
                .map(each -> "%.3f to %.3f".formatted(each.low(), each.high()))
                .orElse("too few"));
  }

  private String costsOf(Arm arm) {
    ArmTally total = totalOf(arm);
    Function<Sum, String> share = each -> "%.1f %%".formatted(100 * total.ratio(each, Sum.FLIGHTS));
    return String.join(
        " | ",
        "%.2f".formatted(total.ratio(Sum.CONFLICTS, Sum.FLIGHTS)),
        share.apply(Sum.RESCHEDULED),
        share.apply(Sum.WAITS),
        "%.1f".formatted(total.ratio(Sum.WAITED_MINUTES, Sum.WAITS)),
        "%.2f".formatted(total.ratio(Sum.REMINDERS, Sum.FLIGHTS)),
        share.apply(Sum.UNCLEARED),
        share.apply(Sum.LEVEL_CHANGES),
        share.apply(Sum.EXACT_FLIGHTS),
        share.apply(Sum.BROAD_FLIGHTS),
        share.apply(Sum.AMENDED_BLOCKS));
  }

  private String soundsOf(Arm arm) {
    ArmTally total = totalOf(arm);
    return !arm.isWatched()
        ? " | | | | "
        : "%.2f | %.0f | %.3f | %.0f | %.0f"
            .formatted(
                total.ratio(Sum.WATCH_SOUNDS, Sum.HEARD_FLIGHTS),
                total.get(Sum.HEARD_FLIGHTS),
                total.ratio(Sum.ALL_ADVISED_PASSES, Sum.FLIGHTS),
                total.get(Sum.ADVISED_PASSES),
                total.get(Sum.CLOSER_PASSES));
  }

  /** Returns the part of the risk ratio that each cause has, the largest first. */
  private String causesOf(Arm arm) {
    ArmTally total = totalOf(arm);
    return total.collisionsByCause().entrySet().stream()
        .sorted(
            Map.Entry.<String, Double>comparingByValue()
                .reversed()
                .thenComparing(Map.Entry::getKey))
        .map(each -> "%s %.3f".formatted(each.getKey(), each.getValue() / total.get(Sum.DRAWN)))
        .collect(Collectors.joining("; "));
  }

  private List<Day> daysOf(Arm arm) {
    return days.stream().filter(each -> each.tallies().containsKey(arm)).toList();
  }

  private ArmTally totalOf(Arm arm) {
    var total = new ArmTally();
    daysOf(arm).forEach(each -> total.addAll(tallyOf(each, arm)));
    return total;
  }

  private static RiskRatio ratioOf(List<Day> days, Arm arm, Sum sum) {
    return RiskRatio.of(
        sumsOf(days, arm, sum),
        sumsOf(days, arm, sum == Sum.BETWEEN ? Sum.NEW : sum),
        sumsOf(days, Arm.NO_LINE, sum));
  }

  private static double[] sumsOf(List<Day> days, Arm arm, Sum sum) {
    return days.stream().mapToDouble(each -> tallyOf(each, arm).get(sum)).toArray();
  }

  private static ArmTally tallyOf(Day day, Arm arm) {
    return Objects.requireNonNull(day.tallies().get(arm));
  }
}
