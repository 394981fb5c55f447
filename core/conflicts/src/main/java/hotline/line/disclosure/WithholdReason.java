package hotline.line.disclosure;

import java.util.Optional;
import java.util.stream.Stream;

/** The reasons for withholding the exact volumes of a notice. */
public enum WithholdReason {
  /**
   * The notice on which the request is based is unknown, belongs to another party or is not live.
   */
  NO_STANDING("no-standing", "Base the request on one of your own live notices."),
  /** The enquiry covers a larger area than the terms allow. */
  ENQUIRY_TOO_WIDE("enquiry-too-wide", "Make the enquiry smaller; the terms limit its area."),
  /** The enquiry spans more time than the terms allow. */
  ENQUIRY_TOO_LONG("enquiry-too-long", "Make the enquiry shorter; the terms limit its duration."),
  /** The enquiry's area, heights or times are more precise than the terms allow. */
  ENQUIRY_TOO_FINE(
      "enquiry-too-fine", "Round the enquiry outward to the precision that the terms allow."),
  /** The party that was asked has no such notice. */
  UNKNOWN_NOTICE(
      "unknown-notice",
      "Ask the party that owns the notice, and name a version that is in the record."),
  /** The notice has ended, or has a newer version. */
  NOT_LIVE("not-live", "Ask for the latest version of the notice, before it ends."),
  /** The notice does not overlap the requester's extents in area, height or time. */
  DOES_NOT_MEET(
      "does-not-meet",
      "No action is needed: the notice does not overlap yours, so the flights cannot conflict."),
  /** The node of the notice's owner has lost the exact volumes. */
  VOLUMES_MISSING(
      "volumes-missing",
      "Contact the other party: its node has lost the exact volumes of the notice."),
  /** The notice's volumes do not fit into the answer, which has reached its maximum size. */
  ANSWER_FULL("answer-full", "The answer was full. Send a separate request for this notice.");

  private final String code;
  private final String advice;

  WithholdReason(String code, String advice) {
    this.code = code;
    this.advice = advice;
  }

  /** Returns the code used in the wire format, which must never change. */
  public String code() {
    return code;
  }

  /** Returns advice for the person who made the request. */
  public String advice() {
    return advice;
  }

  /** Returns the reason with the given code, or empty if this version does not know it. */
  public static Optional<WithholdReason> ofCode(String code) {
    return Stream.of(values()).filter(reason -> reason.code.equals(code)).findFirst();
  }
}
