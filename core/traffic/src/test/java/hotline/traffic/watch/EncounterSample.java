package hotline.traffic.watch;

import static hotline.traffic.watch.EncounterOutcome.Finding.ALERTED_EARLY;
import static hotline.traffic.watch.EncounterOutcome.Finding.ALERTED_EARLY_FOR_CLOSEST_POINT;
import static hotline.traffic.watch.EncounterOutcome.Finding.ALERTED_IN_TIME;
import static hotline.traffic.watch.EncounterOutcome.Finding.BOTH_FOLLOW;
import static hotline.traffic.watch.EncounterOutcome.Finding.CAUSED;
import static hotline.traffic.watch.EncounterOutcome.Finding.CLOSER_IF_SEEN_LATE;
import static hotline.traffic.watch.EncounterOutcome.Finding.CLOSER_IN_TIME;
import static hotline.traffic.watch.EncounterOutcome.Finding.CLOSER_TO_THIRD;
import static hotline.traffic.watch.EncounterOutcome.Finding.COLLISION_COURSE;
import static hotline.traffic.watch.EncounterOutcome.Finding.MISSED;
import static hotline.traffic.watch.EncounterOutcome.Finding.NEAR_COLLISION;
import static hotline.traffic.watch.EncounterOutcome.Finding.ONE_FOLLOWS;
import static hotline.traffic.watch.EncounterOutcome.Finding.RESOLVED;
import static hotline.traffic.watch.EncounterOutcome.Finding.SAME_LEVEL;
import static hotline.traffic.watch.EncounterOutcome.Finding.SEEN_IN_TIME;
import static hotline.traffic.watch.EncounterOutcome.Finding.WORSE;

import hotline.traffic.watch.EncounterOutcome.Finding;
import hotline.traffic.watch.FlownEncounter.Kind;
import hotline.traffic.watch.FlownEncounter.Passes;
import hotline.traffic.watch.FlownEncounter.Screen;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The outcomes of a set of flown encounters. */
record EncounterSample(List<EncounterOutcome> outcomes) {
  /** The built-in estimates of the open sea, a plain, the Alps and Everest, in feet. */
  static final List<Double> ESTIMATED_GROUND = List.of(0.0, 2_100.0, 14_600.0, 29_200.0);

  /** The ground of Greenland, for example. */
  static final List<Double> UNKNOWN_GROUND = List.of(Double.NaN);

  /** Flies the given encounters with the product's advice, over unknown ground. */
  static EncounterSample of(Kind kind, int... seeds) {
    return of(kind, () -> Screen.COORDINATED, seeds);
  }

  static EncounterSample of(Kind kind, Supplier<Screen> screens, int... seeds) {
    return new EncounterSample(
        IntStream.of(seeds)
            .mapToObj(seed -> EncounterOutcome.of(kind, Passes.ORDINARY, seed, Double.NaN, screens))
            .toList());
  }

  /**
   * Flies {@code count} consecutive seeds of each class with the product's advice.
   *
   * @param groundFt the estimates of the ground, which the seeds take in turn
   * @param stride by how much the first seed of each class exceeds that of the class before it
   */
  static EncounterSample ofEveryClass(
      Passes passes, List<Double> groundFt, int firstSeed, int stride, int count) {
    List<EncounterOutcome> outcomes = new ArrayList<>();
    int first = firstSeed;
    for (Kind kind : Kind.values()) {
      for (int seed = first; seed < first + count; seed++) {
        outcomes.add(
            EncounterOutcome.of(
                kind,
                passes,
                seed,
                groundFt.get(seed % groundFt.size()),
                () -> Screen.COORDINATED));
      }
      first += stride;
    }
    return new EncounterSample(outcomes);
  }

  EncounterSample only(Kind kind) {
    return new EncounterSample(outcomes.stream().filter(each -> each.kind() == kind).toList());
  }

  /** Returns the encounters for which all the given findings hold. */
  List<EncounterOutcome> with(Finding... findings) {
    return outcomes.stream().filter(each -> each.has(findings)).toList();
  }

  int count(Finding... findings) {
    return with(findings).size();
  }

  /** Prints the counts that the manual gives, and the encounters that the advice has harmed. */
  void print(String title) {
    System.out.printf("%s: all, %s%n", title, Arrays.toString(Kind.values()));
    printRow("Encounters");
    printRow("Near collisions without advice", COLLISION_COURSE);
    printRow("Near collisions with advice", NEAR_COLLISION);
    printRow("Caused by the advice", CAUSED);
    printRow("Caused, although seen 50 s ahead", CAUSED, SEEN_IN_TIME);
    for (Finding condition : List.of(BOTH_FOLLOW, ONE_FOLLOWS, ALERTED_IN_TIME)) {
      printRow(condition + ", without advice", condition, COLLISION_COURSE);
      printRow(condition + ", with advice", condition, NEAR_COLLISION);
    }
    printRow("Seen 50 s ahead", SEEN_IN_TIME);
    printRow("Of those, made worse", WORSE);
    printRow("Closer, although seen 50 s ahead", CLOSER_IN_TIME);
    printRow("Closer, and seen later", CLOSER_IF_SEEN_LATE);
    printRow("Closer to a third aircraft", CLOSER_TO_THIRD);
    printRow("Sent to the same level", SAME_LEVEL);
    printRow("Collision courses resolved", RESOLVED);
    for (Finding alert : List.of(ALERTED_EARLY_FOR_CLOSEST_POINT, ALERTED_EARLY)) {
      printRow("Collision courses, " + alert, COLLISION_COURSE, alert);
      printRow("Of those, resolved", RESOLVED, alert);
    }
    printRow("Of the others, resolvable", MISSED);
    outcomes.stream()
        .filter(each -> Stream.of(CAUSED, WORSE, CLOSER_TO_THIRD, SAME_LEVEL).anyMatch(each::has))
        .forEach(System.out::println);
  }

  private void printRow(String title, Finding... findings) {
    System.out.printf(
        "  %s: %d, %s%n",
        title,
        count(findings),
        Stream.of(Kind.values()).map(kind -> only(kind).count(findings)).toList());
  }
}
