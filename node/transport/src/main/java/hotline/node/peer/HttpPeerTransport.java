package hotline.node.peer;

import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerEndpoints.PeerReply;
import java.io.IOException;
import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Makes peer calls over HTTP/1.1, and over TLS 1.3 where the address is {@code https}.
 *
 * <p>Each party has its own connections, which trust that party alone, and its own measurements, so
 * a slow party delays no other. Urgent calls have separate connections, and bulk data is limited so
 * that it does not fill the link's queue. Every call has a time limit, which allows for its size
 * and for the link's delay.
 *
 * <p>This class is thread-safe.
 */
public final class HttpPeerTransport implements PeerTransport {
  private static final int HTTP_STATUS_CERTIFICATE_REFUSED = 401;
  private static final int STATUS_NOT_FOUND = 404;
  private static final int STATUS_UNAVAILABLE = 503;
  private static final int RELEASE_REPLY_BYTES_MAX = 1_024;
  private static final String HTTPS_SCHEME = "https";

  /** The addresses of each party, one for each of its machines. */
  private volatile Map<String, List<URI>> addressesByParty;

  private final PeerTls tls;
  private volatile PeerRouter router = this::sendOverOwnConnections;

  /** The clock for the {@code Date} header of each call. */
  private final InstantSource clock;

  private final Map<String, PeerLink> linksByParty = new ConcurrentHashMap<>();

  /**
   * For each party and kind of call, the index of the party's address that answered most recently.
   */
  private final Map<String, Integer> lastAnsweredAddressIndex = new ConcurrentHashMap<>();

  /** The client of each machine. Guarded by this object's lock, as are the fields below. */
  private final Map<MachineKey, AddressClient> clientsByMachine = new HashMap<>();

  /** The clients that have been replaced, but may still have calls in progress. */
  private final List<AddressClient> retiredClients = new ArrayList<>();

  private boolean closed;

  private record MachineKey(String party, URI address) {}

  private record PeerLink(LinkMeter meter, TileDownloads downloads) {}

  /**
   * Creates a transport to the given {@code http} or {@code https} addresses. Each party has one
   * address for each of its machines, and a call fails over to the next if a machine does not
   * answer or cannot handle it.
   */
  public HttpPeerTransport(
      Map<String, List<URI>> addressesByParty, PeerTls tls, InstantSource clock) {
    this.addressesByParty = Map.copyOf(addressesByParty);
    this.tls = tls;
    this.clock = clock;
  }

  /** Creates a transport without TLS, for {@code http} addresses only. */
  public HttpPeerTransport(Map<String, List<URI>> addressesByParty) {
    this(addressesByParty, new NoTls(), InstantSource.system());
  }

  /** Replaces the addresses of all parties. Calls in progress continue. */
  public synchronized void setAddresses(Map<String, List<URI>> newAddressesByParty) {
    addressesByParty = Map.copyOf(newAddressesByParty);
    for (MachineKey machine : List.copyOf(clientsByMachine.keySet())) {
      if (!newAddressesByParty
          .getOrDefault(machine.party(), List.of())
          .contains(machine.address())) {
        retireClient(clientsByMachine.remove(machine));
      }
    }
  }

  private static final class NoTls implements PeerTls {
    @Override
    public SSLContext context(String party) throws IOException {
      throw new IOException(
          "cannot call " + party + " over TLS, because this node has no TLS configured");
    }

    @Override
    public void invalidate(String party, SSLContext context) {}

    @Override
    public void onFailure(String party, IOException failure) {}

    @Override
    public void onSuccess(String party) {}
  }

  private PeerLink linkTo(String party) {
    return linksByParty.computeIfAbsent(
        party,
        _ -> {
          LinkMeter meter = new LinkMeter(System::nanoTime);
          return new PeerLink(meter, new TileDownloads(meter));
        });
  }

  /**
   * Returns the client for one machine of a party. A new client is created on first use, and
   * whenever the TLS context has changed.
   */
  private synchronized AddressClient clientFor(String party, URI address) throws IOException {
    if (closed) {
      throw new IOException("this node is shutting down");
    }
    SSLContext context = HTTPS_SCHEME.equals(address.getScheme()) ? tls.context(party) : null;
    MachineKey machine = new MachineKey(party, address);
    AddressClient known = clientsByMachine.get(machine);
    if (known != null && Objects.equals(known.tls(), context)) {
      return known;
    }
    AddressClient fresh = new AddressClient(address, context, linkTo(party).meter(), clock);
    retireClient(clientsByMachine.put(machine, fresh));
    return fresh;
  }

  private void retireClient(@Nullable AddressClient client) {
    List<AddressClient> unused = retiredClients.stream().filter(AddressClient::isUnused).toList();
    unused.forEach(AddressClient::close);
    retiredClients.removeAll(unused);
    if (client != null) {
      client.closeIdleAndStopSpares();
      retiredClients.add(client);
    }
  }

  @Override
  public LinkStatus linkStatus(String party) {
    return linkTo(party).meter().status();
  }

  /** Returns how many connections this node has opened successfully to a party. */
  public long handshakeCount(String party) {
    return linkTo(party).meter().handshakeCount();
  }

  @Override
  public PeerReply post(String party, Call call, byte[] body) throws IOException {
    PeerRequest request = PeerRequest.post(call, body);
    if (request.isHeartbeat()) {
      return sendHeartbeat(party, request);
    }
    if (request.policy().priority() != CallPolicy.Priority.BULK || body.length == 0) {
      return send(party, request).reply().toPeerReply();
    }
    LinkMeter meter = linkTo(party).meter();
    BulkWindow.Transfer transfer = meter.uploadWindow().awaitRoomForTransfer(body.length);
    try {
      TimedReply timed = send(party, request);
      meter.onBulkTransfer(meter.uploadWindow(), transfer, body.length, timed.elapsed());
      return timed.reply().toPeerReply();
    } finally {
      meter.uploadWindow().release(transfer);
    }
  }

  private PeerReply sendHeartbeat(String party, PeerRequest request) throws IOException {
    LinkMeter meter = linkTo(party).meter();
    try {
      TimedReply timed = send(party, request);
      meter.onHeartbeat(timed.elapsed(), timed.reply().header(Heartbeat.RECORD_VERSION_HEADER));
      return timed.reply().toPeerReply();
    } catch (IOException e) {
      meter.onHeartbeatFailed();
      throw e;
    }
  }

  /** Asks a party's node for the name of its release. */
  PeerReply readRelease(String party) throws IOException {
    return send(party, PeerRequest.get(ReleaseMonitor.PATH, Map.of(), RELEASE_REPLY_BYTES_MAX))
        .reply()
        .toPeerReply();
  }

  /** Tests the path to the machine that receives the party's urgent calls. */
  PathMonitor.Probe probeWithLargePackets(String party) {
    List<URI> all = addressesByParty.getOrDefault(party, List.of());
    if (all.isEmpty()) {
      return PathMonitor.Probe.INCONCLUSIVE;
    }
    int index = lastAnsweredAddressIndex.getOrDefault(party + " " + Call.URGENT.path(), 0);
    URI address = all.get(index % all.size());
    try {
      return PeerConnection.isLoopback(address)
          ? PathMonitor.Probe.PASSED
          : clientFor(party, address).probeWithLargePackets();
    } catch (IOException _) {
      return PathMonitor.Probe.INCONCLUSIVE;
    }
  }

  @Override
  public PeerReply readFile(String party, Log log, String path, int bytesMax) throws IOException {
    String fullPath = fullPathOf(log, path);
    if (!path.startsWith("tile/")) {
      return send(party, PeerRequest.get(fullPath, Map.of(), bytesMax)).reply().toPeerReply();
    }

    return linkTo(party).downloads().read(fullPath, bytesMax, range -> send(party, range));
  }

  @Override
  public void offerTilePrefix(String party, Log log, String path, byte[] prefix) {
    linkTo(party).downloads().offerPrefix(fullPathOf(log, path), prefix);
  }

  private static String fullPathOf(Log log, String path) {
    return log.name().toLowerCase(Locale.ROOT) + "/" + path;
  }

  /** Sets the router through which all later requests are sent. */
  public void setRouter(PeerRouter newRouter) {
    router = newRouter;
  }

  private TimedReply send(String party, PeerRequest request) throws IOException {
    return router.send(party, request);
  }

  /** Sends a request over this node's own connections, trying the party's machines in turn. */
  public TimedReply sendOverOwnConnections(String party, PeerRequest request) throws IOException {
    List<URI> all = addressesByParty.getOrDefault(party, List.of());
    if (all.isEmpty()) {
      throw new IOException("no address of " + party + " is configured");
    }
    String kind = party + " " + (request.body() == null ? "" : request.path());
    int first = lastAnsweredAddressIndex.getOrDefault(kind, 0);
    TimedReply last = null;
    IOException failure = null;
    for (int i = 0; i < all.size(); i++) {
      int addressIndex = (first + i) % all.size();
      try {
        TimedReply answer = send(party, all.get(addressIndex), request);
        if (!shouldFailOver(answer.reply())) {
          lastAnsweredAddressIndex.put(kind, addressIndex);
          return answer;
        }
        if (last == null || last.reply().status() == STATUS_NOT_FOUND) {
          last = answer;
        }
      } catch (IOException e) {
        failure = e;
        if (isClosing()) {
          break;
        }
      }
    }
    if (failure != null && (last == null || last.reply().status() == STATUS_NOT_FOUND)) {
      // The machine that did not answer may be the only one that can handle this call.
      throw failure;
    }
    return Objects.requireNonNull(last);
  }

  /**
   * Returns whether the reply is an error after which the call should be tried on another machine
   * of the same party.
   */
  private static boolean shouldFailOver(HttpReply answer) {
    return answer.status() == STATUS_NOT_FOUND || answer.status() == STATUS_UNAVAILABLE;
  }

  private synchronized boolean isClosing() {
    return closed || Thread.currentThread().isInterrupted();
  }

  private TimedReply send(String party, URI address, PeerRequest request) throws IOException {
    try {
      AddressClient client = clientFor(party, address);
      TimedReply answer = client.send(request);
      SSLContext context = client.tls();
      if (answer.reply().status() == HTTP_STATUS_CERTIFICATE_REFUSED && context != null) {
        // The connection's certificate is no longer valid. The call was not executed, so it can be
        // retried.
        tls.invalidate(party, context);
        answer = clientFor(party, address).send(request);
      } else if (request.isHeartbeat() && !shouldFailOver(answer.reply())) {
        client.openSpareConnection();
      }
      tls.onSuccess(party);
      return answer;
    } catch (IOException e) {
      tls.onFailure(party, e);
      throw e;
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    clientsByMachine.values().forEach(AddressClient::close);
    clientsByMachine.clear();
    retiredClients.forEach(AddressClient::close);
    retiredClients.clear();
  }
}
