package hotline.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LinkMeterTest {
  /**
   * Returns the size of the download window, in bytes, after one heartbeat and one bulk transfer
   * that each took the given time.
   */
  private static int downloadWindowBytesAfterTransfer(Duration roundTripTime) throws IOException {
    LinkMeter meter = new LinkMeter(() -> 0);
    meter.onHeartbeat(roundTripTime, Optional.empty());
    BulkWindow window = meter.downloadWindow();
    BulkWindow.Transfer transfer = window.awaitRoomForTransfer(BulkWindow.WINDOW_BYTES_MIN);
    meter.onBulkTransfer(window, transfer, transfer.bytes(), roundTripTime);
    window.release(transfer);
    return window.windowBytes();
  }

  @Test
  void onlyARecentLateAnswerShowsCongestion() {
    AtomicLong nowNs = new AtomicLong();
    LinkMeter meter = new LinkMeter(nowNs::get);
    meter.onHeartbeat(Duration.ofSeconds(2), Optional.empty());
    meter.recordDelaySample(Duration.ofSeconds(5));
    meter.onConnected(Duration.ofSeconds(4));
    assertThat(meter.queueDelay()).isZero();

    meter.onUrgentCallAnswered(Duration.ofSeconds(5));
    assertThat(meter.queueDelay()).hasSeconds(3);

    nowNs.addAndGet(Duration.ofSeconds(30).toNanos());
    assertThat(meter.queueDelay()).isZero();
  }

  @Test
  void windowGrowsOnALongRoundTrip() throws IOException {
    assertThat(downloadWindowBytesAfterTransfer(Duration.ofSeconds(2)))
        .isGreaterThan(4 * BulkWindow.WINDOW_BYTES_MIN);
  }

  @Test
  void windowStaysSmallWhileTheLinkIsCongested() throws IOException {
    assertThat(downloadWindowBytesAfterTransfer(Duration.ofSeconds(6)))
        .isEqualTo(BulkWindow.WINDOW_BYTES_MIN);
  }
}
