package hotline.node.wiring;

import hotline.line.party.Genesis;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Warnings;
import hotline.node.clock.SettledClock;
import hotline.node.config.NodeConfig;
import hotline.node.keys.PartyKeys;
import hotline.node.ledger.MessageLedger;
import hotline.node.message.OpenUrgentMessages;
import hotline.node.outbox.WaitingWatches;
import hotline.node.peer.AbortableTransport;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.PeerTransport;
import hotline.node.points.PointStore;
import hotline.node.record.LocalRecord;
import hotline.node.record.keys.Keyring;
import hotline.node.service.keepout.KeepOutService;
import hotline.node.service.message.PeerClocks;
import hotline.node.urgent.UrgentLane;

/**
 * The components of a node that work even while its copy of the record cannot be opened.
 *
 * @param keyring the parties' keys, as they were saved for use while the record is unavailable
 * @param placeholder the empty record that stands in for the real one, which pushes its facts into
 *     it
 */
record BaseWiring(
    NodeConfig config,
    Environment environment,
    SettledClock settledClock,
    ChangeCounter changes,
    Warnings warnings,
    PeerClocks peerClocks,
    Genesis genesis,
    PartyKeys keys,
    Keyring keyring,
    PeerTransport transport,
    UrgentLane urgent,
    MessageLedger ledger,
    LocalRecord placeholder,
    WaitingWatches waitingWatches,
    OpenUrgentMessages urgentMessages,
    KeepOutService keepOuts,
    ReloadableTerrain terrain,
    PointStore points) {
  BaseWiring withConfigAndKeyring(NodeConfig newConfig, Keyring newKeyring) {
    return copyWith(newConfig, newKeyring, transport);
  }

  /**
   * Returns a copy whose calls can be aborted. Only a call over the network can hang, and a
   * simulated node must start no threads, so any other transport is kept.
   */
  BaseWiring withCallsThrough(AbortableTransport abortable) {
    return transport instanceof HttpPeerTransport ? copyWith(config, keyring, abortable) : this;
  }

  private BaseWiring copyWith(
      NodeConfig newConfig, Keyring newKeyring, PeerTransport newTransport) {
    return new BaseWiring(
        newConfig,
        environment,
        settledClock,
        changes,
        warnings,
        peerClocks,
        genesis,
        keys,
        newKeyring,
        newTransport,
        urgent,
        ledger,
        placeholder,
        waitingWatches,
        urgentMessages,
        keepOuts,
        terrain,
        points);
  }
}
