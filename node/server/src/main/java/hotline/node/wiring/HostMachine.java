package hotline.node.wiring;

import hotline.line.disclosure.PartyFile;
import hotline.line.party.Genesis;
import hotline.node.base.CloseStack;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.cache.CacheFolder;
import hotline.node.config.NodeConfig;
import hotline.node.config.TlsConfig;
import hotline.node.facts.Confirmations;
import hotline.node.keys.LineFolder;
import hotline.node.keys.LogKeys;
import hotline.node.order.GroupMember;
import hotline.node.order.GroupSequencer;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerHandlers;
import hotline.node.record.LocalRecord;
import hotline.node.record.RecordCache;
import hotline.node.record.host.Host;
import hotline.node.record.host.StatementCallHandler;
import hotline.node.record.host.StatementIntake;
import hotline.node.record.keys.Keyring;
import hotline.node.record.serve.PublicFiles;
import hotline.node.service.terms.JoinService;
import hotline.node.site.ListenAddress;
import hotline.node.store.DataLock;
import hotline.node.tls.MachineTls;
import hotline.node.tls.NodeTls;
import hotline.node.web.PeerServer;
import hotline.node.web.routes.PeerCallLimiter;
import hotline.record.note.NoteSigner;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;

/**
 * An additional machine in the group of machines that the host party runs. It puts statements in
 * order, stores and verifies the record and the outcome log, and serves their files. It has no web
 * pages, no outbox and no key for signing statements.
 */
public final class HostMachine implements Closeable {
  private static final String SEQUENCER_FOLDER_NAME = "order";

  private final CloseStack resources = new CloseStack();

  /**
   * Starts the machine in a data folder that was prepared for it.
   *
   * @throws IOException if it cannot start; the message explains what to do
   */
  public static HostMachine start(NodeConfig config) throws IOException {
    return start(config, GroupSequencer.DEFAULT_SNAPSHOT_INTERVAL_ENTRIES);
  }

  /** Starts the machine with the given number of entries between two snapshots of its log. */
  public static HostMachine start(NodeConfig config, long snapshotIntervalEntries)
      throws IOException {
    Logs.installJavaLoggingBridge();
    config.requireTlsUnlessLoopback();
    ListenAddress peerAddress = config.tls().peers();
    TlsConfig.HostGroupSettings hostGroupSettings = config.tls().machines();
    if (peerAddress == null || hostGroupSettings == null || !config.isHost()) {
      throw new IOException(
          "A machine of the host needs peer-listen and machine-listen in hotline.toml.");
    }
    return new HostMachine(config, peerAddress, hostGroupSettings, snapshotIntervalEntries);
  }

  private HostMachine(
      NodeConfig config,
      ListenAddress peerAddress,
      TlsConfig.HostGroupSettings hostGroupSettings,
      long snapshotIntervalEntries)
      throws IOException {
    InstantSource clock = InstantSource.system();
    SecureRandom random = new SecureRandom();
    Path data = config.data();
    resources.register(DataLock.acquireAndUpgrade(data));
    try {
      LineFolder folder = new LineFolder(data);
      Genesis genesis =
          folder.readGenesis().orElseThrow(() -> new IOException(data + " has no line."));
      LogKeys keys = LogKeys.open(data.resolve("keys"));
      Map<String, PartyFile> parties = folder.readPartyFiles();
      Warnings warnings = new Warnings(clock, () -> {});
      int interval = (int) Math.min(snapshotIntervalEntries, CacheFolder.SNAPSHOT_INTERVAL_ENTRIES);
      CacheFolder cache = RecordCache.open(data, keys.outcome(), interval);
      LocalRecord record =
          resources.register(LocalRecord.open(data, genesis.lineId(), clock, cache));
      Keyring keyring = new Keyring(genesis, config.hostParty(), parties, record);
      NodeTls tls = NodeTls.open(config, clock, random, warnings);
      HttpPeerTransport transport =
          resources.register(new HttpPeerTransport(config.peers(), tls, clock));
      GroupMember member = createGroupMember(config, hostGroupSettings, false, clock, random);
      Host host =
          resources.register(
              new Host(
                  new Host.HostDependencies(
                      data,
                      record,
                      keyring,
                      NoteSigner.log(genesis.recordLogOrigin(), keys.log()),
                      NoteSigner.log(genesis.outcomeLogOrigin(), keys.outcome()),
                      transport,
                      warnings,
                      clock,
                      Threads.system().withLoopFailureWarnings(warnings),
                      (sequencerFolder, machine) ->
                          GroupSequencer.of(
                              sequencerFolder, machine, member, snapshotIntervalEntries),
                      new Confirmations(),
                      () -> {}),
                  config));
      host.start();
      StatementIntake intake =
          new StatementIntake(
              record,
              keyring,
              host.sequencer(),
              config.party(),
              config.node(),
              keys.log(),
              clock,
              Threads.system());
      StatementCallHandler statements = new StatementCallHandler(intake, host);
      PeerServer server =
          PeerServer.start(
              new InetSocketAddress(InetAddress.getByName(peerAddress.host()), peerAddress.port()),
              tls,
              new PeerHandlers(
                      Map.of(
                          Call.STATEMENTS,
                          JoinService.joinHandlerForExtraHostMachine(statements, keyring),
                          Call.BATCH,
                          statements::handleBatch,
                          Call.NEXT_BATCH,
                          statements::handlePipelinedBatch),
                      PeerHandlers.publishedLogSources(data))
                  .servingRemoved(host::sourceForRemoved),
              keyring::roleOf,
              new PeerCallLimiter());
      resources.register(server::close);

      host.startPeerSync(() -> {});
      PublicFiles.writeVerificationFiles(data, keyring);
      // Register the transport a second time so that it is closed first. Closing it aborts the
      // calls in progress, so that the background loops that made them can finish.
      resources.register(transport);
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /**
   * Returns a copy of the environment that uses a {@link GroupSequencer} if the node is configured
   * as one of several host machines. Otherwise, returns the environment unchanged.
   */
  static Environment withGroupSequencerIfConfigured(NodeConfig config, Environment environment)
      throws IOException {
    TlsConfig.HostGroupSettings hostGroupSettings = config.tls().machines();
    if (hostGroupSettings == null) {
      return environment;
    }
    GroupMember member =
        createGroupMember(
            config,
            hostGroupSettings,
            !hostGroupSettings.joins(),
            environment.clock(),
            environment.random());
    return environment.withSequencerFactory((sequencerFolder, machine) ->
        GroupSequencer.of(
            sequencerFolder, machine, member, GroupSequencer.DEFAULT_SNAPSHOT_INTERVAL_ENTRIES));
  }

  public static GroupMember createGroupMember(
      NodeConfig config,
      TlsConfig.HostGroupSettings hostGroupSettings,
      boolean isFoundingMember,
      InstantSource clock,
      SecureRandom random)
      throws IOException {
    return new GroupMember(
        GroupMember.loadOrCreateId(
            config.data().resolve(SEQUENCER_FOLDER_NAME), config.node(), random),
        hostGroupSettings.listen(),
        isFoundingMember,
        MachineTls.forMachine(config.data(), config.party(), config.node(), clock, random));
  }

  @Override
  public void close() throws IOException {
    resources.close();
  }
}
