package hotline.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.Await;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RealTime
class FileCacheTest {
  @TempDir Path folder;

  @Test
  void lastContentIsUsedOnlyWhileTheDiskHangs() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "old");
    CompletableFuture<Boolean> diskReturns = new CompletableFuture<>();
    FileCache<String> cache =
        new FileCache<>(
            file,
            () -> {
              String content = Files.readString(file);
              if (!content.equals("old")) {
                diskReturns.join();
              }
              return content;
            });
    assertThat(cache.get()).isEqualTo("old");

    Files.writeString(file, "changed");
    assertThat(cache.get()).isEqualTo("old");

    diskReturns.complete(true);
    Await.atMost(Duration.ofMinutes(1))
        .until(() -> cache.get().equals("changed"), "the change is read");

    Files.delete(file);
    assertThatThrownBy(cache::get).isInstanceOf(NoSuchFileException.class);
  }
}
