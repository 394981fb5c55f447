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
 * cannot delay the urgent lane.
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
  private final RingLimit incomingRingLimit = new RingLimit();
  private final RingLimit outgoingRingLimit = new RingLimit();

  /**
   * The parties for which {@link #ring} is in progress, so that concurrent requests ring only once.
   */
  private final Set<String> partiesBeingRung = ConcurrentHashMap.newKeySet();

  // This object's lock guards the following fields.
  private final Map<String, StreamSender> sendersByParty = new HashMap<>();
  private CallHost.@Nullable Task timerTask;
  private CallHost.@Nullable Task diskTask;
  private boolean stopped;

  /** When expired recordings are next deleted. Only the disk task uses it. */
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
   * @param earlier the statements that the urgent lane has retained
   */
  public void restore(List<Statement> earlier) {
    earlier.stream()
        .flatMap(each -> CallSignals.ofRing(each).stream())
        .filter(this::concernsOwnParty)
        .sorted(Comparator.comparing(each -> CallSignals.timeOf(each.ring())))
        .forEach(each -> registry.addIfAbsent(new TrackedCall(host, each, false)));
    if (!registry.calls().isEmpty()) {
      earlier.forEach(this::addToCall);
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
      wakeTasks();
    }
  }

  /** Returns the archive, which finds past calls and exports their recordings. */
  public CallArchive archive() {
    return archive;
  }

  /**
   * Handles an urgent statement that this node has sent or admitted.
   *
   * @param late returns whether the statement arrived too late to ring
   */
  public void onStatement(Statement statement, BooleanSupplier late) {
    Optional<CallSignals> ring = CallSignals.ofRing(statement).filter(this::concernsOwnParty);
    if (ring.isPresent()) {
      onRing(ring.get(), late.getAsBoolean());
    } else {
      addToCall(statement);
    }
  }

  private boolean concernsOwnParty(CallSignals call) {
    String party = host.identity().party();
    return call.involves(party) && host.isParty(call.otherThan(party));
  }

  private void onRing(CallSignals signals, boolean late) {
    if (registry.find(signals.id()).isPresent()) {
      return;
    }
    boolean own = signals.caller().equals(host.identity().party());
    boolean rings =
        !late
            && !hasCallerAlreadyHungUp(signals)
            && signals.mode() == host.identity().mode()
            && (own || incomingRingLimit.tryRing(signals.caller(), host.nanoTime()));
    TrackedCall call = new TrackedCall(host, signals, rings);
    if (rings) {
      registry.callsWith(call.otherParty).stream()
          .filter(each -> each.own == own && each.isRinging())
          .forEach(each -> each.end(EndReason.HUNG_UP));
    }
    registry.addIfAbsent(call);
    if (rings) {
      wakeTasks();
      if (own) {
        senderTo(call.otherParty).ifPresent(sender -> sender.serve(call));
      }
    }
    registry.deferredStatements(call.id).forEach(this::addToCall);
    host.onCallChanged();
  }

  private boolean hasCallerAlreadyHungUp(CallSignals signals) {
    return registry.deferredStatements(signals.id()).stream()
        .filter(each -> CallSignals.partyOf(each).equals(signals.caller()))
        .anyMatch(each -> CallSignals.endOf(each).isPresent() && isSignatureValid(each));
  }

  private void addToCall(Statement statement) {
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
      incomingRingLimit.reset(call.otherParty);
      outgoingRingLimit.reset(call.otherParty);
      // End any other call with this party. One can exist if both parties rang at the same moment,
      // or if the other node has lost the state of an earlier call.
      registry.callsWith(call.otherParty).stream()
          .filter(each -> !each.equals(call))
          .forEach(each -> each.end(EndReason.HUNG_UP));
      senderTo(call.otherParty).ifPresent(sender -> sender.serve(call));
    }
    wakeRunningTasks();
  }

  /**
   * Checks the signature of an end message. The urgent lane admits a message with an unknown key
   * while the record is unavailable, but such a message must not end a call.
   */
  private boolean isSignatureValid(Statement statement) {
    Chain chain = statement.header().chain();
    return CallSignals.endOf(statement).isEmpty()
        || chain.party().equals(host.identity().party())
        || host.findKey(new StreamSigner(chain.party(), chain.node(), statement.keyId()))
            .filter(statement::signedBy)
            .isPresent();
  }

  /** Rings every post of a party on behalf of an officer. */
  public Reply ring(String party, String officer) {
    if (party.equals(host.identity().party()) || !host.isParty(party)) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("voice.refused.party", party));
    }
    Reply busy = Reply.refused(RefusalCodes.CALL_OPEN, Sentence.of("voice.refused.open", party));
    if (!partiesBeingRung.add(party)) {
      return busy;
    }
    try {
      if (registry.callsWith(party).stream().anyMatch(TrackedCall::isOpen)) {
        return busy;
      }
      if (!outgoingRingLimit.tryRing(party, host.nanoTime())) {
        return Reply.refused(
            RefusalCodes.CALL_RATE,
            Sentence.of(
                "voice.refused.rate", party, RingLimit.RINGS_MAX, RingLimit.PERIOD.toMinutes()));
      }
      Reply reply = host.submitUrgent(CallText.ring(party));
      registry.callsWith(party).stream()
          .filter(each -> each.id.toString().equals(reply.id()))
          .forEach(each -> each.setOfficer(officer));
      host.onCallChanged();
      return withSentence(reply, Sentence.of("voice.reply.ringing", party));
    } finally {
      partiesBeingRung.remove(party);
    }
  }

  /** Answers a ringing call, unless another officer has already answered or declined it. */
  public Reply answer(StatementId id, String post, String officer) {
    return replyToRing(
        id,
        officer,
        List.of(new MessageBody.Accepted(id, post, officer), answerBody(id, Word.WILCO)),
        Sentence.of("voice.reply.answered"));
  }

  public Reply decline(StatementId id) {
    return replyToRing(
        id, null, List.of(answerBody(id, Word.UNABLE)), Sentence.of("voice.reply.declined"));
  }

  private static MessageBody.Reply answerBody(StatementId id, Word word) {
    return new MessageBody.Answer(id, word, Optional.empty(), Optional.empty());
  }

  private Reply replyToRing(
      StatementId id, @Nullable String officer, List<MessageBody.Reply> bodies, Sentence success) {
    TrackedCall call = registry.find(id).orElse(null);
    if (call == null || call.own) {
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
    return withSentence(reply, success);
  }

  private static Reply withSentence(Reply reply, Sentence sentence) {
    return reply.done() && !reply.notKept() ? reply.withState(reply.state(), sentence) : reply;
  }

  /** Ends a call for everybody. A call that is ringing at this party is declined. */
  public Reply hangUp(StatementId id) {
    TrackedCall call = registry.find(id).orElse(null);
    if (call == null) {
      return Reply.refused(RefusalCodes.CALL_UNKNOWN, Sentence.of("voice.refused.unknown"));
    }
    if (!call.own && call.isRinging()) {
      return decline(id);
    }
    boolean wasOpen = call.end(EndReason.HUNG_UP);
    wakeRunningTasks();
    return Reply.ok(Sentence.of(wasOpen ? "voice.reply.ended" : "voice.refused.over"));
  }

  /**
   * Connects a page to a call. The caller has checked that the person may join.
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
        .join(new Seat.Person(post, role, name), page, from);
  }

  /**
   * Handles {@code POST /peer/v1/voice}. The caller has checked that the batch comes from the party
   * that it names, because an invalid batch ends the call.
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
    // The statement that answers the call may not have arrived yet, or another machine of this
    // party may have answered.
    if (call == null || call.isRinging() || call.mayBeAnsweredElsewhere()) {
      return emptyResponse(StreamSender.STATUS_NOT_YET);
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

  /** Implements {@link hotline.api.query.CallApi#currentCalls}. */
  public List<VoiceCall> currentCalls() {
    List<TrackedCall> shown = new ArrayList<>();
    for (TrackedCall call : registry.calls().reversed()) {
      boolean latest = shown.stream().noneMatch(each -> each.otherParty.equals(call.otherParty));
      if (call.isInNodeMode() && (latest || call.isOpen())) {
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

  private synchronized void wakeTasks() {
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
      if (call.isDone()) {
        continue;
      }
      call.tick()
          .ifPresent(end -> {
            // If the node is not allowed to sign, the call ends without an end message.
            Reply _ = host.submitUrgent(CallText.end(call.otherParty, end));
            call.onEndMessageSubmitted();
          });
      if (call.isSettled()) {
        call.markDone();
        wakeRunningTasks();
      } else {
        active = true;
      }
    }
    return active ? TICK_INTERVAL : IDLE_DELAY;
  }

  private Duration runDiskWork() {
    List<TrackedCall> calls = registry.calls();
    boolean active = calls.stream().anyMatch(each -> !each.isSettled());
    recorder.write(calls);
    if (!active && host.nanoTime() - retentionCheckDueNs >= 0) {
      retentionCheckDueNs = host.nanoTime() + RETENTION_CHECK_INTERVAL.toNanos();
      recorder.deleteExpired(calls);
    }
    return active ? WRITE_INTERVAL : IDLE_DELAY;
  }

  /**
   * Ends all calls because the node is stopping, and finishes their recordings. The urgent lane
   * must still be open.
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

  /** Stops the senders. Close the transport first, because a sender may be waiting for it. */
  public void stopSenders() {
    List<StreamSender> senders;
    synchronized (this) {
      senders = List.copyOf(sendersByParty.values());
    }
    senders.forEach(StreamSender::stop);
  }
}
