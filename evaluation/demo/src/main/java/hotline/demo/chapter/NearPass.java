package hotline.demo.chapter;

import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.api.view.FlightViews;
import hotline.cli.print.QuantityText;
import hotline.demo.stage.DemoFlight;
import hotline.traffic.Loss;
import hotline.traffic.LossSearch;
import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * A pass within the minima between a flight of North and a flight of South.
 *
 * @param conflict the conflict between their notices, as North's node shows it
 */
record NearPass(DemoFlight north, DemoFlight south, Loss loss, FlightViews.Conflict conflict) {
  /** The largest error in a distance that {@link LossSearch#continuous} reports, in millimetres. */
  private static final long DISTANCE_TOLERANCE_MM = 35_000;

  /** Returns the pass of two flights, which an exhaustive search of their tracks finds. */
  static NearPass of(
      DemoFlight north, DemoFlight south, FlightViews.Conflict conflict, Minima minima) {
    List<Loss> losses =
        LossSearch.continuous(List.of(north.track()), List.of(south.track()), minima);
    return new NearPass(north, south, losses.getFirst(), conflict);
  }

  /**
   * Returns whether an independent measurement along the ellipsoid confirms the distance between
   * the tracks.
   */
  boolean isDistanceConfirmed() {
    TrackPoint other = south.amendedTrack().at(loss.closestUs()).orElseThrow();
    long apartMm = toPosition(northPointAtClosest()).distanceMm(toPosition(other));
    long feet = Math.abs((long) northPointAtClosest().heightFt() - other.heightFt());
    return Math.abs(apartMm - loss.horizontalMm()) <= DISTANCE_TOLERANCE_MM
        && Math.abs(feet - Math.abs(loss.verticalFt())) <= 1;
  }

  /** Returns the time of the closest approach. */
  Instant closestApproachTime() {
    return Instant.EPOCH.plus(loss.closestUs(), ChronoUnit.MICROS);
  }

  /** Returns the time at which separation was lost, rounded down to a whole second. */
  Instant lossStartTime() {
    return Instant.EPOCH.plus(loss.fromUs(), ChronoUnit.MICROS).truncatedTo(ChronoUnit.SECONDS);
  }

  /** Returns the end of the reported event, which is the second after the closest approach. */
  Instant eventEndTime() {
    return closestApproachTime().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
  }

  /** Returns the horizontal and vertical distance at the closest approach, as text. */
  String describeDistance() {
    return QuantityText.formatNauticalMiles(loss.horizontalMm())
        + " and "
        + QuantityText.formatFeet(Math.abs(loss.verticalFt()));
  }

  /** Returns the position of North's flight at the closest approach. */
  TrackPoint northPointAtClosest() {
    return northTrack().at(loss.closestUs()).orElseThrow();
  }

  /** Returns {@link #northPointAtClosest} in the form in which a user would type it. */
  String formatPosition() {
    return TypedPosition.write(toPosition(northPointAtClosest()));
  }

  private static Position toPosition(TrackPoint point) {
    return new Position(point.latNanodegrees(), point.lngNanodegrees());
  }

  /** Returns North's amended track. */
  RecordedTrack northTrack() {
    return north.amendedTrack();
  }

  /** Returns the part of a flight's track that had been flown when the event ended. */
  RecordedTrack flownTrackOf(DemoFlight flight) {
    RecordedTrack track = flight.amendedTrack();
    long endUs = ChronoUnit.MICROS.between(Instant.EPOCH, eventEndTime());
    List<TrackPoint> points =
        new ArrayList<>(track.during(track.startUs(), endUs).orElseThrow().points());
    points.add(track.at(endUs).orElseThrow());
    return new RecordedTrack(track.aircraft(), track.callsign(), points);
  }

  String northReference() {
    return conflict.ownReference();
  }

  String southReference() {
    return conflict.otherReference();
  }
}
