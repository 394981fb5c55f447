package hotline.node.watch.feed;

import hotline.traffic.report.Reason;
import hotline.traffic.report.TargetReport;
import hotline.traffic.sbs.SbsLine;
import hotline.traffic.sbs.SbsStream;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes a stream of lines in the BaseStation (SBS) format. */
final class SbsReader implements FeedStreamDecoder {
  private static final Pattern ADDRESS_COLUMN = Pattern.compile("(?:[^,]*,){4}([^,]*),");

  private final SbsStream stream = new SbsStream();

  @Override
  public void decodeChunk(byte[] bytes, int length, FeedQueue queue) {
    List<String> texts = stream.add(bytes, length);
    List<SbsLine> lines = texts.stream().map(SbsLine::parse).toList();
    boolean hasMessage = lines.stream().anyMatch(SbsLine.Message.class::isInstance);
    Reason other =
        hasMessage ? null : ReceiverOutput.SBS_TEXT.findOtherIn(bytes, length).orElse(null);
    for (int i = 0; i < lines.size(); i++) {
      switch (lines.get(i)) {
        case SbsLine.Message(TargetReport report) -> queue.add(report);
        case SbsLine.Rejected(SbsLine.Reject reason) -> {
          queue.countRejected(other == null ? reason : other);
          Matcher address = ADDRESS_COLUMN.matcher(texts.get(i));
          if (address.lookingAt()) {
            queue.noteDropped(reason, address.group(1).replace("\"", ""));
          }
        }
      }
    }
  }
}
