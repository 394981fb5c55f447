package hotline.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ScriptedOperatorTest {
  @Test
  void failureIsExplainedWithTheScriptsOutput() throws IOException {
    String script = "read a; echo 'error: no such file'; read a; echo 'LINK up'; echo ok";
    try (PeerOperator operator = new ScriptedOperator(script, Duration.ofSeconds(30))) {
      assertThat(operator.perform("join a.line", "Join the line.")).isFalse();
      assertThat(operator.explainFailure()).contains("“error: no such file”");

      assertThat(operator.confirms("It is reachable.", screen -> !screen.showsUnreachable()))
          .isTrue();
      assertThat(operator.explainFailure())
          .contains("no line that begins with LINK and contains “unreachable”");
    }
  }
}
