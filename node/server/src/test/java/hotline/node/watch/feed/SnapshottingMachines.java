package hotline.node.watch.feed;

import hotline.node.base.HeadlessNodes;
import hotline.node.config.NodeConfig;
import hotline.node.config.TlsConfig;
import hotline.node.order.GroupMember;
import hotline.node.order.GroupSequencer;
import hotline.node.wiring.Environment;
import hotline.node.wiring.HostMachine;
import hotline.node.wiring.Node;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Objects;

/**
 * Starts the machines of a replicated host for tests. They take snapshots and purge their Raft logs
 * far more often than in production.
 */
public final class SnapshottingMachines {
  private SnapshottingMachines() {}

  /**
   * Starts the host's main machine (the desk), which runs the full node and also takes part in the
   * Raft group.
   */
  public static Node startMainHostMachine(NodeConfig config, long snapshotIntervalEntries)
      throws IOException {
    TlsConfig tls = config.tls();
    GroupMember member =
        HostMachine.createGroupMember(
            config,
            Objects.requireNonNull(tls.machines()),
            true,
            InstantSource.system(),
            new SecureRandom());
    NodeConfig withoutMachineSettings =
        new NodeConfig(
            config.data(),
            config.party(),
            config.node(),
            config.host(),
            config.port(),
            config.hostParty(),
            config.peers(),
            config.posts(),
            config.officer(),
            config.mode(),
            new TlsConfig(tls.pages(), tls.peers(), tls.addresses()),
            config.witnesses(),
            config.traffic());
    return HeadlessNodes.start(
        withoutMachineSettings,
        Environment.production()
            .withSequencerFactory((order, machine) ->
                GroupSequencer.of(order, machine, member, snapshotIntervalEntries)));
  }

  /**
   * Starts an additional machine of the host, which takes part in the Raft group but does not run a
   * full node.
   */
  public static HostMachine startAdditionalHostMachine(
      NodeConfig config, long snapshotIntervalEntries) throws IOException {
    return HostMachine.start(config, snapshotIntervalEntries);
  }
}
