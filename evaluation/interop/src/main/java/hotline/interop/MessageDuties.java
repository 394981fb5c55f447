package hotline.interop;

import static hotline.interop.PeerSession.describe;
import static hotline.interop.PeerSession.isReceiptFor;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.api.RefusalCodes;
import hotline.interop.TesterInbox.PeerArrival;
import hotline.line.body.Address;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.line.message.KeepOutText;
import hotline.line.message.LiftText;
import hotline.line.message.MessageMeaning;
import hotline.line.rule.Refusals;
import hotline.node.base.Micros;
import hotline.record.cbor.CborMap;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Header;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Officer;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The checks of the profile's sections on receiving, sending and lifting. */
final class MessageDuties {
  private static final List<Kind> KINDS =
      List.of(Kind.STOP, Kind.DISTRESS, Kind.WARNING, Kind.LINE_CHECK);
  private static final long HOUR_US = 3_600_000_000L;

  private final PeerSession session;
  private final TemporaryLine line;

  MessageDuties(PeerSession session) {
    this.session = session;
    this.line = session.line;
  }

  void checkReceipts() {
    KINDS.forEach(kind -> session.deliverWithReceipt(session.signMessage(kind)));
  }

  void checkAlarms() throws IOException {
    List<Statement> messages = new ArrayList<>();
    KINDS.forEach(kind -> messages.add(session.deliver(session.signMessage(kind))));
    session.expectOnScreen(
        "Each of these has raised an alarm: %s."
            .formatted(String.join(", ", messages.stream().map(PeerSession::describe).toList())),
        screen -> messages.stream().allMatch(each -> screen.countAlarms(each) > 0));

    String start = session.nextText() + " ";
    int fillLength = MessageBody.TEXT_LENGTH_MAX - start.length() - " END".length();
    String text = start + Character.toString(0x1D400).repeat(fillLength) + " END";
    Statement longest = session.deliver(signOldStopWithEveryField(text));
    session.expectOnScreen(
        "An alarm was raised for %s, which is an hour old, and its text is shown as far as END."
            .formatted(describe(longest)),
        screen -> screen.countAlarms(longest) > 0 && screen.shows(longest, text));
  }

  private Statement signOldStopWithEveryField(String text) {
    long timeUs = TemporaryLine.nowUs() - HOUR_US;
    CborMap content =
        new MessageBody.Message(
                Kind.STOP,
                List.of(new Address(line.peer.party(), Optional.of(line.peer.posts().getFirst()))),
                Optional.of(timeUs + 2 * HOUR_US),
                Optional.of(text),
                Optional.of("en"),
                Optional.of(new Position(-47_050_000_000L, -8_300_000_000L)),
                Optional.of(new HeightBand(Datum.STANDARD_PRESSURE, 8_000, 25_000)),
                List.of(),
                Optional.of(timeUs - HOUR_US),
                Optional.empty())
            .content();
    Officer officer =
        Officer.sign(
            SigningKey.generate(TemporaryLine.RANDOM),
            line.id(),
            TemporaryLine.randomBytes(Officer.NONCE_BYTES),
            timeUs,
            new Officer.Act(Kind.STOP.code(), Mode.TEST, content));
    return Statements.sign(
        session.nodeKey, stopHeader(line.id(), Mode.TEST, timeUs), content, officer);
  }

  private Header stopHeader(LineId id, Mode mode, long timeUs) {
    return line.nextHeader(id, TemporaryLine.NODE, mode, Kind.STOP.code(), timeUs);
  }

  private Statement signStop(LineId id, Mode mode) {
    CborMap content = PeerSession.message(Kind.STOP, session.nextText()).content();
    return Statements.sign(session.nodeKey, stopHeader(id, mode, TemporaryLine.nowUs()), content);
  }

  void checkDuplicates() throws IOException {
    Statement stop = session.deliverWithReceipt(session.signMessage(Kind.STOP));
    int mark = session.mark();
    session.deliver(stop);
    session.awaitArrival(
        mark, isReceiptFor(stop), "The peer did not repeat its DELIVERED for a repeated STOP.");
    session.expectOnScreen(
        "There was exactly one alarm for " + describe(stop) + ", which was sent twice.",
        screen -> screen.countAlarms(stop) == 1);
  }

  void checkVerification() throws IOException {
    Statement forged = session.signMessage(Kind.STOP);
    byte[] damaged = forged.bytes();
    damaged[damaged.length - forged.signature().length] ^= 1;
    session.expectRefusal(damaged, RefusalCodes.SIGNATURE, "a STOP with a wrong signature");
    Statement foreign = signStop(LineId.of(TemporaryLine.randomBytes(LineId.BYTES)), Mode.TEST);
    session.expectRefusal(foreign.bytes(), Refusals.WRONG_LINE.code(), "a STOP of another line");
    session.expectRefusal(new byte[] {1}, RefusalCodes.MALFORMED, "a body that is no statement");
    session.expectNoReceipt(List.of(forged, foreign));
    session.expectOnScreen(
        "There was no alarm for %s or %s.".formatted(describe(forged), describe(foreign)),
        screen -> screen.countAlarms(forged) == 0 && screen.countAlarms(foreign) == 0);
    // A forgery has the id of the genuine statement, and must not block it.
    session.deliverWithReceipt(forged);
  }

  void checkOtherMode() throws IOException {
    Statement exercise = session.deliver(signStop(line.id(), Mode.EXERCISE));
    session.expectNoReceipt(List.of(exercise));
    expectInEffect(exercise, false);
  }

  void checkUnknownContent() throws IOException {
    SigningKey officerKey = SigningKey.generate(TemporaryLine.RANDOM);
    session.deliver(
        line.signUrgent(line.rootKey, new KeyBody.EnrolOfficer("Test", officerKey.publicKey())));
    CborMap content = CborMap.builder().put(3, 0).put(99, "unknown").build();
    Statement stop =
        Statements.sign(
            session.nodeKey, stopHeader(line.id(), Mode.TEST, TemporaryLine.nowUs()), content);
    session.deliver(stop);
    session.expectOnScreen(
        "A new STOP without a readable text has raised an alarm.",
        screen -> screen.countAlarms(stop) > 0);
  }

  void checkAnswers() throws IOException {
    Statement stop = session.deliverWithReceipt(session.signMessage(Kind.STOP));
    Statement check = session.deliverWithReceipt(session.signMessage(Kind.LINE_CHECK));
    Predicate<PeerArrival> isAcknowledgement =
        each ->
            each.body() instanceof MessageBody.Accepted accepted
                && accepted.message().equals(stop.id());
    DutyFailure.require(
        session
            .findArrival(0, isAcknowledgement.or(isAnswerTo(stop)).or(isAnswerTo(check)))
            .isEmpty(),
        "The peer acknowledged or answered a message before its officer did.");
    session.perform("ack " + stop.id(), "Acknowledge " + describe(stop) + ".");
    session.awaitArrival(0, isAcknowledgement, "No ACCEPTED arrived for " + describe(stop) + ".");
    requestAnswer(stop, Word.UNABLE);
    requestAnswer(check, Word.ROGER);
  }

  private static Predicate<PeerArrival> isAnswerTo(Statement message) {
    return each ->
        each.body() instanceof MessageBody.Answer answer && answer.message().equals(message.id());
  }

  private void requestAnswer(Statement message, Word word) throws IOException {
    session.perform(
        "answer " + message.id() + " " + word,
        "Answer " + describe(message) + " with " + word + ".");
    PeerArrival arrival =
        session.awaitArrival(
            0, isAnswerTo(message), "No ANSWER arrived for " + describe(message) + ".");
    DutyFailure.require(
        ((MessageBody.Answer) arrival.body()).word() == word,
        "Field word: %s has the number %d.".formatted(word, word.code()));
  }

  void checkSending() throws IOException {
    for (Kind kind : KINDS) {
      session.confirm(session.request(kind));
    }
  }

  void checkResending() throws IOException {
    Statement check;
    Statement stop;
    session.inbox.setDiskFull(true);
    try {
      check = session.deliverWithReceipt(session.signMessage(Kind.LINE_CHECK));
      stop = session.request(Kind.STOP);
    } finally {
      session.inbox.setDiskFull(false);
    }
    session.awaitArrival(
        0,
        isReceiptFor(check).and(each -> each.status() == 204),
        "The peer did not resend a DELIVERED after status 503.");
    Predicate<PeerArrival> isStop = each -> each.statement().equals(stop) && each.status() == 204;
    session.awaitArrival(0, isStop, "The peer did not resend the same STOP after status 503.");
    session.await(
        () -> session.inbox.arrivals().stream().filter(isStop).count() > 1,
        "The peer did not resend a STOP that got status 204 but no receipt.");
    session.confirm(stop);
  }

  void checkProgress() throws IOException {
    Statement stop = session.request(Kind.STOP);
    session.expectOnScreen(
        "The screen does not yet show " + describe(stop) + " as delivered.",
        screen -> !screen.shows(stop, "delivered"));
    session.confirm(stop);
    session.expectOnScreen(
        "The screen now shows " + describe(stop) + " as delivered.",
        screen -> screen.shows(stop, "delivered"));
    session.deliver(session.sign(new MessageBody.Displayed(stop.id(), "ops")));
    session.deliver(session.sign(new MessageBody.Accepted(stop.id(), "ops", "Test")));
    session.deliver(
        session.sign(
            new MessageBody.Answer(
                stop.id(), Word.UNABLE, Optional.of("Low fuel"), Optional.empty())));
    session.expectOnScreen(
        "The screen shows the answer UNABLE, “Low fuel”, to " + describe(stop) + ".",
        screen -> screen.shows(stop, "UNABLE") && screen.shows(stop, "Low fuel"));
  }

  private static String keepOutText() {
    return KeepOutText.PREFIX
        + "20 NM around 47.05N 8.3E, GND to FL250, from %s until lifted."
            .formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS));
  }

  void checkStayingInEffect() throws IOException {
    Statement keepOut =
        session.deliver(session.sign(PeerSession.message(Kind.STOP, keepOutText())));
    requestAnswer(keepOut, Word.WILCO);
    expectInEffect(keepOut, true);
    session.deliverWithReceipt(signLifting(Kind.STOP, keepOut));
    expectInEffect(keepOut, false);

    Statement overtaken = session.signMessage(Kind.DISTRESS);
    session.deliver(signLifting(Kind.DISTRESS, overtaken));
    session.deliver(overtaken);
    expectInEffect(overtaken, false);
  }

  private Statement signLifting(Kind kind, Statement message) {
    Instant signedAt = Micros.toInstant(message.header().timeUs());
    return session.sign(
        PeerSession.message(Kind.WARNING, LiftText.format(kind, signedAt, message.id())));
  }

  void expectInEffect(Statement message, boolean expected) throws IOException {
    session.expectOnScreen(
        "The screen %s %s as in effect."
            .formatted(expected ? "shows" : "does not show", describe(message)),
        screen -> screen.shows(message, "in-effect") == expected);
  }

  void checkLifting() throws IOException {
    Statement stop = session.request(Kind.STOP);
    session.confirm(stop);
    int mark = session.mark();
    session.perform("lift " + stop.id(), "Lift " + describe(stop) + ".");
    DutyFailure.require(
        MessageMeaning.of(awaitMessage(mark)).equals(new MessageMeaning.Lifting(stop.id())),
        "Fields kind and text: a lifting is a WARNING such as: LIFTED: words [" + stop.id() + "]");
  }

  /** Tests the optional keep-out, and returns whether the peer offers it. */
  boolean checkKeepOut() throws IOException {
    int mark = session.mark();
    if (!session.operator.perform(
        "keep-out 47.05 8.3 20",
        "If the program can, send a keep-out of 20 NM around 47.05 N 8.3 E.")) {
      return false;
    }
    MessageBody.Message message = awaitMessage(mark);
    DutyFailure.require(
        MessageMeaning.of(message) instanceof MessageMeaning.KeepOut,
        ("Field text: a node would not treat the %s “%s” as a keep-out, which is a STOP with no"
                + " position, band, notices or passedUs, and with a text such as “%s”.")
            .formatted(message.kind().displayName(), message.text().orElse(""), keepOutText()));
    return true;
  }

  /** Waits for a message that has not arrived before the mark, and confirms it. */
  private MessageBody.Message awaitMessage(int mark) {
    List<Statement> earlier =
        session.inbox.arrivals().stream().limit(mark).map(PeerArrival::statement).toList();
    PeerArrival arrival =
        session.awaitArrival(
            mark,
            each -> each.body().kind().isMessage() && !earlier.contains(each.statement()),
            "No message arrived.");
    session.confirm(arrival.statement());
    return (MessageBody.Message) arrival.body();
  }
}
