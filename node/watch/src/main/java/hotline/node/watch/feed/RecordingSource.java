package hotline.node.watch.feed;

import hotline.api.RefusedException;
import hotline.api.view.traffic.FeedKind;
import hotline.node.config.FeedConfig;
import hotline.traffic.asterix.Asterix;
import hotline.traffic.csv.RecordingReader;
import hotline.traffic.pcap.Capture;
import hotline.traffic.pcap.CaptureReader;
import hotline.traffic.report.TargetReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Plays a recording as if it were live. The first report is delivered at once, and the others at
 * their original intervals.
 */
final class RecordingSource implements FeedSource {
  /**
   * The longest gap between two reports that is reproduced when a recording is replayed. Longer
   * gaps, such as a night without traffic, are shortened to this.
   */
  private static final long MAX_REPLAYED_GAP_US = 600_000_000;

  /**
   * How far the time of a recorded report may lie before that of an earlier report in the file.
   * Some disorder is normal, because receivers have different delays. More than a minute means that
   * the file is not sorted by time.
   */
  private static final long MAX_OUT_OF_ORDER_US = 60_000_000;

  private final FeedConfig config;
  private final TrafficClock clock;
  private final StoppableWait playbackWait = new StoppableWait();

  /**
   * The latest timestamp read from the recording so far, or a negative value before the first
   * report.
   */
  private long latestRecordingTimestampUs = -1;

  /**
   * The offset that is added to a timestamp in the recording to obtain the time at which it is
   * replayed, on the traffic clock's monotonic time.
   */
  private long playbackOffsetUs;

  RecordingSource(FeedConfig config, TrafficClock clock) {
    this.config = config;
    this.clock = clock;
  }

  @Override
  public void read(FeedQueue queue, Runnable onOpened) throws IOException {
    try (RecordingFile file = new RecordingFile(Path.of(config.at()))) {
      switch (config.kind()) {
        case PCAP -> playPacketCapture(file, queue, onOpened);
        case CSV -> playCsv(file, queue, onOpened);
        default -> playAnyFormat(RecordedFeed.of(file, FeedKind.RECORDING), queue, onOpened);
      }
      file.cutOffNote().ifPresent(_ -> queue.countRejected(Capture.Reject.BROKEN_OFF));
    } catch (RefusedException e) {
      throw new FeedException(e.reply().sentence());
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void playAnyFormat(RecordedFeed feed, FeedQueue queue, Runnable onOpened)
      throws InterruptedException {
    var timeline = new RecordedTimeline(feed);
    Map<FeedKind, FeedStreamDecoder> decoders = new EnumMap<>(FeedKind.class);
    RecordedInput input = timeline.next();
    onOpened.run();
    long previousUs = input == null ? 0 : input.timeUs();
    long dueUs = clock.monotonicUs();
    for (; input != null; input = timeline.next()) {
      long stepUs = input.timeUs() - previousUs;
      previousUs = input.timeUs();
      // Where recordings were joined, the old tracks are lost first, or they would seem to jump.
      dueUs += stepUs < 0 ? 2 * config.limits().lostUs() : Math.min(stepUs, MAX_REPLAYED_GAP_US);
      if (stepUs < 0) {
        decoders.clear();
      }
      if (!waitUntil(dueUs)) {
        return;
      }
      queue.setPlayedArrival(input.timeUs(), dueUs);
      if (input.report() != null) {
        queue.addWithoutDelay(input.report());
      } else {
        decoders
            .computeIfAbsent(input.kind(), FeedStreamDecoder::create)
            .decodeChunk(input.bytes(), input.bytes().length, queue);
      }
    }
  }

  private void playCsv(RecordingFile file, FeedQueue queue, Runnable onOpened)
      throws IOException, InterruptedException {
    RecordingReader reader =
        new RecordingReader(
            file.lines(),
            problem -> {
              if (problem.reason() == RecordingReader.Reject.HEADER || playbackWait.isCancelled()) {
                throw new UncheckedIOException(new FeedException(problem.in(config.at())));
              }
              queue.countRejected(problem.reason(), problem.in(config.at()));
              queue.noteDropped(problem.reason(), problem.aircraft());
            });
    onOpened.run();
    TargetReport report = reader.nextReport();
    while (report != null && queueReportsWhenDue(report.timeUs(), List.of(report), queue)) {
      report = reader.nextReport();
    }
  }

  private void playPacketCapture(RecordingFile file, FeedQueue queue, Runnable onOpened)
      throws IOException, InterruptedException {
    if (!file.isPacketCapture()) {
      throw new FeedException("feed.trouble.no-capture", config.at());
    }
    CaptureReader reader = new CaptureReader(file::readBytes, queue::countRejected);
    onOpened.run();
    for (Capture.Datagram each = reader.next();
        each != null && !playbackWait.isCancelled();
        each = reader.next()) {
      // If a packet has no capture time, use the time of its first report.
      boolean timed = each.timeUs() != 0;
      Asterix decoded =
          Asterix.decode(
              each.payload(),
              timed ? each.timeUs() : Math.max(0, latestRecordingTimestampUs),
              0,
              queue::noteDropped);
      queue.countRejected(decoded.rejects());
      if (!decoded.reports().isEmpty()) {
        queueReportsWhenDue(
            timed ? each.timeUs() : decoded.reports().getFirst().timeUs(),
            decoded.reports(),
            queue);
      }
    }
  }

  /**
   * Waits until the reports are due and queues them. Returns false if the feed was stopped first.
   */
  private boolean queueReportsWhenDue(long timeUs, List<TargetReport> reports, FeedQueue queue)
      throws IOException, InterruptedException {
    if (latestRecordingTimestampUs < 0) {
      playbackOffsetUs = clock.monotonicUs() - timeUs;
    } else if (timeUs + MAX_OUT_OF_ORDER_US < latestRecordingTimestampUs) {
      throw new FeedException("feed.trouble.order");
    } else {
      playbackOffsetUs -= Math.max(0, timeUs - latestRecordingTimestampUs - MAX_REPLAYED_GAP_US);
    }
    latestRecordingTimestampUs = Math.max(latestRecordingTimestampUs, timeUs);
    if (!waitUntil(timeUs + playbackOffsetUs)) {
      return false;
    }
    reports.forEach(report ->
        queue.addWithoutDelay(
            report.at(report.timeUs() + playbackOffsetUs + clock.offsetFromMonotonicUs())));
    return true;
  }

  private boolean waitUntil(long timeUs) throws InterruptedException {
    long remainingUs = (timeUs - clock.monotonicUs()) / clock.playbackSpeed();
    return remainingUs <= 0
        ? !playbackWait.isCancelled()
        : playbackWait.await(Duration.ofNanos(Math.min(remainingUs, MAX_REPLAYED_GAP_US) * 1_000));
  }

  @Override
  public void close() {
    playbackWait.cancel();
  }
}
