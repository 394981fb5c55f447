package hotline.line.base;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Codec.bytes;
import static hotline.record.cbor.Codec.integer;
import static hotline.record.cbor.Codec.text;

import hotline.record.cbor.CborBytes;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Codec;
import hotline.record.merkle.Hash;
import hotline.record.signature.Algorithm;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Header;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Codecs for values that occur in many kinds of statement. */
public final class Codecs {
  /** The maximum length of a title in the terms, in characters. */
  public static final int TITLE_LENGTH_MAX = 64;

  public static final Codec<String> TITLE = text(TITLE_LENGTH_MAX).documentedAs("");
  public static final Codec<String> LANGUAGE =
      NAME.where(name -> name.matches("[a-z]{2,3}"), "a language code of two or three letters");

  /**
   * The codec for a non-negative integer without an upper limit. The class that uses the decoded
   * value checks its own limit.
   */
  public static final Codec<Long> NON_NEGATIVE_INTEGER = integer(0, Long.MAX_VALUE);

  public static final Codec<StatementId> STATEMENT_ID =
      bytes(StatementId.BYTES).as(StatementId::of, StatementId::bytes);

  public static final Codec<Hash> HASH = bytes(Hash.LENGTH).as(Hash::of, Hash::bytes);

  public static final Codec<EntityId> ENTITY_ID =
      bytes(EntityId.LENGTH_BYTES).as(EntityId::new, EntityId::bytes);

  public static final Codec<PublicKey> PUBLIC_KEY =
      bytes(1, 1 + Algorithm.ES256.keyBytes())
          .as(Codecs::decodePublicKey, PublicKey::encoded)
          .documentedAs("");

  /** The codec for a time in microseconds since 1970 UTC. */
  public static final Codec<Long> TIME_US = integer(0, Header.TIME_US_MAX);

  /** The codec for a list of up to 16 ids of statements that must already be in the record. */
  public static final Codec<List<StatementId>> REFERENCED_IDS =
      STATEMENT_ID.list(0, 16).documentedAs("");

  private Codecs() {}

  /** Returns a codec for text that must not be blank. */
  public static Codec<String> nonBlankText(int charactersMax) {
    Codec<String> text = text(charactersMax);
    return new Codec<>(field -> field.nonBlankText(charactersMax), text.writer(), text.form());
  }

  /**
   * Returns a codec for a byte string of 1 to {@code bytesMax} bytes, whose content the caller
   * decodes separately.
   */
  public static Codec<CborBytes> embeddedBytes(int bytesMax) {
    return bytes(1, bytesMax).as(CborBytes::new, CborBytes::bytes);
  }

  /** Returns a codec that encodes each of the given enum constants as its numeric code. */
  public static <E extends Coded> Codec<E> byNumericCode(E[] choices) {
    return new Codec<>(
        field -> Coded.read(field, choices),
        choice -> CborValue.of(choice.code()),
        Stream.of(choices)
            .map(choice -> choice.code() + "=" + choice)
            .collect(Collectors.joining(", ", " (", ")")));
  }

  private static PublicKey decodePublicKey(byte[] bytes) {
    return PublicKey.decode(bytes)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "a public key must be the byte 01 followed by 32 bytes (Ed25519), or the byte 02 followed by 65 bytes (ES256), and must be valid for its algorithm"));
  }
}
