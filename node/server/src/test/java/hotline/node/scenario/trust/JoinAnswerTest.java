package hotline.node.scenario.trust;

import static hotline.node.scenario.ThreeNodes.EAST;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.TermsRequest;
import hotline.line.terms.Membership;
import hotline.line.terms.Terms;
import hotline.node.keys.LineFolder;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.LongTest;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a joining party does not take the host's word for the recording of its signature. */
@LongTest
class JoinAnswerTest {
  @Test
  void signatureIsReportedAsRecordedOnlyOnceTheRecordShowsIt(@TempDir Path folder)
      throws Exception {
    try (TwoNodes line = new TwoNodes(folder)) {
      line.extraPeerNames.add(EAST);
      line.start().agreeOnTerms();
      line.joinAsGuest(EAST);
      LineApi east = line.start(EAST).api();
      String current = line.north().terms().currentTerms().getFirst().hash();
      Terms inForce =
          Terms.decode(line.north().terms().termsBytes(current).orElseThrow()).orElseThrow();
      Terms next =
          Membership.withParty(
              inForce.draftSuccessor().build(), LineFolder.toPartyTerms(line.partyFile(EAST)));
      String hash = next.hash().hex();
      assertSucceeded(line.north().submit(new TermsRequest.Propose(next.encode())));
      line.waitUntil(() -> east.terms().termsBytes(hash).isPresent(), "East sees the proposal");
      TermsRequest sign = new TermsRequest.Decide(hash, TermsRequest.Verb.SIGN, "");
      AtomicBoolean discarding = new AtomicBoolean(true);
      line.interceptNorth(
          Interception.ofPosts((honest, call, body) ->
              call == Call.STATEMENTS && body.length > 0 && discarding.get()
                  ? PeerReply.empty(204)
                  : honest.post(call, body)));

      assertThat(east.submit(sign).state()).isEqualTo(Reply.State.QUEUED);

      discarding.set(false);
      assertThat(east.submit(sign).state()).isEqualTo(Reply.State.RECORDED);
    }
  }
}
