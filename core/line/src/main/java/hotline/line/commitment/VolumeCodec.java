package hotline.line.commitment;

import hotline.airspace.Circle;
import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.base.GeometryCodecs;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import hotline.record.cbor.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Encodes and decodes an exact volume (spec/format.md §7). The encoding is canonical, and decoding
 * never throws an exception for untrusted bytes. The error messages appear in the reports of
 * bundles, so they must not change.
 */
public final class VolumeCodec {
  /**
   * The maximum size of an encoded volume, in bytes. It allows for 128 vertices and 32 path points,
   * with the longest encoding of every number.
   */
  public static final int BYTES_MAX = 4_096;

  private static final long NO_LOWER_BOUND = Long.MIN_VALUE;
  private static final long NO_UPPER_BOUND = Long.MAX_VALUE;
  private static final int CIRCLE_TYPE_CODE = 0;
  private static final int OUTLINE_TYPE_CODE = 1;

  private VolumeCodec() {}

  /** Returns the canonical encoding of a volume. */
  public static byte[] encode(ExactVolume exact) {
    Volume volume = exact.volume();
    return CborArray.builder()
        .add(encode(volume.footprint()))
        .add(GeometryCodecs.encode(volume.heights()))
        .add(
            CborArray.of(
                CborValue.of(volume.times().startUs()), CborValue.of(volume.times().endUs())))
        .addOrNull(
            Optional.ofNullable(exact.path()),
            path -> CborArray.of(path.points(), VolumeCodec::encode))
        .build()
        .encode();
  }

  /** Decodes a volume from untrusted bytes. */
  public static Decoded<ExactVolume> decode(byte[] bytes) {
    return CborReader.read(bytes, BYTES_MAX)
        .then(value -> Field.decode(value, field -> field.tuple(4, VolumeCodec::read)));
  }

  private static CborValue encode(Footprint footprint) {
    return switch (footprint) {
      case Circle(Position centre, long radiusMm) ->
          CborArray.of(
              CborValue.of(CIRCLE_TYPE_CODE),
              CborValue.of(centre.latNanodegrees()),
              CborValue.of(centre.lngNanodegrees()),
              CborValue.of(radiusMm));
      case Outline outline -> {
        CborArray.Builder vertices = CborArray.builder();
        for (Position vertex : outline.vertices()) {
          vertices.add(vertex.latNanodegrees()).add(vertex.lngNanodegrees());
        }
        yield CborArray.of(CborValue.of(OUTLINE_TYPE_CODE), vertices.build());
      }
    };
  }

  private static CborValue encode(PathPoint point) {
    return CborArray.of(
        CborValue.of(point.timeUs()),
        CborValue.of(point.position().latNanodegrees()),
        CborValue.of(point.position().lngNanodegrees()),
        CborValue.of(point.height()));
  }

  private static ExactVolume read(Fields fields) {
    HeightBand heights = GeometryCodecs.readHeightBand(fields.at(1));
    TimeInterval times =
        fields.tuple(
            2,
            2,
            span ->
                new TimeInterval(
                    span.integer(0, 0, TimeInterval.MAX_US),
                    span.integer(1, 0, TimeInterval.MAX_US)));
    Optional<List<PathPoint>> path =
        fields.nullable(
            3, field -> field.list(2, ExactVolume.PATH_POINTS_MAX, VolumeCodec::readPathPoint));
    return new ExactVolume(
        new Volume(readFootprint(fields.at(0)), heights, times),
        path.map(points -> new FlightPath(points, heights.datum())).orElse(null));
  }

  private static Footprint readFootprint(Field field) {
    boolean isCircle = field.value() instanceof CborArray array && array.size() == 4;
    return isCircle
        ? field.tuple(
            4,
            fields -> {
              fields.integer(0, CIRCLE_TYPE_CODE, CIRCLE_TYPE_CODE);
              return new Circle(
                  readPosition(fields, 1), fields.integer(3, 1, Circle.RADIUS_MAX_MM));
            })
        : field.tuple(
            2,
            fields -> {
              fields.integer(0, OUTLINE_TYPE_CODE, OUTLINE_TYPE_CODE);
              return new Outline(readVertices(fields.at(1)));
            });
  }

  private static List<Position> readVertices(Field field) {
    List<Long> numbers =
        field.list(
            6, 2 * Outline.VERTICES_MAX, number -> number.integer(NO_LOWER_BOUND, NO_UPPER_BOUND));
    field.require(numbers.size() % 2 == 0, "a latitude and a longitude of each vertex");
    List<Position> vertices = new ArrayList<>(numbers.size() / 2);
    for (int i = 0; i < numbers.size(); i += 2) {
      vertices.add(GeometryCodecs.requireCanonicalPosition(numbers.get(i), numbers.get(i + 1)));
    }
    return vertices;
  }

  private static PathPoint readPathPoint(Field field) {
    return field.tuple(
        4,
        fields ->
            new PathPoint(
                fields.integer(0, 0, TimeInterval.MAX_US),
                readPosition(fields, 1),
                fields.integer(3, NO_LOWER_BOUND, NO_UPPER_BOUND)));
  }

  private static Position readPosition(Fields fields, int latitudeIndex) {
    return GeometryCodecs.requireCanonicalPosition(
        fields.integer(latitudeIndex, NO_LOWER_BOUND, NO_UPPER_BOUND),
        fields.integer(latitudeIndex + 1L, NO_LOWER_BOUND, NO_UPPER_BOUND));
  }
}
