package hotline.line.message;

import hotline.line.base.EntityId;
import hotline.line.base.RulesSource;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.line.rule.RecentStatements;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The part of the line's state that holds the proposals of arrangements (spec/arrangements.md). No
 * rule depends on it.
 *
 * <p>Whatever ends or supersedes a proposal is noted on that proposal when it is recorded, so the
 * eviction of a message cannot undo it. The latest agreed proposal for two flights outlasts the
 * eviction of its own message. Any other is forgotten with its message, after which the rules
 * ignore an answer to it.
 *
 * <p>A proposal is filed under the flights together with the parties that it presents as their
 * owners, so one that names another party's flight as its own is never found.
 *
 * <p>This class is not thread-safe.
 */
public final class ArrangementLog {

  /** The limits on a party's agreed proposals whose messages have been evicted. */
  private static final int EVICTED_PER_PARTY_MAX = 2_000;

  private static final long EVICTED_BYTES_PER_PARTY_MAX = 4 << 20;

  /** The limit on a party's endings that were recorded before their proposals. */
  private static final int EARLY_ENDINGS_PER_PARTY_MAX = 100;

  /** A flight and its party. */
  public record OwnedFlight(String party, EntityId flight) {}

  /**
   * A recorded proposal, which is addressed to {@code addressee}.
   *
   * @param nextIndex the index of the next proposal for the same flights, or the greatest value
   * @param ending the first recorded message that has ended it
   */
  public record Proposal(
      LineMessage message,
      Arrangement arrangement,
      String addressee,
      long nextIndex,
      @Nullable Ending ending) {

    public long lapseTimeUs() {
      return arrangement.lapseTimeUs(message.saidUs());
    }

    public boolean isSuperseded() {
      return nextIndex != Long.MAX_VALUE;
    }

    /** Returns the addressee's recorded final answer. */
    public Optional<Delivery.Answered> answer() {
      return message.deliveryTo(addressee).filterByMode(message.mode()).finalAnswer();
    }

    /** Returns that answer if it is an AFFIRM. */
    public Optional<Delivery.Answered> affirm() {
      return answer().filter(each -> each.word() == Word.AFFIRM);
    }
  }

  /** A message of {@code party} that claims to end an arrangement. */
  public record Ending(
      StatementId proposal, String party, Mode mode, Arrangement.EndReason reason) {

    /** Returns the ending that a party's message claims, if any. */
    public static Optional<Ending> of(MessageBody.Message message, String party, Mode mode) {
      return MessageMeaning.aboutArrangement(message).orElse(null)
              instanceof MessageMeaning.ArrangementEnd end
          ? Optional.of(new Ending(end.proposal(), party, mode, end.reason()))
          : Optional.empty();
    }

    /** Returns whether this message does end a proposal. */
    public boolean ends(Proposal other) {
      return proposal.equals(other.message().id())
          && mode == other.message().mode()
          && (party.equals(other.message().party()) || party.equals(other.addressee()));
    }
  }

  /** Two flights, in the order of their ids. */
  private record Pair(Mode mode, OwnedFlight first, OwnedFlight second) {

    static Pair of(Mode mode, OwnedFlight one, OwnedFlight other) {
      return one.flight().compareTo(other.flight()) < 0
          ? new Pair(mode, one, other)
          : new Pair(mode, other, one);
    }
  }

  /** What the log knows about a proposal besides its message. */
  private static final class Entry {
    private final Pair pair;
    private final Arrangement arrangement;
    private final String addressee;
    private long nextIndex = Long.MAX_VALUE;
    private @Nullable Ending ending;
    private @Nullable LineMessage evictedMessage;

    Entry(Pair pair, Arrangement arrangement, String addressee) {
      this.pair = pair;
      this.arrangement = arrangement;
      this.addressee = addressee;
    }
  }

  private final Map<StatementId, LineMessage> retainedMessages;
  private final Map<StatementId, Entry> entriesById = new HashMap<>();
  private final Map<Pair, List<StatementId>> idsByPair = new HashMap<>();
  private final RecentStatements<StatementId> evictedIds;
  private final Map<String, List<Ending>> earlyEndingsByParty = new TreeMap<>();

  ArrangementLog(RulesSource rules, Map<StatementId, LineMessage> retainedMessages) {
    this.retainedMessages = retainedMessages;
    evictedIds = new RecentStatements<>(rules, EVICTED_PER_PARTY_MAX, EVICTED_BYTES_PER_PARTY_MAX);
  }

  /** Returns the proposals of either party for two different flights, in record order. */
  public List<Proposal> proposalsFor(Mode mode, OwnedFlight one, OwnedFlight other) {
    return idsByPair.getOrDefault(Pair.of(mode, one, other), List.of()).stream()
        .map(this::proposal)
        .toList();
  }

  /** Returns the proposals that have been answered AFFIRM, in record order. */
  public List<Proposal> agreedProposals() {
    return entriesById.keySet().stream()
        .map(this::proposal)
        .filter(each -> each.affirm().isPresent())
        .sorted(Comparator.comparingLong(each -> each.message().index()))
        .toList();
  }

  /** Returns the first recorded message that has ended a proposal. */
  public Optional<Ending> endingOf(StatementId proposal) {
    return Optional.ofNullable(entriesById.get(proposal)).map(each -> each.ending);
  }

  private Entry entry(StatementId id) {
    return Objects.requireNonNull(entriesById.get(id));
  }

  private Proposal proposal(StatementId id) {
    Entry entry = entry(id);
    LineMessage message =
        Objects.requireNonNullElseGet(entry.evictedMessage, () -> retainedMessages.get(id));
    return new Proposal(message, entry.arrangement, entry.addressee, entry.nextIndex, entry.ending);
  }

  /** Handles a message that has been added to the retained ones. */
  void onMessageRecorded(LineMessage message) {
    switch (MessageMeaning.aboutArrangement(message.body()).orElse(null)) {
      case MessageMeaning.ArrangementProposal(Arrangement arrangement, String addressee) ->
          addProposal(message, arrangement, addressee);
      case MessageMeaning.ArrangementEnd(StatementId proposal, Arrangement.EndReason reason) ->
          addEnding(new Ending(proposal, message.party(), message.mode(), reason));
      case null, default -> {}
    }
  }

  private void addProposal(LineMessage message, Arrangement arrangement, String addressee) {
    var pair =
        Pair.of(
            message.mode(),
            new OwnedFlight(message.party(), arrangement.proposer().entity()),
            new OwnedFlight(addressee, arrangement.addressee().entity()));
    List<StatementId> ids = idsByPair.computeIfAbsent(pair, _ -> new ArrayList<>());
    if (!ids.isEmpty()) {
      Entry previous = entry(ids.getLast());
      previous.nextIndex = Math.min(previous.nextIndex, message.index());
    }
    ids.add(message.id());
    entriesById.put(message.id(), new Entry(pair, arrangement, addressee));
    earlyEndingsByParty.values().stream()
        .flatMap(List::stream)
        .filter(each -> each.proposal().equals(message.id()))
        .toList()
        .forEach(this::addEnding);
  }

  private void addEnding(Ending ending) {
    Entry entry = entriesById.get(ending.proposal());
    if (entry == null) {
      List<Ending> early =
          earlyEndingsByParty.computeIfAbsent(ending.party(), _ -> new ArrayList<>());
      early.add(ending);
      if (early.size() > EARLY_ENDINGS_PER_PARTY_MAX) {
        early.removeFirst();
      }
    } else if (entry.ending == null && ending.ends(proposal(ending.proposal()))) {
      entry.ending = ending;
    }
  }

  /** Handles a message that is about to be removed from the retained ones. */
  void beforeEviction(StatementId id, ToLongFunction<LineMessage> heapBytesOf) {
    Entry entry = entriesById.get(id);
    if (entry == null) {
      return;
    }
    Proposal proposal = proposal(id);
    if (proposal.affirm().isEmpty() || !id.equals(latestAgreedOf(entry.pair))) {
      remove(id);
      return;
    }
    // The texts of the answers are not counted in the size of the message.
    Delivery delivery = proposal.message().deliveryTo(entry.addressee);
    for (Delivery.Answered each : delivery.answers()) {
      delivery = delivery.withAnswerCompacted(each.statement());
    }
    entry.evictedMessage = proposal.message().withDelivery(delivery);
    evictedIds
        .addAndEvictOldest(
            proposal.message().party(), id, heapBytesOf.applyAsLong(proposal.message()))
        .forEach(this::removeWithPredecessors);
  }

  private StatementId latestAgreedOf(Pair pair) {
    return idsOf(pair).reversed().stream()
        .filter(each -> proposal(each).affirm().isPresent())
        .findFirst()
        .orElseThrow();
  }

  /** Forgets an agreed proposal, and the earlier ones, which would otherwise take its place. */
  private void removeWithPredecessors(StatementId id) {
    Entry entry = entriesById.get(id);
    if (entry != null) {
      List<StatementId> ids = idsOf(entry.pair);
      List.copyOf(ids.subList(0, ids.indexOf(id) + 1)).forEach(this::remove);
    }
  }

  private void remove(StatementId id) {
    Entry entry = Objects.requireNonNull(entriesById.remove(id));
    if (entry.evictedMessage != null) {
      evictedIds.remove(entry.evictedMessage.party(), id);
    }
    List<StatementId> ids = idsOf(entry.pair);
    ids.remove(id);
    if (ids.isEmpty()) {
      idsByPair.remove(entry.pair);
    }
  }

  private List<StatementId> idsOf(Pair pair) {
    return Objects.requireNonNull(idsByPair.get(pair));
  }
}
