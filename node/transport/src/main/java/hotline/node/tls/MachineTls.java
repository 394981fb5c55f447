package hotline.node.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;

/**
 * Provides mutual TLS between the machines of the host. A machine presents and accepts only machine
 * certificates issued by its own party's authority. It rejects those of other parties, and its own
 * party's node certificates.
 */
public final class MachineTls {
  private static final Duration ADMIN_CERTIFICATE_VALIDITY = Duration.ofHours(1);
  private static final char[] EMPTY_PASSWORD = {};

  /** A machine's key and certificate, and the verifier of the other machines' certificates. */
  public record Managers(KeyManager keys, TrustManager trust) {}

  private MachineTls() {}

  /**
   * Returns the TLS settings of the machine in {@code dataFolder}. Its key and certificate are
   * created and renewed as needed.
   */
  public static Managers forMachine(
      Path dataFolder, String party, String machine, InstantSource clock, SecureRandom random)
      throws IOException {
    TlsIdentity self =
        TlsIdentity.openForMachine(dataFolder, new NodeName(party, machine), clock, random);
    return new Managers(
        new IdentityKeyManager(self),
        new MachineTrustManager(party, self.authorityCertificate(), clock));
  }

  /**
   * Returns TLS settings with a new one-hour certificate for administering the host's group of
   * machines. This requires the private key of the party's certificate authority.
   */
  public static Managers forAdministration(
      Path dataFolder, String party, InstantSource clock, SecureRandom random) throws IOException {
    Certificates.Authority authority =
        TlsIdentity.openAuthority(
            dataFolder.resolve(TlsIdentity.FOLDER_NAME), party, clock, random);
    KeyPair keys = Certificates.generateKeyPair(random);
    X509Certificate certificate =
        Certificates.createMachineCertificate(
            new NodeName(party, "admin"),
            keys.getPublic(),
            authority,
            clock.instant(),
            ADMIN_CERTIFICATE_VALIDITY,
            random);
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry(
          "admin", keys.getPrivate(), EMPTY_PASSWORD, new Certificate[] {certificate});
      KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
      factory.init(store, EMPTY_PASSWORD);
      return new Managers(
          factory.getKeyManagers()[0],
          new MachineTrustManager(party, authority.certificate(), clock));
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot use the administration certificate: " + e.getMessage(), e);
    }
  }

  /** Trusts only the machines of one party. */
  private static final class MachineTrustManager extends NamedTrustManager {
    private final String party;
    private final X509Certificate authority;
    private final InstantSource clock;

    MachineTrustManager(String party, X509Certificate authority, InstantSource clock) {
      this.party = party;
      this.authority = authority;
      this.clock = clock;
    }

    private void verifyMachineChain(
        X509Certificate[] chain, String authType, PartyTrust.PeerRole side)
        throws UntrustedException {
      boolean isMachine =
          chain.length > 0
              && NodeName.fromCertificate(chain[0], NodeName.MACHINE_SCHEME)
                  .filter(name -> name.party().equals(party))
                  .isPresent();
      if (!isMachine) {
        throw new UntrustedException(
            party, false, "The certificate is not a machine certificate of " + party + ".");
      }
      try {
        PartyTrust.verifyChain(authority, chain, authType, side, clock.instant());
      } catch (GeneralSecurityException e) {
        throw new UntrustedException(
            party, false, party + "'s authority did not issue the certificate, or it has expired.");
      }
    }

    @Override
    void verifyClientChain(X509Certificate[] chain, String authType) throws UntrustedException {
      verifyMachineChain(chain, authType, PartyTrust.PeerRole.CLIENT);
    }

    @Override
    void verifyServerChain(X509Certificate[] chain, String authType) throws UntrustedException {
      verifyMachineChain(chain, authType, PartyTrust.PeerRole.SERVER);
    }
  }
}
