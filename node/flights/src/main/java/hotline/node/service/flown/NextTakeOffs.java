package hotline.node.service.flown;

import hotline.api.alarm.TodoSection;
import hotline.flight.Departure;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.Sortie;
import hotline.flight.Timing;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the flights of all parties that are about to take off; see {@link
 * hotline.api.query.FlightAttentionApi#nextTakeOffs}. This class is thread-safe.
 */
public final class NextTakeOffs {
  private final ViewContext context;
  private final PrivateStore store;
  private final FlownFlights flown;

  public NextTakeOffs(ViewContext context, PrivateStore store, FlownFlights flown) {
    this.context = context;
    this.store = store;
    this.flown = flown;
  }

  public Map<String, Instant> list() {
    Instant now = context.clock().instant();
    long nowUs = Micros.fromInstant(now);
    List<Notice> current =
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(each -> nowUs < each.endUs() + FlightDelay.DELAY_MAX_US)
                .filter(each ->
                    each.state() != NoticeState.ACCEPTED
                        || TodoSection.isImminent(Micros.toInstant(each.startUs()), now))
                .toList());
    Map<String, Instant> byFlight = new HashMap<>();
    try {
      for (Notice flight : current) {
        nextTakeOffUs(flight, nowUs)
            .filter(us -> nowUs - us <= FlightDelay.DELAY_MAX_US)
            .map(Micros::toInstant)
            .filter(at -> TodoSection.isImminent(at, now))
            .ifPresent(at -> byFlight.put(flight.entity().hex(), at));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the route of a flight", e);
    }
    return byFlight;
  }

  private Optional<Long> nextTakeOffUs(Notice flight, long nowUs) throws IOException {
    FlightAirspace own =
        flight.party().equals(context.party()) ? store.ownAirspace(flight.versionRef()) : null;
    if (own == null || own.isBroad() || own.declared().isEmpty()) {
      return Optional.of(flight.startUs()).filter(_ -> flight.state() == NoticeState.ACCEPTED);
    }
    if (flown.phaseOf(flight).mayHaveLeft()) {
      return afterStopUs(flight, own, nowUs);
    }
    long plannedUs = Departure.of(own, nowUs).plannedUs();
    // Imported airspace is never activated, so it cannot be late.
    return plannedUs < nowUs && store.enteredFlights().awaitsPermission(flight.versionRef())
        ? Optional.empty()
        : Optional.of(plannedUs);
  }

  /** Returns when a sortie that has left will end its next stop on the ground, at its delay. */
  private Optional<Long> afterStopUs(Notice flight, FlightAirspace airspace, long nowUs) {
    Sortie sortie = airspace.flown().sortie();
    Terms terms = context.terms().orElse(null);
    if (sortie == null || terms == null) {
      return Optional.empty();
    }
    Timing timing = flown.timingOn(flight.entity(), airspace.flown(), terms);
    List<Sortie.Leg> legs = sortie.legs().stream().dropWhile(Sortie.Leg::isOnGround).toList();
    return IntStream.range(1, legs.size())
        .filter(i -> legs.get(i - 1).isOnGround() && !legs.get(i).isOnGround())
        .mapToObj(i -> legs.get(i).startUs())
        .filter(us -> us + timing.latestUs() >= nowUs)
        .map(us -> us + timing.earliestUs())
        .findFirst();
  }
}
