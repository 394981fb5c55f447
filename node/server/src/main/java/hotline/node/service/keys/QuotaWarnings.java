package hotline.node.service.keys;

import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
import hotline.line.LineState;
import hotline.line.base.Correction;
import hotline.line.base.RulesVersion;
import hotline.line.casefile.TextBudget;
import hotline.line.party.PartyTerms;
import hotline.record.statement.ChainHeads;
import hotline.record.statement.Lane;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Warns a party well before it reaches one of the line's quotas: the number of node starts, the
 * number of keys, the amount of stored text, or the size of its live notices.
 */
final class QuotaWarnings {
  /**
   * A warning is raised when a party has this many node starts or keys left in its quota. The value
   * is a quarter of the smallest quota.
   */
  private static final int REMAINING_STARTS_OR_KEYS_THRESHOLD = 256;

  /** A warning is raised when a party has this many bytes left in its quota of stored text. */
  private static final long REMAINING_TEXT_BYTES_THRESHOLD = TextBudget.BYTES_PER_PARTY_MAX / 4;

  /** A warning is raised when a party's live notices use this much of their quota. */
  private static final int USED_NOTICES_PERCENT_THRESHOLD = 50;

  private QuotaWarnings() {}

  /** Returns a warning for each limit that the party has nearly reached. */
  static List<Views.Trouble> warningsFor(LineState state, String party, Instant warningSince) {
    List<Views.Trouble> warnings = new ArrayList<>();
    RulesVersion rules = state.agreement().rules();
    if (!rules.has(Correction.STARTS)) {
      state
          .terms()
          .flatMap(terms -> terms.party(party))
          .ifPresent(ownPartyTerms ->
              addNodeStartQuotaWarnings(state, ownPartyTerms, warningSince, warnings));
    }
    int remainingKeys = state.keys().remainingKeyStatementQuota(party);
    if (remainingKeys <= REMAINING_STARTS_OR_KEYS_THRESHOLD) {
      warnings.add(
          new Views.Trouble(
              warningSince,
              WarningKind.KEYS_LOW,
              Sentence.of(
                  rules.has(Correction.ROOM_TO_REVOKE)
                      ? "warning.keys-low"
                      : "warning.keys-low-old-rules",
                  remainingKeys,
                  party)));
    }
    long remainingTextBytes =
        TextBudget.BYTES_PER_PARTY_MAX - state.motionsAndTasks().textBudgetBytesUsed(party);
    if (rules.has(Correction.MEMORY) && remainingTextBytes <= REMAINING_TEXT_BYTES_THRESHOLD) {
      warnings.add(
          new Views.Trouble(
              warningSince,
              WarningKind.TEXTS_LOW,
              Sentence.of(
                  "warning.texts-low",
                  100 * Math.max(0, remainingTextBytes) / TextBudget.BYTES_PER_PARTY_MAX,
                  party)));
    }
    long usedPercent = state.notices().quotaUsedPercent(party, rules);
    if (usedPercent >= USED_NOTICES_PERCENT_THRESHOLD) {
      warnings.add(
          new Views.Trouble(
              warningSince,
              WarningKind.NOTICES_LOW,
              Sentence.of("warning.notices-low", usedPercent)));
    }
    return warnings;
  }

  /**
   * Adds a warning for each of the party's nodes that has nearly used up its quota of starts. Under
   * version 1 of the rules, each start of a node and each use of a root key counts against the
   * quota permanently.
   */
  private static void addNodeStartQuotaWarnings(
      LineState state,
      PartyTerms ownPartyTerms,
      Instant warningSince,
      List<Views.Trouble> warnings) {
    for (String node :
        Stream.concat(
                Stream.of(PartyTerms.ROOT_NODE),
                ownPartyTerms.nodes().stream().map(PartyTerms.NodeKey::node))
            .toList()) {
      int startCount =
          Math.max(
              state.heads().begun(ownPartyTerms.party(), node, Lane.URGENT),
              state.heads().begun(ownPartyTerms.party(), node, Lane.ROUTINE));
      int remaining = ChainHeads.INCARNATIONS_MAX - startCount;
      if (remaining <= REMAINING_STARTS_OR_KEYS_THRESHOLD) {
        warnings.add(
            new Views.Trouble(
                warningSince,
                WarningKind.STARTS_LOW.about(node),
                node.equals(PartyTerms.ROOT_NODE)
                    ? Sentence.of("warning.root-starts-low", ownPartyTerms.party(), remaining)
                    : Sentence.of("warning.starts-low", node, remaining)));
      }
    }
  }
}
