package hotline.node.tls;

import hotline.line.disclosure.TlsAuthority;
import hotline.node.keys.SecretFiles;
import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's TLS identity: its party's authority, a key and a certificate. The files are in {@code
 * DATA/tls}. {@code ca.key} and {@code ca.crt} are created once, and {@code node.pem} is renewed
 * without a restart whenever the certificate nears its expiry. This class is thread-safe.
 */
public final class TlsIdentity {
  /** The name of the TLS folder within a node's data folder. */
  public static final String FOLDER_NAME = "tls";

  /** The name of the file with the party's authority certificate, which is public. */
  public static final String AUTHORITY_CERTIFICATE_FILE = "ca.crt";

  private static final Logger LOG = LoggerFactory.getLogger(TlsIdentity.class);
  private static final String AUTHORITY_KEY_FILE = "ca.key";

  /** The name of the file with this node's key and certificate. */
  static final String NODE_CREDENTIAL_FILE = "node.pem";

  private static final Integer SUBJECT_ALT_NAME_TYPE_DNS = 2;
  private static final Integer SUBJECT_ALT_NAME_TYPE_IP = 7;

  private final Path folder;
  private final CertificatePurpose purpose;
  private final NodeName name;
  private final Set<String> hostNames;
  private final InstantSource clock;
  private final SecureRandom random;

  /** The party's certificate authority, with its key. This object's monitor guards the field. */
  private Certificates.Authority authority;

  /** The key and certificate that new handshakes use. This object's monitor guards the field. */
  private Credential currentCredential;

  /** The previous credential, which a handshake in progress may still need. Guarded by this. */
  private @Nullable Credential previousCredential;

  /**
   * A private key and its certificate. The {@code alias} distinguishes this credential from the one
   * that it replaced.
   */
  record Credential(String alias, PrivateKey key, X509Certificate certificate) {
    /**
     * Returns whether the certificate is valid and not yet due for renewal. A certificate that was
     * issued while the clock was ahead may not be valid yet.
     */
    private boolean isValidAndNotDueForRenewal(Instant now) {
      Instant renewAt = certificate.getNotAfter().toInstant().minus(Certificates.RENEWAL_LEAD_TIME);
      return now.isBefore(renewAt) && !now.isBefore(certificate.getNotBefore().toInstant());
    }
  }

  /** The purpose of a certificate. */
  private enum CertificatePurpose {
    /** The certificate is used for connections with other parties' nodes and with browsers. */
    NODE(TlsIdentity.NODE_CREDENTIAL_FILE, NodeName.NODE_SCHEME),
    /** The certificate is used for connections between the host's machines. */
    MACHINE("machine.pem", NodeName.MACHINE_SCHEME);

    private final String file;
    private final String scheme;

    CertificatePurpose(String file, String scheme) {
      this.file = file;
      this.scheme = scheme;
    }
  }

  private TlsIdentity(
      Path folder,
      CertificatePurpose purpose,
      NodeName name,
      Set<String> hostNames,
      Certificates.Authority authority,
      InstantSource clock,
      SecureRandom random)
      throws IOException {
    this.folder = folder;
    this.purpose = purpose;
    this.name = name;
    this.hostNames = Set.copyOf(hostNames);
    this.authority = authority;
    this.clock = clock;
    this.random = random;
    Credential stored = readStoredCredential(folder.resolve(purpose.file));
    this.currentCredential = stored != null && isReusable(stored) ? stored : issueCredential();
  }

  /**
   * Returns the party's authority in {@code dataFolder}, and creates it if there is none.
   *
   * @throws IOException if one of its files is missing or unusable
   */
  public static TlsAuthority loadOrCreateAuthority(
      Path dataFolder, String party, InstantSource clock, SecureRandom random) throws IOException {
    return TlsAuthority.of(
        TlsFiles.toDer(
            openAuthority(dataFolder.resolve(FOLDER_NAME), party, clock, random).certificate()));
  }

  /**
   * Loads the identity of the node in {@code dataFolder}, and creates any parts that do not exist
   * yet.
   *
   * @param hostNames the host names and IP addresses at which browsers reach the node
   */
  public static TlsIdentity open(
      Path dataFolder,
      NodeName name,
      Collection<String> hostNames,
      InstantSource clock,
      SecureRandom random)
      throws IOException {
    Path folder = dataFolder.resolve(FOLDER_NAME);
    Certificates.Authority authority = openAuthority(folder, name.party(), clock, random);
    return new TlsIdentity(
        folder, CertificatePurpose.NODE, name, new TreeSet<>(hostNames), authority, clock, random);
  }

  /**
   * Loads the identity with which the machine in {@code dataFolder} connects to the rest of the
   * host's group.
   */
  static TlsIdentity openForMachine(
      Path dataFolder, NodeName name, InstantSource clock, SecureRandom random) throws IOException {
    Path folder = dataFolder.resolve(FOLDER_NAME);
    Certificates.Authority authority = openAuthority(folder, name.party(), clock, random);
    return new TlsIdentity(
        folder, CertificatePurpose.MACHINE, name, Set.of(), authority, clock, random);
  }

  /**
   * Copies the key and certificate of the party's certificate authority from one data folder to the
   * data folder of another of its machines.
   */
  public static void copyAuthority(Path sourceDataFolder, Path targetDataFolder)
      throws IOException {
    Path source = sourceDataFolder.resolve(FOLDER_NAME);
    Path temporary = targetDataFolder.resolve(FOLDER_NAME + ".new");
    SecretFiles.createEmptyFolder(temporary);
    for (String file : List.of(AUTHORITY_KEY_FILE, AUTHORITY_CERTIFICATE_FILE)) {
      SecretFiles.write(temporary.resolve(file), Files.readString(source.resolve(file)));
    }
    Files.setPosixFilePermissions(
        temporary.resolve(AUTHORITY_CERTIFICATE_FILE),
        PosixFilePermissions.fromString("rw-r--r--"));
    SecretFiles.renameFolderAtomically(temporary, targetDataFolder.resolve(FOLDER_NAME));
  }

  /** Loads or creates the party's authority, including the key needed to issue certificates. */
  static Certificates.Authority openAuthority(
      Path folder, String party, InstantSource clock, SecureRandom random) throws IOException {
    if (!StoredFiles.exists(folder)) {
      createAuthority(folder, party, clock, random);
    }
    return readAuthority(folder);
  }

  private static Certificates.Authority readAuthority(Path folder) throws IOException {
    try {
      return new Certificates.Authority(
          TlsFiles.readPrivateKey(folder.resolve(AUTHORITY_KEY_FILE)),
          TlsFiles.readCertificate(folder.resolve(AUTHORITY_CERTIFICATE_FILE)));
    } catch (TlsFiles.UnusablePemException e) {
      throw new IOException(
          e.getMessage()
              + " Restore it from a backup. If you have none, move "
              + folder
              + " away, start the node again, and give the other parties this party's new file"
              + " (hotline party export).",
          e);
    }
  }

  /** Creates the authority's key and certificate atomically. */
  private static void createAuthority(
      Path folder, String party, InstantSource clock, SecureRandom random) throws IOException {
    Path temporary = folder.resolveSibling(FOLDER_NAME + ".new");
    Files.createDirectories(folder.toAbsolutePath().resolveSibling(""));
    SecretFiles.createEmptyFolder(temporary);
    KeyPair keys = Certificates.generateKeyPair(random);
    SecretFiles.write(temporary.resolve(AUTHORITY_KEY_FILE), TlsFiles.toPem(keys.getPrivate()));
    SecretFiles.write(
        temporary.resolve(AUTHORITY_CERTIFICATE_FILE),
        TlsFiles.toPem(
            Certificates.createAuthorityCertificate(party, keys, clock.instant(), random)));
    Files.setPosixFilePermissions(
        temporary.resolve(AUTHORITY_CERTIFICATE_FILE),
        PosixFilePermissions.fromString("rw-r--r--"));
    SecretFiles.renameFolderAtomically(temporary, folder);
  }

  /** Reads the stored credential, or returns null if it is missing or damaged. */
  private static @Nullable Credential readStoredCredential(Path file) throws IOException {
    try {
      return StoredFiles.exists(file)
          ? toCredential(TlsFiles.readPrivateKey(file), TlsFiles.readCertificate(file))
          : null;
    } catch (TlsFiles.UnusablePemException e) {
      LOG.atWarn().log("the TLS certificate is unusable and will be replaced: {}", e.getMessage());
      return null;
    }
  }

  private static Credential toCredential(PrivateKey key, X509Certificate certificate) {
    return new Credential("node-" + certificate.getSerialNumber().toString(16), key, certificate);
  }

  private boolean isReusable(Credential stored) {
    return stored.isValidAndNotDueForRenewal(clock.instant())
        && NodeName.fromCertificate(stored.certificate(), purpose.scheme)
            .filter(name::equals)
            .isPresent()
        && hostNamesIn(stored.certificate()).equals(normaliseHosts(hostNames))
        && isIssuedBy(stored.certificate(), authority);
  }

  private static boolean isIssuedBy(X509Certificate certificate, Certificates.Authority authority) {
    try {
      certificate.verify(authority.certificate().getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** Returns the host names and IP addresses among a certificate's subject alternative names. */
  static Set<String> hostNamesIn(X509Certificate certificate) {
    Set<String> found = new HashSet<>();
    try {
      Collection<List<?>> names =
          Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
      for (List<?> name : names) {
        if (name.getFirst().equals(SUBJECT_ALT_NAME_TYPE_DNS)
            || name.getFirst().equals(SUBJECT_ALT_NAME_TYPE_IP)) {
          found.add(String.valueOf(name.get(1)));
        }
      }
    } catch (CertificateParsingException e) {
      return Set.of();
    }
    return normaliseHosts(found);
  }

  /** Normalises IP addresses, because an IPv6 address can be written in several ways. */
  private static Set<String> normaliseHosts(Set<String> hostNames) {
    Set<String> all = new HashSet<>();
    for (String host : hostNames) {
      try {
        boolean isIpAddress = host.indexOf(':') >= 0 || host.matches("[0-9.]+");
        all.add(isIpAddress ? InetAddress.getByName(host).getHostAddress() : host);
      } catch (UnknownHostException e) {
        all.add(host);
      }
    }
    return all;
  }

  private Credential issueCredential() throws IOException {
    KeyPair keys = Certificates.generateKeyPair(random);
    X509Certificate certificate =
        switch (purpose) {
          case NODE ->
              Certificates.createNodeCertificate(
                  name, hostNames, keys.getPublic(), authority, clock.instant(), random);
          case MACHINE ->
              Certificates.createMachineCertificate(
                  name,
                  keys.getPublic(),
                  authority,
                  clock.instant(),
                  Certificates.NODE_VALIDITY,
                  random);
        };
    try {
      SecretFiles.replace(
          folder.resolve(purpose.file),
          TlsFiles.toPem(keys.getPrivate()) + TlsFiles.toPem(certificate));
    } catch (IOException e) {
      // The new certificate can still be used from memory, and the next start will issue another
      // one.
      LOG.atError().setCause(e).log("cannot write this node's TLS certificate to disk");
    }
    LOG.atInfo()
        .addKeyValue("ends", certificate.getNotAfter().toInstant())
        .log("issued a new TLS certificate for this node");
    return toCredential(keys.getPrivate(), certificate);
  }

  /**
   * Reloads the keys and certificates from the TLS folder. Nothing changes if the files of the
   * certificate authority are unusable.
   */
  synchronized void reload() throws IOException {
    Certificates.Authority next = readAuthority(folder);
    X509Certificate trialCertificate =
        Certificates.createNodeCertificate(
            name,
            hostNames,
            currentCredential.certificate().getPublicKey(),
            next,
            clock.instant(),
            random);
    if (!isIssuedBy(trialCertificate, next)) {
      throw new IOException(
          folder.resolve(AUTHORITY_KEY_FILE)
              + " is not the key of "
              + folder.resolve(AUTHORITY_CERTIFICATE_FILE)
              + ".");
    }
    Credential reloaded =
        new TlsIdentity(folder, purpose, name, hostNames, next, clock, random).currentCredential;
    authority = next;
    previousCredential = currentCredential;
    currentCredential = reloaded;
  }

  /**
   * Returns this node's current TLS key and certificate, renewing them first if the certificate is
   * close to expiry.
   */
  synchronized Credential currentCredential() {
    if (!currentCredential.isValidAndNotDueForRenewal(clock.instant())) {
      try {
        Credential next = issueCredential();
        previousCredential = currentCredential;
        currentCredential = next;
      } catch (IOException e) {
        LOG.atError().setCause(e).log("this node's TLS certificate could not be renewed");
      }
    }
    return currentCredential;
  }

  /** Returns the current or previous credential with the given alias, or null. */
  synchronized @Nullable Credential findCredential(String alias) {
    if (currentCredential.alias().equals(alias)) {
      return currentCredential;
    }
    Credential before = previousCredential;
    return before != null && before.alias().equals(alias) ? before : null;
  }

  /** Returns the certificate of the party's authority. */
  synchronized X509Certificate authorityCertificate() {
    return authority.certificate();
  }

  /** Returns this node's party. */
  String party() {
    return name.party();
  }
}
