package hotline.record.note;

import hotline.record.merkle.Hash;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Parsers that accept only canonical encodings. The JDK's Base64 decoder, by contrast, also accepts
 * missing padding and nonzero spare bits.
 */
public final class Strict {
  private Strict() {}

  /** Decodes standard, padded Base64, or returns empty if the text is not canonical. */
  public static Optional<byte[]> base64(String text) {
    byte[] bytes;
    try {
      bytes = Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
    return Base64.getEncoder().encodeToString(bytes).equals(text)
        ? Optional.of(bytes)
        : Optional.empty();
  }

  /** Decodes a hash from 44 characters of canonical Base64, or returns empty. */
  public static Optional<Hash> hash(String text) {
    return base64(text).filter(bytes -> bytes.length == Hash.LENGTH).map(Hash::of);
  }

  /** Parses an integer from 0 to 2⁶³ − 1 in ASCII digits, without a sign or leading zeros. */
  public static OptionalLong decimal(String text) {
    if (text.isEmpty() || text.length() > 19 || (text.length() > 1 && text.charAt(0) == '0')) {
      return OptionalLong.empty();
    }
    long value = 0;
    for (int i = 0; i < text.length(); i++) {
      int digit = text.charAt(i) - '0';
      if (digit < 0 || digit > 9 || value > (Long.MAX_VALUE - digit) / 10) {
        return OptionalLong.empty();
      }
      value = 10 * value + digit;
    }
    return OptionalLong.of(value);
  }

  /** Decodes UTF-8, or returns empty if it is invalid, such as an overlong form or a surrogate. */
  public static Optional<String> utf8(byte[] bytes) {
    try {
      return Optional.of(
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException malformed) {
      return Optional.empty();
    }
  }
}
