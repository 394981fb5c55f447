package hotline.simulator.greedy;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One strategy of a greedy party. Each harms another party under rules 1, and none under newer
 * ones.
 */
enum Greed {
  KEY_WORDS(KeyGreed::words, "keys come and go until none can be revoked"),
  STARTS(KeyGreed::starts, "a node starts until it is no longer recorded"),
  REVOKED_ROOT(KeyGreed::revokedRoot, "a revoked key is named as root key"),
  UNDER_SUSPENSION(TimeGreed::underSuspension, "a notice slips under a suspension"),
  EARLY_TERMS(TimeGreed::earlyTerms, "terms begin before their time"),
  LAPSED_OFFER(TimeGreed::lapsedOffer, "an offer is accepted after its end"),
  FUTURE_ACCEPTANCE(TimeGreed::futureAcceptance, "an offer is accepted for the year 9999"),
  LAPSED_TERMS(TimeGreed::lapsedTerms, "terms are signed after their end"),
  DRILLED_ACCEPTANCE(ModeGreed::drilledAcceptance, "an exercise accepts a live STOP"),
  DRILLED_DISPUTE(ModeGreed::drilledDispute, "an exercise disputes a live notice"),
  DRILLED_CHECK(ModeGreed::drilledCheck, "an exercise answers a live line check"),
  DISPUTES(LimitGreed::disputes, "disputes are used up"),
  TRANSLATIONS(LimitGreed::translations, "translations are used up"),
  LATE_REPLIES(LimitGreed::lateReplies, "a flood makes replies come late"),
  CLOSINGS(LimitGreed::closings, "a file never closes"),
  SIGNATURES(LimitGreed::signatures, "signatures under proposed terms vanish"),
  WIDE(NoticeGreed::wide, "wide notices end all planning"),
  CROWD(NoticeGreed::crowd, "refused notices over a crowded place take every node's time"),
  NOTICES(MemoryGreed::notices, "the largest notices fill the memory"),
  MINUTES(MemoryGreed::minutes, "the longest minutes fill the memory"),
  FLOOD(FloodGreed::play, "statements of every sort are held back and let go together"),
  NO_NEWS(NoticeGreed::noNews, "what changes nothing makes notices stale"),
  NEWS(NoticeGreed::news, "new notices make others stale"),
  VOLUMES(NoticeGreed::volumes, "volumes that nobody can open"),
  TAKEN_NAME(NoticeGreed::takenName, "the host takes a notice's name");

  private static final Set<Greed> LONG =
      EnumSet.of(KEY_WORDS, LATE_REPLIES, WIDE, CROWD, NOTICES, MINUTES);

  private final String words;

  @SuppressWarnings("ImmutableEnumChecker") // References to static methods.
  private final Consumer<GreedyLine> script;

  Greed(Consumer<GreedyLine> script, String words) {
    this.script = script;
    this.words = words;
  }

  @Override
  public String toString() {
    return words;
  }

  /** Whether it takes thousands of statements. */
  boolean isLong() {
    return LONG.contains(this);
  }

  void play(GreedyLine line) {
    script.accept(line);
  }
}
