package hotline.node.web.routes;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.peer.HttpDate;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerHandlers;
import hotline.node.peer.PeerRole;
import hotline.node.reverse.CarriedCall;
import hotline.node.reverse.PollLane;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests calls that a node receives in the response to its poll of another party, which happens when
 * that party cannot connect to it. Such a call must be attributed to the polled party and count
 * towards that party's limits.
 */
class ReverseRoutesTest {
  private static final Instant SENT_TIME = Instant.parse("2026-03-01T12:00:00Z");

  private final Map<String, Instant> reportedTimeByParty = new HashMap<>();
  private final List<String> callsOverLimit = new ArrayList<>();
  private final PeerCallLimiter limiter = new PeerCallLimiter();
  private final PeerRoutes routes =
      new PeerRoutes(
          new PeerHandlers(
              Map.of(Call.TELEMETRY, _ -> PeerReply.empty(204)),
              Map.of(),
              reportedTimeByParty::put,
              (party, call) -> callsOverLimit.add(party + " " + call)),
          limiter);

  private int postPolledCallAndGetStatus(String party, String path, int bodyLengthBytes) {
    Map<String, String> headers = Map.of("date", HttpDate.format(SENT_TIME));
    CarriedCall call =
        new CarriedCall(1, path, headers, Optional.of(new byte[bodyLengthBytes]), 99, false);
    return ReverseRoutes.answerCarriedCall(routes, party, PeerRole.MEMBER, call).status();
  }

  @Test
  void callIsAttributedToThePolledParty() {
    assertThat(postPolledCallAndGetStatus("north", "telemetry", 1)).isEqualTo(204);
    assertThat(reportedTimeByParty).isEqualTo(Map.of("north", SENT_TIME));
  }

  @Test
  void polledCallSharesRateLimitWithDirectCallsOfSameParty() {
    int direct = 0;
    while (limiter.tryAdmit("north", Optional.of(Call.TELEMETRY)).isPresent()) {
      direct++;
    }
    assertThat(direct).isPositive();
    assertThat(postPolledCallAndGetStatus("north", "telemetry", 1)).isEqualTo(429);
    assertThat(postPolledCallAndGetStatus("east", "telemetry", 1)).isEqualTo(204);
    assertThat(callsOverLimit).containsExactly("north TELEMETRY");
  }

  @Test
  void carriedCallsAreLimitedByTheRoleOfThePolledParty() {
    for (Call each : Call.values()) {
      assertThat(statusFor(PeerRole.WITNESS, each.path(), Optional.of(new byte[1])))
          .as(each.path())
          .isEqualTo(403);
    }
    for (String path :
        List.of(
            "record/tile/entries/000",
            "record/tile/0/000",
            "outcomes/tile/entries/000",
            "outcomes/state/1",
            "record/tile/checkpoint")) {
      assertThat(statusFor(PeerRole.WITNESS, path, Optional.empty())).as(path).isEqualTo(403);
      assertThat(statusFor(PeerRole.UNDETERMINED, path, Optional.empty())).as(path).isEqualTo(503);
      assertThat(statusFor(PeerRole.MEMBER, path, Optional.empty())).as(path).isEqualTo(404);
    }
    // The routes of this test have no files.
    assertThat(statusFor(PeerRole.WITNESS, "record/checkpoint", Optional.empty())).isEqualTo(404);
  }

  private int statusFor(PeerRole role, String path, Optional<byte[]> body) {
    CarriedCall call = new CarriedCall(1, path, Map.of(), body, 99, false);
    return ReverseRoutes.answerCarriedCall(routes, "seal", role, call).status();
  }

  @Test
  void oversizedBodiesAndNestedPollsAreRefused() {
    assertThat(postPolledCallAndGetStatus("north", "telemetry", Call.TELEMETRY.bodyBytesMax() + 1))
        .isEqualTo(413);
    assertThat(postPolledCallAndGetStatus("north", PollLane.URGENT.path(), 1)).isEqualTo(404);
    assertThat(callsOverLimit).containsExactly("north TELEMETRY");
  }
}
