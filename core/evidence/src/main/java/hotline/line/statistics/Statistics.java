package hotline.line.statistics;

import hotline.line.Outcome;
import hotline.line.agreement.ChainEffect;
import hotline.line.agreement.TermsEffect;
import hotline.line.body.BreachBody;
import hotline.line.body.NoticeState;
import hotline.line.casefile.breach.Breach;
import hotline.line.casefile.breach.BreachEffect;
import hotline.line.message.LineMessage;
import hotline.line.message.MessageEffect;
import hotline.line.message.MessageMeaning;
import hotline.line.notice.Notice;
import hotline.line.notice.NoticeEffect;
import hotline.line.planning.Crossings;
import hotline.line.rule.Effect;
import hotline.line.rule.SignedTimes;
import hotline.line.terms.Terms;
import hotline.record.statement.Claim;
import hotline.record.statement.Mode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the statistics of a line from its record: notices, flights, conflicts, breaches, answer
 * times and line checks. Every node gets the same figures, and each entry takes constant time. This
 * class is not thread-safe.
 *
 * <p>Weeks more than a year before or twenty years after the founding of the line are merged into
 * {@link Week#OUT_OF_RANGE}, so that a wrong clock cannot make the statistics grow without limit.
 */
public final class Statistics {
  private final AnswerStatistics answerStatistics = new AnswerStatistics();
  private final LineCheckStatistics lineCheckStatistics = new LineCheckStatistics();
  private final ActivityStatistics activityStatistics = new ActivityStatistics();
  private final ConflictStatistics conflictStatistics = new ConflictStatistics();
  private CountedWeeks countedWeeks = new CountedWeeks(0, 0);
  private @Nullable Mode lineMode;
  private @Nullable Terms terms;

  // The gazetteer and the crossings are built from the terms on first use, and are not stored in
  // snapshots.
  private transient @Nullable Gazetteer gazetteer;
  private transient @Nullable Crossings crossings;

  private long currentEntrySignedAtUs;

  /** The signing time of each party's latest statement. */
  private final Map<String, Long> lastSignedUsByParty = new HashMap<>();

  /**
   * Adds the outcome of the next entry to the statistics. Each entry must be passed once, in the
   * order of the record.
   */
  public void countEntry(Outcome outcome) {
    countEffects(outcome.effects());
  }

  /** Adds the effects of the next entry to the statistics. */
  public void countEffects(List<Effect> effects) {
    effects.forEach(this::countEffect);
  }

  private void countEffect(Effect effect) {
    switch (effect) {
      case ChainEffect.Advanced(Claim claim, long _) -> {
        currentEntrySignedAtUs = claim.header().timeUs();
        if (claim.header().mode() == lineMode) {
          lastSignedUsByParty.put(claim.header().chain().party(), currentEntrySignedAtUs);
        }
      }
      case ChainEffect.Founded founded -> {
        lineMode = founded.mode();
        countedWeeks = CountedWeeks.of(currentEntrySignedAtUs);
      }
      case TermsEffect.InForce inForce -> onTermsInForce(inForce.terms(), inForce.sinceUs());
      case NoticeEffect notice -> countEffect(notice);
      case MessageEffect message -> countEffect(message);
      case BreachEffect breach -> countEffect(breach);
      default -> {}
    }
  }

  private void onTermsInForce(Terms newTerms, long sinceUs) {
    terms = newTerms;
    gazetteer = null;
    crossings = null;
    SortedMap<String, Long> termsStartUsByParty = new TreeMap<>();
    for (String party : newTerms.partyNames()) {
      // The start time of the terms comes from the last signer's clock. If that clock is far ahead,
      // other parties must not be counted as having missed line checks.
      termsStartUsByParty.put(
          party,
          SignedTimes.plausibleTimeUs(sinceUs, lastSignedUsByParty.getOrDefault(party, sinceUs)));
    }
    lineCheckStatistics.onTermsInForce(
        termsStartUsByParty, newTerms.times().lineCheckEveryUs(), countedWeeks);
  }

  private Gazetteer gazetteerFor(Terms inForce) {
    if (gazetteer == null) {
      gazetteer = new Gazetteer(inForce);
    }
    return gazetteer;
  }

  private Crossings crossingsFor(Terms inForce) {
    if (crossings == null) {
      crossings = new Crossings(inForce);
    }
    return crossings;
  }

  private void countEffect(NoticeEffect effect) {
    switch (effect) {
      case NoticeEffect.Declared(Notice notice) -> {
        if (notice.mode() == lineMode) {
          conflictStatistics.onDeclared(notice, countedWeeks);
        }
        if (notice.version() == 1 && notice.mode() == lineMode && terms != null) {
          activityStatistics.countDeclaredNotice(
              notice,
              gazetteerFor(terms),
              crossingsFor(terms),
              terms.times().noticeLeadUs(),
              countedWeeks);
        }
      }
      case NoticeEffect.Moved moved -> {
        if (moved.state() == NoticeState.ACTIVATED) {
          activityStatistics.countActivatedFlight(moved.entity());
        }
      }
      case NoticeEffect.Ended ended -> {
        activityStatistics.forgetEndedNotice(ended.entity());
        conflictStatistics.onEnded(ended.entity());
      }
      case NoticeEffect.Disputed disputed ->
          conflictStatistics.onDisputed(disputed.entity(), disputed.dispute().party());
      case NoticeEffect.NoticeMeets _,
          NoticeEffect.NextCounts _,
          NoticeEffect.MovedWhileSuspended _ -> {}
    }
  }

  private void countEffect(MessageEffect effect) {
    switch (effect) {
      case MessageEffect.MessageArrived(LineMessage message) -> {
        // Messages that lift a STOP, or that start or end a voice call, are sent as WARNINGs, but
        // are not counted as warnings. Keep-outs and arrangements count by kind.
        MessageMeaning meaning = message.meaning();
        if (message.mode() == lineMode
            && !meaning.isCallSignal()
            && meaning.liftedMessageId().isEmpty()) {
          answerStatistics.countRecordedMessage(message, countedWeeks);
          conflictStatistics.onMessage(message);
        }
      }
      case MessageEffect.DeliveryChanged changed -> {
        answerStatistics.countFinalAnswer(changed.message(), changed.delivery());
        conflictStatistics.onDeliveryChanged(changed.message(), changed.delivery());
      }
      case MessageEffect.LineProven proven -> {
        if (answerStatistics.isMessageTracked(proven.check())) {
          lineCheckStatistics.onCheckAnswered(proven.party(), proven.timeUs(), countedWeeks);
        }
      }
      case MessageEffect.RepliedEarly _ -> {}
    }
  }

  private void countEffect(BreachEffect effect) {
    switch (effect) {
      case BreachEffect.BreachClaimed(Breach breach) -> {
        if (breach.said().mode() == lineMode) {
          activityStatistics.countBreachClaim(
              breach, terms == null ? null : gazetteerFor(terms), countedWeeks);
        }
      }
      case BreachEffect.BreachAnswered answered ->
          activityStatistics.countBreachAnswer(answered.id(), answered.answer().answer().reply());
      case BreachEffect.BreachFollowedUp followed -> {
        if (followed.followUp().followUp().step() == BreachBody.Step.WITHDRAWN) {
          activityStatistics.countBreachWithdrawal(followed.id());
        }
      }
      case BreachEffect.BreachFiled _ -> {}
    }
  }

  /**
   * Returns the statistics for a range of weeks and for {@link Week#OUT_OF_RANGE}, without changing
   * the state. The same entries and arguments always produce the same report.
   *
   * @param firstWeek the first week
   * @param lastWeek the last week, inclusive
   * @param asOfUs the time up to which missed line checks are counted, in microseconds since 1970
   *     UTC; either the current time, or a time that both sides use for comparison
   */
  public Report report(Week firstWeek, Week lastWeek, long asOfUs) {
    return new Report(
        asOfUs,
        activityStatistics.report(firstWeek, lastWeek),
        answerStatistics.reportOverall(firstWeek, lastWeek),
        answerStatistics.reportByWeek(firstWeek, lastWeek),
        lineCheckStatistics.report(firstWeek, lastWeek, asOfUs, countedWeeks),
        conflictStatistics.report(firstWeek, lastWeek));
  }

  /** Returns the statistics for all weeks. */
  public Report report(long asOfUs) {
    return report(Week.OUT_OF_RANGE, new Week(Integer.MAX_VALUE), asOfUs);
  }

  static boolean isInReportRange(Week week, Week firstWeek, Week lastWeek) {
    return week.equals(Week.OUT_OF_RANGE)
        || (week.compareTo(firstWeek) >= 0 && week.compareTo(lastWeek) <= 0);
  }
}
