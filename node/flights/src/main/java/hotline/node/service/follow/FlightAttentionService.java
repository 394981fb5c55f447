package hotline.node.service.follow;

import hotline.airspace.TimeInterval;
import hotline.api.query.FlightAttentionApi;
import hotline.api.query.FlightAttentionApi.FollowedFlight;
import hotline.api.view.BroadViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.FlightCoverage;
import hotline.flight.FlightAirspace;
import hotline.flight.GridBlocks;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.node.service.flown.NextTakeOffs;
import hotline.node.service.flown.OwnMeetings;
import hotline.node.service.notice.UndeclaredFlights;
import hotline.node.service.upkeep.PastFlights;
import hotline.record.statement.Mode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lists the flights that have deviated from their notices (off-plan flights), and the flights whose
 * declaration failed (undeclared flights). These queries run whenever alarms are sent to a page, so
 * they avoid building full views of the notices.
 */
public final class FlightAttentionService implements FlightAttentionApi {
  private final ViewContext context;
  private final PrivateStore privateStore;
  private final UndeclaredFlights undeclaredFlights;
  private final UntimelyFlightViews untimelyFlights;
  private final LateFlights lateFlights;
  private final FlightFollower follower;
  private final OwnMeetings ownMeetings;
  private final PastFlights pastFlights;
  private final NextTakeOffs nextTakeOffs;
  private final Supplier<FlightCoverage> coverage;

  public FlightAttentionService(
      ViewContext context,
      PrivateStore privateStore,
      UndeclaredFlights undeclaredFlights,
      Supplier<FlightCoverage> coverage,
      LateFlights lateFlights,
      OwnMeetings ownMeetings,
      FlightFollower follower,
      PastFlights pastFlights) {
    this.pastFlights = pastFlights;
    this.follower = follower;
    this.ownMeetings = ownMeetings;
    this.lateFlights = lateFlights;
    this.coverage = coverage;
    this.context = context;
    this.privateStore = privateStore;
    this.undeclaredFlights = undeclaredFlights;
    untimelyFlights = new UntimelyFlightViews(context, privateStore, lateFlights.flown(), coverage);
    nextTakeOffs = new NextTakeOffs(context, privateStore, lateFlights.flown());
  }

  /**
   * Returns the flights that are reported as nonconforming or contingent. A flight remains listed
   * after its declared end, because its aircraft may still be airborne.
   */
  @Override
  public List<OffPlanFlight> offPlanFlights() {
    return context
        .read(state -> state.notices().liveNotices().stream().filter(this::isOffPlan).toList())
        .stream()
        .sorted(Comparator.comparingLong(Notice::stateIndex).reversed())
        .map(this::toOffPlanView)
        .toList();
  }

  @Override
  public List<OutOfTimeFlight> outOfTimeFlights() {
    return untimelyFlights.list();
  }

  @Override
  public List<PastFlight> pastFlights() {
    return pastFlights.list();
  }

  @Override
  public List<LateFlight> lateFlights() {
    return lateFlights.list();
  }

  @Override
  public List<FollowedFlight> followedFlights() {
    return follower.list();
  }

  @Override
  public List<OwnMeeting> ownMeetings() {
    return ownMeetings.list();
  }

  @Override
  public Map<String, Instant> nextTakeOffs() {
    return nextTakeOffs.list();
  }

  @Override
  public List<BroadViews.StateDue> broadFlightsDue() {
    long nowUs = Micros.fromInstant(context.clock().instant());
    List<Notice> begun =
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(each ->
                    each.party().equals(context.party()) && each.mode() == context.config().mode())
                .filter(each ->
                    each.state() == NoticeState.ACTIVATED
                        || (each.state() == NoticeState.ACCEPTED
                            && each.startUs() <= nowUs
                            && nowUs < each.endUs()))
                .toList());
    List<BroadViews.StateDue> due = new ArrayList<>();
    for (Notice each : begun) {
      boolean isActivated = each.state() == NoticeState.ACTIVATED;
      if (findBlockPeriod(each)
          .filter(period -> nowUs >= (isActivated ? period.endUs() : period.startUs()))
          .isPresent()) {
        due.add(
            new BroadViews.StateDue(
                each.entity().hex(),
                UndeclaredFlights.displayName(privateStore, each.entity()),
                Math.toIntExact(each.version()),
                isActivated ? NoticeStatus.ENDED : NoticeStatus.ACTIVATED));
      }
    }
    return due;
  }

  private Optional<TimeInterval> findBlockPeriod(Notice flight) {
    try {
      return Optional.of(privateStore.ownAirspace(flight.versionRef()))
          .filter(FlightAirspace::isBroad)
          .map(airspace -> GridBlocks.spanOf(airspace.declared()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the volumes of a flight", e);
    }
  }

  @Override
  public FlightCoverage flightCoverage() {
    return coverage.get();
  }

  private boolean isOffPlan(Notice notice) {
    return (notice.state() == NoticeState.NONCONFORMING || notice.state() == NoticeState.CONTINGENT)
        && (notice.mode() == Mode.LIVE || notice.mode() == context.config().mode());
  }

  private OffPlanFlight toOffPlanView(Notice notice) {
    boolean own = notice.party().equals(context.party());
    return new OffPlanFlight(
        notice.entity().hex(),
        own
            ? UndeclaredFlights.displayName(privateStore, notice.entity())
            : NoticeText.shortReference(notice.entity()),
        notice.party(),
        own,
        NoticeStatus.valueOf(notice.state().name()),
        notice.stateIndex());
  }

  @Override
  public List<UndeclaredFlight> undeclaredFlights() {
    return undeclaredFlights.flightViews();
  }
}
