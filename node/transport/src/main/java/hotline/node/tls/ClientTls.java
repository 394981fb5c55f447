package hotline.node.tls;

import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertPathBuilderException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** Creates TLS contexts for client programs, such as the command line, that connect to nodes. */
public final class ClientTls {
  private static final char[] EMPTY_PASSWORD = {};
  private static final int CAUSE_CHAIN_DEPTH_MAX = 16;

  private ClientTls() {}

  /** Returns the path of the party's authority certificate in the given data folder. */
  public static Path authorityCertificatePath(Path dataFolder) {
    return dataFolder
        .resolve(TlsIdentity.FOLDER_NAME)
        .resolve(TlsIdentity.AUTHORITY_CERTIFICATE_FILE);
  }

  /** Returns the path of the node's copy of the organisation's certificate for the pages. */
  static Path pageCertificatePath(Path dataFolder) {
    return dataFolder.resolve(TlsIdentity.FOLDER_NAME).resolve(PageCertificate.COPY_FILE);
  }

  /** Returns a context that trusts only certificates issued by the given authority. */
  public static SSLContext contextTrustingAuthority(Path authorityCertificateFile)
      throws IOException {
    return contextTrusting(List.of(authorityCertificateFile));
  }

  /**
   * Returns a context that trusts the certificates which the node in {@code dataFolder} can present
   * on the port of its API.
   */
  public static SSLContext contextTrustingOwnNode(Path dataFolder) throws IOException {
    Path authority = authorityCertificatePath(dataFolder);
    Path page = pageCertificatePath(dataFolder);
    return contextTrusting(
        StoredFiles.exists(page) ? List.of(authority, page) : List.of(authority));
  }

  private static SSLContext contextTrusting(List<Path> certificateFiles) throws IOException {
    try {
      KeyStore store = emptyKeyStore();
      for (Path file : certificateFiles) {
        store.setCertificateEntry(file.toString(), TlsFiles.readCertificate(file));
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      SSLContext context = SSLContext.getInstance(NodeTls.TLS_PROTOCOL);
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException(
          certificateFiles.getFirst() + " is not a valid authority certificate: " + e.getMessage(),
          e);
    }
  }

  /**
   * Returns a context that connects as the node in {@code dataFolder}. It presents that node's
   * certificate, and trusts the nodes of every party whose party file is in that folder.
   */
  public static SSLContext contextForNode(Path dataFolder) throws IOException {
    Path file =
        dataFolder.resolve(TlsIdentity.FOLDER_NAME).resolve(TlsIdentity.NODE_CREDENTIAL_FILE);
    X509Certificate certificate = TlsFiles.readCertificate(file);
    PrivateKey key = TlsFiles.readPrivateKey(file);
    NodeName name =
        NodeName.fromCertificate(certificate)
            .orElseThrow(() -> new IOException(file + " is not a node certificate."));
    PartyTrust trust =
        new PartyTrust(
            dataFolder,
            name.party(),
            TlsFiles.readCertificate(authorityCertificatePath(dataFolder)),
            InstantSource.system());
    try {
      KeyStore store = emptyKeyStore();
      store.setKeyEntry("node", key, EMPTY_PASSWORD, new Certificate[] {certificate});
      KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
      keys.init(store, EMPTY_PASSWORD);
      SSLContext context = SSLContext.getInstance(NodeTls.TLS_PROTOCOL);
      context.init(
          keys.getKeyManagers(),
          new TrustManager[] {PeerTrustManager.forClientOfAnyParty(trust)},
          null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException(file + " cannot be used: " + e.getMessage(), e);
    }
  }

  /** Returns a short description, for users, of why a TLS connection failed. */
  public static String describeFailure(SSLException failure) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < CAUSE_CHAIN_DEPTH_MAX; depth++) {
      if (cause instanceof UntrustedException untrusted) {
        return String.valueOf(untrusted.getMessage());
      }
      if (cause instanceof CertPathBuilderException) {
        return "its certificate is not from that authority";
      }
      cause = cause.getCause();
    }
    String message = String.valueOf(failure.getMessage());
    return message.contains("Received fatal alert") && message.contains("certificate")
        ? "it asks for the certificate of a party's node"
        : message;
  }

  private static KeyStore emptyKeyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }
}
