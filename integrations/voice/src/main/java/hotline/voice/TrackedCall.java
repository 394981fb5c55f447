package hotline.voice;

import hotline.api.view.CallViews.CallChannel;
import hotline.api.view.CallViews.CallParticipant;
import hotline.api.view.CallViews.CallRecording;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.EndReason;
import hotline.api.view.CallViews.Fallback;
import hotline.api.view.CallViews.VoiceCall;
import hotline.api.view.LineMode;
import hotline.line.message.MessageMeaning;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.voice.recording.CallSignals;
import hotline.voice.recording.StoredCall;
import hotline.voice.recording.StoredCall.StoredStream;
import hotline.voice.stream.StreamContents;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of one of this party's calls on this node, from the first ring until the recording is
 * finished.
 *
 * <p>A conversation begins only while the call is ringing, and a call that was read from the disk
 * never rings. A restarted node therefore cannot begin a call's audio stream again, which would
 * make it sign two conflicting versions of that stream.
 *
 * <p>This class is thread-safe. If both locks are needed, this object's lock must be acquired
 * before the lock of its {@link Conversation}.
 */
final class TrackedCall {
  static final Duration RING_TIMEOUT = Duration.ofSeconds(60);

  /** The reason in the end message of a call that was not answered. */
  private static final String END_REASON_UNANSWERED = "unanswered";

  /** The result of the request with which the caller tests the path of the audio. */
  enum ProbeResult {
    /** No conclusive response has arrived yet. */
    PENDING,
    /** The other node is ready to receive audio. */
    REACHED,
    /** The latest request has failed. */
    UNREACHABLE
  }

  final StatementId id;
  final String otherParty;
  final boolean outgoing;
  private final CallHost host;
  private final CallSignals signals;
  private final long ringStartNs;
  private boolean ringing;

  /** Whether an officer of this node is answering or declining the call. */
  private boolean claimedByOfficer;

  private ProbeResult probeResult = ProbeResult.PENDING;
  private @Nullable String officer;
  private @Nullable Conversation conversation;
  private @Nullable StoredCall stored;
  private @Nullable Instant endedAt;
  private boolean endMessagePending;
  private boolean ignoredByTimer;
  private List<String> lastReportedNonRecordingParties = List.of();

  TrackedCall(CallHost host, CallSignals signals, boolean ringing) {
    this.host = host;
    this.signals = signals;
    this.ringing = ringing;
    id = signals.id();
    outgoing = signals.caller().equals(host.identity().party());
    otherParty = signals.otherPartyOf(host.identity().party());
    ringStartNs = host.nanoTime();
  }

  /**
   * Applies a statement to the call, and returns whether the statement has connected the call.
   *
   * @param onItemAppended is run whenever the new conversation has something to send
   */
  synchronized boolean add(Statement statement, Runnable onItemAppended) {
    if (!signals.add(statement)) {
      return false;
    }
    boolean begins = false;
    Optional<MessageMeaning.CallEnd> end = CallSignals.parseEndMessage(statement);
    if (end.isPresent()) {
      stopRinging(false);
      if (conversation != null && CallSignals.partyOf(statement).equals(otherParty)) {
        applyRemoteEnd(conversation, StreamContents.parseEndReason(end.get().reason()));
      }
    } else if (ringing && signals.answer().isPresent()) {
      begins = signals.isAnswered();
      if (begins) {
        ringing = false;
        conversation = new Conversation(host, id, otherParty, ringStartNs, onItemAppended);
        endMessagePending = true;
      } else {
        stopRinging(false);
      }
    }
    host.onCallChanged();
    return begins;
  }

  private static void applyRemoteEnd(Conversation current, EndReason reason) {
    switch (reason) {
      case SLOW_LINK, INVALID_STREAM, RESTARTED -> current.abort(reason);
      default -> current.end(reason);
    }
  }

  private void stopRinging(boolean notifyOtherParty) {
    if (ringing) {
      ringing = false;
      endedAt = host.now();
      endMessagePending = notifyOtherParty;
      host.onCallChanged();
    }
  }

  /** Ends the conversation or the ringing. Returns false if the call was already over. */
  synchronized boolean end(EndReason reason) {
    boolean wasOpen = isOpen();
    if (conversation != null) {
      conversation.end(reason);
    }
    stopRinging(outgoing);
    return wasOpen;
  }

  /** Reserves a ringing call for one officer's answer. Returns false if somebody else was first. */
  synchronized boolean claim(@Nullable String name) {
    if (outgoing || !ringing || claimedByOfficer) {
      return false;
    }
    claimedByOfficer = true;
    officer = name;
    return true;
  }

  synchronized void releaseClaim() {
    claimedByOfficer = false;
    officer = null;
  }

  synchronized void setOfficer(String name) {
    officer = name;
  }

  synchronized boolean isRinging() {
    return ringing;
  }

  /** Returns whether the call is ringing or connected. */
  synchronized boolean isOpen() {
    return ringing || (conversation != null && conversation.endReason().isEmpty());
  }

  /**
   * Returns whether all work on the call is finished: it is not ringing, its conversation (if any)
   * is closed, and no end message remains to be sent.
   */
  synchronized boolean isFinished() {
    return !ringing && !endMessagePending && (conversation == null || conversation.isClosed());
  }

  /**
   * Returns whether the switchboard's timer task has finished with this call, and no longer checks
   * it.
   */
  synchronized boolean isIgnoredByTimer() {
    return ignoredByTimer;
  }

  synchronized void markIgnoredByTimer() {
    ignoredByTimer = true;
  }

  /** Returns whether nothing would be lost if the call were dropped from memory. */
  synchronized boolean isEvictable() {
    return isFinished()
        && (stored == null
            ? conversation == null || !conversation.isRecording()
            : stored.finished());
  }

  /**
   * Returns whether another node of this party may have answered the call without this node knowing
   * it yet.
   */
  synchronized boolean mayBeAnsweredOnAnotherNode() {
    return !outgoing && signals.answer().isEmpty();
  }

  synchronized boolean hasSameModeAsNode() {
    return signals.mode() == host.identity().mode();
  }

  synchronized Optional<Conversation> conversation() {
    return Optional.ofNullable(conversation);
  }

  synchronized boolean needsProbe() {
    return ringing
        && (probeResult == ProbeResult.PENDING || probeResult == ProbeResult.UNREACHABLE);
  }

  synchronized void setProbeResult(ProbeResult result) {
    if (probeResult != result) {
      probeResult = result;
      host.onCallChanged();
    }
  }

  /** Enforces the time limits, and returns the end message if it should be sent now. */
  synchronized Optional<MessageMeaning.CallEnd> tick() {
    if (host.nanoTime() - ringStartNs > RING_TIMEOUT.toNanos()) {
      stopRinging(outgoing);
    }
    if (conversation != null) {
      conversation.tick();
      if (endedAt == null && conversation.endReason().isPresent()) {
        endedAt = host.now();
      }
      if (!lastReportedNonRecordingParties.equals(conversation.notRecordedBy())) {
        lastReportedNonRecordingParties = conversation.notRecordedBy();
        host.onCallChanged();
      }
    }
    if (!endMessagePending || (conversation != null && !conversation.isEndMessageDue())) {
      return Optional.empty();
    }
    EndReason reason = localEndReason();
    return Optional.of(
        new MessageMeaning.CallEnd(
            id, reason == null ? END_REASON_UNANSWERED : reason.word(), sealsByParty()));
  }

  private Map<String, String> sealsByParty() {
    if (conversation != null) {
      return conversation.sealsByParty();
    }
    return stored == null
        ? Map.of()
        : stored.streams().stream()
            .collect(Collectors.toMap(StoredStream::party, StoredStream::seal));
  }

  synchronized void onEndMessageSubmitted() {
    endMessagePending = false;
  }

  /** Restores the stored state of a call that began before this node was started. */
  synchronized void restore(StoredCall fromDisk) {
    fromDisk.decodeStatements().forEach(signals::add);
    stored = fromDisk;
    officer = fromDisk.officer();
    endMessagePending =
        !fromDisk.finished() && signals.endMessageOf(host.identity().party()).isEmpty();
  }

  synchronized Optional<StoredCall> stored() {
    return Optional.ofNullable(stored);
  }

  synchronized void setStored(@Nullable StoredCall written) {
    stored = written;
  }

  synchronized List<Statement> statements() {
    return signals.statements();
  }

  /**
   * Returns the metadata to store for a recording in progress, given the part of each audio stream
   * that has been written to disk.
   */
  synchronized StoredCall toStoredCall(List<StoredStream> streams) {
    return new StoredCall(
        StoredCall.encodeStatements(signals.statements()),
        streams,
        participants(),
        notRecordedBy(),
        officer,
        localEndReason(),
        false,
        List.of());
  }

  private @Nullable EndReason localEndReason() {
    if (conversation != null) {
      return conversation.endReason().orElse(null);
    }
    if (stored != null) {
      return stored.endReason() == null ? EndReason.RESTARTED : stored.endReason();
    }
    return null;
  }

  /**
   * Returns why the call ended. If this node saw only a lost connection, the reason in the other
   * party's end message takes precedence.
   */
  synchronized @Nullable EndReason endReason() {
    EndReason local = localEndReason();
    if (!signals.isAnswered()
        || (local != null && local != EndReason.CONNECTION_LOST)
        || isOpen()) {
      return local;
    }
    return signals
        .endMessageOf(otherParty)
        .flatMap(CallSignals::parseEndMessage)
        .map(end -> StreamContents.parseEndReason(end.reason()))
        .orElse(local);
  }

  private List<CallParticipant> participants() {
    if (conversation != null) {
      return conversation.participants();
    }
    return stored == null ? List.of() : stored.participants();
  }

  private List<String> notRecordedBy() {
    if (conversation != null) {
      return conversation.notRecordedBy();
    }
    return stored == null ? List.of() : stored.notRecordedBy();
  }

  synchronized VoiceCall toView() {
    CallState state = state();
    EndReason reason = state == CallState.ENDED ? endReason() : null;
    boolean open = state == CallState.RINGING || state == CallState.CONNECTED;
    return new VoiceCall(
        id.toString(),
        signals.caller(),
        signals.calledParty(),
        outgoing,
        LineMode.valueOf(signals.mode().name()),
        state,
        CallSignals.signingTimeOf(signals.ringMessage()),
        signals.delivered().map(CallSignals::signingTimeOf).orElse(null),
        signals
            .answer()
            .filter(_ -> signals.isAnswered())
            .map(CallSignals::signingTimeOf)
            .orElse(null),
        signals.answeredBy().orElse(null),
        officer,
        open ? null : endTime(),
        reason,
        telephoneFallbackReason(state, reason),
        host.telephone(otherParty).orElse(null),
        notRecordedBy(),
        participants().stream()
            .sorted(Comparator.comparing(each -> !each.party().equals(signals.caller())))
            .toList(),
        stored == null || !stored.finished() ? null : toRecordingView(stored));
  }

  private CallState state() {
    if (isOpen()) {
      return ringing ? CallState.RINGING : CallState.CONNECTED;
    }
    if (signals.isDeclined()) {
      return CallState.DECLINED;
    }
    return signals.isAnswered() ? CallState.ENDED : CallState.UNANSWERED;
  }

  private Instant endTime() {
    if (endedAt != null || conversation != null) {
      return endedAt == null ? host.now() : endedAt;
    }
    Optional<Instant> answered = signals.answer().map(CallSignals::signingTimeOf);
    if (stored != null && answered.isPresent()) {
      return answered.get().plusMillis(durationMs(stored));
    }
    return signals
        .endMessageOf(host.identity().party())
        .or(() -> signals.endMessageOf(otherParty))
        .map(CallSignals::signingTimeOf)
        .or(() -> answered)
        .orElseGet(() -> CallSignals.signingTimeOf(signals.ringMessage()));
  }

  private @Nullable Fallback telephoneFallbackReason(CallState state, @Nullable EndReason reason) {
    return switch (state) {
      case RINGING -> probeResult == ProbeResult.UNREACHABLE ? Fallback.UNREACHABLE : null;
      case CONNECTED ->
          conversation != null && conversation.isReceiptOverdue() ? Fallback.NO_RECEIPT : null;
      case DECLINED -> outgoing ? Fallback.NO_ANSWER : null;
      case UNANSWERED -> Fallback.NO_ANSWER;
      case ENDED -> {
        if (reason == null || reason == EndReason.HUNG_UP) {
          yield null;
        }
        yield reason == EndReason.SLOW_LINK ? Fallback.SLOW_LINK : Fallback.FAILED;
      }
    };
  }

  private CallRecording toRecordingView(StoredCall call) {
    List<StoredStream> streams =
        call.streams().stream()
            .sorted(Comparator.comparing(each -> !each.party().equals(signals.caller())))
            .toList();
    return new CallRecording(
        durationMs(call),
        streams.stream().mapToLong(each -> each.decodeSeal().length()).sum(),
        streams.size() == 2 && streams.stream().allMatch(StoredStream::ended),
        streams.stream()
            .flatMap(each -> each.tracks().stream().map(n -> new CallChannel(each.party(), n)))
            .toList(),
        call.incidents());
  }

  static long durationMs(StoredCall call) {
    return call.streams().stream().mapToLong(StoredStream::durationMs).max().orElse(0);
  }
}
