package hotline.node.scenario;

import hotline.line.party.Genesis;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.NoteSigner;
import hotline.record.statement.Statement;
import hotline.record.tiles.LogStore;
import hotline.record.tiles.TileSource;
import hotline.record.witness.AddCheckpointRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * The peer endpoints of a dishonest host. They serve a record with extra entries that an honest
 * host would not have appended.
 */
public record ExtraEntryEndpoints(PeerEndpoints honest, Path record) implements PeerEndpoints {
  /**
   * Appends the entries to a copy of North's record, asks South to cosign the resulting checkpoint,
   * and returns South's reply.
   */
  public static PeerReply requestSouthCosignatureOnExtraEntries(
      TwoNodes line, Path folder, Statement... entries) throws IOException {
    try (LogStore log = LogStore.open(folder)) {
      byte[] request = buildCheckpointRequest(line, log, entries);
      line.interceptNorth(north -> new ExtraEntryEndpoints(north, folder));
      return line.peerEndpoints(TwoNodes.SOUTH).post(Call.ADD_CHECKPOINT, request);
    }
  }

  private static byte[] buildCheckpointRequest(TwoNodes line, LogStore log, Statement... entries)
      throws IOException {
    Genesis genesis = new LineFolder(line.dataFolder(TwoNodes.NORTH)).readGenesis().orElseThrow();
    long size = line.south().line().record().size();
    for (long index = 0; index < size; index++) {
      long _ = log.append(line.north().record().entryBytes(index).orElseThrow());
    }
    for (Statement entry : entries) {
      long _ = log.append(entry.bytes());
    }
    long newSize = log.sync();
    PartyKeys north =
        PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.NORTH).resolve("keys"), line.random);
    NoteSigner signer = NoteSigner.log(genesis.recordLogOrigin(), north.log());
    Note note =
        signer.sign(new Checkpoint(genesis.recordLogOrigin(), newSize, log.rootAt(newSize)));
    log.publish(note.bytes());
    return new AddCheckpointRequest(size, log.consistency(size, newSize), note).bytes();
  }

  @Override
  public PeerReply post(Call call, byte[] body) {
    return honest.post(call, body);
  }

  @Override
  public PeerReply serveFile(Log log, String path) {
    if (log != Log.RECORD) {
      return honest.serveFile(log, path);
    }
    try {
      return TileSource.directory(record)
          .read(path, 1 << 24)
          .map(bytes -> new PeerReply(200, "application/octet-stream", bytes))
          .orElse(PeerReply.empty(404));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
