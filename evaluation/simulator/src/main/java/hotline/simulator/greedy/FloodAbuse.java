package hotline.simulator.greedy;

import hotline.line.LineState;
import hotline.line.body.Body;
import hotline.line.body.BreachBody;
import hotline.line.body.ChannelState;
import hotline.line.body.EventTime;
import hotline.line.body.FileBody;
import hotline.line.body.IncidentBody;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.StatusBody;
import hotline.line.body.TermsBody;
import hotline.line.body.WatchBody;
import hotline.line.body.Word;
import hotline.line.notice.Notice;
import hotline.line.terms.Clauses;
import hotline.line.terms.Terms;
import hotline.record.cbor.CborBytes;
import hotline.record.statement.Header;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.simulator.world.Seed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * An abuse strategy that floods the line with statements of many kinds, with arbitrary timestamps
 * and modes. The abusive party signs the statements in advance and submits them in bursts.
 */
final class FloodAbuse {
  private static final int STATEMENTS_PER_BURST = 25;
  private static final int RANDOM_STATEMENT_VARIANT_COUNT = 20;
  private static final String LONGEST_TEXT = "ю".repeat(1_000);

  private final AbuseTestLine line;
  private final Seed.RandomStream random;
  private final Deque<Statement> withheldStatements = new ArrayDeque<>();

  private FloodAbuse(AbuseTestLine line) {
    this.line = line;
    this.random = line.random();
  }

  /**
   * Makes the abusive party submit a burst of statements whenever another party is declaring a
   * flight.
   */
  static void floodDuringDeclarations(AbuseTestLine line) {
    FloodAbuse flood = new FloodAbuse(line);
    flood.submitVictimStatementsToReferTo();
    flood.signAndWithholdBurst();
    line.setNoticeInterferenceAction(() -> {
      flood.submitWithheldStatements();
      flood.signAndWithholdBurst();
    });
  }

  /**
   * Makes an honest party submit a notice, a STOP, an incident and an offer, so that the flood's
   * statements can refer to them.
   */
  private void submitVictimStatementsToReferTo() {
    long nowUs = line.nowUs();
    SimulatedSigner node = line.victimNode();

    line.submitAndExpectAccepted(
        node, TestNotices.newNotice(random, TestNotices.smallExtents(nowUs)), "declare a notice");
    line.submitAndExpectAccepted(
        node, MessageBody.Message.withoutContent(Kind.STOP), "send a STOP");
    line.submitAndExpectAccepted(node, openIncidentBody(nowUs, LONGEST_TEXT), "open an incident");

    line.submitAndExpectAccepted(
        node,
        new StatusBody.Offer(Optional.empty(), "let us", nowUs + StateMachineLine.DAY_US),
        "make an offer");
  }

  private void signAndWithholdBurst() {
    for (int i = 0; i < STATEMENTS_PER_BURST; i++) {
      Body body = randomBody();
      Mode mode = random.nextIntBelow(8) == 0 ? Mode.EXERCISE : Mode.LIVE;
      if (random.nextIntBelow(8) == 0) {
        long timeUs =
            random.nextIntBelow(2) == 0 ? 0 : random.nextLongBetween(0, Header.TIME_US_MAX);
        beginNewChainWithTimestamp(timeUs);
        signAndWithhold(
            body, line.stateMachine().currentHeaderFields(body).withMode(mode).withTimeUs(timeUs));
        beginNewChainWithTimestamp(line.nowUs());
      } else {
        signAndWithhold(body, line.stateMachine().currentHeaderFields(body).withMode(mode));
      }
    }
    beginNewChainWithTimestamp(line.nowUs());
  }

  private void beginNewChainWithTimestamp(long timeUs) {
    line.abusiveNode().beginNewChains();
    Body begin = StateMachineLine.newChainBeginBody();
    signAndWithhold(begin, line.stateMachine().currentHeaderFields(begin).withTimeUs(timeUs));
  }

  /**
   * Signs a statement as the next in the abusive party's chain, and queues it for the next burst.
   */
  private void signAndWithhold(Body body, SimulatedSigner.HeaderFields headerFields) {
    Statement statement = line.abusiveNode().sign(body, headerFields);
    line.abusiveNode().advanceChainPast(statement);
    withheldStatements.add(statement);
  }

  private void submitWithheldStatements() {
    while (!withheldStatements.isEmpty()) {
      line.stateMachine().appendStatement(line.abusiveNode(), withheldStatements.remove());
    }
  }

  private Body randomBody() {
    long nowUs = line.nowUs();
    return switch (random.nextIntBelow(RANDOM_STATEMENT_VARIANT_COUNT)) {
      case 0, 1 -> TestNotices.newNotice(random, TestNotices.worldwideExtents(nowUs));
      case 2, 3, 4 -> randomStatementAboutNotice(nowUs);
      case 5 -> longestMessageBody(Kind.TEXT);
      case 6 -> longestMessageBody(Kind.WARNING);
      case 7, 8 -> randomReplyBody();
      case 9 -> statusBody(ChannelState.SUSPENDED, nowUs);
      case 10 -> statusBody(ChannelState.IN_FORCE, nowUs);
      case 11 ->
          new StatusBody.Offer(Optional.empty(), LONGEST_TEXT, nowUs + StateMachineLine.DAY_US);
      case 12 -> randomAcceptanceOrRefusalOfOffer();
      case 13 -> termsProposalBody(nowUs);
      case 14 -> new WatchBody.Take(StateMachineLine.POST_NAME, "Boris " + random.nextIntBelow(9));
      case 15 -> openIncidentBody(nowUs, LONGEST_TEXT);
      case 16, 17 -> randomStatementAboutIncident();
      case 18 ->
          new BreachBody.Claim(
              line.victimParty(),
              new BreachBody.Against.Clause(7),
              new EventTime(nowUs, nowUs),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              LONGEST_TEXT);
      default -> new KeyBody.Revoke(line.victimNode().key(), "not ours to revoke");
    };
  }

  private Body randomStatementAboutNotice(long nowUs) {
    Notice notice = pickRandom(line.stateMachine().state().notices().liveNotices());
    return switch (random.nextIntBelow(4)) {
      case 0 ->
          TestNotices.newNoticeVersion(
              notice.entity(), notice.version() + 1, TestNotices.worldwideExtents(nowUs));
      case 1 ->
          new NoticeBody.ChangeState(notice.entity(), notice.version(), NoticeState.ACTIVATED);
      case 2 -> new NoticeBody.End(notice.entity(), notice.version());
      default ->
          new NoticeBody.Dispute(
              notice.entity(), notice.version(), NoticeBody.Ground.OTHER, "so it is");
    };
  }

  private static Body longestMessageBody(Kind kind) {
    return new MessageBody.Message(
        kind,
        List.of(),
        Optional.of(Header.TIME_US_MAX),
        Optional.of(LONGEST_TEXT),
        Optional.of("en"),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  private Body randomReplyBody() {
    StatementId message =
        pickRandom(line.stateMachine().state().messages().latestMessages(STATEMENTS_PER_BURST))
            .id();
    return switch (random.nextIntBelow(3)) {
      case 0 -> new MessageBody.Delivered(message);
      case 1 -> new MessageBody.Accepted(message, StateMachineLine.POST_NAME, "Boris");
      default ->
          new MessageBody.Answer(
              message, Word.STANDBY, Optional.of(LONGEST_TEXT), Optional.empty());
    };
  }

  private static Body statusBody(ChannelState state, long nowUs) {
    return new StatusBody.State(state, nowUs, Optional.empty(), LONGEST_TEXT);
  }

  private Body randomAcceptanceOrRefusalOfOffer() {
    StatementId offer = pickRandom(line.stateMachine().state().statuses().offers()).id();
    return random.nextIntBelow(2) == 0
        ? new StatusBody.Accept(offer)
        : new StatusBody.Refuse(offer, "no");
  }

  private Body termsProposalBody(long nowUs) {
    Terms nextTerms =
        line.terms()
            .draftSuccessor()
            .set(Clauses.EFFECTIVE_US, Optional.of(nowUs + random.nextIntBelow(1_000_000)))
            .build();
    return new TermsBody.Propose(new CborBytes(nextTerms.encode()));
  }

  static Body openIncidentBody(long nowUs, String account) {
    EventTime time = new EventTime(nowUs, nowUs);
    return new IncidentBody.Open(
        "Near pass", time, Optional.empty(), Optional.empty(), account, List.of());
  }

  private Body randomStatementAboutIncident() {
    LineState state = line.stateMachine().state();
    StatementId incident = pickRandom(state.incidents().allIncidents()).id();
    return switch (random.nextIntBelow(3)) {
      case 0 -> new IncidentBody.Account(incident, LONGEST_TEXT);
      case 1 -> new FileBody.Close(incident, "", Optional.empty());
      default -> new FileBody.Fact(incident, LONGEST_TEXT, List.of());
    };
  }

  private <T> T pickRandom(Collection<T> candidates) {
    List<T> candidateList = new ArrayList<>(candidates);
    return candidateList.get(random.nextIntBelow(candidateList.size()));
  }
}
