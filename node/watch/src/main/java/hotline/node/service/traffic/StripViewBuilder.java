package hotline.node.service.traffic;

import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews;
import hotline.api.view.StripViews.AircraftStrip;
import hotline.api.view.StripViews.StripFlight;
import hotline.api.view.StripViews.StripState;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.message.PlaceText;
import hotline.node.service.common.AircraftText;
import hotline.node.service.common.NoticeText;
import hotline.node.watch.KnownFlights;
import hotline.node.watch.WatchContext;
import hotline.safetynet.flight.LastSeen;
import hotline.safetynet.flight.PositionFix;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the views of the strips of one update, from the last known flights. */
final class StripViewBuilder {
  /** How long before the start of its flight an aircraft may take off for it. */
  private static final long TAKE_OFF_LEAD_US = 3_600_000_000L;

  private final WatchContext context;
  private final Strips strips;
  private final long clockOffsetUs;
  private final long utcUs;
  private final Set<String> flightsInTheAir;

  StripViewBuilder(WatchContext context, Strips strips) {
    this.context = context;
    this.strips = strips;
    clockOffsetUs = strips.clockOffsetUs();
    utcUs = Micros.fromInstant(context.clock().instant());
    flightsInTheAir =
        strips.all().stream()
            .map(Strips.Followed::strip)
            .filter(each -> each.state().mayBeFlying() && each.expectedLoss() == null)
            .flatMap(
                each -> Stream.concat(strips.flightsOf(each), Stream.ofNullable(each.flight())))
            .collect(Collectors.toSet());
  }

  AircraftStrip toView(Strip strip) {
    LastSeen seen = strip.seen();
    Notice live = strip.flight() == null ? null : findLive(strip.flight());
    StripFlight flight =
        strip.flight() == null
            ? null
            : new StripFlight(
                strip.flight(),
                nameOfFlight(context, strip.flight()),
                live == null ? NoticeStatus.ENDED : NoticeStatus.valueOf(live.state().name()),
                live == null ? null : Math.toIntExact(live.version()));
    return new AircraftStrip(
        strip.number(),
        nameOf(context, strip),
        StripState.valueOf(strip.state().name()),
        AircraftText.toInstant(strip.sinceUs() + clockOffsetUs),
        flight,
        strip.roles().stream().anyMatch(each -> each.flight() == null),
        seen == null ? null : seen.track(),
        seen == null ? null : AircraftText.toInstant(seen.heardUs() + clockOffsetUs),
        strip.expectedLoss() == null
            ? null
            : StripViews.ExpectedLoss.valueOf(strip.expectedLoss().name()),
        strip.isReleased(),
        live == null ? null : offerOf(strip, live),
        describe(strip));
  }

  static String nameOf(WatchContext context, Strip strip) {
    String name = strip.name();
    return name != null ? name : nameOfFlight(context, Objects.requireNonNull(strip.flight()));
  }

  private static String nameOfFlight(WatchContext context, String flight) {
    EntityId id = new EntityId(HexFormat.of().parseHex(flight));
    return context
        .label(id)
        .filter(each -> !each.isBlank())
        .orElseGet(() -> NoticeText.shortReference(id));
  }

  private KnownFlights.@Nullable OwnFlight findFlight(String flight) {
    return context.flights().own().get(new EntityId(HexFormat.of().parseHex(flight)));
  }

  private @Nullable Notice findLive(String flight) {
    KnownFlights.OwnFlight known = findFlight(flight);
    return known == null ? null : known.plan().notice();
  }

  /** Returns the active flights in which a strip has a role. */
  Stream<String> activeFlightsOf(Strip strip) {
    return strips
        .flightsOf(strip)
        .filter(each -> {
          Notice live = findLive(each);
          return live != null && live.state() != NoticeState.ACCEPTED;
        });
  }

  /**
   * Returns whether a flight's next state must not follow its track. That holds for a broad flight,
   * unless its blocks have ended while it is reported off its plan.
   */
  private boolean followsItsBlocks(Notice flight) {
    KnownFlights.OwnFlight known = context.flights().own().get(flight.entity());
    return known != null
        && known.plan().broad() != null
        && !(flight.state().isDeviating() && flight.endUs() <= utcUs);
  }

  /** Returns whether an aircraft has landed at a stop after which its sortie continues. */
  boolean isAtDeclaredStop(Strip strip) {
    KnownFlights.OwnFlight known = strip.flight() == null ? null : findFlight(strip.flight());
    return known != null && known.plan().isPausedBy(strip, clockOffsetUs, utcUs);
  }

  /** The end is offered once all aircraft of the flight that took off have landed. */
  private @Nullable NoticeStatus offerOf(Strip strip, Notice flight) {
    String id = flight.entity().hex();
    if (strip.isReleased()
        || followsItsBlocks(flight)
        || strips.flightsOf(strip).noneMatch(id::equals)) {
      return null;
    }
    if (strip.state() == Strip.State.AIRBORNE) {
      boolean isDue = utcUs >= flight.startUs() - TAKE_OFF_LEAD_US && utcUs < flight.endUs();
      return flight.state() == NoticeState.ACCEPTED && isDue ? NoticeStatus.ACTIVATED : null;
    }
    return strip.state() == Strip.State.LANDED
            && strip.flown().contains(id)
            && !flightsInTheAir.contains(id)
            && !isAtDeclaredStop(strip)
        ? NoticeStatus.ENDED
        : null;
  }

  /** Describes the state, and where an aircraft that is not seen was last. */
  private Sentence describe(Strip strip) {
    Sentence state =
        strip.expectedLoss() == null
            ? Sentence.displayNameOf("strip.state", strip.state())
            : Sentence.displayNameOf("strip.expected-loss", strip.expectedLoss());
    PositionFix fix = strip.seen() == null ? null : strip.seen().fix();
    if (strip.state() == Strip.State.NOT_SEEN && fix != null) {
      Sentence place = PlaceText.describePosition(fix.position(), context.terms()).text();
      Instant at = AircraftText.toInstant(fix.atUs() + clockOffsetUs);
      state =
          state.followedBy(
              fix.heightFt() == null
                  ? Sentence.of("strip.last-seen", at, place)
                  : Sentence.of("strip.last-seen.height", at, place, fix.heightFt() + " ft"));
    }
    return strip.isReleased() ? state.followedBy(Sentence.of("strip.released")) : state;
  }
}
