package hotline.voice.stream;

import hotline.record.signature.PublicKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The audio stream that the other party sends in a call. This class returns an item only after it
 * has verified a seal that covers the item.
 */
public final class IncomingStream {
  /**
   * How far the timestamps in the other party's stream may be ahead of the elapsed time by this
   * node's clock.
   */
  private static final long TIMESTAMP_LEAD_MS_MAX = 15_000;

  /**
   * The maximum average data rate of a stream. It allows for four tracks of maximum-size packets,
   * plus receipts and other control items.
   */
  private static final long BYTES_PER_MS_MAX = 36;

  private final StreamId id;
  private StreamContents contents;
  private StreamDigest digest = new StreamDigest();
  private @Nullable StreamSeal seal;
  private @Nullable StreamSigner signer;

  public IncomingStream(StreamId id) {
    this.id = id;
    contents = new StreamContents(id.party());
  }

  /**
   * Verifies a batch, and returns its new items. Items that arrived before are skipped, so a batch
   * can be repeated. An invalid batch changes nothing.
   *
   * @param elapsedMs an upper bound on the time since the stream began
   */
  public List<StreamItem> accept(VoiceBatch batch, PublicKey key, long elapsedMs)
      throws InvalidStreamException {
    long knownBytes = digest.length() - batch.offset();
    if (knownBytes < 0) {
      throw new InvalidStreamException("there is a gap before this batch of the audio stream");
    }
    if (knownBytes >= batch.items().length) {
      return List.of();
    }
    ByteBuffer buffer = ByteBuffer.wrap(batch.items()).position((int) knownBytes);
    long timeMsMax = elapsedMs + TIMESTAMP_LEAD_MS_MAX;
    StreamDigest extended = digest.copy();
    List<StreamItem> items = new ArrayList<>();
    while (buffer.hasRemaining()) {
      StreamItem item = StreamItem.read(buffer);
      extended.update(item.encode());
      if (item.timeMs() > timeMsMax || extended.length() > timeMsMax * BYTES_PER_MS_MAX) {
        throw new InvalidStreamException("the audio stream arrives faster than real time");
      }
      items.add(item);
    }
    StreamSeal next = new StreamSeal(extended.length(), extended.hash(), batch.signature());
    if (!id.isValidSeal(next, key)) {
      throw new InvalidStreamException("the signature of the audio batch is invalid");
    }
    StreamContents extendedContents = contents.copy();
    for (StreamItem item : items) {
      extendedContents.add(item);
    }
    contents = extendedContents;
    digest = extended;
    seal = next;
    signer = batch.signer();
    return items;
  }

  /** Returns the number of bytes that have been verified. */
  public long length() {
    return digest.length();
  }

  public StreamContents contents() {
    return contents;
  }

  /**
   * Returns the latest verified seal of the other party's stream, or empty if nothing has arrived.
   */
  public Optional<StreamSeal> seal() {
    return Optional.ofNullable(seal);
  }

  /** Returns the node that signs the stream, or empty if nothing has arrived. */
  public Optional<StreamSigner> signer() {
    return Optional.ofNullable(signer);
  }
}
