package hotline.node.message;

import hotline.api.view.MessagingViews;
import hotline.api.view.OpenItems;
import hotline.api.view.OpenItems.FloodStage;
import hotline.node.base.Micros;
import hotline.node.ledger.LedgerMessage;
import hotline.node.ledger.MessageLedger;
import hotline.node.ledger.OpenGroup;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Lane;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The open messages of one lane at one instant, in groups of the same sender, kind and stage. A
 * large group is a flood, and is listed as one row.
 *
 * <p>The ledger counts a flood, because only it holds every message. While it is behind or has
 * failed, the messages in memory are counted instead.
 */
public final class MessageGroups {
  /**
   * The least marker of a flood that was counted in memory. It is increased by the arrival time of
   * the newest message in microseconds, or by its index if it is routine. The ledger's markers are
   * far smaller sequence numbers.
   */
  private static final long MEMORY_MARKER_MIN = 1_000_000_000_000_000L;

  private final MessageSources sources;
  private final MessageViewBuilder builder;
  private final MessageFinder messageFinder;
  private final Lane lane;
  private final Map<String, List<MessageStatus>> groups;
  private final OpenMessages openMessages;
  private final Set<StatementId> idsPendingInLedger;
  private final MessageLedger.Summary ledgerSummary;

  public MessageGroups(
      MessageSources sources,
      MessageViewBuilder builder,
      Lane lane,
      List<MessageStatus> alarms,
      Set<StatementId> liftedIds) {
    this.sources = sources;
    this.builder = builder;
    this.lane = lane;
    messageFinder = new MessageFinder(sources);
    openMessages = new OpenMessages(sources, messageFinder, liftedIds);
    groups = openMessages.groupOpenMessages(lane, alarms, builder::hasArrivedLate);
    // Read the pending IDs before the summary, so that a message that the ledger stores between the
    // two reads is not missed.
    idsPendingInLedger = sources.ledger().pendingStatementIds();
    ledgerSummary = sources.ledgerSummary();
  }

  /** Returns the messages, oldest first, without the middle of a very long group. */
  public List<MessagingViews.Message> toMessages() {
    return toViews(groups.values());
  }

  /** Returns every message that is in memory, however long its group is. */
  Stream<MessageStatus> stream() {
    return groups.values().stream().flatMap(List::stream);
  }

  private List<MessagingViews.Message> toViews(Collection<List<MessageStatus>> listed) {
    return builder.toViews(
        listed.stream()
            .flatMap(group -> OpenMessages.omitMiddleIfTooLong(group).stream())
            .sorted(OpenMessages.OLDEST_FIRST)
            .toList());
  }

  /** Returns one row for each flood, and the other messages individually. */
  public OpenItems toItems() {
    Map<String, List<MessageStatus>> listed = new LinkedHashMap<>(groups);
    List<OpenItems.Flood> floods = new ArrayList<>();
    if (sources.ledger().isUpToDate()) {
      for (OpenGroup group : ledgerSummary.groups()) {
        if (isListedFlood(group)) {
          floods.add(toFloodRow(group));
          listed.computeIfPresent(
              group.key(), (_, all) -> all.stream().filter(this::isUncountedByLedger).toList());
        }
      }
    } else {
      groups.forEach((key, members) -> {
        if (members.size() > OpenGroup.MAX_INDIVIDUALLY_LISTED_MESSAGES) {
          floods.add(toFloodRow(key, members));
          listed.remove(key);
        }
      });
    }
    return new OpenItems(toViews(listed.values()), floods);
  }

  private boolean isListedFlood(OpenGroup group) {
    LedgerMessage sample = group.samples().getFirst();
    return group.isFlood()
        && !OpenMessages.isReplacedGroup(group.key())
        && sample.lane() == lane
        && sample.statement().header().mode() == sources.mode();
  }

  /**
   * Returns whether the ledger's summary does not count this message yet. Such a message is listed
   * in a row of its own, even if it belongs to a flood.
   */
  private boolean isUncountedByLedger(MessageStatus message) {
    Long index = message.index();
    return !ledgerSummary.samples().containsKey(message.id())
        && (idsPendingInLedger.contains(message.id())
            || (index != null && index >= ledgerSummary.size()));
  }

  private OpenItems.Flood toFloodRow(OpenGroup group) {
    List<MessageStatus> ends =
        Stream.of(group.samples().getFirst(), group.samples().getLast())
            .map(messageFinder::statusFromLedger)
            .toList();
    return toFloodRow(group.key(), group.stage(), group.count(), group.through(), ends);
  }

  private OpenItems.Flood toFloodRow(String key, List<MessageStatus> members) {
    // The sender's clock can have been set back, so the newest message is the last to arrive.
    List<MessageStatus> byArrival =
        members.stream().sorted(Comparator.comparingLong(this::markerOf)).toList();
    MessageStatus newest = byArrival.getLast();
    return toFloodRow(
        key,
        openMessages.floodStage(newest, builder.hasArrivedLate(newest)),
        members.size(),
        markerOf(newest),
        List.of(byArrival.getFirst(), newest));
  }

  private OpenItems.Flood toFloodRow(
      String key, FloodStage stage, long count, long marker, List<MessageStatus> ends) {
    List<MessagingViews.Message> shown = builder.toViews(ends);
    MessagingViews.Message newest = shown.getLast();
    return new OpenItems.Flood(
        key,
        newest.from(),
        newest.own(),
        newest.kind(),
        newest.understood().lifts() != null,
        stage,
        count,
        marker,
        shown.getFirst(),
        newest);
  }

  private long markerOf(MessageStatus message) {
    long arrivalUs =
        sources
            .findArrival(message.id())
            .map(UrgentLane.Arrival::at)
            .or(() -> sources.facts().messages().receivedAt(message.id()))
            .map(Micros::fromInstant)
            .orElse(message.party().equals(sources.party()) ? message.signedAtUs() : 0);
    return MEMORY_MARKER_MIN
        + (lane == Lane.URGENT ? arrivalUs : Objects.requireNonNullElse(message.index(), 0L));
  }

  public List<MessageStatus> membersOf(String key) {
    return groups.getOrDefault(key, List.of());
  }

  /**
   * Returns the messages that a flood had when it was shown with the given marker, or empty if only
   * the ledger's tables can tell.
   */
  public Optional<List<StatementId>> findIdsUpTo(String key, long marker) {
    if (marker >= MEMORY_MARKER_MIN) {
      return Optional.ofNullable(groups.get(key))
          .map(all ->
              all.stream()
                  .filter(each -> markerOf(each) <= marker)
                  .map(MessageStatus::id)
                  .toList());
    }
    return ledgerSummary.groups().stream()
        .filter(group -> group.key().equals(key) && group.through() <= marker)
        .filter(group -> group.count() == group.samples().size())
        .findFirst()
        .map(group -> group.samples().stream().map(each -> each.statement().id()).toList());
  }

  public static boolean isMemoryMarker(long marker) {
    return marker >= MEMORY_MARKER_MIN;
  }
}
