package hotline.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FramedFileTest {
  @TempDir Path folder;
  private Path filePath;

  @BeforeEach
  void setUp() {
    filePath = folder.resolve("file");
  }

  @GateTest
  @Test
  void truncationAtAnyByteRetainsAllEarlierFrames() throws IOException {
    List<byte[]> written = new ArrayList<>();
    List<Long> frameEndOffsets = new ArrayList<>();
    Chance chance = Chance.of(1);
    try (FramedFile file = FramedFile.open(filePath).file()) {
      for (int i = 0; i < 6; i++) {
        byte[] bytes = chance.bytes((int) chance.between(0, 40));
        written.add(bytes);
        file.append(bytes);
        frameEndOffsets.add(Files.size(filePath));
      }
    }
    byte[] original = Files.readAllBytes(filePath);
    for (int truncationOffset = 0; truncationOffset <= original.length; truncationOffset++) {
      long durableCount = countFramesEndingBy(frameEndOffsets, truncationOffset);
      Files.write(filePath, Arrays.copyOf(original, truncationOffset));
      FramedFile.OpenedFile opened = FramedFile.open(filePath);
      try (FramedFile file = opened.file()) {
        assertThat(opened.contents())
            .containsExactlyElementsOf(written.subList(0, (int) durableCount));
        file.append(new byte[] {7});
      }
      assertThat(readFrames()).hasSize((int) durableCount + 1).last().isEqualTo(new byte[] {7});
    }
  }

  @Test
  void corruptionFailsOpeningUnlessItIsInTheLastBatch() throws IOException {
    try (FramedFile file = FramedFile.open(filePath).file()) {
      file.append(new byte[] {1, 2, 3});
      file.append(new byte[] {4, 5});
    }
    long lastBatch = Files.size(filePath);
    try (FramedFile file = FramedFile.open(filePath).file()) {
      file.append(new byte[] {6});
    }
    byte[] original = Files.readAllBytes(filePath);
    for (int offset = 0; offset < original.length; offset++) {
      byte[] changed = original.clone();
      changed[offset] ^= 0x40;
      Files.write(filePath, changed);
      if (offset < lastBatch) {
        assertThatThrownBy(() -> FramedFile.open(filePath).file().close())
            .isInstanceOf(DamagedFileException.class)
            .hasMessageContaining("restore");
      } else {
        assertThat(readFrames()).hasSize(2);
      }
    }
  }

  @Test
  void concurrentAppendsAreAllPersisted() throws Exception {
    try (FramedFile file = FramedFile.open(filePath).file();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> futures = new ArrayList<>();
      for (int i = 0; i < 200; i++) {
        byte value = (byte) i;
        futures.add(
            threads.submit(() -> {
              file.append(new byte[] {value});
              return null;
            }));
      }
      for (Future<?> each : futures) {
        each.get();
      }
    }
    assertThat(readFrames().stream().map(bytes -> bytes[0]).distinct()).hasSize(200);
  }

  @Test
  void rewriteReplacesAllEarlierAndPendingFrames() throws IOException {
    try (FramedFile file = FramedFile.open(filePath).file()) {
      file.append(new byte[] {1});
      FramedFile.WriteTicket pending = file.enqueue(new byte[] {2});
      file.rewrite(this, () -> List.of(new byte[] {3}, new byte[] {4}));
      file.awaitDurable(pending);
      file.append(new byte[] {5});
    }
    assertThat(readFrames()).containsExactly(new byte[] {3}, new byte[] {4}, new byte[] {5});
    try (FramedFile file = FramedFile.open(filePath).file()) {
      file.rewrite(this, List::of);
    }
    assertThat(readFrames()).isEmpty();
  }

  /**
   * A large file must report that it needs a rewrite, because a file that grew without bound could
   * not be read at startup.
   */
  @GateTest
  @Test
  void largeFileNeedsRewriteUntilItIsRewritten() throws IOException {
    byte[] frame = new byte[FramedFile.FRAME_BYTES_MAX];
    try (FramedFile file = FramedFile.open(filePath).file()) {
      file.append(frame);
      assertThat(file.needsRewrite()).isFalse();
      for (int i = 0; i < 64; i++) {
        file.append(frame);
      }
      assertThat(file.needsRewrite()).isTrue();
      file.rewrite(this, () -> List.of(frame));
      assertThat(file.needsRewrite()).isFalse();
    }
    assertThat(Files.size(filePath)).isLessThan(2L * FramedFile.FRAME_BYTES_MAX);
  }

  /**
   * A failed rewrite must leave the file writable. Otherwise, waiting writers would block for ever.
   */
  @Test
  void failedRewriteDoesNotBlockLaterWrites() throws IOException {
    try (FramedFile file = FramedFile.open(filePath).file()) {
      assertThatThrownBy(() ->
              file.rewrite(
                  this,
                  () -> {
                    throw new IllegalStateException("on purpose");
                  }))
          .isInstanceOf(IllegalStateException.class);
      file.append(new byte[] {1});
    }
    assertThat(readFrames()).containsExactly(new byte[] {1});
  }

  @Test
  void secondNodeOnTheFolderIsRefused() throws IOException {
    try (DataLock _ = DataLock.acquire(folder)) {
      assertThatThrownBy(() -> DataLock.acquire(folder).close())
          .hasMessageContaining("Another node is running");
    }
    DataLock.acquire(folder).close();
  }

  private static long countFramesEndingBy(List<Long> frameEndOffsets, long truncationOffset) {
    return frameEndOffsets.stream().filter(end -> end <= truncationOffset).count();
  }

  private List<byte[]> readFrames() throws IOException {
    FramedFile.OpenedFile opened = FramedFile.open(filePath);
    opened.file().close();
    return opened.contents();
  }
}
