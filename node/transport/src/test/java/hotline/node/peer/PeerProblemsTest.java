package hotline.node.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.peer.PeerEndpoints.PeerReply;
import org.junit.jupiter.api.Test;

class PeerProblemsTest {
  private static PeerReply replyOfSize(int bytes) {
    String members = "{\"code\":\"busy\",\"detail\":\"Wait.\",\"";
    String body = members + "a".repeat(bytes - members.length() - 4) + "\":0}";
    return new PeerReply(429, "application/problem+json", body.getBytes(UTF_8));
  }

  @Test
  void oversizedProblemCountsOnlyByItsStatus() {
    assertThat(PeerProblems.code(replyOfSize(16_384))).isEqualTo("busy");
    assertThat(PeerProblems.detail(replyOfSize(16_384))).isEqualTo("Wait.");
    assertThat(PeerProblems.code(replyOfSize(16_385))).isEqualTo("http-429");
    assertThat(PeerProblems.detail(replyOfSize(16_385))).isEqualTo("the other node answered 429");
  }

  @Test
  void ownProblemKeepsItsCodeHoweverLongItsMessageIs() {
    PeerReply reply = PeerProblems.problem(422, "signature", "a" + "🛩".repeat(20_000));

    assertThat(PeerProblems.code(reply)).isEqualTo("signature");
    assertThat(PeerProblems.detail(reply)).isEqualTo("a" + "🛩".repeat(149));
  }
}
