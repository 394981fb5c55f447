package hotline.alarms;

import hotline.api.view.ArrangementViews.Arrangement;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.api.view.FlightViews.Conflict;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The reasons for which a conflict can sound, as in the table of {@code docs/reference/alerts.md}.
 * An item's key lists those that apply, and {@link ConflictMemory} lets each sound once for a pair.
 */
final class ConflictNews {
  /** A flight is about to take off. The number of the meeting follows. */
  static final String TAKE_OFF = "take-off-";

  /** A meeting is about to begin. Its number follows. */
  static final String START = "start-";

  /** This party has to move. */
  private static final String TURN = "turn";

  /** The other party has answered that it cannot move. */
  private static final String UNABLE = "unable";

  private static final String SEPARATOR = "~";

  private ConflictNews() {}

  /**
   * Returns the key of a conflict's item. It includes the start, so that a stored acknowledgement
   * does not cover an amendment that was made while the node was down.
   */
  static String keyOf(Conflict conflict, List<String> steps) {
    List<String> parts = new ArrayList<>();
    parts.add("conflict:" + conflict.reference() + "-" + conflict.overlapStart());
    parts.addAll(steps);
    if (!conflict.arranged()) {
      boolean isOtherUnable = conflict.unresolvable() || conflict.offersMoveToThisParty();
      if (isOtherUnable || !conflict.toMove().equals(conflict.otherParty())) {
        parts.add(TURN);
      }
      if (isOtherUnable) {
        parts.add(UNABLE);
      }
    }
    parts.addAll(ofArrangement(conflict));
    return String.join(SEPARATOR, parts);
  }

  /** Returns the reasons that a key lists. */
  static List<String> in(String key) {
    List<String> parts = List.of(key.split(SEPARATOR, -1));
    return parts.subList(1, parts.size());
  }

  /** Returns whether a key lists no new reason. The start of a meeting implies its take-off. */
  static boolean areAllTold(String key, Set<String> told) {
    return in(key).stream()
        .allMatch(each -> told.contains(each) || told.contains(each.replace(TAKE_OFF, START)));
  }

  /**
   * Returns whether a reason stays known while it does not apply. Amendments pass the turn back and
   * forth, repeat its answers, and put off a start. A second take-off, or a second end of an
   * arrangement, is news.
   *
   * @param isPutOff whether the conflict now begins much later than the officer has seen
   */
  static boolean lasts(String reason, boolean isPutOff) {
    return reason.equals(TURN) || reason.equals(UNABLE) || (reason.startsWith(START) && !isPutOff);
  }

  /** Returns whether an officer who accepts a conflict with a change expects this reason. */
  static boolean followsFromOwnChange(String reason) {
    return reason.equals(TURN) || reason.startsWith(START) || reason.startsWith(TAKE_OFF);
  }

  /**
   * Returns what the officer has to learn about an arrangement: that one is proposed, that ours was
   * declined, or that it no longer holds. A breach is a danger of the aircraft, and has an item of
   * its own.
   */
  static List<String> ofArrangement(Conflict conflict) {
    List<String> news = new ArrayList<>();
    Arrangement proposal = conflict.proposal();
    if (proposal != null
        && (conflict.awaitsOurAgreement()
            || (proposal.state() == ArrangementState.DECLINED
                && !proposal.proposedBy().equals(conflict.otherParty())
                && !conflict.arranged()))) {
      news.add("proposal-" + proposal.id());
    }
    Arrangement agreed = conflict.arrangement();
    if (agreed != null
        && !conflict.arranged()
        && (agreed.endedBy() == null || conflict.otherParty().equals(agreed.endedBy()))) {
      news.add("broken-" + agreed.id());
    }
    return news;
  }
}
