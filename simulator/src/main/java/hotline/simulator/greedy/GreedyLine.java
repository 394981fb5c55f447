package hotline.simulator.greedy;

import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.TermsBody;
import hotline.line.terms.Terms;
import hotline.record.cbor.CborBytes;
import hotline.record.statement.StatementId;
import hotline.simulator.world.Seed;
import java.util.ArrayList;
import java.util.List;

/** A line with one greedy party, and the violations found on it. */
final class GreedyLine {
  private final FoldLine line;
  private final Seed.Draws draws;
  private final List<String> others;
  private final String greedy;
  private final List<String> violations = new ArrayList<>();
  private Runnable haste = () -> {};

  /** One of {@code parties} is greedy, as {@code draws} have it: the host, too. */
  GreedyLine(
      RulesVersion rules, List<String> parties, Seed.Draws draws, FoldLine.Recorder recorder) {
    this.line = new FoldLine(rules, parties, recorder);
    this.draws = draws;
    this.greedy = parties.get(draws.below(parties.size()));
    this.others = parties.stream().filter(each -> !each.equals(greedy)).toList();
  }

  FoldLine fold() {
    return line;
  }

  Seed.Draws draws() {
    return draws;
  }

  /** The node of the greedy party. */
  FoldNode greedy() {
    return line.node(greedy);
  }

  /** The party that is looked at most closely. */
  String other() {
    return others.getFirst();
  }

  List<String> others() {
    return others;
  }

  /** The node of {@link #other}. */
  FoldNode otherNode() {
    return line.node(other());
  }

  long nowUs() {
    return line.nowUs();
  }

  Terms terms() {
    return line.terms();
  }

  /** A new, ordinary notice that begins in an hour. */
  NoticeBody.Declare smallNotice() {
    return NoticeSizes.first(draws, NoticeSizes.small(nowUs()));
  }

  /** The greedy party's statements between the signature of another's notice and its place. */
  void whileOthersPlan(Runnable said) {
    haste = said;
  }

  Runnable haste() {
    return haste;
  }

  /** The greedy party goes on with the right time, whatever it has signed before. */
  void greedyRestarts() {
    greedy().restart();
    greed(FoldLine.begin());
  }

  /** Time passes, and the others check the line, as their nodes do every half an hour. */
  void passes(long us) {
    line.passes(us);
    for (String each : others) {

      must(line.node(each), MessageBody.Message.bare(Kind.LINE_CHECK), "check the line");
    }
  }

  /** The greedy party says something; whether it counts is not asked. */
  Outcome greed(Body body) {
    return line.say(greedy(), body);
  }

  /**
   * All parties propose and sign terms with their root keys, whether the rules take them or not.
   */
  void allSign(Terms terms) {
    for (String each : line.parties()) {
      TermsBody said =
          each.equals(line.parties().getFirst())
              ? new TermsBody.Propose(new CborBytes(terms.encode()))
              : new TermsBody.Sign(terms.hash());
      line.say(line.root(each), said);
    }
  }

  /** Another party sends a statement that must count. */
  StatementId must(FoldNode by, Body body, String able) {
    Outcome outcome = line.say(by, body);
    check(by.party(), outcome, able);
    return new StatementId(outcome.id());
  }

  /** Checks that a statement counted, because its party must always be able to do this. */
  void check(String party, Outcome outcome, String able) {
    if (outcome.verdict() != Verdict.ACCEPTED) {
      violated("%s cannot %s: %s: %s".formatted(party, able, outcome.code(), outcome.sentence()));
    }
  }

  void violated(String what) {
    violations.add(what);
  }

  /** The violations, in order. */
  List<String> violations() {
    return List.copyOf(violations);
  }
}
