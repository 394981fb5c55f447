package hotline.cli.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.Chance;
import hotline.testkit.RealTime;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@RealTime
class TimedBodyTest {
  private static final URI SOURCE_URI = URI.create("http://127.0.0.1/record/checkpoint");
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(100);

  @Test
  void readStopsAtEndOfBodyOrAtSizeLimit() throws IOException, InterruptedException {
    byte[] file = Chance.of(1).bytes(200_000);
    for (int bytesMax : new int[] {1, 70_000, file.length, file.length + 1}) {
      InputStream body = new ByteArrayInputStream(file);
      assertThat(TimedBodyReader.read(body, bytesMax, Duration.ofMinutes(1), SOURCE_URI))
          .isEqualTo(Arrays.copyOf(file, Math.min(bytesMax, file.length)));
    }
  }

  @Test
  void readFailsWhenBodyStalls() throws IOException {
    try (PipedOutputStream server = new PipedOutputStream();
        PipedInputStream body = new PipedInputStream(server, 100_000)) {
      server.write(new byte[90_000]);
      assertThatThrownBy(() -> TimedBodyReader.read(body, 100_000, SHORT_TIMEOUT, SOURCE_URI))
          .hasMessageContaining(SOURCE_URI + " has stalled");
    }
  }

  @Test
  void readFailsWhenBodyArrivesTooSlowly() {
    InputStream body =
        new InputStream() {
          @Override
          public int read() {
            LockSupport.parkNanos(SHORT_TIMEOUT.toNanos() / 5);
            return 0;
          }

          @Override
          public int read(byte[] buffer, int offset, int length) {
            buffer[offset] = (byte) read();
            return 1;
          }
        };
    assertThatThrownBy(() -> TimedBodyReader.read(body, 100_000, SHORT_TIMEOUT, SOURCE_URI))
        .hasMessageContaining("too slowly");
  }
}
