package hotline.node.service.notice;

import hotline.api.query.CaseworkApi.FlightEvent;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.own.TakeOffTimeStore.TakeOffTime;
import hotline.node.service.common.FlightHistory;
import hotline.node.service.common.ViewContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows when this party's flights have taken off. The time is that of the option that an officer
 * has accepted after <i>Ready</i>, or else of the first report that an exact flight is flying. A
 * broad flight is activated with its blocks, so that report is never its take-off. Afterwards, only
 * an officer can change the time. This class sends nothing, and is thread-safe.
 */
public final class TakeOffTimes {
  private static final Logger LOG = LoggerFactory.getLogger(TakeOffTimes.class);

  /** A route that begins farther than this from the place of the take-off begins in the air. */
  private static final long SAME_ORIGIN_MAX_MM = 10 * 1_852_000L;

  private final ViewContext context;
  private final PrivateStore store;
  private final Activations activations;

  TakeOffTimes(ViewContext context, PrivateStore store, FlightHistory history) {
    this.context = context;
    this.store = store;
    activations = new Activations(history);
  }

  Activations activations() {
    return activations;
  }

  /** Returns when a flight has taken off, if that is known. */
  public Optional<Instant> find(Notice flight) {
    return lookUp(flight).map(each -> Micros.toInstant(each.atUs()));
  }

  /** Returns when a flight has taken off, unless it has since been given a route from elsewhere. */
  OptionalLong atStartOf(Notice flight, FlownRoute route) {
    return lookUp(flight).stream()
        .filter(each ->
            !route.volumes().isEmpty()
                && each.origin().distanceMm(route.origin()) <= SAME_ORIGIN_MAX_MM)
        .mapToLong(TakeOffTime::atUs)
        .findAny();
  }

  private Optional<TakeOffTime> lookUp(Notice flight) {
    try {
      Optional<TakeOffTime> stored = store.takeOffTimes().find(flight.entity());
      return stored.isPresent()
          ? stored.filter(each -> !each.retracted())
          : inferFromRecord(flight);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the take-off of a flight", e);
    }
  }

  /** Finds a take-off that an earlier release has noted, or that another node has reported. */
  private Optional<TakeOffTime> inferFromRecord(Notice flight) throws IOException {
    if (flight.state() == NoticeState.ACCEPTED
        && store.takeOffs().find(flight.entity()).isEmpty()) {
      return Optional.empty();
    }
    FlightAirspace airspace = store.ownAirspace(flight.versionRef());
    if (airspace.isBroad()) {
      return store
          .takeOffs()
          .findPast(flight.versionRef(), airspace)
          .map(at -> new TakeOffTime(Micros.fromInstant(at), airspace.flown().origin(), false));
    }
    FlightEvent report =
        flight.state() == NoticeState.ACCEPTED ? null : activations.reportsOf(flight).first();
    return report == null
        ? Optional.empty()
        : ofReport(flight, report.version(), Micros.fromInstant(report.signed()));
  }

  /**
   * Returns the take-off that an activation implies. There is none for a broad flight, or for a
   * flight that seems to have been in the air when it was declared.
   */
  private Optional<TakeOffTime> ofReport(Notice flight, long version, long atUs)
      throws IOException {
    FlightAirspace reported = store.ownAirspace(new NoticeRef(flight.entity(), version));
    return reported.isBroad()
            || reported.declared().isEmpty()
            || seemsDeclaredInAir(flight, reported)
        ? Optional.empty()
        : Optional.of(new TakeOffTime(atUs, reported.flown().origin(), false));
  }

  /** Returns whether a flight was declared after its start, and has no stored take-off entry. */
  private boolean seemsDeclaredInAir(Notice flight, FlightAirspace airspace) throws IOException {
    return store.takeOffTimes().find(flight.entity()).isEmpty()
        && activations.reportsOf(flight).declaredUs()
            >= airspace.flown().startUs() + Activations.DEPARTURE_MARGIN_US;
  }

  /**
   * Stores that a flight has not yet taken off, because an officer has pressed <i>Ready</i> for it.
   * This is needed only for a flight that was declared after its start, whose activation would
   * otherwise not count as its take-off. A write error is logged and not thrown, so that the
   * officer still gets the result of the check.
   */
  public void onChecked(Notice flight, FlightAirspace airspace) {
    try {
      if (!airspace.isBroad() && seemsDeclaredInAir(flight, airspace)) {
        state(flight.entity(), airspace.flown(), OptionalLong.empty());
      }
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot store that a flight is on the ground");
    }
  }

  /** Stores the take-off of a flight that is about to be reported as flying for the first time. */
  void onReport(Notice flight) throws IOException {
    if (flight.state() == NoticeState.ACCEPTED && lookUp(flight).isEmpty()) {
      long nowUs = Micros.fromInstant(context.clock().instant());
      Optional<TakeOffTime> time = ofReport(flight, flight.version(), nowUs);
      if (time.isPresent()) {
        store.takeOffTimes().put(flight.entity(), time.get());
      }
    }
  }

  /** Stores what an officer says: that a flight takes off at some time, or that it has not. */
  void state(EntityId flight, FlownRoute route, OptionalLong atUs) throws IOException {
    store
        .takeOffTimes()
        .put(flight, new TakeOffTime(atUs.orElse(0), route.origin(), atUs.isEmpty()));
  }
}
