package hotline.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import hotline.demo.stage.DemoException;
import hotline.demo.stage.NodeProcess;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@GateTest
class NodeStartFailureTest {
  @Test
  void failureIsOneSentenceWithALogThatOutlastsTheDemo(@TempDir Path folder) throws IOException {
    Path data = Files.createDirectory(folder.resolve("north"));
    Files.writeString(data.resolve("hotline.toml"), "party = 'north'\nunknown-key = 1\n");

    Throwable failure = catchThrowable(() -> NodeProcess.startFramed("north", data, 1).close());

    String sentence = "The node of north did not start; its log is in ";
    assertThat(failure).isInstanceOf(DemoException.class).hasMessageStartingWith(sentence);
    Path log = Path.of(String.valueOf(failure.getMessage()).substring(sentence.length()));
    assertThat(log.startsWith(folder)).as("the demo deletes its folder").isFalse();
    assertThat(log).content().contains("unknown-key");
    Files.delete(log);
  }
}
