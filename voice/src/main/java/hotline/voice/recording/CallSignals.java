package hotline.voice.recording;

import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.MessageMeaning;
import hotline.record.statement.Header;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The statements that ring, answer and end one call. Only the first statement of each kind counts,
 * so their number is bounded. Signatures are not checked here. This class is not thread-safe.
 */
public final class CallSignals {
  private final Statement ring;
  private final String calledParty;
  private final Map<String, Statement> endsByParty = new TreeMap<>();
  private @Nullable Statement delivered;
  private @Nullable Statement accepted;
  private @Nullable String acceptedBy;
  private @Nullable Statement answer;
  private boolean declined;

  private CallSignals(Statement ring, String calledParty) {
    this.ring = ring;
    this.calledParty = calledParty;
  }

  /** Returns the call that a statement begins, or empty if the statement is not a ring message. */
  public static Optional<CallSignals> ofRing(Statement statement) {
    return meaningOf(statement).orElse(null) instanceof MessageMeaning.CallRing(String party)
            && !party.equals(partyOf(statement))
        ? Optional.of(new CallSignals(statement, party))
        : Optional.empty();
  }

  /** Returns the call that the first statement begins, with all the other statements added. */
  public static Optional<CallSignals> of(List<Statement> statements) {
    Optional<CallSignals> call = statements.stream().findFirst().flatMap(CallSignals::ofRing);
    call.ifPresent(signals -> statements.forEach(signals::add));
    return call;
  }

  /** Returns the id of the message to which a statement replies, or of the call that it ends. */
  public static Optional<StatementId> referencedId(Statement statement) {
    return replyOf(statement)
        .map(MessageBody.Reply::message)
        .or(() -> endOf(statement).map(MessageMeaning.CallEnd::call));
  }

  /** Returns the content of a message that ends a call, or empty for any other statement. */
  public static Optional<MessageMeaning.CallEnd> endOf(Statement statement) {
    return meaningOf(statement).orElse(null) instanceof MessageMeaning.CallEnd end
        ? Optional.of(end)
        : Optional.empty();
  }

  private static Optional<MessageMeaning> meaningOf(Statement statement) {
    return statement.header().kind() == Kind.WARNING.code()
        ? Body.of(statement, MessageBody.Message.class).map(MessageMeaning::of)
        : Optional.empty();
  }

  private static Optional<MessageBody.Reply> replyOf(Statement statement) {
    int kind = statement.header().kind();
    return kind == Kind.DELIVERED.code()
            || kind == Kind.ACCEPTED.code()
            || kind == Kind.ANSWER.code()
        ? Body.of(statement, MessageBody.Reply.class)
        : Optional.empty();
  }

  public static String partyOf(Statement statement) {
    return statement.header().chain().party();
  }

  /** Returns when a statement was signed, according to its party. */
  public static Instant timeOf(Statement statement) {
    return Instant.EPOCH.plus(statement.header().timeUs(), ChronoUnit.MICROS);
  }

  /** Adds a statement. Returns false if it does not belong to this call, or adds nothing new. */
  public boolean add(Statement statement) {
    Header header = statement.header();
    if (header.mode() != mode()
        || !header.line().equals(ring.header().line())
        || referencedId(statement).filter(id()::equals).isEmpty()) {
      return false;
    }
    String party = partyOf(statement);
    Optional<MessageBody.Reply> reply = replyOf(statement);
    if (reply.isPresent()) {
      return party.equals(calledParty) && addReply(statement, reply.get());
    }
    return involves(party) && endsByParty.putIfAbsent(party, statement) == null;
  }

  private boolean addReply(Statement statement, MessageBody.Reply reply) {
    switch (reply) {
      case MessageBody.Delivered _ when delivered == null -> delivered = statement;
      case MessageBody.Accepted taken when accepted == null -> {
        accepted = statement;
        acceptedBy = taken.officer() + " (" + taken.post() + ")";
      }
      case MessageBody.Answer given when answer == null -> {
        switch (given.word()) {
          case STANDBY -> {
            return false;
          }
          case UNABLE, NEGATIVE -> declined = true;
          default -> declined = false;
        }
        answer = statement;
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the ring message, followed by the replies and end messages that {@link #add} accepted.
   */
  public List<Statement> statements() {
    List<Statement> all = new ArrayList<>(List.of(ring));
    Stream.of(delivered(), Optional.ofNullable(accepted), answer())
        .forEach(each -> each.ifPresent(all::add));
    all.addAll(endsByParty.values());
    return all;
  }

  public StatementId id() {
    return ring.id();
  }

  public Statement ring() {
    return ring;
  }

  public Mode mode() {
    return ring.header().mode();
  }

  public String caller() {
    return partyOf(ring);
  }

  public String calledParty() {
    return calledParty;
  }

  public boolean involves(String party) {
    return party.equals(caller()) || party.equals(calledParty);
  }

  /**
   * Returns the called party if the caller is given, and the caller if the called party is given.
   */
  public String otherThan(String party) {
    return party.equals(calledParty) ? caller() : calledParty;
  }

  public Optional<Statement> delivered() {
    return Optional.ofNullable(delivered);
  }

  /** Returns the statement that answered or declined the call. */
  public Optional<Statement> answer() {
    return Optional.ofNullable(answer);
  }

  public boolean isTaken() {
    return answer != null && !declined;
  }

  public boolean isDeclined() {
    return declined;
  }

  /** Returns the officer and the post that took the call, as in {@code Ann (duty)}. */
  public Optional<String> takenBy() {
    return Optional.ofNullable(isTaken() ? acceptedBy : null);
  }

  /** Returns the message with which a party ended the call. */
  public Optional<Statement> endBy(String party) {
    return Optional.ofNullable(endsByParty.get(party));
  }
}
