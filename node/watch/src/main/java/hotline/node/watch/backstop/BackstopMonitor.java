package hotline.node.watch.backstop;

import hotline.api.view.traffic.BackstopFinding;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.backstop.Backstop;
import hotline.safetynet.backstop.Backstop.Collision;
import hotline.safetynet.flight.Airfields;
import hotline.safetynet.flight.DeclaredPlans;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.Track;
import java.io.Closeable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Runs the backstop once per second of traffic time. Any thread may read its findings. */
public final class BackstopMonitor implements Closeable {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /** The reports of the feeds, and the clock by which they are dated. */
  public interface Input {
    /** Passes each feed's new reports to the consumer, oldest first. */
    void drainForBackstop(BiConsumer<String, Collection<TargetReport>> consumer);

    long nowUs();

    long clockOffsetUs();

    int playbackSpeed();

    Instant toNodeTime(long utcUs);
  }

  private final Input input;
  private final SafetyNet net;
  private final Runnable changeListener;
  private final Loop loop;
  private volatile List<String> standingList = List.of();
  private volatile LongFunction<DeclaredPlans> planSource = _ -> DeclaredPlans.NONE;
  private volatile Supplier<Map<String, Collection<Track>>> sharedPositions = Map::of;
  private volatile List<MissedCollision> findings = List.of();
  private volatile boolean isOverloaded;

  // The remaining fields are accessed only by the backstop's thread.
  private final Backstop backstop;
  private final MissedCollisions missed = new MissedCollisions();
  private Map<String, String> ours = Map.of();

  /** Creates the monitor. The listener runs when the findings change, and must not block. */
  public BackstopMonitor(
      Input input, SafetyNet net, Airfields airfields, Threads threads, Runnable changeListener) {
    this.input = input;
    this.net = net;
    backstop = new Backstop(airfields::elevationFtNear);
    this.changeListener = changeListener;
    // This loop is CPU-bound. On a virtual thread it would starve the other virtual threads.
    loop = threads.newDiskWriterLoop("backstop", Duration.ZERO, this::check);
  }

  public void setStandingList(List<String> names) {
    standingList = names;
  }

  /** Sets the source of our flights, from which only the identifiers are read. */
  public void setPlanSource(LongFunction<DeclaredPlans> source) {
    planSource = source;
  }

  /** Sets the source of the latest positions of each party that is not ignored. */
  public void setSharedPositions(Supplier<Map<String, Collection<Track>>> source) {
    sharedPositions = source;
  }

  public void start() {
    loop.start();
  }

  /** Runs one check. If an input fails, the check uses the others and then reports the failure. */
  private Duration check() {
    List<RuntimeException> failures = new ArrayList<>();
    input.drainForBackstop(
        (feed, reports) -> backstop.hear(new Backstop.Source(feed, false), reports));
    long nowUs = input.nowUs();
    long utcUs = nowUs + input.clockOffsetUs();
    attempt(this::hearSharedPositions, failures);
    attempt(
        () -> ours = OwnIdentifiers.of(standingList, planSource.apply(utcUs), net.strips()),
        failures);
    List<Collision> collisions = new ArrayList<>(backstop.check(nowUs, ours));
    if (!collisions.isEmpty()) {
      attempt(() -> collisions.removeIf(new SoundedAlerts(net, utcUs)::cover), failures);
    }
    isOverloaded = backstop.isOverloaded(nowUs);
    List<MissedCollision> before = findings;
    findings = missed.update(collisions, nowUs, laterUs -> input.toNodeTime(utcUs + laterUs));
    if (!findings.equals(before)) {
      changeListener.run();
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
    return CHECK_INTERVAL.dividedBy(input.playbackSpeed());
  }

  private static void attempt(Runnable step, List<RuntimeException> failures) {
    try {
      step.run();
    } catch (RuntimeException e) {
      failures.add(e);
    }
  }

  private void hearSharedPositions() {
    Map<String, Collection<Track>> byParty = sharedPositions.get();
    backstop.forget(source -> source.isParty() && !byParty.containsKey(source.name()));
    missed.retainParties(byParty.keySet());
    byParty.forEach((party, tracks) ->
        backstop.hear(
            new Backstop.Source(party, true),
            tracks.stream().map(BackstopMonitor::toReport).toList()));
  }

  private static TargetReport toReport(Track shared) {
    return new TargetReport(
        shared.placeUs(),
        null,
        shared.id(),
        null,
        null,
        shared.place(),
        shared.pressureFt(),
        shared.geometricFt(),
        null,
        shared.speedMilliknots(),
        shared.trackMillidegrees(),
        shared.climbFpm(),
        false);
  }

  /** Returns the open findings and those that have recently ended, the oldest first. */
  public List<MissedCollision> findings() {
    return findings;
  }

  public List<BackstopFinding> views() {
    return findings.stream().map(MissedCollision::toView).toList();
  }

  /** Returns whether a flood of tracks has recently made the backstop skip some. */
  public boolean isOverloaded() {
    return isOverloaded;
  }

  @Override
  public void close() {
    loop.close();
  }
}
