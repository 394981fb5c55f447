package hotline.node.message;

import hotline.line.body.Address;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.Addressees;
import hotline.line.message.LiftText;
import hotline.line.message.LineMessage;
import hotline.line.message.MessageMeaning;
import hotline.node.base.Micros;
import hotline.node.facts.RecordedMessages;
import hotline.node.ledger.LedgerMessage;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds messages in the record, the urgent lane and the ledger, and merges duplicates. */
public final class MessageFinder {
  private static final Comparator<MessageStatus> NEWEST_FIRST =
      Comparator.comparingLong(MessageStatus::signedAtUs)
          .reversed()
          .thenComparing(MessageStatus::id);

  private final MessageSources sources;

  public MessageFinder(MessageSources sources) {
    this.sources = sources;
  }

  /** Returns the latest messages, newest first. */
  public List<MessageStatus> latestMessages(int limit) {
    Map<StatementId, MessageStatus> all = new HashMap<>();
    sources
        .archive()
        .directQuestions()
        .flatMap(each -> statusOfUnrecorded(each).stream())
        .forEach(each -> all.put(each.id(), each));
    mergeRecordedAndUrgentMessages(
            recorded -> recorded.stream().toList().reversed().stream().limit(limit),
            _ -> true,
            statusConverterAddingJoinedParties())
        .forEach(each -> all.put(each.id(), each));
    return all.values().stream().sorted(NEWEST_FIRST).limit(limit).toList();
  }

  /**
   * Returns the recorded messages that satisfy {@code filter}, together with all urgent messages
   * that are not recorded yet, newest first. The test should be fast, because it is applied to
   * every recorded message in memory.
   */
  public Stream<MessageStatus> findMatchingOrUnrecordedMessages(Predicate<LineMessage> filter) {
    return findMessages(filter, _ -> true);
  }

  /** Returns the urgent messages that are not recorded yet, newest first. */
  public Stream<MessageStatus> findUnrecordedMessages() {
    return mergeRecordedAndUrgentMessages(_ -> Stream.empty(), _ -> true, this::statusFromRecord);
  }

  /** Returns the recorded and the unrecorded messages that satisfy their filter, newest first. */
  Stream<MessageStatus> findMessages(
      Predicate<LineMessage> filter, Predicate<Statement> unrecordedFilter) {
    return mergeRecordedAndUrgentMessages(
        matching(filter), unrecordedFilter, statusConverterAddingJoinedParties());
  }

  private static Function<RecordedMessages, Stream<LineMessage>> matching(
      Predicate<LineMessage> filter) {
    return recorded -> recorded.stream().filter(filter);
  }

  private Stream<MessageStatus> mergeRecordedAndUrgentMessages(
      Function<RecordedMessages, Stream<LineMessage>> selection,
      Predicate<Statement> unrecordedFilter,
      Function<LineMessage, MessageStatus> statusConverter) {
    // Read the urgent lane before the record, so that a message that is recorded between the two
    // reads is not missed.
    Map<StatementId, MessageStatus> all = new HashMap<>();
    sources
        .unrecordedUrgentMessages(unrecordedFilter)
        .forEach(
            each -> statusOfUnrecorded(each).ifPresent(message -> all.put(message.id(), message)));
    selection
        .apply(sources.facts().messages())
        .forEach(each -> all.put(each.id(), statusConverter.apply(each)));
    return all.values().stream().sorted(NEWEST_FIRST);
  }

  private MessageStatus statusFromRecord(LineMessage message) {
    return MessageStatus.ofRecorded(message, sources.urgentRepliesTo(message.id()));
  }

  /**
   * Returns a function that converts a recorded message to its status, for use within one query. If
   * a STOP or DISTRESS is addressed to everyone, the function adds as addressees the parties that
   * joined while it was in effect. The rules track only the parties that existed when the message
   * was recorded, so the replies of newer parties are taken from the urgent lane.
   */
  private Function<LineMessage, MessageStatus> statusConverterAddingJoinedParties() {
    List<String> parties = sources.parties();
    return new Function<>() {
      private @Nullable Map<StatementId, Lifting> liftingsByStop;

      @Override
      public MessageStatus apply(LineMessage message) {
        MessageStatus status = statusFromRecord(message);
        if (!LiftText.staysInEffectUntilLifted(message.kind()) || !message.isForEveryone()) {
          return status;
        }
        List<String> others =
            parties.stream().filter(each -> !each.equals(message.party())).toList();
        if (status.addressed().containsAll(others)) {
          return status;
        }
        if (liftingsByStop == null) {
          liftingsByStop = findFirstLiftingsByStop(_ -> true);
        }
        Lifting end = liftingsByStop.get(message.id());
        return status.withAddedAddressees(
            end == null ? others : end.addressed(), sources.urgentRepliesTo(message.id()));
      }
    };
  }

  /**
   * The signing time and addressees of the first message that lifted a STOP or DISTRESS. The list
   * of addressees is empty if that message is no longer in memory.
   */
  private record Lifting(long signedUs, List<String> addressed) {
    static Lifting of(MessageStatus message) {
      return new Lifting(message.signedAtUs(), message.addressed());
    }

    Lifting orEarlier(Lifting other) {
      return other.signedUs < signedUs ? other : this;
    }
  }

  /**
   * The recorded messages that claim to lift another. They are judged once for each state of the
   * record, because a long-lived line retains many, and every read of the to-do list needs them.
   *
   * @param byStop the first valid lifting of each recorded STOP or DISTRESS
   * @param unproved the claims that the recorded messages alone do not prove
   */
  private record RecordedLiftings(Map<StatementId, Lifting> byStop, List<LineMessage> unproved) {
    static RecordedLiftings of(RecordedMessages recorded) {
      return recorded.derive(RecordedLiftings.class, RecordedLiftings::judge);
    }

    private static RecordedLiftings judge(RecordedMessages recorded) {
      var result = new RecordedLiftings(new HashMap<>(), new ArrayList<>());
      for (LineMessage each : recorded.stream().filter(it -> it.kind() == Kind.WARNING).toList()) {
        each.meaning()
            .liftedMessageId()
            .ifPresent(stopId -> {
              MessageStatus lifting = MessageStatus.ofRecorded(each, List.of());
              if (recorded
                  .find(stopId)
                  .filter(stop -> mayLift(lifting, MessageStatus.ofRecorded(stop, List.of())))
                  .isPresent()) {
                result.byStop.merge(stopId, Lifting.of(lifting), Lifting::orEarlier);
              } else {
                result.unproved.add(each);
              }
            });
      }
      return result;
    }
  }

  /** Returns the messages that the record alone shows to be lifted. Others may be lifted too. */
  Set<StatementId> liftedInRecord() {
    return Collections.unmodifiableSet(
        RecordedLiftings.of(sources.facts().messages()).byStop().keySet());
  }

  /** Returns the time at which each STOP or DISTRESS was first lifted. */
  Map<StatementId, Instant> liftTimesByStop() {
    return liftTimes(_ -> true);
  }

  /**
   * Returns the times at which some messages were first lifted. This is faster than {@link
   * #liftTimesByStop()}, because it does not verify the liftings of all other messages.
   */
  Map<StatementId, Instant> liftTimesOf(Set<StatementId> stops) {
    return stops.isEmpty() ? Map.of() : liftTimes(stops::contains);
  }

  private Map<StatementId, Instant> liftTimes(Predicate<StatementId> isWanted) {
    Map<StatementId, Instant> times = new HashMap<>();
    findFirstLiftingsByStop(isWanted)
        .forEach((stop, lifting) -> times.put(stop, Micros.toInstant(lifting.signedUs())));
    return times;
  }

  private Map<StatementId, Lifting> findFirstLiftingsByStop(Predicate<StatementId> isWanted) {
    List<MessageStatus> liftings =
        mergeRecordedAndUrgentMessages(
                recorded ->
                    RecordedLiftings.of(recorded).unproved().stream()
                        .filter(
                            each -> each.meaning().liftedMessageId().filter(isWanted).isPresent()),
                each -> claimedLiftedMessageId(each).filter(isWanted).isPresent(),
                this::statusFromRecord)
            .toList();
    // The ledger's verdict stands for a lifting that has left memory. One that is still there is
    // judged afresh, with the keys that are valid now.
    Map<StatementId, Lifting> liftingsByStop = new HashMap<>();
    sources
        .ledgerSummary()
        .liftTimesUs()
        .forEach((stop, liftedUs) -> liftingsByStop.put(stop, new Lifting(liftedUs, List.of())));
    liftings.stream()
        .filter(each -> each.index() == null)
        .flatMap(each -> findMessageOfSameSenderNamedBy(each).stream())
        .forEach(stop -> liftingsByStop.remove(stop.id()));
    Map<StatementId, Lifting> judged =
        new HashMap<>(RecordedLiftings.of(sources.facts().messages()).byStop());
    for (MessageStatus each : liftings) {
      findMessageLiftedBy(each)
          .ifPresent(stop -> judged.merge(stop, Lifting.of(each), Lifting::orEarlier));
    }
    liftingsByStop.putAll(judged);
    // These are read last, so that a lifting that is evicted during this method is not missed.
    sources
        .facts()
        .messages()
        .evictedLiftTimesUs()
        .forEach((stop, signedUs) -> liftingsByStop.put(stop, new Lifting(signedUs, List.of())));
    liftingsByStop.keySet().removeIf(isWanted.negate());
    return liftingsByStop;
  }

  private static Optional<StatementId> claimedLiftedMessageId(Statement statement) {
    return statement.header().kind() == Kind.WARNING.code()
            && UrgentLane.decodeUrgentBody(statement).orElse(null)
                instanceof MessageBody.Message body
        ? MessageMeaning.of(body).liftedMessageId()
        : Optional.empty();
  }

  /**
   * Returns the ID of the STOP or DISTRESS that the given message lifts, if any. The two messages
   * must have the same sender and mode. The lifting message must also have a verified signature,
   * and be addressed to every addressee of the original.
   */
  public Optional<StatementId> findMessageLiftedBy(MessageStatus liftingMessage) {
    return findMessageOfSameSenderNamedBy(liftingMessage)
        .filter(stop -> mayLift(liftingMessage, stop) && isSignatureVerified(liftingMessage))
        .map(MessageStatus::id);
  }

  private Optional<MessageStatus> findMessageOfSameSenderNamedBy(MessageStatus lifting) {
    return MessageMeaning.of(lifting.body())
        .liftedMessageId()
        .flatMap(stop -> find(stop, this::statusFromRecord))
        .filter(stop -> hasSameSender(lifting, stop));
  }

  private static boolean mayLift(MessageStatus lifting, MessageStatus stop) {
    return hasSameSender(lifting, stop)
        && LiftText.staysInEffectUntilLifted(stop.body().kind())
        && reachesAllAddressees(lifting, stop);
  }

  static boolean hasSameSender(MessageStatus one, MessageStatus other) {
    return one.party().equals(other.party()) && one.mode() == other.mode();
  }

  /**
   * Returns whether the message that lifts a STOP is addressed to every addressee of that STOP. If
   * it were not, the STOP would disappear from the screens of a party that was never told it had
   * been lifted.
   */
  private static boolean reachesAllAddressees(MessageStatus liftingMessage, MessageStatus stop) {
    return liftingMessage.body().to().equals(stop.body().to())
        || liftingMessage.addressed().containsAll(stop.addressed());
  }

  private Optional<MessageStatus> statusOfUnrecorded(Statement statement) {
    // For a routine question, include only this party's answers, because another party's answer
    // must not close the question until it is recorded.
    List<UrgentLane.ReceivedReply> replies =
        statement.header().chain().lane() == Lane.URGENT
            ? sources.urgentRepliesTo(statement.id())
            : sources.archive().ownAnswersToDirectQuestion(statement.id());
    return Body.of(statement, MessageBody.Message.class)
        .map(message ->
            MessageStatus.ofUnrecorded(
                statement,
                message,
                resolveAddressees(statement.header().chain(), message.to()),
                replies));
  }

  /**
   * Determines the addressees of a message in the same way as the rules will when it is recorded.
   * Uses the terms that are in force at the instant that the view shows, which may be in the past.
   */
  private Addressees resolveAddressees(Chain senderChain, List<Address> addresses) {
    return sources
        .terms()
        .map(terms ->
            Addressees.of(
                senderChain.party(),
                addresses,
                senderChain.lane(),
                Addressees.postsByParty(terms.parties())))
        .orElseGet(() ->
            sources
                .keyring()
                .resolveAddressees(senderChain.party(), addresses, senderChain.lane()));
  }

  /** Finds a message in the record, the urgent lane or the ledger. */
  public Optional<MessageStatus> find(StatementId id) {
    return find(id, statusConverterAddingJoinedParties());
  }

  private Optional<MessageStatus> find(
      StatementId id, Function<LineMessage, MessageStatus> statusConverter) {
    return findRecorded(id)
        .map(statusConverter)
        .or(() -> sources.ledgerSummary().find(id).map(this::statusFromLedger))
        .or(() -> findUnrecorded(id).flatMap(this::statusOfUnrecorded))
        // A direct question is no longer found once it is recorded, which may have just happened.
        .or(() -> findRecorded(id).map(statusConverter))
        .or(() -> sources.archive().findInLedger(id).map(this::statusFromLedger));
  }

  private Optional<LineMessage> findRecorded(StatementId id) {
    return sources.facts().messages().find(id);
  }

  private Optional<Statement> findUnrecorded(StatementId id) {
    return sources.findInLane(id).or(() -> sources.archive().findDirectQuestion(id));
  }

  /**
   * Looks up in the ledger when a STOP or DISTRESS was lifted. Returns null if the message has not
   * been lifted, or is still in memory and so needs no lookup.
   */
  @Nullable Instant liftTimeFromLedger(MessageStatus stop) {
    if (!LiftText.staysInEffectUntilLifted(stop.body().kind())
        || (stop.index() == null && sources.findInLane(stop.id()).isPresent())
        || sources.ledgerSummary().find(stop.id()).isPresent()
        || findRecorded(stop.id()).isPresent()) {
      return null;
    }
    return sources
        .archive()
        .findInLedger(stop.id())
        .map(LedgerMessage::liftedUs)
        .map(Micros::toInstant)
        .orElse(null);
  }

  /** Returns the open messages that the ledger's summary holds as samples of each message group. */
  Stream<LedgerMessage> sampleMessagesFromLedger() {
    return sources.ledgerSummary().groups().stream().flatMap(group -> group.samples().stream());
  }

  /**
   * Returns the status of a message that is stored in the ledger, updated with what the state of
   * the line and the urgent lane know about it.
   */
  public MessageStatus statusFromLedger(LedgerMessage stored) {
    Statement statement = stored.statement();
    StatementId id = statement.id();
    Optional<LineMessage> recorded = findRecorded(id);
    if (recorded.isPresent()) {
      return statusConverterAddingJoinedParties()
          .apply(recorded.get())
          .withReplies(stored.replies());
    }
    // The entry that the ledger refers to may have been rolled back. If the urgent lane still has
    // the message, check the record itself.
    boolean unrecorded =
        stored.entry() == null
            || (sources.findInLane(id).isPresent() && !sources.archive().isRecorded(id));
    Header header = statement.header();
    MessageBody.Message body = stored.body();
    boolean includesJoinedParties =
        LiftText.staysInEffectUntilLifted(body.kind())
            && body.to().isEmpty()
            && stored.liftedUs() == null;
    return new MessageStatus(
            id,
            header.chain().party(),
            body,
            header.chain().lane(),
            header.mode(),
            header.timeUs(),
            unrecorded || includesJoinedParties
                ? resolveAddressees(header.chain(), body.to()).parties()
                : stored.addressed(),
            List.of(),
            unrecorded ? null : stored.entry())
        .withReplies(stored.replies())
        .withReplies(sources.urgentRepliesTo(id));
  }

  /**
   * Returns the parties to which a message is addressed. For a recorded message these are the
   * parties that the rules determined; otherwise its addresses are resolved against the current
   * parties.
   */
  public List<String> addressedParties(Statement statement, MessageBody.Message body) {
    return findRecorded(statement.id())
        .map(recorded -> statusFromRecord(recorded).addressed())
        .orElseGet(() -> resolveAddressees(statement.header().chain(), body.to()).parties());
  }

  /**
   * Returns whether a message's signature has been verified. An urgent message that is signed with
   * an unknown key raises an alarm, but remains unverified until this node learns the key.
   */
  boolean isSignatureVerified(MessageStatus message) {
    return message.index() != null
        || message.party().equals(sources.party())
        || findStatementInMemory(message.id())
            .or(() -> sources.archive().findInLedger(message.id()).map(LedgerMessage::statement))
            .filter(statement -> {
              Chain chain = statement.header().chain();
              return sources
                  .keyring()
                  .keyForDirectStatement(chain.party(), chain.node(), statement.keyId())
                  .filter(statement::signedBy)
                  .isPresent();
            })
            .isPresent();
  }

  /** Returns the statement of a message, if it can be had without the record. */
  Optional<Statement> findStatementInMemory(StatementId id) {
    return findUnrecorded(id)
        .or(() -> sources.ledgerSummary().find(id).map(LedgerMessage::statement));
  }
}
