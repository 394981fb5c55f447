package hotline.node.service.notice;

import hotline.airspace.Extent;
import hotline.airspace.TimeInterval;
import hotline.line.body.NoticeState;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.service.common.ViewContext;
import hotline.record.statement.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A flight that is airborne outside its declared time: it was activated well before its start, or
 * has not been ended after its end. Every node derives this from the record alone, so the airspace
 * is known only as coarsely as the record has it.
 *
 * @param early true if the flight has not begun, false if it is overdue
 * @param extent the first or the last airspace of the flight, with the time for which it is held
 */
public record UntimelyFlight(Notice notice, boolean early, Extent extent) {
  /** How long before its start a flight may be activated, for example while it taxis. */
  private static final long EARLY_TOLERANCE_US = Duration.ofMinutes(15).toNanos() / 1_000;

  private static final long LATE_TOLERANCE_US = Duration.ofSeconds(30).toNanos() / 1_000;
  static final long HOLD_US = Duration.ofHours(1).toNanos() / 1_000;

  /** Returns the untimely flights of all parties in this node's mode. */
  static List<UntimelyFlight> findAll(ViewContext context) {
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
  static long activatedUs(Notice notice, ViewContext context) {
    return Math.max(
        notice.saidUs(),
        context
            .view()
            .statement(notice.stateIndex())
            .map(each -> each.header().timeUs())
            .orElse(0L));
  }

  private static Optional<UntimelyFlight> asEarly(Notice notice, long activatedUs) {
    if (notice.startUs() - activatedUs <= EARLY_TOLERANCE_US) {
      return Optional.empty();
    }
    Extent first =
        notice.extents().stream()
            .min(Comparator.comparingLong(each -> each.times().startUs()))
            .orElseThrow();
    return Optional.of(
        new UntimelyFlight(
            notice,
            true,
            during(first, activatedUs, Math.min(notice.startUs(), activatedUs + HOLD_US))));
  }

  private static UntimelyFlight asOverdue(Notice notice) {
    Extent last =
        notice.extents().stream()
            .max(Comparator.comparingLong(each -> each.times().endUs()))
            .orElseThrow();
    return new UntimelyFlight(
        notice, false, during(last, notice.endUs(), notice.endUs() + HOLD_US));
  }

  static Extent during(Extent extent, long startUs, long endUs) {
    return new Extent(extent.cells(), extent.heights(), new TimeInterval(startUs, endUs));
  }

  boolean isHeldAt(long nowUs) {
    return nowUs < extent.times().endUs();
  }

  /** Returns the held airspace. */
  public Extents heldAirspace() {
    return new Extents(List.of(extent));
  }

  /** Returns the airspace within the minima of the held airspace. This takes some milliseconds. */
  public Extents surroundings(Terms terms) {
    return heldAirspace().widenedBy(terms.minima().largest(), terms.granularity());
  }

  /** Returns whether any of the volumes enters the result of {@link #surroundings}. */
  public static boolean isEntered(Extents surroundings, List<ExactVolume> volumes, Terms terms) {
    return volumes.stream()
        .anyMatch(each -> surroundings.intersects(each, terms.separation().datumMarginFt()));
  }

  /** Returns the notice as if it had declared the held airspace. */
  Notice asDeclared() {
    return new Notice(
        notice.entity(),
        notice.party(),
        notice.version(),
        notice.state(),
        notice.mode(),
        notice.category(),
        List.of(extent),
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
