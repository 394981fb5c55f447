package hotline.node.feed;

import hotline.traffic.modes.BeastStream;
import hotline.traffic.modes.ModeS;
import hotline.traffic.modes.ModeSReports;
import java.util.Arrays;

/**
 * Decodes a stream in the Beast format. The format's timestamp counter has no known epoch, so each
 * message is timed by its arrival.
 */
final class BeastReader implements FeedStreamDecoder {
  private final BeastStream stream = new BeastStream();
  private final ModeSReports modeSReportBuilder = new ModeSReports();
  private long countedSkippedBytes;
  private long countedStatusFrames;

  @Override
  public void decodeChunk(byte[] bytes, int length, FeedQueue queue) {
    for (BeastStream.Frame frame : stream.add(Arrays.copyOf(bytes, length))) {
      switch (ModeS.read(frame.bytes())) {
        case ModeS.Read(ModeS message) ->
            modeSReportBuilder
                .report(message, queue.nowUs(), frame.isMultilaterated())
                .ifPresentOrElse(queue::add, () -> queue.countRejected(ModeS.Reject.NO_TRACK_DATA));
        case ModeS.Rejected(ModeS.Reject reason) -> queue.countRejected(reason);
      }
    }
    long skipped = stream.skipped() - countedSkippedBytes;
    ReceiverOutput.BEAST_FRAMES
        .findOtherIn(bytes, skipped == length ? length : 0)
        .ifPresentOrElse(
            other -> queue.countRejected(other, skipped),
            () -> queue.countRejected(FeedQueue.DiscardReason.SKIPPED_BYTES, skipped));
    queue.countRejected(
        FeedQueue.DiscardReason.RECEIVER_STATUS, stream.statusFrames() - countedStatusFrames);
    countedSkippedBytes = stream.skipped();
    countedStatusFrames = stream.statusFrames();
  }
}
