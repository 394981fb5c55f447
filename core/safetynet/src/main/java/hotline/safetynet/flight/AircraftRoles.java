package hotline.safetynet.flight;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The roles that our live flights and the standing list define. Instances are immutable. */
final class AircraftRoles {
  static final AircraftRoles NONE = new AircraftRoles(List.of(), List.of());

  private final List<OwnNotice> flights;
  private final List<String> standing;
  private final Map<String, OwnNotice> flightsById = new HashMap<>();
  private final Set<AircraftRole> all = new LinkedHashSet<>();

  private AircraftRoles(List<OwnNotice> flights, List<String> standing) {
    this.flights = flights;
    this.standing = standing;
    for (OwnNotice flight : flights) {
      flightsById.put(flight.id(), flight);
      AircraftRole.allOf(flight).forEach(all::add);
    }
    standing.forEach(name -> all.add(AircraftRole.ofName(null, name)));
  }

  /** Returns the roles of these flights and this list, which are usually the same as before. */
  AircraftRoles updated(List<OwnNotice> nextFlights, List<String> nextStanding) {
    return flights.equals(nextFlights) && standing.equals(nextStanding)
        ? this
        : new AircraftRoles(nextFlights, nextStanding);
  }

  Set<AircraftRole> all() {
    return all;
  }

  /** Returns the flight of a role, or null if it has none or that is no longer live. */
  @Nullable OwnNotice flightOf(AircraftRole role) {
    return flightsById.get(role.flight());
  }

  /** Returns {@link OwnNotice#arrivalToleranceUs} of an aircraft's flight, or 0 without one. */
  long arrivalToleranceUs(Strip strip) {
    OwnNotice flight = flightsById.get(strip.flight());
    return flight == null ? 0 : flight.arrivalToleranceUs();
  }

  /** Returns the declared stop at which an aircraft has landed, or was last seen. */
  Optional<GroundStop> stopOf(Strip strip, long clockOffsetUs) {
    return Optional.ofNullable(flightsById.get(strip.flight()))
        .flatMap(flight -> flight.stopOf(strip, clockOffsetUs));
  }

  /**
   * Updates the roles of a strip. An aircraft that is out of contact keeps only the flights that it
   * has flown, so that a later flight never waits for an earlier sortie with its call sign.
   */
  void retainRolesOf(OpenStrip strip) {
    boolean isGone =
        strip.seen() != null && !strip.isInContact() && strip.state() != Strip.State.AIRBORNE;
    for (AircraftRole role : List.copyOf(strip.roles)) {
      OwnNotice flight = flightOf(role);
      boolean hasFlown = strip.hasFlown(role.flight());
      boolean stays =
          all.contains(role) ? flight == null || hasFlown || !isGone : flight == null && hasFlown;
      if (!stays) {
        strip.roles.remove(role);
        // New identifiers may find an aircraft that has been lost under the old ones.
        if (strip.state() == Strip.State.NOT_SEEN
            && hasFlown
            && flight != null
            && role.name() == null) {
          strip.roles.add(AircraftRole.ofLeader(flight));
        }
      }
    }
  }

  /** Tells a strip which of its roles names it, and which of its flights are under way. */
  void assign(OpenStrip strip, long utcUs) {
    AircraftRole main = null;
    OwnNotice mainFlight = null;
    for (AircraftRole role : strip.roles) {
      OwnNotice flight = flightOf(role);
      if (all.contains(role)
          && (mainFlight == null
              || (flight != null
                  && OwnNotice.byRelevance(utcUs).compare(flight, mainFlight) < 0))) {
        main = role;
        mainFlight = flight;
      }
    }
    if (main == null) {
      strip.unassign();
      return;
    }
    boolean hasActive = mainFlight != null && mainFlight.isFlying();
    strip.assign(
        main,
        mainFlight,
        strip.roles.stream()
            .flatMap(each -> Stream.ofNullable(flightOf(each)))
            .filter(each -> hasActive ? each.isFlying() : each.timeOutsideSpanUs(utcUs) == 0)
            .map(OwnNotice::id)
            .toList());
  }
}
