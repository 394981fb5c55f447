package hotline.voice.recording;

import hotline.api.view.CallViews.CallArrival;
import hotline.api.view.CallViews.CallPassage;
import hotline.api.view.CallViews.CallReception;
import hotline.voice.stream.InvalidStreamException;
import hotline.voice.stream.OpusPacket;
import hotline.voice.stream.StreamContents;
import hotline.voice.stream.StreamItem;
import hotline.voice.stream.StreamSeal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Compares the speech in a recording with the listener's receipts. A speaker chooses the times of
 * its own packets, so only the receipts show by when they had arrived. The player, the export and
 * the verifier all use this analysis. It checks no signatures.
 */
public final class ReceptionAnalysis {
  /** The delay that counts as late. It allows for the second that passes between two receipts. */
  private static final long LATE_AFTER_MS = 3_000;

  private static final long PASSAGE_GAP_MS = 1_000;

  /** The limit on the passages of one kind. Further ones are merged, so that none is hidden. */
  private static final int PASSAGES_PER_KIND_MAX = 10;

  /** For each length of the speaker's stream, the time of the first receipt that covers it. */
  private final NavigableMap<Long, Long> receiptTimesByLength = new TreeMap<>();

  private final long[] skippedPacketsByTrack = new long[StreamContents.TRACKS_MAX];
  private boolean listenerEnded;

  private ReceptionAnalysis() {}

  /** Returns how each party's speech was received, beginning with the caller's. */
  public static List<CallReception> of(CallSignals call, List<SealedStream> streams)
      throws InvalidStreamException {
    List<CallReception> all = new ArrayList<>();
    for (String speaker : List.of(call.caller(), call.calledParty())) {
      String listener = call.otherPartyOf(speaker);
      byte[] speech = bytesOf(speaker, streams);
      ReceptionAnalysis analysis = new ReceptionAnalysis();
      analysis.readListener(bytesOf(listener, streams));
      long claimedLength =
          call.sealInEndMessage(speaker, speaker).map(StreamSeal::length).orElse(0L);
      all.add(
          new CallReception(
              speaker,
              listener,
              analysis.findDoubtfulPassages(speech),
              Arrays.stream(analysis.skippedPacketsByTrack).sum() * OpusPacket.DURATION_MS,
              Math.max(0, claimedLength - speech.length)));
    }
    return all;
  }

  private static byte[] bytesOf(String party, List<SealedStream> streams) {
    return streams.stream()
        .filter(each -> each.signer().party().equals(party))
        .findFirst()
        .map(SealedStream::bytes)
        .orElse(new byte[0]);
  }

  private void readListener(byte[] stream) throws InvalidStreamException {
    ByteBuffer buffer = ByteBuffer.wrap(stream);
    while (buffer.hasRemaining()) {
      StreamItem item = StreamItem.read(buffer);
      switch (item.type()) {
        case StreamItem.RECEIPT ->
            StreamSeal.decode(item.body())
                .filter(seal -> receiptTimesByLength.ceilingKey(seal.length()) == null)
                .ifPresent(seal -> receiptTimesByLength.put(seal.length(), item.timeMs()));
        case StreamItem.PLAYED -> readPlayedReport(item);
        case StreamItem.END -> listenerEnded = true;
        default -> {}
      }
    }
  }

  /** Retains the highest count of each track, because every page reports its own running total. */
  private void readPlayedReport(StreamItem item) {
    if (item.body().length == 2 * Integer.BYTES && item.track() < StreamContents.TRACKS_MAX) {
      int skipped = ByteBuffer.wrap(item.body()).getInt(Integer.BYTES);
      skippedPacketsByTrack[item.track()] = Math.max(skippedPacketsByTrack[item.track()], skipped);
    }
  }

  private List<CallPassage> findDoubtfulPassages(byte[] speech) throws InvalidStreamException {
    List<CallPassage> late = new ArrayList<>();
    List<CallPassage> withoutReceipt = new ArrayList<>();
    ByteBuffer buffer = ByteBuffer.wrap(speech);
    while (buffer.hasRemaining()) {
      StreamItem item = StreamItem.read(buffer);
      if (item.type() == StreamItem.AUDIO) {
        long endMs = item.timeMs() + OpusPacket.DURATION_MS;
        Map.Entry<Long, Long> receipt = receiptTimesByLength.ceilingEntry((long) buffer.position());
        if (receipt == null) {
          CallArrival arrival = listenerEnded ? CallArrival.AFTER_CALL : CallArrival.UNCONFIRMED;
          withoutReceipt.add(new CallPassage(item.timeMs(), endMs, arrival, null));
        } else if (receipt.getValue() - endMs > LATE_AFTER_MS) {
          late.add(new CallPassage(item.timeMs(), endMs, CallArrival.LATE, receipt.getValue()));
        }
      }
    }
    List<CallPassage> all = new ArrayList<>(merge(late));
    all.addAll(merge(withoutReceipt));
    all.sort(Comparator.comparingLong(CallPassage::fromMs));
    return all;
  }

  /** Joins neighbouring passages of one kind, across ever longer gaps until few enough remain. */
  private static List<CallPassage> merge(List<CallPassage> packets) {
    List<CallPassage> passages =
        packets.stream().sorted(Comparator.comparingLong(CallPassage::fromMs)).toList();
    long gapMs = PASSAGE_GAP_MS;
    do {
      List<CallPassage> merged = new ArrayList<>();
      for (CallPassage each : passages) {
        boolean adjoins = !merged.isEmpty() && each.fromMs() - merged.getLast().toMs() <= gapMs;
        merged.add(adjoins ? join(merged.removeLast(), each) : each);
      }
      passages = merged;
      gapMs *= 2;
    } while (passages.size() > PASSAGES_PER_KIND_MAX);
    return passages;
  }

  private static CallPassage join(CallPassage first, CallPassage second) {
    Long firstMs = first.arrivedByMs();
    Long secondMs = second.arrivedByMs();
    return new CallPassage(
        first.fromMs(),
        Math.max(first.toMs(), second.toMs()),
        first.arrival(),
        firstMs == null || secondMs == null ? null : Long.valueOf(Math.max(firstMs, secondMs)));
  }

  /** Describes a passage in English, for the verifier and for the chapters of an exported file. */
  public static String describe(CallReception reception, CallPassage passage) {
    String speech =
        "the speech of %s from %s to %s"
            .formatted(reception.speaker(), seconds(passage.fromMs()), seconds(passage.toMs()));
    Long arrivedByMs = passage.arrivedByMs();
    String listener = reception.listener();
    if (arrivedByMs != null) {
      return "According to %s, %s arrived late, by %s at the latest."
          .formatted(listener, speech, seconds(arrivedByMs));
    }
    return passage.arrival() == CallArrival.AFTER_CALL
        ? "According to %s, %s had not arrived when the call ended.".formatted(listener, speech)
        : "The stream of %s breaks off before it confirms %s.".formatted(listener, speech);
  }

  private static String seconds(long ms) {
    return String.format(Locale.ROOT, "%.2f s", ms / 1_000.0);
  }
}
