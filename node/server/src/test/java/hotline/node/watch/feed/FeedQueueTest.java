package hotline.node.watch.feed;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.asterix.Asterix;
import hotline.traffic.report.TargetReport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FeedQueueTest {
  private final AtomicLong nowUs = new AtomicLong(1_000_000_000_000L);
  private final FeedQueue queue = new FeedQueue(nowUs::get);

  private TargetReport reportWithAge(long ageUs) {
    return new TargetReport.Builder(nowUs.get() - ageUs).aircraft(1).build();
  }

  @Test
  void oldestReportsAreDroppedAndCountedWhenQueueIsFull() {
    for (int i = 0; i < FeedQueue.QUEUED_REPORTS_MAX + 10; i++) {
      queue.add(new TargetReport.Builder(nowUs.get()).aircraft(i).build());
    }
    assertThat(queue.statistics().dropped()).isEqualTo(10);
    assertThat(queue.drain())
        .hasSize(FeedQueue.QUEUED_REPORTS_MAX)
        .first()
        .extracting(TargetReport::aircraft)
        .isEqualTo("00000a");
    assertThat(queue.drain()).isEmpty();
  }

  @Test
  void implausibleTimestampIsReplacedByTimeOfReceipt() {
    long maxAgeUs = 10_000_000;
    queue.add(reportWithAge(maxAgeUs));
    queue.add(reportWithAge(maxAgeUs + 1));
    queue.add(reportWithAge(-1_000_000));
    queue.add(reportWithAge(-1_000_001));
    assertThat(queue.drain())
        .extracting(TargetReport::timeUs)
        .containsExactly(nowUs.get() - maxAgeUs, nowUs.get(), nowUs.get() + 1_000_000, nowUs.get());
    assertThat(queue.statistics().implausibleTimestamps()).isEqualTo(2);
  }

  /**
   * Checks that the queue preserves the timestamp of an old report if the source states the
   * report's age, as aircraft.json does. Replacing the timestamp would make the report appear newer
   * than it is.
   */
  @Test
  void reportWithExplicitAgeRetainsItsTimestamp() {
    queue.addWithTrustedTime(reportWithAge(30_000_000));
    assertThat(queue.drain())
        .extracting(TargetReport::timeUs)
        .containsExactly(nowUs.get() - 30_000_000);
    assertThat(queue.statistics().implausibleTimestamps()).isZero();
    assertThat(queue.statistics().lastReportUs()).isEqualTo(nowUs.get() - 30_000_000);
  }

  @Test
  void reportRateIsAveragedOverLastTenSeconds() {
    for (int second = 0; second < 30; second++) {
      for (int i = 0; i < 5; i++) {
        queue.add(reportWithAge(0));
      }
      long _ = nowUs.addAndGet(1_000_000);
    }
    long _ = nowUs.addAndGet(-1_000_000);
    assertThat(queue.statistics().reportsPerSecond()).isEqualTo(5);
    long _ = nowUs.addAndGet(20_000_000);
    assertThat(queue.statistics().reportsPerSecond()).isZero();
    assertThat(queue.statistics().reports()).isEqualTo(150);
  }

  @Test
  void rejectionRateAboveThreePercentWarnsUntilItFalls() {
    queue.countRejected(Asterix.Reject.COASTED, 97);
    queue.countRejected(Asterix.Reject.EDITION_0_23, 3);
    assertThat(queue.rejectionWarning()).isNull();
    queue.countRejected(Asterix.Reject.NO_TIME);
    assertThat(queue.rejectionWarning()).contains("edition 0.23");
    for (int i = 0; i < 2; i++) {
      long _ = nowUs.addAndGet(30_000_000);
      queue.add(reportWithAge(0));
    }
    assertThat(queue.rejectionWarning()).isNull();
  }

  @Test
  void reportsWithUnusableValuesAreCounted() {
    queue.add(new TargetReport.Builder(0).build());
    queue.add(new TargetReport.Builder(0).aircraft(1).pressureFt(123_100).build());
    queue.add(new TargetReport.Builder(0).aircraft(1).climbFpm(32_640).build());
    assertThat(queue.statistics().rejects())
        .isEqualTo(Map.of("NO_IDENTITY", 1L, "IMPOSSIBLE_HEIGHT", 1L, "IMPOSSIBLE_RATE", 1L));
    assertThat(queue.drain()).hasSize(2);
  }

  @Test
  void unchangingOldReceiverFileIsIgnoredButUpdatedFileWithWrongClockIsRead() throws IOException {
    byte[] staleFile = UdpHttpAndRecordingFeedsTest.readSample("feeds/json_dead_receiver.json");
    nowUs.set(1_796_120_100_000_000L + 60_000_000);
    AircraftJsonReader reader = new AircraftJsonReader();
    reader.decodeFile(staleFile, queue);
    reader.decodeFile(staleFile, queue);
    assertThat(queue.drain()).isEmpty();
    assertThat(queue.rejectionWarning()).contains("receiver that has stopped");
    reader.decodeFile(
        new String(staleFile, StandardCharsets.UTF_8)
            .replace("100.0", "101.0")
            .getBytes(StandardCharsets.UTF_8),
        queue);
    assertThat(queue.drain()).hasSize(2).allMatch(each -> each.timeUs() == nowUs.get() - 100_000);
    nowUs.set(1_796_120_101_000_000L);
    new AircraftJsonReader().decodeFile(staleFile, queue);
    assertThat(queue.drain()).hasSize(2);
  }
}
