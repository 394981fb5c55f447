package hotline.node.tls;

import hotline.line.disclosure.PartyFile;
import hotline.node.keys.LineFolder;
import hotline.node.site.SiteConfig;
import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The expiry time of a TLS certificate in a data folder.
 *
 * @param kind {@code node} for a node's certificate, which is renewed automatically; {@code page}
 *     for the organisation's certificate for the pages; or {@code authority} for a party's
 *     certificate authority, which the party must replace
 */
public record CertificateExpiry(String party, String kind, Instant expiresAt) {
  /**
   * Returns the expiry times of this node's certificates, if they exist, and of every party's
   * certificate authority. The list is empty if the node does not use TLS.
   */
  public static List<CertificateExpiry> listAll(TlsSetup config) throws IOException {
    List<CertificateExpiry> all = new ArrayList<>();
    if (!config.usesTls()) {
      return all;
    }
    Path authority = ClientTls.authorityCertificatePath(config.data());
    all.add(fromCertificate(config.party(), "authority", TlsFiles.readCertificate(authority)));
    Path node = authority.resolveSibling(TlsIdentity.NODE_CREDENTIAL_FILE);
    if (StoredFiles.exists(node)) {
      all.add(fromCertificate(config.party(), "node", TlsFiles.readCertificate(node)));
    }
    SiteConfig.CertificateFiles page = config.site().certificate();
    if (page != null) {
      all.add(fromCertificate(config.party(), "page", PageCredential.read(page).certificate()));
    }
    for (PartyFile file : new LineFolder(config.data()).readPartyFiles().values()) {
      if (file.authority().isPresent() && !file.party().equals(config.party())) {
        try {
          all.add(
              fromCertificate(
                  file.party(),
                  "authority",
                  TlsFiles.parseCertificate(file.authority().get().derBytes())));
        } catch (CertificateException e) {
          throw new IOException(
              "The party file of " + file.party() + " has a damaged certificate.", e);
        }
      }
    }
    return all;
  }

  private static CertificateExpiry fromCertificate(
      String party, String kind, X509Certificate certificate) {
    return new CertificateExpiry(party, kind, certificate.getNotAfter().toInstant());
  }
}
