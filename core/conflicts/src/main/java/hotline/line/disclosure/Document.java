package hotline.line.disclosure;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.key;
import static hotline.record.statement.Header.TIME_US_MAX;

import hotline.line.base.Codecs;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import hotline.record.cbor.Names;
import hotline.record.cbor.RecordCodec;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.statement.CoseSign1;
import hotline.record.statement.LineId;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A signed message that a node sends to one other party outside the record, such as a request for
 * exact volumes. Unlike a statement, it is never recorded. See spec/format.md §8.
 *
 * <p>Parsing checks only that a document is well formed. Before using its payload, the caller must
 * check its line, sender, addressee and type, and call {@link #isSignedBy} with a key of the
 * sender.
 */
public final class Document {
  /**
   * The maximum size of a document, 1 MiB. If an answer with exact volumes would be larger, it
   * omits some notices, which can be requested again.
   */
  public static final int BYTES_MAX = 1 << 20;

  private static final long COSE_HEADER_LABEL = -70003;
  private static final long FORMAT_VERSION = 1;
  private static final byte[] SIGNATURE_CONTEXT =
      "hotline/1/document".getBytes(StandardCharsets.US_ASCII);

  private final Header header;
  private final CborMap payload;
  private final CoseSign1 envelope;
  private final byte[] bytes;

  private Document(Header header, CborMap payload, CoseSign1 envelope) {
    this.header = header;
    this.payload = payload;
    this.envelope = envelope;
    this.bytes = envelope.bytes();
  }

  /**
   * The sender, addressee and type of a document.
   *
   * @param line the ID of the line; all zeros for a party file, which is created before any line
   * @param node the sending node; {@code root} if the document is signed by the sender's root key
   * @param timeUs the time on the sender's clock, in microseconds since 1970 UTC
   */
  public record Header(
      LineId line,
      String from,
      String node,
      String to,
      DocumentType type,
      Nonce nonce,
      long timeUs) {

    private static final Codec<Header> CODEC =
        RecordCodec.of(
                key(
                    0,
                    "format",
                    Codec.integer(FORMAT_VERSION, FORMAT_VERSION),
                    _ -> FORMAT_VERSION),
                key(
                    1,
                    "line",
                    Codec.bytes(LineId.BYTES).as(LineId::of, LineId::bytes),
                    Header::line),
                key(2, "from", NAME, Header::from),
                key(3, "node", NAME, Header::node),
                key(4, "to", NAME, Header::to),
                key(5, "type", Codecs.byNumericCode(DocumentType.values()), Header::type),
                key(
                    6,
                    "nonce",
                    Codec.bytes(Nonce.LENGTH_BYTES).as(Nonce::of, Nonce::bytes),
                    Header::nonce),
                key(7, "timeUs", Codecs.TIME_US, Header::timeUs),
                (_, line, from, node, to, type, nonce, timeUs) ->
                    new Header(line, from, node, to, type, nonce, timeUs))
            .inArray();

    /** Rejects invalid names and times that are out of range. */
    public Header {
      if (!Names.isName(from) || !Names.isName(node) || !Names.isName(to)) {
        throw new IllegalArgumentException(
            "the sender, node and addressee of a document must be valid names");
      }
      if (timeUs < 0 || timeUs > TIME_US_MAX) {
        throw new IllegalArgumentException(
            "the time of a document must be in the years 1970 to 9999");
      }
    }
  }

  /**
   * Signs a document.
   *
   * @throws IllegalArgumentException if it would be larger than {@link #BYTES_MAX}
   */
  public static Document sign(Signer signer, Header header, CborMap payload) {
    Document document =
        new Document(
            header,
            payload,
            CoseSign1.sign(
                signer,
                COSE_HEADER_LABEL,
                Header.CODEC.write(header),
                additionalAuthenticatedData(header.line()),
                payload.encode()));
    if (document.bytes.length > BYTES_MAX) {
      throw new IllegalArgumentException(
          "the document has " + document.bytes.length + " bytes, but the maximum is " + BYTES_MAX);
    }
    return document;
  }

  /** Parses untrusted bytes, without verifying the signature. */
  public static Decoded<Document> parse(byte[] bytes) {
    return CoseSign1.parse(bytes, COSE_HEADER_LABEL, BYTES_MAX).then(Document::fromEnvelope);
  }

  private static Decoded<Document> fromEnvelope(CoseSign1 envelope) {
    byte[] payloadBytes = envelope.payload().orElse(null);
    if (payloadBytes == null) {
      return new Decoded.Fault<>("the signed document has no payload");
    }
    return Field.decode(envelope.header(), Header.CODEC::read)
        .then(header ->
            CborReader.read(payloadBytes, BYTES_MAX)
                .then(value ->
                    value instanceof CborMap payload
                        ? new Decoded.Value<>(new Document(header, payload, envelope))
                        : new Decoded.Fault<>("the payload of the document is not a CBOR map")));
  }

  public Header header() {
    return header;
  }

  /** Returns the payload. The type in the header determines how to decode it. */
  public CborMap payload() {
    return payload;
  }

  /**
   * Returns the ID of the signing key that the document specifies. The signature itself is not
   * verified.
   */
  public KeyId keyId() {
    return envelope.keyId();
  }

  /**
   * Returns whether the document identifies the given key as its signing key, and its signature is
   * valid under that key.
   */
  public boolean isSignedBy(PublicKey key) {
    return envelope.signedBy(key, additionalAuthenticatedData(header.line()));
  }

  /** Returns a copy of the encoded document. */
  public byte[] bytes() {
    return bytes.clone();
  }

  /**
   * Returns the SHA-256 hash of the encoded document. An answer uses it to identify its request.
   */
  public Hash digest() {
    return Merkle.plain(bytes);
  }

  private static byte[] additionalAuthenticatedData(LineId line) {
    byte[] aad = Arrays.copyOf(SIGNATURE_CONTEXT, SIGNATURE_CONTEXT.length + LineId.BYTES);
    line.hash().copyTo(aad, SIGNATURE_CONTEXT.length);
    return aad;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Document that && Arrays.equals(bytes, that.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return header.toString();
  }
}
