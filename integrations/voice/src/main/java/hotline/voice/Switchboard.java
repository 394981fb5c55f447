package hotline.voice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.CallConnection;
import hotline.api.view.CallViews.EndReason;
import hotline.api.view.CallViews.VoiceCall;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.line.message.CallText;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import hotline.voice.recording.CallSignals;
import hotline.voice.recording.RecordingStore;
import hotline.voice.stream.InvalidStreamException;
import hotline.voice.stream.StreamSigner;
import hotline.voice.stream.VoiceBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Places, answers and ends the calls of one node.
 *
 * <p>The state of a call is derived from both parties' urgent statements, which the node passes to
 * {@link #onStatement}. A party has at most one conversation with each other party. No thread is
 * started until there is a call or a recording.
 *
 * <p>This class is thread-safe. It never holds a lock while it uses the disk or the network, so it
 * cannot delay urgent messages such as a STOP.
 */
public final class Switchboard {
  private static final Duration TICK_INTERVAL = Duration.ofMillis(100);
  private static final Duration WRITE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration IDLE_DELAY = Duration.ofMinutes(1);
  private static final Duration RETENTION_CHECK_INTERVAL = Duration.ofHours(1);

  /** How long a call remains among the current calls after it has ended. */
  private static final Duration RECENT_CALL_AGE_MAX = Duration.ofMinutes(15);

  private final CallHost host;
  private final CallRegistry registry;
  private final CallArchive archive;
  private final CallRecorder recorder;
  private final CallRateLimiter incomingRateLimiter = new CallRateLimiter();
  private final CallRateLimiter outgoingRateLimiter = new CallRateLimiter();

  /**
   * The parties for which {@link #ring} is in progress, so that concurrent requests ring only once.
   */
  private final Set<String> partiesBeingCalled = ConcurrentHashMap.newKeySet();

  // This object's lock guards the following fields.
  private final Map<String, StreamSender> sendersByParty = new HashMap<>();
  private CallHost.@Nullable Task timerTask;
  private CallHost.@Nullable Task diskTask;
  private boolean stopped;

  /** The time at which expired recordings are next deleted. Only the disk task uses this field. */
  private long retentionCheckDueNs;

  public Switchboard(CallHost host, RecordingStore store) {
    this.host = host;
    registry = new CallRegistry();
    archive = new CallArchive(host, store, registry);
    recorder = new CallRecorder(host, store);
    retentionCheckDueNs = host.nanoTime();
  }

  /**
   * Restores the calls from before this node started. None of them rings again. Call this method
   * once, before {@link #onStatement}.
   *
   * @param earlier the urgent statements that the node has retained from before the restart
   */
  public void restore(List<Statement> earlier) {
    earlier.stream()
        .flatMap(each -> CallSignals.fromRingMessage(each).stream())
        .filter(this::involvesThisParty)
        .sorted(Comparator.comparing(each -> CallSignals.signingTimeOf(each.ringMessage())))
        .forEach(each -> registry.addIfAbsent(new TrackedCall(host, each, false)));
    if (!registry.calls().isEmpty()) {
      earlier.forEach(this::applyStatementToCall);
    }
    try {
      archive.load();
    } catch (IOException e) {
      recorder.reportFailure(e);
    }
  }

  /** Ends the calls that a restart interrupted, and begins to delete expired recordings. */
  public void start() {
    if (archive.hasRecordings()) {
      startOrWakeTasks();
    }
  }

  /** Returns the archive, which finds past calls and exports their recordings. */
  public CallArchive archive() {
    return archive;
  }

  /**
   * Handles an urgent statement that this node has sent or received.
   *
   * @param late returns whether the statement arrived too late to ring
   */
  public void onStatement(Statement statement, BooleanSupplier late) {
    Optional<CallSignals> ring =
        CallSignals.fromRingMessage(statement).filter(this::involvesThisParty);
    if (ring.isPresent()) {
      onRingMessage(ring.get(), late.getAsBoolean());
    } else {
      applyStatementToCall(statement);
    }
  }

  private boolean involvesThisParty(CallSignals call) {
    String party = host.identity().party();
    return call.involves(party) && host.isParty(call.otherPartyOf(party));
  }

  private void onRingMessage(CallSignals signals, boolean late) {
    if (registry.find(signals.id()).isPresent()) {
      return;
    }
    boolean outgoing = signals.caller().equals(host.identity().party());
    boolean rings =
        !late
            && !hasCallerAlreadyHungUp(signals)
            && signals.mode() == host.identity().mode()
            && (outgoing || incomingRateLimiter.tryAcquire(signals.caller(), host.nanoTime()));
    TrackedCall call = new TrackedCall(host, signals, rings);
    if (rings) {
      registry.callsWith(call.otherParty).stream()
          .filter(each -> each.outgoing == outgoing && each.isRinging())
          .forEach(each -> each.end(EndReason.HUNG_UP));
    }
    registry.addIfAbsent(call);
    if (rings) {
      startOrWakeTasks();
      if (outgoing) {
        senderTo(call.otherParty).ifPresent(sender -> sender.addCall(call));
      }
    }
    registry.deferredStatements(call.id).forEach(this::applyStatementToCall);
    host.onCallChanged();
  }

  private boolean hasCallerAlreadyHungUp(CallSignals signals) {
    return registry.deferredStatements(signals.id()).stream()
        .filter(each -> CallSignals.partyOf(each).equals(signals.caller()))
        .anyMatch(each -> CallSignals.parseEndMessage(each).isPresent() && isSignatureValid(each));
  }

  private void applyStatementToCall(Statement statement) {
    TrackedCall call =
        CallSignals.referencedId(statement)
            .flatMap(id ->
                host.isParty(CallSignals.partyOf(statement))
                    ? registry.findOrDefer(id, statement)
                    : registry.find(id))
            .orElse(null);
    if (call == null || !isSignatureValid(statement)) {
      return;
    }
    if (call.add(statement, () -> senderTo(call.otherParty).ifPresent(StreamSender::wake))) {
      incomingRateLimiter.reset(call.otherParty);
      outgoingRateLimiter.reset(call.otherParty);
      // End any other call with this party. One can exist if both parties rang at the same moment,
      // or if the other node has lost the state of an earlier call.
      registry.callsWith(call.otherParty).stream()
          .filter(each -> !each.equals(call))
          .forEach(each -> each.end(EndReason.HUNG_UP));
      senderTo(call.otherParty).ifPresent(sender -> sender.addCall(call));
    }
    wakeRunningTasks();
  }

  /**
   * Returns false if the statement is another party's end message whose signature cannot be
   * verified. While the record is unavailable, the node accepts urgent messages that are signed
   * with unknown keys, but such a message must not end a call.
   */
  private boolean isSignatureValid(Statement statement) {
    Chain chain = statement.header().chain();
    return CallSignals.parseEndMessage(statement).isEmpty()
        || chain.party().equals(host.identity().party())
        || host.findKey(new StreamSigner(chain.party(), chain.node(), statement.keyId()))
            .filter(statement::signedBy)
            .isPresent();
  }

  /**
   * Places a call to another party on behalf of an officer. The call rings at all of that party's
   * posts (working positions).
   */
  public Reply ring(String party, String officer) {
    if (party.equals(host.identity().party()) || !host.isParty(party)) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("voice.refused.party", party));
    }
    Reply busy = Reply.refused(RefusalCodes.CALL_OPEN, Sentence.of("voice.refused.open", party));
    if (!partiesBeingCalled.add(party)) {
      return busy;
    }
    try {
      if (registry.callsWith(party).stream().anyMatch(TrackedCall::isOpen)) {
        return busy;
      }
      if (!outgoingRateLimiter.tryAcquire(party, host.nanoTime())) {
        return Reply.refused(
            RefusalCodes.CALL_RATE,
            Sentence.of(
                "voice.refused.rate",
                party,
                CallRateLimiter.UNANSWERED_CALLS_MAX,
                CallRateLimiter.PERIOD.toMinutes()));
      }
      Reply reply = host.submitUrgent(CallText.ring(party));
      registry.callsWith(party).stream()
          .filter(each -> each.id.toString().equals(reply.id()))
          .forEach(each -> each.setOfficer(officer));
      host.onCallChanged();
      return withSuccessMessage(reply, Sentence.of("voice.reply.ringing", party));
    } finally {
      partiesBeingCalled.remove(party);
    }
  }

  /** Answers a ringing call, unless another officer has already answered or declined it. */
  public Reply answer(StatementId id, String post, String officer) {
    return respondToIncomingCall(
        id,
        officer,
        List.of(new MessageBody.Accepted(id, post, officer), newAnswerBody(id, Word.WILCO)),
        Sentence.of("voice.reply.answered"));
  }

  public Reply decline(StatementId id) {
    return respondToIncomingCall(
        id, null, List.of(newAnswerBody(id, Word.UNABLE)), Sentence.of("voice.reply.declined"));
  }

  private static MessageBody.Reply newAnswerBody(StatementId id, Word answerWord) {
    return new MessageBody.Answer(id, answerWord, Optional.empty(), Optional.empty());
  }

  private Reply respondToIncomingCall(
      StatementId id, @Nullable String officer, List<MessageBody.Reply> bodies, Sentence success) {
    TrackedCall call = registry.find(id).orElse(null);
    if (call == null || call.outgoing) {
      return Reply.refused(RefusalCodes.CALL_UNKNOWN, Sentence.of("voice.refused.not-ringing"));
    }
    if (!call.claim(officer)) {
      return call.isOpen()
          ? Reply.refused(RefusalCodes.CALL_TAKEN, Sentence.of("voice.refused.taken"))
          : Reply.refused(RefusalCodes.CALL_OVER, Sentence.of("voice.refused.over"));
    }
    Reply reply = Reply.ok(success);
    for (MessageBody.Reply body : bodies) {
      reply = host.submitUrgent(body);
      if (!reply.done()) {
        call.releaseClaim();
        return reply;
      }
    }
    return withSuccessMessage(reply, success);
  }

  private static Reply withSuccessMessage(Reply reply, Sentence sentence) {
    return reply.done() && !reply.notKept() ? reply.withState(reply.state(), sentence) : reply;
  }

  /** Ends a call for all participants. An incoming call that is still ringing is declined. */
  public Reply hangUp(StatementId id) {
    TrackedCall call = registry.find(id).orElse(null);
    if (call == null) {
      return Reply.refused(RefusalCodes.CALL_UNKNOWN, Sentence.of("voice.refused.unknown"));
    }
    if (!call.outgoing && call.isRinging()) {
      return decline(id);
    }
    boolean wasOpen = call.end(EndReason.HUNG_UP);
    wakeRunningTasks();
    return Reply.ok(Sentence.of(wasOpen ? "voice.reply.ended" : "voice.refused.over"));
  }

  /**
   * Connects a browser page to a call. The calling code must have checked that the person may join.
   *
   * @throws RefusedException if the call is not connected, or has no free track
   */
  public CallConnection join(
      StatementId id, String post, String role, String name, String page, @Nullable Long from) {
    return registry
        .find(id)
        .flatMap(TrackedCall::conversation)
        .orElseThrow(() ->
            new RefusedException(
                RefusalCodes.CALL_OVER, Sentence.of("voice.refused.not-connected")))
        .join(new ParticipantTrack.Person(post, role, name), page, from);
  }

  /**
   * Handles {@code POST /peer/v1/voice}. The calling code must have authenticated the sender as the
   * party that the batch names. An invalid batch ends the call, so anyone could otherwise end it.
   */
  public CallHost.Response receive(byte[] body) {
    VoiceBatch batch = VoiceBatch.decode(body).orElse(null);
    if (batch == null) {
      return emptyResponse(StreamSender.STATUS_INVALID);
    }
    TrackedCall call =
        registry
            .find(batch.call())
            .filter(each -> each.otherParty.equals(batch.signer().party()))
            .orElse(null);
    // The statement that answers the call may not have arrived yet, or another node of this party
    // may have answered.
    if (call == null || call.isRinging() || call.mayBeAnsweredOnAnotherNode()) {
      return emptyResponse(StreamSender.STATUS_RETRY_LATER);
    }
    Conversation conversation = call.conversation().orElse(null);
    if (conversation == null || !conversation.acceptsSignerOf(batch)) {
      return emptyResponse(StreamSender.STATUS_GONE);
    }
    Optional<PublicKey> key = host.findKey(batch.signer());
    if (key.isEmpty()) {
      conversation.abort(EndReason.INVALID_STREAM);
      return emptyResponse(StreamSender.STATUS_INVALID);
    }
    try {
      long length = conversation.receive(batch, key.get());
      return new CallHost.Response(
          StreamSender.STATUS_OK, ByteBuffer.allocate(Long.BYTES).putLong(length).array());
    } catch (InvalidStreamException e) {
      return emptyResponse(StreamSender.STATUS_INVALID);
    }
  }

  private static CallHost.Response emptyResponse(int status) {
    return new CallHost.Response(status, new byte[0]);
  }

  /**
   * Returns the ringing, connected and recently ended calls, as {@link
   * hotline.api.query.CallApi#currentCalls} specifies.
   */
  public List<VoiceCall> currentCalls() {
    List<TrackedCall> shown = new ArrayList<>();
    for (TrackedCall call : registry.calls().reversed()) {
      boolean latest = shown.stream().noneMatch(each -> each.otherParty.equals(call.otherParty));
      if (call.hasSameModeAsNode() && (latest || call.isOpen())) {
        shown.add(call);
      }
    }
    List<String> busy =
        shown.stream().filter(TrackedCall::isOpen).map(each -> each.otherParty).toList();
    return shown.reversed().stream()
        .map(TrackedCall::toView)
        .filter(each ->
            each.ended() == null
                || (!busy.contains(each.otherParty())
                    && Duration.between(each.ended(), host.now())
                            .abs()
                            .compareTo(RECENT_CALL_AGE_MAX)
                        < 0))
        .toList();
  }

  private synchronized Optional<StreamSender> senderTo(String party) {
    return stopped
        ? Optional.empty()
        : Optional.of(sendersByParty.computeIfAbsent(party, _ -> new StreamSender(host, party)));
  }

  private synchronized void startOrWakeTasks() {
    if (timerTask == null && !stopped) {
      timerTask = host.startTask("calls", this::runTimers);
      diskTask = host.startTask("recordings", this::runDiskWork);
    }
    wakeRunningTasks();
  }

  private synchronized void wakeRunningTasks() {
    if (timerTask != null && diskTask != null) {
      timerTask.wake();
      diskTask.wake();
    }
  }

  private Duration runTimers() {
    boolean active = false;
    for (TrackedCall call : registry.calls()) {
      if (call.isIgnoredByTimer()) {
        continue;
      }
      call.tick()
          .ifPresent(end -> {
            // The result is ignored: if the node cannot sign the end message, the call ends without
            // it.
            Reply _ = host.submitUrgent(CallText.end(call.otherParty, end));
            call.onEndMessageSubmitted();
          });
      if (call.isFinished()) {
        call.markIgnoredByTimer();
        wakeRunningTasks();
      } else {
        active = true;
      }
    }
    return active ? TICK_INTERVAL : IDLE_DELAY;
  }

  private Duration runDiskWork() {
    List<TrackedCall> calls = registry.calls();
    boolean active = calls.stream().anyMatch(each -> !each.isFinished());
    recorder.write(calls);
    if (!active && host.nanoTime() - retentionCheckDueNs >= 0) {
      retentionCheckDueNs = host.nanoTime() + RETENTION_CHECK_INTERVAL.toNanos();
      recorder.deleteExpired(calls);
    }
    return active ? WRITE_INTERVAL : IDLE_DELAY;
  }

  /**
   * Ends all calls because the node is stopping, and finishes their recordings. The node must still
   * be able to send urgent messages, because each call needs an end message.
   */
  public void endAllCalls() {
    List<CallHost.Task> tasks = new ArrayList<>();
    synchronized (this) {
      stopped = true;
      if (timerTask == null || diskTask == null) {
        return;
      }
      tasks.addAll(List.of(timerTask, diskTask));
      timerTask = null;
      diskTask = null;
    }
    tasks.forEach(CallHost.Task::stop);
    for (TrackedCall call : registry.calls()) {
      boolean _ = call.end(EndReason.RESTARTED);
      call.conversation().ifPresent(each -> each.abort(EndReason.RESTARTED));
    }
    Duration _ = runTimers();
    recorder.write(registry.calls());
  }

  /**
   * Stops the threads that send audio. The network transport must be closed first, because a thread
   * may be blocked in a request.
   */
  public void stopSenders() {
    List<StreamSender> senders;
    synchronized (this) {
      senders = List.copyOf(sendersByParty.values());
    }
    senders.forEach(StreamSender::stop);
  }
}
