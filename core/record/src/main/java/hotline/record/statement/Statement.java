package hotline.record.statement;

import hotline.record.cbor.CborBytes;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborValue;
import hotline.record.merkle.Merkle;
import hotline.record.signature.Algorithm;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An immutable, signed message of a party. Its encoding is stored unchanged as an entry of the log.
 *
 * <p>Parsing guarantees that a statement is canonical, but does not verify its signature. To do
 * that, call {@link #signedBy} with a key from the terms in force.
 */
public final class Statement implements Parsed {
  /** The maximum size of a statement, in bytes. Larger data is referenced by its hash. */
  public static final int BYTES_MAX = 16_384;

  private static final String SIGNATURE_CONTEXT = "hotline/1";

  private final Header header;
  private final CborMap content;
  private final @Nullable Officer officer;
  private final CoseSign1 envelope;
  private final byte[] bytes;
  private final byte[] signedBytes;
  private final StatementId id;

  Statement(
      Header header, CborMap content, @Nullable Officer officer, CoseSign1 envelope, byte[] bytes) {
    this.header = header;
    this.content = content;
    this.officer = officer;
    this.envelope = envelope;
    this.bytes = bytes;
    this.signedBytes = envelope.signedBytes(additionalAuthenticatedData(header.line()));
    this.id = new StatementId(Merkle.plain(signedBytes));
  }

  public Header header() {
    return header;
  }

  /** Returns the content, whose keys depend on the statement's kind. */
  public CborMap content() {
    return content;
  }

  /** Returns the part of this statement that an officer signs. */
  public Officer.Act act() {
    return new Officer.Act(header.kind(), header.mode(), content);
  }

  /** Returns the embedded signature of an officer, if there is one. */
  public Optional<Officer> officer() {
    return Optional.ofNullable(officer);
  }

  public StatementId id() {
    return id;
  }

  /** Returns a copy of the encoded statement, as it is stored in the log. */
  public byte[] bytes() {
    return bytes.clone();
  }

  /** Returns whether the given bytes equal this statement's encoding. */
  public boolean consistsOf(byte[] encoded) {
    return Arrays.equals(bytes, encoded);
  }

  /** Returns the size of the encoding, in bytes. */
  public int size() {
    return bytes.length;
  }

  /** Returns a copy of the 64-byte signature. */
  public byte[] signature() {
    return envelope.signature();
  }

  public Algorithm algorithm() {
    return envelope.algorithm();
  }

  /** Returns the ID of the claimed signing key, to be looked up among the keys in the terms. */
  public KeyId keyId() {
    return envelope.keyId();
  }

  /** Returns whether the statement names this key and has a valid signature by it. */
  public boolean signedBy(PublicKey key) {
    return envelope.matchesKeyIdAndAlgorithm(key)
        && key.verifies(signedBytes, envelope.internalSignatureBytes());
  }

  /** Returns this statement's position in its chain, for checking by {@link ChainRules}. */
  public Claim claim() {
    Optional<StatementId> withdraws =
        content.get(Claim.WITHDRAWN_KEY).flatMap(Statement::toStatementId);
    return new Claim(id, header, header.kind() == Header.WITHDRAW ? withdraws.orElse(null) : null);
  }

  private static Optional<StatementId> toStatementId(CborValue value) {
    return value instanceof CborBytes idBytes && idBytes.length() == StatementId.BYTES
        ? Optional.of(StatementId.of(idBytes.bytes()))
        : Optional.empty();
  }

  /** Returns the additional authenticated data that the node's signature covers. */
  static byte[] additionalAuthenticatedData(LineId line) {
    return additionalAuthenticatedData(SIGNATURE_CONTEXT, line);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Statement that && Arrays.equals(bytes, that.bytes);
  }

  @Override
  public int hashCode() {
    return id.hashCode();
  }

  @Override
  public String toString() {
    Chain chain = header.chain();
    return "%s/%s %s %d %s"
        .formatted(chain.party(), chain.node(), chain.lane(), header.sequence(), id);
  }

  /**
   * Returns the additional authenticated data for a signature. The context prevents the signature
   * from being reused for another purpose.
   */
  static byte[] additionalAuthenticatedData(String context, LineId line) {
    byte[] prefix = context.getBytes(StandardCharsets.US_ASCII);
    byte[] aad = Arrays.copyOf(prefix, prefix.length + LineId.BYTES);
    line.hash().copyTo(aad, prefix.length);
    return aad;
  }
}
