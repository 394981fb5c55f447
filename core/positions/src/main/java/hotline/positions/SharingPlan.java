package hotline.positions;

import hotline.airspace.Extent;
import hotline.line.LineState;
import hotline.line.base.EntityId;
import hotline.line.body.ChannelState;
import hotline.line.body.NoticeState;
import hotline.line.body.Scope;
import hotline.line.notice.Notice;
import hotline.line.status.ChannelStatus;
import hotline.line.terms.PositionSharing;
import hotline.line.terms.Terms;
import hotline.record.statement.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one party owes another under their agreement at one instant. It follows from the record
 * alone, so the sender and the receiver derive the same plan.
 *
 * @param flights the sender's active flights whose positions may be sent
 * @param airspace the present airspace of the receiver's flights
 * @param paused whether a suspension excludes a flight that could otherwise be sent
 */
public record SharingPlan(
    PositionSharing agreement,
    List<EntityId> flights,
    List<Airspace> airspace,
    long datumMarginFt,
    boolean paused) {
  /** How long before and after its recorded time an extent attracts positions. */
  private static final long TIME_MARGIN_US = 120_000_000;

  /** One recorded extent of one of the receiver's flights. */
  public record Airspace(EntityId flight, Extent extent) {}

  public SharingPlan {
    flights = List.copyOf(flights);
    airspace = List.copyOf(airspace);
  }

  /** Returns the plan for one direction, or empty if the terms in force do not provide for it. */
  public static Optional<SharingPlan> of(
      LineState state, String from, String to, Mode mode, long nowUs) {
    Terms terms = state.terms().orElse(null);
    PositionSharing agreement =
        terms == null ? null : PositionSharing.between(terms, from, to).orElse(null);
    if (terms == null || agreement == null) {
      return Optional.empty();
    }
    List<Scope> suspended =
        agreement.whileSuspended() ? List.of() : suspendedScopes(state, agreement, nowUs);
    List<EntityId> flights = new ArrayList<>();
    List<Airspace> airspace = new ArrayList<>();
    boolean paused = false;
    for (Notice notice : state.notices().liveNotices()) {
      if (notice.mode() != mode) {
        continue;
      }
      if (notice.party().equals(to)) {
        addPresentAirspace(notice.entity(), notice.extents(), nowUs, airspace);
      } else if (notice.party().equals(from)
          && notice.state() != NoticeState.ACCEPTED
          && agreement.categories().contains(notice.category())) {
        if (suspended.stream().anyMatch(scope -> touches(scope, notice, terms))) {
          paused = true;
        } else {
          flights.add(notice.entity());
        }
      }
    }
    return Optional.of(
        new SharingPlan(agreement, flights, airspace, terms.separation().datumMarginFt(), paused));
  }

  static void addPresentAirspace(
      EntityId flight, List<Extent> extents, long nowUs, List<Airspace> into) {
    for (Extent extent : extents) {
      if (nowUs >= extent.times().startUs() - TIME_MARGIN_US
          && nowUs < extent.times().endUs() + TIME_MARGIN_US) {
        into.add(new Airspace(flight, extent));
      }
    }
  }

  private static List<Scope> suspendedScopes(
      LineState state, PositionSharing agreement, long nowUs) {
    return Stream.of(agreement.from(), agreement.to())
        .flatMap(party -> state.statuses().statusesInEffectNow(party, nowUs).stream())
        .filter(status -> status.state() == ChannelState.SUSPENDED)
        .map(ChannelStatus::scope)
        .toList();
  }

  /** Returns whether any part of a flight lies in a scope. An unknown zone covers everything. */
  private static boolean touches(Scope scope, Notice notice, Terms terms) {
    return scope.category().map(notice.category()::equals).orElse(true)
        && scope
            .zone()
            .flatMap(terms::zone)
            .map(zone ->
                notice.extents().stream().anyMatch(each -> zone.cells().meets(each.cells())))
            .orElse(true);
  }

  /**
   * Returns whether a batch is due at each interval. It may be empty, and then shows the receiver
   * that no position has been lost on the way.
   */
  public boolean expectsBatches() {
    return !flights.isEmpty() && (agreement.near().isEmpty() || !airspace.isEmpty());
  }
}
