package hotline.cli.backup;

import hotline.cli.check.LineCheck;
import hotline.cli.check.PartyFiles;
import hotline.cli.check.RecordResult;
import hotline.line.party.Genesis;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.store.DataFormat;
import hotline.node.store.StoredFiles;
import hotline.record.tiles.TileSource;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;

/** The validated settings and genesis of a data folder. */
record FolderContents(NodeConfig config, Genesis genesis) {
  /**
   * Reads and validates the settings, genesis, keys and party files, without modifying the folder.
   */
  static FolderContents read(Path data) throws IOException {
    DataFormat.requireSupported(data);
    LineFolder folder = new LineFolder(data);
    Optional<Genesis> genesis = folder.readGenesis();
    if (genesis.isEmpty() || !StoredFiles.exists(data.resolve("keys"))) {
      throw new IOException(data + " has no line or no keys. Give the data folder of a node.");
    }
    PartyKeys _ = PartyKeys.openOrGenerate(data.resolve("keys"), new SecureRandom());
    var _ = folder.readPartyFiles();
    try {
      return new FolderContents(NodeConfigFile.readFrom(data).toNodeConfig(data), genesis.get());
    } catch (IllegalArgumentException e) {
      throw new IOException(NodeConfigFile.FILE_NAME + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns whether the folder contains a record. The folder of a node that has never run does not.
   */
  static boolean hasRecord(Path data) throws IOException {
    return StoredFiles.exists(data.resolve("record").resolve(TileSource.CHECKPOINT));
  }

  /**
   * Verifies that a folder contains a valid record of this line, and returns its number of entries.
   */
  long verifyRecord(Path folder) throws IOException {
    if (!hasRecord(folder)) {
      return 0;
    }
    RecordResult result =
        new LineCheck(PartyFiles.locate(folder.toString(), Optional.empty()), genesis.lineId())
            .run();
    RecordResult.Fault fault = result.fault();
    if (fault != null) {
      throw new IOException(
          "The record does not verify: "
              + fault.sentence().replaceFirst("\\.$", "")
              + ". Get another party's copy: docs/operations/backup.md#restore.");
    }
    return result.entries();
  }
}
