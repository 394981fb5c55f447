package hotline.record.note;

import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A checkpoint: the origin, size and root hash of a log.
 *
 * @param origin the log's name, which is also the name of its key
 * @param size the number of entries, not negative; if zero, the root is that of the empty tree
 * @param root the RFC 6962 root
 * @param extensions additional non-empty lines; Hotline writes none, because not all cosigners sign
 *     them
 */
public record Checkpoint(String origin, long size, Hash root, List<String> extensions) {
  /** The error code for a well-formed checkpoint of size 0 whose root is wrong. */
  public static final String EMPTY_ROOT = "checkpoint.empty-root";

  /** Rejects values that the format cannot represent. */
  public Checkpoint {
    if (origin.isEmpty() || origin.indexOf('\n') >= 0 || size < 0) {
      throw new IllegalArgumentException(
          "a checkpoint needs a one-line origin and a size that is not negative");
    }
    if (size == 0 && !root.equals(Merkle.EMPTY_ROOT)) {
      throw new IllegalArgumentException(
          "a checkpoint of size 0 must have the root of the empty tree");
    }
    if (extensions.stream().anyMatch(line -> line.isEmpty() || line.indexOf('\n') >= 0)) {
      throw new IllegalArgumentException("an extension must be a single non-empty line");
    }
    extensions = List.copyOf(extensions);
  }

  /** Creates a checkpoint without extension lines. */
  public Checkpoint(String origin, long size, Hash root) {
    this(origin, size, root, List.of());
  }

  /**
   * Returns the checkpoint in a note that this node wrote or has already validated.
   *
   * @throws IllegalArgumentException if the note does not contain a checkpoint
   */
  public static Checkpoint of(Note note) {
    return parse(note.text()).orThrow();
  }

  /** Parses a checkpoint from the text of a note. */
  public static Parsed<Checkpoint> parse(String text) {
    if (!text.endsWith("\n")) {
      return malformedResult("a checkpoint must end in a newline");
    }
    List<String> lines = Arrays.asList(text.substring(0, text.length() - 1).split("\n", -1));
    if (lines.size() < 3 || lines.stream().anyMatch(String::isEmpty)) {
      return malformedResult("a checkpoint must have at least three lines, none of them empty");
    }
    OptionalLong size = Strict.decimal(lines.get(1));
    if (size.isEmpty()) {
      return malformedResult("the size is not a plain decimal number below 2^63");
    }
    Optional<Hash> root = Strict.hash(lines.get(2));
    if (root.isEmpty()) {
      return malformedResult("the root is not the exact base64 of 32 bytes");
    }
    if (size.getAsLong() == 0 && !root.get().equals(Merkle.EMPTY_ROOT)) {
      return Parsed.refused(
          EMPTY_ROOT, "the checkpoint has size 0, but not the root of the empty tree");
    }
    return Parsed.good(
        new Checkpoint(
            lines.getFirst(), size.getAsLong(), root.get(), lines.subList(3, lines.size())));
  }

  /** Returns the text to sign: three lines, followed by any extension lines. */
  public String text() {
    StringBuilder out = new StringBuilder();
    out.append(origin).append('\n').append(size).append('\n').append(root.base64()).append('\n');
    extensions.forEach(line -> out.append(line).append('\n'));
    return out.toString();
  }

  private static Parsed<Checkpoint> malformedResult(String sentence) {
    return Parsed.refused("checkpoint.malformed", sentence);
  }
}
