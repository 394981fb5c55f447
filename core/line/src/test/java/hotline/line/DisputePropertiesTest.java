package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.Body;
import hotline.line.body.FileBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.MotionBody;
import hotline.line.casefile.FileEffect;
import hotline.line.casefile.Motion;
import hotline.line.casefile.incident.IncidentEffect;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.ContributionCollector;
import hotline.line.fixture.DisputeGenerator;
import hotline.line.fixture.Seeds;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.rule.CaseRefusals;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Frontier;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Generates random sequences of statements about breaches, incidents and working group cases, and
 * tests properties that must hold for every such sequence.
 */
@GateTest
public class DisputePropertiesTest {
  private static final int STATEMENTS_PER_HISTORY = 400;

  /**
   * The refusal codes that the generated histories do not trigger, because they need thousands of
   * statements or different terms. Dedicated tests cover these codes.
   */
  private static final Set<String> CODES_TESTED_ELSEWHERE =
      Set.of(
          "ledger-full",
          "said-enough",
          "file-full",
          "files-full",
          "room-full",
          "veto-not-yours",
          "relayed-enough");

  @Test
  void randomStatementsTriggerEveryRefusalCodeForBreachesIncidentsAndCases() {
    Set<String> triggeredCodes = new TreeSet<>();
    // The test needs at least twenty generated histories to trigger every refusal code.
    Suite.selectSeeds(40, 200)
        .forEach(seed ->
            generateHistory(seed).outcomes.stream()
                .map(Outcome::code)
                .forEach(triggeredCodes::add));
    assertThat(triggeredCodes)
        .containsAll(
            Arrays.stream(CaseRefusals.values())
                .map(CaseRefusals::code)
                .filter(code -> !CODES_TESTED_ELSEWHERE.contains(code))
                .toList());
  }

  /**
   * Checks that a statement never changes or removes an earlier contribution to a dispute, such as
   * a claim or a signature, and that it adds contributions only in the name of the party that
   * signed it.
   */
  @Test
  void statementChangesOnlyContributionsOfItsOwnSigner() {
    Seeds.scaledToSuite(6)
        .forEach(seed -> {
          TestLine line = createLine(seed);
          Chance chance = Chance.of(seed);
          DisputeGenerator generator = new DisputeGenerator(line, chance);
          List<String> parties = line.genesis.parties();
          Map<String, Set<String>> before =
              ContributionCollector.collectContributionsByParty(line.state, parties);
          for (int i = 0; i < STATEMENTS_PER_HISTORY; i++) {
            String submitter = chance.pick(parties);
            Outcome outcome = submitRandomStatement(line, generator, chance, submitter);
            Map<String, Set<String>> after =
                ContributionCollector.collectContributionsByParty(line.state, parties);
            for (String party : parties) {
              Set<String> contributionsBefore = before.getOrDefault(party, Set.of());
              Set<String> contributionsAfter = after.getOrDefault(party, Set.of());
              if (party.equals(submitter) && outcome.verdict() == Verdict.ACCEPTED) {
                assertThat(contributionsAfter)
                    .as("seed %d, %s", seed, outcome)
                    .containsAll(contributionsBefore);
              } else {
                assertThat(contributionsAfter)
                    .as("seed %d, %s", seed, outcome)
                    .isEqualTo(contributionsBefore);
              }
            }
            before = after;
          }
        });
  }

  /** Compares the state of each motion with an independent model built from the statements. */
  @Test
  void motionIsAgreedExactlyWhenAllPartiesHaveSigned() {
    Set<Motion.State> seenStates = EnumSet.noneOf(Motion.State.class);
    Seeds.scaledToSuite(20)
        .forEach(seed -> {
          TestLine line = generateHistory(seed);
          Map<StatementId, Set<String>> signersByMotion = new HashMap<>();
          Map<StatementId, Motion.State> expectedStateByMotion = new HashMap<>();
          for (int i = 0; i < line.entries.size(); i++) {
            if (line.outcomes.get(i).verdict() == Verdict.ACCEPTED
                && Statements.parse(line.entries.get(i)) instanceof Statement statement) {
              updateMotionModel(line, statement, signersByMotion, expectedStateByMotion);
            }
          }
          seenStates.addAll(expectedStateByMotion.values());
          expectedStateByMotion.forEach((id, state) ->
              assertThat(line.state.motionsAndTasks().motion(id).orElseThrow().state())
                  .as("seed %d, %s", seed, id)
                  .isEqualTo(state));
        });
    // When -Dseed selects a single random history, that history may lack some motion states, such
    // as AGREED. All states are therefore required only in a run with the full set of seeds.
    if (System.getProperty("seed") == null) {
      assertThat(seenStates).containsAll(EnumSet.allOf(Motion.State.class));
    }
  }

  private static void updateMotionModel(
      TestLine line,
      Statement statement,
      Map<StatementId, Set<String>> signersByMotion,
      Map<StatementId, Motion.State> expectedStateByMotion) {
    String party = statement.header().chain().party();
    Kind kind = Kind.ofCode(statement.header().kind()).orElseThrow();
    if (!(Body.decode(kind, statement.content()) instanceof Decoded.Value<Body>(Body body))) {
      return;
    }
    switch (body) {
      case MotionBody _ -> {
        signersByMotion.put(statement.id(), new HashSet<>(Set.of(party)));
        expectedStateByMotion.put(statement.id(), Motion.State.OPEN);
      }
      case FileBody.Agree agree -> {
        Set<String> signers = Objects.requireNonNull(signersByMotion.get(agree.item()));
        signers.add(party);
        if (signers.size() == line.genesis.parties().size()) {
          expectedStateByMotion.put(agree.item(), Motion.State.AGREED);
        }
      }
      case FileBody.Veto veto -> expectedStateByMotion.put(veto.item(), Motion.State.VETOED);
      case FileBody.Retract retract ->
          expectedStateByMotion.computeIfPresent(retract.item(), (_, _) -> Motion.State.RETRACTED);
      default -> {}
    }
  }

  @Test
  void replayGivesSameOutcomesAndState() {
    Seeds.scaledToSuite(10)
        .forEach(seed -> {
          TestLine line = generateHistory(seed);
          LineState replayed = LineState.of(line.lineId());
          Frontier originalTree = Frontier.EMPTY;
          Frontier replayedTree = Frontier.EMPTY;
          for (int i = 0; i < line.entries.size(); i++) {
            originalTree = originalTree.append(Merkle.leaf(line.outcomes.get(i).bytes()));
            replayedTree = replayedTree.append(Merkle.leaf(replayed.apply(line.entry(i)).bytes()));
          }
          assertThat(replayedTree.root()).as("seed %d", seed).isEqualTo(originalTree.root());
          assertThat(StateDump.render(replayed))
              .as("seed %d", seed)
              .isEqualTo(StateDump.render(line.state));
        });
  }

  @Test
  void applyingOnlyTheEffectsReproducesTheState() {
    Seeds.scaledToSuite(10)
        .forEach(seed -> {
          TestLine line = generateHistory(seed);
          Rules rules = new Rules();
          line.outcomes.stream()
              .flatMap(outcome -> outcome.effects().stream())
              .forEach(rules::applyEffect);
          assertThat(rules)
              .as("seed %d, comparing all fields recursively", seed)
              .usingRecursiveComparison()
              .ignoringFields("notices.spatialIndex")
              .isEqualTo(line.state.rules());
        });
  }

  @Test
  void motionOrClaimEndsAtMostOnce() {
    Seeds.scaledToSuite(10)
        .forEach(seed -> {
          Map<StatementId, Motion.End> ends = new HashMap<>();
          Set<StatementId> retracted = new HashSet<>();
          for (Outcome outcome : generateHistory(seed).outcomes) {
            outcome
                .effects()
                .forEach(effect -> {
                  if (effect instanceof FileEffect.MotionEnded(StatementId id, Motion.End end)) {
                    assertThat(ends.put(id, end)).as("seed %d", seed).isNull();
                  } else if (effect instanceof IncidentEffect.ClaimRetracted retraction) {
                    assertThat(retracted.add(retraction.claim())).isTrue();
                  } else if (effect instanceof IncidentEffect.ClaimNarrowed narrowed) {
                    assertThat(retracted.add(narrowed.claim())).isTrue();
                  }
                });
          }
        });
  }

  private static TestLine createLine(long seed) {
    return seed % 3 == 0
        ? TestLine.createWithParties(false, "east", "north", "south")
        : TestLine.createWithParties(false, "north", "south");
  }

  public static TestLine generateHistory(long seed) {
    TestLine line = createLine(seed);
    Chance chance = Chance.of(seed);
    DisputeGenerator generator = new DisputeGenerator(line, chance);
    for (String party : line.genesis.parties()) {
      line.submitAccepted(
          party,
          AirspaceSamples.noticeDeclaration(
              party.hashCode(), 1, AirspaceSamples.extent(46, 8, 10, 0)));
      line.submitAccepted(party, MessageBody.Message.withoutContent(Kind.QUERY));
      line.submitAccepted(party, MessageBody.Message.withoutContent(Kind.STOP));
    }
    for (int i = 0; i < STATEMENTS_PER_HISTORY; i++) {
      submitRandomStatement(line, generator, chance, chance.pick(line.genesis.parties()));
    }
    return line;
  }

  private static Outcome submitRandomStatement(
      TestLine line, DisputeGenerator generator, Chance chance, String party) {
    TestSigner signer = line.nodeSigner(party);
    TestSigner.Draft draft = line.draft(signer, generator.randomBody(party));
    if (chance.oneIn(30)) {
      draft.withMode(Mode.EXERCISE);
    }
    return line.submit(signer, draft);
  }
}
