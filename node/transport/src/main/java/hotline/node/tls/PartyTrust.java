package hotline.node.tls;

import hotline.line.disclosure.PartyFile;
import hotline.line.disclosure.TlsAuthority;
import hotline.node.keys.LineFolder;
import hotline.node.store.FileCache;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which certificates belong to which party. A party's certificates are verified only
 * against its own authority, taken from the most recently imported party file. A file that is
 * imported while the node runs takes effect within two seconds, even for open connections. This
 * class is thread-safe.
 */
public final class PartyTrust {
  private static final Logger LOG = LoggerFactory.getLogger(PartyTrust.class);
  private static final Duration PARTY_FILE_REFRESH_INTERVAL = Duration.ofSeconds(1);
  private static final int CACHED_CERTIFICATES_MAX = 256;

  /** The authentication type used outside a handshake. The JDK uses the same value for TLS 1.3. */
  private static final String ANY_AUTH_TYPE = "UNKNOWN";

  private final FileCache<Map<String, X509Certificate>> partyFiles;
  private final String ownParty;
  private final InstantSource clock;

  /** The certificate of this party's own authority. This object's monitor guards it. */
  private X509Certificate ownAuthority;

  /**
   * The other parties' authority certificates, by party. This object's monitor guards the field.
   */
  private Map<String, X509Certificate> authorityByParty = Map.of();

  /**
   * The monotonic time at which the party files are next checked. This object's monitor guards it.
   */
  private long nextRefreshNs = System.nanoTime();

  /** The certificates already verified, each with its issuer, oldest first. Guarded by this. */
  private final Map<X509Certificate, X509Certificate> issuerByVerifiedCertificate =
      new LinkedHashMap<>();

  /**
   * Creates a trust store from the party files in {@code dataFolder} and this party's own
   * authority.
   */
  PartyTrust(Path dataFolder, String ownParty, X509Certificate ownAuthority, InstantSource clock) {
    LineFolder folder = new LineFolder(dataFolder);
    this.partyFiles = new FileCache<>(folder::partyFilesChangeStamp, () -> readAuthorities(folder));
    this.ownParty = ownParty;
    this.ownAuthority = ownAuthority;
    this.clock = clock;
  }

  /** Returns the certificate of a party's certificate authority, if its party file contains one. */
  synchronized Optional<X509Certificate> authority(String party) {
    if (party.equals(ownParty)) {
      return Optional.of(ownAuthority);
    }
    if (nextRefreshNs - System.nanoTime() <= 0) {
      refreshAuthorities();
      nextRefreshNs = System.nanoTime() + PARTY_FILE_REFRESH_INTERVAL.toNanos();
    }
    return Optional.ofNullable(authorityByParty.get(party));
  }

  /** Replaces this party's own authority, and checks the party files again at the next use. */
  synchronized void reload(X509Certificate authority) {
    ownAuthority = authority;
    nextRefreshNs = System.nanoTime();
  }

  private void refreshAuthorities() {
    try {
      Map<String, X509Certificate> found = partyFiles.get();
      if (!found.equals(authorityByParty)) {
        authorityByParty = found;
        issuerByVerifiedCertificate.clear();
      }
    } catch (IOException e) {
      LOG.atError().setCause(e).log("cannot read the party files; the previous ones remain in use");
    }
  }

  private static Map<String, X509Certificate> readAuthorities(LineFolder folder)
      throws IOException {
    Map<String, X509Certificate> found = new HashMap<>();
    try {
      for (PartyFile file : folder.readPartyFiles().values()) {
        Optional<TlsAuthority> tlsAuthority = file.authority();
        if (tlsAuthority.isPresent()) {
          found.put(file.party(), TlsFiles.parseCertificate(tlsAuthority.get().derBytes()));
        }
      }
    } catch (CertificateException e) {
      throw new IOException(e);
    }
    return Map.copyOf(found);
  }

  /** The role of the peer in a TLS connection. */
  enum PeerRole {
    /** The peer accepted the connection. */
    SERVER,
    /** The peer opened the connection. */
    CLIENT
  }

  /**
   * Verifies that a server's certificate chain belongs to {@code party}, and returns the node that
   * it identifies.
   */
  NodeName verifyServer(String party, X509Certificate[] chain, String authType)
      throws UntrustedException {
    X509Certificate authority =
        authority(party)
            .orElseThrow(
                () -> new UntrustedException(party, false, Sentence.of("tls.no-authority", party)));
    NodeName name = requireNodeName(chain);
    if (!name.party().equals(party)) {
      throw new UntrustedException(
          party, false, Sentence.of("tls.other-party", party, name.party()));
    }
    verifyChainOrThrowWithReason(name, authority, chain, authType, PeerRole.SERVER);
    return name;
  }

  /** Works like {@link #verifyServer}, but accepts a server of any known party. */
  NodeName verifyAnyServer(X509Certificate[] chain, String authType) throws UntrustedException {
    return verifyServer(requireNodeName(chain).party(), chain, authType);
  }

  /**
   * Verifies that a client's certificate chain belongs to a known party, and returns the node that
   * it identifies.
   */
  NodeName verifyClient(X509Certificate[] chain, String authType) throws UntrustedException {
    NodeName name = requireNodeName(chain);
    X509Certificate authority =
        authority(name.party())
            .orElseThrow(() ->
                new UntrustedException(
                    name.party(), false, Sentence.of("tls.stranger", name.party())));
    synchronized (this) {
      if (authority.equals(issuerByVerifiedCertificate.get(chain[0]))
          && isWithinValidity(chain[0])) {
        return name;
      }
    }
    verifyChainOrThrowWithReason(name, authority, chain, authType, PeerRole.CLIENT);
    synchronized (this) {
      if (issuerByVerifiedCertificate.size() >= CACHED_CERTIFICATES_MAX) {
        issuerByVerifiedCertificate.remove(issuerByVerifiedCertificate.keySet().iterator().next());
      }
      issuerByVerifiedCertificate.put(chain[0], authority);
    }
    return name;
  }

  /**
   * Verifies the certificate of an established connection again, because it may have expired or its
   * authority may have been replaced. Returns the node that it identifies.
   */
  public NodeName verifyCaller(X509Certificate certificate) throws UntrustedException {
    return verifyClient(new X509Certificate[] {certificate}, ANY_AUTH_TYPE);
  }

  private boolean isWithinValidity(X509Certificate certificate) {
    Instant now = clock.instant();
    return !now.isBefore(certificate.getNotBefore().toInstant())
        && !now.isAfter(certificate.getNotAfter().toInstant());
  }

  private static NodeName requireNodeName(X509Certificate[] chain) throws UntrustedException {
    if (chain.length == 0) {
      throw new UntrustedException("", false, Sentence.of("tls.no-certificate"));
    }
    return NodeName.fromCertificate(chain[0])
        .orElseThrow(() -> new UntrustedException("", false, Sentence.of("tls.no-name")));
  }

  private void verifyChainOrThrowWithReason(
      NodeName name,
      X509Certificate authority,
      X509Certificate[] chain,
      String authType,
      PeerRole peerRole)
      throws UntrustedException {
    Instant now = clock.instant();
    try {
      verifyChain(authority, chain, authType, peerRole, now);
      return;
    } catch (GeneralSecurityException e) {
      LOG.atDebug().setCause(e).log("refused a certificate of {}", name.uri());
    }
    Instant start = chain[0].getNotBefore().toInstant();
    Instant end = chain[0].getNotAfter().toInstant();

    if (now.isAfter(end) && isChainValidAt(authority, chain, authType, peerRole, end)) {
      throw new UntrustedException(
          name.party(), true, Sentence.of("tls.expired", name.party(), end));
    }
    if (now.isBefore(start) && isChainValidAt(authority, chain, authType, peerRole, start)) {
      throw new UntrustedException(
          name.party(), true, Sentence.of("tls.not-yet-valid", name.party(), start));
    }
    throw new UntrustedException(
        name.party(), false, Sentence.of("tls.other-authority", name.party()));
  }

  private static boolean isChainValidAt(
      X509Certificate authority,
      X509Certificate[] chain,
      String authType,
      PeerRole peerRole,
      Instant time) {
    try {
      verifyChain(authority, chain, authType, peerRole, time);
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /**
   * Validates the path, validity period and key usage (RFC 5280) with the JDK, trusting only the
   * given authority.
   */
  static void verifyChain(
      X509Certificate authority,
      X509Certificate[] chain,
      String authType,
      PeerRole peerRole,
      Instant now)
      throws GeneralSecurityException {
    var parameters =
        new PKIXBuilderParameters(Set.of(new TrustAnchor(authority, null)), new X509CertSelector());
    parameters.setRevocationEnabled(false);
    parameters.setDate(Date.from(now));
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(new CertPathTrustManagerParameters(parameters));
    for (TrustManager each : factory.getTrustManagers()) {
      if (each instanceof X509TrustManager manager) {
        switch (peerRole) {
          case SERVER -> manager.checkServerTrusted(chain, authType);
          case CLIENT -> manager.checkClientTrusted(chain, authType);
        }
        return;
      }
    }
    throw new CertificateException("this Java runtime has no X.509 trust manager");
  }
}
