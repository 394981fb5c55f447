package hotline.record.statement;

/**
 * The result of parsing bytes that are not a valid statement. Such bytes are not recorded and do
 * not consume a sequence number.
 *
 * @param code a stable code: {@link #TOO_LARGE}, {@link #FORMAT_UNKNOWN} or {@link #MALFORMED}
 * @param sentence a description of the error for the sender's engineer
 */
public record Malformed(String code, String sentence) implements Parsed {
  /** The input exceeds the maximum size of a statement. */
  public static final String TOO_LARGE = "too-large";

  /** The input has a format version that this program does not support, possibly a newer one. */
  public static final String FORMAT_UNKNOWN = "format-unknown";

  /** The input is not a canonical statement for any other reason. */
  public static final String MALFORMED = "malformed";
}
