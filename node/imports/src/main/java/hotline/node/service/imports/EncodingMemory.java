package hotline.node.service.imports;

import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.text.BadInput;
import hotline.text.EncodedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Remembers the encodings that officers have named. An answer is tied to the words of its file, and
 * not to the headings, because files in different code pages can have the same headings. Its
 * methods throw {@link BadInput} if the disk fails. This class is thread-safe.
 */
public final class EncodingMemory {
  private static final int WORDS_MAX = 5_000;

  /** A shorter word can occur in two code pages by chance. */
  private static final int WORD_BYTES_MIN = 3;

  /** The encodings by a short hash of each word, which may be a person's name; oldest first. */
  record StoredEncodings(Map<String, String> encodings) {}

  private final OwnerOnlyJsonFile<StoredEncodings> file;

  EncodingMemory(Path dataFolder) {
    file =
        new OwnerOnlyJsonFile<>(
            dataFolder.resolve("import-encodings.json"),
            StoredEncodings.class,
            "Delete it, and choose the encodings again.");
  }

  /**
   * Returns the encoding of a file if it was answered before, or its known words rule out every
   * other reading.
   */
  public synchronized Optional<String> recall(EncodedText text) {
    Map<String, String> stored = read();
    String answer = stored.get(keyOf(text));
    if (answer != null) {
      return Optional.of(answer);
    }
    List<String> known =
        longWordsOf(text).stream().filter(it -> stored.containsKey(keyOf(it))).toList();
    String knownText = String.join(" ", known);
    String wholeText = String.join(" ", text.words());
    List<String> settled =
        known.stream()
            .map(word -> stored.getOrDefault(keyOf(word), ""))
            .distinct()
            .filter(encoding ->
                text.choices().stream()
                    .allMatch(other ->
                        EncodedText.readsAlike(wholeText, encoding, other)
                            || !EncodedText.readsAlike(knownText, encoding, other)))
            .toList();
    return settled.stream()
        .findFirst()
        .filter(
            first -> settled.stream().allMatch(it -> EncodedText.readsAlike(wholeText, first, it)));
  }

  public synchronized void remember(EncodedText text, String encoding) {
    SequencedMap<String, String> stored = read();
    longWordsOf(text).forEach(word -> stored.putLast(keyOf(word), encoding));
    stored.putLast(keyOf(text), encoding);
    while (stored.size() > WORDS_MAX) {
      stored.pollFirstEntry();
    }
    try {
      file.write(new StoredEncodings(stored));
    } catch (IOException e) {
      throw new BadInput("import.store-failed", e.getMessage());
    }
  }

  private static List<String> longWordsOf(EncodedText text) {
    return text.words().stream().filter(word -> word.length() >= WORD_BYTES_MIN).toList();
  }

  /** Identifies the file itself, whose words may all be too short to be remembered. */
  private static String keyOf(EncodedText text) {
    return keyOf(text.length() + " " + text.words());
  }

  private static String keyOf(String word) {
    return ImportService.hashHex(word.getBytes(StandardCharsets.ISO_8859_1)).substring(0, 8);
  }

  private SequencedMap<String, String> read() {
    try {
      return new LinkedHashMap<>(file.read().map(StoredEncodings::encodings).orElse(Map.of()));
    } catch (IOException e) {
      throw new BadInput("import.store-failed", e.getMessage());
    }
  }
}
