package hotline.node.scenario.record;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.line.party.Genesis;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.EvidenceAssertions;
import hotline.node.scenario.TwoNodes;
import hotline.record.merkle.Frontier;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.merkle.MerkleProofs;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.NoteSigner;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import hotline.record.tiles.LogStore;
import hotline.record.tiles.TileSource;
import hotline.record.witness.AddCheckpointRequest;
import hotline.testkit.GateTest;
import hotline.testkit.RatisInGate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a host that signs two different versions of the record (a fork), and presents the second
 * version to South in various ways.
 */
@GateTest
@RatisInGate
class ForkedRecordTest {
  @TempDir Path folder;
  private TwoNodes line;
  private NoteSigner recordLogSigner;
  private String logOrigin;

  @BeforeEach
  void startLine() throws Exception {
    line = new TwoNodes(folder).start().agreeOnTerms();
    line.waitUntil(
        () -> line.south().line().record().confirmedSize() == line.north().line().record().size(),
        "all entries are confirmed");
    Genesis genesis = new LineFolder(line.dataFolder(TwoNodes.NORTH)).readGenesis().orElseThrow();
    PartyKeys north =
        PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.NORTH).resolve("keys"), line.random);
    logOrigin = genesis.recordLogOrigin();
    recordLogSigner = NoteSigner.log(logOrigin, north.log());
  }

  private Note forkedCheckpoint(long entryCount) {
    return recordLogSigner.sign(
        new Checkpoint(logOrigin, entryCount, Merkle.plain(new byte[] {1})));
  }

  private boolean hasForkWarning() {
    return line.south().line().troubles().stream()
        .map(Views.Trouble::code)
        .anyMatch("two-histories"::equals);
  }

  @AfterEach
  void closeLine() throws IOException {
    line.close();
  }

  @Test
  void conflictingCheckpointOfTheSameSizeIsDetectedWhenPolled() throws Exception {
    Note fork = forkedCheckpoint(line.south().line().record().confirmedSize());
    line.interceptNorth(honest -> new ForkedCheckpointEndpoints(honest, fork));
    line.waitUntil(this::hasForkWarning, "South detects the fork");
    line.interceptNorth(honest -> honest);
    assertForkEvidenceVerifies();
  }

  @Test
  void conflictingSmallerCheckpointIsRefusedWithAConsistencyProof() throws Exception {
    byte[] body = new AddCheckpointRequest(3, List.of(), forkedCheckpoint(3)).bytes();
    PeerEndpoints.PeerReply answer =
        line.peerEndpoints(TwoNodes.SOUTH).post(PeerEndpoints.Call.ADD_CHECKPOINT, body);
    assertThat(answer.status()).isEqualTo(403);
    assertThat(hasForkWarning()).isTrue();
    assertForkEvidenceVerifies();
  }

  /**
   * The host serves all the files (tiles) of its longer, rewritten record. South needs them to
   * prove that this record does not extend the one that it has cosigned.
   */
  @Test
  void longerRewrittenRecordIsProvedFromFilesServedByHost() throws Exception {
    Path forkFolder = folder.resolve("lies");
    long held = line.south().line().record().confirmedSize();
    try (LogStore other = LogStore.open(forkFolder)) {
      for (long index = 0; index < held + 3; index++) {
        byte[] entry = line.north().record().entryBytes(Math.min(index, held - 1)).orElseThrow();
        long _ = other.append(index == 2 ? new byte[] {1} : entry);
      }
      long _ = other.sync();
      other.publish(
          recordLogSigner
              .sign(new Checkpoint(logOrigin, held + 3, other.rootAt(held + 3)))
              .bytes());
    }
    TileSource tiles = TileSource.directory(forkFolder);
    line.interceptNorth(honest -> new RewrittenHistoryEndpoints(honest, tiles));
    line.waitUntil(this::hasForkWarning, "South detects the fork");
    line.interceptNorth(honest -> honest);
    EvidenceAssertions.assertEvidenceProvesFinding(
        line, TwoNodes.SOUTH, "two-histories", "does not begin with the " + held);
  }

  /**
   * A follower that has detected a fork stays halted after a restart. It resumes only once an
   * operator has moved the evidence out of its data folder.
   */
  @Test
  void followerStaysHaltedUntilAnOperatorRemovesTheEvidence() throws Exception {
    byte[] body = new AddCheckpointRequest(3, List.of(), forkedCheckpoint(3)).bytes();
    var _ = line.peerEndpoints(TwoNodes.SOUTH).post(PeerEndpoints.Call.ADD_CHECKPOINT, body);
    assertThat(hasForkWarning()).isTrue();
    line.stop(TwoNodes.SOUTH);
    line.start(TwoNodes.SOUTH);
    assertThat(line.south().line().troubles())
        .anyMatch(trouble -> trouble.code().equals("evidence-stands"));
    Note honest =
        Note.parse(
                line.peerEndpoints(TwoNodes.NORTH)
                    .serveFile(PeerEndpoints.Log.RECORD, "checkpoint")
                    .body())
            .asOptional()
            .orElseThrow();
    byte[] call = new AddCheckpointRequest(0, List.of(), honest).bytes();
    assertThat(
            line.peerEndpoints(TwoNodes.SOUTH)
                .post(PeerEndpoints.Call.ADD_CHECKPOINT, call)
                .status())
        .isNotEqualTo(200);
    line.stop(TwoNodes.SOUTH);
    Files.move(line.dataFolder(TwoNodes.SOUTH).resolve("evidence"), folder.resolve("settled"));
    line.start(TwoNodes.SOUTH);
    String id =
        TwoNodes.assertSucceeded(
                line.north().submit(MessageRequest.Send.toAll(MessageKind.TEXT, "again", "en")))
            .id();
    line.waitUntil(
        () -> line.south().messages().message(id).isPresent(), "South follows the host again");
  }

  private record RewrittenHistoryEndpoints(PeerEndpoints honest, TileSource tiles)
      implements PeerEndpoints {
    @Override
    public PeerReply post(Call call, byte[] body) {
      return honest.post(call, body);
    }

    @Override
    public PeerReply serveFile(Log log, String path) {
      try {
        return log == Log.OUTCOMES
            ? honest.serveFile(log, path)
            : tiles
                .read(path, 1 << 20)
                .map(bytes -> new PeerReply(200, "application/octet-stream", bytes))
                .orElse(PeerReply.empty(404));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /**
   * Verifies the evidence as a third party would, with only the host's key, two checkpoints and an
   * RFC 6962 consistency proof.
   */
  private void assertForkEvidenceVerifies() throws IOException {
    Path evidence = EvidenceAssertions.findEvidenceFolder(line, TwoNodes.SOUTH, "two-histories");
    EvidenceAssertions.assertEvidenceProvesFinding(
        line, TwoNodes.SOUTH, "two-histories", "north has signed ");
    VerifierKey key = recordLogSigner.verifierKey();
    Checkpoint held = readSignedCheckpoint(evidence.resolve("checkpoint-held"), key);
    Checkpoint shown = readSignedCheckpoint(evidence.resolve("checkpoint-shown"), key);
    List<Hash> proof =
        Files.readAllLines(evidence.resolve("consistency.txt")).stream()
            .map(hex -> Hash.of(HexFormat.of().parseHex(hex)))
            .toList();
    assertThat(shown.size()).isLessThanOrEqualTo(held.size());
    Hash honestRoot = northRootHashAt(shown.size());
    assertThat(
            MerkleProofs.verifyConsistency(
                shown.size(), honestRoot, held.size(), held.root(), proof))
        .isTrue();
    assertThat(honestRoot).isNotEqualTo(shown.root());
  }

  private Hash northRootHashAt(long entryCount) throws IOException {
    Frontier tree = Frontier.EMPTY;
    for (long index = 0; index < entryCount; index++) {
      tree = tree.append(Merkle.leaf(line.north().record().entryBytes(index).orElseThrow()));
    }
    return tree.root();
  }

  private static Checkpoint readSignedCheckpoint(Path file, VerifierKey key) throws IOException {
    return SignedCheckpoint.open(Files.readAllBytes(file), key)
        .asOptional()
        .orElseThrow()
        .checkpoint();
  }

  private record ForkedCheckpointEndpoints(PeerEndpoints honest, Note forkedCheckpoint)
      implements PeerEndpoints {
    @Override
    public PeerReply post(Call call, byte[] body) {
      return honest.post(call, body);
    }

    @Override
    public PeerReply serveFile(Log log, String path) {
      return log == Log.RECORD && path.equals("checkpoint")
          ? new PeerReply(200, "text/plain", forkedCheckpoint.bytes())
          : honest.serveFile(log, path);
    }
  }
}
