package hotline.flight;

import static hotline.line.terms.TermsDefaults.SEPARATION;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Position;
import hotline.flight.SortieBuilder.Level;
import hotline.line.base.EntityId;
import hotline.testkit.Chance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MeetingTableTest {
  private static final AgreedMinima MINIMA = SEPARATION.minimaWith(List.of());

  /** Returns a flight of a few miles, so that many pairs are close to the horizontal minimum. */
  private static FlownFlight shortFlight(int number, double lng, Chance chance) {
    double lat = 0.6 * chance.fraction();
    double east = lng + 0.6 * chance.fraction();
    var route =
        SortiePlanningTest.builder(Position.ofDegrees(lat, east > 180 ? east - 360 : east), 100)
            .flyTo(
                1,
                Position.ofDegrees(lat + 0.03, east > 180 ? east - 360 : east),
                Level.of("FL200"),
                60)
            .build("")
            .volumes();
    return new FlownFlight(
        TakeOffCheckTest.refOf(number),
        FlightAirspace.exact(route),
        Timing.DECLARED,
        FlownFlight.Company.NONE,
        MINIMA);
  }

  @Test
  void skipsDistantPairsAndStillFindsEveryMeeting() {
    for (double lng : List.of(8.0, 179.7)) {
      Chance chance = Chance.of(1);
      List<FlownFlight> flights = new ArrayList<>();
      Set<Set<EntityId>> expected = new HashSet<>();
      int skipped = 0;
      for (int i = 0; i < 40; i++) {
        FlownFlight next = shortFlight(i, lng, chance);
        for (FlownFlight other : flights) {
          skipped += next.reach().touches(other.reach()) ? 0 : 1;
          if (!KnownTraffic.meetingsOf(next, other).isEmpty()) {
            expected.add(Set.of(next.id(), other.id()));
          }
        }
        flights.add(next);
      }

      MeetingTable table = MeetingTable.EMPTY.updatedTo(flights.subList(0, 20)).updatedTo(flights);

      assertThat(expected).isNotEmpty();
      assertThat(skipped).isPositive();
      assertThat(table.entriesAt(0))
          .extracting(each -> Set.of(each.first(), each.second()))
          .containsExactlyInAnyOrderElementsOf(expected);
    }
  }
}
