package hotline.simulator.sky;

import hotline.simulator.sky.DayRoute.Kind;
import hotline.simulator.sky.DayRoute.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Draws the flights of one day. Flights that are placed at random hardly ever meet, so each one is
 * aimed at an earlier one: at its declared or its real time, and at its level or the next ones.
 * Moves spoil that aim, so over half of the flights are drawn while the day is being flown.
 */
final class DaySchedule {
  private static final int FLIGHTS = 12;
  private static final int PLANNED_FLIGHTS = 5;
  private static final DayPlace CENTRE = new DayPlace(SceneArea.ORIGIN_LAT, SceneArea.ORIGIN_LNG);
  private static final int FIRST_TAKE_OFF_S = 120;
  private static final int LAST_LANDING_S = 2_700;

  /** What happens when a pilot calls ready. */
  enum Departure {
    /** The officer presses Ready, and follows the answer. */
    CHECKED,
    /** The aircraft leaves, and the officer reports that at once. */
    REPORTED,
    /** The aircraft leaves, and the officer hears of it minutes later. */
    UNREPORTED,
    NEVER
  }

  /**
   * A flight as it is first planned. Times are seconds of the day.
   *
   * @param lateS how long after its planned take-off the pilot is ready; negative if earlier
   * @param isSeen whether its party's feed shows the aircraft
   * @param leader the flight whose formation it belongs to
   * @param tanker the flight that it is meant to meet
   */
  record Entry(
      String label,
      String party,
      DayRoute route,
      List<Level> levels,
      int declarationS,
      int takeOffS,
      int lateS,
      Departure departure,
      boolean isBroad,
      boolean isSeen,
      DayPilot pilot,
      @Nullable String leader,
      @Nullable String tanker) {
    boolean isScramble() {
      return declarationS == Integer.MAX_VALUE;
    }

    Entry declaredAt(int second) {
      return new Entry(
          label, party, route, levels, second, takeOffS, lateS, departure, isBroad, isSeen, pilot,
          leader, tanker);
    }
  }

  private enum Mission {
    RLF,
    HAWK,
    DUST,
    OVER
  }

  /** The point through which a new flight is routed, with its level, time and bearing there. */
  private record Target(DayPlace place, int feet, double second, double bearing) {}

  /** A route, and how long after its take-off it passes its target. */
  private record Aimed(DayRoute route, List<Level> levels, double passesS) {}

  private final RandomGenerator random;
  private final List<Entry> entries = new ArrayList<>();

  /** Draws the flights that are known when the day begins. */
  DaySchedule(RandomGenerator random) {
    this.random = random;
    addLateTransit();
    while (entries.size() < PLANNED_FLIGHTS) {
      addGroup();
    }
  }

  List<Entry> entries() {
    return List.copyOf(entries);
  }

  /** Adds an exact flight that leaves late, and flies long enough to be moved in the air. */
  private void addLateTransit() {
    DayPlace start = CENTRE.moved(random.nextInt(360), 90);
    DayPlace end = start.moved(start.bearingTo(CENTRE) + random.nextInt(-40, 40), 160);
    int feet = 1_000 * random.nextInt(20, 25);
    entries.add(
        new Entry(
            "OVER1",
            pick("north", "south"),
            DayRoute.of(false, 300, 500).first(Kind.TRANSIT, start, end),
            List.of(new Level(feet, feet)),
            0,
            FIRST_TAKE_OFF_S,
            random.nextInt(240, 330),
            Departure.REPORTED,
            false,
            random.nextInt(3) == 0,
            DayPilot.random(random),
            null,
            null));
  }

  /** Adds one flight, and perhaps a companion and a flight that crosses it. */
  private void addGroup() {
    Mission mission =
        pick(Mission.RLF, Mission.RLF, Mission.HAWK, Mission.OVER, Mission.OVER, Mission.DUST);
    var target =
        new Target(
            CENTRE.moved(random.nextInt(360), random.nextInt(70)),
            mission == Mission.DUST ? 2_500 : 1_000 * random.nextInt(20, 25),
            random.nextInt(400, 1_000),
            random.nextInt(360));
    Entry first = aim(mission, pick("north", "south"), target, drawDelayS(80), false);
    if (!add(first)) {
      return;
    }
    if (random.nextInt(5) == 0) {
      addCompanion(first, mission == Mission.HAWK);
    }
    if (mission == Mission.DUST || random.nextInt(3) == 0) {
      double routeS = first.route.durationS() * random.nextDouble(0.3, 0.7);
      var crossing =
          new Target(
              first.route.placeAt(routeS, 0),
              first.levels.getFirst().floorFt(),
              first.takeOffS + pick(0, first.lateS) + routeS,
              random.nextInt(360));
      Mission kind = mission == Mission.DUST ? mission : pick(Mission.RLF, Mission.HAWK);
      boolean _ = add(aim(kind, opponentOf(first), crossing, drawDelayS(60), random.nextBoolean()));
    }
  }

  /** Adds a flight that meets an airborne one where it really is, if one fits into the day. */
  Optional<Entry> aimAtAircraft(DayFlight crossed, int nowS) {
    String party = pick(crossed.party(), crossed.party(), otherThan(crossed.party()));
    Mission mission = pick(Mission.RLF, Mission.HAWK, Mission.OVER, Mission.OVER);
    return addCrossing(crossed, mission, party, nowS, 120, 0, pick(0, 0, 0, 0, 1_000));
  }

  /** Adds a flight that meets only the declaration of an early or late aircraft. */
  Optional<Entry> aimAtDeclaration(DayFlight crossed, int nowS) {
    int afterS = crossed.declaredS - crossed.track().takeOffS;
    return addCrossing(crossed, Mission.OVER, otherThan(crossed.party()), nowS, 400, afterS, 0);
  }

  /** Adds a flight that meets an aircraft if it changes its level by the given amount. */
  Optional<Entry> aimAtMove(DayFlight crossed, int nowS, int feet) {
    return addCrossing(crossed, Mission.OVER, otherThan(crossed.party()), nowS, 400, 0, feet);
  }

  /**
   * Tries to add a flight that crosses the cruise of an airborne one.
   *
   * @param leadS the least time from now to the crossing
   * @param afterS how long after the aircraft the new flight passes; negative if before
   * @param feet how far above the aircraft it passes
   */
  private Optional<Entry> addCrossing(
      DayFlight crossed, Mission mission, String party, int nowS, int leadS, int afterS, int feet) {
    DayPilot.Track track = crossed.track();
    int cruiseFt = crossed.levels().getLast().floorFt();
    for (int attempt = 0; attempt < 40; attempt++) {
      int passesS = nowS + leadS + random.nextInt(480);
      int second = passesS - afterS;
      if (second > nowS && track.isAirborneAt(second) && track.feetAt(second) >= cruiseFt) {
        DayPlace place = track.placeAt(second);
        double bearing =
            track.placeAt(second - 1).bearingTo(place) + pick(-1, 1) * random.nextInt(60, 130);
        var target = new Target(place, Math.max(2_500, cruiseFt + feet), passesS, bearing);
        Entry entry =
            aim(
                    cruiseFt < 10_000 ? Mission.DUST : mission,
                    party,
                    target,
                    drawDelayS(25),
                    feet == 0 && afterS == 0)
                .declaredAt(nowS);
        if (entry.takeOffS + Math.min(0, entry.lateS) > nowS + 45 && add(entry)) {
          return Optional.of(entry);
        }
      }
    }
    return Optional.empty();
  }

  /** Draws an exact flight with a corner, one with an orbit, and a fighter of North without any. */
  List<Entry> drawStrays() {
    return List.of(
        drawStray("CUT1", pick("north", "south"), Mission.RLF, 0),
        drawStray("DRIFT1", pick("north", "south"), Mission.HAWK, 0),
        drawStray("QRA1", "north", Mission.HAWK, Integer.MAX_VALUE));
  }

  private Entry drawStray(String label, String party, Mission mission, int declarationS) {
    var target = new Target(CENTRE.moved(random.nextInt(360), 30), 22_000, 0, random.nextInt(360));
    Aimed aimed = routeThrough(mission, target);
    return new Entry(
        label,
        party,
        aimed.route,
        aimed.levels,
        declarationS,
        random.nextInt(300, 900),
        0,
        Departure.UNREPORTED,
        false,
        true,
        DayPilot.random(random),
        null,
        null);
  }

  boolean isFull() {
    return entries.size() >= FLIGHTS;
  }

  /** Returns the party of a crossing flight, which is more often the other one. */
  private String opponentOf(Entry crossed) {
    return random.nextInt(3) == 0 ? crossed.party : otherThan(crossed.party);
  }

  private static String otherThan(String party) {
    return party.equals("north") ? "south" : "north";
  }

  /** Adds a receiver or a wingman, which has a flight of its own along the same route. */
  private void addCompanion(Entry first, boolean isReceiver) {
    boolean _ =
        add(
            new Entry(
                (isReceiver ? "VIPER" : "WING") + (entries.size() + 1),
                first.party,
                first.route,
                first.levels,
                first.declarationS,
                first.takeOffS,
                first.lateS,
                first.departure,
                first.isBroad,
                isReceiver && first.isSeen,
                DayPilot.random(random),
                isReceiver ? null : first.label,
                isReceiver ? first.label : null));
  }

  private boolean add(Entry entry) {
    return !isFull()
        && entry.takeOffS + Math.min(0, entry.lateS) >= FIRST_TAKE_OFF_S
        && entry.takeOffS + Math.max(0, entry.lateS) + entry.route.durationS() <= LAST_LANDING_S
        && entries.add(entry);
  }

  /** Returns a flight that passes a target, either as it is declared or as it will be flown. */
  private Entry aim(
      Mission mission, String party, Target target, int lateS, boolean isAimedAsFlown) {
    Aimed aimed = routeThrough(mission, target);
    int takeOffS = (int) (target.second - aimed.passesS - (isAimedAsFlown ? lateS : 0));
    int readyS = takeOffS + Math.min(0, lateS);
    return new Entry(
        mission.name() + (entries.size() + 1),
        party,
        aimed.route,
        aimed.levels,
        Math.max(0, readyS - pick(60, 240, 900)),
        takeOffS,
        lateS,
        switch (random.nextInt(12)) {
          case 0 -> Departure.NEVER;
          case 1 -> Departure.UNREPORTED;
          case 2, 3, 4, 5, 6, 7 -> Departure.REPORTED;
          default -> Departure.CHECKED;
        },
        random.nextInt(6) == 0,
        random.nextInt(4) == 0,
        DayPilot.random(random),
        null,
        null);
  }

  /** Returns a pilot's delay, which exceeds the margin with the given probability. */
  private int drawDelayS(int percent) {
    if (random.nextInt(100) >= percent) {
      return random.nextInt(-25, 10);
    }
    return pick(
        random.nextInt(40, 240),
        random.nextInt(240, 480),
        random.nextInt(240, 480),
        -random.nextInt(40, 420));
  }

  private Aimed routeThrough(Mission mission, Target target) {
    double bearing = target.bearing;
    DayPlace place = target.place;
    var level = new Level(target.feet, target.feet);
    return switch (mission) {
      case RLF -> {
        DayRoute route =
            DayRoute.of(true, 280, 3_000)
                .first(Kind.TRANSIT, place.moved(bearing, -45), place)
                .to(
                    Kind.APPROACH,
                    place.moved(
                        bearing + random.nextInt(-40, 40),
                        entries.size() < PLANNED_FLIGHTS ? 85 : 55));
        yield new Aimed(route, List.of(level, level), route.legs().getFirst().endS());
      }
      case HAWK -> {
        DayPlace base = place.moved(bearing, -55);
        DayRoute route =
            DayRoute.of(true, 420, 5_000)
                .first(Kind.TRANSIT, base, place)
                .stay(Kind.ORBIT, random.nextInt(3, 6))
                .to(Kind.APPROACH, base);
        var band = new Level(target.feet, target.feet + 1_000);
        yield new Aimed(route, List.of(band, band, level), route.legs().getFirst().endS() + 60);
      }
      case DUST -> {
        DayPlace base = place.moved(bearing, -7);
        DayRoute route =
            DayRoute.of(true, 120, 1_000)
                .first(Kind.APPROACH, base, place.moved(bearing, 7))
                .stay(Kind.STOP, 3)
                .to(Kind.APPROACH, base);
        yield new Aimed(route, Collections.nCopies(3, level), 210);
      }
      case OVER -> {
        int beforeNm = pick(10, 25, 45);
        DayRoute route =
            DayRoute.of(false, 300, 500)
                .first(
                    Kind.TRANSIT,
                    place.moved(bearing, -beforeNm),
                    place.moved(bearing, entries.size() < PLANNED_FLIGHTS ? 110 : 20));
        yield new Aimed(route, List.of(level), 12 * beforeNm);
      }
    };
  }

  @SafeVarargs
  private <T> T pick(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
