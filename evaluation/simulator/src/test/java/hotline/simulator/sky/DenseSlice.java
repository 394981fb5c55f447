package hotline.simulator.sky;

import static hotline.simulator.sky.WorkedFlight.Style.IGNORED;
import static hotline.simulator.sky.WorkedFlight.Style.LIST;
import static hotline.simulator.sky.WorkedFlight.Style.READY;
import static hotline.simulator.sky.WorkedFlight.Style.SCRAMBLE;

import hotline.simulator.sky.DenseFlight.Habit;
import hotline.simulator.sky.DenseFlight.Leg;
import hotline.simulator.sky.DenseFlight.Performance;
import hotline.simulator.sky.DenseFlight.Spot;
import hotline.simulator.sky.WorkedFlight.Style;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Sixteen sorties in 21 minutes, around seven airfields of which the parties share one. Each feed
 * misses two aircraft of the other party.
 */
final class DenseSlice {
  static final int DURATION_S = 21 * 60;

  private static final Spot NB = new Spot(-6, 27);
  private static final Spot NS = new Spot(-2, 15);
  private static final Spot NH = new Spot(17, 9);
  private static final Spot SB = new Spot(-2, -27);
  private static final Spot SS = new Spot(3, -13);
  private static final Spot SP = new Spot(17, -9);
  private static final Spot SHARED = new Spot(25, 0);

  private static final Performance FIGHTER = new Performance(420, 6_000, 5_000);
  private static final Performance TANKER = new Performance(320, 2_500, 2_000);
  private static final Performance TRANSPORT = new Performance(270, 2_500, 2_000);
  private static final Performance SLOW = new Performance(130, 1_500, 1_000);

  private final List<WorkedFlight> flights = new ArrayList<>();
  private String party = "south";

  private DenseSlice() {}

  /** Returns the sorties. With any seed but 1, each is up to eight minutes late at random. */
  static List<WorkedFlight> flights(long seed) {
    var slice = new DenseSlice();
    slice.addSouth();
    slice.party = "north";
    slice.addNorth();
    var random = new SplittableRandom(seed);
    if (seed != 1) {
      slice.flights.forEach(each -> each.lateS = random.nextInt(481));
    }
    return slice.flights;
  }

  /** Returns a party's bases and its standing list. */
  static Map<String, Object> settingsOf(String party) {
    return party.equals("north")
        ? Map.of("bases", bases(NB, NS, NH), "aircraft", Map.of("ours", List.of("QRA1")))
        : Map.of("bases", bases(SB, SS, SP));
  }

  private static Map<String, Object> bases(Spot jets, Spot drones, Spot helicopters) {
    return Map.of(
        "jets",
        base(jets),
        "drones",
        base(drones),
        "pad",
        base(helicopters),
        "shared",
        base(SHARED));
  }

  private static Map<String, Object> base(Spot at) {
    return Map.of("position", at.typed(), "elevation", DenseFlight.GROUND_FT + " ft");
  }

  private void addNorth() {
    add("VIPER1", 0, 1, READY, FIGHTER, NB, stay(-12, 6, 14_000, 7, 5), to(NB, 14_000))
        .has(Habit.RETURNS_EARLY);
    add(
            "VIPER2",
            1,
            4,
            IGNORED,
            FIGHTER,
            NB,
            to(6, 21, 12_000),
            stay(11, 6, 12_000, 3, 5),
            to(NB, 12_000))
        .has(Habit.CUTS_FIRST_CORNER, Habit.HIDDEN);
    add(
            "SHELL1",
            0,
            0,
            READY,
            TANKER,
            new Spot(-40, 18),
            stay(-24, 12, 20_000, 11, 7),
            to(-40, 22, 20_000))
        .has(Habit.STAYS_IN_THE_AIR, Habit.DRIFTS);
    add(
            "REAPER1",
            0,
            2,
            READY,
            new Performance(150, 1_500, 1_000),
            NS,
            stay(0, 5, 7_000, 30, 3),
            to(NS, 7_000))
        .has(Habit.LEAVES_ITS_LEVELS);
    add("PEDRO1", 2, 6, READY, SLOW, NH, to(SHARED, 2_500));
    add("PEDRO2", 0, 3, LIST, SLOW, SHARED, to(NH, 3_500)).has(Habit.HIDDEN);
    add("RELIEF1", 0, 8, READY, TRANSPORT, NB, to(12, 17, 10_000), to(SHARED, 10_000))
        .has(Habit.AVOIDS_WEATHER);
    add(
        "QRA1",
        9,
        0,
        SCRAMBLE,
        new Performance(480, 6_000, 5_000),
        NB,
        stay(-4, -1, 16_000, 2, 5),
        to(NB, 16_000));
  }

  private void addSouth() {
    add("FLANK1", 1, 5, READY, FIGHTER, SB, stay(-12, -7, 15_000, 4, 5), to(SB, 15_000));
    add(
            "FLANK2",
            1,
            2,
            LIST,
            FIGHTER,
            SB,
            stay(12, -6, 16_000, 3, 5),
            to(9, -19, 16_000),
            to(SB, 16_000))
        .has(Habit.CUTS_LAST_CORNER);
    add(
        "FENCER1",
        0,
        7,
        IGNORED,
        new Performance(450, 6_000, 5_000),
        SB,
        stay(-2, 2, 18_000, 2, 5),
        to(SB, 18_000));
    add(
            "MIDAS1",
            0,
            1,
            LIST,
            TANKER,
            new Spot(-40, -16),
            stay(-24, -8, 20_000, 11, 7),
            to(-40, -20, 20_000))
        .has(Habit.STAYS_IN_THE_AIR);
    add("ORION1", 0, 0, READY, SLOW, SS, stay(2, -3, 9_000, 30, 3), to(SS, 9_000))
        .has(Habit.HIDDEN);
    add("HIP1", 10, 3, READY, SLOW, SP, to(SHARED, 2_500));
    add("HIP2", 12, 1, LIST, SLOW, SHARED, to(SP, 3_500))
        .has(Habit.LANDS_OUT_OF_COVER, Habit.HIDDEN);
    add("CANDID1", 6, 3, READY, TRANSPORT, SB, to(13, -16, 9_000), to(SHARED, 9_000));
  }

  private DenseFlight add(
      String callsign,
      int minute,
      int lateMinutes,
      Style style,
      Performance type,
      Spot from,
      Leg... legs) {
    var flight = new DenseFlight(party, callsign, style, type, from, List.of(legs));
    flight.plannedS = 60 * minute;
    flight.lateS = 60 * lateMinutes;
    flight.endAfterS = style == IGNORED ? 240 : 30;
    flights.add(flight);
    return flight;
  }

  private static Leg to(Spot at, int feet) {
    return new Leg(at, feet, 0, 0);
  }

  private static Leg to(int x, int y, int feet) {
    return to(new Spot(x, y), feet);
  }

  private static Leg stay(int x, int y, int floorFt, int minutes, int radiusNm) {
    return new Leg(new Spot(x, y), floorFt, minutes, radiusNm);
  }
}
