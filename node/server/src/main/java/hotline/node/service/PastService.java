package hotline.node.service;

import hotline.api.query.LineQueries;
import hotline.api.query.Past;
import hotline.api.query.Past.Replay;
import hotline.api.view.Views;
import hotline.node.base.Micros;
import hotline.node.record.LocalRecord;
import hotline.node.service.common.ViewContext;
import hotline.node.service.traffic.TrafficRecorder;
import hotline.node.urgent.UrgentLane;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers queries about the line as this node knew it at a past instant. */
final class PastService implements Past {
  /**
   * The maximum number of record entries that are examined to find the nearest one whose arrival
   * time is known.
   */
  private static final int ARRIVAL_TIME_SEARCH_ENTRIES_MAX = 1_000;

  private final ViewContext context;
  private final LocalRecord record;
  private final UrgentLane urgentLane;
  private final RecordServices services;
  private final Instant viewedInstant;
  private final TrafficRecorder trafficRecorder;

  PastService(
      ViewContext context,
      LocalRecord record,
      UrgentLane urgentLane,
      Instant at,
      RecordServices services,
      TrafficRecorder trafficRecorder) {
    this.context = context;
    this.record = record;
    this.urgentLane = urgentLane;
    this.services = services;
    this.viewedInstant = at;
    this.trafficRecorder = trafficRecorder;
  }

  @Override
  public Instant at() {
    return viewedInstant;
  }

  @Override
  public long entries() {
    return context.view().entryCount();
  }

  @Override
  public List<Views.PartyStatus> parties() {
    return services.statuses.partyStatuses(_ -> Optional.empty());
  }

  @Override
  public Replay replay() {
    // Events within the last second count as part of the current instant, so the search for the
    // previous event starts before them.
    Instant before = viewedInstant.truncatedTo(ChronoUnit.SECONDS).minusSeconds(1);
    return new Replay(
        roundUpToSecond(eventTimesAround(before).floor(before)),
        roundUpToSecond(eventTimesAround(viewedInstant).higher(viewedInstant)),
        trafficRecorder.trafficAt(viewedInstant).orElse(null));
  }

  @Override
  public LineQueries.NoticeQueries notices() {
    return services.notices;
  }

  @Override
  public LineQueries.ConflictQueries conflicts() {
    return services.conflicts;
  }

  @Override
  public LineQueries.MessageQueries messages() {
    return services.messageViews;
  }

  @Override
  public LineQueries.OfferQueries restorationOffers() {
    return services.statuses;
  }

  @Override
  public LineQueries.TermsQueries terms() {
    return services.terms;
  }

  @Override
  public LineQueries.RulesQueries rulesVersion() {
    return services.rules;
  }

  @Override
  public LineQueries.PartyStatusQueries partyStatus() {
    return services.statusHistory;
  }

  @Override
  public LineQueries.ExcludedNoticeQueries noticeExclusions() {
    return services.excludedNoticeViews;
  }

  @Override
  public LineQueries.WatchQueries watches() {
    return services.watches;
  }

  @Override
  public LineQueries.BreachQueries breachClaims() {
    return services.breachService;
  }

  @Override
  public LineQueries.StatisticsQueries lineStatistics() {
    return services.statisticsViews;
  }

  @Override
  public LineQueries.IncidentQueries incidents() {
    return services.incidents;
  }

  @Override
  public LineQueries.CaseQueries workingGroup() {
    return services.cases;
  }

  @Override
  public LineQueries.ThirdPartyQueries thirdPartiesAndObservers() {
    return services.thirdParties;
  }

  private NavigableSet<Instant> eventTimesAround(Instant instant) {
    NavigableSet<Instant> events = new TreeSet<>(trafficRecorder.alertChangeTimesAround(instant));
    urgentLane.findReceived(_ -> true).forEach(each -> events.add(each.at()));
    urgentLane
        .ownStatements()
        .forEach(each -> events.add(Micros.toInstant(each.header().timeUs())));
    try {
      long size = record.sizeAt(instant);
      findNearestEntryArrivalTime(size - 1, -1).ifPresent(events::add);
      findNearestEntryArrivalTime(size, 1).ifPresent(events::add);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the record", e);
    }
    return events;
  }

  private Optional<Instant> findNearestEntryArrivalTime(long firstIndex, int indexStep) {
    return Stream.iterate(
            firstIndex, index -> index >= 0 && index < record.size(), index -> index + indexStep)
        .limit(ARRIVAL_TIME_SEARCH_ENTRIES_MAX)
        .flatMap(index -> record.receivedAt(index).stream())
        .findFirst();
  }

  private static @Nullable Instant roundUpToSecond(@Nullable Instant event) {
    return event == null
        ? null
        : event.plusSeconds(1).minusNanos(1).truncatedTo(ChronoUnit.SECONDS);
  }
}
