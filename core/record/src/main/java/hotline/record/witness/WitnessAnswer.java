package hotline.record.witness;

import hotline.record.note.Note;
import hotline.record.note.NoteSignature;
import hotline.record.note.Parsed;
import hotline.record.note.Strict;
import hotline.record.note.VerifierKey;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** A witness's reply, as the log interprets it. */
public sealed interface WitnessAnswer {
  /** The maximum size of a reply, in bytes. */
  int BYTES_MAX = 64 * 1024;

  /**
   * The witness cosigned the checkpoint.
   *
   * @param lines the verified signature lines of known keys; at least one
   */
  record Cosigned(List<NoteSignature> lines) implements WitnessAnswer {
    public Cosigned {
      lines = List.copyOf(lines);
    }
  }

  /**
   * The witness holds a different size from the one in the request. The caller should retry with a
   * proof from that size.
   *
   * @param size the size of the witness's tree
   */
  record Behind(long size) implements WitnessAnswer {}

  /**
   * The witness refused the request, and repeating it will not help.
   *
   * @param status the HTTP status
   * @param sentence the beginning of the witness's reply, without control characters
   */
  record Refused(int status, String sentence) implements WitnessAnswer {}

  /**
   * The reply violates the protocol.
   *
   * @param sentence a description of the violation
   */
  record Malformed(String sentence) implements WitnessAnswer {}

  /**
   * Parses and verifies the reply to a request that carried {@code note}.
   *
   * @param status the HTTP status
   * @param contentType the HTTP content type, or an empty string if there was none
   * @param body at most {@link #BYTES_MAX} bytes
   * @param cosigners the witness's keys
   */
  static WitnessAnswer read(
      int status, String contentType, byte[] body, Note note, List<VerifierKey> cosigners) {
    if (body.length > BYTES_MAX) {
      return new Malformed("the reply is longer than " + BYTES_MAX + " bytes");
    }
    if (status == 200) {
      return parseCosignatures(body, note, cosigners);
    }
    if (status == 409 && mediaType(contentType).equals(WitnessReply.SIZE_TYPE)) {
      String text = new String(body, StandardCharsets.ISO_8859_1);
      OptionalLong size =
          text.endsWith("\n")
              ? Strict.decimal(text.substring(0, text.length() - 1))
              : OptionalLong.empty();
      return size.isPresent()
          ? new Behind(size.getAsLong())
          : new Malformed("the size in a 409 is not a plain decimal number and a newline");
    }
    return new Refused(status, printableExcerpt(body));
  }

  /** Returns the media type in lower case and without parameters (RFC 9110 §8.3.1). */
  private static String mediaType(String contentType) {
    return contentType.replaceFirst(";.*", "").strip().toLowerCase(Locale.ROOT);
  }

  private static WitnessAnswer parseCosignatures(
      byte[] body, Note note, List<VerifierKey> cosigners) {
    // As C2SP suggests, append the signature lines to the text that was sent, and parse the result
    // as a note.
    byte[] head = (note.text() + "\n").getBytes(StandardCharsets.UTF_8);
    byte[] noteBytes = Arrays.copyOf(head, head.length + body.length);
    System.arraycopy(body, 0, noteBytes, head.length, body.length);
    Parsed<Note> read =
        Note.parse(noteBytes)
            .then(reply ->
                reply.text().equals(note.text())
                    ? Parsed.good(reply)
                    : Parsed.refused("witness.malformed", "the reply is not signature lines"));
    Parsed<List<VerifierKey>> signers = read.then(reply -> reply.verify(cosigners));
    return switch (signers) {
      case Parsed.Refused<List<VerifierKey>> refused -> new Malformed(refused.sentence());
      case Parsed.Good<List<VerifierKey>> good ->
          new Cosigned(
              good.value().stream()
                  .map(key -> read.asOptional().flatMap(reply -> reply.lineOf(key)))
                  .flatMap(Optional::stream)
                  .toList());
    };
  }

  private static String printableExcerpt(byte[] body) {
    String text = new String(body, 0, Math.min(body.length, 200), StandardCharsets.US_ASCII);
    return text.replaceAll("[^ -~]+", " ").strip();
  }
}
