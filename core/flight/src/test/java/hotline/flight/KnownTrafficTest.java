package hotline.flight;

import static hotline.line.terms.TermsDefaults.GRANULARITY;
import static hotline.line.terms.TermsDefaults.SEPARATION;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Position;
import hotline.flight.KnownTraffic.Source;
import hotline.flight.SortieBuilder.Level;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.planner.Displacement;
import hotline.testkit.Chance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Compares the findings with the conflict check of a flight that has really been moved. */
class KnownTrafficTest {
  private static final long MINUTE_US = 60_000_000;
  private static final AgreedMinima MINIMA = SEPARATION.minimaWith(List.of());

  private static final Source SOUTH = Source.of("south", TakeOffCheckTest.refOf(1));

  private static KnownTraffic trafficOf(KnownTraffic.Entry... entries) {
    return new KnownTraffic("north", List.of(entries), List.of(), MINIMA, GRANULARITY, 0);
  }

  private static FlownFlight flown(int number, List<ExactVolume> route, Timing timing) {
    return new FlownFlight(
        TakeOffCheckTest.refOf(number),
        FlightAirspace.exact(route),
        timing,
        FlownFlight.Company.NONE,
        MINIMA);
  }

  private static List<ExactVolume> randomFlight(Chance chance) {
    double lat = chance.fraction() - 0.5;
    double lng = chance.oneIn(2) ? 0.6 : -0.6;
    return SortiePlanningTest.builder(Position.ofDegrees(lat, lng), chance.between(100, 140))
        .flyTo(1, Position.ofDegrees(-lat, -lng), Level.of("FL" + 5 * chance.between(40, 42)), 300)
        .build("")
        .volumes();
  }

  @Test
  void everyConflictAfterADelayIsFoundAndIsNotKnownWithoutTheVolumes() {
    Set<Boolean> outcomes = new HashSet<>();
    for (long seed = 0; seed < 12; seed++) {
      Chance chance = Chance.of(seed);
      List<ExactVolume> own = randomFlight(chance);
      List<ExactVolume> other = randomFlight(chance);
      var comparison =
          trafficOf(
                  new KnownTraffic.OtherFlight(SOUTH, other, Timing.DECLARED),
                  new KnownTraffic.Gap(
                      SOUTH, Extents.enclosing(other, GRANULARITY), Timing.DECLARED, _ -> false))
              .compare(flown(0, own, Timing.DECLARED), 60 * MINUTE_US, _ -> true);
      var located = other.stream().map(each -> each.under(MINIMA)).toList();
      for (long us = -60 * MINUTE_US; us <= 60 * MINUTE_US; us += MINUTE_US) {
        boolean conflicts =
            MovedVolumes.of(own, new Displacement(0, us)).orElseThrow().stream()
                .map(each -> each.under(MINIMA))
                .anyMatch(each -> located.stream().anyMatch(each::conflictsWith));
        outcomes.add(conflicts);
        assertThat(comparison.contactsAfter(us).findAny().isPresent())
            .as("seed %d, delay %d", seed, us)
            .isEqualTo(conflicts);
        if (conflicts) {
          assertThat(comparison.unexaminedAfter(us).flights())
              .as("seed %d, delay %d", seed, us)
              .hasSize(1);
        }
      }
    }
    assertThat(outcomes).hasSize(2);
  }

  @Test
  void flightsOffTheirTimeMeetAtEachPairOfDeclaredAndRealTimes() {
    Set<Integer> counts = new HashSet<>();
    for (long seed = 0; seed < 40; seed++) {
      Chance chance = Chance.of(seed);
      List<ExactVolume> own = randomFlight(chance);
      List<ExactVolume> other = randomFlight(chance);
      Timing ownTiming = Timing.exactly(MINUTE_US * chance.between(-20, 20));
      Timing otherTiming = Timing.exactly(MINUTE_US * chance.between(-20, 20));
      List<List<Timing>> expected = new ArrayList<>();
      for (Timing ours : ownTiming.withDeclared()) {
        for (Timing theirs : otherTiming.withDeclared()) {
          var located =
              FlightDelay.delayed(other, theirs.latestUs()).stream()
                  .map(it -> it.under(MINIMA))
                  .toList();
          if (FlightDelay.delayed(own, ours.latestUs()).stream()
              .anyMatch(it -> located.stream().anyMatch(it.under(MINIMA)::conflictsWith))) {
            expected.add(List.of(ours, theirs));
          }
        }
      }
      FlownFlight flight = flown(0, own, ownTiming);
      FlownFlight sister = flown(2, other, otherTiming);

      for (KnownTraffic.Entry each :
          List.of(
              new KnownTraffic.OtherFlight(SOUTH, other, otherTiming),
              new KnownTraffic.OwnFlight(Source.of("north", sister.ref()), sister))) {
        assertThat(trafficOf(each).findingsOf(flight))
            .as("seed %d", seed)
            .extracting(it -> List.of(it.ownTiming(), it.otherTiming()))
            .isEqualTo(expected);
      }
      assertThat(MeetingTable.EMPTY.updatedTo(List.of(flight, sister)).entriesAt(0))
          .as("seed %d", seed)
          .hasSize(Math.min(1, expected.size()));
      counts.add(expected.size());
    }
    assertThat(counts).contains(0, 1);
  }
}
