package hotline.node.tls;

import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Presents the organisation's certificate to a client that asks for one of its names, and the
 * node's own certificate to any other client. Programs that trust only the party's authority
 * therefore continue to work at the node's other addresses.
 */
final class PageKeyManager extends IdentityKeyManager {
  private static final String ALIAS = "page";

  /**
   * The credential that the current thread's handshake has chosen. The JDK asks for the key and the
   * chain in separate calls, and a renewal between them must not combine two credentials.
   */
  private static final ThreadLocal<PageCredential> CHOSEN = new ThreadLocal<>();

  private final PageCertificate certificate;

  PageKeyManager(TlsIdentity identity, PageCertificate certificate) {
    super(identity);
    this.certificate = certificate;
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    PageCredential credential = certificate.current();
    if (engine != null && credential.covers(requestedHost(engine))) {
      CHOSEN.set(credential);
      return keyType.equals(credential.key().getAlgorithm()) ? ALIAS : null;
    }
    return super.chooseEngineServerAlias(keyType, issuers, engine);
  }

  /** Returns the name that the client sent by SNI, or else the address to which it connected. */
  private static String requestedHost(SSLEngine engine) {
    Optional<String> name =
        engine.getHandshakeSession() instanceof ExtendedSSLSession session
            ? session.getRequestedServerNames().stream()
                .filter(SNIHostName.class::isInstance)
                .map(each -> ((SNIHostName) each).getAsciiName())
                .findFirst()
            : Optional.empty();
    return name.orElseGet(() -> TlsPort.localAddressOf(engine));
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String alias) {
    return alias.equals(ALIAS)
        ? CHOSEN.get().chain().toArray(X509Certificate[]::new)
        : super.getCertificateChain(alias);
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    return alias.equals(ALIAS) ? CHOSEN.get().key() : super.getPrivateKey(alias);
  }
}
