package hotline.node.service.notice;

import hotline.api.query.FlightAttentionApi;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.FlightCoverage;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.node.details.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.record.statement.Mode;
import java.util.Comparator;
import java.util.List;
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
  private final Supplier<FlightCoverage> coverage;

  public FlightAttentionService(
      ViewContext context,
      PrivateStore privateStore,
      UndeclaredFlights undeclaredFlights,
      Supplier<FlightCoverage> coverage) {
    this.coverage = coverage;
    this.context = context;
    this.privateStore = privateStore;
    this.undeclaredFlights = undeclaredFlights;
    untimelyFlights = new UntimelyFlightViews(context, privateStore);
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
