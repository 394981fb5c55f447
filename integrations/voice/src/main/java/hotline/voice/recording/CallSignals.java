package hotline.voice.recording;

import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.MessageMeaning;
import hotline.record.statement.Header;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.voice.stream.StreamSeal;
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
 * The signalling statements of one call: the ring message that starts it, the replies, and the
 * messages that end it. Only the first statement of each kind is retained, so their number is
 * bounded. This class does not check signatures, and is not thread-safe.
 */
public final class CallSignals {
  private final Statement ringMessage;
  private final String calledParty;
  private final Map<String, Statement> endMessagesByParty = new TreeMap<>();
  private @Nullable Statement deliveryReceipt;
  private @Nullable Statement acceptedStatement;
  private @Nullable String acceptedBy;
  private @Nullable Statement answer;
  private boolean declined;

  private CallSignals(Statement ringMessage, String calledParty) {
    this.ringMessage = ringMessage;
    this.calledParty = calledParty;
  }

  /**
   * Returns the signals of the call that a ring message starts, or empty if the statement is not a
   * ring message.
   */
  public static Optional<CallSignals> fromRingMessage(Statement statement) {
    return parseWarningMeaning(statement).orElse(null)
                instanceof MessageMeaning.CallRing(String party)
            && !party.equals(partyOf(statement))
        ? Optional.of(new CallSignals(statement, party))
        : Optional.empty();
  }

  /**
   * Returns the signals of a call from a list that begins with its ring message, or empty if the
   * list does not begin with a ring message.
   */
  public static Optional<CallSignals> of(List<Statement> statements) {
    Optional<CallSignals> call =
        statements.stream().findFirst().flatMap(CallSignals::fromRingMessage);
    call.ifPresent(signals -> statements.forEach(signals::add));
    return call;
  }

  /** Returns the id of the message to which a statement replies, or of the call that it ends. */
  public static Optional<StatementId> referencedId(Statement statement) {
    return parseReply(statement)
        .map(MessageBody.Reply::message)
        .or(() -> parseEndMessage(statement).map(MessageMeaning.CallEnd::call));
  }

  /** Returns the content of a message that ends a call, or empty for any other statement. */
  public static Optional<MessageMeaning.CallEnd> parseEndMessage(Statement statement) {
    return parseWarningMeaning(statement).orElse(null) instanceof MessageMeaning.CallEnd end
        ? Optional.of(end)
        : Optional.empty();
  }

  private static Optional<MessageMeaning> parseWarningMeaning(Statement statement) {
    return statement.header().kind() == Kind.WARNING.code()
        ? Body.of(statement, MessageBody.Message.class).map(MessageMeaning::of)
        : Optional.empty();
  }

  private static Optional<MessageBody.Reply> parseReply(Statement statement) {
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

  /** Returns when a statement was signed, according to the signer's clock. */
  public static Instant signingTimeOf(Statement statement) {
    return Instant.EPOCH.plus(statement.header().timeUs(), ChronoUnit.MICROS);
  }

  /** Adds a statement. Returns false if it does not belong to this call, or adds nothing new. */
  public boolean add(Statement statement) {
    Header header = statement.header();
    if (header.mode() != mode()
        || !header.line().equals(ringMessage.header().line())
        || referencedId(statement).filter(id()::equals).isEmpty()) {
      return false;
    }
    String party = partyOf(statement);
    Optional<MessageBody.Reply> reply = parseReply(statement);
    if (reply.isPresent()) {
      return party.equals(calledParty) && addReply(statement, reply.get());
    }
    return involves(party) && endMessagesByParty.putIfAbsent(party, statement) == null;
  }

  private boolean addReply(Statement statement, MessageBody.Reply reply) {
    switch (reply) {
      case MessageBody.Delivered _ when deliveryReceipt == null -> deliveryReceipt = statement;
      case MessageBody.Accepted taken when acceptedStatement == null -> {
        acceptedStatement = statement;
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
    List<Statement> all = new ArrayList<>(List.of(ringMessage));
    Stream.of(delivered(), Optional.ofNullable(acceptedStatement), answer())
        .forEach(each -> each.ifPresent(all::add));
    all.addAll(endMessagesByParty.values());
    return all;
  }

  public StatementId id() {
    return ringMessage.id();
  }

  public Statement ringMessage() {
    return ringMessage;
  }

  public Mode mode() {
    return ringMessage.header().mode();
  }

  public String caller() {
    return partyOf(ringMessage);
  }

  public String calledParty() {
    return calledParty;
  }

  public boolean involves(String party) {
    return party.equals(caller()) || party.equals(calledParty);
  }

  /** Given one of the call's two parties, returns the other. */
  public String otherPartyOf(String party) {
    return party.equals(calledParty) ? caller() : calledParty;
  }

  public Optional<Statement> delivered() {
    return Optional.ofNullable(deliveryReceipt);
  }

  /** Returns the statement that answered or declined the call. */
  public Optional<Statement> answer() {
    return Optional.ofNullable(answer);
  }

  public boolean isAnswered() {
    return answer != null && !declined;
  }

  public boolean isDeclined() {
    return declined;
  }

  /** Returns the officer and the post that answered the call, as in {@code Ann (duty)}. */
  public Optional<String> answeredBy() {
    return Optional.ofNullable(isAnswered() ? acceptedBy : null);
  }

  /**
   * Returns the unverified seal of {@code speaker}'s stream that the end message of {@code sender}
   * quotes.
   */
  Optional<StreamSeal> sealInEndMessage(String sender, String speaker) {
    return endMessageOf(sender)
        .flatMap(CallSignals::parseEndMessage)
        .map(end -> end.sealsByParty().get(speaker))
        .flatMap(StreamSeal::fromText);
  }

  /** Returns the message with which a party ended the call. */
  public Optional<Statement> endMessageOf(String party) {
    return Optional.ofNullable(endMessagesByParty.get(party));
  }
}
