package hotline.node.peer;

import hotline.api.BuildInfo;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Raises a silent warning while one party's node announces another release than this one, or none.
 * The announcement is unsigned, so nothing else depends on it. It is a routine call, because the
 * urgent lane is frozen.
 *
 * <p>The node is asked only while it answers heartbeats, because a gateway whose node is down would
 * look like a node without a release. It is asked again as soon as it returns from an outage, which
 * may have been its upgrade.
 */
public final class ReleaseMonitor implements Closeable {
  /** The path below {@code /peer/v1} at which a node announces its release. */
  public static final String PATH = "release";

  private static final Duration INTERVAL = Duration.ofMinutes(5);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

  /** Asks the party's node for its release. */
  interface Query {
    PeerEndpoints.PeerReply send() throws IOException;
  }

  private final String party;
  private final BooleanSupplier isMonitored;
  private final Query query;
  private final Warnings warnings;
  private final Loop loop;
  private volatile boolean answersHeartbeats;

  ReleaseMonitor(
      String party, BooleanSupplier isMonitored, Query query, Warnings warnings, Threads threads) {
    this.party = party;
    this.isMonitored = isMonitored;
    this.query = query;
    this.warnings = warnings;
    this.loop = threads.newLoop("release of " + party, this::check);
  }

  void start() {
    loop.start();
  }

  /** Reports the result of a heartbeat. Only one thread may call this method. */
  void onHeartbeat(boolean isAnswered) {
    if (answersHeartbeats != isAnswered) {
      answersHeartbeats = isAnswered;
      loop.wake();
    }
  }

  private Duration check() {
    WarningId id = WarningKind.OTHER_RELEASE.about(party);
    if (!isMonitored.getAsBoolean()) {
      warnings.clear(id);
      return RETRY_DELAY;
    }
    if (!answersHeartbeats) {
      return INTERVAL;
    }
    PeerEndpoints.PeerReply reply;
    try {
      reply = query.send();
    } catch (IOException _) {
      return RETRY_DELAY;
    }
    if (reply.status() != 200 && reply.status() != 404) {
      return RETRY_DELAY;
    }
    Optional<String> release =
        Optional.of(new String(reply.body(), StandardCharsets.US_ASCII).strip())
            .filter(text -> reply.status() == 200 && BuildInfo.isVersion(text));
    String name = party.toUpperCase(Locale.ROOT);
    String own = BuildInfo.CURRENT.version();
    warnings.set(
        id,
        !release.equals(Optional.of(own)),
        release.isPresent()
            ? Sentence.of("warning.other-release", name, release.get(), own)
            : Sentence.of("warning.other-release.none", name, own));
    return INTERVAL;
  }

  @Override
  public void close() {
    loop.close();
  }
}
