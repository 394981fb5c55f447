package hotline.interop;

import static hotline.interop.PeerSession.describe;
import static hotline.interop.PeerSession.isReceiptFor;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.api.RefusalCodes;
import hotline.interop.TesterInbox.PeerArrival;
import hotline.line.body.Address;
import hotline.line.body.Body;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.line.disclosure.PartyFile;
import hotline.line.rule.Refusals;
import hotline.record.cbor.CborMap;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Officer;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The checks of the profile's sections on receiving and sending. */
final class MessageDuties {
  private static final List<Kind> KINDS =
      List.of(Kind.STOP, Kind.DISTRESS, Kind.WARNING, Kind.LINE_CHECK);
  private static final long MINUTE_US = 60_000_000L;
  private static final long HOUR_US = 60 * MINUTE_US;
  private static final int UNASSIGNED_KIND = 200;

  private final PeerSession session;
  private final TemporaryLine line;

  MessageDuties(PeerSession session) {
    this.session = session;
    this.line = session.line;
  }

  void checkReceipts() {
    KINDS.forEach(kind -> session.deliverWithReceipt(session.signMessage(kind)));
    Statement toUnknownPost =
        session.deliverWithReceipt(
            session.sign(
                new MessageBody.Message(
                    Kind.WARNING,
                    List.of(new Address(line.peer.party(), Optional.of("no-such-post"))),
                    Optional.empty(),
                    Optional.of("To an unknown post."),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of())));
    session.expectNoReceipt(
        List.of(session.deliver(session.sign(new MessageBody.Delivered(toUnknownPost.id())))));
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

    session.deliverWithAlarm(signDated(Kind.DISTRESS, -48 * HOUR_US), "is two days old");
    session.deliverWithAlarm(signDated(Kind.WARNING, -5 * MINUTE_US), "is five minutes old");
    session.deliverWithAlarm(signDated(Kind.STOP, MINUTE_US), "is dated a minute ahead");
    session.deliverWithAlarm(signDated(Kind.DISTRESS, 48 * HOUR_US), "is dated two days ahead");
    session.deliverWithAlarm(
        session.sign(MessageBody.Message.withoutContent(Kind.STOP)), "has no text");
    Statement keepOut = session.sign(PeerSession.message(Kind.STOP, LiftingDuties.keepOutText()));
    session.deliverWithAlarm(keepOut, "is a keep-out");
    session.deliverWithAlarm(session.sign(LiftingDuties.liftingOf(keepOut)), "is a lifting");
  }

  private Statement signDated(Kind kind, long offsetUs) {
    return signContent(
        line.id(), kind.code(), offsetUs, PeerSession.message(kind, session.nextText()).content());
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
    Header header =
        line.nextHeader(line.id(), TemporaryLine.NODE, Mode.TEST, Kind.STOP.code(), timeUs);
    return Statements.sign(session.nodeKey, header, content, officer);
  }

  private Statement signContent(LineId id, int kind, long offsetUs, CborMap content) {
    long timeUs = TemporaryLine.nowUs() + offsetUs;
    return Statements.sign(
        session.nodeKey, line.nextHeader(id, TemporaryLine.NODE, Mode.TEST, kind, timeUs), content);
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
    session.deliverWithAlarm(
        session.sign(Body.of(stop).orElseThrow()),
        "has now been sent as a new message with the same text");
  }

  void checkVerification() throws IOException {
    Body stop = PeerSession.message(Kind.STOP, session.nextText());
    Statement forged = session.sign(stop);
    session.expectRefusal(
        TemporaryLine.damageSignature(forged.bytes()),
        RefusalCodes.SIGNATURE,
        "a STOP with a wrong signature");
    LineId otherLine = LineId.of(TemporaryLine.randomBytes(LineId.BYTES));
    Statement foreign = signContent(otherLine, Kind.STOP.code(), 0, stop.content());
    session.expectRefusal(foreign.bytes(), Refusals.WRONG_LINE.code(), "a STOP of another line");
    SigningKey key = session.nodeKey;
    Statement routine = line.signAs(key, line.host.party(), TemporaryLine.NODE, Lane.ROUTINE, stop);
    session.expectRefusal(routine.bytes(), RefusalCodes.MALFORMED, "a STOP in lane 1");
    Statement asPeer = line.signAs(key, line.peer.party(), TemporaryLine.NODE, Lane.URGENT, stop);
    session.expectRefusal(asPeer.bytes(), RefusalCodes.WRONG_PARTY, "a STOP of another party");
    Statement asRoot = line.signAs(key, line.host.party(), PartyFile.ROOT_NODE, Lane.URGENT, stop);
    session.expectRefusal(
        asRoot.bytes(), RefusalCodes.SIGNATURE, "a STOP with the key of another node");
    session.expectRefusal(new byte[] {1}, RefusalCodes.MALFORMED, "a body that is no statement");
    List<Statement> refused = List.of(forged, foreign, routine, asPeer, asRoot);
    session.expectNoReceipt(refused);
    session.expectOnScreen(
        "There was no alarm for " + describe(forged) + ".",
        screen -> refused.stream().allMatch(each -> screen.countAlarms(each) == 0));
    // A forgery has the id of the genuine statement, and must not block it.
    session.deliverWithReceipt(forged);
    session.expectRefusal(
        TemporaryLine.damageSignature(forged.bytes()),
        RefusalCodes.SIGNATURE,
        "a forged copy of a stored STOP");
  }

  /**
   * Tests messages in another mode. Replies, liftings and keys are tested with their own duties.
   */
  void checkOtherMode() throws IOException {
    List<Statement> stops =
        session.deliverInOtherModes(PeerSession.message(Kind.STOP, session.nextText()));
    session.expectNoReceipt(stops);
    session.expectOnScreen(
        "The screen does not show " + describe(stops.getFirst()) + " as in effect.",
        screen -> stops.stream().noneMatch(each -> screen.shows(each, "in-effect")));
  }

  void checkUnknownContent() throws IOException {
    SigningKey officerKey = SigningKey.generate(TemporaryLine.RANDOM);
    session.deliver(
        line.signUrgent(line.rootKey, new KeyBody.EnrolOfficer("Test", officerKey.publicKey())));
    CborMap content = CborMap.builder().put(3, 0).put(99, "unknown").build();
    session.expectNoReceipt(
        List.of(session.deliver(signContent(line.id(), UNASSIGNED_KIND, 0, content))));
    for (Kind kind : List.of(Kind.STOP, Kind.DISTRESS)) {
      Statement message =
          session.deliverWithReceipt(signContent(line.id(), kind.code(), 0, content));
      session.expectOnScreen(
          "A new %s without a readable text has raised an alarm, and is in effect."
              .formatted(kind.displayName()),
          screen -> screen.countAlarms(message) > 0 && screen.shows(message, "in-effect"));
    }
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

  void requestAnswer(Statement message, Word word) throws IOException {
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
    session.deliverInOtherModes(new MessageBody.Delivered(stop.id()));
    session.awaitArrival(
        session.mark(),
        isStop,
        "The peer did not resend a STOP that got status 204, but no receipt in the line's mode.");
    session.confirm(stop);
  }

  void checkProgress() throws IOException {
    Statement stop = session.request(Kind.STOP);
    session.expectOnScreen(
        "The screen does not yet show " + describe(stop) + " as delivered.",
        screen -> !screen.shows(stop, "delivered"));
    session.deliverInOtherModes(new MessageBody.Delivered(stop.id()));
    session.expectNoReceipt(
        session.deliverInOtherModes(
            new MessageBody.Answer(stop.id(), Word.WILCO, Optional.empty(), Optional.empty())));
    session.expectOnScreen(
        "After replies in another mode (duty 12), %s counts as neither delivered nor answered."
            .formatted(describe(stop)),
        screen -> !screen.shows(stop, "delivered") && !screen.shows(stop, "WILCO"));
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
}
