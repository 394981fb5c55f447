package hotline.line.agreement;

import hotline.line.base.RulesSource;
import hotline.line.base.RulesVersion;
import hotline.line.party.Genesis;
import hotline.line.terms.Terms;
import hotline.record.merkle.Hash;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Mode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Read-only view of the genesis, the terms and the proposals. */
public interface Agreement extends RulesSource {
  Optional<Genesis> genesis();

  /**
   * Returns the mode in which the line was founded. Terms and statuses are accepted only in this
   * mode.
   */
  Optional<Mode> mode();

  /**
   * Returns the newest rules version that each party has announced support for. A party that is
   * missing from the map is assumed to support only version 1.
   */
  Map<String, Integer> supportedRulesVersions();

  /**
   * Returns the newest rules version that this program and all the given parties are known to
   * support. It is never older than the version in force.
   */
  default RulesVersion newestRulesSupportedBy(List<String> parties) {
    int version =
        parties.stream()
            .mapToInt(each -> supportedRulesVersions().getOrDefault(each, 1))
            .reduce(RulesVersion.NEWEST.number(), Math::min);
    return RulesVersion.of(Math.max(version, rules().number())).orElseThrow();
  }

  /** Returns the terms in force, or empty until all parties have signed the first terms. */
  Optional<TermsInForce> termsInForce();

  /**
   * Returns the terms with the given hash that were in force earlier. Only the most recent former
   * terms are retained.
   */
  Optional<Terms> formerTerms(Hash hash);

  /**
   * Returns the pending proposals of terms, oldest first. Each party has at most one proposal that
   * is open for signing. In addition, at most one fully signed proposal may be waiting for its
   * effective time.
   */
  List<Proposal> proposals();

  /** Returns the pending proposal with the given hash. */
  Optional<Proposal> proposal(Hash hash);

  /**
   * Returns the most recent proposals that ended without coming into force, in the order in which
   * they ended. A vetoed proposal includes the scope and reason of the veto. Each proposal is
   * counted against the party whose statement ended it, and at most {@value
   * EndedProposals#PROPOSALS_PER_PARTY_MAX} are retained per party.
   */
  List<EndedProposal> endedProposals();

  /**
   * Returns the node key or root key that the terms in force list for a party. The party may have
   * revoked the key since; see {@link hotline.line.key.KeyRegistry}.
   */
  Optional<PublicKey> key(String party, String node);

  /** Returns the most recent versions of the terms that are no longer in force, oldest first. */
  List<Terms> formerTerms();

  /** Returns whether the given party was once on the line and has left it. */
  boolean hasLeft(String party);

  /**
   * Returns the former parties and observers that have had no role since, each with the index of
   * the entry at which it was removed.
   */
  Map<String, Long> removalIndexes();

  /** Returns whether the last terms that named an organisation named it as a witness. */
  boolean isOrWasWitness(String name);

  /**
   * Returns the sorted names of all current and former parties, any of which may have statements in
   * the record.
   */
  List<String> currentAndFormerParties();

  /**
   * Returns the sorted names of the parties to the terms in force. Before the first terms these are
   * the parties of the genesis, and before the first entry the list is empty.
   */
  List<String> parties();
}
