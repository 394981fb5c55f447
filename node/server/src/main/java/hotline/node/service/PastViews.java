package hotline.node.service;

import hotline.api.query.Past;
import hotline.node.details.ConflictTracker;
import hotline.node.details.DetailExchange;
import hotline.node.own.PrivateStore;
import hotline.node.record.snapshot.PastStates;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.report.ReportService;
import hotline.node.service.traffic.TrafficRecorder;
import hotline.node.service.upkeep.NoticeFollowUp;
import hotline.safetynet.danger.DangerRegister;
import hotline.safetynet.picture.TrafficPicture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;

/**
 * Builds the services that read the record as it was at an instant.
 *
 * @param present the services that read its current state
 */
record PastViews(
    ServiceContext context,
    RecordServices present,
    DetailExchange detailExchange,
    PrivateStore store,
    NoticeFollowUp noticeFollowUp,
    PastStates pastStates,
    TrafficRecorder trafficRecorder) {
  Past viewAt(Instant at) {
    Instant now = context.clock().instant();
    Instant instant = at.isAfter(now) ? now : at;
    try {
      ServiceContext past = context.at(instant, pastStates);
      RecordServices services =
          servicesOf(past, noticeFollowUp.conflictJournal().readPairStatesAt(instant));
      return new PastService(
          past, past.record(), past.urgent(), instant, services, trafficRecorder);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  ReportService.Sources reportSourcesAt(Instant at) {
    try {
      boolean isPast = at.isBefore(context.clock().instant());
      ServiceContext then = isPast ? context.at(at, pastStates) : context;
      RecordServices services = isPast ? servicesOf(then, List.of()) : present;
      return new ReportService.Sources(then, services.notices, services.messageViews);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private RecordServices servicesOf(ServiceContext past, List<ConflictTracker.PairState> pairs) {
    return new RecordServices(
        past,
        present.messageViews.urgent(),
        detailExchange,
        store,
        noticeFollowUp.conflictTracker().withPastState(pairs),
        pastStates,
        () -> TrafficPicture.EMPTY,
        new DangerRegister(() -> {}));
  }

  private static UncheckedIOException unreadable(IOException cause) {
    return new UncheckedIOException("cannot read the state at the requested time", cause);
  }
}
