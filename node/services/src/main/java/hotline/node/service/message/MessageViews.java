package hotline.node.service.message;

import hotline.api.query.NodeQueries;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessagingViews;
import hotline.api.view.OpenItems;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.message.ArrangementLog;
import hotline.line.message.LiftText;
import hotline.node.base.DiskThread;
import hotline.node.base.Micros;
import hotline.node.message.KnownKeepOutLabels;
import hotline.node.message.MessageFinder;
import hotline.node.message.MessageGroups;
import hotline.node.message.MessageSources;
import hotline.node.message.MessageStatus;
import hotline.node.message.MessageViewBuilder;
import hotline.node.message.OpenUrgentMessages;
import hotline.node.message.StandingStops;
import hotline.node.message.StatementText;
import hotline.node.service.common.MessageContext;
import hotline.record.statement.Lane;
import hotline.record.statement.StatementId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Answers the queries about messages. The open urgent ones come from {@link OpenUrgentMessages}.
 * Routine messages and the history also need the record and the ledger, and can wait for them.
 */
public final class MessageViews implements NodeQueries.AlarmQueries {
  private static final int LISTED_MESSAGES_MAX = 10_000;

  private final MessageSources sources;
  private final MessageFinder messageFinder;
  private final MessageViewBuilder builder;
  final OpenUrgentMessages urgent;
  private final StandingStops standingStops;
  final KeepOutLabels keepOutLabels;
  final ReadBacks readBacks;

  /**
   * Creates the queries.
   *
   * @param ownVolumeLookup returns the exact volumes of one of this party's notices, against which
   *     read-backs are compared
   */
  public MessageViews(
      MessageContext context,
      OpenUrgentMessages urgent,
      Function<NoticeRef, List<ExactVolume>> ownVolumeLookup) {
    this.urgent = urgent;
    readBacks = new ReadBacks(context, ownVolumeLookup);
    sources = new RecordArchive(context, readBacks).toSources();
    messageFinder = new MessageFinder(sources);
    standingStops = new StandingStops(messageFinder);
    KnownKeepOutLabels labels = sources.past() == null ? urgent.labels : new KnownKeepOutLabels();
    keepOutLabels = new KeepOutLabels(context, standingStops, labels);
    builder = new MessageViewBuilder(sources, labels);
  }

  @Override
  public List<MessagingViews.Message> messages(int limit) {
    return toLabelledViews(messageFinder.latestMessages(Math.clamp(limit, 1, LISTED_MESSAGES_MAX)));
  }

  @Override
  public Optional<MessagingViews.Message> message(String id) {
    return StatementText.parseId(id)
        .flatMap(messageFinder::find)
        .map(each -> toLabelledViews(List.of(each)).getFirst());
  }

  /** Returns the retained STOP and DISTRESS messages that were signed before an instant. */
  public List<MessagingViews.Message> stopsBefore(Instant end) {
    return builder.toViews(
        messageFinder
            .findMatchingOrUnrecordedMessages(it -> LiftText.staysInEffectUntilLifted(it.kind()))
            .filter(it -> LiftText.staysInEffectUntilLifted(it.body().kind()))
            .filter(it -> it.signedAtUs() < Micros.fromInstant(end))
            .toList());
  }

  /** Looks up the labels of keep-outs first, except for those whose alarm is sounding. */
  private List<MessagingViews.Message> toLabelledViews(List<MessageStatus> messages) {
    keepOutLabels.lookUpAmong(
        messages, each -> builder.alarmState(each, false) != MessageAlarm.UNACCEPTED);
    return builder.toViews(messages);
  }

  /** Finds a message. It never waits if the message is an open urgent one. */
  public Optional<MessageStatus> find(StatementId id) {
    return (sources.past() == null ? urgent.find(id) : Optional.<MessageStatus>empty())
        .or(() -> messageFinder.find(id));
  }

  /** Returns what is lifted together with a STOP. It never waits if that STOP is in memory. */
  List<MessageStatus> liftedTogetherWith(MessageStatus stop) {
    return (urgent.find(stop.id()).isPresent() ? urgent.standingStops : standingStops)
        .liftedTogetherWith(stop);
  }

  @Override
  public List<MessagingViews.Message> alarms() {
    return urgent.alarms();
  }

  @Override
  public List<MessagingViews.Message> openMessages() {
    return merge(urgent.openMessages(), routineGroups().toMessages());
  }

  @Override
  public OpenItems openItems() {
    OpenItems first = urgent.openItems();
    OpenItems second = routineGroups().toItems();
    return new OpenItems(
        merge(first.messages(), second.messages()),
        Stream.concat(first.floods().stream(), second.floods().stream())
            .sorted(Comparator.comparing(OpenItems.Flood::key))
            .toList());
  }

  private MessageGroups routineGroups() {
    return new MessageGroups(sources, builder, Lane.ROUTINE, List.of(), Set.of());
  }

  private static List<MessagingViews.Message> merge(
      List<MessagingViews.Message> first, List<MessagingViews.Message> second) {
    return Stream.concat(first.stream(), second.stream())
        .sorted(Comparator.comparing(MessagingViews.Message::signed))
        .toList();
  }

  @Override
  public List<MessagingViews.Message> floodMessages(String flood, long offset, int limit) {
    int count = Math.clamp(limit, 1, LISTED_MESSAGES_MAX);
    if (!sources.ledger().isUpToDate()) {
      return builder.toViews(
          Stream.of(urgent.groups(), routineGroups())
              .flatMap(each -> each.membersOf(flood).stream())
              .skip(offset)
              .limit(count)
              .toList());
    }
    try {
      return builder.toViews(
          sources.ledger().readGroupMessages(flood, offset, count).stream()
              .map(messageFinder::statusFromLedger)
              .toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns up to {@code limit} of the messages that a flood had when it showed this marker. */
  List<StatementId> findFloodIds(String flood, long marker, int limit, DiskThread reader)
      throws IOException {
    Optional<List<StatementId>> inMemory = urgent.groups().findIdsUpTo(flood, marker);
    if (inMemory.isPresent()) {
      return inMemory.get();
    }
    try {
      return reader
          .call(() -> readFloodIds(flood, marker, limit))
          .orElseThrow(() -> new IOException("the disk does not respond"));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private List<StatementId> readFloodIds(String flood, long marker, int limit) {
    try {
      return MessageGroups.isMemoryMarker(marker)
          ? routineGroups().findIdsUpTo(flood, marker).orElse(List.of())
          : sources.ledger().readGroupMessageIds(flood, marker, limit);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the endings of arrangements that were sent directly, and are not recorded yet. */
  public List<ArrangementLog.Ending> unrecordedArrangementEndings() {
    return messageFinder
        .findUnrecordedMessages()
        .flatMap(each -> ArrangementLog.Ending.of(each.body(), each.party(), each.mode()).stream())
        .toList();
  }

  public OpenUrgentMessages urgent() {
    return urgent;
  }
}
