package hotline.record.signature;

import java.util.List;
import java.util.Optional;

/** A signature algorithm, with the identifiers and sizes that it has in the formats. */
public enum Algorithm {
  /** RFC 8032, cofactorless, with torsion-free keys. Nodes use this algorithm. */
  ED25519(1, -8, 32, 64),
  /** ECDSA over P-256 with SHA-256 and low S, for keys that are held in a hardware module. */
  ES256(2, -7, 65, 64),
  /** FIPS 204. It is used only for cosignatures by external witnesses, never for statements. */
  ML_DSA_44(6, -48, 1312, 2420);

  /** The algorithms that can sign a statement. */
  public static final List<Algorithm> OF_STATEMENTS = List.of(ED25519, ES256);

  /** The length of a statement's signature in bytes, which is the same for both algorithms. */
  public static final int SIGNATURE_BYTES = 64;

  private final int code;
  private final int coseIdentifier;
  private final int keyBytes;
  private final int signatureBytes;

  Algorithm(int code, int coseIdentifier, int keyBytes, int signatureBytes) {
    this.code = code;
    this.coseIdentifier = coseIdentifier;
    this.keyBytes = keyBytes;
    this.signatureBytes = signatureBytes;
  }

  /** Returns the byte that precedes a key in its encoded form. */
  public int code() {
    return code;
  }

  /** Returns the algorithm's identifier in a COSE header (RFC 9053 §2). */
  public int cose() {
    return coseIdentifier;
  }

  /** Returns the length of a raw public key, in bytes. */
  public int keyBytes() {
    return keyBytes;
  }

  /** Returns the length of a signature, in bytes. */
  public int signatureBytes() {
    return signatureBytes;
  }

  /** Returns the algorithm with the given {@link #code()}, if it can sign statements. */
  public static Optional<Algorithm> ofCode(int code) {
    return OF_STATEMENTS.stream().filter(each -> each.code == code).findFirst();
  }

  /** Returns the algorithm with the given COSE identifier, if it can sign statements. */
  public static Optional<Algorithm> ofCose(long cose) {
    return OF_STATEMENTS.stream().filter(each -> each.coseIdentifier == cose).findFirst();
  }
}
