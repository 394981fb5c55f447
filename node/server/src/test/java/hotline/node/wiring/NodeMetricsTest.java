package hotline.node.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeMetricsTest {
  @Test
  void warningLabelContainsNoStatementId() {
    assertThat(NodeMetrics.metricCodeOf("unheard-" + "4a".repeat(32))).isEqualTo("unheard");
    assertThat(NodeMetrics.metricCodeOf("former-stop-" + "4a".repeat(8))).isEqualTo("former-stop");
    assertThat(NodeMetrics.metricCodeOf("not-reachable-dead")).isEqualTo("not-reachable-dead");
  }
}
