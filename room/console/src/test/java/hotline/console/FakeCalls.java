package hotline.console;

import hotline.api.RefusedException;
import hotline.api.access.Rights;
import hotline.api.auth.Visitor;
import hotline.api.query.CallApi;
import hotline.api.query.CallConnection;
import hotline.api.request.CallRequest;
import hotline.api.view.CallViews;
import hotline.api.view.CallViews.CallChannel;
import hotline.api.view.CallViews.CallParticipant;
import hotline.api.view.CallViews.CallRecording;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.EndReason;
import hotline.api.view.CallViews.Fallback;
import hotline.api.view.CallViews.VoiceCall;
import hotline.api.view.LineMode;
import hotline.api.view.MessagingViews;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** At most one call between North and South, whose state and audio the test controls. */
public final class FakeCalls implements CallApi {
  public static final String ID = Samples.statementId(77);

  public volatile LineMode mode = LineMode.LIVE;
  public volatile List<String> notRecordedBy = List.of();
  public volatile List<CallViews.CallReception> reception = List.of();

  /** The pages that have connected, in order. */
  public final List<CallConnection.Joiner> joiners = new CopyOnWriteArrayList<>();

  /** The packets that the pages have sent. */
  public final List<byte[]> spokenPackets = new CopyOnWriteArrayList<>();

  public final AtomicLong skippedPackets = new AtomicLong();
  public final List<Visitor> listeners = new CopyOnWriteArrayList<>();

  /** The refusal that joining throws; null if it succeeds. */
  public volatile @Nullable RefusedException joinRefusal;

  private final BlockingQueue<CallConnection.Packet> packetsToPlay = new LinkedBlockingQueue<>();
  private final AtomicLong nextSequence = new AtomicLong();
  private final AtomicLong currentConnection = new AtomicLong();
  private volatile String id = ID;
  private volatile @Nullable VoiceCall call;

  /** Sets the state of the call. */
  public void set(boolean own, CallState state, @Nullable Fallback fallback) {
    boolean answered = state == CallState.CONNECTED || state == CallState.ENDED;
    boolean over = state != CallState.RINGING && state != CallState.CONNECTED;
    var rang = Samples.NOW.minusSeconds(answered ? 200 : 8);
    var people =
        List.of(
            new CallParticipant("north", 0, "ops", "M. Okafor", "officer", 0, null),
            new CallParticipant("south", 0, "duty", "A. Петров", "officer", 0, null),
            new CallParticipant("south", 1, "duty", "Д. Соколова", "interpreter", 21_000, null));
    var channels = List.of(new CallChannel("north", 0), new CallChannel("south", 0));
    call =
        new VoiceCall(
            id,
            own ? "north" : "south",
            own ? "south" : "north",
            own,
            mode,
            state,
            rang,
            rang,
            answered ? rang.plusSeconds(4) : null,
            !answered ? null : own ? "A. Петров (duty)" : "M. Okafor (ops)",
            "M. Okafor",
            over ? Samples.NOW.minusSeconds(1) : null,
            state != CallState.ENDED
                ? null
                : fallback == null ? EndReason.HUNG_UP : EndReason.RESTARTED,
            fallback,
            "+41 22 555 01 42",
            notRecordedBy,
            answered ? people : List.of(),
            state == CallState.ENDED
                ? new CallRecording(195_000, 1_400_000, true, channels, List.of())
                : null);
  }

  /** Removes the call, so that the list has no card for it. */
  public void remove() {
    call = null;
  }

  void apply(CallRequest request, String statementId) {
    boolean own = call != null && call.own();
    switch (request) {
      case CallRequest.RingParty _ -> {
        id = statementId;
        set(true, CallState.RINGING, null);
      }
      case CallRequest.AnswerCall _ -> set(own, CallState.CONNECTED, null);
      case CallRequest.DeclineCall _ -> set(own, CallState.DECLINED, null);
      case CallRequest.HangUp _ -> set(own, CallState.ENDED, null);
      default -> {}
    }
  }

  /** Sends a packet of South's first track to the connected page. */
  public void play(byte[] opus) {
    long sequence = nextSequence.getAndIncrement();
    packetsToPlay.add(new CallConnection.Packet(sequence, false, 0, 20 * sequence, opus));
  }

  /** Returns whether the server has taken every packet that was passed to {@link #play}. */
  public boolean hasNoPacketWaiting() {
    return packetsToPlay.isEmpty();
  }

  /** Closes the page's WebSocket, although the call continues. */
  public void dropConnection() {
    currentConnection.incrementAndGet();
  }

  @Override
  public List<VoiceCall> currentCalls() {
    return Optional.ofNullable(call).stream().toList();
  }

  @Override
  public List<VoiceCall> latestCalls(int limit) {
    return currentCalls();
  }

  @Override
  public Optional<VoiceCall> call(String callId) {
    return Optional.ofNullable(call).filter(each -> each.id().equals(callId));
  }

  @Override
  public List<MessagingViews.Message> callSummaries(String callId) {
    return List.of();
  }

  @Override
  public byte[] exportCallAudio(String callId, @Nullable Integer channel, Visitor listener) {
    if (call(callId).filter(each -> Rights.mayListen(listener, each)).isEmpty()) {
      throw new RefusedException("not-your-call", Sentence.verbatim("You may not listen."));
    }
    listeners.add(listener);
    return new byte[] {'O', 'g', 'g', 'S'};
  }

  @Override
  public byte[] exportCallProof(String callId, Visitor listener) {
    return exportCallAudio(callId, null, listener);
  }

  @Override
  public byte[] exportCallProofPackage(String callId, Visitor listener) {
    return exportCallAudio(callId, null, listener);
  }

  @Override
  public List<CallViews.CallReception> callReception(String callId) {
    return reception;
  }

  @Override
  public CallConnection joinCall(String callId, CallConnection.Joiner joiner) {
    RefusedException refusal = joinRefusal;
    if (refusal != null) {
      throw refusal;
    }
    joiners.add(joiner);
    return new Connection(currentConnection.incrementAndGet());
  }

  private final class Connection implements CallConnection {
    private final long number;
    private volatile boolean closed;

    Connection(long number) {
      this.number = number;
    }

    @Override
    public void send(long packetNumber, byte[] opus) {
      spokenPackets.add(opus);
    }

    @Override
    public void reportPlayed(int track, long played, long skipped) {
      skippedPackets.set(skipped);
    }

    @Override
    public List<Packet> receive(Duration timeout) throws InterruptedException {
      List<Packet> packets = new ArrayList<>();
      Optional.ofNullable(packetsToPlay.poll(timeout.toMillis(), TimeUnit.MILLISECONDS))
          .ifPresent(packets::add);
      packetsToPlay.drainTo(packets);
      return packets;
    }

    @Override
    public Status status() {
      EndReason ended = Optional.ofNullable(call).map(VoiceCall::endReason).orElse(null);
      return new Status(0, 300, 2, ended, closed || number != currentConnection.get());
    }

    @Override
    public void close() {
      closed = true;
    }
  }
}
