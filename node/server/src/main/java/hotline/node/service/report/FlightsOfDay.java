package hotline.node.service.report;

import hotline.airspace.Position;
import hotline.alarms.TitleNames;
import hotline.api.input.FlightParts;
import hotline.api.input.PlaceNames;
import hotline.api.query.CaseworkApi.FlightEvent;
import hotline.api.view.DayReportViews.ReportedFlight;
import hotline.api.view.DayReportViews.ReportedFlightState;
import hotline.api.view.DayReportViews.ReportedPlan;
import hotline.api.view.EnteredFlight;
import hotline.api.view.NoticeStatus;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.NoticeBody;
import hotline.line.notice.EndedNotice;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.sortie.VolumeViews;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds this party's flights of a day, with their first and their last version. */
final class FlightsOfDay {
  /** A flight that was cancelled earlier than this before its day is not looked for. */
  private static final int CANCELLED_DAYS_BEFORE_MAX = 7;

  /** A flight that has moved less than this, even past midnight, keeps its first planned day. */
  private static final Duration SAME_DAY_SHIFT_MAX = Duration.ofHours(12);

  /**
   * A flight with its last declaration, which the record has at {@code index}.
   *
   * @param planned null if the route of the first version has expired or is lost
   */
  record Flight(
      NoticeBody.Declare last,
      long index,
      String name,
      boolean isBroad,
      @Nullable ReportedPlan planned,
      ReportedPlan declared) {
    EntityId entity() {
      return last.entity();
    }

    /** Returns the start by which the flight is listed, and which gives it its day. */
    Instant start() {
      return planned != null
              && Duration.between(planned.start(), declared.start())
                      .abs()
                      .compareTo(SAME_DAY_SHIFT_MAX)
                  < 0
          ? planned.start()
          : declared.start();
    }

    boolean belongsTo(Day day) {
      return Day.of(start()).equals(day);
    }

    /** Describes the flight, given its events in the order of the record. */
    ReportedFlight toView(List<FlightEvent> events, Instant now) {
      Instant activated =
          firstTime(events, it -> it != NoticeStatus.ACCEPTED && it != NoticeStatus.ENDED);
      Instant offPlan =
          firstTime(
              events, it -> it == NoticeStatus.NONCONFORMING || it == NoticeStatus.CONTINGENT);
      Instant ended = firstTime(events, it -> it == NoticeStatus.ENDED);

      ReportedFlightState state;
      if (activated != null) {
        state = ended == null ? ReportedFlightState.NOT_ENDED : ReportedFlightState.FLOWN;
      } else if (Objects.requireNonNullElse(ended, now).isBefore(declared.start())) {
        state = ended == null ? ReportedFlightState.PLANNED : ReportedFlightState.CANCELLED;
      } else {
        state = ReportedFlightState.NOT_ACTIVATED;
      }
      return new ReportedFlight(
          entity().hex(),
          name,
          last.category(),
          isBroad,
          planned,
          declared,
          state,
          activated,
          offPlan,
          ended);
    }

    private static @Nullable Instant firstTime(
        List<FlightEvent> events, Predicate<NoticeStatus> test) {
      return events.stream()
          .filter(each -> test.test(each.state()))
          .map(FlightEvent::signed)
          .findFirst()
          .orElse(null);
    }
  }

  private final ViewContext context;
  private final NoticeService notices;
  private final PrivateStore store;
  private final PlaceNames places;

  FlightsOfDay(ViewContext context, NoticeService notices, PrivateStore store) {
    this.context = context;
    this.notices = notices;
    this.store = store;
    places = context.placeNames();
  }

  /** Returns the flights that belong to a day or reach into it. They are read one at a time. */
  Stream<Flight> find(Day day) {
    long endedSinceUs = Micros.fromInstant(day.plus(-CANCELLED_DAYS_BEFORE_MAX).start());
    List<Long> indexes =
        context.read(state ->
            Stream.concat(
                    state.notices().liveNotices().stream()
                        .filter(each -> each.party().equals(context.party()))
                        .map(Notice::index),
                    state.notices().recentlyEndedBy(context.party(), Integer.MAX_VALUE).stream()
                        .filter(each -> each.endedUs() >= endedSinceUs)
                        .map(EndedNotice::index))
                .toList());
    return indexes.stream()
        .flatMap(index ->
            context
                .view()
                .statement(index)
                .filter(each -> each.header().mode() == context.config().mode())
                .flatMap(each -> Body.of(each, NoticeBody.Declare.class))
                .flatMap(last -> readIfNear(day, last, index))
                .stream())
        .filter(it -> it.belongsTo(day) || day.overlaps(it.declared.start(), it.declared.end()));
  }

  private Optional<Flight> readIfNear(Day day, NoticeBody.Declare last, long index) {
    LongSummaryStatistics timesUs =
        last.extents().stream()
            .flatMapToLong(each -> LongStream.of(each.times().startUs(), each.times().endUs()))
            .summaryStatistics();
    Instant start = Micros.toInstant(timesUs.getMin());
    Instant end = Micros.toInstant(timesUs.getMax());
    if (!day.overlaps(start.minus(SAME_DAY_SHIFT_MAX), end.plus(SAME_DAY_SHIFT_MAX))) {
      return Optional.empty();
    }

    EntityId entity = last.entity();
    var firstVersion = new NoticeRef(entity, 1);
    FlightAirspace first = notices.ownAirspace(firstVersion).planned();
    FlightAirspace latest = notices.ownAirspace(new NoticeRef(entity, last.version()));
    return Optional.of(
        new Flight(
            last,
            index,
            store.label(entity).orElse(TitleNames.flightCode(NoticeText.shortReference(entity))),
            latest.isBroad(),
            describe(first, notices.plannedFlight(firstVersion)).orElse(null),
            describe(latest, notices.enteredFlight(entity.hex(), Math.toIntExact(last.version())))
                .orElse(new ReportedPlan(start, end, Sentence.of("report.route-gone"), ""))));
  }

  private Optional<ReportedPlan> describe(
      FlightAirspace airspace, Optional<EnteredFlight> entered) {
    FlownRoute route = airspace.flown();
    if (airspace.hasLostRoute() || route.volumes().isEmpty()) {
      return Optional.empty();
    }

    Stream<Sentence> points =
        entered
            .filter(EnteredFlight::isRoute)
            .map(places::namesOf)
            .map(List::stream)
            .orElseGet(() ->
                Stream.concat(Stream.of(route.origin()), route.landingPlace().stream())
                    .map(places::name));
    Supplier<FlightParts> parts = () -> new FlightParts(VolumeViews.toVolumeViews(route.volumes()));
    return Optional.of(
        new ReportedPlan(
            entered.map(EnteredFlight::start).orElseGet(() -> parts.get().start()),
            entered.map(EnteredFlight::end).orElseGet(() -> Micros.toInstant(route.arrivalUs())),
            join(points.toList()),
            String.join(
                "–", entered.map(EnteredFlight::levels).orElseGet(() -> parts.get().levels()))));
  }

  private static Sentence join(List<Sentence> points) {
    List<Sentence> names = new ArrayList<>();
    for (Sentence name : points) {
      if (names.isEmpty() || !names.getLast().equals(name)) {
        names.add(name);
      }
    }
    // Plain names are one value, because a right-to-left page would reverse a list of Latin names.
    return names.stream().allMatch(each -> each.equals(Sentence.verbatim(each.toString())))
        ? Sentence.verbatim(String.join(" – ", names))
        : Sentence.join(" – ", names);
  }

  Sentence nameOf(Position at) {
    return places.name(at);
  }
}
