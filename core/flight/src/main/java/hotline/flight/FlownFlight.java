package hotline.flight;

import hotline.airspace.AgreedMinima;
import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Activity;
import hotline.line.disclosure.Extents;
import hotline.line.terms.Granularity;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * One of this party's flights with the time at which it is really flown, prepared for comparison
 * with {@link KnownTraffic}. This class is immutable and thread-safe.
 */
public final class FlownFlight {
  /**
   * What exempts a flight from meeting another.
   *
   * @param callSigns the normalised call signs of its leader
   * @param members the normalised call signs of the other aircraft of its formation
   * @param intended the flights that it is meant to meet
   */
  public record Company(Set<String> callSigns, Set<String> members, Set<EntityId> intended) {
    public static final Company NONE = new Company(Set.of(), Set.of(), Set.of());

    public Company {
      callSigns = Set.copyOf(callSigns);
      members = Set.copyOf(members);
      intended = Set.copyOf(intended);
    }

    /** Returns whether the other flight is that of a member of this flight's formation. */
    private boolean leads(Company other) {
      return !Collections.disjoint(members, other.callSigns)
          && Collections.disjoint(callSigns, other.callSigns);
    }

    private boolean sharesCallSignWith(Company other) {
      return !Collections.disjoint(callSigns, other.callSigns)
          || !Collections.disjoint(members, other.members);
    }
  }

  private final NoticeRef ref;
  private final FlightAirspace airspace;
  private final Timing timing;
  private final Company company;

  /** The ends before any trial move, because a move does not change which aircraft flies. */
  private final FlightEnds ends;

  private final String category;
  private final AgreedMinima minima;
  private final TimeInterval times;
  final LocatedVolumes route;
  final LocatedVolumes declared;

  /** Creates a flight whose airspace has at least one volume, and which has no category. */
  public FlownFlight(
      NoticeRef ref, FlightAirspace airspace, Timing timing, Company company, AgreedMinima minima) {
    this(ref, "", airspace, timing, company, minima);
  }

  /** Creates a flight of a category that the terms name. */
  public FlownFlight(
      NoticeRef ref,
      String category,
      FlightAirspace airspace,
      Timing timing,
      Company company,
      AgreedMinima minima) {
    this(ref, category, airspace, timing, company, FlightEnds.asFlown(airspace), minima);
  }

  private FlownFlight(
      NoticeRef ref,
      String category,
      FlightAirspace airspace,
      Timing timing,
      Company company,
      FlightEnds ends,
      AgreedMinima minima) {
    this.ends = ends;
    this.category = category;
    this.ref = ref;
    this.airspace = airspace;
    this.timing = timing;
    this.company = company;
    this.minima = minima;
    route = new LocatedVolumes(airspace.flown().volumes(), minima);
    declared = airspace.isBroad() ? new LocatedVolumes(airspace.declared(), minima) : route;
    // A path includes its last instant.
    TimeInterval span = GridBlocks.spanOf(airspace.flown().volumes());
    times =
        new Timing(Math.min(0, timing.earliestUs()), Math.max(0, timing.latestUs()) + 1)
            .applyTo(span);
  }

  /** Returns the volumes that {@link OwnPair} keeps apart. */
  LocatedVolumes essential() {
    return new LocatedVolumes(OwnPair.essentialVolumesOf(airspace.flown()), minima);
  }

  GroundReach reach() {
    return route.reach();
  }

  public NoticeRef ref() {
    return ref;
  }

  public EntityId id() {
    return ref.entity();
  }

  public FlightAirspace airspace() {
    return airspace;
  }

  /** Returns the category and the extents that the record would show. */
  public Activity activity(Granularity granularity) {
    return new Activity(category, Extents.enclosing(airspace.declared(), granularity).list());
  }

  public Timing timing() {
    return timing;
  }

  /** Returns the delay at which the planner compares this flight with the party's others. */
  public long delayUs() {
    return timing.earliestUs();
  }

  /** Returns the period that contains the route at its declared and at its real time. */
  public TimeInterval times() {
    return times;
  }

  /** Returns this flight with other volumes, such as its own after a move. */
  public FlownFlight with(FlightAirspace next) {
    return with(next, timing);
  }

  public FlownFlight with(FlightAirspace next, Timing nextTiming) {
    return new FlownFlight(ref, category, next, nextTiming, company, ends, minima);
  }

  /** Returns this flight as it would be if it were also meant to meet some others. */
  public FlownFlight meantToMeet(Set<EntityId> others) {
    Set<EntityId> intended = new HashSet<>(company.intended);
    intended.addAll(others);
    return new FlownFlight(
        ref,
        category,
        airspace,
        timing,
        new Company(company.callSigns, company.members, intended),
        ends,
        minima);
  }

  /** Returns this flight as another party can know it. The delay of a broad flight is secret. */
  public FlownFlight withoutRoute() {
    return airspace.isBroad()
        ? new FlownFlight(ref, category, airspace.withoutRoute(), Timing.DECLARED, company, minima)
        : this;
  }

  /** Returns whether the two flights may meet, or are the same flight. */
  public boolean isExemptFrom(FlownFlight other) {
    return fliesWith(other) || isMeantToMeet(other);
  }

  /**
   * Returns whether the flights are the same, belong to one formation, or are flown in succession
   * by one aircraft. A shared call sign alone is not enough, because two aircraft can have it.
   */
  boolean fliesWith(FlownFlight other) {
    return id().equals(other.id())
        || company.leads(other.company)
        || other.company.leads(company)
        || (company.sharesCallSignWith(other.company) && ends.adjoins(other.ends));
  }

  public boolean isMeantToMeet(FlownFlight other) {
    return company.intended.contains(other.id()) || other.company.intended.contains(id());
  }
}
