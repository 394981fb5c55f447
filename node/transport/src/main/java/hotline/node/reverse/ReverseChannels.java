package hotline.node.reverse;

import hotline.api.RefusalCodes;
import hotline.node.base.RateLimit;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.HttpReply;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.node.peer.PeerRequest;
import hotline.node.peer.PeerRouter;
import hotline.node.peer.PeerTls;
import hotline.node.peer.TimedReply;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Manages a node's reverse channels with all other parties, both those that it polls and those that
 * poll it.
 *
 * <p>It routes the HTTP requests of a {@link HttpPeerTransport}, so every peer call can use a
 * reverse channel, and the transport's range requests, bulk limits and measurements still apply.
 * This class is thread-safe.
 */
public final class ReverseChannels implements PeerRouter, Closeable {
  /** The response header by which a node asks the calling party to poll. */
  public static final String POLL_REQUESTED_HEADER = "Poll-Requested";

  /** The maximum size of a poll's body, in bytes. */
  public static final int POLL_BYTES_MAX = Poll.ENCODED_BYTES_MAX;

  /**
   * The maximum number of polls per second for each party and lane. Each call on the reverse
   * channel needs one poll.
   */
  private static final int POLLS_PER_SECOND_MAX = 5_000;

  /**
   * Executes a call that arrived over the reverse channel, exactly as if the calling party had sent
   * it directly.
   */
  public interface CarriedCallHandler {
    HttpReply answer(String party, CarriedCall call);
  }

  private final String node;
  private final HttpPeerTransport transport;
  private final PeerTls tls;
  private final InstantSource clock;
  private final RateLimit pollRateLimit =
      new RateLimit(POLLS_PER_SECOND_MAX, Duration.ofSeconds(1), System::nanoTime);

  /**
   * The outbound channel for each party. This object's monitor guards this map and the fields
   * below.
   */
  private final Map<String, OutboundChannel> outboundChannelsByParty = new HashMap<>();

  private final Map<String, List<Poller>> pollersByParty = new HashMap<>();
  private @Nullable CarriedCallHandler handler;
  private boolean closed;

  /**
   * Creates the channels of a node, which take effect with {@link #start}.
   *
   * @param node the name of this node within its party
   */
  public ReverseChannels(
      String node, HttpPeerTransport transport, PeerTls tls, InstantSource clock) {
    this.node = node;
    this.transport = transport;
    this.tls = tls;
    this.clock = clock;
  }

  /**
   * Starts routing the transport's requests. Calls that arrive over a reverse channel are passed to
   * the handler.
   */
  public synchronized void start(CarriedCallHandler handler) {
    this.handler = handler;
    transport.setRouter(this);
  }

  @Override
  public TimedReply send(String party, PeerRequest request) throws IOException {
    return outboundChannel(party).send(request);
  }

  /**
   * Records that a direct call from a party has arrived. Returns whether the response must ask that
   * party to poll for this node's calls.
   */
  public boolean onInboundCall(String party) {
    OutboundChannel channel = outboundChannel(party);
    channel.updateHandshakeCount(transport.handshakeCount(party));
    return channel.onInboundCall();
  }

  /** Answers a poll of an authenticated party. It may block for the lane's hold time. */
  public PeerReply poll(String party, PollLane lane, byte[] body) {
    if (!pollRateLimit.tryAcquire(party + " " + lane)) {
      return PeerProblems.problem(429, RefusalCodes.BUSY, "This party has sent too many polls.");
    }
    return Poll.decode(body)
        .map(poll -> outboundChannel(party).poll(lane, poll))
        .orElseGet(
            () -> PeerProblems.problem(422, RefusalCodes.MALFORMED, "The body is not a poll."));
  }

  private synchronized OutboundChannel outboundChannel(String party) {
    OutboundChannel channel =
        outboundChannelsByParty.computeIfAbsent(
            party, _ -> new OutboundChannel(party, request -> sendDirect(party, request), clock));
    if (closed) {
      channel.shutDown();
    }
    return channel;
  }

  private TimedReply sendDirect(String party, PeerRequest request) throws IOException {
    TimedReply timed = transport.sendOverOwnConnections(party, request);
    if (timed.reply().header(POLL_REQUESTED_HEADER).isPresent()) {
      startPolling(party);
    }
    return timed;
  }

  private synchronized void startPolling(String party) {
    CarriedCallHandler callHandler = handler;
    if (callHandler != null && !closed) {
      pollersByParty
          .computeIfAbsent(party, _ -> newPollers(party, callHandler))
          .forEach(Poller::start);
    }
  }

  private List<Poller> newPollers(String party, CarriedCallHandler callHandler) {
    long generation = Math.max(0, clock.millis());
    return Arrays.stream(PollLane.values())
        .map(lane ->
            new Poller(
                node,
                lane,
                generation,
                poll -> sendPoll(party, lane, poll),
                call -> callHandler.answer(party, call)))
        .toList();
  }

  /**
   * Sends a poll to a party and returns the response. The response is rejected if the party's TLS
   * context was replaced during the poll, for example because the party has a new certificate
   * authority.
   */
  @SuppressWarnings("ReferenceEquality") // Each new context is a new object.
  private HttpReply sendPoll(String party, PollLane lane, byte[] poll) throws IOException {
    SSLContext context = tls.context(party);
    PeerRequest request =
        PeerRequest.reverseChannelPoll(
            lane.path(),
            lane == PollLane.URGENT,
            lane.holdTime(),
            poll,
            CarriedCall.ENCODED_BYTES_MAX);
    HttpReply answer = transport.sendOverOwnConnections(party, request).reply();
    if (tls.context(party) != context) {
      throw new IOException("the TLS context for " + party + " has been replaced");
    }
    return answer;
  }

  /** Fails the waiting calls, releases the held polls, and stops polling. */
  @Override
  public synchronized void close() {
    closed = true;
    outboundChannelsByParty.values().forEach(OutboundChannel::shutDown);
    pollersByParty.values().forEach(lanes -> lanes.forEach(Poller::close));
  }
}
