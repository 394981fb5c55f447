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
  /**
   * An item of the stream, with the byte offset at which it ends and the time at which it was
   * appended.
   */
  private record AppendedItem(StreamItem item, long end, long timeNs) {}

  private final StreamId id;
  private final Signer signer;
  private final StreamSigner signerIdentity;
  private final StreamContents contents;
  private final StreamDigest fullDigest = new StreamDigest();
  private final StreamDigest acknowledgedDigest = new StreamDigest();
  private final Deque<AppendedItem> unacknowledged = new ArrayDeque<>();

  /**
   * The items for which the other party has not yet sent a signed receipt. This includes items that
   * its node has acknowledged only in an unsigned HTTP response.
   */
  private final Deque<AppendedItem> unconfirmed = new ArrayDeque<>();

  private long sentByteCount;

  public OutgoingStream(StreamId id, String node, Signer signer) {
    this.id = id;
    this.signer = signer;
    signerIdentity = new StreamSigner(id.party(), node, signer.publicKey().id());
    contents = new StreamContents(id.party());
  }

  public StreamSigner signer() {
    return signerIdentity;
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

  /** Returns a seal (a signature) over all items that have been appended so far. */
  public StreamSeal seal() {
    return id.seal(signer, fullDigest.length(), fullDigest.hash());
  }

  /**
   * Returns a signed batch of the oldest unacknowledged items, or empty if all items have been
   * acknowledged.
   *
   * @param bytesMax the maximum total size of the items; it must be at least the maximum size of
   *     one item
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
    sentByteCount = Math.max(sentByteCount, end.length());
    byte[] signature = id.seal(signer, end.length(), end.hash()).signature();
    return Optional.of(
        new VoiceBatch(id.call(), signerIdentity, acknowledgedDigest.length(), signature, bytes));
  }

  /**
   * Discards the items that the other node has acknowledged, given the stream length that it
   * reports. Items that were never sent are retained, even if the reported length includes them.
   */
  public void acknowledge(long length) {
    long end = Math.min(length, sentByteCount);
    while (!unacknowledged.isEmpty() && unacknowledged.getFirst().end() <= end) {
      acknowledgedDigest.update(unacknowledged.removeFirst().item().encode());
    }
  }

  /**
   * Marks the items that the other party's receipt covers as confirmed. The receipt is ignored
   * unless it is a valid seal of this stream.
   */
  public void confirm(StreamSeal receipt) {
    if (id.isValidSeal(receipt, signer.publicKey())) {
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

  /**
   * Returns the age of the oldest item for which the other party has not sent a signed receipt, or
   * 0 if there is none.
   */
  public long unconfirmedAgeNs(long nowNs) {
    return unconfirmed.isEmpty() ? 0 : nowNs - unconfirmed.getFirst().timeNs();
  }
}
