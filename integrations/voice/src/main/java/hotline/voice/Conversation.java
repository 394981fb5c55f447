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
 * exchange the audio that was already captured, so that both have the same recording. It is
 * <i>closed</i> once that exchange is complete or has been given up.
 *
 * <p>This class is thread-safe. It never waits for the disk or the network.
 */
final class Conversation {
  private static final Duration CALL_DURATION_MAX = Duration.ofHours(1);
  private static final Duration RECEIPT_INTERVAL = Duration.ofSeconds(1);
  private static final Duration RECEIPT_WARNING_AGE = Duration.ofSeconds(3);

  /**
   * How long a call continues before it is ended, if the other party sends no receipts for the
   * audio, or if no browser of this party is connected.
   */
  private static final Duration OUTAGE_TIMEOUT = Duration.ofSeconds(60);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(15);

  /**
   * The longest time for which the message that ends a call is delayed. The message quotes the
   * latest seal (signature) of the other party's stream, so it waits for the end of that stream to
   * arrive.
   */
  private static final Duration END_MESSAGE_DELAY_MAX = Duration.ofSeconds(3);

  /**
   * The length of the outgoing stream at which this node ends the call. It is below the maximum
   * length of a stream, so that the final receipt and the end item still fit.
   */
  private static final int STREAM_BYTES_BEFORE_HANG_UP = StreamContents.STREAM_BYTES_MAX - 4_096;

  /**
   * The bytes of a stream that are not yet on disk, and the stream's metadata including those
   * bytes.
   */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared or hashed.
  record UnwrittenBytes(StoredStream stream, byte[] bytes) {}

  private final CallHost host;
  private final String otherParty;
  private final Runnable onItemAppended;
  private final long ringStartNs;
  private final long startNs;
  private final OutgoingStream outgoingStream;
  private final IncomingStream incomingStream;
  private final RecordingBuffer outgoingBuffer = new RecordingBuffer();
  private final RecordingBuffer incomingBuffer = new RecordingBuffer();
  private final PlaybackBuffer playback = new PlaybackBuffer();
  private final List<ParticipantTrack> participantTracks = new ArrayList<>();
  private long lastBrowserConnectedNs;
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
   * @param ringStartNs when the call began to ring at this node; neither audio stream can have
   *     begun earlier
   * @param onItemAppended is run whenever there is something to send; it must not block
   */
  Conversation(
      CallHost host,
      StatementId call,
      String otherParty,
      long ringStartNs,
      Runnable onItemAppended) {
    this.host = host;
    this.otherParty = otherParty;
    this.ringStartNs = ringStartNs;
    this.onItemAppended = onItemAppended;
    CallHost.Identity own = host.identity();
    outgoingStream =
        new OutgoingStream(new StreamId(own.line(), call, own.party()), own.node(), own.signer());
    incomingStream = new IncomingStream(new StreamId(own.line(), call, otherParty));
    startNs = host.nanoTime();
    lastBrowserConnectedNs = startNs;
    lastReceiptNs = startNs;
    append(StreamItem.recording(0, true));
  }

  private long elapsedMs() {
    return TimeUnit.NANOSECONDS.toMillis(host.nanoTime() - startNs);
  }

  private void append(StreamItem item) {
    outgoingStream.append(item, host.nanoTime());
    if (recording) {
      outgoingBuffer.add(item);
    }
    onItemAppended.run();
  }

  /**
   * Connects a browser page to the call. A page that reconnects gets its previous audio track. A
   * new page reuses a disconnected track of the same person if there is one, and otherwise gets a
   * new track.
   */
  synchronized CallConnection join(
      ParticipantTrack.Person person, String page, @Nullable Long from) {
    if (endReason != null) {
      throw new RefusedException(RefusalCodes.CALL_OVER, Sentence.of("voice.refused.over"));
    }
    List<ParticipantTrack> previous =
        participantTracks.stream().filter(each -> each.person.equals(person)).toList();
    ParticipantTrack participant =
        previous.stream()
            .filter(each -> each.belongsToPage(page))
            .findFirst()
            .or(() -> previous.stream().filter(each -> !each.isConnected()).findFirst())
            .orElseGet(() -> addParticipant(person));
    long next = playback.nextSequence();
    TrackConnection connection =
        new TrackConnection(
            this, participant, playback, from == null ? next : Math.min(from, next));
    participant.connect(connection, page);
    return connection;
  }

  private ParticipantTrack addParticipant(ParticipantTrack.Person person) {
    int track =
        IntStream.range(0, StreamContents.TRACKS_MAX)
            .filter(
                candidate -> participantTracks.stream().noneMatch(each -> each.track == candidate))
            .filter(_ -> outgoingStream.contents().allowsAnotherJoin())
            .findFirst()
            .orElseThrow(() ->
                new RefusedException(RefusalCodes.CALL_FULL, Sentence.of("voice.refused.full")));
    ParticipantTrack participant = new ParticipantTrack(track, person);
    participantTracks.add(participant);
    append(StreamItem.joined(track, elapsedMs(), person.post(), person.role(), person.name()));
    host.onCallChanged();
    return participant;
  }

  synchronized void disconnect(TrackConnection connection) {
    if (connection.participant.isUsedBy(connection)) {
      connection.participant.disconnect(host.nanoTime());
    }
  }

  synchronized void addSpeech(TrackConnection connection, long number, byte[] opus) {
    ParticipantTrack participant = connection.participant;
    if (acceptsItemFrom(connection)) {
      participant
          .assignTimestamp(
              number, elapsedMs(), outgoingStream.contents().audioEndMs(participant.track))
          .ifPresent(timeMs -> {
            StreamItem item = new StreamItem(StreamItem.AUDIO, participant.track, timeMs, opus);
            append(item);
            playback.add(true, item, host.nanoTime());
          });
    }
  }

  synchronized void addPlayedReport(
      TrackConnection connection, int track, long played, long skipped) {
    if (acceptsItemFrom(connection)
        && connection.participant.tryAcquireReportPermit(track, elapsedMs())) {
      append(StreamItem.played(track, elapsedMs(), played, skipped));
    }
  }

  private boolean acceptsItemFrom(TrackConnection connection) {
    return endReason == null
        && connection.participant.isUsedBy(connection)
        && outgoingStream.contents().length() <= STREAM_BYTES_BEFORE_HANG_UP;
  }

  synchronized CallConnection.Status statusOf(TrackConnection connection) {
    return new CallConnection.Status(
        connection.participant.track,
        TimeUnit.NANOSECONDS.toMillis(outgoingStream.unconfirmedAgeNs(host.nanoTime())),
        TimeUnit.NANOSECONDS.toMillis(roundTripNs),
        endReason,
        !connection.participant.isUsedBy(connection));
  }

  /**
   * Returns whether the conversation is open and the batch has the same signer as any earlier
   * batches from the other party.
   */
  synchronized boolean acceptsSignerOf(VoiceBatch batch) {
    return !closed && incomingStream.signer().map(batch.signer()::equals).orElse(true);
  }

  /**
   * Verifies a batch from the other party, queues its audio for playback, and returns the number of
   * bytes of the incoming stream that have been verified so far. An invalid batch ends the call.
   */
  synchronized long receive(VoiceBatch batch, PublicKey key) throws InvalidStreamException {
    if (closed) {
      return incomingStream.length();
    }
    long nowNs = host.nanoTime();
    List<StreamItem> items;
    try {
      items = incomingStream.accept(batch, key, TimeUnit.NANOSECONDS.toMillis(nowNs - ringStartNs));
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
      StreamSeal.decode(receipt.body()).ifPresent(outgoingStream::confirm);
    }
    incomingStream.contents().endReason().ifPresent(this::end);
    if (changed) {
      host.onCallChanged();
    }
    return incomingStream.length();
  }

  /** Returns whether the outgoing stream has items that the other node has not yet acknowledged. */
  synchronized boolean hasUnsentItems() {
    return !closed && !outgoingStream.isFullyAcknowledged();
  }

  /** Returns the next batch to send, or empty if there is none. */
  synchronized Optional<VoiceBatch> nextBatch(int bytesMax) {
    return closed ? Optional.empty() : outgoingStream.nextBatch(bytesMax);
  }

  /**
   * Records that the other node has received the first {@code length} bytes of the outgoing stream,
   * and returns the age of the oldest audio that it has not yet received.
   */
  synchronized Duration acknowledge(long length, Duration roundTrip) {
    outgoingStream.acknowledge(length);
    roundTripNs = roundTrip.toNanos();
    return Duration.ofNanos(outgoingStream.unacknowledgedAgeNs(host.nanoTime()));
  }

  /**
   * Appends a receipt for the other party's audio if one is due, and enforces the call's time
   * limits. This method must be called several times a second.
   */
  synchronized void tick() {
    long nowNs = host.nanoTime();
    if (endReason != null) {
      closed |= areBothStreamsDelivered() || nowNs - endedNs > CLOSE_TIMEOUT.toNanos();
      return;
    }
    if (nowNs - lastReceiptNs >= RECEIPT_INTERVAL.toNanos()) {
      lastReceiptNs = nowNs;
      appendReceipt();
    }
    for (ParticipantTrack participant : List.copyOf(participantTracks)) {
      if (participant.isConnected()) {
        lastBrowserConnectedNs = nowNs;
      } else if (participant.hasTimedOut(nowNs)) {
        participantTracks.remove(participant);
        append(StreamItem.left(participant.track, elapsedMs()));
        host.onCallChanged();
      }
    }
    long unconfirmedNs = outgoingStream.unconfirmedAgeNs(nowNs);
    if (receiptOverdue != (unconfirmedNs > RECEIPT_WARNING_AGE.toNanos())) {
      receiptOverdue = !receiptOverdue;
      host.onCallChanged();
    }
    if (outgoingBuffer.isOverfull() || incomingBuffer.isOverfull()) {
      stopRecording();
    }
    if (Math.max(unconfirmedNs, outgoingStream.unacknowledgedAgeNs(nowNs))
        > OUTAGE_TIMEOUT.toNanos()) {
      end(EndReason.CONNECTION_LOST);
    } else if (nowNs - lastBrowserConnectedNs > OUTAGE_TIMEOUT.toNanos()) {
      end(EndReason.ABANDONED);
    } else if (nowNs - startNs > CALL_DURATION_MAX.toNanos()
        || outgoingStream.contents().length() > STREAM_BYTES_BEFORE_HANG_UP) {
      end(EndReason.LIMIT);
    }
  }

  private void appendReceipt() {
    incomingStream.seal().ifPresent(seal -> append(StreamItem.receipt(elapsedMs(), seal)));
  }

  private boolean areBothStreamsDelivered() {
    return outgoingStream.isFullyAcknowledged()
        && incomingStream.contents().endReason().isPresent();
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
    seals.put(host.identity().party(), outgoingStream.seal().toText());
    incomingStream.seal().ifPresent(seal -> seals.put(otherParty, seal.toText()));
    return seals;
  }

  synchronized List<CallParticipant> participants() {
    return Stream.of(outgoingStream.contents(), incomingStream.contents())
        .flatMap(each -> each.participants().stream())
        .toList();
  }

  synchronized List<String> notRecordedBy() {
    List<String> parties = new ArrayList<>();
    if (!recording) {
      parties.add(host.identity().party());
    }
    if (!incomingStream.contents().isRecording()) {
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
              StoredStream.of(
                  outgoingStream.signer(), outgoingStream.seal(), outgoingStream.contents()),
              outgoingBuffer.drain()));
      incomingStream
          .seal()
          .map(seal ->
              StoredStream.of(
                  incomingStream.signer().orElseThrow(), seal, incomingStream.contents()))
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
