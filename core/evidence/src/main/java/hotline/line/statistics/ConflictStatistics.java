package hotline.line.statistics;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Kind;
import hotline.line.body.Word;
import hotline.line.message.Delivery;
import hotline.line.message.LineMessage;
import hotline.line.message.MessageMeaning;
import hotline.line.notice.Notice;
import hotline.record.statement.StatementId;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts how each party has answered the conflicts of its flights, and the disputes of them. A pair
 * of flights counts once for a party, with its latest result, in the week in which that party's
 * flight was first declared to start. Only the latest {@value #TRACKED_PER_PARTY_MAX} pairs and
 * messages of each sender are tracked.
 */
final class ConflictStatistics {

  private static final int TRACKED_PER_PARTY_MAX = 10_000;

  private enum Result {
    NONE,
    OVERTAKEN,
    WILCO,
    UNABLE,
    ARRANGED
  }

  private record Key(Week week, String party) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparing(Key::week).thenComparing(Key::party);

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  private static final class Counts {
    private long overtaken;
    private long wilco;
    private long unable;
    private long arranged;
    private long disputes;

    private void add(Result result, int delta) {
      switch (result) {
        case NONE -> {}
        case OVERTAKEN -> overtaken += delta;
        case WILCO -> wilco += delta;
        case UNABLE -> unable += delta;
        case ARRANGED -> arranged += delta;
      }
    }
  }

  /** A flight that has not ended. */
  private static final class Flight {
    private final Key key;
    private long version = 1;

    /** The sides whose request to move would be overtaken by an amendment of this flight. */
    private final Set<SideKey> unanswered = new HashSet<>(0);

    private final Set<String> disputingParties = new HashSet<>(0);

    private Flight(Key key) {
      this.key = key;
    }
  }

  /** Identifies a pair of flights as seen by the party of {@code flight}. */
  private record SideKey(EntityId flight, EntityId other) {
    SideKey opposite() {
      return new SideKey(other, flight);
    }
  }

  private static final class Side {
    private final Key key;
    private Result result = Result.NONE;

    /** The latest proposal of this side's party, unless the other party has made a later one. */
    private @Nullable StatementId openProposal;

    private Side(Key key) {
      this.key = key;
    }
  }

  /** A request to move or a proposal, which the party of the side's flight has to answer. */
  private record Question(SideKey side, boolean isProposal, long lapseUs) {}

  private final Map<Key, Counts> countsByWeekAndParty = new TreeMap<>();
  private final Map<EntityId, Flight> flights = new HashMap<>();
  private final Map<SideKey, Side> sides = new HashMap<>();
  private final Map<String, Deque<SideKey>> sidesBySender = new TreeMap<>();
  private final Map<String, SequencedMap<StatementId, Question>> questionsBySender =
      new TreeMap<>();

  void onDeclared(Notice notice, CountedWeeks weeks) {
    Flight flight =
        flights.computeIfAbsent(
            notice.entity(),
            _ -> new Flight(new Key(weeks.countedWeekOf(notice.startUs()), notice.party())));
    flight.version = notice.version();
    for (SideKey each : List.copyOf(flight.unanswered)) {
      setResult(each, Result.OVERTAKEN);
    }
  }

  void onEnded(EntityId entity) {
    flights.remove(entity);
  }

  /** Counts a party's first dispute of a flight. */
  void onDisputed(EntityId entity, String party) {
    Flight flight = flights.get(entity);
    if (flight != null && flight.disputingParties.add(party)) {
      countsOf(flight.key).disputes++;
    }
  }

  void onMessage(LineMessage message) {
    boolean isProposal = message.meaning() instanceof MessageMeaning.ArrangementProposal;
    List<NoticeRef> named = message.body().notices();
    if (!(isProposal || message.kind() == Kind.CONFLICT) || named.size() != 2) {
      return;
    }
    Flight first = flights.get(named.getFirst().entity());
    boolean isSendersFirst = first != null && first.key.party().equals(message.party());
    NoticeRef sendersRef = isSendersFirst ? named.getFirst() : named.getLast();
    NoticeRef askedRef = isSendersFirst ? named.getLast() : named.getFirst();
    Flight senders = flights.get(sendersRef.entity());
    Flight asked = flights.get(askedRef.entity());
    if (senders == null
        || asked == null
        || (isProposal && !isSendersFirst)
        || !senders.key.party().equals(message.party())
        || !message.isAddressedTo(asked.key.party())) {
      return;
    }
    var key = new SideKey(askedRef.entity(), sendersRef.entity());
    Side side = track(message.party(), key, asked);
    SequencedMap<StatementId, Question> questions =
        questionsBySender.computeIfAbsent(message.party(), _ -> new LinkedHashMap<>());
    long lapseUs =
        message.meaning() instanceof MessageMeaning.ArrangementProposal proposal
            ? proposal.arrangement().lapseTimeUs(message.saidUs())
            : Long.MAX_VALUE;
    questions.put(message.id(), new Question(key, isProposal, lapseUs));
    if (questions.size() > TRACKED_PER_PARTY_MAX) {
      questions.pollFirstEntry();
    }
    if (isProposal) {
      side.openProposal = null;
      track(message.party(), key.opposite(), senders).openProposal = message.id();
    } else if (side.result == Result.NONE || side.result == Result.OVERTAKEN) {
      if (askedRef.version() == asked.version && sendersRef.version() == senders.version) {
        setResult(key, Result.NONE);
        asked.unanswered.add(key);
        senders.unanswered.add(key);
      } else if (!asked.unanswered.contains(key)) {
        setResult(key, Result.OVERTAKEN);
      }
    }
  }

  private Side track(String sender, SideKey key, Flight flight) {
    Side side = sides.get(key);
    if (side == null) {
      side = new Side(flight.key);
      sides.put(key, side);
      Deque<SideKey> tracked = sidesBySender.computeIfAbsent(sender, _ -> new ArrayDeque<>());
      tracked.add(key);
      if (tracked.size() > TRACKED_PER_PARTY_MAX) {
        SideKey oldest = tracked.remove();
        sides.remove(oldest);
        stopWaiting(oldest);
      }
    }
    return side;
  }

  void onDeliveryChanged(StatementId message, Delivery delivery) {
    Delivery.Answered answer = delivery.finalAnswer().orElse(null);
    if (answer == null) {
      return;
    }
    for (Map<StatementId, Question> questions : questionsBySender.values()) {
      Question question = questions.get(message);
      Side side = question == null ? null : sides.get(question.side());
      if (question != null && side != null && side.key.party().equals(delivery.party())) {
        questions.remove(message);
        countAnswer(message, question, answer);
      }
    }
  }

  private void countAnswer(StatementId message, Question question, Delivery.Answered answer) {
    SideKey key = question.side();
    if (question.isProposal()) {
      Side proposer = sides.get(key.opposite());
      if (proposer != null
          && message.equals(proposer.openProposal)
          && answer.word() == Word.AFFIRM
          && answer.timeUs() <= question.lapseUs()) {
        setResult(key, Result.ARRANGED);
        setResult(key.opposite(), Result.ARRANGED);
      }
    } else if (answer.word() == Word.WILCO) {
      setResult(key, Result.WILCO);
    } else if (answer.word() == Word.UNABLE) {
      setResult(key, Result.UNABLE);
    }
  }

  private void setResult(SideKey key, Result result) {
    stopWaiting(key);
    Side side = sides.get(key);
    if (side != null && side.result != result) {
      countsOf(side.key).add(side.result, -1);
      countsOf(side.key).add(result, 1);
      side.result = result;
    }
  }

  private void stopWaiting(SideKey key) {
    for (EntityId entity : List.of(key.flight(), key.other())) {
      Flight flight = flights.get(entity);
      if (flight != null) {
        flight.unanswered.remove(key);
      }
    }
  }

  private Counts countsOf(Key key) {
    return countsByWeekAndParty.computeIfAbsent(key, _ -> new Counts());
  }

  List<Report.Conflicts> report(Week firstWeek, Week lastWeek) {
    return countsByWeekAndParty.entrySet().stream()
        .filter(each -> Statistics.isInReportRange(each.getKey().week(), firstWeek, lastWeek))
        .map(each ->
            new Report.Conflicts(
                each.getKey().week(),
                each.getKey().party(),
                each.getValue().wilco,
                each.getValue().unable,
                each.getValue().arranged,
                each.getValue().overtaken,
                each.getValue().disputes))
        .toList();
  }
}
