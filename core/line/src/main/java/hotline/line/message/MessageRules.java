package hotline.line.message;

import hotline.line.agreement.Agreement;
import hotline.line.base.Correction;
import hotline.line.base.NoticeRef;
import hotline.line.body.Address;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.MessageEffect.DeliveryChanged;
import hotline.line.message.MessageEffect.LineProven;
import hotline.line.message.MessageEffect.MessageArrived;
import hotline.line.message.MessageEffect.RepliedEarly;
import hotline.line.notice.Notices;
import hotline.line.rule.Effect;
import hotline.line.rule.HeapBytes;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.RecentStatements;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.terms.Terms;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether messages and replies are accepted, and holds the recent messages.
 *
 * <p>An urgent message is never refused because of its addressees: if it names nobody known to the
 * terms, it goes to everyone. A reply to an urgent message may be recorded before the message
 * itself, because both are first sent directly. Such a reply is held until the message is recorded.
 *
 * <p>This class is not thread-safe.
 */
public final class MessageRules implements Messages {
  /**
   * The maximum number of messages retained in memory per party. Because the limit is per party,
   * one party cannot evict another's messages by sending many of its own.
   */
  static final int MESSAGES_PER_PARTY_MAX = 10_000;

  /**
   * The maximum memory for one party's retained messages, including the other parties' receipts for
   * them, in bytes.
   */
  private static final long MESSAGE_BYTES_PER_PARTY_MAX = 7 << 20;

  /** The maximum memory for one party's retained answers, in bytes. */
  private static final long ANSWER_BYTES_PER_PARTY_MAX = 2 << 20;

  /** The estimated memory, in bytes, that one party's receipts for a single message occupy. */
  private static final int RECEIPTS_HEAP_BYTES_PER_PARTY = 700;

  private static final int HEAP_BYTES_PER_ADDRESS = 48;

  private final SequencedMap<StatementId, LineMessage> messages = new LinkedHashMap<>();

  private final Agreement agreement;
  private final RecentStatements<StatementId> retainedMessageIds;
  private final RecentStatements<AnswerKey> retainedAnswers;

  /** The translations of each message, in the order of the record. */
  private final Map<StatementId, List<StatementId>> translationIdsByMessage = new HashMap<>();

  private final Map<Mode, Map<String, AnsweredLineCheck>> answeredLineChecks = new TreeMap<>();

  private final EarlyReplies earlyReplies;
  private final EvictedStops evictedStops = new EvictedStops();
  private final ArrangementLog arrangements;

  /** Identifies an answer, and the message that it answers. */
  private record AnswerKey(StatementId message, StatementId answer) {}

  public MessageRules(Agreement agreement) {
    this.agreement = agreement;
    this.earlyReplies = new EarlyReplies(agreement);
    this.arrangements = new ArrangementLog(agreement, messages);
    this.retainedMessageIds =
        new RecentStatements<>(agreement, MESSAGES_PER_PARTY_MAX, MESSAGE_BYTES_PER_PARTY_MAX);
    this.retainedAnswers =
        new RecentStatements<>(agreement, MESSAGES_PER_PARTY_MAX, ANSWER_BYTES_PER_PARTY_MAX);
  }

  /** Decides whether a statement is accepted, without changing the state. */
  public Ruling decide(OrderedStatement ordered, MessageBody body, Terms terms, Notices notices) {
    return switch (body) {
      case MessageBody.Message message -> decideMessage(ordered, message, terms, notices);
      case MessageBody.Reply reply -> decideReply(ordered, reply, terms, notices);
    };
  }

  private Ruling decideMessage(
      OrderedStatement ordered, MessageBody.Message body, Terms terms, Notices notices) {
    Addressees addressees =
        Addressees.of(
            ordered.party(), body.to(), ordered.lane(), Addressees.postsByParty(terms.parties()));
    if (ordered.lane() == Lane.ROUTINE) {
      if (!addressees.unknown().isEmpty()) {
        return Refusals.ADDRESSEE_UNKNOWN.refuse(describeAddress(addressees.unknown().getFirst()));
      }
      Optional<Ruling.Refused> modeRefusal =
          checkReferencedNoticeModes(ordered, body.notices(), notices);
      if (modeRefusal.isPresent()) {
        return modeRefusal.get();
      }
    }
    if (body.kind() == Kind.CONFLICT && !refersToNoticesOfTwoParties(body.notices(), notices)) {
      return Refusals.CONFLICT_NEEDS_TWO.refuse();
    }
    LineMessage message =
        new LineMessage(
            ordered.id(),
            ordered.party(),
            body,
            ordered.lane(),
            ordered.mode(),
            ordered.signedAtUs(),
            ordered.index(),
            addressees.posts(),
            List.of());
    List<Effect> effects = new ArrayList<>();
    effects.add(new MessageArrived(message));
    effects.addAll(effectsOfEarlyReplies(message, ordered));
    return new Ruling.Granted(effects);
  }

  private static Sentence describeAddress(Address address) {
    return address
        .post()
        .map(post -> Sentence.of("refused.other-post", post, address.party()))
        .orElse(Sentence.of("refused.other-party", address.party()));
  }

  /**
   * Returns a refusal if a routine message refers to a notice whose mode (live, exercise or test)
   * differs from its own.
   */
  private static Optional<Ruling.Refused> checkReferencedNoticeModes(
      OrderedStatement ordered, List<NoticeRef> referencedNotices, Notices notices) {
    return referencedNotices.stream()
        .flatMap(each ->
            notices
                .findDeclaredMode(each.entity())
                .flatMap(ordered::checkModeIfRulesRequire)
                .stream())
        .findFirst();
  }

  private static boolean refersToNoticesOfTwoParties(
      List<NoticeRef> referencedNotices, Notices notices) {
    if (referencedNotices.size() != 2) {
      return false;
    }
    Optional<String> first = notices.findOwningParty(referencedNotices.getFirst());
    Optional<String> second = notices.findOwningParty(referencedNotices.getLast());
    return first.isPresent() && second.isPresent() && !first.equals(second);
  }

  /**
   * Returns the effects of the replies that were recorded before the given, newly recorded message.
   * Replies from parties to which the message is not addressed are ignored.
   */
  private List<Effect> effectsOfEarlyReplies(LineMessage arrived, OrderedStatement ordered) {
    boolean separatesModes = ordered.rules().has(Correction.MODES_APART);
    List<Effect> effects = new ArrayList<>();
    LineMessage message = arrived;
    for (EarlyReply each : earlyReplies.repliesTo(arrived.id())) {
      if (isReplyFromAddressee(message, each.party(), each.reply())
          && (!separatesModes || each.mode() == message.mode())) {
        Optional<Delivery> changed =
            message
                .deliveryTo(each.party())
                .withReply(each.reply(), each.statement(), each.timeUs(), each.mode());
        if (changed.isPresent()) {
          message = message.withDelivery(changed.get());
          effects.addAll(deliveryEffects(message, changed.get(), each.reply(), each.timeUs()));
        }
      }
    }
    return effects;
  }

  private Ruling decideReply(
      OrderedStatement ordered, MessageBody.Reply reply, Terms terms, Notices notices) {
    LineMessage message = messages.get(reply.message());
    if (message == null) {
      return decideReplyToUnknownMessage(ordered, reply, terms);
    }
    if (ordered.lane() != message.lane()) {
      return Refusals.WRONG_LANE.refuse(
          Sentence.of("refused.reply"),
          Sentence.of(
              message.lane() == Lane.URGENT ? "refused.lane-urgent" : "refused.lane-routine"));
    }
    Optional<Ruling.Refused> modeRefusal = ordered.checkModeIfRulesRequire(message.mode());
    if (modeRefusal.isPresent()) {
      return modeRefusal.get();
    }
    if (!isReplyFromAddressee(message, ordered.party(), reply)) {
      String post = replyingPost(reply);
      return Refusals.NOT_ADDRESSED.refuse(
          post == null ? ordered.party() : Sentence.of("refused.post-of", post, ordered.party()));
    }
    if (reply instanceof MessageBody.Answer answer
        && ordered.lane() == Lane.ROUTINE
        && answer.notice().isPresent()
        && !notices.findOwningParty(answer.notice().get()).equals(Optional.of(ordered.party()))) {
      return Refusals.NOTICE_UNKNOWN.refuse(
          Sentence.of("refused.own-notice", answer.notice().get().entity()));
    }
    return message
        .deliveryTo(ordered.party())
        .withReply(reply, ordered.id(), ordered.signedAtUs(), ordered.mode())
        .<Ruling>map(changed ->
            new Ruling.Granted(deliveryEffects(message, changed, reply, ordered.signedAtUs())))
        .orElseGet(Refusals.ALREADY_SAID::refuse);
  }

  private Ruling decideReplyToUnknownMessage(
      OrderedStatement ordered, MessageBody.Reply reply, Terms terms) {
    String post = replyingPost(reply);
    boolean evictsOldest = ordered.rules().has(Correction.EARLY_REPLIES);
    if (post != null && !terms.hasPost(ordered.party(), post)) {
      return Refusals.MESSAGE_UNKNOWN.refuse();
    }
    if (ordered.lane() == Lane.ROUTINE) {
      // The message may have been evicted from memory by newer ones. From rules version 2, the
      // reply is therefore accepted, but has no effect.
      return evictsOldest ? Ruling.grant() : Refusals.MESSAGE_UNKNOWN.refuse();
    }
    return evictsOldest || !earlyReplies.isReplyQuotaExhausted(ordered.party())
        ? Ruling.grant(
            new RepliedEarly(
                new EarlyReply(
                    ordered.party(), reply, ordered.id(), ordered.signedAtUs(), ordered.mode())))
        : Refusals.MESSAGE_UNKNOWN.refuse();
  }

  private static boolean isReplyFromAddressee(
      LineMessage message, String party, MessageBody.Reply reply) {
    String post = replyingPost(reply);
    return post == null ? message.isAddressedTo(party) : message.isAddressedTo(party, post);
  }

  private static @Nullable String replyingPost(MessageBody.Reply reply) {
    return switch (reply) {
      case MessageBody.Delivered _, MessageBody.Answer _ -> null;
      case MessageBody.Displayed displayed -> displayed.post();
      case MessageBody.Accepted accepted -> accepted.post();
    };
  }

  private static List<Effect> deliveryEffects(
      LineMessage message, Delivery delivery, MessageBody.Reply reply, long timeUs) {
    DeliveryChanged changed = new DeliveryChanged(message.id(), delivery);
    return message.kind() == Kind.LINE_CHECK && reply instanceof MessageBody.Answer
        ? List.of(changed, new LineProven(delivery.party(), message.id(), timeUs))
        : List.of(changed);
  }

  /** Updates the messages and their replies according to the given effect. */
  public void applyEffect(MessageEffect effect) {
    switch (effect) {
      case MessageArrived(LineMessage message) -> {
        messages.put(message.id(), message);
        earlyReplies.removeRepliesTo(message.id());
        evictedStops.onMessageRecorded(message);
        arrangements.onMessageRecorded(message);
        retain(message);
      }
      case DeliveryChanged(StatementId id, Delivery delivery) -> {
        LineMessage before = messages.get(id);
        if (before != null) {
          messages.put(id, before.withDelivery(delivery));
          retainAnswer(before, delivery);
        }
      }
      case RepliedEarly(EarlyReply reply) -> {
        earlyReplies.add(reply);
        evictedStops.onReply(reply);
      }
      case LineProven(String party, StatementId check, long timeUs) ->
          message(check)
              .filter(message -> isAnsweredAt(message, party, timeUs))
              .ifPresent(message ->
                  answeredLineChecks
                      .computeIfAbsent(message.mode(), _ -> new TreeMap<>())
                      .put(party, new AnsweredLineCheck(check, timeUs)));
    }
  }

  /**
   * Returns whether the party has given an answer to the message that was signed at exactly the
   * given time. Only answers in the message's own mode count, so that an answer in an exercise
   * cannot confirm a live line check.
   */
  private static boolean isAnsweredAt(LineMessage message, String party, long timeUs) {
    return message.deliveryTo(party).filterByMode(message.mode()).answers().stream()
        .anyMatch(each -> each.timeUs() == timeUs);
  }

  private void retain(LineMessage message) {
    retainedMessageIds
        .addAndEvictOldest(message.party(), message.id(), estimateHeapBytes(message))
        .forEach(this::evictMessage);
    Optional<StatementId> translatedMessageId =
        translatedMessageId(message)
            .filter(originalId ->
                message(originalId).filter(each -> each.mode() == message.mode()).isPresent());
    if (translatedMessageId.isPresent()) {
      List<StatementId> translationIds =
          translationIdsByMessage.computeIfAbsent(
              translatedMessageId.get(), _ -> new ArrayList<>());
      translationIds.add(message.id());
      List<StatementId> sendersTranslationIds =
          translationsOf(translatedMessageId.get()).stream()
              .filter(each -> each.party().equals(message.party()))
              .map(LineMessage::id)
              .toList();
      if (sendersTranslationIds.size() > TRANSLATIONS_PER_PARTY_MAX) {
        translationIds.remove(sendersTranslationIds.getFirst());
      }
    }
  }

  private static long estimateHeapBytes(LineMessage message) {
    long addressedPartyCount = message.addressed().stream().map(Address::party).distinct().count();
    return HeapBytes.ofStatement(message.body().content())
        + (long) HEAP_BYTES_PER_ADDRESS * message.addressed().size()
        + RECEIPTS_HEAP_BYTES_PER_PARTY * addressedPartyCount;
  }

  /**
   * Counts a party's newest answer against its memory limit. If the limit is exceeded, discards the
   * text of the party's oldest answers.
   */
  private void retainAnswer(LineMessage messageBeforeAnswer, Delivery updated) {
    boolean isNew =
        updated.answers().size() > messageBeforeAnswer.deliveryTo(updated.party()).answers().size();
    if (isNew && agreement.rules().has(Correction.MEMORY)) {
      Delivery.Answered newAnswer = updated.answers().getLast();
      long bytes = HeapBytes.STATEMENT_OVERHEAD_BYTES + HeapBytes.ofText(newAnswer.text());
      for (AnswerKey evictedAnswer :
          retainedAnswers.addAndEvictOldest(
              updated.party(),
              new AnswerKey(messageBeforeAnswer.id(), newAnswer.statement()),
              bytes)) {
        messages.computeIfPresent(
            evictedAnswer.message(),
            (_, message) ->
                message.withDelivery(
                    message
                        .deliveryTo(updated.party())
                        .withAnswerCompacted(evictedAnswer.answer())));
      }
    }
  }

  private void evictMessage(StatementId id) {
    arrangements.beforeEviction(id, MessageRules::estimateHeapBytes);
    LineMessage message = messages.remove(id);
    translationIdsByMessage.remove(id);
    if (message != null) {
      evictedStops.onMessageEvicted(message, this);
      translatedMessageId(message)
          .ifPresent(originalId ->
              translationIdsByMessage.getOrDefault(originalId, new ArrayList<>()).remove(id));
    }
  }

  private static Optional<StatementId> translatedMessageId(LineMessage message) {
    return message.body().again().orElse(null)
            instanceof MessageBody.Again.Translation(var originalId)
        ? Optional.of(originalId)
        : Optional.empty();
  }

  @Override
  public List<LineMessage> translationsOf(StatementId originalId) {
    return translationIdsByMessage.getOrDefault(originalId, List.of()).stream()
        .flatMap(id -> message(id).stream())
        .toList();
  }

  @Override
  public Optional<LineMessage> message(StatementId id) {
    return Optional.ofNullable(messages.get(id));
  }

  @Override
  public List<LineMessage> retainedMessages() {
    return List.copyOf(messages.values());
  }

  @Override
  public EvictedStops evictedStops() {
    return evictedStops;
  }

  @Override
  public ArrangementLog arrangements() {
    return arrangements;
  }

  @Override
  public List<LineMessage> latestMessages(int limit) {
    return messages.sequencedValues().reversed().stream().limit(limit).toList();
  }

  @Override
  public Optional<AnsweredLineCheck> latestAnsweredLineCheck(String party, Mode mode) {
    return Optional.ofNullable(answeredLineChecks.getOrDefault(mode, Map.of()).get(party));
  }
}
