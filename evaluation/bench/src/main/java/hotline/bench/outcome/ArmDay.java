package hotline.bench.outcome;

import hotline.bench.outcome.ArmTally.Sum;
import hotline.bench.outcome.DayEncounter.Ending;
import hotline.bench.outcome.DayEncounter.Origin;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/** Counts the near collisions and the costs of one day in one arm. */
final class ArmDay {
  /** The sounds are counted in this many hours at the beginning of a day. */
  private static final int HEARD_HOURS = 3;

  /** A near collision is flown once for this much of its weight, but at most this many times. */
  private static final int WEIGHT_PER_RUN = 4;

  private static final int RUNS_MAX = 8;

  private static final String BY_ADVICE = "caused by advice";

  private final Days days;
  private final long seed;
  private final DayFlights day;
  private final Arm.Procedure procedure;
  private final List<StudiedFlight> flights;
  private final WatchRoom.Setup setup;
  private final ArmTally tally = new ArmTally();

  /**
   * Creates the count of a day whose flights have all taken off.
   *
   * @param seed a seed for the day, which is the same in every arm
   */
  ArmDay(Days days, long seed, DayFlights day, Arm arm) {
    procedure = arm.procedure;
    this.days = days;
    this.seed = seed;
    this.day = day;
    flights = day.all();
    setup = new WatchRoom.Setup(arm.watch, day.terms, Premises.BASE);
  }

  ArmTally count(boolean countsSounds) {
    tally.add(Sum.DRAWN, Days.HOURS);
    countCosts();
    var random = new SplittableRandom(seed);
    List<DayEncounter> found = Encounters.findCollisions(flights, days.weightOfChance(), random);
    if (setup.watch() == Arm.Watch.NONE) {
      found.forEach(this::countUnwatched);
      return tally;
    }
    found.forEach(this::fly);
    Encounters.findWiderPasses(flights, days.weightOfChance(), random).forEach(this::fly);
    if (countsSounds) {
      countSounds(random);
    }
    return tally;
  }

  private void countCosts() {
    tally.addAll(day.events());
    for (StudiedFlight each : flights) {
      if (each.draw().isOrdinary()) {
        tally.add(Sum.FLIGHTS, 1);
        tally.add(Sum.WAITS, each.waitedS() > 0 ? 1 : 0);
        tally.add(Sum.WAITED_MINUTES, each.waitedS() / 60.0);
        tally.add(Sum.RESCHEDULED, each.moved().us() != 0 ? 1 : 0);
        tally.add(Sum.LEVEL_CHANGES, each.changesLevel() ? 1 : 0);
        if (each.isDeclared()) {
          tally.add(each.airspace().isBroad() ? Sum.BROAD_FLIGHTS : Sum.EXACT_FLIGHTS, 1);
        }
      }
    }
  }

  private void countUnwatched(DayEncounter encounter) {
    if (encounter.isBetweenParties()) {
      addBetween(encounter, Map.of(causeInPlanning(encounter), encounter.weight()));
    } else {
      tally.addWithin(encounter.weight());
    }
  }

  private void addBetween(DayEncounter encounter, Map<String, Double> weightsByCause) {
    tally.addBetween(weightsByCause);
    if (encounter.origin() == Origin.DRAWN) {
      tally.add(
          Sum.DRAWN_REMAINING,
          weightsByCause.keySet().stream().allMatch(BY_ADVICE::equals) ? 0 : 1);
    } else if (!weightsByCause.isEmpty()) {
      tally.add(Sum.NEW_ENCOUNTERS, 1);
      weightsByCause.values().forEach(each -> tally.add(Sum.NEW, each));
    }
  }

  private String causeInPlanning(DayEncounter encounter) {
    List<StudiedFlight> pair = List.of(encounter.first(), encounter.second());
    String cause;
    if (procedure.levelKeepingShare() > 0
        && !pair.stream().allMatch(each -> each.draw().conduct().keepsLevelsUnder(procedure))) {
      cause = "levels not kept";
    } else if (!pair.stream().allMatch(StudiedFlight::isDeclared)) {
      cause = "undeclared";
    } else if (pair.stream()
        .anyMatch(each -> !each.acceptsAnswers() && each.draw().lateMinutes() != 0)) {
      cause = "late, and answer not accepted";
    } else if (DayFlights.volumesOf(List.of(encounter.first()))
        .conflictsWith(encounter.second().airspace().declared())) {
      cause = "no move found";
    } else {
      cause = "flown off the plan";
    }
    boolean isLevel = pair.stream().allMatch(each -> each.flown().isLevelAt(encounter.atS()));
    return "%s (%s, %s)"
        .formatted(
            cause,
            encounter.origin() == Origin.DRAWN ? "drawn" : "new",
            isLevel ? "level" : "climb or descent");
  }

  /**
   * Flies an encounter before the live watch. A near collision of great weight is flown several
   * times, so that one random draw of pilots does not dominate the result.
   */
  private void fly(DayEncounter encounter) {
    // The same pair meets the same pilots and the same errors of the feeds in every arm.
    var random =
        new SplittableRandom(
            Objects.hash(seed, encounter.first().address(), encounter.second().address()));
    int runs =
        encounter.isCollision()
            ? Math.clamp(Math.round(encounter.weight() / WEIGHT_PER_RUN), 1, RUNS_MAX)
            : 1;
    double weight = encounter.weight() / runs;
    Map<String, Double> between = new HashMap<>();
    double within = 0;
    for (int run = 0; run < runs; run++) {
      DayEncounter.Result result = encounter.fly(flights, setup, random);
      if (result.ending() != Ending.CLEAR && encounter.isBetweenParties()) {
        String cause = result.ending().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        between.merge(cause, weight, Double::sum);
      } else if (result.ending() != Ending.CLEAR) {
        within += weight;
      }
      for (DayEncounter.Caused each : result.caused()) {
        double caused = weight * (each.isCollision() ? 1 : days.collisionShareOfNearPasses);
        if (each.isBetweenParties()) {
          between.merge(BY_ADVICE, caused, Double::sum);
        } else {
          within += caused;
        }
      }
      if (encounter.origin() == Origin.WIDER && result.hasManoeuvred()) {
        tally.add(Sum.ADVISED_PASSES, 1);
        tally.add(Sum.ALL_ADVISED_PASSES, weight / days.weightOfChance());
        tally.add(Sum.CLOSER_PASSES, result.endsCloser() ? 1 : 0);
      }
    }
    addBetween(encounter, between);
    tally.addWithin(within);
  }

  /**
   * Counts the alarms at both parties. The drawn near collisions are omitted, because they would
   * not occur in an ordinary hour, and no pilot follows advice.
   */
  private void countSounds(SplittableRandom random) {
    long untilS = Days.START_S + 3_600L * HEARD_HOURS;
    List<Aircraft> heard =
        flights.stream()
            .filter(each -> each.draw().isOrdinary() && each.draw().takeOffS() < untilS)
            .map(each -> new Aircraft(each, false))
            .toList();
    long firstS = heard.stream().mapToLong(each -> each.path().startS).min().orElseThrow();
    long lastS = heard.stream().mapToLong(each -> each.path().endS()).max().orElseThrow();
    List<WatchRoom> rooms = WatchRoom.ofBothParties(heard, setup, random);
    for (long nowS = firstS; nowS < lastS; nowS += Premises.REPORT_INTERVAL_S) {
      WatchRoom.updateBoth(rooms, nowS);
      rooms.forEach(WatchRoom::noteSounds);
    }
    rooms.forEach(each -> tally.add(Sum.WATCH_SOUNDS, each.soundCount()));
    tally.add(Sum.HEARD_FLIGHTS, heard.size());
  }
}
