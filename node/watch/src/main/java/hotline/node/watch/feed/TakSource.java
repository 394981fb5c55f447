package hotline.node.watch.feed;

import hotline.connectors.spi.AirTrack;
import hotline.connectors.spi.SkipReason;
import hotline.connectors.spi.TrackRelay;
import hotline.record.merkle.Merkle;
import hotline.text.Sentence;
import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.Place;
import hotline.traffic.report.Quality;
import hotline.traffic.report.Reason;
import hotline.traffic.report.TargetReport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the air tracks that a TAK connector receives. The connector owns the connection, and calls
 * this source on its own thread.
 */
final class TakSource implements FeedSource {
  private static final Pattern ICAO_UID = Pattern.compile("(?i)ICAO-(~?[0-9a-f]{6})");
  private static final double METRES_PER_FOOT = 0.3048;
  private static final int CALLSIGN_LENGTH_MAX = 16;
  private static final int TRACK_NUMBER_RANGE = 100_000_000;
  private static final int NUMBERED_TRACKS_MAX = 20_000;

  /** Adapts a connector's reason for skipping input to the counters of a feed. */
  private record Skipped(SkipReason reason) implements Reason {
    @Override
    public String name() {
      return reason.name();
    }

    @Override
    public boolean isFault() {
      return reason.isFault();
    }
  }

  private final TrackRelay relay;

  /**
   * Completes with the reason when the connection fails, or with an empty value when this source is
   * closed.
   */
  private final CompletableFuture<Optional<Sentence>> end = new CompletableFuture<>();

  /** The uid that uses each track number, least recently reported first. Guarded by this. */
  private final LinkedHashMap<Integer, String> uidsByNumber = new LinkedHashMap<>();

  TakSource(TrackRelay relay) {
    this.relay = relay;
  }

  @Override
  public void read(FeedQueue queue, Runnable onOpened) throws IOException {
    TrackRelay.Listener listener =
        new TrackRelay.Listener() {
          @Override
          public void onConnected() {
            onOpened.run();
          }

          @Override
          public void onFailure(Sentence reason) {
            end.complete(Optional.of(reason));
          }

          @Override
          public void onTrack(AirTrack track) {
            TargetReport report = toReport(track);
            // TAK servers replay old events, so a past timestamp is preserved. Replacing it with
            // the arrival time would make an old position look current.
            if (report.timeUs() <= queue.nowUs()) {
              queue.addWithTrustedTime(report);
            } else {
              queue.add(report);
            }
          }

          @Override
          public void onSkipped(SkipReason reason) {
            queue.countRejected(new Skipped(reason));
            queue.noteDropped(new Skipped(reason), "");
          }
        };
    relay.subscribe(listener);
    Optional<Sentence> failure = end.join();
    relay.unsubscribe(listener);
    if (failure.isPresent()) {
      throw new FeedException(failure.get());
    }
  }

  private TargetReport toReport(AirTrack track) {
    Matcher icao = ICAO_UID.matcher(track.uid());
    boolean hasAddress = icao.matches();
    String callsign =
        Objects.requireNonNullElse(track.callsign(), "")
            .toUpperCase(Locale.ROOT)
            .replaceAll("[^A-Z0-9]", "");
    Double speedMps = track.speedMps();
    // This conversion saturates, so an absurd year cannot overflow.
    long timeUs = TimeUnit.MICROSECONDS.convert(Duration.between(Instant.EPOCH, track.time()));
    Integer course = round(track.courseDegrees(), 1_000);
    return new TargetReport(
        Math.clamp(timeUs, 0, Long.MAX_VALUE / 2),
        hasAddress ? null : trackNumberOf(track.uid()),
        hasAddress ? icao.group(1).toLowerCase(Locale.ROOT) : null,
        callsign.isEmpty()
            ? null
            : callsign.substring(0, Math.min(callsign.length(), CALLSIGN_LENGTH_MAX)),
        null,
        new Place(Math.round(track.latDegrees() * 1e9), Math.round(track.lngDegrees() * 1e9)),
        round(track.pressureFt(), 1),
        round(track.haeM(), 1 / METRES_PER_FOOT),
        null,
        speedMps == null || speedMps < 0
            ? null
            : round(speedMps, 1_000 * AircraftLimits.KNOTS_PER_MPS),
        course == null ? null : course % 360_000,
        null,
        track.onGround(),
        0,
        false,
        Quality.UNKNOWN.suspectIf(track.isAgeUnknown()));
  }

  private static @Nullable Integer round(@Nullable Double value, double factor) {
    return value == null
        ? null
        : Math.clamp(Math.round(value * factor), Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  /**
   * Returns the track number of a uid. It is derived from the uid, so that an aircraft retains its
   * track after a reconnection, and differs from the numbers of all other recent uids.
   */
  private synchronized int trackNumberOf(String uid) {
    String digest = Merkle.plain(uid.getBytes(StandardCharsets.UTF_8)).hex();
    long hash = HexFormat.fromHexDigitsToLong(digest, 0, 16);
    int number = Math.floorMod(hash, TRACK_NUMBER_RANGE);
    while (!uidsByNumber.getOrDefault(number, uid).equals(uid)) {
      number++;
    }
    uidsByNumber.putLast(number, uid);
    if (uidsByNumber.size() > NUMBERED_TRACKS_MAX) {
      uidsByNumber.pollFirstEntry();
    }
    return number;
  }

  @Override
  public void close() {
    end.complete(Optional.empty());
  }
}
