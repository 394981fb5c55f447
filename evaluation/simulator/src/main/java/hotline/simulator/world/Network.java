package hotline.simulator.world;

import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerTransport;
import hotline.simulator.disk.PowerCut;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The simulated network between the machines. A call from one node to another is executed
 * synchronously, or fails. A delayed or duplicated call is delivered as a separate event, and its
 * response is discarded.
 */
public final class Network {
  private static final int LATENCY_US_MAX = 2_000;
  private static final int DELIVERY_DELAY_MAX_MS = 20_000;

  private final World world;

  /** The probability, in thousandths, that a call is lost. */
  private int callLossPermille;

  private int responseLossPermille;
  private int callDelayPermille;
  private int callDuplicationPermille;

  /** The simulated time at which each currently broken link was cut. */
  private final Map<String, Long> cutAtNsByLink = new HashMap<>();

  private final List<Observer> observers = new ArrayList<>();

  /** The filters that dishonest parties have placed in front of their endpoints, by party. */
  private final Map<String, Function<PeerEndpoints, PeerEndpoints>> incomingCallFilterByParty =
      new HashMap<>();

  /** The filters that dishonest parties apply to their outgoing calls, by party. */
  private final Map<String, UnaryOperator<PeerTransport>> outgoingCallFilterByParty =
      new HashMap<>();

  /** If this is not null, the network drops every call whose body contains this text. */
  private @Nullable String droppedCallMarkerText;

  /** The simulated time since which the network has not been losing or delaying calls at random. */
  private long reliableSinceNs;

  private final Map<String, Long> repairedAtNsByLink = new HashMap<>();

  /** Observes every response that a machine sends, whether or not it reaches the caller. */
  @FunctionalInterface
  public interface Observer {
    /**
     * Called when the machine {@code receiver} has responded to a call from the machine {@code
     * caller}.
     */
    void onResponse(
        Machine caller, Machine receiver, Call call, byte[] requestBody, PeerReply response);
  }

  Network(World world) {
    this.world = world;
  }

  /** Adds an observer that is notified of every response that a machine sends. */
  public void addObserver(Observer observer) {
    observers.add(observer);
  }

  /**
   * Installs a filter that can alter the calls which a party's node receives, and its responses to
   * them.
   */
  public void filterIncomingCalls(String party, Function<PeerEndpoints, PeerEndpoints> filter) {
    incomingCallFilterByParty.put(party, filter);
  }

  /** Installs a filter that can alter the calls which a party's node makes. */
  public void filterOutgoingCalls(String party, UnaryOperator<PeerTransport> filter) {
    outgoingCallFilterByParty.put(party, filter);
  }

  /** Sets the probability of each kind of call fault, in thousandths. */
  void setFaultRates(
      int newCallLossPermille,
      int newResponseLossPermille,
      int newDelayPermille,
      int newDuplicationPermille) {
    callLossPermille = newCallLossPermille;
    responseLossPermille = newResponseLossPermille;
    callDelayPermille = newDelayPermille;
    callDuplicationPermille = newDuplicationPermille;
    reliableSinceNs = isReliable() ? world.eventQueue().nowNs() : Long.MAX_VALUE;
  }

  private boolean isReliable() {
    return callLossPermille + responseLossPermille + callDelayPermille == 0
        && droppedCallMarkerText == null;
  }

  /**
   * Drops every call whose body contains the given ASCII text, until {@link #stopDroppingCalls} is
   * called.
   */
  public void dropCallsContaining(String text) {
    droppedCallMarkerText = text;
  }

  /** Stops dropping the calls that {@link #dropCallsContaining} selected. */
  public void stopDroppingCalls() {
    droppedCallMarkerText = null;
    setFaultRates(
        callLossPermille, responseLossPermille, callDelayPermille, callDuplicationPermille);
  }

  private static String linkKey(String fromParty, String toParty) {
    return fromParty + ">" + toParty;
  }

  /** Cuts the link from one party to another. The opposite direction is not affected. */
  public void cutLink(String caller, String receiver) {
    if (cutAtNsByLink.putIfAbsent(linkKey(caller, receiver), world.eventQueue().nowNs()) == null) {
      world.faultTally().recordFault(Fault.LINK_CUT);
      world.eventQueue().appendToTrace("cut " + linkKey(caller, receiver));
    }
  }

  /** Repairs the link from one party to another. */
  public void repairLink(String caller, String receiver) {
    if (cutAtNsByLink.remove(linkKey(caller, receiver)) != null) {
      repairedAtNsByLink.put(linkKey(caller, receiver), world.eventQueue().nowNs());
    }
  }

  /** Repairs all links. */
  void repairAllLinks() {
    for (String caller : world.parties()) {
      for (String receiver : world.parties()) {
        repairLink(caller, receiver);
      }
    }
  }

  /**
   * Returns the simulated time since which the given link has lost no calls, or {@code
   * Long.MAX_VALUE} if it can lose calls at present.
   */
  public long losslessSinceNs(String caller, String receiver) {
    return cutAtNsByLink.containsKey(linkKey(caller, receiver)) || !isReliable()
        ? Long.MAX_VALUE
        : Math.max(reliableSinceNs, repairedAtNsByLink.getOrDefault(linkKey(caller, receiver), 0L));
  }

  /**
   * Returns the simulated time at which the given link was cut, or {@code Long.MAX_VALUE} if it is
   * not cut.
   */
  public long cutAtNsByLink(String caller, String receiver) {
    return cutAtNsByLink.getOrDefault(linkKey(caller, receiver), Long.MAX_VALUE);
  }

  /** Returns the transport for a machine's outgoing calls. */
  public PeerTransport transportFor(Machine machine) {
    SimulatedTransport transport = new SimulatedTransport(machine);
    return new PeerTransport() {
      private PeerTransport transportWithOutgoingFilter() {
        return outgoingCallFilterByParty
            .getOrDefault(machine.party(), UnaryOperator.identity())
            .apply(transport);
      }

      @Override
      public PeerReply post(String party, Call call, byte[] body) throws IOException {
        return transportWithOutgoingFilter().post(party, call, body);
      }

      @Override
      public PeerReply readFile(String party, Log log, String path, int bytesMax)
          throws IOException {
        return transportWithOutgoingFilter().readFile(party, log, path, bytesMax);
      }

      @Override
      public void close() {}
    };
  }

  private final class SimulatedTransport implements PeerTransport {
    private final Machine caller;

    /**
     * The simulated times at which delayed calls will arrive. If the same kind of call is made
     * again before then, it overtakes the delayed one, and this is counted as a fault.
     */
    private final Map<String, Long> delayedArrivalNsByCallAndParty = new HashMap<>();

    SimulatedTransport(Machine caller) {
      this.caller = caller;
    }

    @Override
    public PeerReply post(String party, Call call, byte[] body) throws IOException {
      Machine receiver = world.machine(party);
      String callName = Network.linkKey(caller.party(), party) + " " + call.path();
      Seed.RandomStream random = world.seed().stream(callName);
      String callAndParty = call + party;
      if (delayedArrivalNsByCallAndParty.getOrDefault(callAndParty, 0L)
          > world.eventQueue().nowNs()) {
        world.faultTally().recordFault(Fault.CALL_OVERTAKEN);
        delayedArrivalNsByCallAndParty.remove(callAndParty);
      }
      simulateTransit(receiver, callName, random);
      if (droppedCallMarkerText != null
          && new String(body, StandardCharsets.ISO_8859_1).contains(droppedCallMarkerText)) {
        throw new IOException("no answer in time");
      }
      if (random.occursWithPermille(callDelayPermille)) {
        world.faultTally().recordFault(Fault.CALL_DELAYED);
        long delayMs = random.nextLongBetween(1, DELIVERY_DELAY_MAX_MS);
        delayedArrivalNsByCallAndParty.put(
            callAndParty, world.eventQueue().nowNs() + delayMs * 1_000_000);
        deliverLater(receiver, callName, delayMs, call, body);
        throw new IOException("no answer in time");
      }
      PeerReply response = deliverNow(receiver, call, body);
      if (random.occursWithPermille(callDuplicationPermille)) {
        world.faultTally().recordFault(Fault.CALL_DOUBLED);
        deliverLater(
            receiver, callName, random.nextLongBetween(1, DELIVERY_DELAY_MAX_MS), call, body);
      }
      if (random.occursWithPermille(responseLossPermille)) {
        world.faultTally().recordFault(Fault.ANSWER_LOST);
        world.eventQueue().appendToTrace(callName + " answer lost");
        throw new IOException("no answer in time");
      }
      world.eventQueue().appendToTrace(callName + " " + response.status());
      return response;
    }

    private void deliverLater(
        Machine receiver, String callName, long delayMs, Call call, byte[] body) {
      Instant sentAt = caller.clock().instant();
      world
          .eventQueue()
          .schedule(
              Duration.ofMillis(delayMs),
              callName + " late",
              () -> {
                try {
                  PeerReply _ = deliverAndNotifyObservers(receiver, sentAt, call, body);
                } catch (IOException e) {
                  world.eventQueue().appendToTrace(callName + " found nobody");
                }
              });
    }

    private PeerReply deliverNow(Machine receiver, Call call, byte[] body) throws IOException {
      PeerReply response =
          deliverAndNotifyObservers(receiver, caller.clock().instant(), call, body);
      throwIfCallerIsPoweredOff();
      return response;
    }

    private PeerReply deliverAndNotifyObservers(
        Machine receiver, Instant sentAt, Call call, byte[] body) throws IOException {
      PeerReply response =
          runOnReceiver(
              receiver,
              endpoints -> {
                endpoints.onPeerTime(caller.party(), sentAt);
                return endpoints.post(call, body);
              });
      observers.forEach(each -> each.onResponse(caller, receiver, call, body, response));
      return response;
    }

    /**
     * Runs a call on the receiving machine. A failure there reaches the caller as an {@link
     * IOException}.
     */
    private PeerReply runOnReceiver(Machine receiver, Function<PeerEndpoints, PeerReply> call)
        throws IOException {
      if (!receiver.isUp()) {
        throw new IOException("connection refused");
      }
      world.markInvolvedInCurrentEvent(receiver);
      try {
        PeerEndpoints filteredEndpoints =
            incomingCallFilterByParty
                .getOrDefault(receiver.party(), Function.identity())
                .apply(receiver.peerEndpoints());
        return call.apply(filteredEndpoints);
      } catch (PowerCut powerCut) {
        receiver.losePower(powerCut);
        throw new IOException("connection reset", powerCut);
      } catch (RuntimeException e) {
        world.reportViolation(
            receiver.party() + " threw an exception while handling a call: " + e, e);
        throw new IOException("connection reset", e);
      }
    }

    /**
     * Throws {@link PowerCut} if the calling machine has lost power, so that it never receives the
     * response.
     */
    private void throwIfCallerIsPoweredOff() {
      if (caller.disk().isPoweredOff()) {
        throw new PowerCut(caller.party());
      }
    }

    private void simulateTransit(Machine receiver, String callName, Seed.RandomStream random)
        throws IOException {
      throwIfCallerIsPoweredOff();
      world
          .eventQueue()
          .advanceTime(Duration.ofNanos(random.nextLongBetween(20, LATENCY_US_MAX) * 1_000));
      if (cutAtNsByLink.containsKey(Network.linkKey(caller.party(), receiver.party()))) {
        throw new IOException("no route to host");
      }
      if (random.occursWithPermille(callLossPermille)) {
        world.faultTally().recordFault(Fault.CALL_LOST);
        world.eventQueue().appendToTrace(callName + " lost");
        throw new IOException("no answer in time");
      }
    }

    @Override
    public PeerReply readFile(String party, Log log, String path, int bytesMax) throws IOException {
      Machine receiver = world.machine(party);
      String callName = Network.linkKey(caller.party(), party) + " file";
      simulateTransit(receiver, callName, world.seed().stream(callName));
      PeerReply response = runOnReceiver(receiver, endpoints -> endpoints.serveFile(log, path));
      throwIfCallerIsPoweredOff();
      world.eventQueue().appendToTrace(callName + " " + log + " " + path + " " + response.status());
      return response;
    }

    @Override
    public void close() {}
  }
}
