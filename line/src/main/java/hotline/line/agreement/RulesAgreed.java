package hotline.line.agreement;

import hotline.line.agreement.TermsEffect.RulesKnown;
import hotline.line.base.RulesVersion;
import hotline.line.base.UnknownRules;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.TermsBody;
import hotline.line.rule.OrderedStatement;
import hotline.line.terms.Clauses;
import hotline.line.terms.Terms;
import hotline.record.cbor.CborInt;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Which rules are in force, and up to which version each party's program knows them.
 *
 * <p>A line moves to newer rules by terms that name them. A program that knows only rules 1 refuses
 * such terms, so newer programs refuse them too, until every party has said RULES-KNOWN. Rules 1
 * refuse that statement as an unknown kind. It counts all the same, because its effect is in no
 * digest. An observer with an older program stops at such terms, so observers upgrade first.
 */
final class RulesAgreed {
  private RulesVersion inForce = RulesVersion.ONE;

  /** By party; only those that have said so. */
  private final Map<String, Integer> known = new TreeMap<>();

  RulesVersion inForce() {
    return inForce;
  }

  void begin(RulesVersion rules) {
    inForce = rules;
  }

  Map<String, Integer> known() {
    return Collections.unmodifiableMap(known);
  }

  void on(RulesKnown effect) {
    known.merge(effect.party(), effect.version(), Math::max);
  }

  /**
   * Whether terms may name these rules. A program that knows rules 1 alone refuses terms that name
   * others as invalid, so all refuse them until every party has said that its program knows them.
   */
  boolean mayBegin(RulesVersion rules, List<String> parties) {
    return rules == inForce || (rules.has(inForce) && allKnow(rules.number(), parties));
  }

  private boolean allKnow(long version, List<String> parties) {
    return parties.stream().allMatch(each -> known.getOrDefault(each, 1) >= version);
  }

  /**
   * Stops at terms with unknown rules that every party's program claims to know. This program
   * cannot judge such terms.
   *
   * @throws UnknownRules if they are such terms
   */
  void requireKnown(byte[] terms, List<String> parties) {
    if (CborReader.read(terms, Terms.BYTES_MAX) instanceof Decoded.Value<CborValue>(CborMap map)
        && map.get(Clauses.RULES.key()).orElse(null) instanceof CborInt(long version)
        && version > RulesVersion.NEWEST.number()
        && allKnow(version, parties)) {
      throw new UnknownRules(version);
    }
  }

  /** The effect of a RULES-KNOWN under rules 1, which refuse that kind as unknown. */
  Optional<RulesKnown> despiteRefusal(OrderedStatement ordered) {
    return ordered.statement().header().kind() == Kind.RULES_KNOWN.code()
            && !inForce.has(Kind.RULES_KNOWN.since())
            && Body.decode(Kind.RULES_KNOWN, ordered.statement().content())
                instanceof Decoded.Value<Body>(TermsBody.KnowRules body)
        ? Optional.of(new RulesKnown(ordered.party(), body.version()))
        : Optional.empty();
  }
}
