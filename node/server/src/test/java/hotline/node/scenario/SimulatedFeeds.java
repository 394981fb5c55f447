package hotline.node.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.FeedKind;
import hotline.node.base.Loop;
import hotline.node.base.StepThreads;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.watch.feed.FeedDriver;
import hotline.traffic.csv.RecordingReader;
import hotline.traffic.report.TargetReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Plays a node's feeds of the kind {@code CSV} in simulated time, as if they were live. */
public record SimulatedFeeds(StepThreads threads, Supplier<TrafficConfig> settings)
    implements FeedDriver {
  @Override
  public void start(Session session) {
    FeedConfig feed =
        settings.get().feeds().stream()
            .filter(each -> each.name().equals(session.feedName()))
            .findFirst()
            .orElseThrow();
    assertThat(feed.kind()).as("other feeds need TwoNodes.inRealTime").isEqualTo(FeedKind.CSV);
    try {
      new Playback(session, feed).loop.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    session.onOpened();
  }

  private final class Playback {
    private final Loop loop = threads.newLoop("feed", this::deliverDueReports);
    private final long startNs = threads.nanoTime();
    private final Session session;
    private final RecordingReader reader;
    private final long firstReportUs;
    private final int speed;
    private @Nullable TargetReport next;

    Playback(Session session, FeedConfig feed) throws IOException {
      speed = feed.speed();
      this.session = session;
      reader =
          new RecordingReader(
              Files.readAllLines(Path.of(feed.at())).iterator(),
              problem -> {
                throw new AssertionError(problem);
              });
      next = reader.nextReport();
      firstReportUs = next == null ? 0 : next.timeUs();
    }

    private Duration deliverDueReports() {
      long playedUs = firstReportUs + (threads.nanoTime() - startNs) / 1_000 * speed;
      long offsetUs = session.trafficTimeUs() - playedUs;
      for (; next != null && !session.isStopped(); next = reader.nextReport()) {
        if (next.timeUs() > playedUs) {
          return Duration.of((next.timeUs() - playedUs) / speed, ChronoUnit.MICROS);
        }
        session.onReport(next.at(next.timeUs() + offsetUs));
      }
      session.onEnded();
      loop.close();
      return Duration.ZERO;
    }
  }
}
