package hotline.node.feed;

import hotline.traffic.report.Reason;
import hotline.traffic.report.TargetReport;
import hotline.traffic.sbs.SbsLine;
import hotline.traffic.sbs.SbsStream;
import java.util.List;

/** Decodes a stream of lines in the BaseStation (SBS) format. */
final class SbsReader implements FeedStreamDecoder {
  private final SbsStream stream = new SbsStream();

  @Override
  public void decodeChunk(byte[] bytes, int length, FeedQueue queue) {
    List<SbsLine> lines = stream.add(bytes, length).stream().map(SbsLine::parse).toList();
    boolean hasMessage = lines.stream().anyMatch(SbsLine.Message.class::isInstance);
    Reason other =
        hasMessage ? null : ReceiverOutput.SBS_TEXT.findOtherIn(bytes, length).orElse(null);
    for (SbsLine line : lines) {
      switch (line) {
        case SbsLine.Message(TargetReport report) -> queue.add(report);
        case SbsLine.Rejected(SbsLine.Reject reason) ->
            queue.countRejected(other == null ? reason : other);
      }
    }
  }
}
