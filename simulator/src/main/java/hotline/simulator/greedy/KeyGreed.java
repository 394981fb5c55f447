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
 * Keys and starts: the limits that a party uses up in years, by itself or because others make it.
 */
final class KeyGreed {
  /** More than the 1,024 that a line keeps of most things. */
  private static final int MANY = 1_100;

  private static final int OFFICERS = 100;

  private KeyGreed() {}

  /** People come and go, and keys are revoked that nobody has enrolled. */
  static void words(GreedyLine line) {
    FoldNode root = line.fold().root(line.other());
    for (int i = 0; i < OFFICERS + MANY; i++) {
      PublicKey key = FoldLine.key("officer" + i);
      if (i < OFFICERS) {
        root.restartUrgent();
        line.fold().say(root, new KeyBody.EnrolOfficer("Anna", key));
      }
      root.restartUrgent();
      line.fold().say(root, new KeyBody.Revoke(key, "left"));
    }
  }

  /** A node starts again and again, and speaks each time. */
  static void starts(GreedyLine line) {
    FoldNode node = line.otherNode();
    for (int i = 0; i < MANY; i++) {
      node.restart();
      line.fold().say(node, FoldLine.begin());
      line.fold().say(node, MessageBody.Message.bare(Kind.LINE_CHECK));
    }
  }

  /** Terms name a key as root key that its party has revoked before. */
  static void revokedRoot(GreedyLine line) {
    String party = line.other();
    PublicKey stolen = FoldLine.key(party + "/stolen");
    FoldNode root = line.fold().root(party);
    root.restartUrgent();
    line.must(root, new KeyBody.Enrol(FoldLine.NODE, stolen), "enrol a key");
    root.restartUrgent();
    line.must(root, new KeyBody.Revoke(stolen, "stolen"), "revoke a key");
    Terms now = line.terms();
    Terms next =
        now.next()
            .set(
                PartyClauses.PARTIES,
                now.parties().stream()
                    .map(each -> each.party().equals(party) ? withRoot(each, stolen) : each)
                    .toList())
            .build();
    line.allSign(next);
    FoldNode thief = new FoldNode(line.fold().state().line(), party, PartyTerms.ROOT_NODE, stolen);
    thief.restart();
    KeyBody word = new KeyBody.Revoke(line.fold().node(party).key(), "by the thief");
    if (line.fold().say(thief, word).verdict() == Verdict.ACCEPTED) {
      line.violated("a thief speaks for " + party + " with a key that it has revoked");
    }
  }

  private static PartyTerms withRoot(PartyTerms of, PublicKey root) {
    return new PartyTerms(
        of.party(), root, of.nodes(), of.logKey(), of.outcomeKey(), of.cosignerKey(), of.posts());
  }
}
