package hotline.node.order;

import hotline.node.site.ListenAddress;
import hotline.node.tls.MachineTls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Builds the Ratis configuration. The comments explain which failure each setting prevents. */
final class RatisSettings {
  /**
   * The maximum number of entries that have been submitted to the sequencer and not yet answered.
   * Further entries are rejected.
   */
  static final int IN_FLIGHT_ENTRIES_MAX = 4_096;

  private static final int PENDING_REQUESTS_MAX = 2 * IN_FLIGHT_ENTRIES_MAX;
  private static final Duration FIRST_ELECTION_TIMEOUT_MIN = Duration.ofMillis(50);
  private static final Duration FIRST_ELECTION_TIMEOUT_MAX = Duration.ofMillis(100);
  private static final Duration IMMEDIATE_TIMEOUT = Duration.ofMillis(1);
  private static final Duration INFINITE_TIMEOUT = Duration.ofDays(36_500);

  /** How long a leader may be silent before another machine of the group stands for election. */
  private static final Duration ELECTION_TIMEOUT_MIN = Duration.ofMillis(700);

  private static final Duration ELECTION_TIMEOUT_MAX = Duration.ofMillis(1_400);

  /**
   * How long a machine waits for a reply from the machine that it believes to be the Raft leader,
   * before it tries the next one.
   */
  private static final Duration FORWARD_TO_LEADER_TIMEOUT = Duration.ofMillis(1_500);

  private RatisSettings() {}

  /** Returns the configuration of a standalone machine. */
  static RaftProperties forStandalone(Path raftLogFolder, long snapshotIntervalEntries) {
    RaftProperties properties = commonProperties(raftLogFolder, snapshotIntervalEntries);
    RaftConfigKeys.Rpc.setType(properties, new NoNetwork());
    configureStandaloneElections(properties);
    return properties;
  }

  /** Returns the configuration of a member of a group. */
  static RaftProperties forGroupMember(
      Path raftLogFolder, long snapshotIntervalEntries, ListenAddress listenAddress) {
    RaftProperties properties = commonProperties(raftLogFolder, snapshotIntervalEntries);
    GrpcConfigKeys.Server.setHost(properties, listenAddress.host());
    GrpcConfigKeys.Server.setPort(properties, listenAddress.port());
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
        properties, toTimeDuration(FIRST_ELECTION_TIMEOUT_MIN));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
        properties, toTimeDuration(FIRST_ELECTION_TIMEOUT_MAX));
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, toTimeDuration(ELECTION_TIMEOUT_MIN));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, toTimeDuration(ELECTION_TIMEOUT_MAX));
    RaftServerConfigKeys.Rpc.setRequestTimeout(properties, toTimeDuration(ELECTION_TIMEOUT_MAX));
    // Allow only one batch in flight to each machine. Ratis acknowledges resent entries at once,
    // even before they are synced, and with this limit entries are resent only after a lost reply.
    // Such entries can then be lost only if all machines lose power before the sync and the leader
    // is the last to return.
    GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, 1);
    // Do not let Ratis send snapshot files. A machine that is too far behind to be updated from the
    // Raft log fetches and verifies the record's own files instead.
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, false);
    setClientTimeout(properties, FORWARD_TO_LEADER_TIMEOUT);
    return properties;
  }

  /** Sets a client's timeout for each attempt, and returns the given properties. */
  static RaftProperties setClientTimeout(RaftProperties properties, Duration timeout) {
    RaftClientConfigKeys.Rpc.setRequestTimeout(properties, toTimeDuration(timeout));
    return properties;
  }

  private static RaftProperties commonProperties(Path raftLogFolder, long snapshotIntervalEntries) {
    RaftProperties properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(raftLogFolder.toFile()));
    // By default, Ratis shuts down if the process is paused for a minute. Disable this, because a
    // machine that was suspended or migrated can safely continue.
    RaftServerConfigKeys.setCloseThreshold(properties, toTimeDuration(INFINITE_TIMEOUT));
    configureDurability(properties);
    configureLimits(properties);
    configureSnapshots(properties, snapshotIntervalEntries);
    return properties;
  }

  /**
   * Makes Ratis reply only after syncing. {@code force.sync.num} keeps its default: the log syncs
   * when its queue is empty or that many entries are waiting, so concurrent submissions share one
   * sync.
   */
  private static void configureDurability(RaftProperties properties) {
    RaftServerConfigKeys.Log.setUseMemory(properties, false);
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
    RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
    // Store the commit index in the Raft log, so that a restarted machine can begin applying
    // entries sooner.
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, true);
    // An entry that a machine acknowledges must be on its disk. Ratis 3.3.0 merges two appends that
    // begin at the same index: if a batch is resent with more entries, it acknowledges those but
    // never writes them.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    // A power cut can leave a partial entry at the end of the Raft log, followed by preallocated
    // zeros, and this must not prevent startup. The node separately checks against the published
    // record that no promised entry was lost. Damage to entries that are not yet published cannot
    // be distinguished from a partial entry, and only another machine of the group can repair it.
    RaftServerConfigKeys.Log.setCorruptionPolicy(
        properties, RaftServerConfigKeys.Log.CorruptionPolicy.WARN_AND_RETURN);
  }

  /**
   * Configures elections for a standalone machine. It need not wait before the first election, and
   * it remains the leader after any pause, because no other machine can have taken over.
   */
  private static void configureStandaloneElections(RaftProperties properties) {
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
        properties, toTimeDuration(IMMEDIATE_TIMEOUT));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
        properties, toTimeDuration(IMMEDIATE_TIMEOUT));
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
        properties, toTimeDuration(INFINITE_TIMEOUT));
  }

  private static void configureLimits(RaftProperties properties) {
    RaftServerConfigKeys.Write.setElementLimit(properties, PENDING_REQUESTS_MAX);
    RaftServerConfigKeys.Log.setQueueElementLimit(properties, PENDING_REQUESTS_MAX);
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("16MB"));
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("1MB"));
    // The retry cache of Ratis is not needed, because a request is never retried with the same call
    // ID. Duplicate entries are recognised by their own IDs.
    RaftServerConfigKeys.RetryCache.setExpiryTime(
        properties, toTimeDuration(Duration.ofSeconds(1)));
  }

  /**
   * Configures automatic snapshots and the purging of the Raft log. The log is purged only up to a
   * snapshot, and a snapshot covers only entries that are already synced to the record's files.
   */
  private static void configureSnapshots(RaftProperties properties, long snapshotIntervalEntries) {
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, snapshotIntervalEntries);
    RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
    RaftServerConfigKeys.Log.setPurgeGap(
        properties, (int) Math.min(snapshotIntervalEntries, Integer.MAX_VALUE));
  }

  static TimeDuration toTimeDuration(Duration duration) {
    return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns the parameters with which the machines of a group authenticate each other. */
  static Parameters tlsParameters(MachineTls.Managers managers) {
    GrpcTlsConfig.Builder tls = new GrpcTlsConfig.Builder();
    // Use the JDK's TLS implementation, as the rest of the node does.
    tls.setKeyManager(managers.keys())
        .setTrustManager(managers.trust())
        .setMutualTls(true)
        .setSslProvider(SslProvider.JDK)
        .setProtocols("TLSv1.3");
    Parameters parameters = new Parameters();
    GrpcConfigKeys.TLS.setConf(parameters, tls.build());
    return parameters;
  }
}
