package hotline.node.record.host;

import hotline.node.order.NotOrderedException;
import hotline.node.order.Sequencer;
import hotline.node.record.StateTrust;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A sequencer that orders no statements until the host's record has been compared with the other
 * parties' copies. A host that was restored from an old backup cannot detect that by itself, and
 * would otherwise begin a second history with its first new entry. This class is thread-safe.
 */
final class PeerCheckedSequencer implements Sequencer {
  /**
   * How long the host waits to compare its record with the copies of all parties. After that time a
   * subset is sufficient, provided that it is large enough to include a cosigner of every confirmed
   * entry.
   */
  static final Duration ALL_PARTIES_CHECK_TIMEOUT = Duration.ofSeconds(10);

  private final Sequencer sequencer;
  private final Supplier<List<String>> otherParties;
  private final IntSupplier cosignersNeeded;
  private final InstantSource clock;
  private final StateTrust stateTrust;

  /** The parties whose copies are not ahead of the host's. Guarded by this. */
  private final Set<String> verifiedParties = new TreeSet<>();

  /** The parties that have been contacted, successfully or not. Guarded by this. */
  private final Set<String> contactedParties = new TreeSet<>();

  /** When the comparison with the other parties' copies began. Guarded by this object's lock. */
  private Instant peerCheckStart = Instant.EPOCH;

  private boolean hasPublishedEntries;

  /**
   * Whether this machine belongs to a group of host machines. In a group, only the leader refuses
   * submissions while it waits for the comparison with the other parties' copies.
   */
  private boolean inGroup;

  private volatile boolean peerCheckComplete;

  /**
   * Creates a sequencer that delegates to {@code sequencer}.
   *
   * @param otherParties supplies the other current parties that have a configured address
   * @param cosignersNeeded supplies how many of them must cosign to confirm an entry
   */
  PeerCheckedSequencer(
      Sequencer sequencer,
      Supplier<List<String>> otherParties,
      IntSupplier cosignersNeeded,
      InstantSource clock,
      StateTrust stateTrust) {
    this.stateTrust = stateTrust;
    this.sequencer = sequencer;
    this.otherParties = otherParties;
    this.cosignersNeeded = cosignersNeeded;
    this.clock = clock;
  }

  /**
   * Starts waiting for the host's record to be compared with the other parties' copies.
   *
   * @param hasPublishedEntries whether this machine has any published entries. If it has none, one
   *     attempt to contact each party is enough, because they may not have started yet either
   */
  synchronized void startPeerCheck(boolean hasPublishedEntries) {
    this.hasPublishedEntries = hasPublishedEntries;
    this.peerCheckStart = clock.instant();
    peerCheckComplete = otherParties.get().isEmpty();
  }

  /**
   * Records that a party's copy of the record could not be compared, or that the comparison did not
   * rule out a loss of entries.
   */
  synchronized void onPartyCopyUnverified(String party) {
    contactedParties.add(party);
    completePeerCheckIfReady();
  }

  /** Records that a party's copy contains nothing that this host lacks. */
  synchronized void onPartyCopyVerified(String party) {
    contactedParties.add(party);
    verifiedParties.add(party);
    completePeerCheckIfReady();
  }

  private void completePeerCheckIfReady() {
    if (peerCheckComplete) {
      return;
    }
    List<String> all = otherParties.get();
    if (!hasPublishedEntries) {
      peerCheckComplete = contactedParties.containsAll(all);
      return;
    }
    // Any group of this many parties includes at least one cosigner of every confirmed entry.
    int minVerifiedParties = Math.max(1, all.size() - cosignersNeeded.getAsInt() + 1);
    boolean timedOut = clock.instant().isAfter(peerCheckStart.plus(ALL_PARTIES_CHECK_TIMEOUT));
    peerCheckComplete =
        verifiedParties.containsAll(all)
            || (timedOut && verifiedParties.size() >= minVerifiedParties);
  }

  /**
   * Returns whether this machine is refusing statements until its record has been compared with the
   * other parties' copies.
   */
  boolean isAwaitingPeers() {
    return !peerCheckComplete && isStandaloneOrLeader();
  }

  /**
   * Returns whether the comparison with the other parties' copies of the record has finished or was
   * skipped.
   */
  boolean isPeerCheckComplete() {
    return peerCheckComplete;
  }

  /** Returns whether this machine is standalone or leads its group. */
  private boolean isStandaloneOrLeader() {
    return !inGroup || sequencer.isLeading();
  }

  @Override
  public boolean setGroupListener(GroupListener listener) {
    inGroup = sequencer.setGroupListener(listener);
    return inGroup;
  }

  @Override
  public byte[] queryLeader(byte[] query) throws IOException {
    return sequencer.queryLeader(query);
  }

  @Override
  public boolean isLeading() {
    return sequencer.isLeading();
  }

  /**
   * Skips the comparison with the other parties' copies of the record. This is done when an
   * operator starts the sequencer, or when the group already has a leader that is ordering entries.
   */
  void skipPeerCheck() {
    peerCheckComplete = true;
  }

  /** Returns the parties whose copies have not been verified yet. */
  synchronized List<String> unverifiedParties() {
    return otherParties.get().stream()
        .filter(each -> !verifiedParties.contains(each))
        .sorted()
        .toList();
  }

  /** Resubmits a statement that this host ordered before, without waiting for the other parties. */
  CompletableFuture<byte[]> resubmit(byte[] entry) {
    return sequencer.submit(entry, null);
  }

  @Override
  public CompletableFuture<byte[]> submit(byte[] entry, @Nullable Object hint) {
    if (!stateTrust.isVerifiedOrConfirmedByPeer()) {
      return CompletableFuture.failedFuture(
          new NotOrderedException(
              NotOrderedException.Reason.STOPPED,
              "The host has just started and is verifying its state.",
              null));
    }
    return peerCheckComplete || !isStandaloneOrLeader()
        ? sequencer.submit(entry, hint)
        : CompletableFuture.failedFuture(
            new NotOrderedException(
                NotOrderedException.Reason.STOPPED,
                "The sequencer is waiting to compare its record with the other parties' copies.",
                null));
  }

  @Override
  public boolean isRunning() {
    return (peerCheckComplete || !isStandaloneOrLeader())
        && stateTrust.isVerifiedOrConfirmedByPeer()
        && sequencer.isRunning();
  }

  @Override
  public void start() throws IOException {
    sequencer.start();
  }

  @Override
  public void stop() throws IOException {
    sequencer.stop();
  }

  @Override
  public void close() throws IOException {
    sequencer.close();
  }
}
