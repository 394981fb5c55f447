package hotline.line.disclosure;

import hotline.record.cbor.CborBytes;
import java.util.HexFormat;

/**
 * The DER-encoded X.509 certificate of the authority that issues the TLS certificates of a party's
 * nodes. This class does not parse the certificate.
 */
public record TlsAuthority(CborBytes certificate) {
  public static final int CERTIFICATE_BYTES_MAX = 4_096;

  public TlsAuthority {
    if (certificate.length() == 0 || certificate.length() > CERTIFICATE_BYTES_MAX) {
      throw new IllegalArgumentException(
          "the certificate of a TLS authority must have 1 to " + CERTIFICATE_BYTES_MAX + " bytes");
    }
  }

  public static TlsAuthority of(byte[] derBytes) {
    return new TlsAuthority(new CborBytes(derBytes));
  }

  /** Returns a copy of the DER-encoded certificate. */
  public byte[] derBytes() {
    return certificate.bytes();
  }

  /** Returns the certificate as lower-case hexadecimal digits. */
  @Override
  public String toString() {
    return HexFormat.of().formatHex(derBytes());
  }
}
