package hotline.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Position;
import hotline.flight.SortieBuilder.Level;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.TermsDefaults;
import hotline.planner.Displacement;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that flights whose flight levels are exactly the vertical minimum apart are clear. */
class AdjacentLevelsTest {
  private static final long NM = 1_852_000;
  private static final long MINUTE_US = 60_000_000;
  private static final Position BASE = Position.ofDegrees(46.84, 6.91);
  private static final Position TURN = BASE.toward(90_000, 60 * NM);
  private static final AgreedMinima MINIMA = TermsDefaults.SEPARATION.minimaWith(List.of());

  /** The ways in which a flight can have a flight level as its highest. */
  enum Kind {
    PATH,
    LEG,
    STAY,
    TURN_BLOCK,
    CLIMB,
    DESCENT,
    BROAD_LEG,
    BROAD_CLIMB,
    MOVED,
    BROAD_MOVED,
    MOVED_IN_FLIGHT
  }

  private static FlightAirspace at(Kind kind, int level) {
    Level top = Level.of("FL" + level);
    Level lower = Level.of("FL" + (level - 30));
    SortieBuilder flight =
        SortiePlanningTest.builder(
            BASE, 0, kind == Kind.PATH ? Tolerances.NONE : Tolerances.DEFAULT);
    var up = new Displacement(2_000, 0);
    return switch (kind) {
      case PATH, LEG -> exact(flight.flyTo(0, TURN, top, 300));
      case STAY -> exact(flight.stay(0, 20 * MINUTE_US, 10 * NM, top));
      case TURN_BLOCK -> exact(flight.flyTo(0, TURN, top, 600).flyTo(1, BASE, top, 600));
      case CLIMB -> exact(flight.flyTo(0, TURN, lower, 300).flyTo(1, BASE, top, 300));
      case DESCENT -> exact(flight.flyTo(0, TURN, top, 300).flyTo(1, BASE, lower, 300));
      case BROAD_LEG -> FlightAirspace.broad(at(Kind.LEG, level).flown());
      case BROAD_CLIMB -> FlightAirspace.broad(at(Kind.CLIMB, level).flown());
      case MOVED -> at(Kind.CLIMB, level - 20).moved(up).orElseThrow();
      case BROAD_MOVED -> at(Kind.BROAD_CLIMB, level - 20).moved(up).orElseThrow();
      case MOVED_IN_FLIGHT -> {
        FlightAirspace leg = at(Kind.LEG, level - 20);
        long nowUs = Objects.requireNonNull(leg.flown().sortie()).startUs() + MINUTE_US;
        yield leg.movedInFlight(up, nowUs, nowUs).orElseThrow();
      }
    };
  }

  private static FlightAirspace exact(SortieBuilder flight) {
    return FlightAirspace.exact(FlownRoute.of(flight.build("")));
  }

  private static boolean conflict(List<ExactVolume> one, List<ExactVolume> other) {
    return one.stream()
        .anyMatch(
            a -> other.stream().anyMatch(b -> a.under(MINIMA).conflictsWith(b.under(MINIMA))));
  }

  /** FL410 is the highest level at which the minimum is 1,000 ft. */
  @ParameterizedTest
  @EnumSource(Kind.class)
  void theNextLevelIsClearAndAnythingCloserIsNot(Kind kind) {
    for (int level : new int[] {200, 400}) {
      List<ExactVolume> below = at(kind, level).declared();
      for (Kind above : List.of(Kind.PATH, Kind.LEG, Kind.BROAD_LEG)) {
        assertThat(conflict(below, at(above, level + 10).declared())).as(above.name()).isFalse();
        assertThat(conflict(below, at(above, level + 9).declared())).as(above.name()).isTrue();
      }
    }
  }
}
