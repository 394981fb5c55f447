package hotline.node.service.notice;

import hotline.airspace.Extent;
import hotline.line.LineState;
import hotline.line.base.EntityId;
import hotline.line.body.Activity;
import hotline.line.body.ChannelState;
import hotline.line.body.Kind;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.disclosure.Extents;
import hotline.line.move.SuspendedMoves;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.service.common.ViewContext;
import java.util.List;

/** Chooses the public extents with which a version of a flight is declared. */
public final class DeclaredExtents {
  private DeclaredExtents() {}

  /**
   * Returns extents that contain the volumes.
   *
   * <p>A change of levels or times can group a flight's volumes differently, and so give it other
   * cells although it has not changed its place. The rules refuse that during a suspension, so the
   * flight then retains the cells that it had.
   */
  public static List<Extent> of(
      ViewContext context, EntityId flight, DeclaredVolumes volumes, Terms terms) {
    List<Extent> usual = Extents.enclosing(volumes, terms.granularity()).list();
    long nowUs = Micros.fromInstant(context.clock().instant());
    return context
        .read(state ->
            state
                .notices()
                .findLive(flight)
                .filter(notice ->
                    isSuspended(state, nowUs) && state.suspendedMoves().isMovable(notice, nowUs))
                .map(notice -> state.suspendedMoves().allowedExtents(notice, terms)))
        .filter(allowed -> !SuspendedMoves.areWithin(usual, allowed))
        .flatMap(allowed -> new Extents(allowed).narrowedTo(volumes, terms.granularity()))
        .map(Extents::list)
        .orElse(usual);
  }

  private static boolean isSuspended(LineState state, long nowUs) {
    return state.agreement().parties().stream()
        .flatMap(party -> state.statuses().statusesInEffectNow(party, nowUs).stream())
        .anyMatch(status -> status.state() == ChannelState.SUSPENDED);
  }

  /** Returns whether a suspension would refuse a flight, or its amendment, with these volumes. */
  public static boolean isRefusedBySuspension(
      ViewContext context, Notice flight, DeclaredVolumes volumes, Terms terms) {
    if (terms.isAllowedWhileSuspended(Kind.NOTICE)) {
      return false;
    }
    long nowUs = Micros.fromInstant(context.clock().instant());
    List<Extent> extents = of(context, flight.entity(), volumes, terms);
    Activity activity = new Activity(flight.category(), extents);
    return context.read(state ->
        state.agreement().mode().filter(flight.mode()::equals).isPresent()
            && state
                .statuses()
                .blockedSinceIndex(flight.party(), nowUs, activity, terms)
                .isPresent()
            && state
                .notices()
                .findLive(flight.entity())
                .filter(current -> state.suspendedMoves().acceptsMovesOf(current, nowUs))
                .filter(current ->
                    SuspendedMoves.areWithin(
                        extents, state.suspendedMoves().allowedExtents(current, terms)))
                .isEmpty());
  }
}
