package hotline.line.base;

import hotline.airspace.Extent;
import hotline.airspace.TimeInterval;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Field;

/** How extents stand in content: {@code [[cell…], datum, floor, ceiling, startUs, endUs]}. */
public final class ExtentCodec {
  /** The most extents of one notice. */
  public static final int COUNT_MAX = 8;

  /** The most cells of one extent that are read; terms allow fewer. */
  public static final int CELLS_MAX = 128;

  private static final int SIZE = 6;

  public static final Codec<Extent> CODEC = new Codec<>(ExtentCodec::read, ExtentCodec::encode);

  private ExtentCodec() {}

  /** Reads an extent. */
  public static Extent read(Field field) {
    return field.tuple(
        SIZE,
        at ->
            new Extent(
                GeometryCodecs.cells(at.at(0), CELLS_MAX),
                GeometryCodecs.band(at, 1),
                new TimeInterval(
                    at.integer(4, 0, TimeInterval.MAX_US), at.integer(5, 0, TimeInterval.MAX_US))));
  }

  /** The canonical encoding. */
  public static CborArray encode(Extent extent) {
    return CborArray.builder()
        .add(GeometryCodecs.encode(extent.cells()))
        .add(extent.heights().datum().code())
        .add(extent.heights().floor())
        .add(extent.heights().ceiling())
        .add(extent.times().startUs())
        .add(extent.times().endUs())
        .build();
  }
}
