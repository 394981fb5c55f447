package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.fixture.HistoryGenerator;
import hotline.line.fixture.Seeds;
import hotline.line.fixture.TestLine;
import hotline.line.rule.Effect;
import hotline.line.rule.Refusal;
import hotline.record.merkle.Frontier;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Generates random sequences of statements, and tests properties that must hold for the line state
 * computed from any of them.
 */
@GateTest
class StateReplayPropertiesTest {
  private static final int STATEMENTS_PER_HISTORY = 150;

  @Test
  void generatedHistoriesTriggerManyRefusalCodes() {
    Set<String> triggeredCodes = new TreeSet<>();
    Suite.selectSeeds(16, 300)
        .forEach(seed ->
            generateHistory(seed).outcomes.stream()
                .map(Outcome::code)
                .forEach(triggeredCodes::add));
    Set<String> rules = Refusal.all().stream().map(Refusal::code).collect(Collectors.toSet());
    rules.retainAll(triggeredCodes);
    assertThat(triggeredCodes).contains("ok", "malformed", "duplicate", "gap", "time-went-back");
    assertThat(rules)
        .as("refusal codes that occur in the generated histories")
        .hasSizeGreaterThan(30);
  }

  @Test
  void replayOfRecordPrefixReproducesEarlierState() {
    Seeds.scaledToSuite(12)
        .forEach(seed -> {
          TestLine line = TestLine.createWithTwoParties();
          HistoryGenerator history =
              HistoryGenerator.createForLine(line, Chance.of(seed))
                  .appendRandomEntries(STATEMENTS_PER_HISTORY / 2);
          String earlierDump = StateDump.render(line.state);
          int entryCount = line.entries.size();
          history.appendRandomEntries(STATEMENTS_PER_HISTORY / 2);
          assertThat(StateDump.render(replayFirstEntries(line, entryCount)))
              .as("seed %d", seed)
              .isEqualTo(earlierDump);
          assertThat(StateDump.render(replayFirstEntries(line, line.entries.size())))
              .as("seed %d", seed)
              .isEqualTo(StateDump.render(line.state));
        });
  }

  @Test
  void replayGivesTheSameOutcomeRoot() {
    Seeds.scaledToSuite(12)
        .forEach(seed -> {
          TestLine line = generateHistory(seed);
          Frontier roots = Frontier.EMPTY;
          LineState replayed = LineState.of(line.lineId());
          for (int i = 0; i < line.entries.size(); i++) {
            roots = roots.append(Merkle.leaf(replayed.apply(line.entry(i)).bytes()));
          }
          assertThat(roots.root()).as("seed %d", seed).isEqualTo(outcomeRoot(line));
        });
  }

  /**
   * Checks that the line's state can be rebuilt by applying only the effects of the outcomes. Two
   * nodes with equal digests of those effects therefore have equal states.
   */
  @Test
  void applyingOnlyTheEffectsReproducesTheState() {
    Seeds.scaledToSuite(12)
        .forEach(seed -> {
          TestLine line = generateHistory(seed);
          Rules rules = new Rules();
          for (Outcome outcome : line.outcomes) {
            outcome.effects().stream().forEach(rules::applyEffect);
          }
          assertThat(StateDump.render(rules))
              .as("seed %d", seed)
              .isEqualTo(StateDump.render(line.state.rules()));
          assertThat(rules)
              .as("seed %d, comparing all fields recursively", seed)
              .usingRecursiveComparison()
              .ignoringFields("notices.spatialIndex")
              .isEqualTo(line.state.rules());
        });
  }

  @Test
  void differentEffectsHaveDifferentDigests() {
    Seeds.scaledToSuite(6)
        .forEach(seed -> {
          List<Effect> effects =
              generateHistory(seed).outcomes.stream()
                  .flatMap(outcome -> outcome.effects().stream())
                  .distinct()
                  .toList();
          assertThat(effects.stream().map(Effect::encoded).distinct().count())
              .as("seed %d", seed)
              .isEqualTo(effects.size());
        });
  }

  @Test
  void refusedAndVoidStatementsLeaveRuleStateUnchanged() {
    Seeds.scaledToSuite(12)
        .forEach(seed -> {
          HistoryGenerator history = HistoryGenerator.createForNewLine(Chance.of(seed));
          TestLine line = history.line;
          for (int i = 0; i < STATEMENTS_PER_HISTORY; i++) {
            String before = StateDump.render(line.state.rules());
            String heads = line.state.heads().toCbor().toString();
            history.appendRandomEntries(1);
            Outcome outcome = line.outcomes.getLast();
            if (outcome.verdict() != Verdict.ACCEPTED) {
              assertThat(StateDump.render(line.state.rules())).isEqualTo(before);
              assertThat(outcome.sentence()).isNotBlank();
            }
            if (outcome.verdict() == Verdict.VOID) {
              assertThat(line.state.heads().toCbor().toString()).isEqualTo(heads);
              assertThat(outcome.effects()).isEmpty();
            }
          }
        });
  }

  @Test
  void corruptedEntriesAreVoidAndNeverThrow() {
    Seeds.scaledToSuite(6)
        .forEach(seed -> {
          TestLine line = generateHistory(seed);
          Chance chance = Chance.of(seed);
          for (int i = 0; i < 200; i++) {
            byte[] bytes = chance.pick(line.entries).clone();
            for (long flips = chance.between(1, 3); flips > 0 && bytes.length > 0; flips--) {
              bytes[(int) chance.between(0, bytes.length - 1)] ^=
                  (byte) (1 << chance.between(0, 7));
            }
            Outcome outcome = line.appendEntry(bytes, chance.oneIn(2), Optional.empty());
            assertThat(outcome.verdict()).isEqualTo(Verdict.VOID);
          }
        });
  }

  private static TestLine generateHistory(long seed) {
    return HistoryGenerator.createForNewLine(Chance.of(seed))
        .appendRandomEntries(STATEMENTS_PER_HISTORY)
        .line;
  }

  private static LineState replayFirstEntries(TestLine line, int entryCount) {
    LineState state = LineState.of(line.lineId());
    for (int i = 0; i < entryCount; i++) {
      state.apply(line.entry(i));
    }
    return state;
  }

  private static Hash outcomeRoot(TestLine line) {
    Frontier frontier = Frontier.EMPTY;
    for (Outcome outcome : line.outcomes) {
      frontier = frontier.append(Merkle.leaf(outcome.bytes()));
    }
    return frontier.root();
  }
}
