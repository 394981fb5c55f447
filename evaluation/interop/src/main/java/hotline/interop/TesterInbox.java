package hotline.interop;

import hotline.api.RefusalCodes;
import hotline.cli.check.StatementExplanation;
import hotline.line.Admission;
import hotline.line.Entry;
import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.body.Body;
import hotline.line.body.KeyBody;
import hotline.line.body.MessageBody;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.InclusionPromise;
import hotline.line.disclosure.Nonce;
import hotline.line.disclosure.PartyFile;
import hotline.line.rule.Refusals;
import hotline.node.base.Micros;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerProblems;
import hotline.node.urgent.LateRule;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Answers the peer's calls as a host would, and remembers them for the checks. A statement that
 * breaks the profile is refused and becomes a fault of the duty under test. This class is
 * thread-safe.
 */
final class TesterInbox implements PeerEndpoints {
  private static final int CALLS_MAX = 100_000;

  /** A valid urgent statement of the peer, and the status with which it was answered. */
  record PeerArrival(Statement statement, Body body, int status) {}

  /** A heartbeat of the peer, and the time in its Date header if it had a valid one. */
  record PeerHeartbeat(Instant at, @Nullable Instant date) {}

  /** A statement that breaks the profile. */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  record FaultyStatement(String reason, byte[] bytes) {}

  /** The Date header of the call that the current thread handles. */
  private static final ThreadLocal<Instant> DATE_OF_CALL = new ThreadLocal<>();

  private final TemporaryLine line;
  private final LineState state;
  private final List<PartyFile.Node> peerKeys;
  private final Map<KeyId, Long> revocationTimesUs = new HashMap<>();
  private final Map<String, Statement> statementsByNumber = new HashMap<>();
  private final List<PeerArrival> arrivals = new ArrayList<>();
  private final List<PeerHeartbeat> heartbeats = new ArrayList<>();
  private final Set<Hash> reportedFaults = new HashSet<>();
  private @Nullable FaultyStatement fault;
  private boolean isDiskFull;
  private boolean isBehindFailedGateway;

  TesterInbox(TemporaryLine line) {
    this.line = line;
    this.state = LineState.of(line.id());
    this.peerKeys = new ArrayList<>(line.peer.nodes());
    peerKeys.add(new PartyFile.Node(PartyFile.ROOT_NODE, line.peer.root()));
    for (Statement statement : line.firstEntries()) {
      Outcome outcome = state.apply(nextEntry(state, statement));
      if (outcome.verdict() != Verdict.ACCEPTED) {
        throw new IllegalStateException("cannot found the line: " + outcome.sentence());
      }
    }
  }

  private static Entry nextEntry(LineState state, Statement statement) {
    long index = state.appliedEntryCount();
    boolean hasValidBasis = statement.header().basis() == null;
    return new Entry(index, statement.bytes(), hasValidBasis, true, false, Optional.empty());
  }

  @Override
  public void onPeerTime(String party, Instant peerTime) {
    DATE_OF_CALL.set(peerTime);
  }

  @Override
  public PeerReply serveFile(Log log, String path) {
    return PeerReply.empty(404);
  }

  @Override
  public synchronized PeerReply post(Call call, byte[] body) {
    Instant date = DATE_OF_CALL.get();
    DATE_OF_CALL.remove();
    if (call != Call.URGENT && call != Call.STATEMENTS) {
      return PeerProblems.problem(404, RefusalCodes.NOT_HERE, "The profile has no such call.");
    }
    if (arrivals.size() + heartbeats.size() + reportedFaults.size() >= CALLS_MAX) {
      return PeerProblems.problem(429, RefusalCodes.BUSY, "The peer has made too many calls.");
    }
    if (body.length == 0) {
      if (call == Call.URGENT) {
        heartbeats.add(new PeerHeartbeat(Instant.now(), date));
      }
      return isBehindFailedGateway
          ? PeerReply.empty(404)
          : PeerProblems.problem(422, RefusalCodes.MALFORMED, "This is not a statement.");
    }
    try {
      String reason = StatementExplanation.of(body).fault();
      if (reason != null) {
        throw new DutyFailure(reason);
      }
      Statement statement = (Statement) Statements.parse(body);
      checkHeaderAndSignature(statement, call);
      return call == Call.URGENT ? receiveUrgent(statement) : record(statement);
    } catch (DutyFailure e) {
      String reason = String.valueOf(e.getMessage());
      if (reportedFaults.add(Merkle.plain(body)) && fault == null) {
        fault = new FaultyStatement(reason, body);
      }
      return PeerProblems.problem(422, RefusalCodes.MALFORMED, reason);
    }
  }

  private void checkHeaderAndSignature(Statement statement, Call call) {
    Header header = statement.header();
    DutyFailure.require(
        header.line().equals(line.id()), "Field line: this is not the SHA-256 of the genesis.");
    DutyFailure.require(
        header.chain().party().equals(line.peer.party()),
        "Field party: this is not the name in the party file.");
    DutyFailure.require(header.mode() == Mode.TEST, "Field mode: a test line needs the mode 2.");
    DutyFailure.require(
        (header.chain().lane() == Lane.URGENT) == (call == Call.URGENT),
        "Field lane: lane 0 goes to the call urgent, and lane 1 to the call statements.");
    PublicKey key =
        peerKeys.stream()
            .filter(each -> each.name().equals(header.chain().node()))
            .map(PartyFile.Node::key)
            .filter(each -> each.id().equals(statement.keyId()))
            .findFirst()
            .orElseThrow(() ->
                new DutyFailure(
                    "Field kid: neither the party file nor an enrolment gives the node %s this key."
                        .formatted(header.chain().node())));
    DutyFailure.require(
        statement.signedBy(key),
        "Field signature: it does not verify. Check the Sig_structure and its external_aad.");
    Statement earlier =
        statementsByNumber.putIfAbsent(header.chain() + " " + header.sequence(), statement);
    DutyFailure.require(
        earlier == null || earlier.id().equals(statement.id()),
        "Field sequence: another statement already has this number and incarnation.");
    Duration age = Duration.between(Micros.toInstant(header.timeUs()), Instant.now());
    DutyFailure.require(
        earlier != null || age.abs().compareTo(LateRule.ALARM_AGE_MAX) < 0,
        "Field timeUs: it means " + Micros.toInstant(header.timeUs()) + ", which is not now.");
  }

  private PeerReply receiveUrgent(Statement statement) {
    Body body = Body.of(statement).orElseThrow();
    Long revokedUs = revocationTimesUs.get(statement.keyId());
    if (revokedUs != null) {
      DutyFailure.require(
          statement.header().timeUs() <= revokedUs, "Field kid: the peer has revoked this key.");
      return PeerProblems.problem(422, Refusals.KEY_REVOKED.code(), "The key has been revoked.");
    }
    switch (body) {
      case MessageBody.Displayed displayed -> requirePost(displayed.post());
      case MessageBody.Accepted accepted -> requirePost(accepted.post());
      case KeyBody.Enrol(String node, PublicKey key) -> {
        DutyFailure.require(
            line.peer.nodes().stream().anyMatch(each -> each.name().equals(node)),
            "Field node of the KEY-ENROL: the party file has no such node.");
        peerKeys.add(new PartyFile.Node(node, key));
      }
      case KeyBody.Revoke revoke ->
          revocationTimesUs.putIfAbsent(revoke.key().id(), statement.header().timeUs());
      default -> {}
    }
    arrivals.add(new PeerArrival(statement, body, isDiskFull ? 503 : 204));
    return isDiskFull
        ? PeerProblems.problem(503, RefusalCodes.DISK, "The test pretends that its disk is full.")
        : PeerReply.empty(204);
  }

  private void requirePost(String post) {
    DutyFailure.require(
        line.peer.posts().contains(post), "Field post: the party file has no post " + post + ".");
  }

  /** Applies the line's rules to a routine statement, and returns the host's promise. */
  private PeerReply record(Statement statement) {
    long index = state.appliedEntryCount();
    switch (Admission.check(state, statement, false, Optional.empty())) {
      case Admission.Refuse refusal ->
          throw new DutyFailure(refusal.sentence() + " [" + refusal.code() + "]");
      case Admission.Duplicate duplicate -> index = duplicate.index().orElse(index);
      case Admission.Admit _ -> {
        boolean hadTerms = hasTerms();
        Outcome outcome = state.apply(nextEntry(state, statement));
        DutyFailure.require(
            hadTerms || outcome.verdict() == Verdict.ACCEPTED,
            outcome.sentence() + " [" + outcome.code() + "]");
      }
    }
    long nowUs = TemporaryLine.nowUs();
    Document.Header header =
        new Document.Header(
            line.id(),
            line.host.party(),
            TemporaryLine.NODE,
            line.peer.party(),
            DocumentType.PROMISE,
            Nonce.of(TemporaryLine.randomBytes(Nonce.LENGTH_BYTES)),
            nowUs);
    InclusionPromise promise =
        new InclusionPromise(1, index, Merkle.leaf(statement.bytes()), nowUs);
    return PeerReply.cose(200, Document.sign(line.logKey, header, promise.toPayload()).bytes());
  }

  synchronized boolean hasTerms() {
    return state.terms().isPresent();
  }

  /** Returns every valid urgent statement so far, once for each time that it was sent. */
  synchronized List<PeerArrival> arrivals() {
    return List.copyOf(arrivals);
  }

  synchronized List<PeerHeartbeat> heartbeats() {
    return List.copyOf(heartbeats);
  }

  /** Returns the first fault since the last call of this method. */
  synchronized Optional<FaultyStatement> takeFault() {
    Optional<FaultyStatement> taken = Optional.ofNullable(fault);
    fault = null;
    return taken;
  }

  /** Sets whether urgent statements are answered with 503. */
  synchronized void setDiskFull(boolean value) {
    isDiskFull = value;
  }

  /** Sets whether heartbeats are answered with 404, as by a gateway whose node is down. */
  synchronized void setBehindFailedGateway(boolean value) {
    isBehindFailedGateway = value;
  }
}
