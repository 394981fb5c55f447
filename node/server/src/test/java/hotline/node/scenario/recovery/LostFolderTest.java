package hotline.node.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.KeyRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.line.body.KeyBody;
import hotline.node.keys.KeyFiles;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.keys.RootStatement;
import hotline.node.scenario.EvidenceAssertions;
import hotline.node.scenario.TwoNodes;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.testkit.GateTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the procedures of docs/operations/backup.md for recovering from lost data, with real nodes.
 */
@GateTest
class LostFolderTest {
  @TempDir Path folder;

  /**
   * Checks that, after South loses its outbox, a statement that was already recorded appears
   * exactly once. A statement that was still queued is lost, and its sequence number must not be
   * reused.
   */
  @Test
  void lostOutboxCausesNoDuplicateOrConflictingStatement() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis().start().agreeOnTerms()) {
      String recorded = statementIdOf(TwoNodes.assertSucceeded(sendText(line.south(), "recorded")));
      TwoNodes.assertSucceeded(line.north().submit(new RecordRequest.Sequencer(false)));
      String queued = statementIdOf(sendText(line.south(), "waits"));
      line.stop(TwoNodes.SOUTH);
      Files.delete(line.dataFolder(TwoNodes.SOUTH).resolve("outbox"));
      Files.delete(line.dataFolder(TwoNodes.SOUTH).resolve("urgent"));
      line.start(TwoNodes.SOUTH);
      TwoNodes.assertSucceeded(line.north().submit(new RecordRequest.Sequencer(true)));
      String resent = statementIdOf(TwoNodes.assertSucceeded(sendText(line.south(), "said again")));
      line.waitUntil(
          () -> line.north().messages().message(resent).isPresent(),
          "the message is recorded in a new chain");

      List<String> ids =
          line.north().record().entries(0, 1000).stream().map(Views.Entry::id).toList();
      assertThat(ids).doesNotHaveDuplicates().contains(recorded, resent).doesNotContain(queued);
      assertThat(statementCountsByChain(line.north(), TwoNodes.SOUTH))
          .as("South's chains, each without gaps or duplicates")
          .hasSizeGreaterThan(2);
      assertThat(line.north().line().troubles()).isEmpty();
      assertThat(EvidenceAssertions.hasEvidence(line, TwoNodes.NORTH, "double-used")).isFalse();
    }
  }

  /**
   * Returns the number of recorded statements in each of the party's routine chains. Fails if a
   * chain has a duplicated or missing sequence number.
   */
  private static Map<Chain, Integer> statementCountsByChain(LineApi api, String party) {
    Map<Chain, Set<Long>> numbers = new HashMap<>();
    for (Views.Entry each : api.record().entries(0, 1000)) {
      Statement statement =
          (Statement) Statements.parse(api.record().entryBytes(each.index()).orElseThrow());
      Header header = statement.header();
      if (header.chain().party().equals(party) && header.chain().lane() == Lane.ROUTINE) {
        assertThat(
                numbers
                    .computeIfAbsent(header.chain(), _ -> new HashSet<>())
                    .add(header.sequence()))
            .isTrue();
      }
    }
    Map<Chain, Integer> counts = new HashMap<>();
    numbers.forEach((chain, sequences) -> {
      assertThat(sequences).contains(0L, sequences.size() - 1L);
      counts.put(chain, sequences.size());
    });
    return counts;
  }

  /**
   * South's machine is destroyed together with its node keys. Only its root key, which was stored
   * offline, survives.
   */
  @Test
  void partyRecoversWithOnlyItsRootKey() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis().start().agreeOnTerms()) {
      String before =
          statementIdOf(TwoNodes.assertSucceeded(sendText(line.south(), "before the fire")));
      line.waitUntil(
          () -> line.north().messages().message(before).isPresent(), "the message is recorded");
      Path south = line.dataFolder(TwoNodes.SOUTH);
      Path rootKeyMedium = folder.resolve("stick");
      var lostKey = PartyKeys.openOrGenerate(south.resolve("keys"), line.random).node().publicKey();
      var _ = new KeyFiles(south.resolve("keys")).moveRootKeyOffline(rootKeyMedium);
      line.stop(TwoNodes.SOUTH);
      Files.move(south, folder.resolve("burnt"));

      PartyKeys fresh =
          PartyKeys.regenerateNonRootKeys(
              south.resolve("keys"), KeyFiles.readRootKey(rootKeyMedium).publicKey(), line.random);
      LineFolder restoredFolder = new LineFolder(south);
      var _ = restoredFolder.importPartyFile(line.exportPartyFile(TwoNodes.NORTH));
      byte[] genesis =
          Files.readAllBytes(line.dataFolder(TwoNodes.NORTH).resolve(LineFolder.GENESIS_FILE));
      var _ = restoredFolder.joinLine(genesis, line.partyFile(TwoNodes.SOUTH));
      line.start(TwoNodes.SOUTH);
      line.waitUntil(
          () -> line.south().messages().message(before).isPresent(), "the record is fetched");
      assertThat(line.south().line().troubles())
          .extracting(Views.Trouble::code)
          .contains("own-key-unknown");
      assertThat(sendText(line.south(), "too early").done()).isFalse();

      for (KeyBody each :
          List.of(
              new KeyBody.Enrol("a", fresh.node().publicKey()),
              new KeyBody.Revoke(lostKey, "burnt"))) {
        TwoNodes.assertSucceeded(
            line.south()
                .submit(
                    new KeyRequest.Tell(
                        RootStatement.sign(
                                KeyFiles.readRootKey(rootKeyMedium),
                                restoredFolder.readGenesis().orElseThrow().lineId(),
                                TwoNodes.SOUTH,
                                Mode.LIVE,
                                each,
                                line.random,
                                line.clock.instant())
                            .bytes())));
      }
      line.waitUntil(
          () -> line.south().partyKeys().keys().stream().anyMatch(each -> each.enrolled() != null),
          "the new key is enrolled");
      String after =
          statementIdOf(TwoNodes.assertSucceeded(sendText(line.south(), "after the fire")));
      line.waitUntil(
          () -> line.north().messages().message(after).isPresent(),
          "North receives the new message");
      assertThat(line.north().messages().message(before))
          .as("the earlier message remains valid")
          .isPresent();
    }
  }

  private static String statementIdOf(Reply reply) {
    return Objects.requireNonNull(reply.id());
  }

  private static Reply sendText(LineApi api, String content) {
    return api.submit(MessageRequest.Send.toAll(MessageKind.TEXT, content, "en"));
  }
}
