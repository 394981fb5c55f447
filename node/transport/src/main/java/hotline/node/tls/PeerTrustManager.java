package hotline.node.tls;

import java.net.Socket;
import java.security.cert.X509Certificate;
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
  private final ClientListener clientListener;

  /** Receives the result of verifying each client's certificate. */
  interface ClientListener {
    /**
     * Reports a client whose certificate has been verified. The listener may still refuse the
     * client by throwing an exception, for example if it has too many connections.
     */
    void onVerified(NodeName node, @Nullable Socket socket) throws UntrustedException;

    /** Reports a client that was refused. */
    void onRefused(UntrustedException failure);
  }

  private PeerTrustManager(
      PartyTrust trust, @Nullable String serverParty, ClientListener clientListener) {
    this.trust = trust;
    this.serverParty = serverParty;
    this.clientListener = clientListener;
  }

  /** Returns a trust manager for connecting to the given party. */
  static PeerTrustManager forClient(PartyTrust trust, String party) {
    return new PeerTrustManager(trust, party, new RejectAllClients());
  }

  /** Returns a trust manager for connecting to any known party. */
  static PeerTrustManager forClientOfAnyParty(PartyTrust trust) {
    return forClient(trust, ANY_PARTY);
  }

  /** Returns a trust manager for accepting connections. */
  static PeerTrustManager forServer(PartyTrust trust, ClientListener clientListener) {
    return new PeerTrustManager(trust, null, clientListener);
  }

  private static final class RejectAllClients implements ClientListener {
    @Override
    public void onVerified(NodeName node, @Nullable Socket socket) throws UntrustedException {
      throw new UntrustedException(
          node.party(), true, "This TLS context does not accept incoming connections.");
    }

    @Override
    public void onRefused(UntrustedException failure) {}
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
  void verifyClientChain(X509Certificate[] chain, String authType, @Nullable Socket socket)
      throws UntrustedException {
    try {
      clientListener.onVerified(trust.verifyClient(chain, authType), socket);
    } catch (UntrustedException e) {
      clientListener.onRefused(e);
      throw e;
    }
  }
}
