package hotline.node.scenario.record;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.WatchRequest;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a watch can be taken or handed over only with a visible officer name. */
@GateTest
class OfficerNameTest {
  @Test
  void blankOrInvisibleNameIsRefused(@TempDir Path folder) throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      assertSucceeded(north.submit(new WatchRequest.Take("duty", "Д. Соколова")));

      for (String blank : List.of("", " ", "\t\n", "\u00a0", "\u200b\u202e", "\u3164")) {
        assertThat(north.submit(new WatchRequest.Take("duty", blank)).code())
            .isEqualTo("not-understood");
        assertThat(north.submit(new WatchRequest.HandOver("duty", blank, List.of())).code())
            .isEqualTo("not-understood");
      }

      assertThat(north.watches().watch().getFirst().officer()).isEqualTo("Д. Соколова");

      assertSucceeded(north.submit(new WatchRequest.HandOver("duty", "Bea", List.of(), "Radar 2")));
      var refused = new WatchRequest.HandOver("duty", "Bea", List.of(), "x".repeat(2_001));
      assertThat(north.submit(refused).done()).isFalse();
      line.waitUntil(
          () -> line.south().watches().watch().getFirst().handingTo() != null,
          "South sees the handover");
      assertThat(north.watches().watch().getFirst().note()).isEqualTo("Radar 2");
      assertThat(line.south().watches().watch()).allMatch(watch -> watch.note() == null);
    }
  }
}
