package hotline.flight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.terms.TermsDefaults;
import hotline.planner.Displacement;
import hotline.testkit.Chance;
import hotline.testkit.Suite;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the blocks of broad flights against points that are sampled from their routes. */
class GridBlocksTest {
  private static final long MINUTE_US = 60_000_000;
  private static final long KM_MM = 1_000_000;

  @Test
  void blocksContainEveryPointOfTheRouteAndNoSquareFarFromIt() {
    Suite.selectSeeds(120, 600)
        .forEach(seed -> {
          List<ExactVolume> route = randomRoute(Chance.of(seed));
          List<ExactVolume> blocks = FlightAirspace.broad(route).declared();
          for (ExactVolume part : route) {
            var circle = (Circle) part.volume().footprint();
            for (int bearing = 0; bearing < 360_000; bearing += 15_000) {
              var point =
                  new Circle(circle.centre().toward(bearing, circle.radiusMm() - 2_000), 1_000);
              assertThat(blocks)
                  .as("seed %d", seed)
                  .anyMatch(each ->
                      each.volume().footprint().intersects(point)
                          && each.volume().heights().holds(part.volume().heights(), 0)
                          && each.volume().times().startUs() <= part.volume().times().startUs()
                          && each.volume().times().endUs() >= part.volume().times().endUs());
            }
          }
          assertThat(blocks)
              .as("seed %d", seed)
              .flatMap(each -> Square.ofRectangle(each.volume().footprint()))
              .doesNotHaveDuplicates()
              .allMatch(square ->
                  route.stream()
                      .anyMatch(each -> each.volume().footprint().intersects(square.interior())));
          assertThat(FlightAirspace.broad(route.reversed()).declared()).isEqualTo(blocks);
          assertThat(FlightAirspace.broad(blocks).declared())
              .as("blocks need no larger blocks")
              .isEqualTo(blocks);
          assertThat(GridBlocks.mayBeWithin(Extents.enclosing(blocks, TermsDefaults.GRANULARITY)))
              .as("seed %d", seed)
              .isTrue();
        });
  }

  @Test
  void blocksHaveOneRoundedPeriodAndBand() {
    List<ExactVolume> blocks =
        FlightAirspace.broad(
                List.of(circle(47.25, 8.25, 10_100, 16), circle(46.75, 7.75, 12_300, 29)))
            .declared();

    assertThat(GridBlocks.designatorsOf(blocks)).containsExactly("376MK", "377ML");
    assertThat(blocks)
        .map(each -> each.volume().times())
        .containsOnly(new TimeInterval(15 * MINUTE_US, 45 * MINUTE_US));
    assertThat(blocks)
        .map(each -> each.volume().heights())
        .containsOnly(new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 13_000));
  }

  @Test
  void designatorsBeginAndEndAsInTheStandard() {
    assertThat(Square.at(Position.ofDegrees(-89.9, -179.9)).designator()).isEqualTo("001AA");
    assertThat(Square.at(Position.ofDegrees(89.9, 179.9)).designator()).isEqualTo("720QZ");
  }

  @Test
  void amendmentAfterAMoveKeepsThePeriodThatHasBeenDisclosed() {
    FlightAirspace moved =
        FlightAirspace.broad(List.of(circle(47.25, 8.25, 10_100, 16)))
            .moved(new Displacement(0, 4 * MINUTE_US))
            .orElseThrow();

    assertThat(
            moved.amendedBroadly(FlownRoute.of(List.of(circle(47.3, 8.3, 10_100, 28)))).declared())
        .isEqualTo(moved.declared());
  }

  @Test
  void routeOutsideItsBlocksAndFlightOverAPoleAreRefused() {
    List<ExactVolume> blocks =
        FlightAirspace.broad(List.of(circle(47.25, 8.25, 10_100, 16))).declared();

    Stream.of(
            circle(47.49, 8.25, 10_100, 16),
            circle(47.25, 8.25, 10_300, 16),
            circle(47.25, 8.25, 10_100, 28))
        .forEach(route ->
            assertThatThrownBy(() -> FlightAirspace.broad(blocks, List.of(route)))
                .isInstanceOf(BadInput.class));
    assertThatThrownBy(() -> FlightAirspace.broad(List.of(circle(89, 0, 10_000, 0))))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("88°");
  }

  /** Returns a chain of circles. One in four begins beside the antimeridian. */
  private static List<ExactVolume> randomRoute(Chance chance) {
    Position at =
        Position.ofDegrees(
            160 * chance.fraction() - 80, chance.oneIn(4) ? 179.9 : 358 * chance.fraction() - 179);
    List<ExactVolume> route = new ArrayList<>();
    for (long left = chance.between(1, 6); left > 0; left--) {
      route.add(
          volume(
              new Circle(at, chance.between(1, 60) * KM_MM),
              chance.between(0, 40_000),
              chance.between(0, 200)));
      at = at.toward(chance.between(0, 359_999), chance.between(1, 60) * KM_MM);
    }
    return route;
  }

  private static ExactVolume circle(double lat, double lng, long floorFt, long startMinute) {
    return volume(new Circle(Position.ofDegrees(lat, lng), 5 * KM_MM), floorFt, startMinute);
  }

  private static ExactVolume volume(Circle circle, long floorFt, long startMinute) {
    return new ExactVolume(
        new Volume(
            circle,
            new HeightBand(Datum.STANDARD_PRESSURE, floorFt, floorFt + 300),
            new TimeInterval(startMinute * MINUTE_US, (startMinute + 3) * MINUTE_US)),
        null);
  }
}
