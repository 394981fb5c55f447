package hotline.node.web.routes;

import hotline.node.peer.HttpReply;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerRole;
import hotline.node.reverse.CarriedCall;
import hotline.node.reverse.PollLane;
import hotline.node.reverse.ReverseChannels;
import hotline.node.web.http.BodyReader;
import hotline.node.web.http.Problem;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import java.io.ByteArrayInputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Connects the {@link ReverseChannels} to the peer port. A call that arrives over a reverse channel
 * passes through the same {@link PeerRoutes} as a direct call from its party, so the same checks
 * and limits apply.
 */
public final class ReverseRoutes {
  private final PeerRoutes peerRoutes;
  private final ReverseChannels channels;
  private final Function<String, PeerRole> roles;

  public ReverseRoutes(
      PeerRoutes peerRoutes, ReverseChannels channels, Function<String, PeerRole> roles) {
    this.peerRoutes = peerRoutes;
    this.channels = channels;
    this.roles = roles;
  }

  public void start() {
    channels.start((party, call) -> answerCarriedCall(peerRoutes, party, roles.apply(party), call));
  }

  /**
   * Answers a request that an authenticated party has sent over its own connection.
   *
   * @param certificateCheck throws a problem if the caller's certificate is no longer valid
   */
  public WebResponse handle(
      String party, WebRequest request, List<String> subPath, Runnable certificateCheck) {
    Optional<PollLane> lane =
        PollLane.fromPath(subPath).filter(_ -> request.method().equals("POST"));
    if (lane.isPresent()) {
      byte[] poll = BodyReader.read(request, ReverseChannels.POLL_BYTES_MAX);
      PeerReply answer = channels.poll(party, lane.get(), poll);
      // Check the caller's certificate again, because the party's certificate authority may have
      // been replaced while the poll was waiting.
      certificateCheck.run();
      return WebResponse.of(answer.status(), answer.mediaType(), answer.body());
    }
    boolean pollRequested = channels.onInboundCall(party);
    WebResponse response = peerRoutes.handle(party, roles.apply(party), request, subPath);
    return pollRequested
        ? response.withHeader(ReverseChannels.POLL_REQUESTED_HEADER, "1")
        : response;
  }

  static HttpReply answerCarriedCall(
      PeerRoutes peerRoutes, String party, PeerRole role, CarriedCall call) {
    WebRequest request =
        new WebRequest(
            call.body().isPresent() ? "POST" : "GET",
            0,
            "?",
            List.of(("peer/v1/" + call.path()).split("/", -1)),
            Map.of(),
            name -> Optional.ofNullable(call.headers().get(name.toLowerCase(Locale.ROOT))),
            (_, _) -> new ByteArrayInputStream(call.body().orElse(new byte[0])));
    WebResponse response;
    try {
      response =
          peerRoutes.handle(party, role, request, PeerRoutes.peerApiPath(request).orElseThrow());
    } catch (Problem.ProblemException e) {
      response = WebResponse.problem(e.problem());
    }
    Map<String, String> headers = new HashMap<>();
    response.headers().forEach((name, values) -> headers.put(name, String.join(", ", values)));
    if (response.content().length() > 0) {
      headers.put("Content-Type", response.mediaType());
    }
    return new HttpReply(response.status(), headers, response.body(), true);
  }

  public void close() {
    channels.close();
  }
}
