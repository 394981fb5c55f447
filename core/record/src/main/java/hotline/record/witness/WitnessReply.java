package hotline.record.witness;

import hotline.record.note.NoteSignature;
import java.nio.charset.StandardCharsets;

/**
 * A witness's reply to {@code add-checkpoint}.
 *
 * @param status the HTTP status
 * @param contentType the HTTP content type
 * @param body the response body, which is ASCII except for the em dash that begins a signature line
 */
public record WitnessReply(int status, String contentType, String body) {
  /** The content type of a 409 response, whose body is the size that the witness holds. */
  public static final String SIZE_TYPE = "text/x.tlog.size";

  private static final String PLAIN_TEXT_CONTENT_TYPE = "text/plain; charset=utf-8";

  /** Returns the body, encoded in UTF-8. */
  public byte[] bytes() {
    return body.getBytes(StandardCharsets.UTF_8);
  }

  static WitnessReply ofCosignature(NoteSignature line) {
    return new WitnessReply(200, PLAIN_TEXT_CONTENT_TYPE, line.line());
  }

  static WitnessReply ofSizeConflict(long storedSize) {
    return new WitnessReply(409, SIZE_TYPE, storedSize + "\n");
  }

  static WitnessReply ofRefusal(int status, String message) {
    return new WitnessReply(status, PLAIN_TEXT_CONTENT_TYPE, message + "\n");
  }
}
