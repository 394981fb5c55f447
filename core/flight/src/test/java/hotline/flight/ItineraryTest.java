package hotline.flight;

import static hotline.line.terms.TermsDefaults.SEPARATION;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.flight.Itinerary.Progress;
import hotline.flight.SortieBuilder.Level;
import hotline.planner.Displacement;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Follows a sortie that flies 40 NM east at 240 kt, stays for 20 minutes, and returns. */
class ItineraryTest {
  private static final long MINUTE_US = 60_000_000;
  private static final long NM = 1_852_000;
  private static final Position BASE = Position.ofDegrees(0, 7);
  private static final FlownRoute ROUTE = sortie(20);

  private @Nullable Progress last;

  private static FlownRoute sortie(long stayMinutes) {
    return FlownRoute.of(
        SortiePlanningTest.builder(BASE, 0)
            .ground(0, 0, null)
            .flyTo(1, BASE.toward(90_000, 40 * NM), Level.of("FL090"), 240)
            .stay(2, stayMinutes * MINUTE_US, 8 * NM, Level.of("FL090"))
            .flyTo(3, BASE, new Level("FL060", "FL080"), 240)
            .ground(3, 0, null)
            .build(""));
  }

  /** Returns the delay in minutes after the aircraft has been seen. */
  private long see(long eastNm, int degrees, long minute) {
    var fix =
        new Itinerary.Fix(
            BASE.toward(90_000, eastNm * NM),
            1_000 * degrees,
            ROUTE.startUs() + minute * MINUTE_US);
    last = Itinerary.of(ROUTE).measure(fix, last, SEPARATION).orElseThrow();
    return Math.round((double) last.delayUs() / MINUTE_US);
  }

  @Test
  void delayIsKeptInAStayWhateverTheDirectionAndMeasuredAfreshAfterIt() {
    assertThat(see(20, 90, 9)).isEqualTo(4);
    assertThat(see(36, 270, 18)).isEqualTo(4);
    assertThat(see(36, 90, 25)).isEqualTo(4);
    assertThat(see(20, 270, 32)).as("the stay was cut short").isEqualTo(-3);
  }

  @Test
  void delayGrowsOnceTheAircraftShouldHaveLeftTheCircle() {
    assertThat(see(20, 90, 9)).isEqualTo(4);
    assertThat(see(44, 0, 36)).isEqualTo(4);
    assertThat(see(44, 0, 41)).isEqualTo(9);
    assertThat(last).matches(each -> Math.abs(each.overstayUs() - 5 * MINUTE_US) < 1_000_000);
  }

  @Test
  void longerStayHasTheVolumesOfASortieThatWasEnteredWithIt() {
    assertThat(FlightAirspace.exact(ROUTE).withLongerStay(1, 15 * MINUTE_US))
        .contains(FlightAirspace.exact(sortie(35)));
    assertThat(FlightAirspace.exact(ROUTE).withLongerStay(2, MINUTE_US)).isEmpty();
    assertThat(FlightAirspace.broad(ROUTE).withLongerStay(1, 15 * MINUTE_US).orElseThrow())
        .isEqualTo(FlightAirspace.broad(sortie(35)));
  }

  @Test
  void movesOfABroadSortieDeclareTheSameWhateverItsLocalShift() {
    FlightAirspace planned = FlightAirspace.broad(ROUTE);
    var up = new Displacement(1_000, 0);
    for (long minutes = -2; minutes <= 3; minutes++) {
      assertThat(planned.shiftedLocally(minutes * MINUTE_US).moved(up).orElseThrow().planned())
          .isEqualTo(planned.moved(up).orElseThrow());
    }
  }
}
