package hotline.record.statement;

import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborBytes;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborNull;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import hotline.record.cbor.Fields;
import hotline.record.signature.Algorithm;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A canonical COSE_Sign1 envelope (RFC 9052 §4.2).
 *
 * <pre>
 * 18([protected: bstr, {}, payload: bstr | null, signature: bstr64])
 * protected = { 1: algorithm, 4: key id, label: header }
 * </pre>
 *
 * <p>The signature covers the algorithm and the key ID, and there are no unprotected headers. The
 * label identifies the type of the signed content, so that an envelope of one type cannot be
 * mistaken for another.
 */
public final class CoseSign1 {
  private static final int COSE_SIGN1_TAG_BYTE = 0xd2;
  private static final long ALGORITHM_HEADER_LABEL = 1;
  private static final long KEY_ID_HEADER_LABEL = 4;

  private final Algorithm algorithm;
  private final KeyId keyId;
  private final CborValue header;
  private final byte[] protectedBytes;
  private final byte @Nullable [] payload;
  private final byte[] signature;

  private CoseSign1(
      Algorithm algorithm,
      KeyId keyId,
      CborValue header,
      byte[] protectedBytes,
      byte @Nullable [] payload,
      byte[] signature) {
    this.algorithm = algorithm;
    this.keyId = keyId;
    this.header = header;
    this.protectedBytes = protectedBytes;
    this.payload = payload;
    this.signature = signature;
  }

  /** Signs a payload and includes it in the envelope. */
  public static CoseSign1 sign(
      Signer signer, long label, CborValue header, byte[] externalAad, byte[] payload) {
    return sign(signer, label, header, externalAad, payload.clone(), true);
  }

  /** Signs a payload without including it. The verifier must obtain the payload separately. */
  public static CoseSign1 signDetached(
      Signer signer, long label, CborValue header, byte[] externalAad, byte[] payload) {
    return sign(signer, label, header, externalAad, payload, false);
  }

  private static CoseSign1 sign(
      Signer signer,
      long label,
      CborValue header,
      byte[] externalAad,
      byte[] payload,
      boolean attached) {
    PublicKey key = signer.publicKey();
    byte[] protectedBytes =
        CborMap.builder()
            .put(ALGORITHM_HEADER_LABEL, key.algorithm().cose())
            .put(KEY_ID_HEADER_LABEL, key.id().bytes())
            .put(label, header)
            .build()
            .encode();
    byte[] signature = signer.sign(signedBytes(protectedBytes, externalAad, payload));
    return new CoseSign1(
        key.algorithm(), key.id(), header, protectedBytes, attached ? payload : null, signature);
  }

  /** Parses an envelope with the given label. The signature is not verified. */
  public static Decoded<CoseSign1> parse(byte[] bytes, long label, int bytesMax) {
    if (bytes.length > bytesMax) {
      return new Decoded.Fault<>(
          bytes.length + " bytes are more than the " + bytesMax + " allowed");
    }
    if (bytes.length == 0 || (bytes[0] & 0xff) != COSE_SIGN1_TAG_BYTE) {
      return new Decoded.Fault<>("it does not begin with CBOR tag 18");
    }
    return CborReader.read(Arrays.copyOfRange(bytes, 1, bytes.length), bytesMax)
        .then(array -> Field.decode(array, EnvelopeParts::read))
        .then(parts -> parts.toEnvelope(label))
        .then(envelope ->
            Arrays.equals(envelope.bytes(), bytes)
                ? new Decoded.Value<>(envelope)
                : new Decoded.Fault<>("it is not in canonical form"));
  }

  /** The elements of the COSE array, with the protected header still encoded. */
  private record EnvelopeParts(
      CborBytes protectedBytes, Optional<CborBytes> payload, CborBytes signature) {
    static EnvelopeParts read(Field field) {
      return field.tuple(
          4,
          fields -> {
            // The unprotected header must be empty. No key is read, so any key is rejected as
            // unknown.
            fields.map(1, _ -> Optional.empty());
            return new EnvelopeParts(
                CborValue.of(fields.bytes(0, 0, Integer.MAX_VALUE)),
                fields.nullable(2, inside -> CborValue.of(inside.bytes(0, Integer.MAX_VALUE))),
                CborValue.of(fields.bytes(3, Algorithm.SIGNATURE_BYTES)));
          });
    }

    Decoded<CoseSign1> toEnvelope(long label) {
      byte[] bytes = protectedBytes.bytes();
      return CborReader.read(bytes, bytes.length)
          .then(map -> Field.decode(map, field -> field.map(fields -> toEnvelope(fields, label))));
    }

    private CoseSign1 toEnvelope(Fields fields, long label) {
      return new CoseSign1(
          readAlgorithm(fields.at(ALGORITHM_HEADER_LABEL)),
          KeyId.of(fields.bytes(KEY_ID_HEADER_LABEL, KeyId.BYTES)).orElseThrow(),
          fields.at(label).value(),
          protectedBytes.bytes(),
          payload.map(CborBytes::bytes).orElse(null),
          signature.bytes());
    }

    private static Algorithm readAlgorithm(Field field) {
      return Algorithm.ofCose(field.integer(Integer.MIN_VALUE, Integer.MAX_VALUE))
          .orElseThrow(() -> new IllegalArgumentException("the algorithm is not known"));
    }
  }

  public Algorithm algorithm() {
    return algorithm;
  }

  /** Returns the ID of the key that the envelope claims as its signer. */
  public KeyId keyId() {
    return keyId;
  }

  /** Returns the value that the protected header holds under the label. */
  public CborValue header() {
    return header;
  }

  /** Returns a copy of the payload, or empty if it is detached. */
  public Optional<byte[]> payload() {
    return payload == null ? Optional.empty() : Optional.of(payload.clone());
  }

  /** Returns a copy of the 64-byte signature. */
  public byte[] signature() {
    return signature.clone();
  }

  /**
   * Returns the bytes that the signature covers (RFC 9052 §4.4).
   *
   * @throws IllegalStateException if the payload is detached
   */
  public byte[] signedBytes(byte[] externalAad) {
    if (payload == null) {
      throw new IllegalStateException("the envelope has a detached payload");
    }
    return signedBytes(protectedBytes, externalAad, payload);
  }

  /**
   * Returns whether the envelope names this key and has its valid signature over the attached
   * payload.
   */
  public boolean signedBy(PublicKey key, byte[] externalAad) {
    return payload != null && verify(key, externalAad, payload);
  }

  /**
   * Returns whether the envelope names this key and has its valid signature over the given detached
   * payload.
   */
  public boolean signedDetachedBy(PublicKey key, byte[] externalAad, byte[] detached) {
    return payload == null && verify(key, externalAad, detached);
  }

  private boolean verify(PublicKey key, byte[] externalAad, byte[] signedPayload) {
    return matchesKeyIdAndAlgorithm(key)
        && key.verifies(signedBytes(protectedBytes, externalAad, signedPayload), signature);
  }

  /** Returns whether the envelope's algorithm and key ID are those of the given key. */
  boolean matchesKeyIdAndAlgorithm(PublicKey key) {
    return key.algorithm() == algorithm && key.id().equals(keyId);
  }

  /** Returns the signature without copying it. The caller must not modify the array. */
  byte[] internalSignatureBytes() {
    return signature;
  }

  /** Returns the canonical encoding. */
  public byte[] bytes() {
    CborArray.Builder array = CborArray.builder().add(protectedBytes).add(CborMap.empty());
    byte[] untagged =
        (payload == null ? array.add(CborNull.NULL) : array.add(payload))
            .add(signature)
            .build()
            .encode();
    byte[] tagged = new byte[1 + untagged.length];
    tagged[0] = (byte) COSE_SIGN1_TAG_BYTE;
    System.arraycopy(untagged, 0, tagged, 1, untagged.length);
    return tagged;
  }

  private static byte[] signedBytes(byte[] protectedBytes, byte[] externalAad, byte[] payload) {
    return CborArray.builder()
        .add("Signature1")
        .add(protectedBytes)
        .add(externalAad)
        .add(payload)
        .build()
        .encode();
  }
}
