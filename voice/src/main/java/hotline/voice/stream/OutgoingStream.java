package hotline.voice.stream;

import hotline.record.signature.Signer;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * The audio stream that this party sends in a call. It retains each item until the other node has
 * acknowledged it, so that a lost batch can be sent again.
 */
public final class OutgoingStream {
  /** An item, the length of the stream up to its end, and the time at which it was appended. */
  private record AppendedItem(StreamItem item, long end, long timeNs) {}

  private final StreamId id;
  private final Signer signer;
  private final StreamSigner signerName;
  private final StreamContents contents;
  private final StreamDigest fullDigest = new StreamDigest();
  private final StreamDigest acknowledgedDigest = new StreamDigest();
  private final Deque<AppendedItem> unacknowledged = new ArrayDeque<>();

  /**
   * The items that no signed receipt covers yet. They include items that the other node has only
   * acknowledged in an unsigned HTTP response.
   */
  private final Deque<AppendedItem> unconfirmed = new ArrayDeque<>();

  private long sentLength;

  public OutgoingStream(StreamId id, String node, Signer signer) {
    this.id = id;
    this.signer = signer;
    signerName = new StreamSigner(id.party(), node, signer.publicKey().id());
    contents = new StreamContents(id.party());
  }

  public StreamSigner signer() {
    return signerName;
  }

  public StreamContents contents() {
    return contents;
  }

  /**
   * Appends an item to the stream, and queues it for sending.
   *
   * @throws IllegalArgumentException if the item violates the rules of {@link StreamContents}
   */
  public void append(StreamItem item, long nowNs) {
    try {
      contents.add(item);
    } catch (InvalidStreamException e) {
      throw new IllegalArgumentException(e);
    }
    fullDigest.update(item.encode());
    AppendedItem appended = new AppendedItem(item, fullDigest.length(), nowNs);
    unacknowledged.addLast(appended);
    unconfirmed.addLast(appended);
  }

  /** Returns a seal over all items that have been appended so far. */
  public StreamSeal seal() {
    return id.seal(signer, fullDigest.length(), fullDigest.hash());
  }

  /**
   * Signs the oldest unacknowledged items that fit into {@code bytesMax}, which must have room for
   * any one item. Returns empty if all items have been acknowledged.
   */
  public Optional<VoiceBatch> nextBatch(int bytesMax) {
    if (unacknowledged.isEmpty()) {
      return Optional.empty();
    }
    ByteArrayOutputStream items = new ByteArrayOutputStream();
    for (AppendedItem each : unacknowledged) {
      if (items.size() + each.item().size() > bytesMax) {
        break;
      }
      items.writeBytes(each.item().encode());
    }
    byte[] bytes = items.toByteArray();
    StreamDigest end = acknowledgedDigest.copy();
    end.update(bytes);
    sentLength = Math.max(sentLength, end.length());
    byte[] signature = id.seal(signer, end.length(), end.hash()).signature();
    return Optional.of(
        new VoiceBatch(id.call(), signerName, acknowledgedDigest.length(), signature, bytes));
  }

  /**
   * Discards the items that the other node has acknowledged, given the stream length that it
   * reports. Items that were never sent are retained, whatever length it reports.
   */
  public void acknowledge(long length) {
    long end = Math.min(length, sentLength);
    while (!unacknowledged.isEmpty() && unacknowledged.getFirst().end() <= end) {
      acknowledgedDigest.update(unacknowledged.removeFirst().item().encode());
    }
  }

  /**
   * Marks the items that the other party's receipt covers as confirmed. The receipt is ignored
   * unless it is a valid seal of this stream.
   */
  public void confirm(StreamSeal receipt) {
    if (id.isSealedBy(receipt, signer.publicKey())) {
      while (!unconfirmed.isEmpty() && unconfirmed.getFirst().end() <= receipt.length()) {
        unconfirmed.removeFirst();
      }
    }
  }

  public boolean isFullyAcknowledged() {
    return unacknowledged.isEmpty();
  }

  /** Returns the age of the oldest item that has not been acknowledged, or 0 if there is none. */
  public long unacknowledgedAgeNs(long nowNs) {
    return unacknowledged.isEmpty() ? 0 : nowNs - unacknowledged.getFirst().timeNs();
  }

  /** Returns the age of the oldest item that no receipt covers, or 0 if there is none. */
  public long unconfirmedAgeNs(long nowNs) {
    return unconfirmed.isEmpty() ? 0 : nowNs - unconfirmed.getFirst().timeNs();
  }
}
