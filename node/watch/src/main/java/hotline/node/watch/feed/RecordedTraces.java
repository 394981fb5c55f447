package hotline.node.watch.feed;

import hotline.text.json.JsonMappers;
import hotline.traffic.readsb.AircraftJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The traces of readsb, each of which holds one aircraft's positions
 * (https://github.com/wiedehopf/readsb/blob/dev/README-json.md). They are merged by time, and
 * played as entries of {@code aircraft.json}.
 *
 * <p>readsb omits positions for up to half a minute while an aircraft flies straight, which a node
 * would take for a loss of coverage. These positions are interpolated, but not those of a gap that
 * the trace marks as one in reception.
 */
final class RecordedTraces extends RecordedFeed {
  private static final Pattern TRACE = Pattern.compile("\"trace\"\\s*:\\s*\\[");

  /** The number of points that are held in memory, which is a day of a busy receiver. */
  private static final int POINTS_MAX = 2_000_000;

  private static final long STEP_US = 4_000_000;
  private static final long INTERPOLATED_GAP_MAX_US = 60_000_000;

  /** Closer points are one, because a full and a recent trace round its time differently. */
  private static final long SAME_POINT_US = 100_000;

  private static final int AFTER_GAP = 1;
  private static final int GEOMETRIC_HEIGHT = 8;

  /** The members of a point's details that remain valid until the next details. */
  private static final List<String> LASTING_DETAILS =
      List.of("type", "flight", "squawk", "emergency", "version", "nav_altitude_mcp");

  /** The members of the details that remain valid only for positions from the same source. */
  private static final List<String> INTEGRITY_DETAILS = List.of("nic", "rc", "nac_p");

  /** Accepts the invalid values that a receiver prints, so that each costs only itself. */
  private static final JsonMapper JSON =
      JsonMappers.builder()
          .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .enable(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .build();

  /** A position of an aircraft. An unknown number is NaN. */
  private record Point(
      long timeUs,
      double lat,
      double lon,
      double feet,
      boolean isOnGround,
      double knots,
      double trackDegrees,
      double climbFpm,
      int flags,
      ObjectNode details) {

    /** Returns the point that is played after this one, on the way to the next recorded one. */
    Point stepTowards(Point next) {
      long gapUs = next.timeUs - timeUs;
      if (gapUs < STEP_US * 3 / 2
          || gapUs > INTERPOLATED_GAP_MAX_US
          || (next.flags & AFTER_GAP) != 0) {
        return next;
      }
      double share = (double) STEP_US / gapUs;
      boolean areHeightsComparable =
          !Double.isNaN(next.feet) && ((flags ^ next.flags) & GEOMETRIC_HEIGHT) == 0;
      return new Point(
          timeUs + STEP_US,
          lat + share * (next.lat - lat),
          Math.IEEEremainder(lon + share * Math.IEEEremainder(next.lon - lon, 360), 360),
          areHeightsComparable ? feet + share * (next.feet - feet) : feet,
          isOnGround,
          knots,
          trackDegrees,
          climbFpm,
          flags,
          details);
    }

    String toJson() {
      ObjectNode entry = details.deepCopy().put("seen", 0).put("ground", isOnGround);
      Map.of(
              "lat",
              lat,
              "lon",
              lon,
              (flags & GEOMETRIC_HEIGHT) == 0 ? "alt_baro" : "alt_geom",
              feet,
              "gs",
              knots,
              "track",
              trackDegrees,
              "baro_rate",
              climbFpm)
          .forEach((name, value) -> {
            if (!value.isNaN()) {
              entry.put(name, value);
            }
          });
      return entry.toString();
    }
  }

  /** The next point of one aircraft, and the recorded points that it has not yet passed. */
  private record Cursor(Point point, Deque<Point> remaining) {}

  private final PriorityQueue<Cursor> cursors =
      new PriorityQueue<>(Comparator.comparingLong(each -> each.point().timeUs()));
  private int pointCount;
  private int playedCount;
  private long malformedCount;

  RecordedTraces(List<RecordingFile.Member> files) {
    super(() -> 0);
    Map<String, List<Point>> pointsByAddress = new TreeMap<>();
    for (RecordingFile.Member each : files) {
      try (RecordingFile file = each.open()) {
        var objects = new RecordedJsonLines(file);
        for (RecordedInput trace = objects.next(); trace != null; trace = objects.next()) {
          readTrace(file.name(), trace.bytes(), pointsByAddress);
        }
        if (file.cutOffNote().isPresent()) {
          addNote(file.name() + " is cut off, so its aircraft may be missing.");
        }
      } catch (IOException | UncheckedIOException _) {
        malformedCount++;
        addNote("The file of a trace is damaged, so its aircraft may be missing.");
      }
    }
    for (List<Point> points : pointsByAddress.values()) {
      points.sort(Comparator.comparingLong(Point::timeUs));
      cursors.add(new Cursor(points.getFirst(), new ArrayDeque<>(points)));
    }
    if (cursors.size() == 1) {
      addNote("A trace holds one aircraft. To check pairs, name the folder of all traces.");
    }
  }

  static boolean isTrace(String head) {
    return TRACE.matcher(head).find();
  }

  private void readTrace(String name, byte[] json, Map<String, List<Point>> pointsByAddress) {
    JsonNode trace;
    try {
      trace = JSON.readTree(json);
    } catch (JacksonException _) {
      malformedCount++;
      addNote(name + " has a trace that is not valid JSON, so its aircraft may be missing.");
      return;
    }
    String address = trace.path("icao").asString("");
    ObjectNode details = JSON.createObjectNode().put("hex", address);
    Map<String, ObjectNode> integrityBySource = new HashMap<>();
    for (JsonNode row : trace.path("trace")) {
      details = detailsOf(row, details, integrityBySource);
      Point point = toPoint(numberOf(trace.path("timestamp")), row, details);
      if (point.timeUs() <= 0 || !Double.isFinite(point.lat() + point.lon())) {
        malformedCount++;
      } else if (++pointCount > POINTS_MAX) {
        throw refusal(
            "The traces have more than two million positions. Replay those of one region and one"
                + " day.");
      } else {
        pointsByAddress.computeIfAbsent(address, _ -> new ArrayList<>()).add(point);
      }
    }
  }

  /** Returns the details of a point. Points share them while they are equal, to save memory. */
  private static ObjectNode detailsOf(
      JsonNode row, ObjectNode before, Map<String, ObjectNode> integrityBySource) {
    ObjectNode latest = row.path(8) instanceof ObjectNode own ? own : before;
    JsonNode type = row.path(9).isString() ? row.path(9) : latest.path("type");
    String source = type.isString() ? type.asString() : "";
    if (row.path(8) instanceof ObjectNode given) {
      integrityBySource.put(source, given.deepCopy().retain(INTEGRITY_DETAILS));
    }
    ObjectNode details = latest.deepCopy().retain(LASTING_DETAILS);
    details.put("type", source).set("hex", before.get("hex"));
    details.setAll(integrityBySource.getOrDefault(source, JSON.createObjectNode()));
    return details.equals(before) ? before : details;
  }

  private static Point toPoint(double startS, JsonNode row, ObjectNode details) {
    return new Point(
        Math.round((startS + numberOf(row.path(0))) * 1e6),
        numberOf(row.path(1)),
        numberOf(row.path(2)),
        numberOf(row.path(3)),
        row.path(3).asString("").equals("ground"),
        numberOf(row.path(4)),
        numberOf(row.path(5)),
        numberOf(row.path(7)),
        row.path(6).asInt(0),
        details);
  }

  private static double numberOf(JsonNode value) {
    return value.isNumber() ? value.asDouble(Double.NaN) : Double.NaN;
  }

  @Override
  @Nullable RecordedInput next() {
    if (!(cursors.poll() instanceof Cursor(Point point, Deque<Point> remaining))) {
      return null;
    }
    while (!remaining.isEmpty() && remaining.element().timeUs() - point.timeUs() < SAME_POINT_US) {
      remaining.remove();
      playedCount++;
    }
    if (!remaining.isEmpty()) {
      cursors.add(new Cursor(point.stepTowards(remaining.element()), remaining));
    }
    return RecordedJsonLines.ofOneAircraft(point.timeUs(), point.toJson());
  }

  @Override
  public double progress() {
    return playedCount / Math.max(1.0, pointCount);
  }

  @Override
  public Map<String, Long> skipped() {
    return malformedCount == 0
        ? Map.of()
        : Map.of(AircraftJson.Reject.MALFORMED.name(), malformedCount);
  }
}
