package hotline.api.request;

/**
 * Requests that begin, answer and end voice calls, and that summarise them or attach them to
 * incidents. Ringing, answering, declining and hanging up work during a suspension, without the
 * host, and while the node's record is unavailable.
 */
public sealed interface CallRequest extends Request {
  /** The maximum length of the summary of a call, in characters. */
  int SUMMARY_LENGTH_MAX = 900;

  /**
   * Rings every post of one party. The id in the reply identifies the call.
   *
   * @param officer the officer who calls; if empty, the officer on watch at the post
   */
  @Operation(path = "/calls", summary = "Ring every post of another party", right = Right.URGENT)
  record RingParty(String party, String post, @Acting String officer) implements CallRequest {}

  /**
   * Answers a ringing call. Only the first officer to answer succeeds.
   *
   * @param officer the officer who answers; if empty, the officer on watch at the post
   */
  @Operation(
      path = "/calls/{call}/answer",
      summary = "Answer a ringing call; the first officer to answer has the call",
      right = Right.URGENT)
  record AnswerCall(String call, String post, @Acting String officer) implements CallRequest {}

  @Operation(
      path = "/calls/{call}/decline",
      summary = "Decline a ringing call for all posts of this party",
      right = Right.URGENT)
  record DeclineCall(String call) implements CallRequest {}

  @Operation(
      path = "/calls/{call}/hang-up",
      summary = "End a call for everybody, or stop ringing",
      right = Right.URGENT)
  record HangUp(String call) implements CallRequest {}

  /**
   * Sends a written summary of an answered call. The summary is a QUERY, which the other party
   * confirms with AFFIRM or disputes with NEGATIVE.
   */
  @Operation(
      path = "/calls/{call}/summaries",
      summary = "Send a summary of a call, which the other party confirms or disputes",
      right = Right.SPEAK)
  record SummariseCall(String call, String text) implements CallRequest {}

  /**
   * Seals the proof file of a call as evidence of an incident. The node then retains the recording
   * for as long as the incident is open.
   */
  @Operation(
      path = "/calls/{call}/attach",
      summary = "Seal the recording of a call as evidence of an incident",
      right = Right.INVESTIGATE)
  record AttachCall(String call, String incident) implements CallRequest {}
}
