package hotline.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class HumanOperatorTest {
  @Test
  void onlyAnExplicitAnswerCounts() throws IOException {
    StringWriter output = new StringWriter();
    PeerOperator operator =
        new HumanOperator(
            new BufferedReader(new StringReader("\nperhaps\n Yes\nn\n")), new PrintWriter(output));

    assertThat(operator.perform("stop", "Send a STOP.")).isTrue();
    assertThat(operator.confirms("The alarm sounds.", _ -> true)).isFalse();
    assertThatThrownBy(operator::restart).hasMessageContaining("--script");
    assertThat(output.toString()).contains("Send a STOP.", "The alarm sounds.");
  }
}
