package hotline.node.watch.feed;

import hotline.api.view.traffic.FeedKind;
import hotline.traffic.asterix.Asterix;
import hotline.traffic.pcap.Capture;
import hotline.traffic.report.TargetReport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A recording of ASTERIX, in which each category counts as a feed of its own. */
final class RecordedAsterix extends RecordedFeed {
  private static final List<Integer> CATEGORIES = List.of(62, 21);

  private final Map<String, Long> skipped = new TreeMap<>();
  private final Deque<RecordedInput> pending = new ArrayDeque<>();
  private final AsterixDatagrams datagrams;
  private final List<Integer> categories;

  /** Decides the day to which a time of day belongs. */
  private long latestUs = RecordedInput.UNDATED_ORIGIN_US * 3 / 2;

  /** Reads one category, or both if {@code only} is 0. */
  RecordedAsterix(RecordingFile file, int only) throws IOException {
    super(file);
    categories = only == 0 ? CATEGORIES : List.of(only);
    datagrams = new AsterixDatagrams(file, file.isPacketCapture(), this::countSkipped);
  }

  /**
   * Returns whether a file begins with blocks that were received as UDP datagrams, of which one has
   * a known category.
   */
  static boolean looksRaw(byte[] head) {
    int datagramBytesMax = 9_000;
    for (int at = 0; at + AsterixDatagrams.BLOCK_HEADER_BYTES <= head.length; ) {
      int length = ByteBuffer.wrap(head).getChar(at + 1);
      if (length <= AsterixDatagrams.BLOCK_HEADER_BYTES || length > datagramBytesMax) {
        return false;
      }
      if (CATEGORIES.contains((int) head[at])) {
        return true;
      }
      at += length;
    }
    return false;
  }

  @Override
  @Nullable RecordedInput next() {
    while (pending.isEmpty()) {
      Capture.Datagram datagram = datagrams.next();
      if (datagram == null) {
        return null;
      }
      categories.forEach(each -> offer(datagram, each));
      if (pending.isEmpty()) {
        countSkipped(Asterix.Reject.OTHER_CATEGORY.name());
      }
    }
    return pending.poll();
  }

  private void offer(Capture.Datagram datagram, int category) {
    byte[] bytes = datagram.payload();
    List<TargetReport> reports = Asterix.decode(bytes, latestUs, category).reports();
    if (!reports.isEmpty() || (bytes.length > 0 && bytes[0] == category)) {
      long timeUs =
          datagram.timeUs() != 0
              ? datagram.timeUs()
              : reports.stream()
                  .filter(this::hasOwnTime)
                  .mapToLong(TargetReport::timeUs)
                  .max()
                  .orElse(0);
      latestUs = timeUs == 0 ? latestUs : timeUs;
      pending.add(
          new RecordedInput(category == 62 ? FeedKind.CAT062 : FeedKind.CAT021, timeUs, bytes));
    }
  }

  /** Returns false if the decoder has dated a report by its assumed time of reception. */
  private boolean hasOwnTime(TargetReport report) {
    return report.timeUs() != latestUs || !report.quality().suspect();
  }

  private void countSkipped(String reason) {
    if (reason.equals(Asterix.Reject.BAD_LENGTH.name())
        || reason.equals(Capture.Reject.BROKEN_OFF.name())) {
      addNote("The file is damaged or cut off. Whatever follows that point was not played.");
    }
    skipped.merge(reason, 1L, Long::sum);
  }

  @Override
  public Map<String, Long> skipped() {
    return skipped;
  }
}
