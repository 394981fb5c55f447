package hotline.node.message;

import hotline.api.view.LineMode;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessageWay;
import hotline.api.view.MessagingViews;
import hotline.api.view.SignedBy;
import hotline.api.view.Understood;
import hotline.line.base.Reference;
import hotline.line.body.Address;
import hotline.line.body.MessageBody;
import hotline.line.message.LiftText;
import hotline.line.message.StopNotes;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.node.base.Micros;
import hotline.node.ledger.LedgerMessage;
import hotline.node.urgent.LateRule;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Lane;
import hotline.record.statement.StatementId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the view of a message: its content, its delivery and the state of its alarm. */
public final class MessageViewBuilder {
  private final MessageSources sources;
  private final MessageFinder messageFinder;
  private final StandingStops standingStops;
  private final KnownKeepOutLabels labels;

  public MessageViewBuilder(MessageSources sources, KnownKeepOutLabels labels) {
    this.sources = sources;
    this.labels = labels;
    messageFinder = new MessageFinder(sources);
    standingStops = new StandingStops(messageFinder);
  }

  public List<MessagingViews.Message> toViews(List<MessageStatus> messages) {
    Optional<Terms> terms = sources.terms();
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

  static Set<StatementId> stopIdsAmong(List<MessageStatus> messages) {
    return messages.stream()
        .filter(each -> LiftText.staysInEffectUntilLifted(each.body().kind()))
        .map(MessageStatus::id)
        .collect(Collectors.toSet());
  }

  private MessagingViews.Message toView(
      MessageStatus message,
      Optional<Terms> terms,
      @Nullable StatementId successor,
      @Nullable Instant liftedAt) {
    boolean own = message.party().equals(sources.party());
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
            : body.to().stream().map(MessageViewBuilder::formatAddress).toList(),
        Micros.toInstant(message.signedAtUs()),
        body.replyByUs().map(Micros::toInstant).orElse(null),
        body.text().orElse(null),
        body.language().orElse(null),
        body.position().map(each -> PlaceText.describePosition(each, terms)).orElse(null),
        body.band().map(PlaceText::describeBand).orElse(null),
        body.notices().stream().map(each -> Reference.ofNotice(each.entity())).toList(),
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
            sources.archive().compareIfReadBack(body).orElse(null),
            body.text().isEmpty() ? List.of() : translationViewsOf(message),
            acknowledgementDeadline(message, terms),
            messageFinder.findMessageLiftedBy(message).map(StatementId::toString).orElse(null),
            liftedAt,
            message.addresseesWithLeastProgress(),
            Stream.concat(
                    body.displayNotes(message.signedAtUs()).stream(),
                    ArrangementWording.noteOn(body).stream())
                .toList(),
            CallMessages.linkOf(message).orElse(null),
            answerDeadlineOfStop(message, terms),
            StandingStops.keepOutOf(message)
                .map(each -> KeepOutWording.toView(each, labels.of(message)))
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
    return sources.facts().messages().translationsOf(original.id()).stream()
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

  private SignedBy signedBy(MessageStatus message) {
    return messageFinder.isSignatureVerified(message)
        ? sources.archive().signedBy(message, messageFinder.findStatementInMemory(message.id()))
        : SignedBy.UNVERIFIED;
  }

  public static String formatAddress(Address to) {
    return to.post().map(post -> to.party() + "/" + post).orElse(to.party());
  }

  /**
   * Returns whether another party's urgent message arrived late. The urgent lane normally decides
   * this on arrival. However, the record can receive a message just before the lane does, and
   * retains it after the lane has dropped it. If neither the lane nor the ledger's summary has the
   * message, the arrival time of its record entry is used.
   */
  boolean hasArrivedLate(MessageStatus message) {
    if (message.lane() != Lane.URGENT || message.party().equals(sources.party())) {
      return false;
    }
    Long index = message.index();
    return sources
        .findArrival(message.id())
        .map(UrgentLane.Arrival::late)
        .or(() -> sources.ledgerSummary().find(message.id()).map(LedgerMessage::late))
        .orElseGet(() ->
            LateRule.isTooOldForAlarm(
                message.body().firstIssuedAtUs(message.signedAtUs()),
                Optional.ofNullable(index)
                    .flatMap(each -> sources.archive().receivedAt(message.id(), each))
                    .orElseGet(sources::shownInstant)));
  }

  /**
   * Returns whether a message has the same mode (live, exercise or test) as this node. An exercise
   * message must not raise an alarm on a live node.
   */
  boolean isInCurrentMode(MessageStatus message) {
    return message.mode() == sources.mode();
  }

  /**
   * Returns whether a message should raise an alarm at its addressees. A message that was already
   * passed by voice should not.
   */
  public static boolean isAlarm(MessageStatus message) {
    return isOfAlarmingKind(message) && message.body().passedUs().isEmpty();
  }

  static boolean isOfAlarmingKind(MessageStatus message) {
    return MessageKind.of(message.body().kind().displayName()).raisesAlarm()
        && !CallMessages.isSignal(message)
        && !LiftText.isAccompanying(message.body());
  }

  public MessageAlarm alarmState(MessageStatus message, boolean late) {
    Optional<MessageStatus.PartyProgress> own = message.progressOf(sources.party());
    if (!isInCurrentMode(message)
        || own.isEmpty()
        || !isOfAlarmingKind(message)
        || (late && !new LateAlarms(sources).raisesAlarm(message))) {
      return MessageAlarm.NONE;
    }
    return own.get().isAcknowledged() ? MessageAlarm.ACCEPTED : MessageAlarm.UNACCEPTED;
  }

  private MessageWay deliveryRoute(MessageStatus message) {
    if (sources.archive().arrivedByOfflineTransfer(message.id())) {
      return MessageWay.STICK;
    }
    boolean own = message.party().equals(sources.party());
    boolean direct =
        own
            ? !sources.lane().sentToParties(message.id()).unverified().isEmpty()
            : sources.findArrival(message.id()).filter(each -> !each.byRecord()).isPresent();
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
        message.party().equals(sources.party())
            ? message.steps()
            : message.progressOf(sources.party()).map(List::of).orElse(message.steps());
    Long index = message.index();
    Instant answered =
        timeAllAddresseesReachedStep(steps, MessageStatus.PartyProgress::finalAnswerTimeUs);
    return new MessagingViews.Delivery(
        Micros.toInstant(message.signedAtUs()),
        index == null ? null : sources.archive().receivedAt(message.id(), index).orElse(null),
        index == null ? null : sources.archive().confirmedAt(index).orElse(null),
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
