package hotline.node.service.notice;

import hotline.airspace.Extent;
import hotline.airspace.TimeInterval;
import hotline.flight.KnownTraffic;
import hotline.flight.Timing;
import hotline.line.body.NoticeState;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.service.common.ViewContext;
import hotline.record.statement.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A flight that is airborne outside its declared time: it was activated well before its start, or
 * has not been ended after its end. Every node derives this from the record alone, so the airspace
 * is known only as coarsely as the record has it.
 *
 * @param early true if the flight has not begun, false if it is overdue
 * @param heldAirspace the first or the last extents of the flight, with the time for which they are
 *     held. All extents of a broad sortie are among them, because they have one period.
 */
public record UntimelyFlight(Notice notice, boolean early, Extents heldAirspace) {

  private static final long LATE_TOLERANCE_US = Duration.ofSeconds(30).toNanos() / 1_000;
  public static final long HOLD_US = Duration.ofHours(1).toNanos() / 1_000;

  /** Returns the untimely flights of all parties in this node's mode. */
  public static List<UntimelyFlight> findAll(ViewContext context) {
    long nowUs = Micros.fromInstant(context.view().instant());
    Mode mode = context.config().mode();
    List<Notice> outsideTheirTime =
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(each -> each.state() != NoticeState.ACCEPTED && each.mode() == mode)
                .filter(each -> nowUs < each.startUs() || nowUs >= each.endUs() + LATE_TOLERANCE_US)
                .toList());
    List<UntimelyFlight> flights = new ArrayList<>();
    for (Notice notice : outsideTheirTime) {
      if (nowUs < notice.startUs()) {
        asEarly(notice, Math.min(nowUs, activatedUs(notice, context))).ifPresent(flights::add);
      } else {
        flights.add(asOverdue(notice));
      }
    }
    return flights;
  }

  /** Returns the untimely flights whose airspace is still held. */
  public static List<UntimelyFlight> findHeld(ViewContext context) {
    long nowUs = Micros.fromInstant(context.view().instant());
    return findAll(context).stream().filter(each -> each.isHeldAt(nowUs)).toList();
  }

  /** Returns when the present version of a notice was first reported to be airborne. */
  private static long activatedUs(Notice notice, ViewContext context) {
    return Math.max(
        notice.saidUs(),
        context
            .view()
            .statement(notice.stateIndex())
            .map(each -> each.header().timeUs())
            .orElse(0L));
  }

  private static Optional<UntimelyFlight> asEarly(Notice notice, long activatedUs) {
    if (notice.startUs() - activatedUs <= Timing.TAXI_MAX_US) {
      return Optional.empty();
    }
    List<Extent> first =
        notice.extents().stream()
            .filter(each -> each.times().startUs() == notice.startUs())
            .toList();
    return Optional.of(
        new UntimelyFlight(
            notice,
            true,
            during(first, activatedUs, Math.min(notice.startUs(), activatedUs + HOLD_US))));
  }

  static UntimelyFlight asOverdue(Notice notice) {
    List<Extent> last =
        notice.extents().stream().filter(each -> each.times().endUs() == notice.endUs()).toList();
    return new UntimelyFlight(
        notice, false, during(last, notice.endUs(), notice.endUs() + HOLD_US));
  }

  public static Extents during(List<Extent> extents, long startUs, long endUs) {
    var times = new TimeInterval(startUs, endUs);
    return new Extents(
        extents.stream().map(each -> new Extent(each.cells(), each.heights(), times)).toList());
  }

  public boolean isHeldAt(long nowUs) {
    return nowUs < heldAirspace.times().endUs();
  }

  /** Returns the airspace within the minima of the held airspace. This takes some milliseconds. */
  public Extents surroundings(Terms terms) {
    return heldAirspace().widenedBy(terms.minima().largest(), terms.granularity());
  }

  /** Returns the notice of a finding as if it had declared the airspace in which it may be met. */
  public static Notice asFlown(Notice notice, KnownTraffic.Finding finding, ViewContext context) {
    List<Extent> extents =
        findHeld(context).stream()
            .filter(each ->
                finding.kind() == KnownTraffic.Kind.HELD
                    && each.notice.entity().equals(notice.entity()))
            .map(each -> each.heldAirspace.list())
            .findAny()
            .orElseGet(() ->
                finding.otherTiming().relativeTo(finding.ownTiming()).applyTo(notice.extents()));
    return new Notice(
        notice.entity(),
        notice.party(),
        notice.version(),
        notice.state(),
        notice.mode(),
        notice.category(),
        extents,
        notice.commitment(),
        notice.leaves(),
        notice.answers(),
        notice.release(),
        notice.saidUs(),
        notice.index(),
        notice.stateIndex(),
        notice.disputes());
  }
}
