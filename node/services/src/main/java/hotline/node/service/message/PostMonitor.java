package hotline.node.service.message;

import hotline.api.Reply;
import hotline.api.alarm.CheckName;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.line.rule.Refusals;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.node.service.common.StatementService;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises an alarm at the other posts when a post with an officer on watch can no longer sound
 * alarms. This happens, for example, when its browser page is closed or unloaded, or its computer
 * is asleep. A post at which no page has ever been open is not monitored, because its officer may
 * work through the API.
 */
public final class PostMonitor implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(PostMonitor.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * How long a post may go without a heartbeat from its browser page before an alarm is raised.
   * Pages send one every 5 seconds.
   */
  private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(15);

  /**
   * The maximum time that one poll adds to a post's time without a heartbeat. A longer gap between
   * polls means that this node was paused and could not receive heartbeats, which must not count
   * against the post.
   */
  private static final Duration COUNTED_POLL_GAP_MAX = POLL_INTERVAL.multipliedBy(2);

  private final Supplier<List<MessagingViews.Watch>> ownWatchesSupplier;

  /** Tests whether the record has stalled. No heartbeat arrives then, so no silence is counted. */
  private final BooleanSupplier areHeartbeatsRefused;

  private final Warnings warnings;
  private final InstantSource clock;
  private final Threads threads;
  private final Loop pollLoop;
  private final OwnerOnlyJsonFile<MonitoredPosts> monitoredPostsFile;

  /**
   * The posts at which a browser page has sent a heartbeat at least once, as stored in {@code
   * posts.json}.
   */
  private record MonitoredPosts(List<String> posts) {
    MonitoredPosts {
      posts = List.copyOf(posts);
    }
  }

  /**
   * For each post, the time since its last heartbeat, excluding pauses of this node. Guarded by
   * {@code this}.
   */
  private final Map<String, Duration> timeSinceHeartbeatByPost = new HashMap<>();

  /** The time of the last poll, from the monotonic clock. Guarded by {@code this}. */
  private long lastPollNs;

  /**
   * Creates the monitor. Posts that were monitored before the node restarted are monitored again
   * immediately.
   *
   * @param ownWatchesSupplier supplies this party's posts and the officers on watch
   */
  public PostMonitor(
      Path dataFolder,
      Supplier<List<MessagingViews.Watch>> ownWatchesSupplier,
      BooleanSupplier areHeartbeatsRefused,
      Warnings warnings,
      InstantSource clock,
      Threads threads) {
    this.ownWatchesSupplier = ownWatchesSupplier;
    this.areHeartbeatsRefused = areHeartbeatsRefused;
    this.warnings = warnings;
    this.clock = clock;
    this.threads = threads;
    this.pollLoop = threads.newLoop("silent posts", this::pollPostHeartbeats);
    this.monitoredPostsFile =
        new OwnerOnlyJsonFile<>(
            dataFolder.resolve("posts.json"), MonitoredPosts.class, "Delete it.");
    try {
      monitoredPostsFile.read().ifPresent(saved -> saved.posts().forEach(this::recordHeartbeat));
    } catch (IOException e) {
      LOG.atWarn()
          .setCause(e)
          .log("cannot read posts.json; each post will be monitored once its page is open");
      warnings.raise(
          WarningKind.FILE_DAMAGED.about("posts"), Sentence.of("warning.file-damaged.posts"));
    }
  }

  /** Records a heartbeat from a page that can sound alarms at this post. */
  public Reply onPageHeartbeat(String post) {
    if (ownWatchesSupplier.get().stream().noneMatch(each -> each.post().equals(post))) {
      return StatementService.refused(Refusals.POST_UNKNOWN, post);
    }
    warnings.heartbeats().recordSuccess(CheckName.SOUND, "");
    if (recordHeartbeat(post)) {
      saveMonitoredPosts();
    }
    return Reply.ok(Sentence.of("post.noted", HEARTBEAT_TIMEOUT.toSeconds()));
  }

  /**
   * Resets the time since a post's last heartbeat, and returns whether the post was not monitored
   * before.
   */
  private synchronized boolean recordHeartbeat(String post) {
    if (timeSinceHeartbeatByPost.isEmpty()) {
      lastPollNs = threads.nanoTime();
      pollLoop.start();
    }
    return timeSinceHeartbeatByPost.put(post, Duration.ZERO) == null;
  }

  private synchronized void saveMonitoredPosts() {
    try {
      monitoredPostsFile.write(new MonitoredPosts(List.copyOf(timeSinceHeartbeatByPost.keySet())));
    } catch (IOException e) {
      LOG.atWarn()
          .setCause(e)
          .log("cannot write posts.json; a silent post will not be noticed after a restart");
    }
  }

  private Duration pollPostHeartbeats() {
    List<MessagingViews.Watch> watches = ownWatchesSupplier.get();
    synchronized (this) {
      long nowNs = threads.nanoTime();
      Duration elapsed = Duration.ofNanos(nowNs - lastPollNs);
      lastPollNs = nowNs;
      Duration counted =
          elapsed.compareTo(COUNTED_POLL_GAP_MAX) > 0 ? COUNTED_POLL_GAP_MAX : elapsed;
      if (!areHeartbeatsRefused.getAsBoolean()) {
        timeSinceHeartbeatByPost.replaceAll((_, time) -> time.plus(counted));
      }
      updateMissedHeartbeatWarnings(watches);
    }
    return POLL_INTERVAL;
  }

  /**
   * Raises or clears the warnings about posts that send no heartbeats. If an officer has the watch
   * at two posts, a heartbeat from either is sufficient, because the alarms of both posts sound
   * there.
   */
  private void updateMissedHeartbeatWarnings(List<MessagingViews.Watch> watches) {
    Set<String> reachableOfficers = new HashSet<>();
    for (MessagingViews.Watch each : watches) {
      if (each.officer() != null && timeSinceHeartbeat(each).compareTo(HEARTBEAT_TIMEOUT) < 0) {
        reachableOfficers.add(each.officer());
      }
    }
    boolean hasMonitoredOfficerOnWatch =
        watches.stream().anyMatch(each -> each.officer() != null && isMonitored(each));
    Duration shortestSilence =
        timeSinceHeartbeatByPost.values().stream().min(Duration::compareTo).orElse(Duration.ZERO);
    if (hasMonitoredOfficerOnWatch || shortestSilence.compareTo(HEARTBEAT_TIMEOUT) < 0) {
      warnings.clear(WarningKind.NO_PAGE_LISTENS);
    } else {
      warnings.raise(
          new Views.Trouble(
              clock.instant().minus(shortestSilence),
              WarningKind.NO_PAGE_LISTENS,
              Sentence.of("post.none")));
    }
    for (MessagingViews.Watch each : watches) {
      WarningId warning = WarningKind.SILENT_POST.about(each.post());
      if (each.officer() == null
          || reachableOfficers.contains(each.officer())
          || !isMonitored(each)) {
        warnings.clear(warning);
      } else {
        Sentence sentence = Sentence.of("post.silent", each.post(), each.officer());
        warnings.raise(
            new Views.Trouble(clock.instant().minus(timeSinceHeartbeat(each)), warning, sentence));
      }
    }
  }

  private boolean isMonitored(MessagingViews.Watch post) {
    return timeSinceHeartbeatByPost.containsKey(post.post());
  }

  private Duration timeSinceHeartbeat(MessagingViews.Watch post) {
    return timeSinceHeartbeatByPost.getOrDefault(post.post(), HEARTBEAT_TIMEOUT);
  }

  @Override
  public void close() {
    pollLoop.close();
  }
}
