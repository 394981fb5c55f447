package hotline.bench.outcome;

import hotline.bench.outcome.ArmTally.Sum;
import hotline.bench.outcome.DayEncounter.Ending;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Flies the same {@link Days} in each {@link Arm}, with the product's conflict check, planner and
 * safety net, and prints the risk ratios. A <em>risk ratio</em> is the number of near collisions
 * (500 ft and 100 ft) divided by their number without a line. It includes those that a move or an
 * advice has caused; see {@link DayEncounter}.
 *
 * <p>Usage: {@code OutcomeStudy FILE SEED DAYS [DAYS_OF_EACH_VARIATION]}. FILE is a compressed
 * table of recorded traffic. A day has 25 drawn near collisions.
 */
public final class OutcomeStudy {
  /** The sounds are counted in the first hours of every eighth day. */
  private static final int HEARD_DAYS_STEP = 8;

  private static final int HEARD_HOURS = 3;

  private final Days days;
  private final Premises premises;
  private final long seed;

  OutcomeStudy(Days days, Premises premises, long seed) {
    this.days = days;
    this.premises = premises;
    this.seed = seed;
  }

  /** Runs the study on one recording. */
  public static void main(String[] args) throws IOException {
    if (args.length != 3 && args.length != 4) {
      throw new IllegalArgumentException(
          "give a recorded table, a seed, and one or two numbers of days");
    }
    Locale.setDefault(Locale.ROOT);
    long seed = Long.parseLong(args[1]);
    int dayCount = Integer.parseInt(args[2]);
    int variedDayCount = args.length == 4 ? Integer.parseInt(args[3]) : 0;
    List<RecordedFlight> flights = RecordedFlight.read(Path.of(args[0]));
    var days = new Days(flights, Math.max(dayCount, variedDayCount), seed);
    System.out.printf(
        "%d recorded flights; without a line, one near collision in %.0f hours%n",
        flights.size(), 1 / days.collisionsPerHour());
    print(Premises.BASE, new OutcomeStudy(days, Premises.BASE, seed).measure(dayCount));
    for (Premises each : variedDayCount == 0 ? List.<Premises>of() : Premises.VARIATIONS) {
      print(each, new OutcomeStudy(days, each, seed).measure(variedDayCount));
    }
  }

  Map<Arm, ArmTally> measure(int dayCount) {
    Map<Arm, ArmTally> total = new EnumMap<>(Arm.class);
    for (Map<Arm, ArmTally> day :
        IntStream.range(0, dayCount).parallel().mapToObj(this::measureDay).toList()) {
      day.forEach((arm, tally) -> total.computeIfAbsent(arm, _ -> new ArmTally()).addAll(tally));
    }
    return total;
  }

  private Map<Arm, ArmTally> measureDay(int day) {
    List<StudiedFlight> drawn = days.draw(day, premises);
    var exact = new DayPlanning(drawn, false);
    var broad = new DayPlanning(drawn, true);
    Map<Arm, ArmTally> tallies = new EnumMap<>(Arm.class);
    for (Arm arm : Arm.values()) {
      DayPlanning planning =
          switch (arm) {
            case NO_LINE, WATCH -> null;
            case EXACT, EXACT_AND_WATCH -> exact.afterTakeOffs(arm.isWatched, premises);
            case BROAD, BROAD_AND_WATCH -> broad.afterTakeOffs(arm.isWatched, premises);
          };
      var tally = new ArmTally();
      tally.add(Sum.CONFLICTS, planning == null ? 0 : planning.conflictCount());
      count(arm, day, planning == null ? drawn : planning.sorties(), tally);
      tallies.put(arm, tally);
    }
    return tallies;
  }

  private void count(Arm arm, int day, List<StudiedFlight> sorties, ArmTally tally) {
    tally.add(Sum.DRAWN, Days.HOURS);
    tally.add(Sum.FLIGHTS, sorties.size());
    sorties.stream()
        .filter(StudiedFlight::isDeclared)
        .forEach(each ->
            tally.add(each.airspace().isBroad() ? Sum.BROAD_FLIGHTS : Sum.EXACT_FLIGHTS, 1));
    var random = new SplittableRandom(seed * 1_000_033 + day);
    for (DayEncounter each : DayEncounter.findAll(sorties, days.weightOfChance(), random.split())) {
      if (arm.isWatched) {
        fly(each, sorties, tally, day);
      } else if (each.isCollision()) {
        tally.addCollisions(each, Map.of(causeInPlanning(each), each.weight()));
      }
    }
    boolean isHeard = premises.equals(Premises.BASE) || premises.soundsAll();
    if (arm.isWatched && isHeard && day % HEARD_DAYS_STEP == 0) {
      countSounds(sorties, tally, random);
    }
  }

  private static String causeInPlanning(DayEncounter encounter) {
    StudiedFlight first = encounter.first();
    StudiedFlight second = encounter.second();
    String cause;
    if (first.isNorth() == second.isNorth()) {
      cause = "same party";
    } else if (!first.isDeclared() || !second.isDeclared()) {
      cause = "undeclared";
    } else if (DayPlanning.areInConflict(first, second)) {
      cause = "no move left";
    } else {
      cause = first.isLate() || second.isLate() ? "late take-off" : "flown off the plan";
    }
    return encounter.origin() == DayEncounter.Origin.MOVED ? cause + ", after a move" : cause;
  }

  /**
   * Flies an encounter before the live watch. A near collision of great weight is flown several
   * times, so that one random draw of pilots does not dominate the result.
   */
  private void fly(DayEncounter encounter, List<StudiedFlight> sorties, ArmTally tally, int day) {
    // The same pair meets the same pilots and the same errors of the feeds in every arm.
    var random =
        new SplittableRandom(
            Objects.hash(seed, day, encounter.first().address(), encounter.second().address()));
    int runs = encounter.isCollision() ? (int) Math.ceil(encounter.weight()) : 1;
    Map<String, Double> weightsByCause = new HashMap<>();
    for (int run = 0; run < runs; run++) {
      DayEncounter.Result result = encounter.fly(sorties, premises, random);
      if (result.ending() != Ending.CLEAR) {
        weightsByCause.merge(toWords(result.ending()), encounter.weight() / runs, Double::sum);
      }
      double caused =
          result.causedCollisions() + result.causedNearPasses() * days.collisionShareOfNearPasses;
      if (caused > 0) {
        weightsByCause.merge("caused by advice", caused * encounter.weight() / runs, Double::sum);
      }
      if (encounter.origin() == DayEncounter.Origin.WIDER && result.hasManoeuvred()) {
        tally.allowFor(encounter.weight() * days.collisionShareOfNearPasses);
        tally.add(Sum.ADVISED_PASSES, 1);
        tally.add(Sum.CLOSER_PASSES, result.endsCloser() ? 1 : 0);
      }
    }
    tally.addCollisions(encounter, weightsByCause);
  }

  /**
   * Counts the alarms at both parties. The drawn near collisions are omitted, because they would
   * not occur in an ordinary hour, and no pilot follows advice.
   */
  private void countSounds(List<StudiedFlight> sorties, ArmTally tally, SplittableRandom random) {
    long untilS = Days.START_S + 3_600L * HEARD_HOURS;
    List<Aircraft> heard =
        sorties.stream()
            .filter(each -> each.draw().pair() < 0 && each.draw().takeOffS() < untilS)
            .map(each -> new Aircraft(each, false))
            .toList();
    long firstS = heard.stream().mapToLong(each -> each.path().startS).min().orElseThrow();
    long lastS = heard.stream().mapToLong(each -> each.path().endS()).max().orElseThrow();
    for (boolean isNorth : List.of(true, false)) {
      var room = new WatchRoom(isNorth, heard, premises, random);
      for (long nowS = firstS; nowS < lastS; nowS += Premises.REPORT_INTERVAL_S) {
        room.update(nowS);
        room.noteSounds();
      }
      tally.add(Sum.SOUNDS, room.soundCount());
    }
    tally.add(Sum.HEARD_FLIGHTS, heard.size());
  }

  private static void print(Premises premises, Map<Arm, ArmTally> tallies) {
    ArmTally noLine = Objects.requireNonNull(tallies.get(Arm.NO_LINE));
    List<String> kinds = new ArrayList<>();
    for (DayEncounter.Geometry each : DayEncounter.Geometry.values()) {
      kinds.add("%.0f %s".formatted(noLine.collisionsOf(each), toWords(each)));
    }
    System.out.printf("%n%s: %s%n", premises.name(), String.join(", ", kinds));
    System.out.println(
        "arm                      risk ratio (95 %)   drawn   same  cross  oppos  conflicts sounds  routes blocks  closer");
    tallies.forEach((arm, tally) -> {
      System.out.printf(
          "%-24s %.3f (%.3f to %.3f) %6.3f",
          arm.title,
          tally.riskRatio(),
          tally.riskRatioBound(false),
          tally.riskRatioBound(true),
          tally.ratio(Sum.DRAWN_COLLISIONS, Sum.DRAWN));
      for (DayEncounter.Geometry each : DayEncounter.Geometry.values()) {
        System.out.printf(" %6.3f", tally.collisionsOf(each) / noLine.collisionsOf(each));
      }
      System.out.printf(
          " %8.2f %6s %5.0f %% %4.0f %%  %.0f of %.0f%n",
          tally.ratio(Sum.CONFLICTS, Sum.FLIGHTS),
          tally.get(Sum.HEARD_FLIGHTS) == 0
              ? "-"
              : "%.2f".formatted(tally.ratio(Sum.SOUNDS, Sum.HEARD_FLIGHTS)),
          100 * tally.ratio(Sum.EXACT_FLIGHTS, Sum.FLIGHTS),
          100 * tally.ratio(Sum.BROAD_FLIGHTS, Sum.FLIGHTS),
          tally.get(Sum.CLOSER_PASSES),
          tally.get(Sum.ADVISED_PASSES));
    });
    tallies.forEach(
        (arm, tally) -> System.out.printf("  %s: %s%n", arm.title, tally.describeCauses()));
  }

  private static String toWords(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
