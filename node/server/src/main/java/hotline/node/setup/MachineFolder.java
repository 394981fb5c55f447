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
 * Creates the data folder for an additional machine of the host, with the log keys, TLS authority,
 * genesis and party files. Such a machine can sign checkpoints, but not statements.
 */
public final class MachineFolder {
  private MachineFolder() {}

  /**
   * Creates the folder, which must not exist.
   *
   * @param mainNodeConfig the configuration of the node that the officers use
   * @param ownPartyFile this party's signed party file
   * @param machineName the machine's name within its party, in the format of a node name
   * @param peerListenAddress the {@code host:port} at which other parties' nodes reach the machine
   * @param machineListenAddress the {@code host:port} at which the host's other machines reach it
   */
  public static void create(
      NodeConfig mainNodeConfig,
      byte[] ownPartyFile,
      Path folder,
      String machineName,
      String peerListenAddress,
      String machineListenAddress)
      throws IOException {
    if (Files.exists(folder)) {
      throw new IOException(folder + " already exists. Choose another folder with --out DIR.");
    }
    if (!mainNodeConfig.isHost()) {
      throw new IOException(
          mainNodeConfig.hostParty() + " hosts this line, not " + mainNodeConfig.party() + ".");
    }
    if (machineName.equals(mainNodeConfig.node())) {
      throw new IOException(
          "The host's main node is already named " + machineName + ". Choose another name.");
    }
    Path dataFolder = mainNodeConfig.data();
    LineFolder line = new LineFolder(dataFolder);
    if (line.readGenesis().isEmpty()) {
      throw new IOException(dataFolder + " has no line yet. Found or join a line first.");
    }
    NodeConfigFile settings =
        createMachineSettings(mainNodeConfig, machineName, peerListenAddress, machineListenAddress);
    var _ = settings.toNodeConfig(folder);
    Files.createDirectories(folder);
    LogKeys.copyKeyFiles(dataFolder.resolve("keys"), folder.resolve("keys"));
    TlsIdentity.copyAuthority(dataFolder, folder);
    LineFolder machineFolder = new LineFolder(folder);
    for (byte[] file : line.readPartyFileBytes()) {
      var _ = machineFolder.importPartyFile(file);
    }
    var _ = machineFolder.importPartyFile(ownPartyFile);
    StoredFiles.replace(
        folder,
        LineFolder.GENESIS_FILE,
        Files.readAllBytes(dataFolder.resolve(LineFolder.GENESIS_FILE)));
    settings.writeIfAbsent(folder);
  }

  private static NodeConfigFile createMachineSettings(
      NodeConfig mainNodeConfig,
      String machineName,
      String peerListenAddress,
      String machineListenAddress) {

    return NodeConfigFile.forParty(mainNodeConfig.party())
        .withSetting("node", machineName)
        .withSetting("host", mainNodeConfig.party())
        .withPeers(mainNodeConfig.peers())
        .withSetting("peer-listen", peerListenAddress)
        .withSetting("machine-listen", machineListenAddress)
        .withSetting("machine-joins", true);
  }
}
