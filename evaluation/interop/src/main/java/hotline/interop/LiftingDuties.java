package hotline.interop;

import static hotline.interop.PeerSession.describe;

import hotline.api.RefusalCodes;
import hotline.interop.TesterInbox.PeerArrival;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.line.message.KeepOutText;
import hotline.line.message.LiftText;
import hotline.line.message.MessageMeaning;
import hotline.node.base.Micros;
import hotline.record.statement.Statement;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The checks of the profile's section on STOPs, keep-outs and liftings. */
final class LiftingDuties {
  private final PeerSession session;
  private final MessageDuties messages;

  LiftingDuties(PeerSession session, MessageDuties messages) {
    this.session = session;
    this.messages = messages;
  }

  static String keepOutText() {
    return KeepOutText.PREFIX
        + "20 NM around 47.05N 8.3E, GND to FL250, from %s until lifted."
            .formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS));
  }

  void checkStayingInEffect() throws IOException {
    Statement other = session.deliver(session.signMessage(Kind.STOP));
    Statement keepOut =
        session.deliver(session.sign(PeerSession.message(Kind.STOP, keepOutText())));
    messages.requestAnswer(keepOut, Word.WILCO);
    session.expectStillInEffect(keepOut, "the answer");
    checkFalseLiftings(other);
    session.deliverWithReceipt(session.sign(liftingOf(keepOut)));
    session.expectInEffect(keepOut, false);
    session.expectStillInEffect(other, "the lifting of another STOP");

    Statement overtaken = session.signMessage(Kind.DISTRESS);
    session.deliver(session.sign(liftingOf(overtaken)));
    session.deliverWithReceipt(overtaken);
    session.expectInEffect(overtaken, false);

    Statement own = session.request(Kind.STOP);
    session.confirm(own);
    session.deliverWithReceipt(session.sign(liftingOf(own)));
    session.expectStillInEffect(own, "a lifting by the party that did not send it");
  }

  private void checkFalseLiftings(Statement stop) throws IOException {
    MessageBody.Message lifting = liftingOf(stop);
    String text = lifting.text().orElseThrow();
    for (String each :
        List.of(
            "Our STOP [" + stop.id() + "] still stands.",
            "NOT " + text,
            text + " Disregard.",
            text + "\nDisregard.")) {
      session.deliverWithReceipt(session.sign(PeerSession.message(Kind.WARNING, each)));
    }
    session.expectStillInEffect(stop, "WARNINGs that mention its id but are not liftings");
    for (Kind kind : List.of(Kind.STOP, Kind.LINE_CHECK)) {
      session.deliverWithReceipt(session.sign(PeerSession.message(kind, text)));
    }
    session.expectStillInEffect(stop, "other kinds of message with the text of a lifting");
    session.expectNoReceipt(session.deliverInOtherModes(lifting));
    session.expectStillInEffect(stop, "a lifting in another mode (duty 12)");
    Statement forged = session.sign(lifting);
    String description = "a lifting with a wrong signature (duty 11)";
    session.expectRefusal(
        TemporaryLine.damageSignature(forged.bytes()), RefusalCodes.SIGNATURE, description);
    session.expectNoReceipt(List.of(forged));
    session.expectStillInEffect(stop, description);
  }

  static MessageBody.Message liftingOf(Statement message) {
    Kind kind = Kind.ofCode(message.header().kind()).orElseThrow();
    Instant signedAt = Micros.toInstant(message.header().timeUs());
    return PeerSession.message(Kind.WARNING, LiftText.format(kind, signedAt, message.id()));
  }

  void checkLifting() throws IOException {
    requestLifting(session.request(Kind.STOP));
    requestLifting(session.request(Kind.DISTRESS));
    Statement received = session.deliverWithReceipt(session.signMessage(Kind.STOP));
    DutyFailure.require(
        !session.operator.perform(
            "lift " + received.id(),
            "Try to lift " + describe(received) + ", which the host sent."),
        "The peer let its officer lift a STOP of the host.");
  }

  private void requestLifting(Statement stop) throws IOException {
    session.confirm(stop);
    int mark = session.mark();
    session.perform("lift " + stop.id(), "Lift " + describe(stop) + ".");
    DutyFailure.require(
        MessageMeaning.of(awaitMessage(mark)).equals(new MessageMeaning.Lifting(stop.id())),
        "Fields kind and text: a lifting is a WARNING such as: LIFTED: words [" + stop.id() + "]");
    session.expectInEffect(stop, false);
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
