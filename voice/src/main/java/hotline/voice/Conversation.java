package hotline.voice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.CallConnection;
import hotline.api.view.CallViews.CallParticipant;
import hotline.api.view.CallViews.EndReason;
import hotline.record.signature.PublicKey;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import hotline.voice.recording.StoredCall.StoredStream;
import hotline.voice.stream.IncomingStream;
import hotline.voice.stream.InvalidStreamException;
import hotline.voice.stream.OutgoingStream;
import hotline.voice.stream.StreamContents;
import hotline.voice.stream.StreamId;
import hotline.voice.stream.StreamItem;
import hotline.voice.stream.StreamSeal;
import hotline.voice.stream.VoiceBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The audio of a call that has been answered: this party's stream, the other party's stream, and
 * the people who are connected to them.
 *
 * <p>After it has <i>ended</i>, a conversation accepts no more speech, but the nodes continue to
 * exchange what has been spoken, so that both have the same recording. It is <i>closed</i> once
 * that exchange is complete or has been given up.
 *
 * <p>This class is thread-safe. It never waits for the disk or the network.
 */
final class Conversation {
  private static final Duration DURATION_MAX = Duration.ofHours(1);
  private static final Duration RECEIPT_INTERVAL = Duration.ofSeconds(1);
  private static final Duration RECEIPT_WARNING_AGE = Duration.ofSeconds(3);

  /**
   * How long a call continues without receipts from the other party, or without any connected
   * browser page of this party.
   */
  private static final Duration OUTAGE_TIMEOUT = Duration.ofSeconds(60);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(15);

  /**
   * The longest time for which the end message is delayed, so that it can include the seal over the
   * other party's final items.
   */
  private static final Duration END_MESSAGE_DELAY_MAX = Duration.ofSeconds(3);

  /**
   * The length of the outgoing stream at which this node ends the call. It is below the maximum
   * length of a stream, so that the closing items still fit.
   */
  private static final int HANG_UP_STREAM_BYTES = StreamContents.STREAM_BYTES_MAX - 4_096;

  /**
   * The bytes of a stream that are not yet on disk, and the stream's metadata including those
   * bytes.
   */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared or hashed.
  record UnwrittenBytes(StoredStream stream, byte[] bytes) {}

  private final CallHost host;
  private final String otherParty;
  private final Runnable onItemAppended;
  private final long rangNs;
  private final long startNs;
  private final OutgoingStream outgoing;
  private final IncomingStream incoming;
  private final RecordingBuffer outgoingBuffer = new RecordingBuffer();
  private final RecordingBuffer incomingBuffer = new RecordingBuffer();
  private final PlaybackBuffer playback = new PlaybackBuffer();
  private final List<Seat> seats = new ArrayList<>();
  private long lastPageConnectedNs;
  private long lastReceiptNs;
  private long roundTripNs;
  private boolean recording = true;
  private boolean receiptOverdue;
  private @Nullable EndReason endReason;
  private long endedNs;
  private boolean closed;

  /**
   * Creates the conversation, and starts this party's outgoing stream.
   *
   * @param rangNs when the call began to ring at this node, which is before either stream began
   * @param onItemAppended is run whenever there is something to send; it must not block
   */
  Conversation(
      CallHost host, StatementId call, String otherParty, long rangNs, Runnable onItemAppended) {
    this.host = host;
    this.otherParty = otherParty;
    this.rangNs = rangNs;
    this.onItemAppended = onItemAppended;
    CallHost.Identity own = host.identity();
    outgoing =
        new OutgoingStream(new StreamId(own.line(), call, own.party()), own.node(), own.signer());
    incoming = new IncomingStream(new StreamId(own.line(), call, otherParty));
    startNs = host.nanoTime();
    lastPageConnectedNs = startNs;
    lastReceiptNs = startNs;
    append(StreamItem.recording(0, true));
  }

  private long elapsedMs() {
    return TimeUnit.NANOSECONDS.toMillis(host.nanoTime() - startNs);
  }

  private void append(StreamItem item) {
    outgoing.append(item, host.nanoTime());
    if (recording) {
      outgoingBuffer.add(item);
    }
    onItemAppended.run();
  }

  /**
   * Connects a browser page to the call. A page that reconnects gets its previous track. A new page
   * reuses a disconnected track of the same person if there is one, and otherwise gets a new track.
   */
  synchronized CallConnection join(Seat.Person person, String page, @Nullable Long from) {
    if (endReason != null) {
      throw new RefusedException(RefusalCodes.CALL_OVER, Sentence.of("voice.refused.over"));
    }
    List<Seat> previous = seats.stream().filter(each -> each.person.equals(person)).toList();
    Seat seat =
        previous.stream()
            .filter(each -> each.belongsToPage(page))
            .findFirst()
            .or(() -> previous.stream().filter(each -> !each.isConnected()).findFirst())
            .orElseGet(() -> addSeat(person));
    long next = playback.nextSequence();
    SeatConnection connection =
        new SeatConnection(this, seat, playback, from == null ? next : Math.min(from, next));
    seat.connect(connection, page);
    return connection;
  }

  private Seat addSeat(Seat.Person person) {
    int track =
        IntStream.range(0, StreamContents.TRACKS_MAX)
            .filter(candidate -> seats.stream().noneMatch(each -> each.track == candidate))
            .filter(_ -> outgoing.contents().allowsAnotherJoin())
            .findFirst()
            .orElseThrow(() ->
                new RefusedException(RefusalCodes.CALL_FULL, Sentence.of("voice.refused.full")));
    Seat seat = new Seat(track, person);
    seats.add(seat);
    append(StreamItem.joined(track, elapsedMs(), person.post(), person.role(), person.name()));
    host.onCallChanged();
    return seat;
  }

  synchronized void disconnect(SeatConnection connection) {
    if (connection.seat.isUsedBy(connection)) {
      connection.seat.disconnect(host.nanoTime());
    }
  }

  synchronized void addSpeech(SeatConnection connection, long number, byte[] opus) {
    Seat seat = connection.seat;
    if (acceptsItemFrom(connection)) {
      seat.assignTime(number, elapsedMs(), outgoing.contents().audioEndMs(seat.track))
          .ifPresent(timeMs -> {
            StreamItem item = new StreamItem(StreamItem.AUDIO, seat.track, timeMs, opus);
            append(item);
            playback.add(true, item, host.nanoTime());
          });
    }
  }

  synchronized void addPlayedReport(
      SeatConnection connection, int track, long played, long skipped) {
    if (acceptsItemFrom(connection) && connection.seat.admitReport(track, elapsedMs())) {
      append(StreamItem.played(track, elapsedMs(), played, skipped));
    }
  }

  private boolean acceptsItemFrom(SeatConnection connection) {
    return endReason == null
        && connection.seat.isUsedBy(connection)
        && outgoing.contents().length() <= HANG_UP_STREAM_BYTES;
  }

  synchronized CallConnection.Status statusOf(SeatConnection connection) {
    return new CallConnection.Status(
        connection.seat.track,
        TimeUnit.NANOSECONDS.toMillis(outgoing.unconfirmedAgeNs(host.nanoTime())),
        TimeUnit.NANOSECONDS.toMillis(roundTripNs),
        endReason,
        !connection.seat.isUsedBy(connection));
  }

  /**
   * Returns whether the conversation is open and the batch has the same signer as any earlier
   * batches from the other party.
   */
  synchronized boolean acceptsSignerOf(VoiceBatch batch) {
    return !closed && incoming.signer().map(batch.signer()::equals).orElse(true);
  }

  /**
   * Verifies a batch, plays its speech, and returns the verified length of the stream. An invalid
   * batch ends the call.
   */
  synchronized long receive(VoiceBatch batch, PublicKey key) throws InvalidStreamException {
    if (closed) {
      return incoming.length();
    }
    long nowNs = host.nanoTime();
    List<StreamItem> items;
    try {
      items = incoming.accept(batch, key, TimeUnit.NANOSECONDS.toMillis(nowNs - rangNs));
    } catch (InvalidStreamException e) {
      abort(EndReason.INVALID_STREAM);
      throw e;
    }
    StreamItem receipt = null;
    boolean changed = false;
    for (StreamItem item : items) {
      if (recording) {
        incomingBuffer.add(item);
      }
      switch (item.type()) {
        case StreamItem.AUDIO -> playback.add(false, item, nowNs);
        case StreamItem.RECEIPT -> receipt = item;
        case StreamItem.PRESENCE -> changed = true;
        default -> {}
      }
    }
    if (receipt != null) {
      StreamSeal.decode(receipt.body()).ifPresent(outgoing::confirm);
    }
    incoming.contents().endReason().ifPresent(this::end);
    if (changed) {
      host.onCallChanged();
    }
    return incoming.length();
  }

  /** Returns whether there are items to send, which includes those that must be sent again. */
  synchronized boolean hasUnsentItems() {
    return !closed && !outgoing.isFullyAcknowledged();
  }

  /** Returns the next batch to send, or empty if there is none. */
  synchronized Optional<VoiceBatch> nextBatch(int bytesMax) {
    return closed ? Optional.empty() : outgoing.nextBatch(bytesMax);
  }

  /** Applies the other node's response, and returns the age of the speech that is still unsent. */
  synchronized Duration acknowledge(long length, Duration roundTrip) {
    outgoing.acknowledge(length);
    roundTripNs = roundTrip.toNanos();
    return Duration.ofNanos(outgoing.unacknowledgedAgeNs(host.nanoTime()));
  }

  /**
   * Signs the receipt that is due, and enforces the time limits. Call it several times a second.
   */
  synchronized void tick() {
    long nowNs = host.nanoTime();
    if (endReason != null) {
      closed |= isExchangeComplete() || nowNs - endedNs > CLOSE_TIMEOUT.toNanos();
      return;
    }
    if (nowNs - lastReceiptNs >= RECEIPT_INTERVAL.toNanos()) {
      lastReceiptNs = nowNs;
      appendReceipt();
    }
    for (Seat seat : List.copyOf(seats)) {
      if (seat.isConnected()) {
        lastPageConnectedNs = nowNs;
      } else if (seat.hasTimedOut(nowNs)) {
        seats.remove(seat);
        append(StreamItem.left(seat.track, elapsedMs()));
        host.onCallChanged();
      }
    }
    long unconfirmedNs = outgoing.unconfirmedAgeNs(nowNs);
    if (receiptOverdue != (unconfirmedNs > RECEIPT_WARNING_AGE.toNanos())) {
      receiptOverdue = !receiptOverdue;
      host.onCallChanged();
    }
    if (outgoingBuffer.isOverfull() || incomingBuffer.isOverfull()) {
      stopRecording();
    }
    if (Math.max(unconfirmedNs, outgoing.unacknowledgedAgeNs(nowNs)) > OUTAGE_TIMEOUT.toNanos()) {
      end(EndReason.CONNECTION_LOST);
    } else if (nowNs - lastPageConnectedNs > OUTAGE_TIMEOUT.toNanos()) {
      end(EndReason.ABANDONED);
    } else if (nowNs - startNs > DURATION_MAX.toNanos()
        || outgoing.contents().length() > HANG_UP_STREAM_BYTES) {
      end(EndReason.LIMIT);
    }
  }

  private void appendReceipt() {
    incoming.seal().ifPresent(seal -> append(StreamItem.receipt(elapsedMs(), seal)));
  }

  private boolean isExchangeComplete() {
    return outgoing.isFullyAcknowledged() && incoming.contents().endReason().isPresent();
  }

  /** Ends the conversation, unless it has already ended. */
  synchronized void end(EndReason reason) {
    if (endReason == null) {
      appendReceipt();
      append(StreamItem.end(elapsedMs(), reason));
      endReason = reason;
      endedNs = host.nanoTime();
      playback.close();
      host.onCallChanged();
    }
  }

  /** Ends and closes the conversation, without sending or accepting anything further. */
  synchronized void abort(EndReason reason) {
    end(reason);
    closed = true;
  }

  synchronized Optional<EndReason> endReason() {
    return Optional.ofNullable(endReason);
  }

  /** Returns whether any part of the other party's stream has arrived. */
  synchronized boolean hasIncomingStream() {
    return incoming.length() > 0;
  }

  synchronized boolean isClosed() {
    return closed;
  }

  synchronized boolean isRecording() {
    return recording;
  }

  synchronized boolean isReceiptOverdue() {
    return receiptOverdue;
  }

  /** Returns whether the message that ends the call should be sent now. */
  synchronized boolean isEndMessageDue() {
    return closed
        || (endReason != null && host.nanoTime() - endedNs > END_MESSAGE_DELAY_MAX.toNanos());
  }

  /** Returns the latest seal of each party's audio stream, encoded as text. */
  synchronized Map<String, String> sealsByParty() {
    Map<String, String> seals = new TreeMap<>();
    seals.put(host.identity().party(), outgoing.seal().toText());
    incoming.seal().ifPresent(seal -> seals.put(otherParty, seal.toText()));
    return seals;
  }

  synchronized List<CallParticipant> participants() {
    return Stream.of(outgoing.contents(), incoming.contents())
        .flatMap(each -> each.participants().stream())
        .toList();
  }

  synchronized List<String> notRecordedBy() {
    List<String> parties = new ArrayList<>();
    if (!recording) {
      parties.add(host.identity().party());
    }
    if (!incoming.contents().isRecording()) {
      parties.add(otherParty);
    }
    return parties;
  }

  /**
   * Removes and returns the buffered bytes of each stream. The list is empty if recording has
   * stopped.
   */
  synchronized List<UnwrittenBytes> drainUnwritten() {
    if (closed) {
      playback.clear();
    }
    List<UnwrittenBytes> all = new ArrayList<>();
    if (recording) {
      all.add(
          new UnwrittenBytes(
              StoredStream.of(outgoing.signer(), outgoing.seal(), outgoing.contents()),
              outgoingBuffer.drain()));
      incoming
          .seal()
          .map(seal -> StoredStream.of(incoming.signer().orElseThrow(), seal, incoming.contents()))
          .ifPresent(stream -> all.add(new UnwrittenBytes(stream, incomingBuffer.drain())));
    }
    return all;
  }

  /** Continues the call without recording it, and notifies both parties. */
  synchronized void stopRecording() {
    if (recording) {
      recording = false;
      byte[] _ = outgoingBuffer.drain();
      byte[] _ = incomingBuffer.drain();
      if (endReason == null) {
        append(StreamItem.recording(elapsedMs(), false));
      }
      host.onCallChanged();
    }
  }
}
