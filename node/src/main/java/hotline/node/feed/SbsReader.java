package hotline.node.feed;

import hotline.traffic.report.TargetReport;
import hotline.traffic.sbs.SbsLine;
import hotline.traffic.sbs.SbsStream;

/** Decodes a stream of lines in the BaseStation (SBS) format. */
final class SbsReader implements FeedStreamDecoder {
  private final SbsStream stream = new SbsStream();

  @Override
  public void decodeChunk(byte[] bytes, int length, FeedQueue queue) {
    for (String line : stream.add(bytes, length)) {
      acceptLine(line, queue);
    }
  }

  private static void acceptLine(String line, FeedQueue queue) {
    switch (SbsLine.parse(line)) {
      case SbsLine.Message(TargetReport report) -> queue.add(report);
      case SbsLine.Rejected(SbsLine.Reject reason) -> queue.countRejected(reason);
    }
  }
}
