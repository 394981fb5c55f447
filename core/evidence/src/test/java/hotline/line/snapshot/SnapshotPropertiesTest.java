package hotline.line.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.DisputePropertiesTest;
import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.StateDump;
import hotline.line.fixture.HistoryGenerator;
import hotline.line.fixture.Seeds;
import hotline.line.fixture.TestLine;
import hotline.line.statistics.Statistics;
import hotline.line.terms.Terms;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Tests that a snapshot plus the later entries gives the same state as a replay of all entries. */
@GateTest
class SnapshotPropertiesTest {
  private record StateWithStatistics(LineState state, Statistics statistics) {}

  @Test
  void snapshotMatchesReplayForNoticesMessagesAndTerms() {
    Seeds.scaledToSuite(6)
        .forEach(seed ->
            assertSnapshotsMatchReplay(
                HistoryGenerator.createForNewLine(Chance.of(seed)).appendRandomEntries(150).line,
                seed));
  }

  @Test
  void snapshotMatchesReplayForIncidentsAndCases() {
    Seeds.scaledToSuite(2)
        .forEach(
            seed -> assertSnapshotsMatchReplay(DisputePropertiesTest.generateHistory(seed), seed));
  }

  @Test
  void decodedStateEqualsOriginalIncludingPrivateFields() {
    LineState state =
        HistoryGenerator.createForNewLine(Chance.of(1)).appendRandomEntries(60).line.state;
    assertThat(StateCodec.decode(StateCodec.encode(state), LineState.class))
        .usingRecursiveComparison()
        .ignoringFields("rules.notices.spatialIndex", "rules.notices.recentChanges.spatialIndex")
        .withEqualsForType(PublicKey::equals, PublicKey.class)
        .withEqualsForType(Terms::equals, Terms.class)
        .isEqualTo(state);
  }

  private static void assertSnapshotsMatchReplay(TestLine line, long seed) {
    Chance chance = Chance.of(seed);
    StateWithStatistics uninterrupted = new StateWithStatistics(line.state, new Statistics());
    line.outcomes.forEach(uninterrupted.statistics()::countEntry);
    StateWithStatistics resumed =
        new StateWithStatistics(LineState.of(line.lineId()), new Statistics());
    for (int i = 0; i < line.entries.size(); i++) {
      if (chance.oneIn(10)) {
        resumed = StateCodec.decode(StateCodec.encode(resumed), StateWithStatistics.class);
      }
      Outcome outcome = resumed.state().apply(line.entry(i));
      resumed.statistics().countEntry(outcome);
      assertThat(outcome.bytes())
          .as("seed %d, entry %d", seed, i)
          .isEqualTo(line.outcomes.get(i).bytes());
    }
    assertThat(StateDump.render(resumed.state()))
        .as("seed %d", seed)
        .isEqualTo(StateDump.render(line.state));
    assertThat(resumed.statistics().report(line.nowUs))
        .as("seed %d", seed)
        .isEqualTo(uninterrupted.statistics().report(line.nowUs));
    assertThat(Merkle.plain(StateCodec.encode(resumed)))
        .as("digest, seed %d", seed)
        .isEqualTo(Merkle.plain(StateCodec.encode(uninterrupted)));
  }
}
