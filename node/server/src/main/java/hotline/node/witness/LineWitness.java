package hotline.node.witness;

import hotline.api.RefusalCodes;
import hotline.line.disclosure.PartyFile;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.node.config.NodeConfig;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerHandlers;
import hotline.node.peer.PeerProblems;
import hotline.node.store.DataLock;
import hotline.record.disk.FileDisk;
import hotline.record.note.NoteSigner;
import hotline.record.note.VerifierKey;
import hotline.record.tiles.TileSource;
import hotline.record.witness.Witness;
import hotline.record.witness.WitnessFiles;
import hotline.record.witness.WitnessReply;
import hotline.record.witness.WitnessState;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A witness that cosigns a checkpoint of a line's record or outcome log if it extends the last one
 * that the witness cosigned. A witness does not read the record, so it takes the logs' public keys
 * from the host's party file. This class is thread-safe.
 */
public final class LineWitness implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(LineWitness.class);

  private final DataLock dataLock;
  private final WitnessFiles witnessFiles;
  private final Witness witness;
  private final InstantSource clock;
  private final VerifierKey recordKey;
  private final VerifierKey outcomesKey;
  private final PeerEndpoints peerEndpoints;

  private LineWitness(
      DataLock dataLock,
      WitnessFiles witnessFiles,
      Genesis genesis,
      PartyTerms host,
      NoteSigner cosigner,
      InstantSource clock) {
    this.dataLock = dataLock;
    this.witnessFiles = witnessFiles;
    this.clock = clock;
    this.recordKey = genesis.recordLogVerifierKey(host);
    this.outcomesKey = genesis.outcomeLogVerifierKey(host);
    this.witness = new Witness(cosigner, this::keysForOrigin, witnessFiles);
    this.peerEndpoints =
        new PeerHandlers(
            Map.of(Call.ADD_CHECKPOINT, this::addCheckpoint),
            Map.of(
                Log.RECORD, (path, _) -> readCheckpoint(path, recordKey),
                Log.OUTCOMES, (path, _) -> readCheckpoint(path, outcomesKey)));
  }

  /**
   * Opens the witness in the configured data folder, generating its keys on first use.
   *
   * @throws IOException if the folder has no line, or no party file of the host
   */
  public static LineWitness open(NodeConfig config, InstantSource clock, SecureRandom random)
      throws IOException {
    Path dataFolder = config.data();
    Files.createDirectories(dataFolder);
    DataLock dataLock = DataLock.acquireAndUpgrade(dataFolder);
    try {
      LineFolder folder = new LineFolder(dataFolder);
      Genesis genesis =
          folder
              .readGenesis()
              .orElseThrow(() ->
                  new IOException(
                      dataFolder
                          + " has no line yet. Import the parties' files, then run: hotline line"
                          + " join --guest"));
      if (genesis.parties().contains(config.party())) {
        throw new IOException(
            config.party()
                + " is a party to the line. Start its node with hotline up, which also cosigns.");
      }
      PartyFile host = folder.readPartyFiles().get(config.hostParty());
      if (host == null || !genesis.parties().contains(config.hostParty())) {
        throw new IOException(
            "There is no party file of the host "
                + config.hostParty()
                + " in this data folder. Name the host with --host, and import its party file.");
      }
      PartyKeys keys = PartyKeys.openOrGenerate(dataFolder.resolve("keys"), random);
      return new LineWitness(
          dataLock,
          WitnessFiles.open(FileDisk.create(dataFolder.resolve("witness"))),
          genesis,
          LineFolder.toPartyTerms(host),
          NoteSigner.cosigner(genesis.cosignerName(config.party()), keys.cosigner()),
          clock);
    } catch (IOException | RuntimeException e) {
      dataLock.close();
      throw e;
    }
  }

  private List<VerifierKey> keysForOrigin(String origin) {
    return VerifierKey.named(origin, recordKey, outcomesKey);
  }

  private PeerReply addCheckpoint(byte[] body) {
    try {
      WitnessReply reply = witness.addCheckpoint(body, clock.instant().getEpochSecond());
      return new PeerReply(reply.status(), reply.contentType(), reply.bytes());
    } catch (IOException e) {
      LOG.atError().setCause(e).log("cannot cosign the checkpoint");
      return PeerProblems.problem(503, RefusalCodes.TRY_AGAIN, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Returns a log's latest checkpoint with this witness's cosignature. Returns empty for any other
   * path, because a witness stores no entries.
   */
  private Optional<byte[]> readCheckpoint(String path, VerifierKey logKey) throws IOException {
    return path.equals(TileSource.CHECKPOINT)
        ? witness.state(logKey.name()).map(WitnessState::note).map(note -> note.bytes())
        : Optional.empty();
  }

  /** Returns the size of the last checkpoint cosigned for a log, or 0 if there is none. */
  public long lastCosignedSize(Log log) throws IOException {
    return witness
        .state((log == Log.RECORD ? recordKey : outcomesKey).name())
        .map(state -> state.checkpoint().size())
        .orElse(0L);
  }

  /** Returns the key that verifies this witness's cosignatures. */
  public VerifierKey verifierKey() {
    return witness.verifierKey();
  }

  /** Returns the API that is served to other nodes. */
  public PeerEndpoints peerEndpoints() {
    return peerEndpoints;
  }

  @Override
  public void close() throws IOException {
    try {
      witnessFiles.close();
    } finally {
      dataLock.close();
    }
  }
}
