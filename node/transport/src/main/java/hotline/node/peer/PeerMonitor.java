package hotline.node.peer;

import hotline.api.alarm.CheckName;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
import hotline.line.base.QuantityFormat;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Sends a heartbeat to each other party every four seconds, and raises an alarm while a party does
 * not answer.
 *
 * <p>The heartbeat is an urgent call with an empty body, which a node answers at once (with HTTP
 * status 422). It takes the same route as a STOP. A party therefore counts as unreachable if only
 * its additional host machines answer, because they cannot alert an officer. Any other status may
 * come from a gateway whose node is dead, and does not count as an answer.
 *
 * <p>The only other evidence is a signed receipt for a message that was just sent, which can arrive
 * on a lossy link while the heartbeats time out. Other statements show only that the party can
 * reach this node.
 */
public final class PeerMonitor implements Closeable {
  /**
   * The interval between two heartbeats to a party that is answering. Heartbeats make up most of
   * the network traffic on an idle line.
   */
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(4);

  /**
   * The retry delay after a failed call. It is short so that the alarm clears soon after the link
   * returns.
   */
  private static final Duration RETRY_DELAY_IF_UNREACHABLE = Duration.ofMillis(500);

  private static final Duration RETRY_DELAY_IF_REFUSED = Duration.ofSeconds(2);
  private static final Duration SILENCE_CHECK_INTERVAL = Duration.ofSeconds(1);

  /**
   * How long a party must fail to answer before the alarm is raised. With the check interval added,
   * the alarm is raised within 15 s of the party's last reply.
   */
  private static final Duration SILENCE_ALARM_THRESHOLD = Duration.ofSeconds(13);

  /**
   * The maximum time that one periodic check adds to the duration for which a party has not
   * answered. A longer gap between two checks means that this node was paused, not that the party
   * was silent.
   */
  private static final Duration MAX_SILENCE_ADDED_PER_CHECK =
      SILENCE_CHECK_INTERVAL.multipliedBy(2);

  private static final int HTTP_STATUS_OF_HEARTBEAT = 422;
  private static final byte[] EMPTY_BODY = {};

  private static final DateTimeFormatter HOUR_MINUTE_FORMAT =
      DateTimeFormatter.ofPattern("HH:mm").withZone(ZoneOffset.UTC);

  private final Predicate<String> isMonitored;
  private final Predicate<String> runsFullNode;
  private final PeerTransport transport;
  private final Warnings warnings;
  private final InstantSource clock;
  private final Threads threads;
  private final List<MonitoredPeer> peers;
  private final Loop silenceCheckLoop;

  /** The monotonic time of the last check. Accessed only by the checking loop. */
  private long lastCheckNs;

  /** The state of one monitored party, guarded by its own lock. */
  private final class MonitoredPeer {
    private final String party;
    private final Loop heartbeatLoop;

    /** Null if the transport does not use a network. */
    private final @Nullable PathMonitor pathMonitor;

    /** Null if the transport does not use a network. */
    private final @Nullable ReleaseMonitor releaseMonitor;

    /** How long the party has not answered, excluding pauses of this node. */
    private Duration timeWithoutAnswer = Duration.ZERO;

    private boolean unreachable;
    private volatile Instant lastAnswerTime = Instant.EPOCH;

    private MonitoredPeer(String party) {
      this.party = party;
      this.heartbeatLoop = threads.newUrgentLoop("calls to " + party, this::sendHeartbeat);
      this.pathMonitor =
          transport instanceof HttpPeerTransport http
              ? new PathMonitor(
                  party,
                  () -> isMonitored.test(party),
                  () -> http.probeWithLargePackets(party),
                  warnings,
                  threads)
              : null;
      this.releaseMonitor =
          transport instanceof HttpPeerTransport http
              ? new ReleaseMonitor(
                  party,
                  () -> isMonitored.test(party) && runsFullNode.test(party),
                  () -> http.readRelease(party),
                  warnings,
                  threads)
              : null;
    }

    private void start() {
      heartbeatLoop.start();
      if (pathMonitor != null) {
        pathMonitor.start();
      }
      if (releaseMonitor != null) {
        releaseMonitor.start();
      }
    }

    private void close() {
      heartbeatLoop.close();
      if (pathMonitor != null) {
        pathMonitor.close();
      }
      if (releaseMonitor != null) {
        releaseMonitor.close();
      }
    }

    private Duration sendHeartbeat() {
      if (!isMonitored.test(party)) {
        clearAlarmAndSilence();
        return RETRY_DELAY_IF_REFUSED;
      }
      long startNs = threads.nanoTime();
      boolean isAnswered = false;
      try {
        int status = transport.post(party, Call.URGENT, EMPTY_BODY).status();
        isAnswered = status == HTTP_STATUS_OF_HEARTBEAT;
        if (!isAnswered) {
          return RETRY_DELAY_IF_REFUSED;
        }
      } catch (IOException e) {
        // The failure need not be recorded here, because checkSilence counts the time since the
        // party last answered.
        return e instanceof SSLException ? RETRY_DELAY_IF_REFUSED : RETRY_DELAY_IF_UNREACHABLE;
      } finally {
        if (releaseMonitor != null) {
          releaseMonitor.onHeartbeat(isAnswered);
        }
      }
      onAnswered();
      return HEARTBEAT_INTERVAL.minusNanos(
          Math.min(threads.nanoTime() - startNs, HEARTBEAT_INTERVAL.toNanos()));
    }

    /**
     * Clears the alarm and resets the time without an answer. This is done for a peer that is not
     * currently a party of the line.
     */
    private synchronized void clearAlarmAndSilence() {
      warnings.clear(warningId());
      unreachable = false;
      timeWithoutAnswer = Duration.ZERO;
    }

    private synchronized void onAnswered() {
      lastAnswerTime = clock.instant();
      warnings.heartbeats().recordSuccess(CheckName.PEER, party);
      if (unreachable) {
        warnings.clear(
            warningId(),
            party.toUpperCase(Locale.ROOT)
                + " reachable again after "
                + formatDuration(timeWithoutAnswer));
      }
      unreachable = false;
      timeWithoutAnswer = Duration.ZERO;
    }

    private synchronized void addSilence(Duration duration) {
      timeWithoutAnswer = timeWithoutAnswer.plus(duration);
      if (!unreachable
          && isMonitored.test(party)
          && timeWithoutAnswer.compareTo(SILENCE_ALARM_THRESHOLD) >= 0) {
        unreachable = true;
        Instant since = clock.instant().minus(timeWithoutAnswer);
        Sentence sentence =
            Sentence.of(
                "warning.not-reachable",
                party.toUpperCase(Locale.ROOT),
                HOUR_MINUTE_FORMAT.format(since));
        warnings.raise(new Views.Trouble(since, warningId(), sentence));
      }
    }

    private WarningId warningId() {
      return WarningKind.NOT_REACHABLE.about(party);
    }
  }

  /**
   * Starts monitoring the other parties that have a configured address. An observer's node monitors
   * no party, because an observer need not act when a party is unreachable.
   *
   * @param isParty tests whether a name is currently a party of the line
   * @param runsFullNode tests whether a party currently has more than the urgent profile
   */
  public static PeerMonitor start(
      PeerDirectory config,
      Predicate<String> isParty,
      Predicate<String> runsFullNode,
      PeerTransport transport,
      Warnings warnings,
      InstantSource clock,
      Threads threads) {
    PeerMonitor monitor =
        new PeerMonitor(
            config.peers().keySet(),
            peer -> isParty.test(config.party()) && isParty.test(peer),
            runsFullNode,
            transport,
            warnings,
            clock,
            threads);
    monitor.start();
    return monitor;
  }

  /**
   * Creates a monitor without starting it. A party is monitored only while {@code isMonitored}
   * returns true for it.
   */
  PeerMonitor(
      Collection<String> parties,
      Predicate<String> isMonitored,
      Predicate<String> runsFullNode,
      PeerTransport transport,
      Warnings warnings,
      InstantSource clock,
      Threads threads) {
    this.isMonitored = isMonitored;
    this.runsFullNode = runsFullNode;
    this.transport = transport;
    this.warnings = warnings;
    this.clock = clock;
    this.threads = threads;
    this.peers = new CopyOnWriteArrayList<>(parties.stream().map(MonitoredPeer::new).toList());
    this.silenceCheckLoop = threads.newUrgentLoop("who answers", this::checkSilence);
  }

  /** Starts sending heartbeats and checking for parties that do not answer. */
  void start() {
    lastCheckNs = threads.nanoTime();
    peers.forEach(MonitoredPeer::start);
    silenceCheckLoop.start();
  }

  /**
   * Starts monitoring a party that had no address at startup. Call it at most once for each party.
   */
  public void addPeer(String party) {
    MonitoredPeer peer = new MonitoredPeer(party);
    peers.add(peer);
    peer.start();
  }

  /** Counts a party's receipt for a message that was just sent as an answer. */
  public void onPromptReceipt(String party) {
    peers.stream().filter(peer -> peer.party.equals(party)).forEach(MonitoredPeer::onAnswered);
  }

  /** Returns when each monitored party last answered, or the epoch if it has not since startup. */
  public Map<String, Instant> lastAnswerTimes() {
    return peers.stream()
        .filter(peer -> isMonitored.test(peer.party))
        .collect(Collectors.toMap(peer -> peer.party, peer -> peer.lastAnswerTime));
  }

  private Duration checkSilence() {
    long nowNs = threads.nanoTime();
    Duration since = Duration.ofNanos(nowNs - lastCheckNs);
    lastCheckNs = nowNs;
    Duration counted =
        since.compareTo(MAX_SILENCE_ADDED_PER_CHECK) > 0 ? MAX_SILENCE_ADDED_PER_CHECK : since;
    peers.forEach(each -> each.addSilence(counted));
    return SILENCE_CHECK_INTERVAL;
  }

  /** Formats a duration. A duration of two minutes or more is rounded down to whole minutes. */
  private static String formatDuration(Duration duration) {
    long seconds = duration.toSeconds();
    return QuantityFormat.formatDuration((seconds < 120 ? seconds : seconds / 60 * 60) * 1_000_000);
  }

  @Override
  public void close() {
    silenceCheckLoop.close();
    peers.forEach(MonitoredPeer::close);
  }
}
