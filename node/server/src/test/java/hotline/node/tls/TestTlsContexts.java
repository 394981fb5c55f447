package hotline.node.tls;

import hotline.node.tls.Certificates.Authority;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Creates TLS contexts that present valid or invalid certificates, and that trust every peer. */
final class TestTlsContexts {
  private TestTlsContexts() {}

  /** Loads a party's certificate authority and its private key from the data folder. */
  static Authority loadAuthority(Path dataFolder) throws IOException {
    return new Authority(
        TlsFiles.readPrivateKey(dataFolder.resolve("tls/ca.key")),
        TlsFiles.readCertificate(dataFolder.resolve("tls/ca.crt")));
  }

  static Authority createAuthority(String party) throws IOException {
    KeyPair keys = Certificates.generateKeyPair(TlsNodePair.RANDOM);
    return new Authority(
        keys.getPrivate(),
        Certificates.createAuthorityCertificate(
            party, keys, TlsNodePair.CLOCK.instant(), TlsNodePair.RANDOM));
  }

  /**
   * Returns a TLS context that presents a node certificate issued by {@code issuer}. The
   * certificate is valid from {@code validFromDay} to {@code validUntilDay}, both counted in days
   * from now.
   */
  static SSLContext withCertificate(
      Authority issuer, String party, int validFromDay, int validUntilDay)
      throws IOException, GeneralSecurityException {
    KeyPair keys = Certificates.generateKeyPair(TlsNodePair.RANDOM);
    X509Certificate certificate =
        Certificates.createNodeCertificate(
            new NodeName(party, "a"),
            List.of("127.0.0.1"),
            keys.getPublic(),
            issuer,
            TlsNodePair.CLOCK.instant().plus(Duration.ofDays(validFromDay)),
            TlsNodePair.CLOCK.instant().plus(Duration.ofDays(validUntilDay)),
            TlsNodePair.RANDOM);
    return withCertificate(keys, certificate);
  }

  /** Returns a context that presents a certificate without holding its key. */
  static SSLContext withCopiedCertificate(X509Certificate certificate)
      throws IOException, GeneralSecurityException {
    return withCertificate(Certificates.generateKeyPair(TlsNodePair.RANDOM), certificate);
  }

  /** Returns a context with a self-signed certificate. */
  static SSLContext withSelfSignedCertificate(String party)
      throws IOException, GeneralSecurityException {
    KeyPair keys = Certificates.generateKeyPair(TlsNodePair.RANDOM);
    return withCertificate(
        keys,
        Certificates.createAuthorityCertificate(
            party, keys, TlsNodePair.CLOCK.instant(), TlsNodePair.RANDOM));
  }

  /** Returns a context that presents the authority's own certificate instead of a node's. */
  static SSLContext withAuthorityCertificate(Authority authority)
      throws IOException, GeneralSecurityException {
    return withCertificate(
        new KeyPair(authority.certificate().getPublicKey(), authority.key()),
        authority.certificate());
  }

  static SSLContext withoutCertificate() throws IOException, GeneralSecurityException {
    return trustAllContext(null);
  }

  private static SSLContext withCertificate(KeyPair keys, X509Certificate certificate)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("it", keys.getPrivate(), new char[0], new Certificate[] {certificate});
    KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
    factory.init(store, new char[0]);
    return trustAllContext(factory);
  }

  private static SSLContext trustAllContext(@Nullable KeyManagerFactory keys)
      throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        keys == null ? null : keys.getKeyManagers(),
        new TrustManager[] {new TrustAllManager()},
        null);
    return context;
  }

  private static final class TrustAllManager extends X509ExtendedTrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
