package hotline.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An imported text file that is neither in UTF-8 nor has a byte order mark, so that somebody must
 * name its encoding. It never judges which reading is plausible, because a wrong choice would
 * garble names in silence. Instances are immutable.
 *
 * <p>A <em>word</em> is held as a string with one character for each of its bytes.
 */
public final class EncodedText {
  /** The code pages for Western European languages, Russian, Turkish and Arabic. */
  public static final List<String> CODE_PAGES =
      List.of("windows-1252", "windows-1251", "windows-1254", "windows-1256");

  /** The number of bytes at the start of a file that show its declaration, or that it is binary. */
  public static final int HEAD_BYTES = 1_024;

  private static final int WORDS_MAX = 200;
  private static final int WORD_BYTES_MAX = 24;
  private static final int PREVIEW_WORDS = 3;
  private static final Pattern XML_DECLARATION =
      Pattern.compile("\\s*+<\\?xml [^>]*?encoding ?= ?[\"']((?i:iso|windows|cp|koi)[\\w-]{1,20})");

  private final byte[] bytes;

  /** The first words that have a byte outside ASCII, and each later one that has a new byte. */
  private final Set<String> words = new LinkedHashSet<>();

  private final List<String> choices;

  private EncodedText(byte[] bytes, List<String> candidates) {
    this.bytes = bytes;
    BitSet seen = new BitSet();
    for (int start = 0, end = 0; start < bytes.length; start = Math.max(end, start + 1)) {
      boolean isWanted = false;
      for (end = start;
          end < bytes.length && end < start + WORD_BYTES_MAX && isInWord(end);
          end++) {
        if (bytes[end] < 0) {
          isWanted |= words.size() < WORDS_MAX || !seen.get(bytes[end] & 0xff);
          seen.set(bytes[end] & 0xff);
        }
      }
      if (isWanted) {
        words.add(new String(bytes, start, end - start, ISO_8859_1));
      }
    }
    choices =
        candidates.stream()
            .filter(
                name -> !CODE_PAGES.contains(name) || !decode(allWords(), name).contains("\uFFFD"))
            .toList();
  }

  private boolean isInWord(int index) {
    return bytes[index] < 0 || Character.isLetter(bytes[index]);
  }

  /** Returns empty for a file that {@link TextDecoder} reads as it is, or that is not a text. */
  public static Optional<EncodedText> of(byte[] bytes) {
    String head = new String(bytes, 0, Math.min(bytes.length, HEAD_BYTES), ISO_8859_1);
    if (head.matches("(?s)([^\\x00]\\x00){4}.*|(\\x00[^\\x00]){4}.*")) {
      return Optional.of(new EncodedText(bytes, List.of(bytes[0] == 0 ? "UTF-16BE" : "UTF-16LE")));
    }
    boolean isMarkedOrBinary =
        head.matches("(?s)(\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF).*") || head.indexOf(0) >= 0;
    return isMarkedOrBinary || TextDecoder.isUnicode(bytes)
        ? Optional.empty()
        : Optional.of(new EncodedText(bytes, CODE_PAGES));
  }

  /** Returns the code page that the start of an XML document declares. */
  public static Optional<Charset> declaredIn(byte[] bytes) {
    Matcher declaration =
        XML_DECLARATION.matcher(
            new String(bytes, 0, Math.min(bytes.length, HEAD_BYTES), ISO_8859_1));
    return declaration.lookingAt() && Charset.isSupported(declaration.group(1))
        ? Optional.of(Charset.forName(declaration.group(1)))
        : Optional.empty();
  }

  /** Returns the usual name of any encoding that Java knows, or throws {@link BadInput}. */
  public static String canonicalName(String encoding) {
    try {
      return Charset.forName(encoding.strip()).name();
    } catch (IllegalArgumentException _) {
      throw new BadInput("spreadsheet.unknown-encoding", CODE_PAGES);
    }
  }

  /**
   * Returns the encoding if there is nothing to ask, because the file declares it, or reads alike
   * in all code pages, as it does if it has only degree signs outside ASCII.
   */
  public Optional<String> evidentEncoding() {
    String first = CODE_PAGES.getFirst();
    boolean isAlike =
        choices.equals(CODE_PAGES)
            && choices.stream().allMatch(each -> readsAlike(allWords(), first, each));
    return declaredIn(bytes).map(Charset::name).or(() -> Optional.of(first).filter(_ -> isAlike));
  }

  /** Returns the encodings to offer, which are those that define all bytes of the file. */
  public List<String> choices() {
    return choices;
  }

  /** Returns some words of the file, which together have all its bytes outside ASCII. */
  public List<String> words() {
    return List.copyOf(words);
  }

  private String allWords() {
    return String.join(" ", words);
  }

  public static boolean readsAlike(String word, String encoding, String otherEncoding) {
    return decode(word, encoding).equals(decode(word, otherEncoding));
  }

  private static String decode(String word, String encoding) {
    return new String(word.getBytes(ISO_8859_1), Charset.forName(encoding));
  }

  /**
   * Returns a few words as they read in an encoding, including those in which the choices differ.
   */
  public String preview(String encoding) {
    if (!choices.stream().allMatch(CODE_PAGES::contains)) {
      String start =
          new String(bytes, 0, Math.min(bytes.length & ~1, 80), Charset.forName(encoding));
      return start.replaceAll("\\p{C}+", " ").strip();
    }
    Set<String> shown = new LinkedHashSet<>();
    for (int i = 0; i < choices.size(); i++) {
      for (String other : choices.subList(0, i)) {
        String choice = choices.get(i);
        words.stream()
            .filter(it -> !readsAlike(it, choice, other))
            .findFirst()
            .ifPresent(shown::add);
      }
    }
    words.stream().limit(PREVIEW_WORDS).forEach(shown::add);
    return words.stream()
        .filter(shown::contains)
        .map(word -> decode(word, encoding).replaceAll("\\p{C}", "?"))
        .collect(Collectors.joining(" "));
  }

  /** Returns the size of the file in bytes. */
  public int length() {
    return bytes.length;
  }

  /** Converts the file, or throws {@link BadInput} if it is not valid in the encoding. */
  public byte[] toUtf8(String encoding) {
    var converted = new ByteArrayOutputStream(bytes.length);
    try (Reader in = TextDecoder.open(new ByteArrayInputStream(bytes), Charset.forName(encoding));
        var out = new OutputStreamWriter(converted, UTF_8)) {
      in.transferTo(out);
    } catch (BadInput e) {
      throw new BadInput("import.wrong-encoding", encoding, e.sentence().values().get(1));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read from memory", e);
    }
    return converted.toByteArray();
  }
}
