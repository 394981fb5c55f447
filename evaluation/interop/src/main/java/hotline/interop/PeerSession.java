package hotline.interop;

import hotline.interop.PeerOperator.PeerScreen;
import hotline.interop.TesterInbox.PeerArrival;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The steps from which the checks are built. A step throws {@link DutyFailure} if the peer does not
 * behave as expected, and {@link IOException} if the test itself cannot continue.
 */
final class PeerSession {
  static final int QUOTED_TEXT_LENGTH_MAX = 40;

  final TemporaryLine line;
  final TesterNetwork network;
  final TesterInbox inbox;
  final PeerOperator operator;

  /** The key with which the host currently signs. */
  SigningKey nodeKey;

  private final Path folder;
  private final Duration timeout;
  private int messageCount;

  PeerSession(
      TemporaryLine line,
      TesterNetwork network,
      PeerOperator operator,
      Path folder,
      Duration timeout) {
    this.line = line;
    this.network = network;
    this.inbox = new TesterInbox(line);
    this.operator = operator;
    this.nodeKey = line.nodeKey;
    this.folder = folder;
    this.timeout = timeout;
  }

  Path writeFile(String name, byte[] bytes) throws IOException {
    return Files.write(folder.resolve(name).toAbsolutePath(), bytes);
  }

  /** Returns a text by which a person can tell a message from all others. */
  String nextText() {
    return "Test " + ++messageCount + ".";
  }

  static MessageBody.Message message(Kind kind, String text) {
    return new MessageBody.Message(
        kind,
        List.of(),
        Optional.empty(),
        Optional.of(text),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  Statement sign(Body body) {
    return line.signUrgent(nodeKey, body);
  }

  /** Sends the same content in each mode that is not the line's, and returns the statements. */
  List<Statement> deliverInOtherModes(Body body) {
    return Stream.of(Mode.LIVE, Mode.EXERCISE)
        .map(mode -> deliver(line.signUrgent(nodeKey, mode, body)))
        .toList();
  }

  Statement signMessage(Kind kind) {
    return sign(message(kind, nextText()));
  }

  /** Names a statement for a person, such as {@code the STOP "Test 3."}. */
  static String describe(Statement statement) {
    String kind = Kind.ofCode(statement.header().kind()).map(Kind::displayName).orElse("statement");
    return "the "
        + kind
        + Body.of(statement, MessageBody.Message.class)
            .flatMap(MessageBody.Message::text)
            .map(text -> " " + quote(text, QUOTED_TEXT_LENGTH_MAX))
            .orElse("");
  }

  /** Puts a text in quotation marks, and cuts it after the given number of code points. */
  static String quote(String text, int lengthMax) {
    return text.codePointCount(0, text.length()) <= lengthMax
        ? "“" + text + "”"
        : "“" + text.substring(0, text.offsetByCodePoints(0, lengthMax)) + "…”";
  }

  /** Calls the peer, and repeats the call while it gets no response. */
  PeerReply post(byte[] body) {
    PollingDeadline deadline = new PollingDeadline(timeout);
    while (true) {
      try {
        return network.post(body);
      } catch (IOException e) {
        DutyFailure.require(
            deadline.pause(),
            "No response from %s: %s.%s"
                .formatted(line.peer.urls(), e.getMessage(), network.describeTlsProblems()));
      }
    }
  }

  /** Sends a statement that the peer must accept. */
  Statement deliver(Statement statement) {
    PeerReply reply = post(statement.bytes());
    DutyFailure.require(
        reply.status() == 204,
        "Status %d instead of 204 for %s: %s."
            .formatted(reply.status(), describe(statement), PeerProblems.detail(reply)));
    return statement;
  }

  /** Sends a statement that the peer must refuse with the given code. */
  void expectRefusal(byte[] statement, String code, String description) {
    PeerReply reply = post(statement);
    DutyFailure.require(
        reply.status() == 422,
        "Status %d instead of 422 for %s.".formatted(reply.status(), description));
    DutyFailure.require(
        PeerProblems.code(reply).equals(code),
        "Field code: the problem document has %s instead of %s for %s."
            .formatted(PeerProblems.code(reply), code, description));
  }

  /** Waits for a condition, and fails at once if the peer sends a faulty statement meanwhile. */
  void await(BooleanSupplier condition, String failure) {
    PollingDeadline deadline = new PollingDeadline(timeout);
    while (!condition.getAsBoolean()) {
      failOnFaultyStatement();
      DutyFailure.require(deadline.pause(), failure + network.describeTlsProblems());
    }
  }

  void failOnFaultyStatement() {
    inbox
        .takeFault()
        .ifPresent(fault -> {
          try {
            Path file = writeFile("faulty-" + ++messageCount + ".statement", fault.bytes());
            throw new DutyFailure(fault.reason() + " See: hotline proof statement " + file);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /** Returns a mark for {@link #awaitArrival} that excludes everything received so far. */
  int mark() {
    return inbox.arrivals().size();
  }

  Optional<PeerArrival> findArrival(int mark, Predicate<PeerArrival> filter) {
    return inbox.arrivals().stream().skip(mark).filter(filter).findFirst();
  }

  PeerArrival awaitArrival(int mark, Predicate<PeerArrival> filter, String failure) {
    await(() -> findArrival(mark, filter).isPresent(), failure);
    return findArrival(mark, filter).orElseThrow();
  }

  static Predicate<PeerArrival> isReceiptFor(Statement message) {
    return arrival -> arrival.body().equals(new MessageBody.Delivered(message.id()));
  }

  /** Sends a message, and waits for its receipt. */
  Statement deliverWithReceipt(Statement message) {
    int mark = mark();
    deliver(message);
    awaitArrival(
        mark,
        isReceiptFor(message),
        "No DELIVERED arrived whose field message is the id of " + describe(message) + ".");
    return message;
  }

  /**
   * Requires that the peer has ignored the messages. The check waits until the peer has handled a
   * later message, so that a slow peer does not pass by accident.
   */
  void expectNoReceipt(List<Statement> messages) {
    deliverWithReceipt(signMessage(Kind.LINE_CHECK));
    for (Statement message : messages) {
      DutyFailure.require(
          findArrival(0, isReceiptFor(message)).isEmpty(),
          "The peer signed a DELIVERED for " + describe(message) + ".");
    }
  }

  void perform(String command, String instruction) throws IOException {
    boolean isDone = operator.perform(command, instruction);
    failOnFaultyStatement();
    DutyFailure.require(
        isDone, "The peer could not do this: " + instruction + operator.explainFailure());
  }

  void expectOnScreen(String claim, Predicate<PeerScreen> check) throws IOException {
    boolean isConfirmed = operator.confirms(claim, check);
    DutyFailure.require(isConfirmed, "This was not so: " + claim + operator.explainFailure());
  }

  /** Sends a message, and requires an alarm. The description says what is special about it. */
  Statement deliverWithAlarm(Statement message, String description) throws IOException {
    deliver(message);
    expectOnScreen(
        "An alarm was raised for %s, which %s.".formatted(describe(message), description),
        screen -> screen.countAlarms(message) > 0);
    return message;
  }

  void expectInEffect(Statement message, boolean expected) throws IOException {
    expectOnScreen(
        "The screen %s %s as in effect."
            .formatted(expected ? "shows" : "does not show", describe(message)),
        screen -> screen.shows(message, "in-effect") == expected);
  }

  /** Requires that a STOP is still in effect after an event that must not end it. */
  void expectStillInEffect(Statement stop, String event) throws IOException {
    expectOnScreen(
        "After %s, the screen still shows %s as in effect.".formatted(event, describe(stop)),
        screen -> screen.shows(stop, "in-effect"));
  }

  /** Has the peer's officer send a message, and returns it without sending a receipt. */
  Statement request(Kind kind) throws IOException {
    int mark = mark();
    String text = nextText();
    String command = kind == Kind.LINE_CHECK ? "check" : kind.name().toLowerCase(Locale.ROOT);
    perform(command + " " + text, "Send a " + kind.displayName() + " with the text: " + text);
    PeerArrival arrival =
        awaitArrival(
            mark,
            each ->
                each.body() instanceof MessageBody.Message message
                    && message
                        .text()
                        .filter(typed -> typed.contains(text.replace(".", "")))
                        .isPresent(),
            "No message arrived whose field text is “" + text + "”.");
    DutyFailure.require(
        arrival.body().kind() == kind,
        "Field kind: a %s has the kind %d.".formatted(kind.displayName(), kind.code()));
    return arrival.statement();
  }

  /** Sends the host's receipt for a message of the peer. */
  void confirm(Statement message) {
    deliver(sign(new MessageBody.Delivered(message.id())));
  }
}
