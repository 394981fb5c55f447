package hotline.atlas;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds the rows of the {@link PlaceTable} by name. It ignores case, accents, apostrophes and the
 * difference between a hyphen and a space. It is built on first use, and is immutable.
 */
final class NameIndex {
  private static final String SEPARATORS = " -–/,|";
  private static final String IGNORED_CHARACTERS = ".'‘’`ʻʼʾʿـ";
  private static final String VARIANT_LETTERS = "ØŁĐÐĦƏةىیک";
  private static final String PLAIN_LETTERS = "OLDDHAهييك";

  /**
   * The precomputed search form (see {@link #fold}) of each character of the Latin, Cyrillic and
   * Arabic alphabets, indexed by character code.
   */
  private static final String[] FOLDED_CHARACTERS =
      IntStream.range(0, 0x2020).mapToObj(c -> foldCharacter((char) c)).toArray(String[]::new);

  /** The forms of the Arabic article with which a name may begin. */
  private static final Pattern ARTICLE_PATTERN =
      Pattern.compile("(?:[AE](?:[DLNRSTZ]|SH)|[АЭ][ДЗЛНРСТШ]Ь?) (?=.)|ال");

  /** A shorter name is too likely to resemble that of another place. */
  private static final int LOOSE_LENGTH_MIN = 5;

  static final NameIndex WORLD = new NameIndex(PlaceTable.WORLD);

  /** The search forms of all names, concatenated in row order and delimited by vertical bars. */
  private final String names;

  private final int[] rowOffsets;

  /**
   * One entry for each name, sorted for binary search. The upper 32 bits hold the name's hash code,
   * and the lower 32 bits hold its offset in {@link #names}.
   */
  private final long[] hashes;

  /** Like {@link #hashes}, for the loose forms of the names. It is built on first use. */
  private static final class LooseHashes {
    static final long[] WORLD = NameIndex.WORLD.hashLooseForms();
  }

  private NameIndex(PlaceTable table) {
    StringBuilder text = new StringBuilder();
    LongStream.Builder entries = LongStream.builder();
    rowOffsets = new int[table.size()];
    for (int row = 0; row < table.size(); row++) {
      rowOffsets[row] = text.length();
      for (String name : table.names(row).all()) {
        String folded = fold(name);
        entries.add((long) folded.hashCode() << 32 | text.length());
        text.append('|').append(folded);
      }
    }
    names = text.append('|').toString();
    hashes = entries.build().sorted().toArray();
  }

  /** Returns the rows that have this name. */
  IntStream rowsNamed(String name) {
    String folded = fold(name);
    int found = Arrays.binarySearch(hashes, (long) folded.hashCode() << 32);
    return Arrays.stream(hashes, found < 0 ? -found - 1 : found, hashes.length)
        .takeWhile(entry -> entry >> 32 == folded.hashCode())
        .mapToInt(entry -> (int) entry)
        .filter(offset -> names.startsWith("|" + folded + "|", offset))
        .map(this::rowAt)
        .distinct();
  }

  /**
   * Returns the rows whose names differ from this one only in spaces, doubled letters or a leading
   * Arabic article, as "Deir Ezzor" does from "Deir ez-Zor".
   */
  IntStream rowsSpelledLike(String name) {
    String loose = looseForm(fold(name));
    if (loose.length() < LOOSE_LENGTH_MIN || name.contains(",")) {
      return IntStream.empty();
    }
    long[] entries = LooseHashes.WORLD;
    int found = Arrays.binarySearch(entries, (long) loose.hashCode() << 32);
    return Arrays.stream(entries, found < 0 ? -found - 1 : found, entries.length)
        .takeWhile(entry -> entry >> 32 == loose.hashCode())
        .mapToInt(entry -> (int) entry)
        .filter(offset -> looseFormAt(offset).equals(loose))
        .map(this::rowAt)
        .distinct();
  }

  private long[] hashLooseForms() {
    return Arrays.stream(hashes)
        .map(entry -> (long) looseFormAt((int) entry).hashCode() << 32 | (int) entry)
        .sorted()
        .toArray();
  }

  private String looseFormAt(int offset) {
    return looseForm(names.substring(offset + 1, names.indexOf('|', offset + 1)));
  }

  private static String looseForm(String folded) {
    Matcher article = ARTICLE_PATTERN.matcher(folded);
    StringBuilder loose = new StringBuilder();
    for (int i = article.lookingAt() ? article.end() : 0; i < folded.length(); i++) {
      char c = folded.charAt(i);
      if (c != ' ' && (loose.isEmpty() || loose.charAt(loose.length() - 1) != c)) {
        loose.append(c);
      }
    }
    return loose.toString();
  }

  /** Returns the rows that have a name in which a word begins with the text. */
  IntStream rowsContaining(String text) {
    String folded = fold(text);
    if (folded.length() < 2) {
      return IntStream.empty();
    }
    return IntStream.iterate(
            names.indexOf(folded), at -> at >= 0, at -> names.indexOf(folded, at + 1))
        .filter(at -> names.charAt(at - 1) == '|' || names.charAt(at - 1) == ' ')
        .map(this::rowAt)
        .distinct();
  }

  private int rowAt(int offset) {
    int found = Arrays.binarySearch(rowOffsets, offset);
    return found < 0 ? -found - 2 : found;
  }

  /**
   * Returns the search form of a name: in upper case, without accents, full stops or apostrophes,
   * and with single spaces between words.
   */
  static String fold(String name) {
    StringBuilder folded = new StringBuilder();
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      String plain = c < FOLDED_CHARACTERS.length ? FOLDED_CHARACTERS[c] : String.valueOf(c);
      if (!plain.equals(" ") || (!folded.isEmpty() && folded.charAt(folded.length() - 1) != ' ')) {
        folded.append(plain);
      }
    }
    return folded.toString().stripTrailing();
  }

  private static String foldCharacter(char c) {
    if (SEPARATORS.indexOf(c) >= 0) {
      return " ";
    }
    String upper = String.valueOf(c).toUpperCase(Locale.ROOT).replace("Æ", "AE").replace("Œ", "OE");
    StringBuilder plain = new StringBuilder();
    Normalizer.normalize(upper, Normalizer.Form.NFD)
        .chars()
        .filter(part -> Character.getType(part) != Character.NON_SPACING_MARK)
        .filter(part -> IGNORED_CHARACTERS.indexOf(part) < 0)
        .forEach(part -> {
          int variant = VARIANT_LETTERS.indexOf(part);
          plain.append(variant < 0 ? (char) part : PLAIN_LETTERS.charAt(variant));
        });
    return plain.toString();
  }
}
