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

  private final NoticeRef ref;
  private final FlightAirspace airspace;
  private final Timing timing;
  private final Company company;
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
    return new FlownFlight(ref, category, next, nextTiming, company, minima);
  }

  /** Returns this flight as it would be if it were also meant to meet some others. */
  public FlownFlight meantToMeet(Set<EntityId> others) {
    Set<EntityId> intended = new HashSet<>(company.intended);
    intended.addAll(others);
    return new FlownFlight(
        ref, category, airspace, timing, new Company(company.callSigns, intended), minima);
  }

  /** Returns this flight as another party can know it. The delay of a broad flight is secret. */
  public FlownFlight withoutRoute() {
    return airspace.isBroad() ? with(airspace.withoutRoute(), Timing.DECLARED) : this;
  }

  /** Returns whether the two flights may meet, or are the same flight. */
  public boolean isExemptFrom(FlownFlight other) {
    return fliesWith(other) || isMeantToMeet(other);
  }

  boolean fliesWith(FlownFlight other) {
    return id().equals(other.id())
        || !Collections.disjoint(company.callSigns, other.company.callSigns);
  }

  boolean isMeantToMeet(FlownFlight other) {
    return company.intended.contains(other.id()) || other.company.intended.contains(id());
  }
}
