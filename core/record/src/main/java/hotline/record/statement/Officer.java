package hotline.record.statement;

import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborBytes;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.Algorithm;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;

/**
 * An officer's personal signature, embedded in a node's statement. It covers the kind, mode,
 * content and line of the statement, a nonce and a time. Kind and mode are included because an
 * empty STOP, an empty DISTRESS and the STOP of an exercise all have the same content.
 */
public final class Officer {
  /** The length of the nonce, in bytes. */
  public static final int NONCE_BYTES = 16;

  private static final long COSE_HEADER_LABEL = -70002;
  private static final String SIGNATURE_CONTEXT = "hotline/1/officer";

  private final CoseSign1 envelope;
  private final LineId line;
  private final CborBytes nonce;
  private final long timeUs;

  private Officer(CoseSign1 envelope, LineId line, CborBytes nonce, long timeUs) {
    this.envelope = envelope;
    this.line = line;
    this.nonce = nonce;
    this.timeUs = timeUs;
  }

  /**
   * The part of a statement that an officer signs.
   *
   * @param kind the kind, as in the statement's header
   * @param mode the mode, as in the statement's header
   */
  public record Act(int kind, Mode mode, CborMap content) {
    private byte[] hashOfSignedFields() {
      Hash digest =
          Merkle.plain(
              CborArray.builder().add(kind).add(mode.code()).add(content).build().encode());
      return digest.bytes();
    }
  }

  /**
   * Signs an act with an officer's key.
   *
   * @param nonce 16 random bytes, which distinguish two acts with the same content
   * @param timeUs the time of signing, in µs since 1970 UTC
   */
  public static Officer sign(Signer signer, LineId line, byte[] nonce, long timeUs, Act act) {
    if (nonce.length != NONCE_BYTES || timeUs < 0 || timeUs > Header.TIME_US_MAX) {
      throw new IllegalArgumentException(
          "the nonce must have 16 bytes, and the time must be in the years 1970 to 9999");
    }
    CborArray header = CborArray.builder().add(line.bytes()).add(nonce).add(timeUs).build();
    return new Officer(
        CoseSign1.signDetached(
            signer,
            COSE_HEADER_LABEL,
            header,
            additionalAuthenticatedData(line),
            act.hashOfSignedFields()),
        line,
        CborValue.of(nonce),
        timeUs);
  }

  /** Parses an officer's signature without verifying it. */
  public static Decoded<Officer> parse(byte[] bytes) {
    return CoseSign1.parse(bytes, COSE_HEADER_LABEL, Statement.BYTES_MAX)
        .then(envelope -> Field.decode(envelope.header(), header -> read(envelope, header)));
  }

  private static Officer read(CoseSign1 envelope, Field header) {
    header.require(
        envelope.payload().isEmpty(),
        "a detached payload, because the officer signs the statement's content");
    return header.tuple(
        3,
        fields ->
            new Officer(
                envelope,
                LineId.of(fields.bytes(0, LineId.BYTES)),
                CborValue.of(fields.bytes(1, NONCE_BYTES)),
                fields.integer(2, 0, Header.TIME_US_MAX)));
  }

  /** Returns the line for which the officer signed. */
  public LineId line() {
    return line;
  }

  /** Returns a copy of the 16-byte nonce. */
  public byte[] nonce() {
    return nonce.bytes();
  }

  /** Returns the time of signing by the clock of the officer's device, in µs since 1970 UTC. */
  public long timeUs() {
    return timeUs;
  }

  public Algorithm algorithm() {
    return envelope.algorithm();
  }

  /** Returns the ID of the key that claims to have made this signature. */
  public KeyId keyId() {
    return envelope.keyId();
  }

  /** Returns the canonical encoding. */
  public byte[] bytes() {
    return envelope.bytes();
  }

  /**
   * Returns whether this is a valid signature by the given key over the given act, for {@link
   * #line()}.
   */
  public boolean signedBy(PublicKey key, Act act) {
    return envelope.signedDetachedBy(
        key, additionalAuthenticatedData(line), act.hashOfSignedFields());
  }

  private static byte[] additionalAuthenticatedData(LineId line) {
    return Statement.additionalAuthenticatedData(SIGNATURE_CONTEXT, line);
  }
}
