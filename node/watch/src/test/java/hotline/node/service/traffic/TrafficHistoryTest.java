package hotline.node.service.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.Past;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the stored history of traffic snapshots. A query must never return a snapshot from after
 * the requested time, must return nothing for a gap in the recording, and the file must be bounded
 * in size.
 */
class TrafficHistoryTest {
  private static final Instant START_TIME = Instant.parse("2026-11-22T14:00:00Z");

  @TempDir private Path folder;
  private final Random random = new Random(1);

  private TrafficHistory openHistory(long bytesMax) throws IOException {
    return new TrafficHistory(
        folder.resolve("tracks.db"), NodeDatabase.Opener.FILE_OPENER, bytesMax);
  }

  private List<TrafficViews.Track> storeSnapshot(
      TrafficHistory history, int secondsAfterStart, int aircraftCount) throws IOException {
    var tracks = Stream.generate(this::randomTrack).limit(aircraftCount).toList();
    history.writeDueSnapshots(START_TIME.plusSeconds(secondsAfterStart), List.of(), _ -> tracks);
    return tracks;
  }

  private TrafficViews.Track randomTrack() {
    return track(random.nextLong(80_000_000_000L), TrackState.LIVE);
  }

  private TrafficViews.Track track(long lat, TrackState state) {
    return new TrafficViews.Track(
        Long.toHexString(lat),
        null,
        null,
        "feed",
        state,
        0,
        lat,
        lat / 3,
        0L,
        random.nextInt(40_000),
        null,
        null,
        400,
        random.nextInt(360),
        0,
        false,
        0,
        0,
        null,
        null,
        null);
  }

  private static Optional<List<TrafficViews.Track>> tracksAt(
      TrafficHistory history, int secondsAfterStart) throws IOException {
    return history.trafficAt(START_TIME.plusSeconds(secondsAfterStart)).map(Past.Traffic::tracks);
  }

  @Test
  void queryReturnsThePrecedingSnapshotAndNothingInAGap() throws IOException {
    try (TrafficHistory history = openHistory(TrafficHistory.TARGET_FILE_BYTES)) {
      var first = storeSnapshot(history, 0, 3);
      var secondsAfterStart = storeSnapshot(history, 5, 3);
      var _ = storeSnapshot(history, 600, 3);
      assertThat(tracksAt(history, -1)).isEmpty();
      assertThat(tracksAt(history, 4)).contains(first);
      assertThat(tracksAt(history, 5)).contains(secondsAfterStart);
      assertThat(tracksAt(history, 60)).isEmpty();
      var afterTheClockWentBack = storeSnapshot(history, 300, 3);
      assertThat(tracksAt(history, 301)).contains(afterTheClockWentBack);
    }
  }

  @Test
  void denseTrafficIsStoredLessOften() throws IOException {
    try (TrafficHistory history = openHistory(TrafficHistory.TARGET_FILE_BYTES)) {
      var first = storeSnapshot(history, 0, 2_000);
      var _ = storeSnapshot(history, 20, 2_000);
      assertThat(tracksAt(history, 25)).contains(first);
    }
  }

  @Test
  void historyFileIsBoundedAndOwnerOnly() throws IOException {
    try (TrafficHistory history = openHistory(100_000)) {
      for (int secondsAfterStart = 0; secondsAfterStart <= 400; secondsAfterStart += 10) {
        var _ = storeSnapshot(history, secondsAfterStart, 200);
        var _ = history.deleteOldestSnapshots(START_TIME, 0);
      }
      assertThat(tracksAt(history, 0)).isEmpty();
      assertThat(tracksAt(history, 380)).isPresent();
    }
    Path file = folder.resolve("tracks.db");
    assertThat(Files.size(file)).isLessThan(120_000);
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void snapshotsAreRetainedAsTheTermsRequireWhileTheDiskHasSpace() throws IOException {
    try (TrafficHistory history = openHistory(50_000)) {
      for (int secondsAfterStart = 0; secondsAfterStart <= 400; secondsAfterStart += 10) {
        var _ = storeSnapshot(history, secondsAfterStart, 200);
      }
      assertThat(history.deleteOldestSnapshots(START_TIME.plusSeconds(100), 1_000_000)).isTrue();
      assertThat(tracksAt(history, 90)).isEmpty();
      assertThat(tracksAt(history, 100)).isPresent();
      assertThat(history.deleteOldestSnapshots(START_TIME.plusSeconds(100), 100_000)).isFalse();
      assertThat(tracksAt(history, 100)).isEmpty();
      assertThat(history.deleteOldestSnapshots(START_TIME.plusSeconds(100), 1_000_000))
          .as("a larger disk")
          .isTrue();
    }
  }

  @Test
  void lostTrackIsStoredOnlyOnce() throws IOException {
    try (TrafficHistory history = openHistory(1_000_000)) {
      for (int second = 0; second <= 10; second += 5) {
        var tracks =
            List.of(
                track(1, TrackState.LIVE),
                track(2, second == 0 ? TrackState.COASTING : TrackState.LOST),
                track(3, TrackState.LOST));
        history.writeDueSnapshots(START_TIME.plusSeconds(second), List.of(), _ -> tracks);
      }
      assertThat(tracksAt(history, 5).orElseThrow())
          .extracting(TrafficViews.Track::state)
          .containsExactly(TrackState.LIVE, TrackState.LOST);
      assertThat(tracksAt(history, 10).orElseThrow())
          .extracting(TrafficViews.Track::id)
          .containsExactly("1");
    }
  }
}
