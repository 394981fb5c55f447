package hotline.connectors.tak;

import hotline.connectors.spi.SettingsTable;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.bouncycastle.asn1.pkcs.ContentInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.X509TrustedCertificateBlock;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8DecryptorProviderBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMDecryptorProviderBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.pkcs.PKCS12PfxPdu;
import org.bouncycastle.pkcs.PKCS12SafeBag;
import org.bouncycastle.pkcs.PKCS12SafeBagFactory;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a PKCS#12, JKS or PEM file. The format is recognised by the contents.
 *
 * @param key the first private key, or null if the file has none
 */
record KeyFile(@Nullable PrivateKey key, List<X509Certificate> certificates) {
  /**
   * Parses the private key and the certificates in a key file.
   *
   * @param setting the setting that names the file, for the error message
   * @param passwordSetting the setting that supplies the password, for the error message
   */
  static KeyFile read(String setting, byte[] bytes, String password, String passwordSetting) {
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    try {
      if (text.contains("-----BEGIN ")) {
        return readPem(text, password.toCharArray());
      }
      KeyFile file = readKeyStore(bytes, password.toCharArray());
      // The JDK's key store ignores a certificate that has neither a private key nor the
      // JDK-specific "trusted" attribute. TAK Server creates its trust stores with OpenSSL, which
      // does not write that attribute, so such files are read with Bouncy Castle.
      return file.certificates.isEmpty()
          ? readCertificateBags(bytes, password.toCharArray())
          : file;
    } catch (IOException
        | GeneralSecurityException
        | OperatorCreationException
        | PKCSException
        | RuntimeException _) {
      // Parsers of ASN.1 report damaged input with many kinds of unchecked exception.
      throw SettingsTable.invalid(
          setting,
          "the file cannot be opened; check that it is PKCS#12, JKS or PEM, and give its password"
              + " as "
              + passwordSetting);
    }
  }

  private static KeyFile readKeyStore(byte[] bytes, char[] password)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(new ByteArrayInputStream(bytes), password);
    PrivateKey key = null;
    List<X509Certificate> certificates = new ArrayList<>();
    List<String> aliases = Collections.list(store.aliases());
    for (String alias : aliases) {
      Certificate[] chain = store.getCertificateChain(alias);
      if (key == null && chain != null && store.getKey(alias, password) instanceof PrivateKey own) {
        key = own;
        for (Certificate each : chain) {
          certificates.add(decodeCertificate(each.getEncoded()));
        }
      }
    }
    for (String alias : aliases) {
      if (store.isCertificateEntry(alias)) {
        certificates.add(decodeCertificate(store.getCertificate(alias).getEncoded()));
      }
    }
    return new KeyFile(key, certificates);
  }

  /** Reads all certificates of a PKCS#12 file whose integrity has already been checked. */
  private static KeyFile readCertificateBags(byte[] bytes, char[] password)
      throws IOException, GeneralSecurityException, PKCSException {
    var decryptor =
        new JcePKCSPBEInputDecryptorProviderBuilder().setProvider(new BouncyCastleProvider());
    List<X509Certificate> certificates = new ArrayList<>();
    for (ContentInfo content : new PKCS12PfxPdu(bytes).getContentInfos()) {
      PKCS12SafeBagFactory bags =
          content.getContentType().equals(PKCSObjectIdentifiers.encryptedData)
              ? new PKCS12SafeBagFactory(content, decryptor.build(password))
              : new PKCS12SafeBagFactory(content);
      for (PKCS12SafeBag bag : bags.getSafeBags()) {
        if (bag.getBagValue() instanceof X509CertificateHolder holder) {
          certificates.add(decodeCertificate(holder.getEncoded()));
        }
      }
    }
    return new KeyFile(null, certificates);
  }

  private static KeyFile readPem(String text, char[] password)
      throws IOException, GeneralSecurityException, OperatorCreationException, PKCSException {
    List<PrivateKeyInfo> keys = new ArrayList<>();
    List<X509Certificate> certificates = new ArrayList<>();
    try (PEMParser parser = new PEMParser(new StringReader(text))) {
      for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
        switch (block) {
          case X509CertificateHolder holder ->
              certificates.add(decodeCertificate(holder.getEncoded()));
          case X509TrustedCertificateBlock trusted ->
              certificates.add(decodeCertificate(trusted.getCertificateHolder().getEncoded()));
          case PrivateKeyInfo plain -> keys.add(plain);
          case PEMKeyPair pair -> keys.add(pair.getPrivateKeyInfo());
          case PEMEncryptedKeyPair pair -> {
            var decryptor =
                new JcePEMDecryptorProviderBuilder().setProvider(new BouncyCastleProvider());
            keys.add(pair.decryptKeyPair(decryptor.build(password)).getPrivateKeyInfo());
          }
          case PKCS8EncryptedPrivateKeyInfo encrypted -> {
            var decryptor =
                new JceOpenSSLPKCS8DecryptorProviderBuilder()
                    .setProvider(new BouncyCastleProvider());
            keys.add(encrypted.decryptPrivateKeyInfo(decryptor.build(password)));
          }
          default -> {}
        }
      }
    }
    return new KeyFile(
        keys.isEmpty() ? null : new JcaPEMKeyConverter().getPrivateKey(keys.getFirst()),
        certificates);
  }

  private static X509Certificate decodeCertificate(byte[] encoded) throws GeneralSecurityException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(encoded));
  }

  @Override
  public String toString() {
    return certificates.size() + " certificates";
  }
}
