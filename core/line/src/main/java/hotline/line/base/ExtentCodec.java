package hotline.line.base;

import hotline.airspace.Extent;
import hotline.airspace.TimeInterval;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Field;

/** Encodes and decodes extents as {@code [[cell…], datum, floor, ceiling, startUs, endUs]}. */
public final class ExtentCodec {
  /** The maximum number of extents in one notice. */
  public static final int EXTENTS_PER_NOTICE_MAX = 8;

  /**
   * The maximum number of grid cells in one extent that the decoder accepts. The terms of a line
   * set a lower limit.
   */
  public static final int CELLS_PER_EXTENT_MAX = 128;

  private static final int ENCODED_FIELD_COUNT = 6;

  public static final Codec<Extent> CODEC = new Codec<>(ExtentCodec::read, ExtentCodec::encode);

  private ExtentCodec() {}

  /** Decodes an extent from a CBOR field. */
  public static Extent read(Field field) {
    return field.tuple(
        ENCODED_FIELD_COUNT,
        fields ->
            new Extent(
                GeometryCodecs.readCells(fields.at(0), CELLS_PER_EXTENT_MAX),
                GeometryCodecs.readHeightBand(fields, 1),
                new TimeInterval(
                    fields.integer(4, 0, TimeInterval.MAX_US),
                    fields.integer(5, 0, TimeInterval.MAX_US))));
  }

  /** Returns the canonical encoding of an extent. */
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
