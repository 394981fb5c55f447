package hotline.node.service.message;

import hotline.api.alarm.WarningKind;
import hotline.api.query.NodeQueries;
import hotline.api.view.LineMode;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessageWay;
import hotline.api.view.MessagingViews;
import hotline.api.view.OpenItems;
import hotline.api.view.SignedBy;
import hotline.api.view.Understood;
import hotline.api.view.Views;
import hotline.line.base.NoticeRef;
import hotline.line.body.Address;
import hotline.line.body.MessageBody;
import hotline.line.commitment.ExactVolume;
import hotline.line.message.LiftText;
import hotline.line.message.StopNotes;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.node.base.Micros;
import hotline.node.ledger.LedgerMessage;
import hotline.node.record.LocalRecord;
import hotline.node.service.common.MessageContext;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.PlaceText;
import hotline.node.service.common.ViewContext;
import hotline.node.stick.OfflineTransferStore;
import hotline.node.urgent.LateRule;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the views of messages from the record and the urgent lane, without duplicates. */
public final class MessageViews implements NodeQueries.AlarmQueries {
  private static final int LISTED_MESSAGES_MAX = 10_000;

  /**
   * How long this node shows a warning that another party has not acknowledged an alarm. After this
   * time, the party is assumed to have been telephoned or to be absent.
   */
  private static final long UNACKNOWLEDGED_WARNING_DURATION_US = 3_600_000_000L;

  private final MessageContext context;
  private final LocalRecord record;
  private final UrgentLane urgentLane;
  private final OfflineTransferStore offlineTransfers;
  private final MessageFinder messageFinder;
  final StandingStops standingStops;

  final KeepOutLabels keepOutLabels;
  final ReadBacks readBacks;

  /**
   * Creates the builder of message views.
   *
   * @param ownVolumeLookup returns the exact volumes of one of this party's notices, against which
   *     read-backs are compared
   */
  public MessageViews(
      MessageContext context,
      OfflineTransferStore offlineTransfers,
      Function<NoticeRef, List<ExactVolume>> ownVolumeLookup) {
    readBacks = new ReadBacks(context, ownVolumeLookup);
    this.context = context;
    this.record = context.record();
    this.urgentLane = context.urgent();
    this.offlineTransfers = offlineTransfers;
    this.messageFinder = new MessageFinder(context);
    standingStops = new StandingStops(messageFinder);
    keepOutLabels = new KeepOutLabels(context, standingStops);
  }

  @Override
  public List<MessagingViews.Message> messages(int limit) {
    return toLabelledViews(messageFinder.latestMessages(Math.clamp(limit, 1, LISTED_MESSAGES_MAX)));
  }

  @Override
  public Optional<MessagingViews.Message> message(String id) {
    return ViewContext.parseStatementId(id)
        .flatMap(this::find)
        .map(each -> toLabelledViews(List.of(each)).getFirst());
  }

  /** Finds a message in the record, the urgent lane or the ledger. */
  public Optional<MessageStatus> find(StatementId id) {
    return messageFinder.find(id);
  }

  @Override
  public List<MessagingViews.Message> openMessages() {
    return toViews(
        openMessagesByGroupKey().values().stream()
            .flatMap(group -> OpenMessages.omitMiddleIfTooLong(group).stream())
            .sorted(OpenMessages.OLDEST_FIRST)
            .toList());
  }

  private Map<String, List<MessageStatus>> openMessagesByGroupKey() {
    return new OpenMessages(context, messageFinder)
        .groupOpenMessages(findActiveAlarms(), this::hasArrivedLate);
  }

  @Override
  public OpenItems openItems() {
    Map<String, List<MessageStatus>> groups = openMessagesByGroupKey();
    return new FloodCollapser(context, messageFinder, this).collapseFloods(groups);
  }

  @Override
  public List<MessagingViews.Message> floodMessages(String flood, long offset, int limit) {
    try {
      return toViews(
          context
              .ledger()
              .readGroupMessages(flood, offset, Math.clamp(limit, 1, LISTED_MESSAGES_MAX))
              .stream()
              .map(messageFinder::statusFromLedger)
              .toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Looks up the labels of keep-outs first, except for those whose alarm is sounding. */
  private List<MessagingViews.Message> toLabelledViews(List<MessageStatus> messages) {
    keepOutLabels.lookUpAmong(messages, each -> alarmState(each, false) != MessageAlarm.UNACCEPTED);
    return toViews(messages);
  }

  List<MessagingViews.Message> toViews(List<MessageStatus> messages) {
    Optional<Terms> terms = context.terms();
    Map<StatementId, Instant> lifted = messageFinder.liftTimesOf(stopIdsAmong(messages));
    Map<StatementId, StatementId> successors = standingStops.successorsOf(messages);
    return messages.stream()
        .map(each ->
            toView(
                each,
                terms,
                successors.get(each.id()),
                lifted.containsKey(each.id())
                    ? lifted.get(each.id())
                    : messageFinder.liftTimeFromLedger(each)))
        .toList();
  }

  private static Set<StatementId> stopIdsAmong(List<MessageStatus> messages) {
    return messages.stream()
        .filter(each -> LiftText.staysInEffectUntilLifted(each.body().kind()))
        .map(MessageStatus::id)
        .collect(Collectors.toSet());
  }

  /** Returns the number of alarms that await an officer's acknowledgement. */
  public int countUnacknowledgedAlarms() {
    return Math.toIntExact(
        new FloodCollapser(context, messageFinder, this).countUnacknowledgedAlarms(alarms()));
  }

  @Override
  public List<MessagingViews.Message> alarms() {
    return toViews(findActiveAlarms());
  }

  /**
   * Returns the IDs of the alarm messages that are still open according to the ledger or the urgent
   * lane.
   *
   * @param sentByOwnParty true for the alarms that this party sent, false for those that it
   *     received
   */
  private Set<StatementId> openAlarmIds(boolean sentByOwnParty) {
    Stream<Statement> inLane =
        sentByOwnParty
            ? urgentLane.openAlarms().outgoingOpenAlarms().stream()
            : urgentLane.openAlarms().incomingOpenAlarms().stream()
                .map(UrgentLane.ArrivedStatement::statement);
    Stream<Statement> evicted =
        messageFinder
            .sampleMessagesFromLedger()
            .filter(each -> MessageKind.of(each.body().kind().displayName()).raisesAlarm())
            .map(LedgerMessage::statement)
            .filter(each -> each.header().chain().party().equals(context.party()) == sentByOwnParty)
            .filter(each -> context.view().findInUrgentOrDirectStore(each.id()).isEmpty());
    return Stream.concat(evicted, inLane)
        .map(Statement::id)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private List<MessageStatus> findActiveAlarms() {
    List<MessageStatus> all = new ArrayList<>();
    Set<StatementId> openIds = openAlarmIds(false);
    for (StatementId each : openIds) {
      MessageStatus message = find(each).orElse(null);
      if (message != null && canNoLongerRaiseAlarm(message)) {
        urgentLane.openAlarms().markClosed(message.id());
      } else if (message != null
          && alarmState(message, hasArrivedLate(message)) != MessageAlarm.NONE) {
        all.add(message);
      }
    }
    if (!stopIdsAmong(all).isEmpty()) {
      Set<StatementId> lifted = messageFinder.liftTimesOf(openIds).keySet();
      lifted.forEach(urgentLane.openAlarms()::markClosed);
      Set<StatementId> replaced = standingStops.successorsOf(all).keySet();
      all.removeIf(each -> lifted.contains(each.id()) || replaced.contains(each.id()));
    }
    return all;
  }

  /**
   * Returns whether a message can never raise an alarm again, for example because it has been
   * answered or was not addressed to this party.
   */
  private boolean canNoLongerRaiseAlarm(MessageStatus message) {
    Optional<MessageStatus.PartyProgress> own = message.progressOf(context.party());
    return !isInCurrentMode(message)
        || !isOfAlarmingKind(message)
        || own.flatMap(MessageStatus.PartyProgress::finalAnswer).isPresent()
        || (own.filter(MessageStatus.PartyProgress::isAcknowledged).isPresent()
            && (messageFinder.findMessageLiftedBy(message).isPresent()
                || context.keyring().hasLeft(message.party())))
        || (own.isEmpty() && message.index() != null && !mayApplyOnceOwnPartyJoins(message));
  }

  private boolean mayApplyOnceOwnPartyJoins(MessageStatus message) {
    return !context.isParty() && LiftText.staysInEffectUntilLifted(message.body().kind());
  }

  /**
   * Returns a warning for each of this party's alarms that another party has not acknowledged
   * within the time set in the terms. That party's post is presumably unattended, so it must be
   * called by voice.
   */
  public List<Views.Trouble> unacknowledgedAlarmWarnings() {
    long acknowledgementTimeoutUs =
        context.terms().map(Terms::times).orElse(TermsDefaults.TIMES).acceptByUs();
    long nowUs = Micros.fromInstant(context.clock().instant());
    List<Views.Trouble> all = new ArrayList<>();
    Set<StatementId> ownAlarmIds = openAlarmIds(true);
    Set<StatementId> lifted = messageFinder.liftTimesOf(ownAlarmIds).keySet();
    List<MessageStatus> ownAlarms = ownAlarmIds.stream().flatMap(id -> find(id).stream()).toList();
    Set<StatementId> replaced = standingStops.successorsOf(ownAlarms).keySet();
    for (MessageStatus message : ownAlarms) {
      StatementId each = message.id();
      List<String> unacknowledgedParties =
          message.steps().stream()
              .filter(steps -> !steps.isAcknowledged())
              .map(MessageStatus.PartyProgress::party)
              // A party that has left the line is not waited for.
              .filter(context.keyring()::isParty)
              .toList();
      if (unacknowledgedParties.isEmpty()
          || lifted.contains(each)
          || replaced.contains(each)
          || !isInCurrentMode(message)
          || !isAlarm(message)
          || message.signedAtUs() + UNACKNOWLEDGED_WARNING_DURATION_US < nowUs) {
        urgentLane.openAlarms().markClosed(each);
      } else if (message.signedAtUs() + acknowledgementTimeoutUs < nowUs) {
        all.add(
            unacknowledgedAlarmWarning(message, unacknowledgedParties, acknowledgementTimeoutUs));
      }
    }
    return all;
  }

  private Views.Trouble unacknowledgedAlarmWarning(
      MessageStatus message, List<String> unacknowledgedParties, long acknowledgementTimeoutUs) {
    Optional<MessageStatus> lifted =
        messageFinder.findMessageLiftedBy(message).flatMap(messageFinder::find);
    return new Views.Trouble(
        Micros.toInstant(message.signedAtUs() + acknowledgementTimeoutUs),
        WarningKind.UNACKNOWLEDGED_MESSAGE.about(message.id().toString()),
        Sentence.of(
            lifted.isPresent() ? "message.unheard.lifting" : "message.unheard",
            String.join(", ", unacknowledgedParties),
            lifted.orElse(message).body().kind().displayName(),
            acknowledgementTimeoutUs / 1_000_000));
  }

  private MessagingViews.Message toView(
      MessageStatus message,
      Optional<Terms> terms,
      @Nullable StatementId successor,
      @Nullable Instant liftedAt) {
    boolean own = message.party().equals(context.party());
    boolean late = hasArrivedLate(message);
    MessageBody.Message body = message.body();
    return new MessagingViews.Message(
        message.id().toString(),
        MessageKind.of(body.kind().displayName()),
        message.lane() == Lane.URGENT,
        message.party(),
        own,
        body.to().isEmpty()
            ? message.addressed()
            : body.to().stream().map(MessageViews::formatAddress).toList(),
        Micros.toInstant(message.signedAtUs()),
        body.replyByUs().map(Micros::toInstant).orElse(null),
        body.text().orElse(null),
        body.language().orElse(null),
        body.position().map(each -> PlaceText.describePosition(each, terms)).orElse(null),
        body.band().map(PlaceText::describeBand).orElse(null),
        body.notices().stream().map(each -> NoticeText.shortReference(each.entity())).toList(),
        toDeliveryView(message),
        message.answerViews(),
        successor != null || (late && liftedAt != null)
            ? MessageAlarm.NONE
            : alarmState(message, late),
        late,
        deliveryRoute(message),
        LineMode.valueOf(message.mode().name()),
        message.index(),
        signedBy(message),
        body.passedUs().map(Micros::toInstant).orElse(null),
        new Understood(
            body.again().orElse(null) instanceof MessageBody.Again.Translation(StatementId original)
                ? original.toString()
                : null,
            readBacks.compareIfReadBack(body).orElse(null),
            body.text().isEmpty() ? List.of() : translationViewsOf(message),
            acknowledgementDeadline(message, terms),
            messageFinder.findMessageLiftedBy(message).map(StatementId::toString).orElse(null),
            liftedAt,
            message.addresseesWithLeastProgress(),
            body.displayNotes(message.signedAtUs()),
            CallMessages.linkOf(message).orElse(null),
            answerDeadlineOfStop(message, terms),
            StandingStops.keepOutOf(message)
                .map(each -> KeepOutMessages.describe(each, keepOutLabels.known(message)))
                .orElse(null),
            Objects.toString(successor, null),
            StopNotes.detailsOf(body).map(StatementId::toString).orElse(null),
            message.addressed()));
  }

  /**
   * Returns the time by which the terms require an alarm to be acknowledged, which is shown to both
   * sender and recipient. Returns null if the message is not an alarm.
   */
  private @Nullable Instant acknowledgementDeadline(MessageStatus message, Optional<Terms> terms) {
    return isInCurrentMode(message) && isAlarm(message)
        ? terms
            .map(known -> Micros.toInstant(message.signedAtUs() + known.times().acceptByUs()))
            .orElse(null)
        : null;
  }

  /**
   * Returns the time by which a STOP or DISTRESS should be answered, or null for any other message.
   * Such a message states no deadline itself, so the reply time of the terms applies.
   */
  private @Nullable Instant answerDeadlineOfStop(MessageStatus message, Optional<Terms> terms) {
    long replyTimeUs = terms.map(Terms::times).orElse(TermsDefaults.TIMES).replyByUs();
    return isInCurrentMode(message)
            && isAlarm(message)
            && LiftText.staysInEffectUntilLifted(message.body().kind())
        ? Micros.toInstant(message.signedAtUs() + replyTimeUs)
        : null;
  }

  private List<Understood.Translated> translationViewsOf(MessageStatus original) {
    return context.read(state -> state.messages().translationsOf(original.id())).stream()
        .filter(each -> each.mode() == original.mode())
        .map(each -> MessageStatus.ofRecorded(each, List.of()))
        .map(each ->
            new Understood.Translated(
                each.id().toString(),
                each.party(),
                each.body().language().orElse(null),
                each.body().text().orElse(""),
                signedBy(each),
                Micros.toInstant(each.signedAtUs())))
        .toList();
  }

  /**
   * Returns who signed a message. To keep long message lists fast, the statement is read only if
   * its party has enrolled any officers' keys.
   */
  private SignedBy signedBy(MessageStatus message) {
    if (!messageFinder.isSignatureVerified(message)) {
      return SignedBy.UNVERIFIED;
    }
    if (context.read(state -> state.keys().officerKeys(message.party()).isEmpty())) {
      return SignedBy.NODE;
    }
    Long index = message.index();
    Optional<Statement> statement =
        index != null
            ? record.statement(index)
            : context.view().findInUrgentOrDirectStore(message.id());
    return statement
        .map(each -> context.signedBy(each, index == null ? Long.MAX_VALUE : index))
        .orElse(SignedBy.NODE);
  }

  static String formatAddress(Address to) {
    return to.post().map(post -> to.party() + "/" + post).orElse(to.party());
  }

  /**
   * Returns whether another party's urgent message arrived late. The urgent lane normally decides
   * this on arrival. However, the record can receive a message just before the lane does, and
   * retains it after the lane has dropped it. If neither the lane nor the ledger's summary has the
   * message, the arrival time of its record entry is used.
   */
  private boolean hasArrivedLate(MessageStatus message) {
    if (message.lane() != Lane.URGENT || message.party().equals(context.party())) {
      return false;
    }
    Long index = message.index();
    return context
        .view()
        .findUrgentArrival(message.id())
        .map(UrgentLane.ArrivedStatement::late)
        .or(() ->
            Optional.ofNullable(messageFinder.ledgerSummary().samples().get(message.id()))
                .map(LedgerMessage::late))
        .orElseGet(() ->
            LateRule.isTooOldForAlarm(
                message.body().firstIssuedAtUs(message.signedAtUs()),
                Optional.ofNullable(index)
                    .flatMap(context.view()::receivedAt)
                    .orElseGet(context.view()::instant)));
  }

  /**
   * Returns whether a message has the same mode (live, exercise or test) as this node. An exercise
   * message must not raise an alarm on a live node.
   */
  private boolean isInCurrentMode(MessageStatus message) {
    return message.mode() == context.config().mode();
  }

  /**
   * Returns whether a message should raise an alarm at its addressees. A message that was already
   * passed by voice should not.
   */
  static boolean isAlarm(MessageStatus message) {
    return isOfAlarmingKind(message) && message.body().passedUs().isEmpty();
  }

  private static boolean isOfAlarmingKind(MessageStatus message) {
    return MessageKind.of(message.body().kind().displayName()).raisesAlarm()
        && !CallMessages.isSignal(message)
        && !LiftText.isAccompanying(message.body());
  }

  private MessageAlarm alarmState(MessageStatus message, boolean late) {
    Optional<MessageStatus.PartyProgress> own = message.progressOf(context.party());
    if (!isInCurrentMode(message)
        || own.isEmpty()
        || !isOfAlarmingKind(message)
        || (late && !new LateAlarms(context).raisesAlarm(message))) {
      return MessageAlarm.NONE;
    }
    return own.get().isAcknowledged() ? MessageAlarm.ACCEPTED : MessageAlarm.UNACCEPTED;
  }

  private MessageWay deliveryRoute(MessageStatus message) {
    if (context.view().arrivedByOfflineTransfer(offlineTransfers, message.id())) {
      return MessageWay.STICK;
    }
    boolean own = message.party().equals(context.party());
    boolean direct =
        own
            ? context.view().hasReachedAnyParty(message.id())
            : context
                .view()
                .findUrgentArrival(message.id())
                .filter(each -> !each.byRecord())
                .isPresent();
    return message.index() == null
        ? MessageWay.DIRECT
        : direct ? MessageWay.BOTH : MessageWay.RECORD;
  }

  /**
   * Builds the view of a message's delivery. A step, such as "displayed", is complete when every
   * addressee has reached it, and is shown with the time at which the last one did.
   */
  private MessagingViews.Delivery toDeliveryView(MessageStatus message) {
    List<MessageStatus.PartyProgress> steps =
        message.party().equals(context.party())
            ? message.steps()
            : message.progressOf(context.party()).map(List::of).orElse(message.steps());
    Long index = message.index();
    Instant answered =
        timeAllAddresseesReachedStep(steps, MessageStatus.PartyProgress::finalAnswerTimeUs);
    return new MessagingViews.Delivery(
        Micros.toInstant(message.signedAtUs()),
        index == null ? null : context.view().receivedAt(index).orElse(null),
        index == null ? null : context.view().confirmedAt(index).orElse(null),
        timeAllAddresseesReachedStep(steps, MessageStatus.PartyProgress::deliveredUs),
        timeAllAddresseesReachedStep(steps, MessageStatus.PartyProgress::displayedUs),
        // If one party has answered without acknowledging, its answer counts as its acknowledgement
        // while other answers are outstanding.
        timeAllAddresseesReachedStep(
            steps,
            each -> answered == null ? each.acknowledgedOrAnsweredAtUs() : each.acceptedUs()),
        answered,
        joinTextsOfAddressees(steps, MessageStatus.PartyProgress::acceptedBy),
        joinTextsOfAddressees(
            steps, each -> each.finalAnswer().map(answer -> answer.word().name()).orElse(null)));
  }

  private static @Nullable Instant timeAllAddresseesReachedStep(
      List<MessageStatus.PartyProgress> steps,
      Function<MessageStatus.PartyProgress, @Nullable Long> stepTimeUsOf) {
    List<Long> times = new ArrayList<>();
    for (MessageStatus.PartyProgress each : steps) {
      Long us = stepTimeUsOf.apply(each);
      if (us == null) {
        return null;
      }
      times.add(us);
    }
    return times.stream().max(Comparator.naturalOrder()).map(Micros::toInstant).orElse(null);
  }

  private static @Nullable String joinTextsOfAddressees(
      List<MessageStatus.PartyProgress> steps,
      Function<MessageStatus.PartyProgress, @Nullable String> textOf) {
    List<String> all = steps.stream().map(textOf).filter(Objects::nonNull).toList();
    return all.isEmpty() ? null : String.join(", ", all);
  }
}
