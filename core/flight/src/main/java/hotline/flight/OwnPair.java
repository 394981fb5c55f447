package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.airspace.typed.TypedDistance;
import hotline.line.commitment.ExactVolume;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Two flights of this party, and the rule for changing them. A pair that is clear must stay clear.
 * A pair that already conflicts may go on meeting in climbs and descents, which the party's
 * controller separates, but its level legs, stays and runway times must come no closer.
 *
 * <p>The planner's tables apply the same rule to changes of level and time.
 */
public record OwnPair(FlownFlight first, FlownFlight second) {
  private static final long RUNWAY_US = 2 * 60_000_000L;
  private static final long RUNWAY_RADIUS_MM = TypedDistance.NAUTICAL_MILE_MM;

  /** Where and when the two flights begin to meet. */
  public record Meeting(Position place, long startUs) {}

  private record Contact(Volume first, Volume second, TimeInterval times) {
    List<Footprint> footprints() {
      return List.of(first.footprint(), second.footprint());
    }
  }

  /**
   * Returns the level legs, stays and runway times of a sortie, or all volumes of another flight.
   */
  static List<ExactVolume> essentialVolumesOf(FlownRoute route) {
    Sortie sortie = route.sortie();
    if (sortie == null) {
      return route.volumes();
    }
    List<ExactVolume> volumes = new ArrayList<>(new LevelChanges(sortie).levelParts());
    for (int i = 0; i < sortie.changes().size(); i++) {
      Sortie.Leg from = sortie.legs().get(i);
      Sortie.Leg to = sortie.legs().get(i + 1);
      if (from.isOnGround()) {
        volumes.add(runwayAt(from.place(), sortie.changes().get(i).from(), from.endUs()));
      }
      if (to.isOnGround()) {
        volumes.add(runwayAt(to.place(), sortie.changes().get(i).to(), to.startUs() - RUNWAY_US));
      }
    }
    return volumes.isEmpty() ? route.volumes() : volumes;
  }

  private static ExactVolume runwayAt(Position place, Heights ground, long startUs) {
    return new ExactVolume(
        new Volume(
            new Circle(place, RUNWAY_RADIUS_MM),
            ground.toBand(),
            new TimeInterval(startUs, startUs + RUNWAY_US)),
        null);
  }

  /** Returns whether the rule allows this pair to take the place of an earlier one. */
  public boolean mayReplace(OwnPair earlier, long nowUs) {
    if (!meets(nowUs)) {
      return true;
    }
    if (!earlier.meets(nowUs)) {
      return false;
    }
    long shiftUs = startOf(first) - startOf(earlier.first);
    List<Contact> before =
        shiftUs == startOf(second) - startOf(earlier.second)
            ? earlier.essentialContacts(0)
            : List.of();
    return essentialContacts(nowUs).stream()
        .allMatch(now ->
            before.stream()
                .anyMatch(then ->
                    isShifted(then.first, now.first, shiftUs)
                        && isShifted(then.second, now.second, shiftUs)));
  }

  private static long startOf(FlownFlight flight) {
    return flight.airspace().flown().startUs();
  }

  private static boolean isShifted(Volume before, Volume after, long shiftUs) {
    return before.footprint().equals(after.footprint())
        && before.heights().equals(after.heights())
        && Timing.exactly(shiftUs).applyTo(before.times()).equals(after.times());
  }

  /** Returns whether the flights have yet to meet, at their declared or their real times. */
  public boolean meets(long nowUs) {
    return KnownTraffic.meetingsOf(first, second).stream().anyMatch(each -> each.endUs() > nowUs);
  }

  /** Returns whether no level leg, stay or runway time of one flight meets one of the other. */
  boolean keepsEssentialsApart(long nowUs) {
    return essentialContacts(nowUs).isEmpty();
  }

  /** Returns the start of each period in which the flights meet where an earlier pair did not. */
  public List<Meeting> meetingsBeyond(OwnPair earlier, long nowUs) {
    if (!meets(nowUs)) {
      return List.of();
    }
    Set<List<Footprint>> known =
        earlier.contacts(earlier.first.route, earlier.second.route, nowUs).stream()
            .map(Contact::footprints)
            .collect(Collectors.toSet());
    List<Meeting> meetings = new ArrayList<>();
    long endUs = Long.MIN_VALUE;
    for (Contact each : contacts(first.route, second.route, nowUs)) {
      if (!known.contains(each.footprints())) {
        if (each.times.startUs() > endUs) {
          meetings.add(new Meeting(placeOf(each), each.times.startUs()));
        }
        endUs = Math.max(endUs, each.times.endUs());
      }
    }
    return meetings;
  }

  /** Prefers a piece of a leg, which is more precise than the circle of a stay or a turn. */
  private static Position placeOf(Contact contact) {
    return switch (contact.first.footprint()) {
      case Outline piece -> piece.vertices().getFirst();
      case Circle circle ->
          contact.second.footprint() instanceof Outline piece
              ? piece.vertices().getFirst()
              : circle.centre();
    };
  }

  private List<Contact> essentialContacts(long nowUs) {
    return contacts(first.essential(), second.essential(), nowUs);
  }

  private List<Contact> contacts(LocatedVolumes ofFirst, LocatedVolumes ofSecond, long nowUs) {
    List<Contact> found = new ArrayList<>();
    for (Timing one : first.timing().withDeclared()) {
      for (Timing other : second.timing().withDeclared()) {
        for (DeclaredVolume a : ofFirst.get()) {
          for (DeclaredVolume b : ofSecond.get()) {
            Overlap.between(List.of(a), List.of(b), one.relativeTo(other)).stream()
                .flatMap(each -> each.conflictAt(one, other).stream())
                .filter(times -> times.endUs() > nowUs)
                .forEach(times -> found.add(new Contact(a.volume(), b.volume(), times)));
          }
        }
      }
    }
    found.sort(Comparator.comparingLong(each -> each.times.startUs()));
    return found;
  }
}
