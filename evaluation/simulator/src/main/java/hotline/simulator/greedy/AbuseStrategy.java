package hotline.simulator.greedy;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A way in which a party can harm the others while obeying the rules. Each strategy succeeds under
 * rules version 1, and must fail under newer versions.
 */
enum AbuseStrategy {
  KEY_WORDS(
      KeyAbuse::exhaustKeyLimit,
      "a party uses up its quota of key statements, and can then no longer revoke a key"),
  STARTS(
      KeyAbuse::exhaustRestartLimit,
      "a node restarts so often that its statements are no longer recorded"),
  REVOKED_ROOT(
      KeyAbuse::signTermsWithRevokedKeyAsRootKey,
      "new terms list a revoked key as a party's root key"),
  UNDER_SUSPENSION(
      TimestampAbuse::backdateNoticeBeforeSuspension, "a backdated notice bypasses a suspension"),
  EARLY_TERMS(
      TimestampAbuse::startTermsEarly,
      "a postdated statement brings terms into force before their effective time"),
  LAPSED_OFFER(
      TimestampAbuse::acceptLapsedOffer,
      "a backdated statement accepts an offer after its deadline"),
  FUTURE_ACCEPTANCE(
      TimestampAbuse::acceptOfferInFarFuture,
      "an offer is accepted with a timestamp in the year 9999"),
  LAPSED_TERMS(
      TimestampAbuse::signLapsedTerms,
      "a backdated statement signs proposed terms after their deadline"),
  DRILLED_ACCEPTANCE(
      ExerciseModeAbuse::acknowledgeLiveStopInExercise,
      "a statement in exercise mode acknowledges a live STOP"),
  DRILLED_DISPUTE(
      ExerciseModeAbuse::disputeLiveNoticeInExercise,
      "a statement in exercise mode disputes a live notice"),
  DRILLED_CHECK(
      ExerciseModeAbuse::answerLiveCheckInExercise,
      "a statement in exercise mode answers a live line check"),
  DISPUTES(
      SharedLimitAbuse::exhaustDisputeLimit, "one party uses up the limit on disputes of a notice"),
  TRANSLATIONS(
      SharedLimitAbuse::exhaustTranslationLimit,
      "one party uses up the limit on translations of a message"),
  LATE_REPLIES(
      SharedLimitAbuse::evictMessagesBeforeReplies,
      "a flood evicts messages from memory before their receipts arrive"),
  CLOSINGS(
      SharedLimitAbuse::preventIncidentClosure,
      "one party keeps adding to an incident, so that it can never be closed"),
  SIGNATURES(
      SharedLimitAbuse::eraseTermsSignatures,
      "proposing the same terms again erases the signatures on them"),
  WIDE(
      NoticeAbuse::declareManyWorldwideNotices,
      "many worldwide notices prevent the other parties from declaring flights"),
  CROWD(
      NoticeAbuse::resubmitRefusedNoticeInCrowdedArea,
      "repeated, refused notices in a crowded area overload every node"),
  NOTICES(
      MemoryAbuse::fillMemoryWithNotices, "notices of the maximum size fill every node's memory"),
  MINUTES(
      MemoryAbuse::fillMemoryWithMeetingMinutes,
      "meeting minutes of the maximum length fill every node's memory"),
  FLOOD(
      FloodAbuse::floodDuringDeclarations,
      "one party signs many statements in advance and submits them in bursts"),
  NO_NEWS(
      NoticeAbuse::interfereWithUnchangedStatements,
      "statements that change nothing cause other parties' notices to be refused as outdated"),
  NEWS(
      NoticeAbuse::interfereWithNewNotices,
      "new notices cause other parties' notices to be refused as outdated"),
  VOLUMES(
      NoticeAbuse::commitToTooManyVolumes,
      "a notice commits to more volumes than can be disclosed"),
  TAKEN_NAME(
      NoticeAbuse::hijackEntityId,
      "one party copies the id of another party's notice before it is recorded");

  private static final Set<AbuseStrategy> SLOW_STRATEGIES =
      EnumSet.of(KEY_WORDS, LATE_REPLIES, WIDE, CROWD, NOTICES, MINUTES);

  private final String description;

  @SuppressWarnings("ImmutableEnumChecker") // References to static methods.
  private final Consumer<AbuseTestLine> strategyAction;

  AbuseStrategy(Consumer<AbuseTestLine> strategyAction, String description) {
    this.strategyAction = strategyAction;
    this.description = description;
  }

  @Override
  public String toString() {
    return description;
  }

  /**
   * Returns whether this abuse strategy is slow to run, because it needs thousands of statements.
   */
  boolean isSlow() {
    return SLOW_STRATEGIES.contains(this);
  }

  void applyTo(AbuseTestLine line) {
    strategyAction.accept(line);
  }
}
