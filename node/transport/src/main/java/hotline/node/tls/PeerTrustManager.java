package hotline.node.tls;

import java.security.cert.X509Certificate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the certificates of parties' nodes. As a client it accepts only the nodes of the party
 * being called, and as a server those of any party whose file has been imported. Host names are
 * ignored, because a party's authority vouches for that party's nodes at any address.
 */
final class PeerTrustManager extends NamedTrustManager {
  /**
   * The value of {@link #serverParty} that accepts a server of any known party. It cannot be the
   * name of a real party.
   */
  private static final String ANY_PARTY = "";

  private final PartyTrust trust;
  private final @Nullable String serverParty;
  private final Consumer<UntrustedException> onClientRefused;

  private PeerTrustManager(
      PartyTrust trust,
      @Nullable String serverParty,
      Consumer<UntrustedException> onClientRefused) {
    this.trust = trust;
    this.serverParty = serverParty;
    this.onClientRefused = onClientRefused;
  }

  /** Returns a trust manager for connecting to the given party. */
  static PeerTrustManager forClient(PartyTrust trust, String party) {
    return new PeerTrustManager(trust, party, _ -> {});
  }

  /** Returns a trust manager for connecting to any known party. */
  static PeerTrustManager forClientOfAnyParty(PartyTrust trust) {
    return forClient(trust, ANY_PARTY);
  }

  /** Returns a trust manager for accepting connections. */
  static PeerTrustManager forServer(
      PartyTrust trust, Consumer<UntrustedException> onClientRefused) {
    return new PeerTrustManager(trust, null, onClientRefused);
  }

  @Override
  void verifyServerChain(X509Certificate[] chain, String authType) throws UntrustedException {
    String party = serverParty;
    if (party == null) {
      throw new UntrustedException("", false, "This TLS context cannot open outgoing connections.");
    }
    if (party.equals(ANY_PARTY)) {
      trust.verifyAnyServer(chain, authType);
    } else {
      trust.verifyServer(party, chain, authType);
    }
  }

  @Override
  void verifyClientChain(X509Certificate[] chain, String authType) throws UntrustedException {
    if (serverParty != null) {
      throw new UntrustedException(
          "", false, "This TLS context does not accept incoming connections.");
    }
    try {
      var _ = trust.verifyClient(chain, authType);
    } catch (UntrustedException e) {
      onClientRefused.accept(e);
      throw e;
    }
  }
}
