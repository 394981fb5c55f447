package hotline.node.message;

import hotline.api.input.CeilingEstimate;
import hotline.api.view.AnswerWord;
import hotline.api.view.OpenItems.FloodStage;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.LiftText;
import hotline.line.message.LineMessage;
import hotline.line.message.MessageMeaning;
import hotline.node.base.Micros;
import hotline.node.ledger.OpenGroup;
import hotline.record.statement.Lane;
import hotline.record.statement.StatementId;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the messages that need attention from this party's officers, as of the time when the
 * instance was created.
 */
public final class OpenMessages {
  public static final Comparator<MessageStatus> OLDEST_FIRST =
      Comparator.comparingLong(MessageStatus::signedAtUs);

  /**
   * The number of messages that are listed at each end of a long group: this many of the oldest,
   * and this many of the newest.
   */
  private static final int MESSAGES_LISTED_AT_EACH_END = 500;

  /**
   * The length of a duty shift. A text message, or an unanswered message from this party, remains
   * open for this long.
   */
  private static final long SHIFT_DURATION_US = Duration.ofHours(12).toNanos() / 1_000;

  /**
   * How long an answered question or WARNING from this party stays open, so that the answer can be
   * read.
   */
  private static final long ANSWER_VISIBLE_DURATION_US = Duration.ofMinutes(15).toNanos() / 1_000;

  /** The longest time between the liftings that one press sends. */
  private static final long LIFTINGS_APART_MAX_US = Duration.ofMinutes(1).toNanos() / 1_000;

  private static final String REPLACED = "replaced";

  private final MessageSources sources;
  private final MessageFinder messageFinder;
  private final Set<StatementId> liftedMessageIds;
  private final long nowUs;
  private @Nullable Map<String, TreeSet<Long>> ordinaryLiftingTimesByParty;

  public OpenMessages(
      MessageSources sources, MessageFinder messageFinder, Set<StatementId> liftedMessageIds) {
    this(sources, messageFinder, liftedMessageIds, sources.clock().instant());
  }

  /** Selects the messages as if the clock showed the given time. */
  public OpenMessages(
      MessageSources sources,
      MessageFinder messageFinder,
      Set<StatementId> liftedMessageIds,
      Instant now) {
    this.sources = sources;
    this.messageFinder = messageFinder;
    this.liftedMessageIds = liftedMessageIds;
    this.nowUs = Micros.fromInstant(now);
  }

  /**
   * Returns the open messages of one lane, grouped by {@link #groupKey} and sorted oldest first
   * within each group. The result includes the given alarms and the open messages that are held in
   * memory.
   */
  Map<String, List<MessageStatus>> groupOpenMessages(
      Lane lane, List<MessageStatus> alarms, Predicate<MessageStatus> hasArrivedLate) {
    Map<StatementId, MessageStatus> open = new LinkedHashMap<>();
    alarms.forEach(alarm -> open.put(alarm.id(), alarm));
    Map<StatementId, MessageStatus> candidates = new LinkedHashMap<>();
    messageFinder
        .findMessages(each -> each.lane() == lane && mayBeOpen(each), _ -> lane == Lane.URGENT)
        .forEachOrdered(each -> candidates.put(each.id(), each));
    messageFinder
        .sampleMessagesFromLedger()
        .filter(each -> each.lane() == lane)
        .map(messageFinder::statusFromLedger)
        .forEachOrdered(each -> candidates.put(each.id(), each));
    candidates.values().stream().filter(this::isOpen).forEach(each -> open.put(each.id(), each));
    open.keySet().removeAll(new StandingStops(messageFinder).successorsOf(open.values()).keySet());
    return open.values().stream()
        .sorted(OLDEST_FIRST)
        .collect(
            Collectors.groupingBy(
                each -> groupKey(each, floodStage(each, hasArrivedLate.test(each))),
                LinkedHashMap::new,
                Collectors.toList()));
  }

  /**
   * Returns only the oldest and the newest messages of a group that is too long for one response. A
   * shorter group is returned unchanged.
   */
  static List<MessageStatus> omitMiddleIfTooLong(List<MessageStatus> group) {
    int size = group.size();
    return size <= 2 * MESSAGES_LISTED_AT_EACH_END
        ? group
        : Stream.concat(
                group.stream().limit(MESSAGES_LISTED_AT_EACH_END),
                group.stream().skip(size - MESSAGES_LISTED_AT_EACH_END))
            .toList();
  }

  /**
   * Returns the key by which similar messages are grouped. It consists of the mode, kind, stage and
   * sender, for example {@code live-stop-answered-south}.
   */
  public String groupKey(MessageStatus message, FloodStage stage) {
    String kind =
        StandingStops.keepOutOf(message).isPresent()
            ? OpenGroup.KEEP_OUT_KIND
            : messageFinder.findMessageLiftedBy(message).isPresent()
                ? "lifting"
                : message.body().kind().name();
    return groupKey(message, kind, stage);
  }

  /**
   * Returns whether a routine message about an arrangement is settled. Its conflict shows the
   * outcome, so only another party's proposal can be open, and only until it lapses. The conflict
   * does not show a remark that accompanies an AFFIRM, so that answer is listed as usual.
   */
  private boolean isLeftToItsConflict(MessageStatus message) {
    MessageMeaning meaning = MessageMeaning.aboutArrangement(message.body()).orElse(null);
    if (message.lane() != Lane.ROUTINE || meaning == null) {
      return false;
    }
    if (!(meaning instanceof MessageMeaning.ArrangementProposal proposal)) {
      return true;
    }
    return message.party().equals(sources.party())
        ? message
            .progressOf(proposal.party())
            .flatMap(MessageStatus.PartyProgress::finalAnswer)
            .filter(each -> each.word() == AnswerWord.AFFIRM && each.text() != null)
            .isEmpty()
        : nowUs > proposal.arrangement().lapseTimeUs(message.signedAtUs());
  }

  /**
   * Returns the key of the ledger's group for a keep-out that has been replaced. It remains open
   * until it is lifted, but its group is never listed.
   */
  public static String replacedGroupKey(MessageStatus message) {
    return groupKey(message, REPLACED, FloodStage.ANSWERED);
  }

  static boolean isReplacedGroup(String groupKey) {
    return groupKey.startsWith(REPLACED + "-", groupKey.indexOf('-') + 1);
  }

  private static String groupKey(MessageStatus message, String kind, FloodStage stage) {
    return (message.mode().name() + "-" + kind + "-" + stage.name() + "-").toLowerCase(Locale.ROOT)
        + message.party();
  }

  public FloodStage floodStage(MessageStatus message, boolean arrivedLate) {
    List<MessageStatus.PartyProgress> steps = progressRelevantToOwnParty(message);
    if (message.party().equals(sources.party())
        && MessageViewBuilder.isAlarm(message)
        && steps.stream().flatMap(s -> s.answers().stream()).anyMatch(a -> a.word().isNegative())) {
      return FloodStage.REFUSED;
    }
    if (steps.stream().allMatch(each -> each.finalAnswer().isPresent())) {
      return FloodStage.ANSWERED;
    }
    if (steps.stream().allMatch(MessageStatus.PartyProgress::isAcknowledged)) {
      return FloodStage.ACKNOWLEDGED;
    }
    boolean silent = arrivedLate && !LiftText.staysInEffectUntilLifted(message.body().kind());
    return silent ? FloodStage.LATE : FloodStage.UNACKNOWLEDGED;
  }

  /**
   * Returns the delivery progress that matters to this party: that of every addressee if this party
   * sent the message, and otherwise only its own.
   */
  private List<MessageStatus.PartyProgress> progressRelevantToOwnParty(MessageStatus message) {
    return message.party().equals(sources.party())
        ? message.steps()
        : message.progressOf(sources.party()).stream().toList();
  }

  /**
   * Returns whether a message would be open on a node that runs in the message's own mode (live,
   * exercise or test). This combines the conditions of {@link #mayBeOpen} and {@link #isOpen} with
   * those for an active alarm, and also works for old messages that are stored only in the ledger.
   */
  public boolean isOpenIgnoringNodeMode(MessageStatus message, boolean arrivedLate) {
    Kind kind = message.body().kind();
    boolean unanswered =
        !message.party().equals(sources.party())
            && progressRelevantToOwnParty(message).stream()
                .anyMatch(each -> each.finalAnswer().isEmpty());
    if (unanswered
        && !arrivedLate
        && MessageViewBuilder.isAlarm(message)
        && !liftedMessageIds.contains(message.id())) {
      boolean needsAnswer =
          messageFinder.findMessageLiftedBy(message).isEmpty()
              && !sources.keyring().hasLeft(message.party());
      if (needsAnswer || !progressRelevantToOwnParty(message).getFirst().isAcknowledged()) {
        return true;
      }
    }
    boolean isStillRelevant =
        LiftText.staysInEffectUntilLifted(kind)
            || message.body().replyByUs().orElse(message.signedAtUs()) > nowUs - SHIFT_DURATION_US
            || (unanswered && message.body().replyByUs().isPresent());
    return kind != Kind.CONFLICT && isStillRelevant && needsAttention(message);
  }

  /**
   * Returns false if a recorded message is certainly not open. This is a fast preliminary test,
   * which runs for every message in memory. It rejects CONFLICT messages, because they appear in
   * the list of conflicts instead.
   */
  private boolean mayBeOpen(LineMessage message) {
    if (LiftText.staysInEffectUntilLifted(message.kind())) {
      return !liftedMessageIds.contains(message.id());
    }
    if (message.kind() == Kind.CONFLICT) {
      return false;
    }
    return message.body().replyByUs().orElse(message.saidUs()) > nowUs - SHIFT_DURATION_US
        || (message.body().replyByUs().isPresent()
            && message.isAddressedTo(sources.party())
            && message.deliveryTo(sources.party()).finalAnswer().isEmpty());
  }

  boolean isOpen(MessageStatus message) {
    return message.mode() == sources.mode() && needsAttention(message);
  }

  /** Returns whether a message only says that a ceiling is estimated, as its keep-out shows. */
  private boolean isShownOnItsKeepOut(MessageStatus message) {
    return message.body().again().orElse(null)
            instanceof MessageBody.Again.Translation(StatementId keepOut)
        && message.body().text().flatMap(CeilingEstimate::parse).isPresent()
        && sources.facts().messages().translationsOf(keepOut).stream()
            .anyMatch(each -> each.id().equals(message.id()));
  }

  private boolean needsAttention(MessageStatus message) {
    if (isLeftToItsConflict(message) || isShownOnItsKeepOut(message)) {
      return false;
    }
    boolean own = message.party().equals(sources.party());
    List<MessageStatus.PartyProgress> steps = progressRelevantToOwnParty(message);
    if (steps.isEmpty() || CallMessages.isSignal(message) || accompaniesLifting(message)) {
      return false;
    }
    // A party that has left cannot lift its STOP, so its messages close by themselves.
    if (sources.facts().keys().hasLeftBefore(message.party(), nowUs - SHIFT_DURATION_US)) {
      return false;
    }
    if (LiftText.staysInEffectUntilLifted(message.body().kind())) {
      return !liftedMessageIds.contains(message.id());
    }
    if (message.body().replyByUs().isPresent()
        && messageFinder.findMessageLiftedBy(message).isEmpty()) {
      boolean showAnswer = own && message.body().kind() != Kind.LINE_CHECK;
      return steps.stream()
          .anyMatch(each ->
              each.finalAnswer().isEmpty()
                  || (showAnswer
                      && each.finalAnswer().get().timeUs() > nowUs - ANSWER_VISIBLE_DURATION_US));
    }
    return (!own || MessageViewBuilder.isAlarm(message))
        && !steps.stream().allMatch(MessageStatus.PartyProgress::isAcknowledged);
  }

  /**
   * Returns whether a lifting was sent together with another one that raises the alarm, so that it
   * need not be listed itself. The text claims this, but the other lifting must also exist.
   * Otherwise a party could remove its STOP from the list without the officer being notified.
   */
  private boolean accompaniesLifting(MessageStatus message) {
    if (!LiftText.isAccompanying(message.body())) {
      return false;
    }
    if (ordinaryLiftingTimesByParty == null) {
      ordinaryLiftingTimesByParty =
          messageFinder
              .findMatchingOrUnrecordedMessages(
                  each -> each.meaning().liftedMessageId().isPresent())
              .filter(each -> MessageMeaning.of(each.body()).liftedMessageId().isPresent())
              .filter(MessageViewBuilder::isAlarm)
              .collect(
                  Collectors.groupingBy(
                      MessageStatus::party,
                      Collectors.mapping(
                          MessageStatus::signedAtUs, Collectors.toCollection(TreeSet::new))));
    }
    TreeSet<Long> times = ordinaryLiftingTimesByParty.get(message.party());
    Long next = times == null ? null : times.ceiling(message.signedAtUs());
    return next != null && next - message.signedAtUs() <= LIFTINGS_APART_MAX_US;
  }
}
