package hotline.connectors.tak;

import hotline.connectors.spi.Secret;
import hotline.connectors.spi.SettingsTable;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The key and the certificates for mutual TLS with a TAK server.
 *
 * @param chain the client's certificate, followed by its issuers
 * @param trusted the trust anchors against which the server's certificate is verified
 */
record TakCredentials(PrivateKey key, List<X509Certificate> chain, Set<X509Certificate> trusted) {
  /** The default password of the key files that the TAK Server and taky servers generate. */
  private static final String DEFAULT_PASSWORD = "atakatak";

  /** Loads the client's key, its certificate and the trust store from the files in the settings. */
  static TakCredentials parse(SettingsTable table) {
    Optional<DataPackage> zip = table.fileContents("package").map(DataPackage::read);
    Optional<byte[]> certificate = table.fileContents("certificate");
    Optional<byte[]> keyFile = table.fileContents("key");
    Optional<byte[]> truststore = table.fileContents("truststore");
    Optional<String> password = table.secret("password").map(Secret::value);
    Optional<String> trustPassword = table.secret("truststore-password").map(Secret::value);

    String clientKey = certificate.isEmpty() && zip.isPresent() ? "package" : "certificate";
    String clientPassword =
        password.or(() -> zip.flatMap(DataPackage::clientPassword)).orElse(DEFAULT_PASSWORD);
    byte[] clientBytes =
        certificate
            .or(() -> zip.flatMap(DataPackage::clientCertificate))
            .orElseThrow(() ->
                SettingsTable.invalid(
                    clientKey,
                    "no client certificate; ask the TAK administrator for one, and name it as"
                        + " package = \"hotline.zip\" or certificate = \"hotline.p12\" (enrolment"
                        + " by password is not supported)"));
    KeyFile client = KeyFile.read(clientKey, clientBytes, clientPassword, "password");
    PrivateKey key =
        keyFile.isPresent()
            ? KeyFile.read("key", keyFile.get(), clientPassword, "password").key()
            : client.key();
    if (key == null || client.certificates().isEmpty()) {
      throw SettingsTable.invalid(
          clientKey,
          "both a certificate and its private key are needed; name the client's .p12 file rather"
              + " than the trust store, or name a PEM key with key = \"hotline.key\"");
    }

    String storePassword =
        trustPassword.or(() -> zip.flatMap(DataPackage::truststorePassword)).orElse(clientPassword);
    String storeKey = truststore.isPresent() ? "truststore" : "package";
    List<X509Certificate> trusted =
        truststore
            .or(() -> zip.flatMap(DataPackage::truststore))
            .map(bytes -> KeyFile.read(storeKey, bytes, storePassword, "truststore-password"))
            .map(KeyFile::certificates)
            .orElseGet(() -> filterCaCertificates(client.certificates()));
    if (trusted.isEmpty()) {
      throw SettingsTable.invalid(
          "truststore",
          "name the file with the server's authority, as in truststore = \"truststore-root.p12\"");
    }
    return new TakCredentials(
        key, buildCertificateChain(client.certificates()), Set.copyOf(trusted));
  }

  private static List<X509Certificate> filterCaCertificates(List<X509Certificate> certificates) {
    return certificates.stream().filter(each -> each.getBasicConstraints() >= 0).toList();
  }

  /** Returns the client's certificate followed by its issuers, omitting unrelated certificates. */
  private static List<X509Certificate> buildCertificateChain(List<X509Certificate> certificates) {
    List<X509Certificate> chain = new ArrayList<>();
    Optional<X509Certificate> next =
        certificates.stream()
            .filter(each -> each.getBasicConstraints() < 0)
            .findFirst()
            .or(() -> Optional.of(certificates.getFirst()));
    while (next.isPresent()) {
      X509Certificate last = next.get();
      chain.add(last);
      next =
          certificates.stream()
              .filter(each -> each.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
              .filter(each -> !chain.contains(each))
              .findFirst();
    }
    return List.copyOf(chain);
  }

  /** Returns a context that presents the client's certificate and trusts only {@link #trusted}. */
  SSLContext newSslContext() throws GeneralSecurityException, IOException {
    char[] password = DEFAULT_PASSWORD.toCharArray();
    KeyStore own = KeyStore.getInstance("PKCS12");
    own.load(null, null);
    own.setKeyEntry("client", key, password, chain.toArray(X509Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(own, password);
    KeyStore anchors = KeyStore.getInstance("PKCS12");
    anchors.load(null, null);
    for (X509Certificate each : trusted) {
      anchors.setCertificateEntry("authority-" + anchors.size(), each);
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(anchors);
    SSLContext context = SSLContext.getInstance("TLS", "SunJSSE");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  @Override
  public String toString() {
    return chain.getFirst().getSubjectX500Principal().toString();
  }
}
