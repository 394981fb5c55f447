package hotline.bench.privacy;

import hotline.airspace.TimeInterval;
import hotline.api.view.FlightViews;
import hotline.bench.privacy.PlaneProjection.PlanePoint;
import hotline.flight.GridBlocks;
import hotline.line.terms.TermsDefaults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * An adversary's estimate of where the aircraft of a broad flight is. It draws straight flights at
 * the speeds of airliners, retains those that would have declared the most similar blocks, and
 * averages the ones that are in the air at a given time.
 */
final class BlockEstimate {
  private static final long SQUARE_NANODEGREES = 500_000_000;
  private static final int DRAWN_ROUTES = 4_000;
  private static final int RETAINED_ROUTES = 60;
  private static final int DEPARTURES_PER_ROUTE = 60;
  private static final double SLOWEST_KM_PER_US = 380 * 1.852 / 3.6e9;
  private static final double FASTEST_KM_PER_US = 510 * 1.852 / 3.6e9;
  private static final double SAMPLE_STEP_KM = 4;

  private record Route(PlanePoint from, PlanePoint to, int wrongSquares) {}

  private record Flight(Route route, double startUs, double endUs) {
    PlanePoint positionAt(long timeUs) {
      return route
          .from()
          .plusScaled(
              route.to().minus(route.from()),
              Math.clamp((timeUs - startUs) / (endUs - startUs), 0, 1));
    }
  }

  private record GridCell(long row, long column) {}

  private final PlanePoint origin = PlaneProjection.project(0, 0);
  private final PlanePoint side =
      PlaneProjection.project(SQUARE_NANODEGREES, SQUARE_NANODEGREES).minus(origin);
  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Flight> flights = new ArrayList<>();

  /**
   * Makes the estimate.
   *
   * @param versions the blocks of each version of the flight. Only what they have in common is
   *     used.
   * @param active the time from the flight's activation to its ending
   * @param direction a vector within 90° of the flight's direction, or zero if that is unknown
   */
  BlockEstimate(
      List<List<FlightViews.Volume>> versions, TimeInterval active, PlanePoint direction) {
    Set<GridCell> squares = squaresOf(versions.getLast());
    versions.forEach(each -> squares.retainAll(squaresOf(each)));
    List<GridCell> choices = List.copyOf(squares);
    List<Route> routes =
        Stream.generate(() ->
                routeBetween(randomPointIn(choices), randomPointIn(choices), direction, squares))
            .limit(DRAWN_ROUTES)
            .sorted(Comparator.comparingInt(Route::wrongSquares))
            .limit(RETAINED_ROUTES)
            .toList();
    double bufferUs = (double) TermsDefaults.SEPARATION.bufferTimeUs();
    double periodUs = active.endUs() - active.startUs() - 2 * bufferUs;
    for (Route route : routes) {
      for (int i = 0; i < DEPARTURES_PER_ROUTE; i++) {
        double durationUs =
            route.from().distanceKm(route.to())
                / random.nextDouble(SLOWEST_KM_PER_US, FASTEST_KM_PER_US);
        // Rounding has added less than one step at each end of the period.
        double spareUs = Math.clamp(periodUs - durationUs, 0, 2.0 * GridBlocks.PERIOD_STEP_US);
        double leastUs = Math.max(0, spareUs - GridBlocks.PERIOD_STEP_US);
        double startUs =
            active.startUs() + bufferUs + leastUs + random.nextDouble() * (spareUs - 2 * leastUs);
        flights.add(new Flight(route, startUs, startUs + periodUs - spareUs));
      }
    }
  }

  /** Returns the estimated position, given that the aircraft is in the air. */
  PlanePoint positionAt(long timeUs) {
    List<Flight> airborne =
        flights.stream()
            .filter(each -> each.startUs() <= timeUs && timeUs <= each.endUs())
            .toList();
    List<Flight> candidates = airborne.isEmpty() ? flights : airborne;
    var mean = new PlanePoint(0, 0);
    for (Flight each : candidates) {
      mean = mean.plusScaled(each.positionAt(timeUs), 1.0 / candidates.size());
    }
    return mean;
  }

  private static Set<GridCell> squaresOf(List<FlightViews.Volume> blocks) {
    Set<GridCell> squares = new LinkedHashSet<>();
    for (FlightViews.Volume block : blocks) {
      List<Long> corners =
          block.outlineLatLngNanodegrees().stream().map(each -> each / SQUARE_NANODEGREES).toList();
      int northEast = corners.size() / 2;
      for (long row = corners.get(0); row < corners.get(northEast); row++) {
        for (long column = corners.get(1); column < corners.get(northEast + 1); column++) {
          squares.add(new GridCell(row, column));
        }
      }
    }
    return squares;
  }

  private PlanePoint randomPointIn(List<GridCell> squares) {
    GridCell square = squares.get(random.nextInt(squares.size()));
    return new PlanePoint(
        origin.eastKm() + (square.column() + random.nextDouble()) * side.eastKm(),
        origin.northKm() + (square.row() + random.nextDouble()) * side.northKm());
  }

  private Route routeBetween(
      PlanePoint one, PlanePoint other, PlanePoint direction, Set<GridCell> squares) {
    PlanePoint along = other.minus(one);
    double bufferKm = TermsDefaults.SEPARATION.bufferHorizontalMm() / 1e6;
    int steps = 1 + (int) (one.distanceKm(other) / SAMPLE_STEP_KM);
    Set<GridCell> needed = new HashSet<>();
    for (int i = 0; i <= steps; i++) {
      PlanePoint at = one.plusScaled(along, (double) i / steps).minus(origin);
      for (int corner = 0; corner < 4; corner++) {
        needed.add(
            new GridCell(
                (long) ((at.northKm() + (corner < 2 ? bufferKm : -bufferKm)) / side.northKm()),
                (long) ((at.eastKm() + (corner % 2 == 0 ? bufferKm : -bufferKm)) / side.eastKm())));
      }
    }
    int wrong =
        needed.size()
            + squares.size()
            - 2 * (int) needed.stream().filter(squares::contains).count();
    return along.eastKm() * direction.eastKm() + along.northKm() * direction.northKm() < 0
        ? new Route(other, one, wrong)
        : new Route(one, other, wrong);
  }
}
