package hotline.simulator.greedy;

import hotline.line.Verdict;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.party.PartyTerms;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.record.signature.PublicKey;

/**
 * Abuse strategies that exhaust the line's limits on keys and node restarts, or misuse a revoked
 * key. A party could reach these limits in years of normal use, or other parties could force it to.
 */
final class KeyAbuse {
  /**
   * The number of times that an abuse strategy revokes a key or restarts a node. It is above 1,024,
   * which is the limit that rules version 1 places on both.
   */
  private static final int REPETITIONS_TO_EXCEED_STATE_LIMIT = 1_100;

  private static final int ENROLLED_OFFICER_COUNT = 100;

  private KeyAbuse() {}

  /**
   * Uses up a party's quota of key statements, by enrolling and revoking officers' keys and then
   * revoking many keys that were never enrolled.
   */
  static void exhaustKeyLimit(AbuseTestLine line) {
    SimulatedSigner root = line.stateMachine().rootSigner(line.victimParty());
    for (int i = 0; i < ENROLLED_OFFICER_COUNT + REPETITIONS_TO_EXCEED_STATE_LIMIT; i++) {
      PublicKey key = StateMachineLine.deriveKey("officer" + i);
      if (i < ENROLLED_OFFICER_COUNT) {
        root.beginNewUrgentChain();
        line.stateMachine().submit(root, new KeyBody.EnrolOfficer("Anna", key));
      }
      root.beginNewUrgentChain();
      line.stateMachine().submit(root, new KeyBody.Revoke(key, "left"));
    }
  }

  /** Restarts a node many times, and sends a line check after each restart. */
  static void exhaustRestartLimit(AbuseTestLine line) {
    SimulatedSigner node = line.victimNode();
    for (int i = 0; i < REPETITIONS_TO_EXCEED_STATE_LIMIT; i++) {
      node.beginNewChains();
      line.stateMachine().submit(node, StateMachineLine.newChainBeginBody());
      line.stateMachine().submit(node, MessageBody.Message.withoutContent(Kind.LINE_CHECK));
    }
  }

  /**
   * Makes all parties sign terms that name a revoked key as one party's root key, and checks that a
   * thief still cannot use that key.
   */
  static void signTermsWithRevokedKeyAsRootKey(AbuseTestLine line) {
    String party = line.victimParty();
    PublicKey stolenKey = StateMachineLine.deriveKey(party + "/stolen");
    SimulatedSigner root = line.stateMachine().rootSigner(party);
    root.beginNewUrgentChain();
    line.submitAndExpectAccepted(
        root, new KeyBody.Enrol(StateMachineLine.NODE_NAME, stolenKey), "enrol a key");
    root.beginNewUrgentChain();
    line.submitAndExpectAccepted(root, new KeyBody.Revoke(stolenKey, "stolen"), "revoke a key");
    Terms currentTerms = line.terms();
    Terms nextTerms =
        currentTerms
            .draftSuccessor()
            .set(
                PartyClauses.PARTIES,
                currentTerms.parties().stream()
                    .map(each -> each.party().equals(party) ? withRootKey(each, stolenKey) : each)
                    .toList())
            .build();
    line.proposeAndSignTermsByAllParties(nextTerms);
    SimulatedSigner thief =
        new SimulatedSigner(
            line.stateMachine().state().line(), party, PartyTerms.ROOT_NODE, stolenKey);
    thief.beginNewChains();
    KeyBody revocation = new KeyBody.Revoke(line.stateMachine().node(party).key(), "by the thief");
    if (line.stateMachine().submit(thief, revocation).verdict() == Verdict.ACCEPTED) {
      line.reportViolation(
          "the rules accept a statement that a thief signed with a revoked key of " + party);
    }
  }

  private static PartyTerms withRootKey(PartyTerms partyTerms, PublicKey root) {
    return new PartyTerms(
        partyTerms.party(),
        root,
        partyTerms.nodes(),
        partyTerms.logKey(),
        partyTerms.outcomeKey(),
        partyTerms.cosignerKey(),
        partyTerms.posts());
  }
}
