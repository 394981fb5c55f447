package hotline.interop;

import hotline.api.RefusalCodes;
import hotline.interop.TesterInbox.PeerHeartbeat;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.disclosure.PartyFile;
import hotline.line.rule.Refusals;
import hotline.record.signature.KeyId;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The checks of the profile's sections on keys, heartbeats and restarts. */
final class ContinuityDuties {
  /** The longest silence that is tolerated between heartbeats, which are due every 4 s. */
  private static final Duration HEARTBEAT_GAP_MAX = Duration.ofSeconds(15);

  private static final Duration CLOCK_DIFFERENCE_MAX = Duration.ofMinutes(1);

  private final PeerSession session;
  private final TemporaryLine line;

  ContinuityDuties(PeerSession session) {
    this.session = session;
    this.line = session.line;
  }

  private Statement signStop(SigningKey key) {
    return line.signUrgent(key, PeerSession.message(Kind.STOP, session.nextText()));
  }

  void checkEnrolment() {
    SigningKey next = SigningKey.generate(TemporaryLine.RANDOM);
    KeyBody enrolment = new KeyBody.Enrol(TemporaryLine.NODE, next.publicKey());
    session.expectRefusal(
        session.sign(enrolment).bytes(),
        Refusals.KEYS_BY_ROOT.code(),
        "a KEY-ENROL that is signed with a node key");
    Statement stop = signStop(next);
    session.expectRefusal(stop.bytes(), RefusalCodes.SIGNATURE, "a STOP with an unknown key");
    session.deliver(line.signUrgent(line.rootKey, enrolment));
    session.deliverWithReceipt(stop);
    session.nodeKey = next;
    session.deliverWithReceipt(
        line.signUrgent(
            line.nodeKey, PeerSession.message(Kind.LINE_CHECK, "Signed with the earlier key.")));
    session.expectRefusal(
        line.signAs(next, line.host.party(), PartyFile.ROOT_NODE, Lane.URGENT, enrolment).bytes(),
        RefusalCodes.SIGNATURE,
        "an enrolled key that signs as the root");

    SigningKey third = SigningKey.generate(TemporaryLine.RANDOM);
    enrol(third, Mode.EXERCISE);
    session.deliverWithReceipt(
        line.signUrgent(
            third, PeerSession.message(Kind.LINE_CHECK, "Key enrolled in another mode.")));
  }

  private void enrol(SigningKey key, Mode mode) {
    session.deliver(
        line.signUrgent(
            line.rootKey, mode, new KeyBody.Enrol(TemporaryLine.NODE, key.publicKey())));
  }

  void checkRevocation() throws IOException {
    SigningKey old = line.nodeKey;
    DutyFailure.require(
        !session.nodeKey.publicKey().equals(old.publicKey()),
        "A key cannot be revoked, because the peer did not accept its successor.");
    KeyBody revocation = new KeyBody.Revoke(old.publicKey(), "Test");
    session.expectRefusal(
        session.sign(revocation).bytes(),
        Refusals.KEYS_BY_ROOT.code(),
        "a KEY-REVOKE that is signed with a node key");
    Statement accepted = session.deliverWithReceipt(signStop(old));
    session.deliver(line.signUrgent(line.rootKey, revocation));
    expectOldKeyRefused("a STOP with a revoked key");
    enrol(old, Mode.TEST);
    expectOldKeyRefused("a STOP with a revoked key that was enrolled again");
    session.expectStillInEffect(accepted, "the revocation of its key");

    SigningKey unknown = SigningKey.generate(TemporaryLine.RANDOM);
    session.deliver(
        line.signUrgent(
            line.rootKey, Mode.EXERCISE, new KeyBody.Revoke(unknown.publicKey(), "Test")));
    enrol(unknown, Mode.TEST);
    session.expectRefusal(
        signStop(unknown).bytes(),
        Refusals.KEY_REVOKED.code(),
        "a STOP with a key that was revoked in another mode before its enrolment");
  }

  private void expectOldKeyRefused(String description) {
    session.expectRefusal(signStop(line.nodeKey).bytes(), Refusals.KEY_REVOKED.code(), description);
  }

  void checkReplacingKey() throws IOException {
    int mark = session.mark();
    session.perform(
        "replace-key", "Replace the node key: enrol a new one, and revoke the old one.");
    KeyBody enrolment =
        (KeyBody)
            session
                .awaitArrival(
                    mark, each -> each.body() instanceof KeyBody.Enrol, "No KEY-ENROL arrived.")
                .body();
    List<KeyId> oldKeys =
        line.peer.nodes().stream().map(PartyFile.Node::key).map(key -> key.id()).toList();
    session.awaitArrival(
        mark,
        each -> each.body() instanceof KeyBody.Revoke revoke && oldKeys.contains(revoke.key().id()),
        "No KEY-REVOKE arrived whose field key is the node key of the party file.");
    Statement check = session.request(Kind.LINE_CHECK);
    session.confirm(check);
    DutyFailure.require(
        check.keyId().equals(enrolment.key().id()), "Field kid: this is not the enrolled key.");
  }

  void checkSendingHeartbeats() {
    int count = session.inbox.heartbeats().size();
    // The next duty needs a failed heartbeat, so one wait serves both.
    session.inbox.setBehindFailedGateway(true);
    session.await(() -> session.inbox.heartbeats().size() > count, "No further heartbeat arrived.");
    List<PeerHeartbeat> heartbeats = session.inbox.heartbeats();
    Instant previous = heartbeats.getFirst().at();
    for (PeerHeartbeat heartbeat : heartbeats) {
      Instant date = heartbeat.date();
      DutyFailure.require(
          date != null
              && Duration.between(date, heartbeat.at()).abs().compareTo(CLOCK_DIFFERENCE_MAX) <= 0,
          "Header Date: it is missing or invalid, or differs from this clock by over a minute.");
      Duration gap = Duration.between(previous, heartbeat.at());
      DutyFailure.require(
          gap.compareTo(HEARTBEAT_GAP_MAX) <= 0,
          "No heartbeat arrived for " + gap.toSeconds() + " s.");
      previous = heartbeat.at();
    }
  }

  void checkReportingOutage() throws IOException {
    session.inbox.setBehindFailedGateway(true);
    try {
      session.expectOnScreen(
          "Within 20 s, the screen shows that the host is unreachable.",
          PeerOperator.PeerScreen::showsUnreachable);
    } finally {
      session.inbox.setBehindFailedGateway(false);
    }
    session.expectOnScreen(
        "Within 10 s, the screen no longer shows that the host is unreachable.",
        screen -> !screen.showsUnreachable());
  }

  void checkRestart() throws IOException {
    Statement sent = session.request(Kind.DISTRESS);
    Statement lifted = session.deliver(session.signMessage(Kind.STOP));
    session.deliver(session.sign(LiftingDuties.liftingOf(lifted)));
    Statement received = session.deliver(session.signMessage(Kind.STOP));
    // Status 503 keeps the peer from waiting longer and longer before it resends.
    session.inbox.setDiskFull(true);
    int mark;
    try {
      session.operator.restart();
      session.expectInEffect(received, true);
      session.expectInEffect(lifted, false);
      mark = session.mark();
    } finally {
      session.inbox.setDiskFull(false);
    }
    session.awaitArrival(
        mark,
        each -> each.statement().equals(sent),
        "After the restart, the peer did not resend a DISTRESS that had no receipt.");
    session.confirm(sent);
    if (!session.nodeKey.publicKey().equals(line.nodeKey.publicKey())) {
      expectOldKeyRefused("a STOP with a key that was revoked before the restart");
    }
    session.deliverWithReceipt(session.signMessage(Kind.LINE_CHECK));
    session.confirm(session.request(Kind.LINE_CHECK));
  }
}
