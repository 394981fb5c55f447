package hotline.flight;

import hotline.airspace.AgreedMinima;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.line.commitment.ExactVolume;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * One of this party's flights at the time at which it is really flown, prepared for comparison with
 * the party's other flights. Two flights <em>meet</em> if their routes conflict under the agreed
 * minima. This class is immutable and thread-safe.
 */
public final class FlownFlight {
  /**
   * What exempts a flight from meeting another.
   *
   * @param callSigns the normalised call signs of its aircraft. Flights that share one are flown by
   *     the same aircraft, or by members of one formation
   * @param intended the flights that it is meant to meet
   */
  public record Company(Set<String> callSigns, Set<EntityId> intended) {
    public static final Company NONE = new Company(Set.of(), Set.of());

    public Company {
      callSigns = Set.copyOf(callSigns);
      intended = Set.copyOf(intended);
    }
  }

  /** A conflict with another flight of this party, and the next period in which it is possible. */
  public record Meeting(EntityId other, TimeInterval times) {}

  private final EntityId id;
  private final Company company;
  private final AgreedMinima minima;
  private final List<DeclaredVolume> volumes;
  private final TimeInterval times;

  /** Creates a flight from at least one volume. */
  public FlownFlight(EntityId id, List<ExactVolume> route, Company company, AgreedMinima minima) {
    this.id = id;
    this.company = company;
    this.minima = minima;
    volumes = route.stream().map(each -> each.under(minima)).toList();
    times = GridBlocks.spanOf(route);
  }

  public EntityId id() {
    return id;
  }

  public TimeInterval times() {
    return times;
  }

  /** Returns this flight on another route, such as its own after a shift or a move. */
  public FlownFlight along(List<ExactVolume> route) {
    return new FlownFlight(id, route, company, minima);
  }

  /**
   * Returns the meetings with other flights that have not ended, the earliest first. Members of its
   * formation and intended meetings are left out, and so is this flight if it is among the others.
   */
  public List<Meeting> meetingsWith(Collection<FlownFlight> others, long nowUs) {
    List<Meeting> meetings = new ArrayList<>();
    for (FlownFlight other : others) {
      if (!isMeantToMeet(other)) {
        conflictsWith(other).stream()
            .filter(each -> each.endUs() > nowUs)
            .findFirst()
            .ifPresent(next -> meetings.add(new Meeting(other.id, next)));
      }
    }
    meetings.sort(Comparator.comparingLong(each -> each.times.startUs()));
    return meetings;
  }

  boolean isMeantToMeet(FlownFlight other) {
    return company.intended.contains(other.id);
  }

  /** Returns the separate periods of conflict with another flight, unless they fly together. */
  List<TimeInterval> conflictsWith(FlownFlight other) {
    if (!times.overlaps(other.times)
        || id.equals(other.id)
        || !Collections.disjoint(company.callSigns, other.company.callSigns)) {
      return List.of();
    }
    List<TimeInterval> found = new ArrayList<>();
    for (DeclaredVolume own : volumes) {
      for (DeclaredVolume each : other.volumes) {
        if (own.conflictsWith(each)) {
          own.times().common(each.times()).ifPresent(found::add);
        }
      }
    }
    found.sort(Comparator.comparingLong(TimeInterval::startUs));
    List<TimeInterval> periods = new ArrayList<>();
    for (TimeInterval each : found) {
      if (!periods.isEmpty() && each.startUs() <= periods.getLast().endUs()) {
        TimeInterval last = periods.removeLast();
        periods.add(new TimeInterval(last.startUs(), Math.max(last.endUs(), each.endUs())));
      } else {
        periods.add(each);
      }
    }
    return periods;
  }
}
