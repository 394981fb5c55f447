package hotline.simulator.greedy;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Entry;
import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.VerifiedSignature;
import hotline.line.base.RulesVersion;
import hotline.line.body.TermsBody;
import hotline.line.snapshot.StateCodec;
import hotline.line.terms.Clauses;
import hotline.line.terms.Terms;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.simulator.world.Seed;
import hotline.testkit.GateTest;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Replays stored records of lines on which one party abuses the rules, and checks that every entry
 * still has its stored outcome. The outcomes under rules version 1 match those of release 0.1.0.
 * {@code -Dhotline.golden=write} regenerates the files for rules versions that have not been
 * released yet.
 */
class StoredAbuseLinesTest {
  /**
   * The first rules version that has not been released. The stored test files may be regenerated
   * only for this version and later ones.
   */
  private static final RulesVersion FIRST_UNRELEASED_RULES = RulesVersion.FOUR;

  private static final List<String> PARTY_NAMES = List.of("north", "south");

  /** A stored record entry, with its signer's public key and its encoded outcome. */
  private record StoredEntry(List<byte[]> parts) {
    static StoredEntry of(Statement entry, PublicKey signer, Outcome outcome) {
      return new StoredEntry(List.of(entry.bytes(), signer.encoded(), outcome.bytes()));
    }

    static StoredEntry read(DataInputStream in) throws IOException {
      return new StoredEntry(
          List.of(
              readLengthPrefixedBytes(in),
              readLengthPrefixedBytes(in),
              readLengthPrefixedBytes(in)));
    }

    private static byte[] readLengthPrefixedBytes(DataInputStream in) throws IOException {
      return in.readNBytes(in.readInt());
    }

    byte[] entryBytes() {
      return parts.get(0);
    }

    byte[] signerKeyBytes() {
      return parts.get(1);
    }

    byte[] outcomeBytes() {
      return parts.get(2);
    }

    void write(DataOutputStream out) throws IOException {
      for (byte[] each : parts) {
        out.writeInt(each.length);
        out.write(each);
      }
    }
  }

  @GateTest
  @ParameterizedTest
  @EnumSource(RulesVersion.class)
  void replayedEntriesHaveTheirStoredOutcomes(RulesVersion rules) throws IOException {
    String name = "rules-" + rules + ".lines.gz";
    if (rules.isAtLeast(FIRST_UNRELEASED_RULES)
        && "write".equals(System.getProperty("hotline.golden"))) {
      writeGoldenFile(Path.of("src/test/resources/hotline/simulator/greedy", name), rules);
    }
    try (DataInputStream in =
        new DataInputStream(
            new GZIPInputStream(Objects.requireNonNull(getClass().getResourceAsStream(name))))) {
      for (int lines = in.readInt(); lines > 0; lines--) {
        String strategy = in.readUTF();
        List<StoredEntry> entries = new ArrayList<>();
        for (int count = in.readInt(); count > 0; count--) {
          entries.add(StoredEntry.read(in));
        }
        assertThat(replayAndDigestFinalState(strategy, entries, entries.size() / 3 + 1))
            .as("%s, with intermediate snapshots", strategy)
            .isEqualTo(replayAndDigestFinalState(strategy, entries, Integer.MAX_VALUE));
      }
    }
  }

  /**
   * Applies the entries, asserts that each has its stored outcome, and returns the digest of the
   * final state.
   */
  private static Hash replayAndDigestFinalState(
      String strategy, List<StoredEntry> entries, int snapshotIntervalEntries) {
    Statement first = (Statement) Statements.parse(entries.getFirst().entryBytes());
    LineState state = LineState.of(first.header().line());
    Set<StatementId> recorded = new HashSet<>();
    for (StoredEntry each : entries) {
      Statement statement = (Statement) Statements.parse(each.entryBytes());
      PublicKey signer = PublicKey.decode(each.signerKeyBytes()).orElseThrow();
      Outcome outcome =
          state.apply(
              new Entry(
                  state.appliedEntryCount(),
                  each.entryBytes(),
                  true,
                  true,
                  !recorded.add(statement.id()),
                  Optional.of(new VerifiedSignature(statement.id(), signer))));
      assertThat(outcome.bytes()).as("%s: %s", strategy, outcome).isEqualTo(each.outcomeBytes());
      if (state.appliedEntryCount() % snapshotIntervalEntries == 0) {
        state = StateCodec.decode(StateCodec.encode(state), LineState.class);
      }
    }
    return Merkle.plain(StateCodec.encode(state));
  }

  /**
   * Writes the file of expected outcomes. Each abuse strategy runs on a new line, because the harm
   * that one strategy does could prevent the others from running.
   */
  private static void writeGoldenFile(Path file, RulesVersion rules) throws IOException {
    List<AbuseStrategy> strategies =
        Arrays.stream(AbuseStrategy.values()).filter(each -> !each.isSlow()).toList();
    try (DataOutputStream out =
        new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
      out.writeInt(strategies.size() + 1);
      for (AbuseStrategy strategy : strategies) {
        runScenarioAndWriteEntries(out, strategy.name(), rules, strategy::applyTo);
      }
      runScenarioAndWriteEntries(
          out, "moves to rules " + rules, RulesVersion.ONE, line -> upgradeRules(line, rules));
    }
  }

  private static void runScenarioAndWriteEntries(
      DataOutputStream out, String name, RulesVersion rules, Consumer<AbuseTestLine> scenario)
      throws IOException {
    List<StoredEntry> entries = new ArrayList<>();
    AbuseTestLine line =
        new AbuseTestLine(
            rules,
            PARTY_NAMES,
            new Seed(1).stream("greed"),
            (statement, signer, outcome) ->
                entries.add(StoredEntry.of(statement, signer, outcome)));
    scenario.accept(line);
    new HonestPartyChecks(line).checkAllEssentialActions();
    out.writeUTF(name);
    out.writeInt(entries.size());
    for (StoredEntry each : entries) {
      each.write(out);
    }
  }

  /**
   * Upgrades the line's rules as two real nodes would. The new terms are first proposed before the
   * nodes have announced support for the new rules, and then again afterwards.
   */
  private static void upgradeRules(AbuseTestLine line, RulesVersion rules) {
    Terms nextTerms =
        line.stateMachine().terms().draftSuccessor().set(Clauses.RULES, Optional.of(rules)).build();
    line.proposeAndSignTermsByAllParties(nextTerms);
    for (String each : PARTY_NAMES) {
      Outcome _ =
          line.stateMachine()
              .submit(line.stateMachine().node(each), new TermsBody.KnowRules(rules.number()));
    }
    line.proposeAndSignTermsByAllParties(nextTerms);
    if (line.stateMachine().state().agreement().rules() != rules) {
      throw new IllegalStateException("the line's rules were not upgraded");
    }
  }
}
