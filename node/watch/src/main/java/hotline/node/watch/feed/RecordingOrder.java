package hotline.node.watch.feed;

import hotline.api.RefusedException;
import hotline.api.view.traffic.FeedKind;
import hotline.traffic.report.TargetReport;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Refuses a recording whose order or timestamps would keep its aircraft from being compared. It
 * would otherwise play to its end, and seem to be free of conflicts.
 *
 * <p>A recording is sorted by aircraft if each aircraft's reports form one run, and a run repeats
 * the time of an earlier one. The check ends once an aircraft returns after another, so it does not
 * affect recordings that were joined, or whose clock was set back. This class is not thread-safe.
 */
final class RecordingOrder {
  /** A shorter run may be a burst of messages in a recording that is in time order. */
  private static final long RUN_MIN_US = 2_000_000;

  private static final int RUNS_MAX = 100_000;

  /** If a recording has more messages than this and all have one time, its clock is stuck. */
  private static final int SIMULTANEOUS_MESSAGES_MAX = 20;

  private final Map<FeedKind, FeedStreamDecoder> decoders = new EnumMap<>(FeedKind.class);
  private final Set<String> aircraftWithRuns = new HashSet<>();
  private long timeUs;
  private final FeedQueue decoded = new FeedQueue(() -> timeUs);
  private boolean isInterleaved;
  private String runAircraft = "";
  private long runFromUs;
  private long runUntilUs;
  private long earlierRunsUntilUs;

  private long pieceCount;
  private long latePieceCount;
  private boolean isClockStuck = true;

  /** Checks the next piece that has a time, given the time at which it is played. */
  void check(RecordedInput input, long playedUs) {
    isClockStuck &=
        (input.kind() == FeedKind.BEAST || input.kind() == FeedKind.SBS)
            && (pieceCount == 0 || input.timeUs() == timeUs);
    timeUs = input.timeUs();
    pieceCount++;
    latePieceCount += playedUs - timeUs > FeedQueue.MAX_TIMESTAMP_LAG_US ? 1 : 0;
    // The rows of a table have already been sorted.
    if (!isInterleaved && input.report() == null) {
      decoders
          .computeIfAbsent(input.kind(), FeedStreamDecoder::create)
          .decodeChunk(input.bytes(), input.bytes().length, decoded);
      decoded.drain().forEach(this::checkRun);
    }
  }

  private void checkRun(TargetReport report) {
    String aircraft = Objects.requireNonNullElse(report.aircraft(), "#" + report.trackNumber());
    if (!aircraft.equals(runAircraft)) {
      isInterleaved |= !aircraftWithRuns.add(aircraft) || aircraftWithRuns.size() > RUNS_MAX;
      if (runUntilUs - runFromUs > RUN_MIN_US) {
        earlierRunsUntilUs = Math.max(earlierRunsUntilUs, runUntilUs);
      }
      runAircraft = aircraft;
      runFromUs = timeUs;
    }
    runUntilUs = timeUs;
    if (!isInterleaved && timeUs - runFromUs > RUN_MIN_US && timeUs <= earlierRunsUntilUs) {
      throw RecordedFeed.refusal(
          "The recording is sorted by aircraft, so they cannot be compared. Sort it by time.");
    }
  }

  /** Checks the recording as a whole, after its last piece. */
  void checkAtEnd() {
    if (2 * latePieceCount > pieceCount) {
      throw disorderRefusal();
    }
    if (isClockStuck && pieceCount > SIMULTANEOUS_MESSAGES_MAX) {
      throw RecordedFeed.refusal(
          "All messages of the recording have the same timestamp. Record it from a receiver whose clock runs.");
    }
  }

  static RefusedException disorderRefusal() {
    return RecordedFeed.refusal(
        "The times in the recording keep going backwards, as they do if it is not sorted or its receivers have different clocks. Sort it by time, or record each receiver separately.");
  }
}
