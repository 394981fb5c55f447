package hotline.interop;

/** The duties of spec/urgent-profile.md, in the order of their numbers and of the test. */
enum ProfileDuty {
  PARTY_FILE(2, "Issue a party file"),
  LINE_FILE(2, "Check the line file"),
  CALLING(3, "Call only the host"),
  LISTENING(3, "Serve only the host"),
  ANSWERING_HEARTBEATS(3, "Answer heartbeats"),
  REFUSING_TERMS(4, "Check the terms"),
  SIGNING_TERMS(4, "Sign the terms"),
  RECEIPTS(5, "Send a receipt"),
  ALARMS(5, "Raise an alarm"),
  DUPLICATES(5, "Recognise duplicates"),
  VERIFICATION(5, "Verify every statement"),
  OTHER_MODE(5, "Keep modes apart"),
  UNKNOWN_CONTENT(5, "Tolerate unknown content"),
  ANSWERS(5, "Let the officer answer"),
  SENDING(6, "Send messages"),
  RESENDING(6, "Resend until there is a receipt"),
  PROGRESS(6, "Show receipts and answers"),
  STAYING_IN_EFFECT(7, "Show a STOP until it is lifted"),
  LIFTING(7, "Lift a STOP"),
  KEEP_OUT(7, "Word a keep-out exactly"),
  ENROLMENT(8, "Accept an enrolled key"),
  REVOCATION(8, "Refuse a revoked key"),
  REPLACING_KEY(8, "Replace the node key"),
  SENDING_HEARTBEATS(9, "Send heartbeats"),
  REPORTING_OUTAGE(9, "Report an unreachable host"),
  RESTART(9, "Survive a restart");

  final int section;
  final String title;

  ProfileDuty(int section, String title) {
    this.section = section;
    this.title = title;
  }

  @SuppressWarnings("EnumOrdinal") // A test compares the numbers with the profile.
  int number() {
    return ordinal() + 1;
  }

  /** Returns whether no later duty can be tested once this one has failed. */
  boolean isPrerequisite() {
    return this == PARTY_FILE || this == LINE_FILE || this == LISTENING;
  }
}
