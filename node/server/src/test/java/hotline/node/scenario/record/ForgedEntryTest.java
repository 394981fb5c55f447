package hotline.node.scenario.record;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.KeyRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.party.Genesis;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.keys.RootStatement;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.EvidenceAssertions;
import hotline.node.scenario.ExtraEntryEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a host that signs a checkpoint covering a forged entry, which South never signed. South
 * must verify the entries and refuse to cosign that checkpoint.
 */
@GateTest
class ForgedEntryTest {
  @TempDir Path folder;

  @Test
  void followerRefusesCheckpointCoveringForgedEntryAndStoresEvidence() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.waitUntil(() -> areAllEntriesConfirmed(line), "all entries are confirmed");
      line.unreachableTargets.put("south ADD_CHECKPOINT", true);
      long size = line.south().line().record().size();
      Path forgedLogFolder = folder.resolve("lies");
      Statement forged = forgeStop(line, SigningKey.generate(line.random));
      assertThat(
              ExtraEntryEndpoints.requestSouthCosignatureOnExtraEntries(
                      line, forgedLogFolder, forged)
                  .status())
          .isEqualTo(403);
      assertThat(line.south().line().record().size()).isEqualTo(size);
      assertThat(line.south().line().record().confirmedSize()).isEqualTo(size);
      assertThat(line.south().line().troubles())
          .extracting(Views.Trouble::code)
          .contains("forged-entry");
      assertThat(listEvidenceFiles(line))
          .anyMatch(file -> file.endsWith("entry-" + size))
          .anyMatch(file -> file.endsWith("entry-" + size + ".tlog-proof"));
    }
  }

  @Test
  void entrySignedWithRevokedKeyIsEvidenceAgainstHost() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PartyKeys south =
          PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.SOUTH).resolve("keys"), line.random);
      KeyBody revoke = new KeyBody.Revoke(south.node().publicKey(), "stolen");
      TwoNodes.assertSucceeded(
          line.south()
              .submit(
                  new KeyRequest.Tell(
                      RootStatement.sign(
                              south.root(),
                              genesis(line).lineId(),
                              TwoNodes.SOUTH,
                              Mode.LIVE,
                              revoke,
                              line.random,
                              line.clock.instant())
                          .bytes())));
      line.waitUntil(
          () ->
              areAllEntriesConfirmed(line)
                  && line.north().partyKeys().keys().stream()
                      .anyMatch(each -> each.revoked() != null),
          "the revocation is confirmed");
      line.unreachableTargets.put("south ADD_CHECKPOINT", true);
      Path forgedLogFolder = folder.resolve("lies");
      Statement forged = forgeStop(line, south.node());
      assertThat(
              ExtraEntryEndpoints.requestSouthCosignatureOnExtraEntries(
                      line, forgedLogFolder, forged)
                  .status())
          .isEqualTo(403);
      EvidenceAssertions.assertEvidenceProvesFinding(
          line, TwoNodes.SOUTH, "forged-entry", "signed by a key that south had revoked");
    }
  }

  @Test
  void ownStopRemainsInEffectWhenItsEntryIsRolledBack() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.waitUntil(() -> areAllEntriesConfirmed(line), "all entries are confirmed");
      TwoNodes.assertSucceeded(line.north().submit(new RecordRequest.Sequencer(false)));
      line.unreachableTargets.put("north URGENT", true);
      LineApi south = line.south();
      var send = MessageRequest.Send.toAll(MessageKind.STOP, null, null);
      String stop = Objects.requireNonNull(south.submit(send).id());
      Statement forged = forgeStop(line, SigningKey.generate(line.random));

      var answer =
          ExtraEntryEndpoints.requestSouthCosignatureOnExtraEntries(
              line, folder.resolve("lies"), captureUrgentStatement(line), forged);

      assertThat(answer.status()).isEqualTo(403);
      assertThat(south.messages().openMessages())
          .extracting(MessagingViews.Message::id)
          .containsExactly(stop);
      assertThat(south.messages().message(stop).orElseThrow().index()).isNull();
      line.advanceClockMinutes(10);
      assertThat(south.line().troubles())
          .extracting(Views.Trouble::code)
          .contains("unheard-" + stop);
      TwoNodes.assertSucceeded(south.submit(new MessageRequest.Lift(stop)));
      assertThat(south.messages().message(stop).orElseThrow().understood().lifted()).isNotNull();
    }
  }

  /**
   * Intercepts and returns the urgent statement that South is trying to send. North's node never
   * receives it.
   */
  private static Statement captureUrgentStatement(TwoNodes line) {
    AtomicReference<@Nullable Statement> captured = new AtomicReference<>();
    line.interceptNorth(north ->
        new PeerEndpoints() {
          @Override
          public PeerReply post(Call call, byte[] body) {
            if (call != Call.URGENT) {
              return north.post(call, body);
            }
            captured.set((Statement) Statements.parse(body));
            return PeerReply.empty(503);
          }

          @Override
          public PeerReply serveFile(Log log, String path) {
            return north.serveFile(log, path);
          }
        });
    line.unreachableTargets.remove("north URGENT");
    line.waitUntil(() -> captured.get() != null, "South tries again");
    return Objects.requireNonNull(captured.get());
  }

  private static boolean areAllEntriesConfirmed(TwoNodes line) {
    long size = line.north().line().record().size();
    return line.south().line().record().confirmedSize() == size
        && line.north().line().record().confirmedSize() == size
        && line.south().line().outbox().waiting() == 0;
  }

  private static Genesis genesis(TwoNodes line) throws IOException {
    return new LineFolder(line.dataFolder(TwoNodes.NORTH)).readGenesis().orElseThrow();
  }

  private static Statement forgeStop(TwoNodes line, SigningKey key) throws IOException {
    Genesis genesis = genesis(line);
    Chain chain = new Chain(TwoNodes.SOUTH, "a", new Incarnation(7, 7), Lane.URGENT);
    Header header =
        new Header(
            genesis.lineId(), chain, 0, null, null, null, Mode.LIVE, Kind.STOP.code(), 1_000_000);
    return Statements.sign(key, header, MessageBody.Message.withoutContent(Kind.STOP).content());
  }

  private static List<String> listEvidenceFiles(TwoNodes line) throws IOException {
    try (Stream<Path> files = Files.walk(line.dataFolder(TwoNodes.SOUTH).resolve("evidence"))) {
      return files.map(Path::toString).toList();
    }
  }
}
