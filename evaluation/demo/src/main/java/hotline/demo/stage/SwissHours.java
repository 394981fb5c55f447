package hotline.demo.stage;

import hotline.traffic.RecordedTrack;
import hotline.traffic.RecordedTraffic;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;

/**
 * Two recorded hours of traffic over Switzerland, one for each party. The demo shifts both to the
 * same time in the near future.
 */
public final class SwissHours {
  private static final String RECORDING_RESOURCE = "swiss-two-hours.csv.gz";
  private static final int TEXT_BYTES_MAX = 16 << 20;
  static final long HOUR_US = 3_600_000_000L;

  /** The original start of the hour that each side flies. */
  private static final Map<String, Instant> RECORDED_START_BY_PARTY =
      Map.of(
          DemoNames.NORTH, Instant.parse("2018-08-01T09:00:00Z"),
          DemoNames.SOUTH, Instant.parse("2018-08-01T11:00:00Z"));

  private final RecordedTraffic traffic;

  private SwissHours(RecordedTraffic traffic) {
    this.traffic = traffic;
  }

  public static SwissHours read() {
    return Loaded.RECORDING;
  }

  /** Holds the recording, which is parsed when it is first needed. */
  private static final class Loaded {
    static final SwissHours RECORDING = new SwissHours(readResource(RECORDING_RESOURCE));
  }

  /** Reads a compressed recording from this package's resources. */
  static RecordedTraffic readResource(String name) {
    try (InputStream compressed =
            Objects.requireNonNull(SwissHours.class.getResourceAsStream(name), name);
        InputStream plain = new GZIPInputStream(compressed)) {
      String text = new String(plain.readNBytes(TEXT_BYTES_MAX), StandardCharsets.UTF_8);
      return RecordedTraffic.read(text);
    } catch (IOException e) {
      throw new DemoException(
          "The demo's built-in recording is damaged. Rebuild or reinstall Hotline.", e);
    }
  }

  /** Returns the original start of the hour that a side flies. */
  public static Instant recordedStartOf(String party) {
    return Objects.requireNonNull(RECORDED_START_BY_PARTY.get(party));
  }

  /** Returns a side's tracks, shifted in time so that its hour begins at {@code begin}. */
  public List<RecordedTrack> shiftedTracks(String party, Instant begin) {
    long hourUs = toEpochMicros(recordedStartOf(party));
    return traffic.during(hourUs, hourUs + HOUR_US).stream()
        .map(track -> track.moved(toEpochMicros(begin) - hourUs, 0))
        .toList();
  }

  public static long toEpochMicros(Instant time) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, time);
  }
}
