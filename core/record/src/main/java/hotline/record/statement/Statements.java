package hotline.record.statement;

import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborBytes;
import hotline.record.cbor.CborInt;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import hotline.record.signature.Signer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Signs statements, and parses them from untrusted input. */
public final class Statements {
  private static final long COSE_HEADER_LABEL = -70001;

  private Statements() {}

  /** Signs a statement that carries no officer's signature. */
  public static Statement sign(Signer signer, Header header, CborMap content) {
    return createSigned(signer, header, content, null);
  }

  /**
   * Signs a statement and embeds the officer's signature over the same content, if one is given.
   */
  public static Statement sign(
      Signer signer, Header header, CborMap content, @Nullable Officer officer) {
    if (officer != null && !officer.line().equals(header.line())) {
      throw new IllegalArgumentException("the officer signed for another line");
    }
    return createSigned(signer, header, content, officer);
  }

  private static Statement createSigned(
      Signer signer, Header header, CborMap content, @Nullable Officer officer) {
    byte[] payload =
        CborArray.builder()
            .add(content)
            .addOrNull(Optional.ofNullable(officer), inner -> CborValue.of(inner.bytes()))
            .build()
            .encode();
    CoseSign1 envelope =
        CoseSign1.sign(
            signer,
            COSE_HEADER_LABEL,
            header.toCbor(),
            Statement.additionalAuthenticatedData(header.line()),
            payload);
    byte[] bytes = envelope.bytes();
    if (bytes.length > Statement.BYTES_MAX) {
      throw new IllegalArgumentException(
          "a statement of " + bytes.length + " bytes is larger than " + Statement.BYTES_MAX);
    }
    return new Statement(header, content, officer, envelope, bytes);
  }

  /** Parses a statement from untrusted input. The signature is not verified. */
  public static Parsed parse(byte[] bytes) {
    if (bytes.length > Statement.BYTES_MAX) {
      return new Malformed(
          Malformed.TOO_LARGE,
          "a statement has at most " + Statement.BYTES_MAX + " bytes, not " + bytes.length);
    }
    return switch (CoseSign1.parse(bytes, COSE_HEADER_LABEL, Statement.BYTES_MAX)) {
      case Decoded.Value<CoseSign1>(CoseSign1 envelope)
          when hasUnsupportedFormatVersion(envelope.header()) ->
          new Malformed(
              Malformed.FORMAT_UNKNOWN,
              "the statement is of a format version that this program does not read");
      case Decoded.Value<CoseSign1>(CoseSign1 envelope) -> decodeEnvelope(envelope, bytes);
      case Decoded.Fault<CoseSign1>(String message) -> malformedResult("envelope", message);
    };
  }

  private static boolean hasUnsupportedFormatVersion(CborValue header) {
    return header instanceof CborArray fields
        && fields.size() > 0
        && fields.items().getFirst() instanceof CborInt(long version)
        && version != Header.FORMAT_VERSION;
  }

  private static Parsed decodeEnvelope(CoseSign1 envelope, byte[] bytes) {
    Optional<byte[]> payloadBytes = envelope.payload();
    if (payloadBytes.isEmpty()) {
      return malformedResult("envelope", "the envelope has no payload");
    }
    Decoded<Header> header = Field.decode(envelope.header(), Header::read);
    Decoded<Payload> payload =
        CborReader.read(payloadBytes.get(), Statement.BYTES_MAX)
            .then(value -> Field.decode(value, Payload::read));
    return switch (header) {
      case Decoded.Fault<Header>(String message) -> malformedResult("header", message);
      case Decoded.Value<Header>(Header decoded) ->
          switch (payload) {
            case Decoded.Fault<Payload>(String message) -> malformedResult("payload", message);
            case Decoded.Value<Payload>(Payload parts) ->
                assembleStatement(decoded, parts, envelope, bytes);
          };
    };
  }

  private static Parsed assembleStatement(
      Header header, Payload payload, CoseSign1 envelope, byte[] bytes) {
    Officer officer = null;
    if (payload.officer().isPresent()) {
      switch (Officer.parse(payload.officer().get().bytes())) {
        case Decoded.Fault<Officer>(String message) -> {
          return malformedResult("officer", message);
        }
        case Decoded.Value<Officer>(Officer decoded) -> officer = decoded;
      }
      if (!officer.line().equals(header.line())) {
        return malformedResult("officer", "the officer signed for another line");
      }
    }
    return new Statement(header, payload.content(), officer, envelope, bytes.clone());
  }

  private static Malformed malformedResult(String part, String message) {
    return new Malformed(Malformed.MALFORMED, part + ": " + message);
  }

  /** The payload of a statement: its content and the encoded signature of an officer, if any. */
  private record Payload(CborMap content, Optional<CborBytes> officer) {
    static Payload read(Field field) {
      return field.tuple(
          2,
          fields ->
              new Payload(
                  readContent(fields.at(0)),
                  fields.nullable(1, inner -> CborValue.of(inner.bytes(0, Statement.BYTES_MAX)))));
    }

    private static CborMap readContent(Field field) {
      if (field.value() instanceof CborMap map) {
        return map;
      }
      throw new IllegalArgumentException("the content is not a map");
    }
  }
}
