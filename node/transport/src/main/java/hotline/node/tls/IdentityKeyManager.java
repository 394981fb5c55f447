package hotline.node.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * A key manager that always presents this node's current certificate, whichever issuers the peer
 * requests.
 */
sealed class IdentityKeyManager extends X509ExtendedKeyManager permits PageKeyManager {
  private static final String KEY_TYPE = "EC";

  private final TlsIdentity identity;

  IdentityKeyManager(TlsIdentity identity) {
    this.identity = identity;
  }

  private String currentAlias() {
    return identity.currentCredential().alias();
  }

  @Override
  public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return new String[] {currentAlias()};
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return currentAliasIfKeyTypeSupported(keyTypes);
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return currentAliasIfKeyTypeSupported(keyTypes);
  }

  private @Nullable String currentAliasIfKeyTypeSupported(String[] keyTypes) {
    for (String type : keyTypes) {
      if (type.equals(KEY_TYPE)) {
        return currentAlias();
      }
    }
    return null;
  }

  @Override
  public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return new String[] {currentAlias()};
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return keyType.equals(KEY_TYPE) ? currentAlias() : null;
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return keyType.equals(KEY_TYPE) ? currentAlias() : null;
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String alias) {
    TlsIdentity.Credential credential = identity.findCredential(alias);
    return credential == null ? null : new X509Certificate[] {credential.certificate()};
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    TlsIdentity.Credential credential = identity.findCredential(alias);
    return credential == null ? null : credential.key();
  }
}
