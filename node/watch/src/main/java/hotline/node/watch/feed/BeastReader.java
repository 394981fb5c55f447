package hotline.node.watch.feed;

import hotline.traffic.modes.BeastStream;
import hotline.traffic.modes.ModeS;
import hotline.traffic.modes.ModeSReports;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Decodes a stream in the Beast format. The format's timestamp counter has no known epoch, so each
 * message is timed by its arrival.
 */
final class BeastReader implements FeedStreamDecoder {
  private static final int LONG_FRAME_BYTES = 14;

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
        case ModeS.Rejected(ModeS.Reject reason) -> {
          queue.countRejected(reason);
          addressOfLostPosition(frame.bytes(), reason)
              .ifPresent(each -> queue.noteDropped(reason, each));
        }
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

  /**
   * Returns the address in a rejected frame that appears to be an extended squitter with an
   * airborne position. Other frames do not state an address, or would not have given a track.
   */
  private static Optional<String> addressOfLostPosition(byte[] frame, ModeS.Reject reason) {
    if (frame.length != LONG_FRAME_BYTES) {
      return Optional.empty();
    }
    int typeCode = (frame[4] & 0xff) >> 3;
    boolean isPosition = typeCode >= 9 && typeCode <= 22 && typeCode != 19;
    return reason == ModeS.Reject.COARSE_TIS_B || (reason == ModeS.Reject.PARITY && isPosition)
        ? Optional.of(HexFormat.of().formatHex(frame, 1, 4))
        : Optional.empty();
  }
}
