package hotline.node.service.disclosure;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.NodeQueries;
import hotline.api.view.DisclosureDirection;
import hotline.api.view.DisclosureViews;
import hotline.api.view.FlightViews;
import hotline.line.base.NoticeRef;
import hotline.node.own.PrivateStore;
import hotline.node.service.notice.NoticeService;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Reads the log of the exact volumes that were exchanged with other parties. */
public final class DisclosureService implements NodeQueries.DisclosureQueries {
  private static final int LISTED_DISCLOSURES_MAX = 10_000;

  private final PrivateStore store;
  private final NoticeService notices;
  private final InstantSource clock;

  public DisclosureService(PrivateStore store, NoticeService notices, InstantSource clock) {
    this.store = store;
    this.notices = notices;
    this.clock = clock;
  }

  @Override
  public List<FlightViews.Disclosure> disclosures(int limit) {
    try {
      return store
          .exchanges()
          .recentExchanges(Math.clamp(limit, 1, LISTED_DISCLOSURES_MAX))
          .stream()
          .map(each ->
              new FlightViews.Disclosure(
                  each.at(),
                  DisclosureDirection.valueOf(each.direction()),
                  each.peer(),
                  each.onBehalf(),
                  each.opened(),
                  each.withheld(),
                  each.digest()))
          .toList();
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  @Override
  public List<DisclosureViews.DisclosureTotal> disclosureTotals() {
    try {
      return store
          .exchanges()
          .givenVolumes()
          .totalsSince(clock.instant().minus(Duration.ofDays(DisclosureViews.TOTAL_DAYS)));
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  @Override
  public DisclosureViews.DisclosureGap disclosureGap() {
    return new DisclosureViews.DisclosureGap(store.recovery().logIncompleteUntil().orElse(null));
  }

  @Override
  public List<DisclosureViews.GivenVolumes> givenVolumes(String id) {
    Optional<NoticeRef> notice = notices.findLatestNoticeRef(id);
    try {
      return notice.isEmpty()
          ? List.of()
          : store.exchanges().givenVolumes().findByFlight(notice.get().entity());
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** Returns a refusal, because an empty list would claim that nothing has been disclosed. */
  private static RefusedException unreadable(IOException cause) {
    return new RefusedException(
        RefusalCodes.DISK, Sentence.of("disclosures.unreadable", cause.getMessage()));
  }
}
