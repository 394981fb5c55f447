package hotline.node.service.notice;

import hotline.alarms.TitleNames;
import hotline.api.view.ArrangementViews;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.node.details.ConflictTracker;
import hotline.node.details.ConflictTracker.NoticePair;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;

/**
 * Tells the planner and the take-off check which conflicts are arranged. To both, the other flight
 * remains an obstacle for every move. This class is thread-safe.
 */
public final class ArrangedFlights {

  private final ConflictTracker conflictTracker;
  private final Arrangements arrangements;
  private final ArrangementViewBuilder views;

  ArrangedFlights(
      ConflictTracker conflictTracker, Arrangements arrangements, ArrangementViewBuilder views) {
    this.conflictTracker = conflictTracker;
    this.arrangements = arrangements;
    this.views = views;
  }

  public boolean isArranged(NoticeRef own, NoticeRef other) {
    return conflictTracker
        .findPairState(new NoticePair(own.entity(), other.entity()))
        .filter(arrangements::isArranged)
        .isPresent();
  }

  /** Returns whether any conflict of one of this party's flights is arranged. */
  public boolean hasArrangement(EntityId own) {
    return conflictTracker.pairStatesOf(own).stream().anyMatch(arrangements::isArranged);
  }

  /**
   * Describes the arrangement of two flights, if it would still hold after a retiming.
   *
   * @param retimed the volumes that this party's flight would declare
   */
  public Optional<Sentence> describeIfItHolds(
      EntityId own, List<ExactVolume> retimed, NoticeRef other) {
    return conflictTracker
        .findPairState(new NoticePair(own, other.entity()))
        .flatMap(pair ->
            arrangements
                .arrangementOf(pair)
                .filter(each ->
                    each.state() == ArrangementState.AGREED
                        && arrangements.wouldHold(pair, each.proposal(), retimed))
                .map(each -> describe(pair.otherParty(), views.toView(pair, each))));
  }

  private static Sentence describe(String party, ArrangementViews.Arrangement arrangement) {
    ArrangementViews.ArrangementRegion region = arrangement.region();
    return Sentence.of(
        "take-off.caution.arranged",
        TitleNames.party(party),
        region.centre().text(),
        region.start(),
        region.end(),
        arrangement.method());
  }
}
