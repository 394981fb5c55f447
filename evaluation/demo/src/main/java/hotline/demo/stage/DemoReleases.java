package hotline.demo.stage;

import hotline.api.request.StripRequest;
import hotline.api.view.StripViews;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Releases each side's aircraft as they leave the demo's sky, in which none lands. An aircraft that
 * vanishes for another reason, such as a stopped feed, still sounds.
 */
public final class DemoReleases implements AutoCloseable {
  /** Well below the minute after which a silent aircraft counts as lost. */
  private static final long INTERVAL_S = 10;

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("releases").factory());

  public DemoReleases(DemoContext demo, DemoSky sky) {
    var _ =
        timer.scheduleWithFixedDelay(
            () -> demo.parties().forEach(side -> releaseDeparted(side, sky)),
            INTERVAL_S,
            INTERVAL_S,
            TimeUnit.SECONDS);
  }

  private static void releaseDeparted(DemoParty side, DemoSky sky) {
    try {
      List<Long> departed =
          side.client().ownAircraft().strips().stream()
              .filter(each ->
                  each.canBeReleased() && each.track() != null && !sky.isSending(each.track()))
              .map(StripViews.AircraftStrip::number)
              .toList();
      if (!departed.isEmpty()) {
        var _ =
            side.client()
                .submit(
                    new StripRequest.Release(departed, DemoNames.DUTY_POST, side.officerName()));
      }
    } catch (RuntimeException _) {
      // A chapter may have stopped the node. The next round tries again.
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
