package hotline.line.agreement;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Retains the most recent proposals of terms that ended without coming into force. */
final class EndedProposals {
  /**
   * The maximum number of ended proposals that are retained per party. A proposal counts against
   * the party that ended it, for example by a veto.
   */
  static final int PROPOSALS_PER_PARTY_MAX = 16;

  /** The proposals, grouped by the party that ended them, in the order in which they ended. */
  private final Map<String, Deque<EndedProposal>> proposalsByParty = new TreeMap<>();

  void add(EndedProposal ended) {
    Deque<EndedProposal> partyProposals =
        proposalsByParty.computeIfAbsent(ended.end().by(), _ -> new ArrayDeque<>());
    partyProposals.add(ended);
    if (partyProposals.size() > PROPOSALS_PER_PARTY_MAX) {
      partyProposals.remove();
    }
  }

  /** Returns the retained proposals in the order in which they ended. */
  List<EndedProposal> listInEndingOrder() {
    return proposalsByParty.values().stream()
        .flatMap(Deque::stream)
        .sorted(Comparator.comparingLong(each -> each.end().index()))
        .toList();
  }
}
