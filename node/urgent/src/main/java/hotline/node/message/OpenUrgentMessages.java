package hotline.node.message;

import hotline.airspace.TimeInterval;
import hotline.api.alarm.WarningKind;
import hotline.api.query.NodeQueries;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.OpenItems;
import hotline.api.view.OpenItems.FloodStage;
import hotline.api.view.Views;
import hotline.line.body.Kind;
import hotline.line.message.LiftText;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.node.base.CheckLimits;
import hotline.node.base.Micros;
import hotline.node.facts.Confirmations;
import hotline.node.facts.LineMembers;
import hotline.node.facts.RecordFacts;
import hotline.node.ledger.LedgerMessage;
import hotline.node.ledger.MessageLedger;
import hotline.node.ledger.OpenGroup;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The urgent messages that need attention, from which every alarm, card and page is made. One
 * instance lives as long as the node, and none of its methods waits for a file or for the record.
 *
 * <p>Each query returns an immutable list, which combines three sources in memory: the urgent lane,
 * the ledger's summary, and the {@link RecordFacts} that the record has last pushed. The first two
 * are loaded before the record is opened. All three are bounded for each party, and a flood becomes
 * one row with a count. A STOP is listed unless one of them shows that it was lifted.
 *
 * <p>This class is thread-safe.
 */
public final class OpenUrgentMessages implements NodeQueries.AlarmQueries {
  /**
   * How long this node shows a warning that another party has not acknowledged an alarm. After this
   * time, the party is assumed to have been telephoned or to be absent.
   */
  private static final long UNACKNOWLEDGED_WARNING_DURATION_US = 3_600_000_000L;

  public final KnownKeepOutLabels labels = new KnownKeepOutLabels();
  private final MemoryArchive archive;
  private final MessageSources sources;
  private final MessageFinder messageFinder;
  public final StandingStops standingStops;
  private final MessageViewBuilder builder;
  private final CheckLimits limits;

  public OpenUrgentMessages(
      String party,
      Mode mode,
      InstantSource clock,
      Supplier<LineMembers> keyring,
      Supplier<RecordFacts> facts,
      UrgentLane lane,
      MessageLedger ledger,
      CheckLimits limits) {
    this.limits = limits;
    archive = new MemoryArchive(facts, ledger);
    sources = new MessageSources(party, mode, clock, keyring, facts, lane, ledger, archive, null);
    messageFinder = new MessageFinder(sources);
    standingStops = new StandingStops(messageFinder);
    builder = new MessageViewBuilder(sources, labels);
  }

  /** Supplies two further facts about delivery, which are also held in memory. */
  public void onRecordOpened(Confirmations confirmations, OfflineArrivals offlineTransfers) {
    archive.onRecordOpened(confirmations, offlineTransfers);
  }

  /** Finds a message of either lane, open or not, unless it is only on disk. */
  public Optional<MessageStatus> find(StatementId id) {
    return messageFinder.find(id);
  }

  public List<MessagingViews.Message> toViews(List<MessageStatus> messages) {
    return builder.toViews(messages);
  }

  @Override
  public Optional<MessagingViews.Message> message(String id) {
    return StatementText.parseId(id)
        .flatMap(this::find)
        .map(each -> toViews(List.of(each)).getFirst());
  }

  /** Returns only urgent messages, because accounts that await confirmation see this list. */
  @Override
  public List<MessagingViews.Message> messages(int limit) {
    return toViews(
        messageFinder
            .findMessages(each -> each.lane() == Lane.URGENT, _ -> true)
            .limit(limit)
            .toList());
  }

  @Override
  public List<MessagingViews.Message> alarms() {
    return toViews(findActiveAlarms());
  }

  @Override
  public List<MessagingViews.Message> openMessages() {
    return groups().toMessages();
  }

  @Override
  public OpenItems openItems() {
    return groups().toItems();
  }

  /** Returns those messages of a flood that are in memory. */
  @Override
  public List<MessagingViews.Message> floodMessages(String flood, long offset, int limit) {
    return toViews(groups().membersOf(flood).stream().skip(offset).limit(limit).toList());
  }

  public MessageGroups groups() {
    Set<StatementId> lifted = messageFinder.liftTimesByStop().keySet();
    return new MessageGroups(sources, builder, Lane.URGENT, findActiveAlarms(), lifted);
  }

  /**
   * Returns the keep-outs of the node's mode that this party has sent or received, and that are
   * neither lifted nor replaced, oldest first.
   */
  public Recalled<MessageStatus> keepOutsInEffect() {
    OpenMessages open = new OpenMessages(sources, messageFinder, Set.of());
    return new Recalled<>(
        standingStops.currentKeepOuts().stream().filter(open::isOpen).toList(),
        sendersOfPartialGroups(group -> OpenGroup.isOfKeepOuts(group.key())));
  }

  /**
   * Returns each open STOP and DISTRESS, and each WARNING that was signed in a period, whether it
   * is open or not. Only the sender's own alarms can displace one of them from memory.
   *
   * @param isWanted selects the messages by their ids, before they are described
   */
  public Recalled<MessagingViews.Message> dangers(TimeInterval recent, Predicate<String> isWanted) {
    // The state of the line drops a party's oldest messages of any kind, but the lane does not.
    List<Statement> alarms =
        Stream.concat(
                sources.lane().ownStatements().stream().filter(each -> isRecentAlarm(each, recent)),
                sources.lane().findReceived(each -> isRecentAlarm(each, recent)).stream()
                    .map(UrgentLane.ArrivedStatement::statement))
            .toList();
    Map<StatementId, MessageStatus> found = new LinkedHashMap<>();
    Stream.of(
            alarms.stream().flatMap(each -> find(each.id()).stream()),
            messageFinder.findMessages(
                each -> each.kind() == Kind.WARNING && isWithin(each.saidUs(), recent), _ -> false),
            messageFinder
                .sampleMessagesFromLedger()
                .filter(each -> each.body().kind() == Kind.WARNING)
                .map(messageFinder::statusFromLedger))
        .flatMap(each -> each)
        .filter(each -> each.body().kind() == Kind.WARNING && isWithin(each.signedAtUs(), recent))
        .forEach(each -> found.putIfAbsent(each.id(), each));
    groups().stream()
        .filter(each -> LiftText.staysInEffectUntilLifted(each.body().kind()))
        .forEach(each -> found.put(each.id(), each));
    SortedSet<String> flooding = sendersOfPartialGroups(OpenUrgentMessages::isOfPlainAlarms);
    alarms.stream()
        .collect(Collectors.groupingBy(it -> it.header().chain().party(), Collectors.counting()))
        .forEach((party, count) -> {
          if (count > limits.messages()) {
            flooding.add(party);
          }
        });
    return new Recalled<>(
        toViews(found.values().stream().filter(it -> isWanted.test(it.id().toString())).toList()),
        flooding);
  }

  /** A keep-out does not count, because the lane has a separate budget for keep-outs. */
  private static boolean isRecentAlarm(Statement statement, TimeInterval recent) {
    return isWithin(statement.header().timeUs(), recent) && UrgentLane.isPlainAlarm(statement);
  }

  private static boolean isWithin(long timeUs, TimeInterval period) {
    return period.startUs() < timeUs && timeUs < period.endUs();
  }

  private static boolean isOfPlainAlarms(OpenGroup group) {
    return UrgentLane.isPlainAlarm(group.samples().getFirst().statement());
  }

  /** Returns the senders of the selected groups of which the ledger's summary holds only a part. */
  private SortedSet<String> sendersOfPartialGroups(Predicate<OpenGroup> isSelected) {
    return sources.ledgerSummary().groups().stream()
        .filter(group -> !group.isWhollySampled() && isSelected.test(group))
        .map(group -> group.samples().getFirst().statement().header())
        .filter(header -> header.mode() == sources.mode())
        .map(header -> header.chain().party())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Returns the number of alarms that await an officer's acknowledgement, including those of a
   * flood that are not in memory.
   */
  public int countUnacknowledgedAlarms() {
    List<MessageStatus> sounding =
        findActiveAlarms().stream()
            .filter(each ->
                builder.alarmState(each, builder.hasArrivedLate(each)) == MessageAlarm.UNACCEPTED)
            .toList();
    long count = sounding.size();
    for (OpenGroup group : sources.ledgerSummary().groups()) {
      if (group.stage() == FloodStage.UNACKNOWLEDGED && group.count() > group.samples().size()) {
        MessageStatus sample = messageFinder.statusFromLedger(group.samples().getLast());
        if (builder.isInCurrentMode(sample)
            && !sample.party().equals(sources.party())
            && MessageKind.of(sample.body().kind().displayName()).raisesAlarm()) {
          long listed = sounding.stream().filter(each -> isSimilar(each, sample)).count();
          count += Math.max(0, group.count() - listed);
        }
      }
    }
    return Math.toIntExact(count);
  }

  private static boolean isSimilar(MessageStatus one, MessageStatus other) {
    return one.party().equals(other.party())
        && one.body().kind() == other.body().kind()
        && StandingStops.keepOutOf(one).isPresent() == StandingStops.keepOutOf(other).isPresent();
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
            ? sources.lane().openAlarms().outgoingOpenAlarms().stream()
            : sources.lane().openAlarms().incomingOpenAlarms().stream()
                .map(UrgentLane.ArrivedStatement::statement);
    Stream<Statement> evicted =
        messageFinder
            .sampleMessagesFromLedger()
            .filter(each -> MessageKind.of(each.body().kind().displayName()).raisesAlarm())
            .map(LedgerMessage::statement)
            .filter(each -> each.header().chain().party().equals(sources.party()) == sentByOwnParty)
            .filter(each -> sources.findInLane(each.id()).isEmpty());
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
        sources.lane().openAlarms().markClosed(message.id());
      } else if (message != null
          && builder.alarmState(message, builder.hasArrivedLate(message)) != MessageAlarm.NONE) {
        all.add(message);
      }
    }
    if (!MessageViewBuilder.stopIdsAmong(all).isEmpty()) {
      Set<StatementId> lifted = messageFinder.liftTimesOf(openIds).keySet();
      lifted.forEach(sources.lane().openAlarms()::markClosed);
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
    Optional<MessageStatus.PartyProgress> own = message.progressOf(sources.party());
    return !builder.isInCurrentMode(message)
        || !MessageViewBuilder.isOfAlarmingKind(message)
        || own.flatMap(MessageStatus.PartyProgress::finalAnswer).isPresent()
        || (own.filter(MessageStatus.PartyProgress::isAcknowledged).isPresent()
            && (messageFinder.findMessageLiftedBy(message).isPresent()
                || sources.keyring().hasLeft(message.party())))
        || (own.isEmpty() && message.index() != null && !mayApplyOnceOwnPartyJoins(message));
  }

  private boolean mayApplyOnceOwnPartyJoins(MessageStatus message) {
    return !sources.parties().contains(sources.party())
        && LiftText.staysInEffectUntilLifted(message.body().kind());
  }

  /**
   * Returns a warning for each of this party's alarms that another party has not acknowledged
   * within the time set in the terms. That party's post is presumably unattended, so it must be
   * called by voice.
   */
  public List<Views.Trouble> unacknowledgedAlarmWarnings() {
    long acknowledgementTimeoutUs =
        sources.terms().map(Terms::times).orElse(TermsDefaults.TIMES).acceptByUs();
    long nowUs = Micros.fromInstant(sources.clock().instant());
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
              .filter(sources.keyring()::isParty)
              .toList();
      if (unacknowledgedParties.isEmpty()
          || lifted.contains(each)
          || replaced.contains(each)
          || !builder.isInCurrentMode(message)
          || !MessageViewBuilder.isAlarm(message)
          || message.signedAtUs() + UNACKNOWLEDGED_WARNING_DURATION_US < nowUs) {
        sources.lane().openAlarms().markClosed(each);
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
}
