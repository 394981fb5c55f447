package hotline.flight;

import hotline.airspace.AgreedMinima;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.Extent;
import hotline.airspace.TimeInterval;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.status.Suspensions;
import hotline.line.terms.Granularity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows to be where, and when. Every check of one of this party's flights asks this
 * value what the flight meets, so checks can differ only in which findings they tolerate.
 *
 * <p>A flight that is early or late counts at its declared and at its real time, whether it is the
 * checked flight or part of the traffic. At the declared times, another party's flight is compared
 * with the declared volumes, as that party's node compares it. Everything else is compared with the
 * route.
 *
 * <p>The traffic also says what it may lack: a {@link Gap} for each flight whose volumes are not
 * all known, and a {@link BlindSpot} for anything that has no known place. A suspension is a blind
 * spot of the flights that enter it. A flight that meets nothing is clear only if its {@link
 * Unexamined} is empty too, and no check can select that away.
 *
 * <p>This value contains private routes, and must not decide anything that another party can
 * observe without an officer's action; see {@link #withoutOwnFlights}. It is immutable.
 */
public final class KnownTraffic {
  /** What a flight can meet. */
  public enum Kind {
    /** The known volumes of another party's flight. */
    OTHER_FLIGHT,
    OWN_FLIGHT,
    /** A flight of this party that it is meant to meet. */
    INTENDED,
    KEEP_OUT,
    /** The airspace that is held for a flight which is airborne outside its time. */
    HELD,
    /** The extents of a flight whose volumes are not all known there. */
    UNKNOWN;

    /** Returns whether the flight cannot go there, as opposed to may, or cannot be sure. */
    public boolean isObstacle() {
      return this != INTENDED && this != UNKNOWN;
    }
  }

  /**
   * A flight or a keep-out.
   *
   * @param id the id of the flight in hexadecimal, or that of the keep-out
   * @param notice null for a keep-out
   */
  public record Source(String party, String id, @Nullable NoticeRef notice) {
    public static Source of(String party, NoticeRef flight) {
      return new Source(party, flight.entity().hex(), flight);
    }

    /** Returns the flight. It must not be called for a keep-out. */
    public NoticeRef flight() {
      return Objects.requireNonNull(notice);
    }
  }

  /**
   * Something that a flight meets, and under which timings. A move creates a finding if no equal
   * one existed before, so a conflict at one time does not excuse a conflict at the other.
   */
  public record Finding(Kind kind, Source source, Timing ownTiming, Timing otherTiming) {
    public boolean isAsDeclared() {
      return ownTiming.isAsDeclared() && otherTiming.isAsDeclared();
    }

    /** Returns whether this is a conflict that the other party's node finds too. */
    public boolean isDeclaredConflict() {
      return kind == Kind.OTHER_FLIGHT && isAsDeclared();
    }
  }

  /** One period of a finding. */
  public record Contact(Finding finding, TimeInterval times) {}

  /** A part of the traffic. */
  public sealed interface Entry {
    Source source();
  }

  /** The known volumes of another party's flight. */
  public record OtherFlight(Source source, List<ExactVolume> volumes, Timing timing)
      implements Entry {}

  /** A flight of this party. */
  public record OwnFlight(Source source, FlownFlight flight) implements Entry {}

  /** A keep-out, which counts as blocks. */
  public record KeepOut(Source source, List<ExactVolume> volumes) implements Entry {}

  /**
   * The airspace of a flight that is airborne outside its time.
   *
   * @param surroundings the extents, widened by the minima
   */
  public record Held(Source source, Extents extents, Extents surroundings) implements Entry {}

  /**
   * A flight whose volumes may not all be known.
   *
   * @param isKnownWithin whether all of its volumes within some extents are known
   */
  public record Gap(Source source, Extents extents, Timing timing, Predicate<Extents> isKnownWithin)
      implements Entry {}

  private final String party;
  private final List<Entry> entries;
  private final List<Gap> gaps = new ArrayList<>();
  private final List<BlindSpot> blindSpots;
  private final List<BlindSpot> blindSpotsThatForbidMoves;
  private final @Nullable Suspensions suspensions;
  private final AgreedMinima minima;
  private final Granularity granularity;
  private final long nowUs;
  private final IdentityHashMap<Entry, LocatedVolumes> located = new IdentityHashMap<>();

  /**
   * Creates the traffic of a line without suspensions.
   *
   * @param party the party whose flights are checked
   * @param blindSpots the reasons why the entries may be incomplete
   * @param nowUs the time before which nothing counts
   */
  public KnownTraffic(
      String party,
      List<Entry> entries,
      List<BlindSpot> blindSpots,
      AgreedMinima minima,
      Granularity granularity,
      long nowUs) {
    this(party, entries, blindSpots, null, minima, granularity, nowUs);
  }

  /** Creates the traffic of a line that may have suspensions. */
  public KnownTraffic(
      String party,
      List<Entry> entries,
      List<BlindSpot> blindSpots,
      @Nullable Suspensions suspensions,
      AgreedMinima minima,
      Granularity granularity,
      long nowUs) {
    this.suspensions = suspensions;
    this.blindSpots = blindSpots.stream().distinct().toList();
    blindSpotsThatForbidMoves =
        this.blindSpots.stream().filter(it -> it.missing() == BlindSpot.Missing.KEEP_OUTS).toList();
    this.party = party;
    this.entries = List.copyOf(entries);
    this.minima = minima;
    this.granularity = granularity;
    this.nowUs = nowUs;
    for (Entry entry : entries) {
      switch (entry) {
        case OtherFlight it -> located.put(it, new LocatedVolumes(it.volumes, minima));
        case KeepOut it -> located.put(it, new LocatedVolumes(it.volumes, minima));
        case OwnFlight it -> located.put(it, it.flight.route);
        case Gap it -> gaps.add(it);
        case Held _ -> {}
      }
    }
  }

  /** Returns whether a flight is known to exist, but not all of its volumes need be known. */
  public boolean hasGapFor(NoticeRef flight) {
    return gaps.stream().anyMatch(each -> flight.equals(each.source.notice));
  }

  public List<BlindSpot> blindSpots() {
    return blindSpots;
  }

  /**
   * Returns the blind spots that rule out every move. One that hides only flights does not, because
   * a move ends a known conflict, and is compared with those flights as soon as they are known.
   */
  public List<BlindSpot> blindSpotsThatForbidMoves() {
    return blindSpotsThatForbidMoves;
  }

  /** Returns this traffic with further reasons why it may be incomplete. */
  public KnownTraffic withBlindSpots(List<BlindSpot> further) {
    List<BlindSpot> all = Stream.concat(blindSpots.stream(), further.stream()).toList();
    return further.isEmpty()
        ? this
        : new KnownTraffic(party, entries, all, suspensions, minima, granularity, nowUs);
  }

  /** Returns the time before which nothing counts. */
  public long nowUs() {
    return nowUs;
  }

  /** Returns this party's flights. */
  public Stream<FlownFlight> ownFlights() {
    return entries.stream()
        .flatMap(each -> each instanceof OwnFlight own ? Stream.of(own.flight) : Stream.empty());
  }

  /** Returns the part of this traffic that tells nothing about this party's routes and delays. */
  public KnownTraffic withoutOwnFlights() {
    return withOwnFlights(List.of());
  }

  /** Returns this traffic with other flights in place of the known ones of this party. */
  public KnownTraffic withOwnFlights(Collection<FlownFlight> flights) {
    List<Entry> next = new ArrayList<>(entries);
    next.removeIf(each -> each instanceof OwnFlight);
    flights.forEach(each -> next.add(new OwnFlight(Source.of(party, each.ref()), each)));
    return new KnownTraffic(party, next, blindSpots, suspensions, minima, granularity, nowUs);
  }

  /** Returns what cannot be examined along a flight. */
  public Unexamined unexaminedAlong(FlownFlight flight) {
    return new Comparison(flight).unexaminedAfter(0);
  }

  /** Returns everything that a flight has yet to meet. */
  public List<Finding> findingsOf(FlownFlight flight) {
    return compare(flight, 0, _ -> true).findingsAfter(0);
  }

  /**
   * Compares a flight with the traffic, for a range of take-off times at once.
   *
   * @param spreadUs the largest delay, earlier or later, about which the result will be asked
   * @param counts selects the findings of interest. No geometry is computed for the others
   */
  public Comparison compare(FlownFlight flight, long spreadUs, Predicate<Finding> counts) {
    var result = new Comparison(flight);
    for (Entry entry : entries) {
      candidatesOf(flight, entry).filter(counts).forEach(each -> result.add(entry, each, spreadUs));
    }
    return result;
  }

  /** Returns whether a flight could have a selected finding after some move. This is cheap. */
  public boolean mayMeet(FlownFlight flight, Predicate<Finding> counts) {
    return entries.stream().flatMap(each -> candidatesOf(flight, each)).anyMatch(counts);
  }

  /** Returns the findings that an entry can have, whatever its place. */
  private static Stream<Finding> candidatesOf(FlownFlight flight, Entry entry) {
    NoticeRef notice = entry.source().notice;
    if ((notice != null && notice.entity().equals(flight.id()))
        || (entry instanceof OwnFlight own && flight.fliesWith(own.flight))) {
      return Stream.empty();
    }
    Kind kind =
        switch (entry) {
          case OtherFlight _ -> Kind.OTHER_FLIGHT;
          case OwnFlight it -> flight.isMeantToMeet(it.flight) ? Kind.INTENDED : Kind.OWN_FLIGHT;
          case KeepOut _ -> Kind.KEEP_OUT;
          case Held _ -> Kind.HELD;
          case Gap _ -> Kind.UNKNOWN;
        };
    return flight.timing().withDeclared().stream()
        .flatMap(own ->
            timingOf(entry).withDeclared().stream()
                .map(other -> new Finding(kind, entry.source(), own, other)));
  }

  private static Timing timingOf(Entry entry) {
    return switch (entry) {
      case OtherFlight it -> it.timing;
      case OwnFlight it -> it.flight.timing();
      case Gap it -> it.timing;
      case KeepOut _, Held _ -> Timing.DECLARED;
    };
  }

  private List<DeclaredVolume> volumesOf(Entry entry) {
    LocatedVolumes volumes = located.get(entry);
    return volumes == null ? List.of() : volumes.get();
  }

  private boolean isOtherPartyFlight(Source source) {
    return source.notice != null && !source.party.equals(party);
  }

  /** What one flight meets at one level. This class is not thread-safe. */
  public final class Comparison {
    private final FlownFlight flight;
    private final Map<Finding, List<Overlap>> overlaps = new LinkedHashMap<>();
    private final Map<Finding, Gap> selectedGaps = new LinkedHashMap<>();
    private @Nullable List<Extent> surroundings;
    private @Nullable Long suspendedFromUs;

    private Comparison(FlownFlight flight) {
      this.flight = flight;
    }

    private void add(Entry entry, Finding finding, long spreadUs) {
      Timing relative =
          finding
              .ownTiming
              .relativeTo(finding.otherTiming)
              .relativeTo(new Timing(-spreadUs, spreadUs));
      boolean usesDeclared = finding.isAsDeclared() && isOtherPartyFlight(entry.source());
      List<Overlap> found = List.of();
      if (entry instanceof Gap gap) {
        selectedGaps.put(finding, gap);
      } else if (entry instanceof Held held) {
        FlightAirspace airspace = flight.airspace();
        found = overlapsWith(held, usesDeclared ? airspace.declared() : airspace.flown().volumes());
      } else if (mayBeNear(entry, spreadUs)) {
        LocatedVolumes ours = usesDeclared ? flight.declared : flight.route;
        found = Overlap.between(ours.get(), volumesOf(entry), relative);
      }
      if (!found.isEmpty()) {
        overlaps.put(finding, found);
      }
    }

    /** Rules out most keep-outs and own flights, which are collected wherever they are. */
    private boolean mayBeNear(Entry entry, long spreadUs) {
      return switch (entry) {
        case OwnFlight own -> flight.times().widenedBy(spreadUs).overlaps(own.flight.times());
        case KeepOut _ ->
            flight.reach().touches(Objects.requireNonNull(located.get(entry)).reach());
        case OtherFlight _, Held _, Gap _ -> true;
      };
    }

    private List<Overlap> overlapsWith(Held held, List<ExactVolume> volumes) {
      List<Overlap> found = new ArrayList<>();
      for (ExactVolume own : volumes) {
        for (Extent each : held.surroundings.list()) {
          var meanwhile = new Extent(each.cells(), each.heights(), own.occupiedTimes());
          if (new Extents(List.of(meanwhile)).intersects(own, minima.general().datumMarginFeet())) {
            found.add(new Overlap(own.occupiedTimes(), each.times(), null));
          }
        }
      }
      return found;
    }

    /** Returns everything that the flight has yet to meet if it is moved in time by the delay. */
    public List<Finding> findingsAfter(long delayUs) {
      Stream<Finding> unknown =
          selectedGaps.entrySet().stream()
              .filter(each -> isUnknown(each.getValue(), each.getKey(), delayUs))
              .map(Map.Entry::getKey);
      return Stream.concat(contactsAfter(delayUs).map(Contact::finding), unknown)
          .distinct()
          .toList();
    }

    /** Returns the periods of the findings, apart from those of the kind {@link Kind#UNKNOWN}. */
    public Stream<Contact> contactsAfter(long delayUs) {
      return overlaps.entrySet().stream()
          .flatMap(found -> {
            Finding finding = found.getKey();
            return found.getValue().stream()
                .flatMap(each ->
                    each.conflictAt(finding.ownTiming.plus(delayUs), finding.otherTiming).stream())
                .filter(times -> times.endUs() > nowUs)
                .map(times -> new Contact(finding, times));
          });
    }

    /** Returns the contacts of the unmoved flight with volumes, and so none with held airspace. */
    public List<RegionContact> encounters() {
      List<RegionContact> found = new ArrayList<>();
      overlaps.forEach((finding, all) -> {
        for (Overlap each : all) {
          RegionContact.Regions regions = each.regions();
          if (regions != null) {
            each.conflictAt(finding.ownTiming, finding.otherTiming)
                .filter(times -> times.endUs() > nowUs)
                .ifPresent(times -> found.add(new RegionContact(finding, times, regions)));
          }
        }
      });
      return found;
    }

    /** Returns what cannot be examined after a delay, whichever findings have been selected. */
    public Unexamined unexaminedAfter(long delayUs) {
      return new Unexamined(
          gaps.stream()
              .flatMap(gap -> candidatesOf(flight, gap).filter(it -> isUnknown(gap, it, delayUs)))
              .toList(),
          isSuspendedAfter(delayUs)
              ? Stream.concat(blindSpots.stream(), Stream.of(BlindSpot.SUSPENSION)).toList()
              : blindSpots);
    }

    /** Returns whether the flight enters a suspension that blocks its party, after a delay. */
    public boolean isSuspendedAfter(long delayUs) {
      if (suspendedFromUs == null) {
        suspendedFromUs =
            suspensions == null || suspensions.isEmpty()
                ? Long.MAX_VALUE
                : suspensions.blockedFromUs(party, flight.activity(granularity));
      }
      return suspendedFromUs < flight.times().endUs() + delayUs;
    }

    private boolean isUnknown(Gap gap, Finding finding, long delayUs) {
      Timing own = finding.ownTiming.plus(delayUs);
      Timing relative = own.relativeTo(finding.otherTiming);
      if (!relative
          .applyTo(GridBlocks.spanOf(flight.airspace().declared()))
          .meets(gap.extents.times())) {
        return false;
      }
      List<Extent> ahead =
          surroundings().stream()
              .filter(each -> own.applyTo(each.times()).endUs() > nowUs)
              .toList();
      if (ahead.isEmpty() || finding.otherTiming.applyTo(gap.extents.times()).endUs() < nowUs) {
        return false;
      }
      var around = new Extents(relative.applyTo(ahead));
      return gap.extents.overlaps(around, minima.general().datumMarginFeet())
          && !gap.isKnownWithin.test(around);
    }

    /** Returns the extents in which a conflict can lie, without the rounding of their times. */
    private List<Extent> surroundings() {
      if (surroundings == null) {
        List<ExactVolume> declared = flight.airspace().declared();
        TimeInterval span = GridBlocks.spanOf(declared);
        surroundings =
            Extents.enclosingWithMinima(declared, minima, granularity).list().stream()
                .map(it ->
                    new Extent(it.cells(), it.heights(), it.times().common(span).orElseThrow()))
                .toList();
      }
      return surroundings;
    }
  }

  /** Returns the separate periods in which two flights of this party meet, the earliest first. */
  static List<TimeInterval> meetingsOf(FlownFlight one, FlownFlight other) {
    if (!one.times().overlaps(other.times())) {
      return List.of();
    }
    List<TimeInterval> periods = new ArrayList<>();
    candidatesOf(one, new OwnFlight(Source.of("", other.ref()), other))
        .flatMap(it ->
            Overlap.between(
                    one.route.get(), other.route.get(), it.ownTiming.relativeTo(it.otherTiming))
                .stream()
                .flatMap(each -> each.conflictAt(it.ownTiming, it.otherTiming).stream()))
        .sorted(Comparator.comparingLong(TimeInterval::startUs))
        .forEachOrdered(each -> {
          boolean joins = !periods.isEmpty() && each.startUs() <= periods.getLast().endUs();
          periods.add(joins ? periods.removeLast().including(each.endUs() - 1) : each);
        });
    return periods;
  }
}
