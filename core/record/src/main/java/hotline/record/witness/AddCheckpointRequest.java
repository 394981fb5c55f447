package hotline.record.witness;

import hotline.record.merkle.Hash;
import hotline.record.merkle.MerkleProofs;
import hotline.record.note.Note;
import hotline.record.note.Parsed;
import hotline.record.note.Strict;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The body of {@code POST <prefix>/add-checkpoint}.
 *
 * @param oldSize the size of the tree that the caller believes the witness last cosigned
 * @param proof the consistency proof from that size to the new one; at most 63 hashes
 * @param note the signed checkpoint, verbatim
 */
public record AddCheckpointRequest(long oldSize, List<Hash> proof, Note note) {
  /** The maximum size of a request body, in bytes. */
  public static final int BYTES_MAX = Note.NOTE_BYTES_MAX + 4096;

  private static final String OLD_SIZE_LINE_PREFIX = "old ";

  /** The maximum length of a line before the note. Each holds either the old size or a hash. */
  private static final int LINE_LENGTH_MAX = 64;

  /** Rejects a negative size, and a proof that is too long. */
  public AddCheckpointRequest {
    if (oldSize < 0 || proof.size() > MerkleProofs.LENGTH_MAX) {
      throw new IllegalArgumentException(
          "oldSize must not be negative, and the proof must have at most 63 hashes");
    }
    proof = List.copyOf(proof);
  }

  /** Parses a request body. It does not check that the note is a checkpoint, or who signed it. */
  public static Parsed<AddCheckpointRequest> parse(byte[] body) {
    if (body.length > BYTES_MAX) {
      return malformedResult("the body is longer than " + BYTES_MAX + " bytes");
    }
    List<String> lines = new ArrayList<>();
    int position = 0;
    while (true) {
      Optional<String> line = readLine(body, position);
      if (line.isEmpty()) {
        return malformedResult("there is no empty line after the old size and the proof");
      }
      position += line.get().length() + 1;
      if (line.get().isEmpty()) {
        break;
      }
      if (lines.size() > MerkleProofs.LENGTH_MAX) {
        return malformedResult("the proof has more than " + MerkleProofs.LENGTH_MAX + " lines");
      }
      lines.add(line.get());
    }
    if (lines.isEmpty() || !lines.getFirst().startsWith(OLD_SIZE_LINE_PREFIX)) {
      return malformedResult("the first line is not 'old' and a size");
    }
    OptionalLong oldSize =
        Strict.decimal(lines.getFirst().substring(OLD_SIZE_LINE_PREFIX.length()));
    if (oldSize.isEmpty()) {
      return malformedResult("the old size is not a plain decimal number below 2^63");
    }
    List<Hash> proof = new ArrayList<>();
    for (String line : lines.subList(1, lines.size())) {
      Optional<Hash> hash = Strict.hash(line);
      if (hash.isEmpty()) {
        return malformedResult("a proof line is not the exact base64 of 32 bytes");
      }
      proof.add(hash.get());
    }
    return Note.parse(Arrays.copyOfRange(body, position, body.length))
        .then(note -> Parsed.good(new AddCheckpointRequest(oldSize.getAsLong(), proof, note)));
  }

  /** Returns the encoded request body. */
  public byte[] bytes() {
    StringBuilder head = new StringBuilder(OLD_SIZE_LINE_PREFIX).append(oldSize).append('\n');
    proof.forEach(hash -> head.append(hash.base64()).append('\n'));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(head.append('\n').toString().getBytes(StandardCharsets.US_ASCII));
    out.writeBytes(note.bytes());
    return out.toByteArray();
  }

  /**
   * Returns the line that starts at {@code from}, without its newline, or empty if it is
   * unterminated or too long.
   */
  private static Optional<String> readLine(byte[] body, int from) {
    for (int position = from;
        position < body.length && position - from <= LINE_LENGTH_MAX;
        position++) {
      if (body[position] == '\n') {
        return Optional.of(new String(body, from, position - from, StandardCharsets.ISO_8859_1));
      }
    }
    return Optional.empty();
  }

  private static Parsed<AddCheckpointRequest> malformedResult(String message) {
    return Parsed.refused("witness.malformed", message);
  }
}
