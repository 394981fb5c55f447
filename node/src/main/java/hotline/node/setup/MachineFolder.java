package hotline.node.setup;

import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.LineFolder;
import hotline.node.keys.LogKeys;
import hotline.node.store.StoredFiles;
import hotline.node.tls.TlsIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Makes the data folder of an extra machine of the host: log keys, TLS authority, genesis and party
 * files. It can sign checkpoints, but no statements.
 */
public final class MachineFolder {
  private MachineFolder() {}

  /**
   * Makes the folder, which must not be there.
   *
   * @param desk the settings of the desk's node
   * @param own this party's own party file, signed
   * @param name the machine's name in its party, like a node's
   * @param listen where the other parties' nodes reach it, {@code host:port}
   * @param machineListen where the other machines reach it, {@code host:port}
   */
  public static void make(
      NodeConfig desk, byte[] own, Path folder, String name, String listen, String machineListen)
      throws IOException {
    if (Files.exists(folder)) {
      throw new IOException(folder + " is there already; give another with --out DIR.");
    }
    if (!desk.isHost()) {
      throw new IOException(desk.hostParty() + " hosts this line, not " + desk.party() + ".");
    }
    if (name.equals(desk.node())) {
      throw new IOException("The desk's node is called " + name + "; give another name.");
    }
    Path data = desk.data();
    LineFolder line = new LineFolder(data);
    if (line.genesis().isEmpty()) {
      throw new IOException(data + " has no line yet: found or join one first.");
    }
    NodeConfigFile settings = settings(desk, name, listen, machineListen);
    var _ = settings.complete(folder);
    Files.createDirectories(folder);
    LogKeys.copy(data.resolve("keys"), folder.resolve("keys"));
    TlsIdentity.copyAuthority(data, folder);
    LineFolder there = new LineFolder(folder);
    for (byte[] file : line.files()) {
      var _ = there.add(file);
    }
    var _ = there.add(own);
    StoredFiles.replace(
        folder, LineFolder.GENESIS, Files.readAllBytes(data.resolve(LineFolder.GENESIS)));
    settings.writeIfAbsent(folder);
  }

  private static NodeConfigFile settings(
      NodeConfig desk, String name, String listen, String machineListen) {

    return NodeConfigFile.of(desk.party())
        .with("node", name)
        .with("host", desk.party())
        .withPeers(desk.peers())
        .with("peer-listen", listen)
        .with("machine-listen", machineListen)
        .with("machine-joins", true);
  }
}
