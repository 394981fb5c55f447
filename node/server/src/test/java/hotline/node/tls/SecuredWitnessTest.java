package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.SOUTH;
import static hotline.node.tls.TlsNodePair.assertSucceeded;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.PartyState;
import hotline.api.view.casefile.GuestViews;
import hotline.line.party.WitnessParty;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.node.witness.WitnessNode;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a witness that the terms name, which runs as its own node and is reached over mutual TLS.
 */
@GateTest
@RealTime
class SecuredWitnessTest {
  private static final String WITNESS_NAME = "seal";

  @TempDir private Path folder;

  @Test
  void witnessCosignsAndBothPartiesShowTheCosignature() throws Exception {
    try (TlsNodePair line = new TlsNodePair(folder)) {
      line.joinAsGuest(WITNESS_NAME);
      try (WitnessNode _ =
          WitnessNode.start(line.config(WITNESS_NAME), TlsNodePair.CLOCK, TlsNodePair.RANDOM)) {
        line.start().agreeOnTerms();
        agreeOnTermsNamingWitness(line);
        Reply reply =
            assertSucceeded(
                line.api(SOUTH)
                    .submit(new StatusRequest.State(PartyState.IN_FORCE, null, null, "as ever")));
        long index = Objects.requireNonNull(reply.index());
        for (String party : List.of(NORTH, SOUTH)) {
          line.waitUntil(
              () -> witnessCosignedEntryCount(line.api(party)) > index,
              party + " shows its cosignature");
        }
      }
    }
  }

  private static void agreeOnTermsNamingWitness(TlsNodePair line) throws Exception {
    String currentHash = line.api(NORTH).terms().currentTerms().getFirst().hash();
    Terms terms =
        Terms.decode(line.api(NORTH).terms().termsBytes(currentHash).orElseThrow()).orElseThrow();
    Terms next =
        terms
            .draftSuccessor()
            .set(
                PartyClauses.WITNESSES,
                List.of(
                    new WitnessParty(
                        WITNESS_NAME, "The seal", line.partyFile(WITNESS_NAME).cosigner())))
            .build();
    String hash = next.hash().hex();
    assertSucceeded(line.api(NORTH).submit(new TermsRequest.Propose(next.encode())));
    line.waitUntil(
        () -> line.api(SOUTH).terms().termsBytes(hash).isPresent(), "south sees the proposal");
    assertSucceeded(
        line.api(SOUTH).submit(new TermsRequest.Decide(hash, TermsRequest.Verb.SIGN, "")));
    line.waitUntil(
        () -> line.api(SOUTH).terms().currentTerms().getFirst().hash().equals(hash),
        "the new terms are in force");
  }

  private static long witnessCosignedEntryCount(LineApi api) {
    return api.thirdPartiesAndObservers().observersAndWitnesses().stream()
        .map(GuestViews.Guest::cosigned)
        .filter(Objects::nonNull)
        .mapToLong(Long::longValue)
        .findFirst()
        .orElse(-1);
  }
}
