package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.StatementSamples.SampleStatement;
import hotline.line.base.EntityId;
import hotline.line.body.Body;
import hotline.line.body.BreachBody;
import hotline.line.body.FileBody;
import hotline.line.body.IncidentBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.ThirdPartyBody;
import hotline.line.body.WatchBody;
import hotline.line.body.Word;
import hotline.line.body.WorkingGroupBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.DisputeSamples;
import hotline.line.fixture.Seeds;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.status.SuspensionTest;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Lane;
import hotline.record.statement.StatementId;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests that one party cannot use up another party's quotas. South floods the line with statements.
 * Every statement of North that would have been accepted before the flood must still be accepted
 * after it.
 */
@GateTest
class GreedyPartyTest {
  /**
   * The number of statements in a small flood. It exceeds every limit on the number of statements
   * about a single item, such as one incident.
   */
  private static final int SMALL_FLOOD_COUNT = 40;

  /**
   * The number of statements in a large flood. It exceeds every limit on the number of items that a
   * party may have pending.
   */
  private static final int LARGE_FLOOD_COUNT = 1_100;

  private static final String LONG_TEXT = "ю".repeat(1_000);

  /**
   * Checks that North can still submit every kind of statement after South has sent a flood of
   * statements. The line has two parties.
   */
  @Test
  void floodFromOnePartyDoesNotBlockAnother() {
    Seeds.scaledToSuite(2)
        .forEach(seed -> {
          TestLine line =
              StatementSamples.createLineWithSamplePrerequisites(
                  SuspensionTest.KINDS_ALWAYS_ALLOWED_WHILE_SUSPENDED);
          StatementSamples.addOffers(line);
          assertSampleStatementsAreAcceptedAfterFlood(
              seed, line, StatementSamples.sampleStatements(line));
        });
  }

  /**
   * Checks, on a line with three parties, that a flood from South does not block North's statements
   * about the remaining party, East.
   */
  @Test
  void floodDoesNotBlockStatementsAboutAnotherParty() {
    Seeds.scaledToSuite(2)
        .forEach(seed -> {
          TestLine line = TestLine.createWithParties(false, "east", "north", "south");
          line.submitAccepted(
              "east",
              AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 0)));
          line.submitAccepted("south", MessageBody.Message.withoutContent(Kind.QUERY));
          DisputeSamples.recordStatementsThatSamplesReferTo(line);
          List<SampleStatement> samples = new ArrayList<>();
          samples.add(new SampleStatement("DISPUTE", disputeBody(), Lane.ROUTINE));
          DisputeSamples.bodyOfEachKind(line)
              .forEach(body ->
                  samples.add(new SampleStatement(body.kind().displayName(), body, Lane.ROUTINE)));
          assertSampleStatementsAreAcceptedAfterFlood(seed, line, samples);
        });
  }

  private static void assertSampleStatementsAreAcceptedAfterFlood(
      long seed, TestLine line, List<SampleStatement> samples) {
    Map<String, String> before = outcomeCodesBySample(line, samples);
    before.values().removeIf(code -> !code.equals(Outcome.OK));
    assertThat(before.size()).isGreaterThan(samples.size() / 2);
    Chance chance = Chance.of(seed);
    StatementId query = line.state.messages().retainedMessages().getFirst().id();
    List<String> floodSummaries = new ArrayList<>();
    for (int i = 0; i < floodBodies(line, chance).size(); i++) {
      floodSummaries.add(submitFlood(line, chance, floodBodies(line, chance).get(i)));
    }
    if (line.state.messages().message(query).isEmpty()) {
      // The flood has evicted South's QUERY message from memory. North's HAND-OFF and RELAY samples
      // refer to that message, so they are excluded from the comparison.
      before
          .keySet()
          .removeIf(sample -> sample.startsWith("HAND-OFF") || sample.startsWith("RELAY"));
    }
    assertThat(outcomeCodesBySample(line, samples))
        .as("seed %d: %s", seed, floodSummaries)
        .containsAllEntriesOf(before);
  }

  private static NoticeBody.Dispute disputeBody() {
    return new NoticeBody.Dispute(AirspaceSamples.entityId(1), 1, NoticeBody.Ground.TIME, "again");
  }

  private static Map<String, String> outcomeCodesBySample(
      TestLine line, List<SampleStatement> samples) {
    Map<String, String> codes = new TreeMap<>();
    long nowUs = line.nowUs;
    for (SampleStatement sample : samples) {
      codes.put(
          sample.name() + " " + sample.lane() + " " + sample.body(),
          StatementSamples.predictOutcomeCode(line, sample));
      line.nowUs = nowUs;
    }
    return codes;
  }

  /**
   * Submits the same kind of statement from South many times. The clock is not advanced, so nothing
   * expires. Returns a summary of the flood for use in assertion messages.
   */
  private static String submitFlood(TestLine line, Chance chance, Body templateBody) {
    int statementCount = chance.oneIn(8) ? LARGE_FLOOD_COUNT : SMALL_FLOOD_COUNT;
    long nowUs = line.nowUs;
    String lastCode = "";
    for (int i = 0; i < statementCount; i++) {
      Body body =
          templateBody instanceof MessageBody.Delivered
              ? new MessageBody.Delivered(randomStatementId(chance))
              : templateBody;
      TestSigner south = line.nodeSigner("south");
      TestSigner.Draft draft = line.draft(south, body);
      boolean urgent =
          body.kind().allowedLanes() == Kind.Lanes.URGENT || body instanceof MessageBody.Delivered;
      lastCode = line.submit(south, urgent ? draft.inLane(Lane.URGENT) : draft).code();
      line.nowUs = nowUs;
    }
    return statementCount + " " + templateBody.kind().displayName() + " (" + lastCode + ")";
  }

  private static StatementId randomStatementId(Chance chance) {
    long id = chance.between(0, Long.MAX_VALUE - 1);
    return new StatementId(Merkle.plain(ByteBuffer.allocate(Long.BYTES).putLong(id).array()));
  }

  private static List<Body> floodBodies(TestLine line, Chance chance) {
    LineState state = line.state;
    StatementId incident = state.incidents().allIncidents().getFirst().id();
    StatementId caseId = state.cases().allCases().getFirst().id();
    StatementId claim = state.incidents().unattachedExhibits("north", 1).getFirst().id();
    StatementId breach = state.breaches().allClaims().getFirst().id();
    StatementId stop = state.messages().retainedMessages().getFirst().id();
    EntityId newEntity = AirspaceSamples.entityId(chance.between(100, 1_000_000));
    return List.of(
        disputeBody(),
        new NoticeBody.Declare(
            newEntity,
            1,
            "transit",
            List.of(AirspaceSamples.extent(46, 8, 10, 0)),
            Merkle.EMPTY_ROOT,
            4,
            Optional.empty()),
        MessageBody.Message.withoutContent(Kind.LINE_CHECK),
        MessageBody.Message.withoutContent(Kind.STOP),
        PerPartyLimitsTest.translationMessage(stop, LONG_TEXT),
        new MessageBody.Delivered(stop),
        new MessageBody.Answer(stop, Word.STANDBY, Optional.of(LONG_TEXT), Optional.empty()),
        new WatchBody.Take("duty", "Boris"),
        DisputeSamples.breachClaim("north"),
        new BreachBody.FollowUp(breach, BreachBody.Step.COMMENT, LONG_TEXT),
        DisputeSamples.openIncidentBody(),
        new IncidentBody.Account(incident, LONG_TEXT.repeat(4)),
        DisputeSamples.evidenceBody(Optional.of(incident)),
        new IncidentBody.Assess(claim, IncidentBody.View.DISPUTES, LONG_TEXT),
        new IncidentBody.Finding(incident, LONG_TEXT, List.of()),
        new FileBody.Fact(incident, LONG_TEXT, List.of()),
        new FileBody.Due(incident, "north", "the tape", line.nowUs),
        DisputeSamples.openCaseBody(),
        new WorkingGroupBody.Position(caseId, 0, LONG_TEXT, "chair"),
        DisputeSamples.proposalBody(caseId),
        new WorkingGroupBody.Minutes(caseId, LONG_TEXT.repeat(7), Optional.empty(), "scribe"),
        new ThirdPartyBody.Reach("civil", false, LONG_TEXT.substring(500)));
  }
}
