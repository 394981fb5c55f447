package hotline.console.record;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Encodes the first 60 bits of the record's root hash as twelve characters that officers can
 * compare by telephone.
 */
public final class SpokenCode {
  private static final String CROCKFORD_BASE32_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

  /** The ICAO spelling alphabet, which is the same in every language. */
  private static final String[] ICAO_SPELLING_WORDS =
      """
      zero one two three four five six seven eight niner Alfa Bravo Charlie Delta Echo Foxtrot Golf
      Hotel Juliett Kilo Mike November Papa Quebec Romeo Sierra Tango Victor Whiskey X-ray Yankee
      Zulu\
      """
          .split("\\s", -1);

  private SpokenCode() {}

  /** Returns a code such as {@code F8RW 1QMZ 42RY}, or underscores if there is no root hash. */
  public static String encodeRootHash(String rootHashHex) {
    if (!rootHashHex.matches("[0-9a-f]{16,}")) {
      return "____ ____ ____";
    }
    long bits = Long.parseLong(rootHashHex.substring(0, 15), 16);
    StringBuilder code = new StringBuilder();
    for (int shift = 55; shift >= 0; shift -= 5) {
      code.append(CROCKFORD_BASE32_ALPHABET.charAt((int) ((bits >> shift) & 31)));
    }
    return code.insert(8, ' ').insert(4, ' ').toString();
  }

  /** Spells out a code, as in {@code Foxtrot eight Romeo Whiskey, one …}. */
  public static String spellOut(String code) {
    return Stream.of(code.split(" ", -1))
        .map(group ->
            group
                .chars()
                .map(CROCKFORD_BASE32_ALPHABET::indexOf)
                .mapToObj(i -> i < 0 ? "_" : ICAO_SPELLING_WORDS[i]))
        .map(words -> String.join(" ", words.toList()))
        .collect(Collectors.joining(", "));
  }
}
