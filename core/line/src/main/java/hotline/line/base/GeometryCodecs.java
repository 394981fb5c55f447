package hotline.line.base;

import hotline.airspace.Cells;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Field;
import hotline.record.cbor.Fields;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Encodes and decodes positions, height bands and cells (spec/format.md §1 and §5). */
public final class GeometryCodecs {
  private static final int ENCODED_POSITION_FIELD_COUNT = 2;
  private static final int ENCODED_BAND_FIELD_COUNT = 3;

  /** Encodes a position as {@code [lat, lng]}. */
  public static final Codec<Position> POSITION =
      new Codec<>(GeometryCodecs::readPosition, GeometryCodecs::encode);

  /** Encodes a height band as {@code [datum, floor, ceiling]}. */
  public static final Codec<HeightBand> BAND =
      new Codec<>(GeometryCodecs::readHeightBand, GeometryCodecs::encode);

  private GeometryCodecs() {}

  /**
   * Reads a position that is encoded as {@code [lat, lng]} in nanodegrees. Coordinates that are not
   * in canonical form are rejected.
   */
  public static Position readPosition(Field field) {
    return field.tuple(
        ENCODED_POSITION_FIELD_COUNT,
        fields -> {
          long lat = fields.integer(0, -Position.LAT_MAX_NANODEGREES, Position.LAT_MAX_NANODEGREES);
          long lng = fields.integer(1, -Position.LNG_MAX_NANODEGREES, Position.LNG_MAX_NANODEGREES);
          return requireCanonicalPosition(lat, lng);
        });
  }

  /**
   * Returns the position with the given coordinates in nanodegrees. Throws if it is out of range or
   * not in its canonical form.
   */
  public static Position requireCanonicalPosition(long lat, long lng) {
    throwIfInvalid(Position.check(lat, lng));
    return new Position(lat, lng);
  }

  /** Encodes a position as {@code [lat, lng]}. */
  public static CborArray encode(Position position) {
    return CborArray.builder()
        .add(position.latNanodegrees())
        .add(position.lngNanodegrees())
        .build();
  }

  /** Reads a height band that is encoded as {@code [datum, floor, ceiling]}. */
  public static HeightBand readHeightBand(Field field) {
    return field.tuple(ENCODED_BAND_FIELD_COUNT, fields -> readHeightBand(fields, 0));
  }

  /**
   * Reads a datum, a floor and a ceiling from three consecutive fields, starting at {@code
   * firstIndex}.
   */
  public static HeightBand readHeightBand(Fields fields, int firstIndex) {
    Datum datum = readDatum(fields.at(firstIndex));
    return new HeightBand(
        datum,
        fields.integer(firstIndex + 1, datum.least(), datum.most()),
        fields.integer(firstIndex + 2, datum.least(), datum.most()));
  }

  /** Encodes a height band as {@code [datum, floor, ceiling]}. */
  public static CborArray encode(HeightBand band) {
    return CborArray.builder()
        .add(band.datum().code())
        .add(band.floor())
        .add(band.ceiling())
        .build();
  }

  /**
   * Reads an array of cell ids. Each id has 8 bytes, the ids must be in ascending order, and no
   * cell may lie inside another.
   */
  public static Cells readCells(Field field, int countMax) {
    List<Long> ids =
        field.list(1, countMax, each -> ByteBuffer.wrap(each.bytes(Long.BYTES)).getLong());
    long[] raw = ids.stream().mapToLong(Long::longValue).toArray();
    throwIfInvalid(Cells.check(raw, Cells.LEVEL_MAX, countMax));
    return Cells.of(raw);
  }

  /** Encodes a set of grid cells as an array of 8-byte cell ids. */
  public static CborArray encode(Cells cells) {
    CborArray.Builder array = CborArray.builder();
    for (int i = 0; i < cells.count(); i++) {
      array.add(CborValue.of(ByteBuffer.allocate(Long.BYTES).putLong(cells.id(i)).array()));
    }
    return array.build();
  }

  /** Reads a height datum from its numeric code. */
  public static Datum readDatum(Field field) {
    Datum[] all = Datum.values();
    return all[field.small(0, all.length - 1)];
  }

  private static void throwIfInvalid(Optional<String> fault) {
    if (fault.isPresent()) {
      throw new IllegalArgumentException(fault.get());
    }
  }

  /** Returns a codec for 1 to {@code countMax} cells. */
  public static Codec<Cells> cellsCodec(int countMax) {
    return new Codec<>(
        field -> readCells(field, countMax), GeometryCodecs::encode, " 1.." + countMax + "×");
  }
}
