package hotline.flight;

import static hotline.line.terms.TermsDefaults.SEPARATION;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Position;
import hotline.flight.SortieBuilder.Level;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.planner.Displacement;
import hotline.planner.MoveConstraints;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions;
import hotline.planner.OtherFlight;
import hotline.planner.OwnFlight;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import hotline.planner.Resolution;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests that no proposal brings two of a party's aircraft within the minima, at their measured
 * delays. The oracle flies points on a plane near the equator, and uses no volume.
 */
class DelayedPlanningTest {
  private static final long SECOND_US = 1_000_000;
  private static final AgreedMinima MINIMA = SEPARATION.minimaWith(List.of());
  private static final double NM_PER_DEGREE_OF_LATITUDE = 59.705;
  private static final double NM_PER_DEGREE_OF_LONGITUDE = 60.108;
  private static final double NM_PER_S = 300 / 3_600.0;
  private static final int DURATION_S = 1_800;

  /** A straight flight of 150 NM. Its start is in seconds from now, and includes no delay. */
  private record Flight(
      double x, double y, double radians, long feet, long startS, long delayS, int form) {
    static Flight random(Chance chance, boolean isAirborne) {
      double radians = 2 * Math.PI * chance.fraction();
      long delayS = isAirborne ? 60 * chance.between(2, 12) : 0;
      return new Flight(
          chance.between(-8, 8) - 100 * Math.sin(radians),
          chance.between(-8, 8) - 100 * Math.cos(radians),
          radians,
          1_000 * chance.between(20, 24),
          60 * (isAirborne ? chance.between(-3, 0) : chance.between(2, 6)) - delayS,
          delayS,
          (int) chance.between(0, 2));
    }

    double[] at(double flownS) {
      return new double[] {
        x + Math.sin(radians) * NM_PER_S * flownS, y + Math.cos(radians) * NM_PER_S * flownS
      };
    }

    private Position positionAt(double flownS) {
      double[] point = at(flownS);
      return Position.ofDegrees(
          point[1] / NM_PER_DEGREE_OF_LATITUDE, point[0] / NM_PER_DEGREE_OF_LONGITUDE);
    }

    /** Returns the flight as a plain route, as a sortie, or as a broad sortie. */
    FlightAirspace airspace() {
      Sortie sortie =
          SortiePlanningTest.builder(positionAt(0), startS / 60)
              .flyTo(1, positionAt(DURATION_S), Level.of("FL" + feet / 100), 300)
              .build("");
      return switch (form) {
        case 0 -> FlightAirspace.exact(sortie.volumes());
        case 1 -> FlightAirspace.exact(FlownRoute.of(sortie));
        default -> FlightAirspace.broad(FlownRoute.of(sortie));
      };
    }

    Flight after(Displacement move) {
      return new Flight(
          x, y, radians, feet + move.feet(), startS + move.us() / SECOND_US, delayS, form);
    }

    boolean comesWithinMinimaOf(Flight other) {
      long ownS = startS + delayS;
      long otherS = other.startS + other.delayS;
      for (long s = Math.max(0, Math.max(ownS, otherS));
          s <= Math.min(ownS, otherS) + DURATION_S && Math.abs(feet - other.feet) < 1_000;
          s += 2) {
        double[] one = at((double) (s - ownS));
        double[] two = other.at((double) (s - otherS));
        if (Math.hypot(one[0] - two[0], one[1] - two[1]) < 4.95) {
          return true;
        }
      }
      return false;
    }
  }

  private static final long NOW_US =
      new Flight(0, 0, 0, 20_000, 0, 0, 1).airspace().flown().startUs();

  private static Set<List<Integer>> pairsWithinMinima(List<Flight> flights) {
    Set<List<Integer>> pairs = new HashSet<>();
    for (int i = 0; i < flights.size(); i++) {
      for (int j = 0; j < i; j++) {
        if (flights.get(i).comesWithinMinimaOf(flights.get(j))) {
          pairs.add(List.of(j, i));
        }
      }
    }
    return pairs;
  }

  private static List<Flight> randomFlights(Chance chance, int count) {
    return IntStream.range(0, count).mapToObj(i -> Flight.random(chance, i % 2 == 0)).toList();
  }

  /** Accepts the plan, and then each flight's own move, and returns the pairs that are new. */
  private static List<List<Integer>> newPairs(long seed, boolean knowsDelays) {
    Chance chance = Chance.of(seed);
    List<Flight> flights = randomFlights(chance, 6);
    List<OwnFlight<Integer>> own = new ArrayList<>();
    for (Flight each : flights) {
      long any = MoveConstraints.UNLIMITED_FEET;
      boolean isAirborne = each.delayS != 0;
      own.add(
          PlannerFlights.toOwnFlight(
              own.size(),
              each.airspace(),
              knowsDelays ? each.delayS * SECOND_US : 0,
              Displacement.NONE,
              false,
              isAirborne,
              new MoveConstraints(
                  any, any, true, isAirborne ? OptionalLong.of(NOW_US) : OptionalLong.empty())));
    }
    List<OtherFlight<Integer>> others = new ArrayList<>();
    for (Flight each : randomFlights(chance, 3)) {
      others.add(
          new OtherFlight<>(
              100 + others.size(), PlannerFlights.flownVolumesOf(each.airspace(), 0)));
    }
    var limits = new MoveLimits(1_000, 2_000, 60 * SECOND_US, 600 * SECOND_US);
    var problem =
        new PlanningProblem<>(own, others, MINIMA, limits, NOW_US, MoveRestrictions.none());
    List<Resolution<Integer>> proposals = new ArrayList<>(List.of(Planner.resolveBriefly(problem)));
    own.forEach(each -> proposals.add(Planner.resolveOne(problem, each.id())));
    List<List<Integer>> found = new ArrayList<>();
    for (Resolution<Integer> proposal : proposals) {
      List<Flight> moved = new ArrayList<>(flights);
      proposal
          .moves()
          .forEach(each ->
              moved.set(each.flight(), flights.get(each.flight()).after(each.displacement())));
      found.addAll(pairsWithinMinima(moved));
    }
    found.removeAll(pairsWithinMinima(flights));
    return found;
  }

  @Test
  void noProposalCreatesAPairOfOwnFlightsWithinTheMinima() {
    for (long seed = 0; seed < Suite.sizeForCurrentSuite(6, 25, 600); seed++) {
      assertThat(newPairs(seed, true)).as("seed %d", seed).isEmpty();
    }
  }

  @GateTest
  @Test
  void oracleFindsSuchPairsIfThePlannerIsNotGivenTheDelays() {
    assertThat(IntStream.range(0, 40).anyMatch(seed -> !newPairs(seed, false).isEmpty())).isTrue();
  }

  @Test
  void tableListsEveryPairWithinTheMinimaAndIsTheSameAfterUpdates() {
    Chance chance = Chance.of(1);
    List<Flight> flights = new ArrayList<>(randomFlights(chance, 20));
    List<FlownFlight> flown = new ArrayList<>();
    flights.forEach(each -> flown.add(flown(flown.size(), each)));
    MeetingTable table = MeetingTable.EMPTY;
    for (int changed = 0; changed < 5; changed++) {
      flights.set(changed, Flight.random(chance, true));
      flown.set(changed, flown(changed, flights.get(changed)));
      table = table.updatedTo(flown);
      assertThat(table.entriesAt(NOW_US))
          .isEqualTo(MeetingTable.EMPTY.updatedTo(flown).entriesAt(NOW_US))
          .extracting(each -> List.of(each.first(), each.second()))
          .containsAll(
              pairsWithinMinima(flights).stream()
                  .map(pair -> pair.stream().map(DelayedPlanningTest::idOf).toList())
                  .toList());
    }
    assertThat(pairsWithinMinima(flights)).isNotEmpty();
  }

  private static FlownFlight flown(int number, Flight flight) {
    return new FlownFlight(
        new NoticeRef(idOf(number), 1),
        flight.airspace(),
        Timing.exactly(flight.delayS * SECOND_US),
        FlownFlight.Company.NONE,
        MINIMA);
  }

  private static EntityId idOf(int number) {
    return new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putInt(number).array());
  }
}
