package hotline.node.scenario;

import hotline.airspace.Cells;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.api.request.TermsRequest;
import hotline.api.view.TermsState;
import hotline.line.disclosure.PartyFile;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Zone;
import hotline.node.keys.LineFolder;
import hotline.node.wiring.Node;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Brings the first terms into force between two nodes. */
final class TermsAgreement {
  private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(60);

  private TermsAgreement() {}

  /**
   * Has the host propose simple terms and the other node sign them, then waits until they are in
   * force on both.
   */
  static void agreeOnFirstTerms(Node host, PartyFile hostParty, Node other, PartyFile otherParty) {
    List<Position> corners =
        List.of(
            TwoNodes.position(46.5, 7.5),
            TwoNodes.position(46.5, 8.5),
            TwoNodes.position(47.5, 8.5),
            TwoNodes.position(47.5, 7.5));
    Zone zone = new Zone("west", "West", Cells.covering(new Outline(corners), 10, 64), corners);
    Terms terms =
        TermsDefaults.firstTerms(
            hostParty.party(),
            List.of(LineFolder.toPartyTerms(hostParty), LineFolder.toPartyTerms(otherParty)),
            List.of("transit"),
            List.of(zone),
            List.of());
    Map<String, Node> nodes = Map.of(hostParty.party(), host, otherParty.party(), other);
    Waiting.until(
        () -> host.api().line().record().size() > 0, "the line is founded", WAIT_TIMEOUT, nodes);
    var _ = TwoNodes.assertSucceeded(host.api().submit(new TermsRequest.Propose(terms.encode())));
    Waiting.until(
        () -> !other.api().terms().currentTerms().isEmpty(),
        "the proposal arrives",
        WAIT_TIMEOUT,
        nodes);
    var _ =
        TwoNodes.assertSucceeded(
            other
                .api()
                .submit(new TermsRequest.Decide(terms.hash().hex(), TermsRequest.Verb.SIGN, "")));
    Waiting.until(
        () -> nodes.values().stream().allMatch(TermsAgreement::hasTermsInForce),
        "the terms are in force",
        WAIT_TIMEOUT,
        nodes);
  }

  private static boolean hasTermsInForce(Node node) {
    return node.api().terms().currentTerms().stream()
        .anyMatch(each -> each.state() == TermsState.IN_FORCE);
  }
}
