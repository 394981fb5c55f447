package hotline.traffic.readsb;

import hotline.traffic.report.Reason;
import hotline.traffic.report.Rejects;
import hotline.traffic.report.TargetReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The target reports decoded from one {@code aircraft.json}
 * (https://github.com/wiedehopf/readsb/blob/dev/README-json.md).
 *
 * <p>The file gives ages ({@code seen}, {@code seen_pos}) relative to when it was written. A
 * report's time is that of its position or, if it has none, that of the last message. An aircraft
 * whose position is much older than its last message yields both reports.
 *
 * @param reports in the order of the file
 * @param rejects the number of unused records, by reason
 */
public record AircraftJson(List<TargetReport> reports, Map<Reject, Long> rejects) {
  /** The maximum size of a body, in bytes. */
  public static final int BYTES_MAX = 8 << 20;

  /**
   * The maximum number of aircraft in one file. Further ones are counted as {@link
   * Reject#TOO_MANY}.
   */
  public static final int AIRCRAFT_MAX = 20_000;

  /** The reason why a body, or one aircraft in it, was rejected. */
  public enum Reject implements Reason {
    /** The body is larger than {@link #BYTES_MAX}, so nothing was read. */
    TOO_LONG,
    /** The body is not a JSON object with an {@code aircraft} array, and is discarded entirely. */
    MALFORMED,
    /** An aircraft has no valid address, or a position that cannot be read. */
    BAD_AIRCRAFT,
    /** The file has more than {@link #AIRCRAFT_MAX} aircraft. */
    TOO_MANY,
    /**
     * The file's own timestamp is old and no longer advances, which means that the receiver has
     * stopped.
     */
    STALE
  }

  /** Makes unmodifiable copies. */
  public AircraftJson {
    reports = List.copyOf(reports);
    rejects = Map.copyOf(rejects);
  }

  /**
   * Decodes one body. Invalid input is counted and never causes an exception.
   *
   * @param receivedUs the time of reception in µs since 1970 UTC, which is used as the time of
   *     writing
   */
  public static AircraftJson decode(byte[] body, long receivedUs) {
    return decode(body, receivedUs, (_, _) -> {});
  }

  /**
   * Decodes a body like {@link #decode(byte[], long)}, and names the aircraft that it rejects.
   *
   * @param onRejected receives the reason and the address as it is written, which is untrusted
   *     text, or an empty string
   */
  public static AircraftJson decode(
      byte[] body, long receivedUs, BiConsumer<Reject, String> onRejected) {
    if (body.length > BYTES_MAX) {
      return new AircraftJson(List.of(), Map.of(Reject.TOO_LONG, 1L));
    }
    Rejects<Reject> rejects = new Rejects<>(Reject.class);
    List<TargetReport> reports = new ArrayList<>();
    try (JsonParser json = TolerantJson.parse(body)) {
      double writtenS =
          writtenUs(body).stream().asDoubleStream().findAny().orElse(Double.NaN) / 1e6;
      if (readAircraftList(
          json,
          entry -> reports.addAll(entry.toTargetReports(receivedUs, writtenS)),
          onRejected.andThen((reason, _) -> rejects.add(reason)))) {
        return new AircraftJson(reports, rejects.counts());
      }
    } catch (JacksonException malformed) {
      // The body is not valid JSON. It is discarded entirely and counted below.
    }
    return new AircraftJson(List.of(), Map.of(Reject.MALFORMED, 1L));
  }

  /**
   * Returns the file's own timestamp, in µs since 1970 by the receiver's clock, or empty if it has
   * none.
   */
  public static OptionalLong writtenUs(byte[] body) {
    try (JsonParser json = TolerantJson.parse(body)) {
      json.nextToken();
      while (json.nextToken() == JsonToken.PROPERTY_NAME) {
        json.nextToken();
        if ("now".equals(json.currentName())) {
          // Receivers write seconds, whereas the servers of receiver networks write milliseconds.
          double now = Math.clamp(json.getDoubleValue(), 0, 1e15);
          return Double.isNaN(now)
              ? OptionalLong.empty()
              : OptionalLong.of(Math.round(now * (now < 1e11 ? 1e6 : 1e3)));
        }
        json.skipChildren();
      }
      return OptionalLong.empty();
    } catch (JacksonException malformed) {
      return OptionalLong.empty();
    }
  }

  private static boolean readAircraftList(
      JsonParser json, Consumer<JsonAircraft> entries, BiConsumer<Reject, String> rejects) {
    if (json.nextToken() != JsonToken.START_OBJECT) {
      return false;
    }
    boolean hasAircraftList = false;
    int count = 0;
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      boolean aircraft = "aircraft".equals(json.currentName()) || "ac".equals(json.currentName());
      JsonToken value = json.nextToken();
      if (!aircraft) {
        json.skipChildren();
        continue;
      }
      if (value != JsonToken.START_ARRAY) {
        return false;
      }
      hasAircraftList = true;
      while (json.nextToken() != JsonToken.END_ARRAY) {
        if (json.currentToken() != JsonToken.START_OBJECT || ++count > AIRCRAFT_MAX) {
          rejects.accept(count > AIRCRAFT_MAX ? Reject.TOO_MANY : Reject.BAD_AIRCRAFT, "");
          json.skipChildren();
          continue;
        }
        JsonAircraft entry = JsonAircraft.read(json);
        if (entry.isValid()) {
          entries.accept(entry);
        } else {
          rejects.accept(Reject.BAD_AIRCRAFT, entry.address());
        }
      }
    }
    return hasAircraftList && json.nextToken() == null;
  }
}
