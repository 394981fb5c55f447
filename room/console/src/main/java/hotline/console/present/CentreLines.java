package hotline.console.present;

import hotline.api.input.DeclaredPath;
import hotline.api.input.DeclaredPath.Point;
import hotline.api.view.FlightViews.Volume;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the centre line of each volume of a flight, for display only.
 *
 * <p>A route with a width is a chain of blocks without paths. Each block is a straight piece with a
 * buffer, so its outline gives the ends of the piece. Consecutive pieces share an end, and their
 * periods overlap by the same margin on either side of its planned time. The volumes that another
 * party has disclosed can therefore be read in the same way as this party's.
 */
public final class CentreLines {
  /** The number of corners of a straight piece with a buffer, half of which surround each end. */
  private static final int CORNERS = 16;

  private static final double HALF_STEP_RADIANS = Math.PI / CORNERS;

  /** How far an end lies behind the chord of its corners, relative to their height above it. */
  private static final double SETBACK =
      Math.sin(HALF_STEP_RADIANS) / (Math.cos(HALF_STEP_RADIANS) - Math.sin(HALF_STEP_RADIANS));

  /** The distance within which two ends are the same, in degrees of latitude: about 200 m. */
  private static final double SAME_PLACE_DEGREES = 0.002;

  private CentreLines() {}

  /**
   * Returns a line for each volume: its path, or the two ends of a piece of a corridor at the floor
   * of its band. The line is empty for an area, and for a piece that joins no other.
   */
  public static List<List<Point>> of(List<Volume> volumes) {
    List<@Nullable Piece> pieces = new ArrayList<>();
    Piece previous = null;
    for (Volume volume : volumes) {
      Piece piece = volume.path() == null ? Piece.of(volume) : null;
      pieces.add(piece);
      if (piece != null && previous != null) {
        previous.join(piece);
      }
      previous = piece == null ? previous : piece;
    }
    return IntStream.range(0, volumes.size())
        .mapToObj(i -> {
          Piece piece = pieces.get(i);
          return piece == null ? DeclaredPath.of(volumes.get(i)) : piece.line();
        })
        .toList();
  }

  /** A position in degrees. A piece is short enough to be treated as flat. */
  private record Place(double lat, double lng) {
    Place toward(Place other, double share) {
      return new Place(lat + share * (other.lat - lat), lng + share * eastTo(other));
    }

    double distanceTo(Place other) {
      double north = other.lat - lat;
      double east = eastTo(other) * Math.cos(Math.toRadians(lat));
      return Math.sqrt(north * north + east * east);
    }

    private double eastTo(Place other) {
      return wrap(other.lng - lng);
    }

    static double wrap(double degrees) {
      return degrees - 360 * Math.rint(degrees / 360);
    }
  }

  /** A piece of a corridor. Its direction and times are known once it has joined another. */
  private static final class Piece {
    private final Volume volume;
    private Place from;
    private Place to;
    private @Nullable Instant entry;
    private @Nullable Instant exit;

    private Piece(Volume volume, Place from, Place to) {
      this.volume = volume;
      this.from = from;
      this.to = to;
    }

    static @Nullable Piece of(Volume volume) {
      List<Long> latLng = volume.outlineLatLngNanodegrees();
      if (latLng.size() != 2 * CORNERS) {
        return null;
      }
      List<Place> corners =
          IntStream.range(0, 2 * CORNERS)
              .map(i -> 2 * (i % CORNERS))
              .mapToObj(i -> new Place(latLng.get(i) / 1e9, latLng.get(i + 1) / 1e9))
              .toList();
      int longSide =
          IntStream.range(0, CORNERS / 2)
              .boxed()
              .max(Comparator.comparingDouble(i -> corners.get(i).distanceTo(corners.get(i + 1))))
              .orElseThrow();
      return new Piece(
          volume, endOf(corners, longSide + 1), endOf(corners, longSide + 1 + CORNERS / 2));
    }

    /** Returns the centre of the half circle that begins at a corner. */
    private static Place endOf(List<Place> corners, int first) {
      Place chord = corners.get(first).toward(corners.get(first + CORNERS / 2 - 1), 0.5);
      Place tip =
          corners.get(first + CORNERS / 4 - 1).toward(corners.get(first + CORNERS / 4), 0.5);
      return chord.toward(tip, -SETBACK);
    }

    /** Orients both pieces and gives them a common time, if the next one continues this one. */
    void join(Piece next) {
      if (!next.volume.start().isAfter(volume.start())
          || next.volume.start().isAfter(volume.end())) {
        return;
      }
      if (entry == null && next.gapTo(from) < next.gapTo(to)) {
        reverse();
      }
      if (next.gapTo(to) > SAME_PLACE_DEGREES) {
        return;
      }
      if (to.distanceTo(next.to) < to.distanceTo(next.from)) {
        next.reverse();
      }
      next.from = to;
      exit = volume.end().minus(Duration.between(next.volume.start(), volume.end()).dividedBy(2));
      next.entry = exit;
    }

    private double gapTo(Place place) {
      return Math.min(place.distanceTo(from), place.distanceTo(to));
    }

    private void reverse() {
      Place first = from;
      from = to;
      to = first;
    }

    /** Returns the line. An end that joins no piece is given the margin of the other end. */
    List<Point> line() {
      Instant start = entry;
      Instant end = exit;
      if (start == null && end != null) {
        start = volume.start().plus(Duration.between(end, volume.end()));
      } else if (start != null && end == null) {
        end = volume.end().minus(Duration.between(volume.start(), start));
      }
      return start == null || end == null || !end.isAfter(start)
          ? List.of()
          : List.of(pointAt(from, start), pointAt(to, end));
    }

    private Point pointAt(Place place, Instant at) {
      return new Point(
          at,
          FlightPlace.nanodegrees(Math.clamp(place.lat, -90, 90)),
          FlightPlace.nanodegrees(Place.wrap(place.lng)),
          volume.band().toFeet(volume.band().floor()));
    }
  }
}
