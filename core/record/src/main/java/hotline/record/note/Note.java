package hotline.record.note;

import static hotline.record.note.Parsed.good;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A signed note: a text followed by signature lines. Parsing checks only the syntax; {@link
 * #verify} determines who signed. All lines are preserved, including those of unknown keys.
 *
 * @param text valid UTF-8 without control characters, ending in a newline
 * @param signatures at most {@link #SIGNATURES_MAX}, in the note's order
 */
public record Note(String text, List<NoteSignature> signatures) {
  /** The maximum size of a note in bytes, which leaves room for 100 post-quantum signatures. */
  public static final int NOTE_BYTES_MAX = 512 * 1024;

  /** The maximum size of a note's text in bytes. */
  public static final int TEXT_BYTES_MAX = 64 * 1024;

  /** The maximum number of signature lines, as in Go's reader. C2SP requires at least 16. */
  public static final int SIGNATURES_MAX = 100;

  /** Rejects an invalid text, or too many signatures. */
  public Note {
    Optional<String> error = validateText(text);
    if (error.isPresent() || signatures.size() > SIGNATURES_MAX) {
      throw new IllegalArgumentException(error.orElse("a note may have at most 100 signatures"));
    }
    signatures = List.copyOf(signatures);
  }

  /** Returns a note without signatures. */
  public static Note of(String text) {
    return new Note(text, List.of());
  }

  /** Parses a note, which must have at least one signature line. */
  public static Parsed<Note> parse(byte[] bytes) {
    if (bytes.length > NOTE_BYTES_MAX) {
      return malformedResult("the note is longer than " + NOTE_BYTES_MAX + " bytes");
    }
    Optional<String> decoded = Strict.utf8(bytes);
    if (decoded.isEmpty()) {
      return malformedResult("the note is not valid UTF-8");
    }
    String content = decoded.get();
    int split = content.lastIndexOf("\n\n");
    if (split < 0 || !content.endsWith("\n") || split + 2 == content.length()) {
      return malformedResult(
          "a note must consist of a text, an empty line and signature lines, each ending in a"
              + " newline");
    }
    String text = content.substring(0, split + 1);
    Optional<String> error = validateText(text);
    if (error.isPresent()) {
      return malformedResult(error.get());
    }
    return parseSignatureLines(content, split + 2)
        .then(lines ->
            lines.size() > SIGNATURES_MAX
                ? malformedResult("the note has more than " + SIGNATURES_MAX + " signature lines")
                : good(new Note(text, lines)));
  }

  private static Parsed<List<NoteSignature>> parseSignatureLines(String content, int from) {
    List<NoteSignature> lines = new ArrayList<>();
    int at = from;
    while (at < content.length() && lines.size() <= SIGNATURES_MAX) {
      int end = content.indexOf('\n', at);
      Optional<NoteSignature> line = NoteSignature.parse(content.substring(at, end));
      if (line.isEmpty()) {
        return Parsed.refused(
            "note.malformed", "signature line " + (lines.size() + 1) + " is malformed");
      }
      lines.add(line.get());
      at = end + 1;
    }
    return good(lines);
  }

  /**
   * Determines which of the known keys signed the note.
   *
   * <p>Lines of unknown keys are ignored. If a known key's signature is invalid or occurs twice,
   * the whole note is rejected. This follows the C2SP specification; Go's reader accepts a corrupt
   * duplicate.
   *
   * @return the known keys that signed, in the order of their lines; at least one
   */
  public Parsed<List<VerifierKey>> verify(List<VerifierKey> known) {
    List<VerifierKey> signers = new ArrayList<>();
    for (NoteSignature line : signatures) {
      for (VerifierKey key : known) {
        if (!key.signed(line)) {
          continue;
        }
        if (signers.contains(key)) {
          return Parsed.refused("note.duplicate", key.name() + " signed the note twice");
        }
        if (!key.verifies(text, line)) {
          return Parsed.refused(
              "note.bad-signature", "the signature of " + key.name() + " is invalid");
        }
        signers.add(key);
      }
    }
    return signers.isEmpty()
        ? Parsed.refused("note.unsigned", "no known key signed the note")
        : good(List.copyOf(signers));
  }

  /** Returns the signature line of a key, if there is one, without verifying it. */
  public Optional<NoteSignature> lineOf(VerifierKey key) {
    return signatures.stream().filter(key::signed).findFirst();
  }

  /** Returns this note with only the signature lines whose name equals its origin. */
  public Note byLog() {
    String origin = text.substring(0, text.indexOf('\n'));
    return new Note(text, signatures.stream().filter(line -> line.name().equals(origin)).toList());
  }

  /** Returns this note with a signature line appended. */
  public Note with(NoteSignature line) {
    List<NoteSignature> lines = new ArrayList<>(signatures);
    lines.add(line);
    return new Note(text, lines);
  }

  /**
   * Returns the encoded note. For a parsed note these are the bytes that it was parsed from.
   *
   * @throws IllegalStateException if the note has no signature
   */
  public byte[] bytes() {
    if (signatures.isEmpty()) {
      throw new IllegalStateException("cannot encode a note without signatures");
    }
    StringBuilder out = new StringBuilder(text).append('\n');
    signatures.forEach(signature -> out.append(signature.line()));
    return out.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static Optional<String> validateText(String text) {
    if (text.length() > TEXT_BYTES_MAX
        || text.getBytes(StandardCharsets.UTF_8).length > TEXT_BYTES_MAX) {
      return Optional.of("the text is longer than " + TEXT_BYTES_MAX + " bytes");
    }
    if (!text.endsWith("\n")) {
      return Optional.of("the text does not end in a newline");
    }
    return text.chars().anyMatch(c -> c < 0x20 && c != '\n')
        ? Optional.of("the note contains a control character")
        : Optional.empty();
  }

  private static Parsed<Note> malformedResult(String sentence) {
    return Parsed.refused("note.malformed", sentence);
  }
}
