package hotline.api.request;

import java.util.List;

/** Requests that control how this node hosts and follows the record. */
public sealed interface RecordRequest extends Request {
  @Operation(
      path = "/host/sequencer",
      summary = "Start or stop the sequencer of this node, if it hosts one",
      right = Right.MACHINE,
      guests = true)
  record Sequencer(boolean running) implements RecordRequest {}

  /**
   * Closes a warning about past misconduct by another party. Such a warning has no cause that could
   * end, so it remains until a person has dealt with it. The evidence is not affected.
   */
  @Operation(
      path = "/warnings/{code}/close",
      summary = "Close a warning about past misconduct; its evidence remains stored",
      right = Right.INVESTIGATE)
  record CloseWarning(String code) implements RecordRequest {
    /** The codes of the warnings that can be closed. */
    public static final List<String> CODES = List.of("broken-promise", "double-used");
  }
}
