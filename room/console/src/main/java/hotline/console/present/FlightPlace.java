package hotline.console.present;

import com.google.common.geometry.S2Cell;
import com.google.common.geometry.S2CellId;
import com.google.common.geometry.S2LatLng;
import com.google.common.geometry.S2Point;
import hotline.api.input.DeclaredPath;
import hotline.api.input.Distances;
import hotline.api.input.PlaceReader;
import hotline.api.view.FlightViews;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** Describes where a flight is from its geometry, for a flight that was not entered by name. */
final class FlightPlace {
  /** The largest radius of the Earth's curvature, so that no distance is understated. */
  private static final double EARTH_RADIUS_MAX_NM = 3_455.6;

  private static final int DISTANCE_STEP_NM = 5;

  private FlightPlace() {}

  /** Describes a route by its first and its last point. */
  static Sentence ofRoute(BiFunction<Long, Long, Sentence> describe, List<Long> latLng) {
    int last = latLng.size() - 2;
    return fromTo(
        describe.apply(latLng.get(0), latLng.get(1)),
        describe.apply(latLng.get(last), latLng.get(last + 1)));
  }

  /** Describes one or more exact volumes. */
  static Sentence ofVolumes(
      BiFunction<Long, Long, Sentence> describe, List<FlightViews.Volume> volumes) {
    List<DeclaredPath.Point> line =
        DeclaredPath.centreLinesOf(volumes).stream().flatMap(List::stream).toList();
    if (!line.isEmpty()) {
      DeclaredPath.Point from = line.getFirst();
      DeclaredPath.Point to = line.getLast();
      return fromTo(
          describe.apply(from.latNanodegrees(), from.lngNanodegrees()),
          describe.apply(to.latNanodegrees(), to.lngNanodegrees()));
    }
    Sentence first = describeCentre(describe, volumes.getFirst());
    if (volumes.size() > 1) {
      Sentence ends = fromTo(first, describeCentre(describe, volumes.getLast()));
      return Sentence.of("flight.where.parts", volumes.size(), ends);
    }
    Long radiusMm = volumes.getFirst().radiusMm();
    return radiusMm == null
        ? Sentence.of("flight.where.area", first)
        : Sentence.of("flight.where.circle", Distances.formatSeparation(radiusMm), first);
  }

  /** Describes coarse cells by a distance that contains them all, and so claims no position. */
  static Sentence ofCells(PageContext page, List<String> tokens) {
    List<S2Cell> cells = tokens.stream().map(S2CellId::fromToken).map(S2Cell::new).toList();
    if (cells.isEmpty()) {
      return Sentence.of("map.somewhere");
    }
    S2LatLng centre = centreOf(cells.stream().map(S2Cell::getCenter).toList());
    PlaceReader.Found landmark =
        page.api()
            .fieldReader()
            .placeReader()
            .nearestLandmark(nanodegrees(centre.latDegrees()), nanodegrees(centre.lngDegrees()));
    S2Point from = toPoint(landmark.latNanodegrees(), landmark.lngNanodegrees());
    double radians =
        cells.stream()
            .mapToDouble(cell -> cell.getMaxDistance(from).toAngle().radians())
            .max()
            .orElseThrow();
    long miles = (long) Math.ceil(radians * EARTH_RADIUS_MAX_NM / DISTANCE_STEP_NM);
    return Sentence.of("flight.where.within", miles * DISTANCE_STEP_NM + " NM", landmark.title());
  }

  private static Sentence fromTo(Sentence from, Sentence to) {
    return from.equals(to) ? from : Sentence.of("flight.where.route", asEnd(from), asEnd(to));
  }

  /** Shortens "over Bern" to "Bern". */
  private static Object asEnd(Sentence place) {
    return place.key().equals("place.over") ? place.values().getFirst() : place;
  }

  private static Sentence describeCentre(
      BiFunction<Long, Long, Sentence> describe, FlightViews.Volume volume) {
    S2LatLng centre = centreOf(volume);
    return describe.apply(nanodegrees(centre.latDegrees()), nanodegrees(centre.lngDegrees()));
  }

  static S2LatLng centreOf(FlightViews.Volume volume) {
    List<Long> corners = volume.outlineLatLngNanodegrees();
    return centreOf(
        IntStream.range(0, corners.size() / 2)
            .mapToObj(i -> toPoint(corners.get(2 * i), corners.get(2 * i + 1)))
            .toList());
  }

  private static S2LatLng centreOf(List<S2Point> points) {
    return new S2LatLng(points.stream().reduce((one, other) -> one.add(other)).orElseThrow());
  }

  static S2Point toPoint(long latNanodegrees, long lngNanodegrees) {
    return S2LatLng.fromDegrees(latNanodegrees / 1e9, lngNanodegrees / 1e9).toPoint();
  }

  static long nanodegrees(double degrees) {
    return Math.round(degrees * 1e9);
  }
}
