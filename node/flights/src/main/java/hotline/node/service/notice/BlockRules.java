package hotline.node.service.notice;

import hotline.airspace.TimeInterval;
import hotline.alarms.TitleNames;
import hotline.api.view.Crossing;
import hotline.flight.FlightAirspace;
import hotline.line.base.NoticeRef;
import hotline.line.body.Activity;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Coverage;
import hotline.line.status.ChannelStatus;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.service.common.ViewContext;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds the rules of the terms that the blocks of a broad flight fail although its route does not.
 * Blocks are larger and last longer, so an officer would not expect these failures.
 */
final class BlockRules {
  private static final long MOVE_LEAD_US = 60_000_000;

  private final ViewContext context;
  private final NoticeService notices;
  private final DraftedFlight flight;
  private final Terms terms;
  private final long nowUs;
  private final Activity blocks;
  private final Activity route;
  private final List<Sentence> broken = new ArrayList<>();

  private BlockRules(ViewContext context, NoticeService notices, DraftedFlight flight) {
    this.context = context;
    this.notices = notices;
    this.flight = flight;
    terms = flight.terms();
    nowUs = Micros.fromInstant(context.clock().instant());
    blocks = flight.notice().activity();
    route =
        new Activity(
            blocks.category(),
            Extents.enclosing(flight.airspace().flown().volumes(), terms.granularity()).list());
  }

  /** Describes each rule that only the blocks fail. */
  static List<Sentence> brokenBy(DraftedFlight flight, ViewContext context, NoticeService notices) {
    var rules = new BlockRules(context, notices, flight);
    rules.checkAreaAndTimes();
    rules.checkStatuses();
    rules.checkAgreedLines();
    return List.copyOf(rules.broken);
  }

  private void require(Predicate<Activity> rule, Sentence failure) {
    if (!rule.test(blocks) && rule.test(route)) {
      broken.add(failure);
    }
  }

  private void checkAreaAndTimes() {
    terms
        .area()
        .ifPresent(area ->
            require(
                each ->
                    each.extents().stream()
                        .allMatch(extent -> area.cells().contains(extent.cells())),
                Sentence.of("broad.rule.area")));
    long longestUs = terms.limits().noticeDurationUs();
    require(
        each -> timesOf(each).endUs() - timesOf(each).startUs() <= longestUs,
        Sentence.of("broad.rule.duration", Duration.of(longestUs, ChronoUnit.MICROS)));
    long leadUs = terms.times().noticeLeadUs();
    Instant start = Micros.toInstant(timesOf(blocks).startUs());
    require(
        each -> timesOf(each).startUs() - nowUs >= leadUs,
        Sentence.of("broad.rule.lead", start, Duration.of(leadUs, ChronoUnit.MICROS)));
    require(
        each -> timesOf(each).startUs() - nowUs > MOVE_LEAD_US,
        Sentence.of("broad.rule.started", start));
  }

  private static TimeInterval timesOf(Activity activity) {
    return new Extents(activity.extents()).times();
  }

  private void checkStatuses() {
    for (String party : terms.partyNames()) {
      require(
          each -> isAllowedBy(party, each),
          Sentence.of("broad.rule.condition", TitleNames.party(party)));
    }
    FlightAirspace airspace = flight.airspace();
    if (DeclaredExtents.isRefusedBySuspension(context, flight.notice(), airspace.declared(), terms)
        && !DeclaredExtents.isRefusedBySuspension(
            context, flight.notice(), FlightAirspace.exact(airspace.flown()).declared(), terms)) {
      broken.add(Sentence.of("broad.rule.suspension"));
    }
  }

  private boolean isAllowedBy(String party, Activity activity) {
    return context
        .read(state -> state.statuses().currentStatus(party, nowUs, List.of(activity), terms))
        .map(ChannelStatus::condition)
        .map(condition -> Coverage.of(activity, condition, terms).covered())
        .orElse(true);
  }

  private void checkAgreedLines() {
    NoticeRef ref = flight.notice().versionRef();
    List<Crossing> ofRoute =
        notices.agreedLineCrossings(ref, flight.airspace().flown().volumes(), terms);
    for (Crossing each : notices.agreedLineCrossings(ref, flight.airspace().declared(), terms)) {
      if (ofRoute.stream()
          .noneMatch(same -> same.line().equals(each.line()) && same.late() == each.late())) {
        broken.add(Sentence.of("broad.rule.line", each.words()));
      }
    }
  }
}
