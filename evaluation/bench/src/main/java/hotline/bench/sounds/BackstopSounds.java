package hotline.bench.sounds;

import hotline.api.view.traffic.FeedKind;
import hotline.atlas.WorldGazetteer;
import hotline.connectors.spi.TrackRelay;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.config.FeedConfig;
import hotline.node.watch.backstop.BackstopMonitor;
import hotline.node.watch.backstop.MissedCollision;
import hotline.node.watch.feed.FeedDriver;
import hotline.node.watch.feed.Feeds;
import hotline.node.watch.feed.RecordedFeed;
import hotline.node.watch.feed.RecordedInput;
import hotline.node.watch.feed.RecordedTimeline;
import hotline.node.watch.feed.RecordingFile;
import hotline.safetynet.SafetyNet;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Counts the backstop's sounds in recordings of safe traffic, with every fifth address as ours. No
 * main watch runs, so no alert covers a finding. The result is therefore an upper bound on the
 * sounds that the backstop adds to a node's.
 */
public final class BackstopSounds implements InstantSource, Threads {
  private static final long CHECK_INTERVAL_US = 1_000_000;
  private static final long GAP_PLAYED_US = 900_000_000;

  private final Set<String> addresses = new TreeSet<>();
  private final List<Loop.IterationTask> checks = new ArrayList<>();
  private long startUs;
  private long elapsedUs;
  private long soundCount;

  private BackstopSounds() {}

  /** Prints the sounds of each recording. Usage: {@code BackstopSounds FILE...}. */
  public static void main(String[] args) throws IOException {
    for (String file : args) {
      var survey = new BackstopSounds();
      survey.play(Path.of(file), List.of());
      List<String> all = List.copyOf(survey.addresses);
      List<String> ours =
          IntStream.range(0, all.size()).filter(i -> i % 5 == 0).mapToObj(all::get).toList();
      var run = new BackstopSounds();
      run.play(Path.of(file), ours);
      double hours = run.elapsedUs / 3.6e9;
      System.out.printf(
          "%s: %d sounds in %.1f h with %d aircraft as ours, %.2f an hour%n",
          file, run.soundCount, hours, ours.size(), run.soundCount / hours);
    }
  }

  private void play(Path path, List<String> ours) throws IOException {
    try (var file = new RecordingFile(path)) {
      Optional<RecordedFeed> feed = RecordedFeed.recognise(file);
      var timeline =
          new RecordedTimeline(feed.isPresent() ? feed.get() : RecordedFeed.of(file, FeedKind.CSV));
      RecordedInput first = Objects.requireNonNull(timeline.next(), "the recording is empty");
      startUs = first.timeUs();
      List<FeedDriver.Session> sessions = new ArrayList<>();
      var feeds = new Feeds(this, this, sessions::add, _ -> new TrackRelay());
      feeds.configure(
          List.of(new FeedConfig("feed", first.kind(), "recording.invalid:0", null, 1, true)));
      var monitor =
          new BackstopMonitor(
              feeds,
              new SafetyNet(() -> {}),
              WorldGazetteer::airportElevationFtNear,
              this,
              () -> {});
      monitor.setStandingList(ours);
      long lastUs = startUs;
      long dueUs = 0;
      for (RecordedInput each = first; each != null; each = timeline.next()) {
        long untilUs = elapsedUs + Math.clamp(each.timeUs() - lastUs, 0, GAP_PLAYED_US);
        for (; dueUs <= untilUs; dueUs += CHECK_INTERVAL_US) {
          elapsedUs = dueUs;
          check(feeds, monitor);
        }
        elapsedUs = untilUs;
        lastUs = each.timeUs();
        each.deliverTo(sessions.getFirst());
      }
    }
  }

  private void check(Feeds feeds, BackstopMonitor monitor) {
    feeds.drainReports((_, report) ->
        Optional.ofNullable(report.aircraft())
            .filter(_ -> report.place() != null)
            .ifPresent(addresses::add));
    checks.forEach(Loop.IterationTask::run);
    for (MissedCollision each : monitor.findings()) {
      if (each.number() > soundCount) {
        soundCount++;
        System.out.printf("%s %s%n", instant(), each.toRow(null).aircraft());
      }
    }
  }

  @Override
  public Instant instant() {
    return Micros.toInstant(startUs + elapsedUs);
  }

  @Override
  public long nanoTime() {
    return elapsedUs * 1_000;
  }

  @Override
  public Duration allowedBlockingTime(Duration requestedTimeout) {
    return Duration.ZERO;
  }

  @Override
  public Loop newLoop(String name, Duration batchDelay, Loop.IterationTask task) {
    return newDiskWriterLoop(name, batchDelay, task);
  }

  /**
   * Stores the task, so that the benchmark can run it, and returns a loop that is never started.
   */
  @Override
  public Loop newDiskWriterLoop(String name, Duration batchDelay, Loop.IterationTask task) {
    checks.add(task);
    return Threads.system().newLoop(name, task);
  }
}
