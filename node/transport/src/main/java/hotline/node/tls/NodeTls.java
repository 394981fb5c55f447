package hotline.node.tls;

import hotline.api.alarm.WarningKind;
import hotline.node.base.RateLimit;
import hotline.node.base.Warnings;
import hotline.node.peer.PeerTls;
import hotline.node.site.SiteConfig;
import hotline.text.Sentence;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the TLS contexts of a running node: a client context for each party, and server contexts
 * for the peer port and the pages. This class is thread-safe.
 */
public final class NodeTls implements PeerTls {
  /** The only TLS protocol version that a node uses. */
  static final String TLS_PROTOCOL = "TLSv1.3";

  private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);

  private static final int CONNECTIONS_PER_PARTY_MAX = 48;
  private static final int REFUSALS_LOGGED_PER_MINUTE_MAX = 10;

  /**
   * The maximum age of a client context. TLS 1.3 presents a certificate only once for each
   * connection, and a busy connection is never closed. Replacing contexts daily ensures that a
   * renewed certificate is in use well before the old one expires 30 days later.
   */
  private static final Duration CLIENT_CONTEXT_AGE_MAX = Duration.ofDays(1);

  /**
   * A session timeout that disables session tickets: the JDK sends none if sessions outlast the
   * seven days that RFC 8446 allows. Tickets are disabled because they contain the certificates, so
   * resuming a session costs more bytes than a full handshake.
   */
  private static final int TICKETLESS_SESSION_TIMEOUT_SECONDS =
      (int) Duration.ofDays(8).toSeconds();

  private final TlsIdentity identity;
  private final PartyTrust trust;
  private final @Nullable PageCertificate pageCertificate;
  private final Warnings warnings;
  private final InstantSource clock;
  private final RateLimit refusalLogRateLimit =
      new RateLimit(REFUSALS_LOGGED_PER_MINUTE_MAX, Duration.ofMinutes(1), System::nanoTime);

  /** The client context for each party. Guarded by this. */
  private final Map<String, CachedClientContext> clientContextsByParty = new HashMap<>();

  /** The client context for a party, with the authority that it trusts and its creation time. */
  private record CachedClientContext(
      X509Certificate authority, Instant createdAt, SSLContext context) {
    /**
     * Returns whether this TLS context can still be used: the party's authority is unchanged and
     * the context is not too old. A large clock change in either direction makes it too old.
     */
    private boolean isReusable(X509Certificate currentAuthority, Instant now) {
      return authority.equals(currentAuthority)
          && Duration.between(createdAt, now).abs().compareTo(CLIENT_CONTEXT_AGE_MAX) < 0;
    }
  }

  private NodeTls(
      TlsIdentity identity,
      PartyTrust trust,
      @Nullable PageCertificate pageCertificate,
      Warnings warnings,
      InstantSource clock) {
    this.identity = identity;
    this.trust = trust;
    this.pageCertificate = pageCertificate;
    this.warnings = warnings;
    this.clock = clock;
  }

  /** Loads the TLS identity of a node, and creates its key and certificate if they are missing. */
  public static NodeTls open(
      TlsSetup config, InstantSource clock, SecureRandom random, Warnings warnings)
      throws IOException {
    TlsIdentity identity =
        TlsIdentity.open(
            config.data(),
            new NodeName(config.party(), config.node()),
            reachableHostNames(config),
            clock,
            random);
    SiteConfig.CertificateFiles files = config.site().certificate();
    if (files == null) {
      Files.deleteIfExists(ClientTls.pageCertificatePath(config.data()));
    }
    return new NodeTls(
        identity,
        new PartyTrust(config.data(), identity.party(), identity.authorityCertificate(), clock),
        files == null ? null : new PageCertificate(config, files, clock, warnings),
        warnings,
        clock);
  }

  /**
   * Returns the host names and IP addresses at which a browser may reach this node. They include
   * the machine's own addresses and those in the configuration.
   */
  public static Set<String> reachableHostNames(TlsSetup config) throws IOException {
    Set<String> hosts = new LinkedHashSet<>(List.of("localhost", "127.0.0.1", "::1"));
    hosts.addAll(config.furtherHosts());
    boolean listensOnAllInterfaces = false;
    for (String host : config.listeningHosts()) {
      listensOnAllInterfaces |= addUnlessWildcard(hosts, host);
    }
    if (listensOnAllInterfaces) {
      NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .filter(address -> !address.isLinkLocalAddress())
          .forEach(address -> hosts.add(formatIpAddress(address)));
    }
    return hosts;
  }

  /** Formats an address without the interface name that Java appends to some IPv6 addresses. */
  private static String formatIpAddress(InetAddress address) {
    return address.getHostAddress().replaceAll("%.*", "");
  }

  /**
   * Adds a listening address to the set and returns false. If it is the wildcard address, returns
   * true without adding it.
   */
  private static boolean addUnlessWildcard(Set<String> hosts, String host) throws IOException {
    if (InetAddress.getByName(host).isAnyLocalAddress()) {
      return true;
    }
    hosts.add(host);
    return false;
  }

  /** Returns the organisation's certificate for the pages, if the settings name one. */
  public Optional<PageCertificate> pageCertificate() {
    return Optional.ofNullable(pageCertificate);
  }

  /** Reloads the certificates. The next call to each party opens a new connection. */
  public void reload() throws IOException {
    PageCredential renewed = pageCertificate == null ? null : pageCertificate.read();
    identity.reload();
    trust.reload(identity.authorityCertificate());
    if (pageCertificate != null && renewed != null) {
      pageCertificate.replaceWith(renewed);
    }
    synchronized (this) {
      clientContextsByParty.clear();
    }
  }

  @Override
  public synchronized SSLContext context(String party) throws IOException {
    X509Certificate authority =
        trust.authority(party).orElseThrow(() -> new NoAuthorityException(party));
    Instant now = clock.instant();
    CachedClientContext cached = clientContextsByParty.get(party);
    if (cached != null && cached.isReusable(authority, now)) {
      return cached.context();
    }
    // Create a new context, because the old one's sessions would keep the old certificate in use.
    SSLContext context =
        newSslContext(new IdentityKeyManager(identity), PeerTrustManager.forClient(trust, party));
    clientContextsByParty.put(party, new CachedClientContext(authority, now, context));
    return context;
  }

  @Override
  public synchronized void invalidate(String party, SSLContext context) {
    clientContextsByParty.computeIfPresent(
        party, (_, cached) -> cached.context().equals(context) ? null : cached);
  }

  /** Returns the TLS of the port for other parties' nodes. */
  public TlsPort newPeerPort() throws IOException {
    SSLContext context = newServerContext(new IdentityKeyManager(identity));
    context.getServerSessionContext().setSessionTimeout(TICKETLESS_SESSION_TIMEOUT_SECONDS);
    return new TlsPort(context, new ConnectionLimiter(CONNECTIONS_PER_PARTY_MAX), this::admit);
  }

  /** Returns the TLS of the port for this party's browsers and systems. */
  public TlsPort newWebPort() throws IOException {
    KeyManager keys =
        pageCertificate == null
            ? new IdentityKeyManager(identity)
            : new PageKeyManager(identity, pageCertificate);
    return new TlsPort(newServerContext(keys), new ConnectionLimiter(), null);
  }

  private SSLContext newServerContext(KeyManager keys) throws IOException {
    return newSslContext(keys, PeerTrustManager.forServer(trust, this::reportRefusal));
  }

  private static SSLContext newSslContext(KeyManager keys, TrustManager manager)
      throws IOException {
    try {
      SSLContext context = SSLContext.getInstance(TLS_PROTOCOL);
      context.init(new KeyManager[] {keys}, new TrustManager[] {manager}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("this Java runtime does not support TLS 1.3: " + e.getMessage(), e);
    }
  }

  /** Returns the node that presented the given certificate on an admitted connection. */
  public NodeName verifyCaller(X509Certificate certificate) throws UntrustedException {
    return trust.verifyCaller(certificate);
  }

  @Override
  public void onFailure(String party, IOException failure) {
    Sentence sentence = TlsFailureExplainer.explain(party, failure);
    if (!sentence.isEmpty()) {
      warnings.raise(WarningKind.TLS_FAILED.about(party), sentence);
    }
  }

  @Override
  public void onSuccess(String party) {
    warnings.clear(WarningKind.TLS_FAILED.about(party));
  }

  private void admit(X509Certificate certificate, ConnectionLimiter.Connection connection)
      throws UntrustedException {
    try {
      NodeName node = verifyCaller(certificate);
      connection.assignToParty(node.party());
      warnings.clear(WarningKind.TLS_CALL_REFUSED.about(node.party()));
    } catch (UntrustedException e) {
      reportRefusal(e);
      throw e;
    }
  }

  /** Raises a warning if a known party was refused. The refusal of anyone else is only logged. */
  private void reportRefusal(UntrustedException failure) {
    if (failure.isIssuedByPartyAuthority()) {
      warnings.raise(
          WarningKind.TLS_CALL_REFUSED.about(failure.party()),
          Sentence.of("tls.call-refused", failure.sentence()));
    } else if (refusalLogRateLimit.tryAcquire("")) {
      LOG.atWarn()
          .addKeyValue("party", failure.party())
          .log("a caller was refused: {}", failure.getMessage());
    }
  }
}
