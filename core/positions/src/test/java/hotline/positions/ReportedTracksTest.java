package hotline.positions;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.EntityId;
import hotline.line.disclosure.PositionBatch;
import hotline.line.disclosure.PositionBatch.Report;
import hotline.positions.ReportedTracks.Result;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReportedTracksTest {
  private static final long SECOND_US = 1_000_000;
  private static final long START_US = 1_800_000_000 * SECOND_US;
  private static final long INTERVAL_US = 4 * SECOND_US;

  private final ReportedTracks tracks = new ReportedTracks("south");

  static EntityId flight(int number) {
    return new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putInt(number).array());
  }

  private static Report report(int flight, int ageMs, int lat) {
    return new Report(
        flight(flight),
        ageMs,
        lat,
        800_000,
        Optional.of(35_000),
        Optional.of(36_200),
        Optional.of(2_705),
        Optional.of(455),
        Optional.of(-1_500));
  }

  private Result add(long signedS, long arrivedS, Report... reports) {
    long arrivedUs = START_US + arrivedS * SECOND_US;
    return tracks.add(
        new PositionBatch(PositionBatch.Status.COMPLETE, List.of(reports)),
        new ReportedTracks.Arrival(START_US + signedS * SECOND_US, arrivedUs, arrivedUs),
        INTERVAL_US,
        each -> !each.equals(flight(-1)));
  }

  private Track onlyTrackAt(long second) {
    return List.copyOf(tracks.tracksAt(START_US + second * SECOND_US).values()).getFirst();
  }

  @Test
  void positionIsDatedCorrectlyDespiteAWrongClockAndADelay() {
    // The sender's clock is 20 s ahead, and the second batch takes 3 s longer than the first.
    add(20, 0, report(1, 1_000, 4_700_000));
    assertThat(onlyTrackAt(0).placeUs()).isEqualTo(START_US - SECOND_US);
    add(24, 7, report(1, 1_000, 4_700_800));
    assertThat(onlyTrackAt(7).placeUs()).isEqualTo(START_US + 3 * SECOND_US);
  }

  @Test
  void oldPositionIsShownWithItsAgeAndNotPredictedFrom() {
    add(0, 0, report(1, 90_000, 4_700_000));
    add(4, 4, report(1, 93_990, 4_700_000));
    assertThat(onlyTrackAt(4).placeUs()).isEqualTo(START_US - 90 * SECOND_US);
    assertThat(onlyTrackAt(4).isTooOldToPredict(START_US + 4 * SECOND_US)).isTrue();
    assertThat(tracks.tracksAt(START_US + 65 * SECOND_US)).isEmpty();
  }

  @Test
  void replayedAndDelayedBatchesAreSkipped() {
    assertThat(add(8, 8, report(1, 0, 4_700_000))).isEqualTo(Result.ACCEPTED);
    assertThat(add(8, 9, report(1, 0, 4_600_000))).isEqualTo(Result.STALE);
    assertThat(add(4, 9, report(1, 0, 4_600_000))).isEqualTo(Result.STALE);
    assertThat(add(200, 9, report(1, 0, 4_600_000))).isEqualTo(Result.STALE);
    assertThat(onlyTrackAt(9).place()).isEqualTo(new Place(47_000_000_000L, 8_000_000_000L));
    assertThat(add(12, 80, report(1, 0, 4_600_000))).isEqualTo(Result.STALE);
  }

  @Test
  void floodIsSkippedAndMemoryIsBounded() {
    int accepted = 0;
    for (int i = 0; i < 50; i++) {
      int first = i * PositionBatch.REPORTS_MAX;
      Report[] reports =
          IntStream.range(first, first + PositionBatch.REPORTS_MAX)
              .mapToObj(each -> report(each, 0, 0))
              .toArray(Report[]::new);
      accepted += add(i, 0, reports) == Result.ACCEPTED ? 1 : 0;
    }
    assertThat(accepted).isEqualTo(3);
    assertThat(tracks.tracksAt(START_US)).hasSize(ReportedTracks.TRACKS_MAX);
    assertThat(add(51, 4, report(1, 0, 0))).isEqualTo(Result.ACCEPTED);
  }

  @Test
  void positionOfAnotherPartysFlightIsSkipped() {
    add(0, 0, report(-1, 0, 0), report(1, 0, 0));
    assertThat(tracks.tracksAt(START_US)).containsOnlyKeys(flight(1));
  }

  @Test
  void reportFitsTheSizeThatTheSenderAllowsFor() {
    List<Report> ten =
        IntStream.range(0, 10).mapToObj(each -> report(each, 900, 4_700_000)).toList();
    byte[] bytes =
        PositionBatch.CODEC.encode(new PositionBatch(PositionBatch.Status.COMPLETE, ten)).encode();
    assertThat(bytes.length).isLessThanOrEqualTo(10 * PositionBatch.REPORT_BYTES);
  }
}
