package hotline.cli.demo;

import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.cli.demo.DemoContext.Pair;
import hotline.cli.print.QuantityText;
import hotline.node.api.Views;
import hotline.traffic.Loss;
import hotline.traffic.LossSearch;
import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The closest pass of a flight of North and a flight of South inside the minima: found in the
 * recorded tracks, flown as amended, by looking at every pair, and measured by the minima.
 *
 * @param conflict of their notices, as North's node has it
 */
record NearPass(DemoFlight north, DemoFlight south, Loss loss, Views.Conflict conflict) {
  /** The largest error of {@link LossSearch#continuous}. */
  private static final long TOLERANCE_MM = 35_000;

  /** The closest of all whose notices both stand. */
  static NearPass closest(DemoContext demo) {
    List<DemoFlight> north = List.copyOf(demo.flights(demo.north()).values());
    List<DemoFlight> south = List.copyOf(demo.flights(demo.south()).values());
    Map<Pair, Views.Conflict> conflicts = new HashMap<>();
    for (Views.Conflict each : demo.north().line().conflicts().conflicts(false)) {
      conflicts.put(demo.pair(demo.north(), each), each);
    }
    Minima minima = ConflictsChapter.minima(demo);
    return LossSearch.continuous(
            ConflictsChapter.tracks(north), ConflictsChapter.tracks(south), minima)
        .stream()
        .sorted(Comparator.comparingDouble(loss -> inMinima(loss, minima)))
        .flatMap(loss -> {
          DemoFlight one = north.get(loss.first());
          DemoFlight other = south.get(loss.second());
          Views.Conflict conflict = conflicts.get(new Pair(one.entity(), other.entity()));
          return conflict == null
              ? Stream.<NearPass>empty()
              : Stream.of(new NearPass(one, other, loss, conflict));
        })
        .findFirst()
        .orElseThrow(() -> new DemoException("No two flights come inside the minima."));
  }

  /** How close a pass is, in minima: the larger of the two parts. */
  private static double inMinima(Loss loss, Minima minima) {
    return minima.share((double) loss.horizontalMm(), (double) Math.abs(loss.verticalFt()));
  }

  /** Whether the tracks are so far apart then, measured along the ellipsoid. */
  boolean measuresSo() {
    TrackPoint other = south.asAmended().at(loss.closestUs()).orElseThrow();
    long apartMm = position(place()).distanceMm(position(other));
    long feet = Math.abs((long) place().heightFt() - other.heightFt());
    return Math.abs(apartMm - loss.horizontalMm()) <= TOLERANCE_MM
        && Math.abs(feet - Math.abs(loss.verticalFt())) <= 1;
  }

  /** When they were closest. */
  Instant at() {
    return Instant.EPOCH.plus(loss.closestUs(), ChronoUnit.MICROS);
  }

  /** From when they were inside the minima, in whole seconds. */
  Instant from() {
    return Instant.EPOCH.plus(loss.fromUs(), ChronoUnit.MICROS).truncatedTo(ChronoUnit.SECONDS);
  }

  /** Until when they were inside the minima, in whole seconds. */
  Instant until() {
    return Instant.EPOCH
        .plus(loss.untilUs(), ChronoUnit.MICROS)
        .truncatedTo(ChronoUnit.SECONDS)
        .plusSeconds(1);
  }

  /** How far they were apart then, across and in height. */
  String apart() {
    return QuantityText.nauticalMiles(loss.horizontalMm())
        + " and "
        + QuantityText.feet(Math.abs(loss.verticalFt()));
  }

  /** Where North's flight was then. */
  TrackPoint place() {
    return track().at(loss.closestUs()).orElseThrow();
  }

  /** The same, as a person types it. */
  String placeAsTyped() {
    return TypedPosition.write(position(place()));
  }

  private static Position position(TrackPoint point) {
    return new Position(point.latNanodegrees(), point.lngNanodegrees());
  }

  /** North's track, as flown. */
  RecordedTrack track() {
    return north.asAmended();
  }

  String northReference() {
    return conflict.ownReference();
  }

  String southReference() {
    return conflict.otherReference();
  }
}
