package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.BodySamples;
import hotline.line.body.BreachBody;
import hotline.line.body.ChannelState;
import hotline.line.body.FileBody;
import hotline.line.body.IncidentBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.StatusBody;
import hotline.line.body.ThirdPartyBody;
import hotline.line.body.WatchBody;
import hotline.line.body.Word;
import hotline.line.body.WorkingGroupBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.DisputeSamples;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.party.ThirdParty;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Seats;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Zone;
import hotline.line.terms.ZoneMinima;
import hotline.record.merkle.Frontier;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Lane;
import hotline.record.statement.StatementId;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

/**
 * Checks byte for byte that the code reproduces the test vectors for sections 2, 4, 5 and 6 of
 * spec/format.md. {@code -Dhotline.golden=write} regenerates the vectors file; use it only after a
 * deliberate change to a format or rule.
 */
class LineVectorsTest {
  private static final Path VECTORS_FILE = ProjectRoot.resolve("spec/vectors/line-vectors.json");

  @Test
  void encodingsMatchStoredVectors() throws IOException {
    String generated = generateVectorsJson();
    if ("write".equals(System.getProperty("hotline.golden"))) {
      Files.writeString(VECTORS_FILE, generated);
    }
    assertThat(Files.readString(VECTORS_FILE)).isEqualTo(generated);
  }

  private static String generateVectorsJson() {
    TestLine line = TestLine.createUnfounded(RulesVersion.ONE, true, "north", "south");
    Terms terms = foundingTerms(line);
    appendSampleHistory(line, terms);
    StringJoiner contents = new StringJoiner(",\n");
    for (Body body : BodySamples.allBodies()) {
      contents.add(
          "{\"kind\": %d, \"name\": \"%s\", \"content\": \"%s\"}"
              .formatted(
                  body.kind().code(), body.kind().displayName(), hex(body.content().encode())));
    }
    StringJoiner entries = new StringJoiner(",\n");
    Frontier log = Frontier.EMPTY;
    Frontier outcomes = Frontier.EMPTY;
    for (int i = 0; i < line.entries.size(); i++) {
      Outcome outcome = line.outcomes.get(i);
      entries.add(
          "{\"index\": %d, \"entry\": \"%s\", \"verdict\": %d, \"code\": \"%s\", \"outcome\": \"%s\"}"
              .formatted(
                  i,
                  hex(line.entries.get(i)),
                  outcome.verdict().code(),
                  outcome.code(),
                  hex(outcome.bytes())));
      log = log.append(Merkle.leaf(line.entries.get(i)));
      outcomes = outcomes.append(Merkle.leaf(outcome.bytes()));
    }
    return """
    {
    "about": "A line, version 1, as spec/format.md sets down in sections 2, 4, 5 and 6. Bytes are in hexadecimal. contents: one or more of each kind, by themselves. record: entries in their order, and what each comes to.",
    "genesis": {"bytes": "%s", "line": "%s", "origin": "%s", "outcomes_origin": "%s"},
    "terms": {"bytes": "%s", "hash": "%s"},
    "terms_with_minima_of_a_zone": {"bytes": "%s", "hash": "%s"},
    "message_passed_before": "%s",
    "message_translation": "%s",
    "message_read_back": "%s",
    "contents": [
    %s
    ],
    "record": [
    %s
    ],
    "root": "%s",
    "outcome_root": "%s"
    }
    """
        .formatted(
            hex(line.genesis.encoded().encode()),
            line.lineId(),
            line.genesis.recordLogOrigin(),
            line.genesis.outcomeLogOrigin(),
            hex(terms.encode()),
            terms.hash(),
            hex(withZoneMinima(terms).encode()),
            withZoneMinima(terms).hash(),
            hex(messageFirstPassedByVoice().content().encode()),
            hex(
                translationOrReadBackMessage(
                        Kind.TEXT,
                        new MessageBody.Again.Translation(
                            StatementId.of(new byte[StatementId.BYTES])))
                    .content()
                    .encode()),
            hex(
                translationOrReadBackMessage(Kind.QUERY, new MessageBody.Again.ReadBack())
                    .content()
                    .encode()),
            contents,
            entries,
            log.root(),
            outcomes.root());
  }

  /** Returns a message that was first passed by voice, and was entered in the record later. */
  private static MessageBody.Message messageFirstPassedByVoice() {
    return new MessageBody.Message(
        Kind.WARNING,
        List.of(),
        Optional.empty(),
        Optional.of("Balloon."),
        Optional.of("en"),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.of(1_795_000_000_000_000L),
        Optional.empty());
  }

  /**
   * Returns a message that repeats the content of another message, either as a translation or as a
   * read-back.
   */
  private static MessageBody.Message translationOrReadBackMessage(
      Kind kind, MessageBody.Again repetition) {
    return new MessageBody.Message(
        kind,
        List.of(),
        Optional.empty(),
        Optional.of("Balloon."),
        Optional.of("en"),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.of(repetition));
  }

  /**
   * Returns the terms with which the sample line is founded. The grid cells of the zone are
   * hard-coded, because two machines may compute different cells for the same outline.
   */
  private static Terms foundingTerms(TestLine line) {
    return TermsDefaults.firstTerms(
            "north",
            line.genesis.parties().stream().map(TestLine::partyTerms).toList(),
            List.of("transit", "survey"),
            List.of(
                new Zone(
                    "east",
                    "Zone east",
                    Cells.of(0x478e3c0000000000L, 0x478fcc0000000000L),
                    List.of(
                        AirspaceSamples.position(45, 7),
                        AirspaceSamples.position(45, 9),
                        AirspaceSamples.position(47, 8)))),
            List.of(AirspaceSamples.referencePoint("alpha", 46, 8)))
        .toDraft()
        .set(
            Seats.CLAUSE,
            List.of(new Seats("north", List.of("chair")), new Seats("south", List.of("chair"))))
        .set(PartyClauses.THIRD_PARTIES, List.of(new ThirdParty("civil", "Civil control")))
        .build();
  }

  /** Returns the terms with separation minima of 3 NM or 1,000 ft in their only zone. */
  private static Terms withZoneMinima(Terms terms) {
    return terms
        .toDraft()
        .set(
            Zone.CLAUSE,
            terms.zones().stream()
                .map(zone ->
                    new Zone(
                        zone.zone(),
                        zone.title(),
                        zone.cells(),
                        zone.outline(),
                        new ZoneMinima(5_556_000, 1_000)))
                .toList())
        .build();
  }

  /** Appends sample entries to the line, including accepted, refused and void ones. */
  private static void appendSampleHistory(TestLine line, Terms terms) {
    TestSigner north = line.nodeSigner("north");
    TestSigner south = line.nodeSigner("south");
    line.recordGenesis();
    line.submit(south, TestLine.beginChainBody());
    line.agreeOnTerms(terms);
    line.submit(north, TestLine.beginChainBody());
    line.submit(south, TestLine.beginChainBody());
    line.submit(north, new WatchBody.Take("duty", "Anna"));
    NoticeBody.Declare sample =
        (NoticeBody.Declare)
            BodySamples.allBodies().stream()
                .filter(NoticeBody.Declare.class::isInstance)
                .findFirst()
                .get();
    line.submit(north, declarationWithVersion(sample, 1));
    line.submit(south, AirspaceSamples.noticeDeclaration(7, 1, sample.extents().getFirst()));
    line.submit(north, new NoticeBody.ChangeState(sample.entity(), 1, NoticeState.ACTIVATED));
    line.submit(south, new NoticeBody.End(sample.entity(), 1));
    Outcome stop = line.submit(south, MessageBody.Message.withoutContent(Kind.STOP));
    StatementId id = new StatementId(stop.id());
    line.submit(north, line.draft(north, new MessageBody.Delivered(id)).inLane(Lane.URGENT));
    line.submit(
        north, line.draft(north, new MessageBody.Accepted(id, "duty", "Anna")).inLane(Lane.URGENT));
    line.submit(
        north,
        line.draft(
                north, new MessageBody.Answer(id, Word.WILCO, Optional.empty(), Optional.empty()))
            .inLane(Lane.URGENT));
    line.submit(south, new StatusBody.State(ChannelState.SUSPENDED, 0, Optional.empty(), "enough"));
    line.submit(north, declarationWithVersion(sample, 2));
    Outcome offer =
        line.submit(
            south, new StatusBody.Offer(Optional.empty(), "let us", line.nowUs + 60_000_000));
    line.submit(north, new StatusBody.Accept(new StatementId(offer.id())));
    line.submit(north, declarationWithVersion(sample, 2));
    line.appendEntry(new byte[] {0}, true, Optional.empty());
    Outcome textOutcome = line.submit(south, MessageBody.Message.withoutContent(Kind.TEXT));
    appendDisputeHistory(line, north, south, new StatementId(textOutcome.id()));
  }

  private static void appendDisputeHistory(
      TestLine line, TestSigner north, TestSigner south, StatementId textMessageId) {
    StatementId breach =
        DisputeSamples.statementId(line.submit(south, DisputeSamples.breachClaim("north")));
    line.submit(
        north,
        new BreachBody.Answer(
            breach, BreachBody.Reply.DISPUTES, Optional.empty(), Optional.of("not ours")));
    line.submit(north, new BreachBody.FollowUp(breach, BreachBody.Step.WITHDRAWN, "it is not"));
    StatementId incident =
        DisputeSamples.statementId(line.submit(north, DisputeSamples.openIncidentBody()));
    line.submit(south, new IncidentBody.Account(incident, "as we saw it"));
    line.submit(south, new IncidentBody.Attach(incident, breach));
    StatementId evidenceId =
        DisputeSamples.statementId(
            line.submit(north, DisputeSamples.evidenceBody(Optional.of(incident))));
    line.submit(south, new IncidentBody.Assess(evidenceId, IncidentBody.View.CANNOT_VERIFY, ""));
    line.submit(
        north, new IncidentBody.Disclosure(incident, new IncidentBody.What.Sealed(evidenceId)));
    StatementId claim =
        DisputeSamples.statementId(
            line.submit(south, DisputeSamples.incidentClaimBody(Optional.of(incident))));
    line.submit(south, new FileBody.Retract(claim, "we were wrong"));
    StatementId fact =
        DisputeSamples.statementId(
            line.submit(north, new FileBody.Fact(incident, "at noon", List.of(evidenceId))));
    line.submit(south, new FileBody.Agree(fact, Optional.empty(), Optional.empty()));
    StatementId due =
        DisputeSamples.statementId(
            line.submit(north, new FileBody.Due(incident, "south", "the tape", line.nowUs)));
    line.submit(south, new FileBody.DueDone(due, "handed over"));
    StatementId opened =
        DisputeSamples.statementId(line.submit(south, DisputeSamples.openCaseBody()));
    line.submit(north, new WorkingGroupBody.Position(opened, 0, "by day", "chair"));
    StatementId proposal =
        DisputeSamples.statementId(line.submit(north, DisputeSamples.proposalBody(opened)));
    line.submit(south, new FileBody.Veto(proposal, "zone east", "too wide", Optional.of("chair")));
    line.submit(south, new FileBody.Agree(proposal, Optional.empty(), Optional.of("chair")));
    line.submit(
        north, new WorkingGroupBody.HandOff(textMessageId, Optional.of(opened), "for the group"));
    line.submit(north, new ThirdPartyBody.Reach("civil", true, "by telephone"));
    line.submit(
        north,
        new ThirdPartyBody.Relay(
            new ThirdPartyBody.What.Message(textMessageId),
            new ThirdPartyBody.To.ThirdParty("civil"),
            ThirdPartyBody.Step.HANDED_ON,
            Optional.empty()));
  }

  private static NoticeBody.Declare declarationWithVersion(
      NoticeBody.Declare sample, long version) {
    return new NoticeBody.Declare(
        sample.entity(),
        version,
        sample.category(),
        List.of(sample.extents().getFirst()),
        sample.commitment(),
        sample.leaves(),
        Optional.empty());
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }
}
