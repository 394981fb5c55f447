package hotline.atlas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.awt.geom.Path2D;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LakesTest {
  private static final int ZOOM = 6;
  private static final int EXTENT = 4096;

  // The field numbers and commands of the Mapbox Vector Tile format.
  private static final int TILE_LAYER = 3;
  private static final int LAYER_NAME = 1;
  private static final int LAYER_FEATURE = 2;
  private static final int FEATURE_GEOMETRY = 4;
  private static final int MOVE_TO = 1;
  private static final int CLOSE_PATH = 7;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "Lake Geneva and Lausanne, 46.45, 6.55, 46.54, 6.63",
    "Lake Neuchâtel and Payerne, 46.90, 6.85, 46.82, 6.94",
    "Lake Zurich and Uster, 47.245, 8.66, 47.35, 8.72",
    "Lake Lucerne and Stans, 47.015, 8.39, 46.95, 8.36",
    "Lake Naivasha and Naivasha, -0.77, 36.35, -0.72, 36.44",
    "Lake Chilwa and Zomba, -15.30, 35.70, -15.39, 35.32",
    "Lake Inawashiro and Aizuwakamatsu, 37.48, 140.09, 37.49, 139.93",
    "Lake Mendota and Middleton, 43.105, -89.42, 43.10, -89.51",
    "Lake Villarrica and Villarrica, -39.25, -72.09, -39.29, -72.24",
    "Lake Rotorua and Rotorua, -38.07, 176.27, -38.15, 176.24",
  })
  void lakeIsWaterAndNearbyTownIsLand(
      String names, double lakeLat, double lakeLng, double townLat, double townLng) {
    assertThat(isWater(lakeLat, lakeLng)).as("the lake of %s", names).isTrue();
    assertThat(isWater(townLat, townLng)).as("the town of %s", names).isFalse();
  }

  private static boolean isWater(double latDegrees, double lngDegrees) {
    double mercator = Math.log(Math.tan(Math.toRadians(45 + latDegrees / 2)));
    double x = (0.5 + lngDegrees / 360) * (1 << ZOOM);
    double y = (0.5 - mercator / (2 * Math.PI)) * (1 << ZOOM);
    Tile tile = BackdropTiles.find("shapes/" + ZOOM + "/" + (int) x + "/" + (int) y).orElseThrow();
    return fields(ByteBuffer.wrap(tile.bytes()), TILE_LAYER).stream()
        .filter(layer -> name(layer).equals("water"))
        .flatMap(layer -> fields(layer, LAYER_FEATURE).stream())
        .map(feature -> outline(fields(feature, FEATURE_GEOMETRY).getFirst()))
        .anyMatch(outline -> outline.contains(x % 1 * EXTENT, y % 1 * EXTENT));
  }

  private static String name(ByteBuffer layer) {
    return UTF_8.decode(fields(layer, LAYER_NAME).getFirst()).toString();
  }

  private static Path2D outline(ByteBuffer geometry) {
    Path2D outline = new Path2D.Double();
    int x = 0;
    int y = 0;
    while (geometry.hasRemaining()) {
      int header = readVarint(geometry);
      int command = header & 7;
      for (int count = command == CLOSE_PATH ? 0 : header >> 3; count > 0; count--) {
        x += readZigzag(geometry);
        y += readZigzag(geometry);
        if (command == MOVE_TO) {
          outline.moveTo(x, y);
        } else {
          outline.lineTo(x, y);
        }
      }
    }
    return outline;
  }

  /** Returns the contents of a length-delimited field of a Protocol Buffers message. */
  private static List<ByteBuffer> fields(ByteBuffer message, int number) {
    List<ByteBuffer> contents = new ArrayList<>();
    ByteBuffer rest = message.duplicate();
    while (rest.hasRemaining()) {
      int key = readVarint(rest);
      int valueOrLength = readVarint(rest);
      boolean lengthDelimited = (key & 7) == 2;
      if (lengthDelimited) {
        if (key >> 3 == number) {
          contents.add(rest.slice(rest.position(), valueOrLength));
        }
        rest.position(rest.position() + valueOrLength);
      }
    }
    return contents;
  }

  private static int readZigzag(ByteBuffer bytes) {
    int value = readVarint(bytes);
    return (value >>> 1) ^ -(value & 1);
  }

  private static int readVarint(ByteBuffer bytes) {
    byte first = bytes.get();
    return first >= 0 ? first : (first & 127) | (readVarint(bytes) << 7);
  }
}
