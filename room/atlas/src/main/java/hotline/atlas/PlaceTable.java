package hotline.atlas;

import hotline.airspace.Position;
import hotline.airspace.typed.Landmark;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The towns and airports in {@code places.bin}, sorted by latitude. The file holds the number of
 * rows, all latitudes, and all longitudes, as big-endian integers of four bytes; angles are in 10⁻⁵
 * degree. They are followed by a byte for each row's {@link #elevationFt}, a byte for each row's
 * {@link #labelZoom}, and a line of UTF-8 text with each row's {@link Names}, separated by tabs.
 * Rows are decoded on demand, so loading is quick. Instances are immutable.
 */
final class PlaceTable {
  static final PlaceTable WORLD = new PlaceTable(AtlasFiles.read("places.bin"));

  private static final double UNITS_PER_DEGREE = 1e5;
  private static final long NANODEGREES_PER_UNIT = 10_000;

  private final byte[] file;
  private final int[] latitudes;
  private final int[] longitudes;
  private final int elevationsOffset;
  private final int zoomsOffset;
  private final int[] lineOffsets;

  /** The names and codes of one town or airport. A code that does not apply is empty. */
  record Names(
      String name, String country, String region, String icao, String iata, List<String> others) {
    boolean isAirport() {
      return !code().isEmpty();
    }

    String code() {
      return icao.isEmpty() ? iata : icao;
    }

    /** Returns every name and code by which a user can refer to the place. */
    List<String> all() {
      List<String> all = new ArrayList<>(List.of(name, icao, iata));
      all.addAll(others);
      all.removeIf(String::isEmpty);
      return all;
    }
  }

  private PlaceTable(byte[] file) {
    this.file = file;
    ByteBuffer numbers = ByteBuffer.wrap(file);
    int size = numbers.getInt();
    latitudes = new int[size];
    longitudes = new int[size];
    numbers.asIntBuffer().get(latitudes).get(longitudes);
    elevationsOffset = Integer.BYTES * (1 + 2 * size);
    zoomsOffset = elevationsOffset + size;
    lineOffsets = new int[size + 1];
    lineOffsets[0] = zoomsOffset + size;
    int row = 0;
    for (int i = lineOffsets[0]; i < file.length; i++) {
      if (file[i] == '\n') {
        lineOffsets[++row] = i + 1;
      }
    }
  }

  int size() {
    return latitudes.length;
  }

  /** Returns the indexes of the places in a range of latitudes, excluding its northern limit. */
  IntStream rowsBetween(double southDegrees, double northDegrees) {
    return IntStream.range(firstRowFrom(southDegrees), firstRowFrom(northDegrees));
  }

  private int firstRowFrom(double degrees) {
    int low = 0;
    int high = size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (latDegrees(middle) < degrees) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  double latDegrees(int row) {
    return latitudes[row] / UNITS_PER_DEGREE;
  }

  double lngDegrees(int row) {
    return longitudes[row] / UNITS_PER_DEGREE;
  }

  Position position(int row) {
    return new Position(
        latitudes[row] * NANODEGREES_PER_UNIT, longitudes[row] * NANODEGREES_PER_UNIT);
  }

  /** Returns the first zoom level at which the map labels the place; lower is more prominent. */
  int labelZoom(int row) {
    return file[zoomsOffset + row];
  }

  /** Returns an airport's elevation, which is stored in whole hundreds of feet above -2,000 ft. */
  int elevationFt(int row) {
    return 100 * Byte.toUnsignedInt(file[elevationsOffset + row]) - 2_000;
  }

  Names names(int row) {
    int length = lineOffsets[row + 1] - lineOffsets[row] - 1;
    List<String> fields =
        List.of(new String(file, lineOffsets[row], length, StandardCharsets.UTF_8).split("\t", -1));
    return new Names(
        fields.get(0),
        fields.get(1),
        fields.get(2),
        fields.get(3),
        fields.get(4),
        fields.subList(5, fields.size()));
  }

  Landmark landmark(int row) {
    Names names = names(row);
    return new Landmark(names.name(), names.code(), names.region(), names.country(), position(row));
  }
}
