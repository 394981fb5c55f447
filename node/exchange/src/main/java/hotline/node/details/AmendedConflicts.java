package hotline.node.details;

import hotline.airspace.AgreedMinima;
import hotline.airspace.ClosestApproach;
import hotline.airspace.Minima;
import hotline.api.view.FlightViews.ConflictPeriod;
import hotline.line.arrangement.ConflictArea;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.Conflict;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.details.ConflictRequests.Request;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Compares the conflict of two amended flights with the one that a party was asked to resolve. It
 * uses only the volumes that conflict, which both nodes have. The comparison is always with the
 * versions of the request, so a series of small amendments cannot lead a conflict away from it. In
 * every doubt, the conflict is worse.
 */
record AmendedConflicts(ExchangeStore store, Terms terms) {
  /** Returns whether a conflict is at the place and time of a request's, and is not much closer. */
  boolean isNoWorse(Conflict now, Request asked) throws IOException {
    List<ExactVolume> own = declared(asked.own());
    List<ExactVolume> other = disclosed(asked.other());
    Conflict then =
        own.isEmpty()
            ? null
            : DetailLoop.findConflict(asked.own(), own, asked.other(), other, terms).orElse(null);
    if (then == null
        || !ConflictPeriod.areCoveredBy(meetingsOf(now), meetingsOf(then))
        || isCloser(now, then)) {
      return false;
    }
    Optional<ConflictArea> earlier = ConflictArea.of(own, other, terms.minima());
    return earlier.isPresent()
        && ConflictArea.of(declared(now.own()), disclosed(now.other()), terms.minima())
            .filter(each -> each.isInAirspaceOf(earlier.get()))
            .isPresent();
  }

  private static boolean isCloser(Conflict now, Conflict then) {
    return (then.marginsOnly() && !now.marginsOnly())
        || Minima.isMuchCloser(shareOfMinima(now), shareOfMinima(then));
  }

  /** Returns the closest approach as a share of the minima, which is 0 without two paths. */
  private static double shareOfMinima(Conflict conflict) {
    ClosestApproach closest = conflict.closest();
    AgreedMinima.Applied applied = conflict.minima();
    return closest == null || applied == null
        ? 0
        : applied.minima().share((double) closest.horizontalMm(), (double) closest.verticalFeet());
  }

  private static List<ConflictPeriod> meetingsOf(Conflict conflict) {
    return conflict.meetings().stream()
        .map(each ->
            new ConflictPeriod(Micros.toInstant(each.startUs()), Micros.toInstant(each.endUs())))
        .toList();
  }

  private List<ExactVolume> declared(NoticeRef own) throws IOException {
    return store.declared().find(own).map(List::<ExactVolume>copyOf).orElse(List.of());
  }

  private List<ExactVolume> disclosed(NoticeRef other) throws IOException {
    return List.copyOf(store.disclosedVolumes(other).values());
  }
}
