package hotline.node.tls;

import hotline.api.alarm.WarningKind;
import hotline.node.base.Warnings;
import hotline.node.site.SiteConfig;
import hotline.node.store.StoredFiles;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the organisation's certificate for the pages, and replaces it when its files are renewed.
 * An unusable renewal never replaces the certificate in use. This class is thread-safe.
 */
public final class PageCertificate {
  /**
   * The file in the TLS folder that holds a copy of the certificate in use. The command line trusts
   * this copy, so it reaches the node even while the renewed files are unusable.
   */
  static final String COPY_FILE = "page.crt";

  private static final Logger LOG = LoggerFactory.getLogger(PageCertificate.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

  /** The longest time before expiry at which a warning is raised. */
  private static final Duration EXPIRY_NOTICE_MAX = Duration.ofDays(14);

  /**
   * For a short-lived certificate, the expiry warning begins when its remaining validity is its
   * lifetime divided by this number. ACME clients renew earlier, when a third remains.
   */
  private static final int EXPIRY_NOTICE_LIFETIME_DIVISOR = 6;

  private final SiteConfig.CertificateFiles files;
  private final Path dataFolder;
  private final Set<String> hostNames;
  private final InstantSource clock;
  private final Warnings warnings;

  /** The authority that renews the files, if the node does that itself. Guarded by this. */
  private final Optional<BrowserAuthority> issuer;

  private volatile PageCredential current;

  /** Whether the previous check found the files unusable. Guarded by this. */
  private boolean previousCheckFailed;

  /**
   * Reads the certificate. An expired one is accepted with a warning, because the node must still
   * start and receive a STOP.
   */
  PageCertificate(
      TlsSetup config, SiteConfig.CertificateFiles files, InstantSource clock, Warnings warnings)
      throws IOException {
    this.files = files;
    this.dataFolder = config.data();
    this.hostNames = new LinkedHashSet<>(NodeTls.reachableHostNames(config));
    config.publicUrl().ifPresent(url -> hostNames.add(url.getHost()));
    this.clock = clock;
    this.warnings = warnings;
    this.issuer = BrowserAuthority.of(config);
    try {
      renewOwnFiles();
    } catch (IOException e) {
      // The present files may still be usable, and the node must start on a full disk.
      LOG.atError().setCause(e).log("cannot renew the pages' certificate");
    }
    this.current = read();
    writeCopy();
  }

  /** Throws an exception unless the files hold a certificate for the host, and its key. */
  public static void requireUsableFor(SiteConfig.CertificateFiles files, String host)
      throws IOException {
    PageCredential credential = PageCredential.read(files);
    if (!credential.covers(host)) {
      throw new IOException(
          "%s is a certificate for %s, but not for %s."
              .formatted(files.chain(), credential.names(), host));
    }
  }

  private void renewOwnFiles() throws IOException {
    if (issuer.isPresent()) {
      issuer.get().renewIfDue(clock.instant());
    }
  }

  /** Returns the certificate for new connections. */
  PageCredential current() {
    return current;
  }

  /**
   * Reads and validates the certificate and key files, without replacing the certificate in use.
   */
  PageCredential read() throws IOException {
    try {
      PageCredential credential = PageCredential.read(files);
      if (hostNames.stream().noneMatch(credential::covers)) {
        throw new IOException(
            "certificate: the subject alternative names of "
                + files.chain()
                + " are "
                + credential.names()
                + ", and this node has none of them. Add the name that users type to addresses.");
      }
      return credential;
    } catch (IOException e) {
      throw new IOException(
          dataFolder.resolve(StoredFiles.SETTINGS_FILE_NAME) + ": " + e.getMessage(), e);
    }
  }

  /**
   * Uses the given certificate for new connections, unless it is outside its validity period and
   * the present one is not.
   */
  synchronized void replaceWith(PageCredential next) {
    Instant now = clock.instant();
    if (!next.chain().equals(current.chain()) && (next.isValidAt(now) || !current.isValidAt(now))) {
      current = next;
      writeCopy();
      LOG.atInfo()
          .addKeyValue("ends", next.expiresAt())
          .log("the certificate of the pages was renewed");
    }
  }

  /**
   * Applies a renewal, updates the warning, and returns the delay before the next check. A renewal
   * replaces two files in turn, so unusable files are reported only if the next check also fails.
   */
  public synchronized Duration checkForRenewal() {
    try {
      renewOwnFiles();
      replaceWith(read());
      previousCheckFailed = false;
      warnOfExpiry();
    } catch (IOException e) {
      if (previousCheckFailed) {
        warnings.raise(
            WarningKind.PAGE_CERTIFICATE, Sentence.of("tls.page-not-renewed", e.getMessage()));
      }
      previousCheckFailed = true;
    }
    return CHECK_INTERVAL;
  }

  private void warnOfExpiry() {
    Instant from = current.certificate().getNotBefore().toInstant();
    Instant until = current.expiresAt();
    Duration share = Duration.between(from, until).dividedBy(EXPIRY_NOTICE_LIFETIME_DIVISOR);
    Duration notice = share.compareTo(EXPIRY_NOTICE_MAX) < 0 ? share : EXPIRY_NOTICE_MAX;
    Instant now = clock.instant();
    if (current.isValidAt(now) && current.isValidAt(now.plus(notice))) {
      warnings.clear(WarningKind.PAGE_CERTIFICATE);
    } else {
      warnings.raise(
          WarningKind.PAGE_CERTIFICATE,
          Sentence.of(
              "tls.page-expires",
              from.truncatedTo(ChronoUnit.MINUTES).toString(),
              until.truncatedTo(ChronoUnit.MINUTES).toString()));
    }
  }

  private void writeCopy() {
    try {
      StoredFiles.replace(
          dataFolder.resolve(TlsIdentity.FOLDER_NAME),
          COPY_FILE,
          TlsFiles.toPem(current.certificate()).getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      LOG.atError().setCause(e).log("cannot write the copy of the pages' certificate");
    }
  }
}
