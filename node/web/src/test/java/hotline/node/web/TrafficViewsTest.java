package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.AlertCause;
import hotline.api.view.traffic.FeedKind;
import hotline.traffic.watch.Cause;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class TrafficViewsTest {
  @Test
  void alertCauseNamesAreStableInJson() {
    for (Cause cause : Cause.values()) {
      assertThat(JsonMapper.shared().valueToTree(AlertCause.valueOf(cause.name())).asString())
          .isEqualTo(cause.words());
    }
  }

  @Test
  void feedKindNamesAreStableInJson() {
    assertThat(JsonMapper.shared().convertValue(FeedKind.values(), String[].class))
        .containsExactly(
            "sbs", "beast", "cat062", "cat021", "aircraft-json", "csv", "pcap", "tak", "recording");
  }
}
