package hotline.line.planning;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.TermsDefaults;
import hotline.testkit.ProjectRoot;
import hotline.traffic.RecordedTrack;
import hotline.traffic.RecordedTraffic;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/**
 * Loads two separate hours of real Swiss air traffic from the demo's recording, as the flights of
 * North and South. South's flights are shifted in time into North's hour, so that conflicts arise.
 */
final class SwissTrafficSample {
  private static final Path RECORDING_FILE =
      ProjectRoot.resolve(
          "evaluation/demo/src/main/resources/hotline/demo/stage/swiss-two-hours.csv.gz");
  private static final long HOUR_US = 3_600_000_000L;
  private static final long NORTH_START_US = 1_533_114_000_000_000L;
  private static final long SOUTH_START_US = NORTH_START_US + 2 * HOUR_US;

  final List<RecordedTrack> northTracks;
  final List<RecordedTrack> southTracks;

  private SwissTrafficSample(RecordedTraffic traffic) {
    northTracks = traffic.during(NORTH_START_US, NORTH_START_US + HOUR_US);
    southTracks =
        traffic.during(SOUTH_START_US, SOUTH_START_US + HOUR_US).stream()
            .map(track -> track.moved(NORTH_START_US - SOUTH_START_US, 0))
            .toList();
  }

  static SwissTrafficSample load() throws IOException {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(RECORDING_FILE))) {
      return new SwissTrafficSample(
          RecordedTraffic.read(new String(in.readAllBytes(), StandardCharsets.US_ASCII)));
    }
  }

  /**
   * Returns one notice for each recorded track, in the order of the tracks. The volumes are built
   * with the default terms.
   */
  static List<NoticeVolumes> noticesForTracks(int partyNumber, List<RecordedTrack> tracks) {
    return IntStream.range(0, tracks.size())
        .mapToObj(i -> new NoticeVolumes(noticeRef(partyNumber, i), volumesForTrack(tracks.get(i))))
        .toList();
  }

  static NoticeRef noticeRef(int partyNumber, int flightNumber) {
    return new NoticeRef(
        new EntityId(
            ByteBuffer.allocate(EntityId.LENGTH_BYTES)
                .putLong(partyNumber)
                .putLong(flightNumber)
                .array()),
        1);
  }

  static List<ExactVolume> volumesForTrack(RecordedTrack track) {
    return switch (FlightPathConverter.toVolumes(
        FlightPathConverter.toFlightPath(track).orElseThrow(),
        TermsDefaults.SEPARATION,
        TermsDefaults.PLANNING,
        TermsDefaults.LIMITS)) {
      case FlightPathConverter.Result.Volumes(List<ExactVolume> volumes) -> volumes;
      case FlightPathConverter.Result.Refused(String code, String sentence) ->
          throw new AssertionError(code + ": " + sentence);
    };
  }
}
