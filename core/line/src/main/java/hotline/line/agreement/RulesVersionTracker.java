package hotline.line.agreement;

import hotline.line.agreement.TermsEffect.RulesKnown;
import hotline.line.base.RulesVersion;
import hotline.line.base.UnsupportedRulesException;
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
 * Tracks the rules version in force, and the newest version that each party's program supports.
 *
 * <p>A line upgrades its rules by agreeing on terms that specify the newer version. A program that
 * supports only version 1 refuses such terms, so newer programs also refuse them until every party
 * has announced its support with a RULES-KNOWN statement.
 *
 * <p>Under version 1, RULES-KNOWN is itself refused as an unknown kind, but newer programs still
 * record the announcement. This is safe because the announcement is not part of any outcome digest.
 * An observer with an older program cannot read past the upgraded terms, so observers must upgrade
 * first.
 */
final class RulesVersionTracker {
  private RulesVersion versionInForce = RulesVersion.ONE;

  /** The newest supported rules version of each party that has announced one. */
  private final Map<String, Integer> supportedVersions = new TreeMap<>();

  RulesVersion versionInForce() {
    return versionInForce;
  }

  void setVersionInForce(RulesVersion rules) {
    versionInForce = rules;
  }

  Map<String, Integer> supportedVersions() {
    return Collections.unmodifiableMap(supportedVersions);
  }

  void applyEffect(RulesKnown effect) {
    supportedVersions.merge(effect.party(), effect.version(), Math::max);
  }

  /**
   * Returns whether proposed terms may specify the given rules version. That is the case for the
   * version in force, and for a newer version once every party has announced support for it. The
   * condition is needed because a program that supports only version 1 refuses any other version,
   * and all programs must reach the same verdict.
   */
  boolean canComeIntoForce(RulesVersion rules, List<String> parties) {
    return rules == versionInForce
        || (rules.isAtLeast(versionInForce) && isSupportedByAll(rules.number(), parties));
  }

  private boolean isSupportedByAll(long version, List<String> parties) {
    return parties.stream().allMatch(each -> supportedVersions.getOrDefault(each, 1) >= version);
  }

  /**
   * Throws if the terms name a rules version that every party supports but this program does not,
   * because this program cannot evaluate such terms.
   *
   * @throws UnsupportedRulesException if the terms name such a version
   */
  void requireSupportedRulesVersion(byte[] encodedTerms, List<String> parties) {
    if (CborReader.read(encodedTerms, Terms.ENCODED_BYTES_MAX)
            instanceof Decoded.Value<CborValue>(CborMap map)
        && map.get(Clauses.RULES.key()).orElse(null) instanceof CborInt(long version)
        && version > RulesVersion.NEWEST.number()
        && isSupportedByAll(version, parties)) {
      throw new UnsupportedRulesException(version);
    }
  }

  /**
   * If the statement announces which rules version its party supports (RULES-KNOWN) and rules
   * version 1 is in force, returns the effect that stores the announcement. Version 1 refuses the
   * statement as an unknown kind, but the line could never upgrade without the announcement.
   * Returns empty in all other cases.
   */
  Optional<RulesKnown> versionAnnouncementOfRefusedStatement(OrderedStatement ordered) {
    return ordered.statement().header().kind() == Kind.RULES_KNOWN.code()
            && !versionInForce.isAtLeast(Kind.RULES_KNOWN.firstRulesVersion())
            && Body.decode(Kind.RULES_KNOWN, ordered.statement().content())
                instanceof Decoded.Value<Body>(TermsBody.KnowRules body)
        ? Optional.of(new RulesKnown(ordered.party(), body.version()))
        : Optional.empty();
  }
}
