package hotline.node.service.life;

import hotline.api.Reply;
import hotline.api.query.CaseworkApi.FlightEvent;
import hotline.api.view.EnteredFlight;
import hotline.flight.Departure;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.flight.life.FlightEvidence;
import hotline.flight.life.FlightEvidence.Aircraft;
import hotline.flight.life.FlightEvidence.Report;
import hotline.flight.life.FlightFact;
import hotline.flight.life.FlightFact.OnGroundPress;
import hotline.flight.life.FlightFact.Press;
import hotline.flight.life.FlightFact.TookOff;
import hotline.flight.life.FlightLife;
import hotline.flight.life.FlightPhase;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.FlightHistory;
import hotline.node.service.common.ViewContext;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.safetynet.picture.TrafficPicture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Applies and stores each {@link FlightFact}, and gives the phase of a flight. It is thread-safe.
 */
public final class FlightLives {
  /**
   * How far from the place of the take-off an amended route may begin. A route that begins farther
   * away begins in the air, so the time of the take-off says nothing about its delay.
   */
  private static final long SAME_ORIGIN_MAX_MM = 10 * 1_852_000L;

  /** What one update of the strips says about the aircraft of each flight. */
  private record AircraftIndex(Strips strips, Map<String, Aircraft> byFlight) {}

  private final ViewContext context;
  private final PrivateStore store;
  private final Activations activations;
  private final Supplier<TrafficPicture> traffic;
  private final Function<NoticeRef, Optional<EnteredFlight>> enteredFlights;

  private volatile AircraftIndex aircraft = new AircraftIndex(Strips.NONE, Map.of());

  public FlightLives(
      ViewContext context,
      PrivateStore store,
      FlightHistory history,
      Supplier<TrafficPicture> traffic,
      Function<NoticeRef, Optional<EnteredFlight>> enteredFlights) {
    this.context = context;
    this.store = store;
    this.traffic = traffic;
    this.enteredFlights = enteredFlights;
    activations = new Activations(history);
  }

  public Activations activations() {
    return activations;
  }

  public FlightLife lifeOf(EntityId flight) {
    return store.lives().of(flight);
  }

  /** Stores a fact. It is durable when this method returns. */
  public void apply(EntityId flight, FlightFact fact) throws IOException {
    store.lives().update(flight, life -> life.after(fact));
  }

  /**
   * Stores a press, and then signs what follows from it, so that a crash cannot leave a statement
   * without its press. The press is taken back if the statement is refused.
   */
  public Reply applyAndSign(EntityId flight, Press press, Signing statement) throws IOException {
    FlightLife earlier = lifeOf(flight);
    apply(flight, press);
    Reply reply = statement.sign();
    if (!reply.done()) {
      store.lives().update(flight, life -> life.withPressOf(earlier));
    }
    return reply;
  }

  /** Signs and submits a statement. */
  public interface Signing {
    Reply sign() throws IOException;
  }

  /**
   * Returns the phase of a flight. For another party's flight, and in a view of the past, it
   * follows from the record alone.
   */
  public FlightPhase phaseOf(Notice flight) {
    if (flight.state() == NoticeState.ENDED
        || !flight.party().equals(context.party())
        || context.view().pastInstant().isPresent()) {
      return recordedPhaseOf(flight);
    }
    Report report =
        flight.state() == NoticeState.ACCEPTED
            ? Report.NONE
            : flight.state().isDeviating() ? Report.DEVIATING : Report.ACTIVATED;
    FlightLife life = lifeOf(flight.entity());
    try {
      return life.phase(evidenceOf(flight, life, report));
    } catch (IOException _) {
      return new FlightPhase.MayBeAirborne(FlightPhase.Doubt.DATA_LOST);
    }
  }

  /** Returns the phase that any party can derive from a flight's state. */
  public static FlightPhase recordedPhaseOf(Notice flight) {
    return switch (flight.state()) {
      case ACCEPTED -> new FlightPhase.OnGround(OptionalLong.empty());
      case ACTIVATED, NONCONFORMING, CONTINGENT -> new FlightPhase.Airborne();
      case ENDED -> new FlightPhase.Landed();
    };
  }

  /**
   * Collects the evidence about a flight. Its volumes are read only if it has a press or a report,
   * which most flights do not.
   */
  private FlightEvidence evidenceOf(Notice flight, FlightLife life, Report report)
      throws IOException {
    FlightAirspace airspace =
        life.press() == null && report == Report.NONE
            ? FlightAirspace.UNKNOWN
            : store.ownAirspace(flight.versionRef());
    boolean saysOnGround = life.press() instanceof OnGroundPress;
    FlightEvent first =
        saysOnGround && report == Report.ACTIVATED ? activations.reportsOf(flight).first() : null;
    return new FlightEvidence(
        flight.version(),
        report,
        first == null ? 0 : Micros.fromInstant(first.signed()),
        airspace.isBroad(),
        airspace.declared().isEmpty() || !(saysOnGround || airspace.isBroad())
            ? flight.startUs()
            : plannedUs(flight, airspace),
        aircraftOf(flight.entity()),
        store.recovery().recoveryAfterStartUs(flight).orElse(-1),
        Micros.fromInstant(context.clock().instant()));
  }

  /** Returns when a flight takes off if nothing changes. Its airspace must not be empty. */
  public long plannedUs(Notice flight, FlightAirspace airspace) {
    // A route with a band of levels has no path, and its first volume begins with the buffer.
    boolean isBand =
        airspace.flown().sortie() == null
            && airspace.flown().volumes().getFirst().path() == null
            && enteredFlights.apply(flight.versionRef()).filter(EnteredFlight::isRoute).isPresent();
    return Departure.of(airspace, 0).plannedUs()
        + context.terms().filter(_ -> isBand).map(it -> it.separation().bufferTimeUs()).orElse(0L);
  }

  /** Returns whether an aircraft of a flight has left, and has neither landed nor been released. */
  public boolean isAircraftWatched(EntityId flight) {
    return aircraftOf(flight) == Aircraft.FLYING;
  }

  private Aircraft aircraftOf(EntityId flight) {
    Strips strips = traffic.get().flights().strips();
    AircraftIndex known = aircraft;
    if (!isSameUpdate(known.strips, strips)) {
      Map<String, Aircraft> byFlight = new HashMap<>();
      for (Strips.Followed each : strips.all()) {
        Strip strip = each.strip();
        boolean isFlying = strip.state().mayBeFlying();
        Stream.concat(strip.flown().stream(), Stream.ofNullable(isFlying ? strip.flight() : null))
            .forEach(id ->
                byFlight.merge(
                    id,
                    isFlying ? Aircraft.FLYING : Aircraft.HAS_FLOWN,
                    BinaryOperator.maxBy(Comparator.naturalOrder())));
      }
      known = new AircraftIndex(strips, byFlight);
      aircraft = known;
    }
    return known.byFlight.getOrDefault(flight.hex(), Aircraft.NOT_SEEN_FLYING);
  }

  @SuppressWarnings("ReferenceEquality") // Comparing the strips would cost as much as the index.
  private static boolean isSameUpdate(Strips one, Strips other) {
    return one == other;
  }

  /** Returns when one of this party's flights has taken off, if that is known. */
  public Optional<Instant> takeOffOf(Notice flight) {
    return findTakeOff(flight).map(each -> Micros.toInstant(each.atUs()));
  }

  /** Returns when a flight has taken off, unless it has since been given a route from elsewhere. */
  public OptionalLong takeOffAtStartOf(Notice flight, FlownRoute route) {
    return findTakeOff(flight).stream()
        .filter(each ->
            !route.volumes().isEmpty()
                && each.origin().distanceMm(route.origin()) <= SAME_ORIGIN_MAX_MM)
        .mapToLong(TookOff::atUs)
        .findAny();
  }

  private Optional<TookOff> findTakeOff(Notice flight) {
    Press press = lifeOf(flight.entity()).press();
    if (press instanceof TookOff takeOff) {
      return Optional.of(takeOff);
    }
    try {
      boolean needsNoLookUp =
          press == null
              ? flight.state() == NoticeState.ACCEPTED
              : !(press instanceof OnGroundPress);
      if (needsNoLookUp || !phaseOf(flight).mayHaveLeft()) {
        return Optional.empty();
      }
      FlightAirspace airspace = store.ownAirspace(flight.versionRef());
      if (!airspace.isBroad()) {
        return flight.state() == NoticeState.ACCEPTED ? Optional.empty() : fromRecord(flight);
      }
      return press instanceof FlightFact.ReleaseAccepted release
              && release.takeOffUs() == plannedUs(flight, airspace)
          ? Optional.of(new TookOff(0, release.takeOffUs(), airspace.flown().origin(), true))
          : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the take-off of a flight", e);
    }
  }

  /**
   * Returns the take-off that the first report in the record implies. Such a report has no stored
   * press if it was signed automatically, or by another node of this party. The result is empty for
   * a flight that was declared after its start.
   */
  private Optional<TookOff> fromRecord(Notice flight) throws IOException {
    Activations.Reports reports = activations.reportsOf(flight);
    FlightEvent report = reports.first();
    if (report == null) {
      return Optional.empty();
    }
    FlightAirspace reported = store.ownAirspace(new NoticeRef(flight.entity(), report.version()));
    long atUs = Micros.fromInstant(report.signed());
    return reported.isBroad()
            || reported.declared().isEmpty()
            || reports.isDeclaredAfter(reported.flown().startUs())
        ? Optional.empty()
        : Optional.of(new TookOff(atUs, atUs, reported.flown().origin(), false));
  }
}
