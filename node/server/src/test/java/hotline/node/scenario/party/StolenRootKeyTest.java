package hotline.node.scenario.party;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.KeyRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.TermsState;
import hotline.line.body.KeyBody;
import hotline.line.party.PartyTerms;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.keys.RootStatement;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerProblems;
import hotline.node.scenario.TwoNodes;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the procedure of docs/operations/keys.md for replacing a stolen root key, with real nodes.
 */
@GateTest
class StolenRootKeyTest {
  @TempDir Path folder;

  @Test
  void newRootKeyNamedInTheTermsRevokesTheOldOne() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      Path keys = line.dataFolder(TwoNodes.SOUTH).resolve("keys");
      SigningKey stolen = PartyKeys.openOrGenerate(keys, line.random).root().readSigningKey();
      Path fresh = folder.resolve("fresh").resolve("keys");
      Files.createDirectories(fresh.getParent());
      SigningKey next = PartyKeys.openOrGenerate(fresh, line.random).root().readSigningKey();

      Terms terms = withRootKey(line.defaultTerms(), next.publicKey());
      TwoNodes.assertSucceeded(line.south().submit(new TermsRequest.Propose(terms.encode())));
      String hash = terms.hash().hex();
      line.waitUntil(() -> hasTermsWithHash(line.north(), hash), "north sees the proposal");
      TwoNodes.assertSucceeded(
          line.north().submit(new TermsRequest.Decide(hash, TermsRequest.Verb.SIGN, "")));
      line.waitUntil(() -> areTermsInForce(line.south(), hash), "the new terms are in force");
      line.awaitAllEntriesConfirmedAtSouth();

      line.stop(TwoNodes.SOUTH);
      Files.move(
          fresh.resolve("root.key"), keys.resolve("root.key"), StandardCopyOption.REPLACE_EXISTING);
      line.start(TwoNodes.SOUTH);
      Statement revocation =
          signWithRootKey(line, next, new KeyBody.Revoke(stolen.publicKey(), "stolen"));
      TwoNodes.assertSucceeded(line.south().submit(new KeyRequest.Tell(revocation.bytes())));
      String id = stolen.publicKey().id().toString();
      line.waitUntil(
          () ->
              line.north().partyKeys().keys().stream()
                  .anyMatch(each -> each.id().equals(id) && each.revoked() != null),
          "the old root key is revoked in the record");
      Statement thiefsStatement =
          signWithRootKey(line, stolen, new KeyBody.Revoke(next.publicKey(), ""));
      assertThat(
              PeerProblems.code(
                  line.peerEndpoints(TwoNodes.NORTH)
                      .post(PeerEndpoints.Call.URGENT, thiefsStatement.bytes())))
          .isEqualTo("key-revoked");
    }
  }

  private static Statement signWithRootKey(TwoNodes line, SigningKey rootKey, KeyBody body)
      throws IOException {
    return RootStatement.sign(
        rootKey,
        new LineFolder(line.dataFolder(TwoNodes.NORTH)).readGenesis().orElseThrow().lineId(),
        TwoNodes.SOUTH,
        Mode.LIVE,
        body,
        line.random,
        line.clock.instant());
  }

  private static boolean hasTermsWithHash(LineApi api, String hash) {
    return api.terms().currentTerms().stream().anyMatch(each -> each.hash().equals(hash));
  }

  private static boolean areTermsInForce(LineApi api, String hash) {
    return api.terms().currentTerms().stream()
        .anyMatch(each -> each.hash().equals(hash) && each.state() == TermsState.IN_FORCE);
  }

  private static Terms withRootKey(Terms current, PublicKey rootKey) {
    return current
        .draftSuccessor()
        .set(
            PartyClauses.PARTIES,
            current.parties().stream()
                .map(
                    each -> each.party().equals(TwoNodes.SOUTH) ? withRootKey(each, rootKey) : each)
                .toList())
        .build();
  }

  private static PartyTerms withRootKey(PartyTerms party, PublicKey rootKey) {
    return new PartyTerms(
        party.party(),
        rootKey,
        party.nodes(),
        party.logKey(),
        party.outcomeKey(),
        party.cosignerKey(),
        party.posts());
  }
}
