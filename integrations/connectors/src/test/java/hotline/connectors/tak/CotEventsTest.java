package hotline.connectors.tak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.api.view.LineMode;
import hotline.testkit.Chance;
import hotline.testkit.FakeTakServer;
import hotline.testkit.GateTest;
import java.time.Instant;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.Polygon;

/** Tests that every event is small enough for GoATAK, and still says what matters. */
class CotEventsTest {
  private static final int GOATAK_EVENT_BYTES_MAX = 2_048;
  private static final Instant NOW = Instant.parse("2027-03-04T10:00:00Z");
  private static final String LONG_ID = "f".repeat(64);
  private static final CotEvents ENCODER =
      new CotEvents("p".repeat(32), Position.ofDegrees(-47.123456789, -107.123456789));

  private static Polygon ring(double lng, int corners, IntToDoubleFunction radiusDegrees) {
    Coordinate[] points = new Coordinate[corners + 1];
    for (int i = 0; i < corners; i++) {
      double angle = 2 * Math.PI * i / corners;
      double radius = radiusDegrees.applyAsDouble(i);
      points[i] =
          new Coordinate(
              Math.max(-180, lng + 1.47 * radius * Math.cos(angle)),
              -47 + radius * Math.sin(angle));
    }
    points[corners] = points[0];
    return new GeometryFactory().createPolygon(points);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "Ж", "&", "\"", "🚁"})
  void longTextsAreShortenedToFit(String letter) {
    String text = letter.repeat(2_000);
    String title = "EXERCISE DISTRESS from north-east";
    var identity = new TakItem.Identity(ENCODER.uid(LONG_ID), LONG_ID, LineMode.EXERCISE, title);
    var emergency = new TakItem.Emergency(identity, "Summary.", text, null);
    Polygon outline = ring(-107, CompactOutline.CORNERS_MAX, _ -> 0.1);
    byte[] alert = ENCODER.encodeEmergency(emergency, NOW);
    byte[] chat = ENCODER.encodeChat(LONG_ID, emergency.remarks(), LineMode.EXERCISE, NOW);
    byte[] shape =
        ENCODER.encodeShape(new TakItem.Shape(identity, text, text, 0, outline, NOW), NOW);
    assertThat(List.of(alert, chat, shape)).allMatch(each -> each.length <= GOATAK_EVENT_BYTES_MAX);
    for (byte[] event : List.of(alert, chat)) {
      assertThat(parse(event).get("detail/remarks"))
          .startsWith("Summary. Text: " + letter.repeat(100))
          .endsWith(letter + "… (shortened; see Hotline)");
    }
    assertThat(parse(shape).get("detail/contact/@callsign")).startsWith(letter.repeat(40));
    assertThat(parse(alert).get("detail/contact/@callsign")).isEqualTo(title + "-Alert");
  }

  private static FakeTakServer.Event parse(byte[] event) {
    return new FakeTakServer.Event(new String(event, UTF_8));
  }

  @Test
  void circleGrowsByLessThanATenthOfItsArea() {
    Polygon circle = ring(8, 72, _ -> 5 / 60.0);
    Polygon compact = CompactOutline.enclosing(circle);
    assertThat(compact.covers(circle)).isTrue();
    assertThat(compact.getArea() / circle.getArea()).isLessThan(1.1);
  }

  @GateTest
  @Test
  void compactOutlineContainsTheOriginalAndStaysOnTheMap() {
    for (long seed : Chance.seeds().limit(20).toArray()) {
      Chance chance = Chance.of(seed);
      int corners = (int) chance.between(25, 150);
      double scale = chance.pick(List.of(0.000_001, 0.001, 0.05));
      double[] radii =
          IntStream.range(0, corners).mapToDouble(_ -> scale * chance.between(40, 100)).toArray();
      Polygon exact = ring(chance.oneIn(2) ? 8 : -180 + 147 * scale, corners, i -> radii[i]);
      Polygon compact = CompactOutline.enclosing(exact);
      assertThat(compact.getNumPoints()).isLessThanOrEqualTo(CompactOutline.CORNERS_MAX + 1);
      assertThat(compact.covers(exact)).as("seed %d", seed).isTrue();
      assertThat(compact.getEnvelopeInternal().getMinX()).isGreaterThanOrEqualTo(-180);
    }
  }
}
