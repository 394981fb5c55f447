package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the commands that run a server take their data folder from the environment. */
@LongTest
@RealTime
class DataFolderVariableTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"up", "witness"})
  void variableReplacesTheFlag(String command) throws Exception {
    ProcessBuilder builder =
        NodeSubprocess.hotlineProcessBuilder(
            command, "--party=north", "--disclosure=exact", "--until-input-ends");
    builder.environment().remove("HOTLINE_DATA");
    assertThat(outputOf(builder)).contains("--data");

    Path data = folder.resolve("north");
    builder.environment().put("HOTLINE_DATA", data.toString());
    String output = outputOf(builder);
    assertThat(data).as(output).isNotEmptyDirectory();
  }

  private static String outputOf(ProcessBuilder builder) throws Exception {
    Process process = builder.redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int _ = process.waitFor();
    return output;
  }
}
