package hotline.line.status;

import hotline.airspace.Cells;
import hotline.line.body.Activity;
import hotline.line.body.ChannelState;
import hotline.line.body.Scope;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The present and announced suspensions of a line, for finding those that a flight enters.
 *
 * <p>The rules refuse only a flight that lies wholly within a suspension, and do not use this
 * class. Like the rules, it compares a flight's public extents with the cells of a zone, so every
 * node gets the same result. It is immutable.
 */
public final class Suspensions {
  /**
   * A suspension that a flight enters.
   *
   * @param fromUs when it begins, or {@link Long#MIN_VALUE} if it is in effect
   */
  public record Entered(ChannelStatus status, long fromUs) {}

  /** The statuses of a party that are in effect from some time, oldest first. */
  private record Period(String party, long fromUs, List<ChannelStatus> statuses) {}

  private final List<Period> periods;
  private final Terms terms;

  private Suspensions(List<Period> periods, Terms terms) {
    this.periods = List.copyOf(periods);
    this.terms = terms;
  }

  /** Returns the suspensions of a line that has none. */
  public static Suspensions none(Terms terms) {
    return new Suspensions(List.of(), terms);
  }

  /** Returns the suspensions that are in effect at the given time, or are announced for later. */
  public static Suspensions at(long nowUs, Statuses statuses, Terms terms) {
    List<Period> periods = new ArrayList<>();
    for (String party : terms.partyNames()) {
      periods.add(new Period(party, Long.MIN_VALUE, statuses.statusesInEffectNow(party, nowUs)));
      statuses.statusesDeclaredBy(party).stream()
          .mapToLong(ChannelStatus::effectiveUs)
          .filter(us -> us > nowUs)
          .sorted()
          .forEach(
              us -> periods.add(new Period(party, us, statuses.statusesInEffectAt(party, us))));
    }
    periods.removeIf(each -> each.statuses.stream().noneMatch(Suspensions::isSuspension));
    return new Suspensions(periods, terms);
  }

  public boolean isEmpty() {
    return periods.isEmpty();
  }

  /** Returns each party's earliest suspension that covers a part of a flight's place. */
  public List<Entered> enteredBy(Activity flight) {
    return terms.partyNames().stream()
        .flatMap(party ->
            periods.stream()
                .filter(each -> each.party.equals(party))
                .flatMap(each ->
                    findEntered(flight, each.statuses, terms)
                        .map(status -> new Entered(status, each.fromUs))
                        .stream())
                .limit(1))
        .toList();
  }

  /**
   * Returns the time from which a party's planning is blocked somewhere along its flight, or {@link
   * Long#MAX_VALUE} if it never is. As in the rules, that takes the party's own suspension, or one
   * by every other party.
   */
  public long blockedFromUs(String party, Activity flight) {
    long ownUs = Long.MAX_VALUE;
    long othersUs = Long.MIN_VALUE;
    int others = 0;
    for (Entered each : enteredBy(flight)) {
      if (each.status.party().equals(party)) {
        ownUs = each.fromUs;
      } else {
        othersUs = Math.max(othersUs, each.fromUs);
        others++;
      }
    }
    return others == terms.partyNames().size() - 1 ? Math.min(ownUs, othersUs) : ownUs;
  }

  /**
   * Returns the latest of one party's suspensions that applies to a flight or to a part of it.
   *
   * @param inEffect the party's statuses that are in effect, oldest first
   */
  public static Optional<ChannelStatus> findEntered(
      Activity flight, List<ChannelStatus> inEffect, Terms terms) {
    List<Cells> reopened = new ArrayList<>();
    for (ChannelStatus status : inEffect.reversed()) {
      if (Scopes.containsFlights(status.scope(), List.of(flight), terms)) {
        return Optional.of(status).filter(Suspensions::isSuspension);
      }
      Cells place = placeOf(status.scope(), flight, terms).orElse(null);
      if (place == null) {
        continue;
      }
      if (!isSuspension(status)) {
        reopened.add(place);
      } else if (flight.extents().stream()
          .flatMap(extent -> commonCells(extent.cells(), place))
          .anyMatch(cell -> reopened.stream().noneMatch(open -> open.contains(cell)))) {
        return Optional.of(status);
      }
    }
    return Optional.empty();
  }

  /** Returns the cells of a scope's zone, unless the scope is for another category. */
  private static Optional<Cells> placeOf(Scope scope, Activity flight, Terms terms) {
    return scope.category().filter(each -> !each.equals(flight.category())).isPresent()
        ? Optional.empty()
        : scope.zone().flatMap(terms::zone).map(Zone::cells);
  }

  /** Two cells are either disjoint or nested, so the intersection consists of the inner ones. */
  private static Stream<Cells> commonCells(Cells one, Cells other) {
    return Stream.concat(
        cellsOf(one).filter(other::contains), cellsOf(other).filter(one::contains));
  }

  private static Stream<Cells> cellsOf(Cells cells) {
    return Arrays.stream(cells.ids()).mapToObj(Cells::of);
  }

  private static boolean isSuspension(ChannelStatus status) {
    return status.state() == ChannelState.SUSPENDED;
  }
}
