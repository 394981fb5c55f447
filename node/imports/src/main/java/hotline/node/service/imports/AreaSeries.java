package hotline.node.service.imports;

import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.TypedPosition;
import hotline.airspace.typed.TypedTime;
import hotline.api.request.NoticeRequest;
import hotline.formats.schedule.Schedule;
import hotline.node.base.Micros;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * An imported area that continues, and the times for which it has been declared. It determines
 * which period must be declared next, and when.
 *
 * @param request the request of the latest period
 * @param declared the times of the periods, of which there is at least one. A period that an
 *     officer has ended or moved still counts, so it is not declared again.
 */
record AreaSeries(NoticeRequest.Declare request, List<TimeInterval> declared) {

  private static final long MINUTE_US = TimeUnit.MINUTES.toMicros(1);

  /**
   * How long before its start a period after an estimated end is declared. Such a NOTAM remains in
   * force until it is cancelled or replaced, but most end on time.
   */
  private static final long LEAD_AFTER_ESTIMATE_US = TimeUnit.HOURS.toMicros(1);

  /**
   * How long before the start of the last period a further one is declared, however distant it is.
   * Ending the last period stops the series, so it must not be the one that is under way.
   */
  private static final long LAST_PERIOD_LEAD_US = TimeUnit.DAYS.toMicros(1);

  AreaSeries {
    declared = declared.stream().sorted(Comparator.comparingLong(TimeInterval::startUs)).toList();
  }

  private NoticeRequest.Continuation continuation() {
    return Objects.requireNonNull(request.continuation());
  }

  private boolean isEstimated() {
    return Boolean.TRUE.equals(continuation().estimated());
  }

  private long statedEndUs() {
    Instant until = Objects.requireNonNull(continuation().until());
    return until.isAfter(Micros.toInstant(TimeInterval.MAX_US))
        ? TimeInterval.MAX_US
        : until.isBefore(Instant.EPOCH) ? 0 : Micros.fromInstant(until);
  }

  /** Returns the end of the area, which an estimate does not fix. */
  long endUs() {
    return isEstimated() ? TimeInterval.MAX_US : statedEndUs();
  }

  boolean isPastEstimate(long timeUs) {
    return isEstimated() && timeUs >= statedEndUs();
  }

  /** Returns the first period from now on in which the area is active and is not declared. */
  Optional<TimeInterval> nextPeriod(long nowUs, long longestUs) {
    long fromUs = Math.max(nowUs / MINUTE_US * MINUTE_US, declared.getFirst().startUs());
    if (fromUs >= endUs()) {
      return Optional.empty();
    }
    List<Position> corners =
        continuation().corners().stream().limit(4).map(TypedPosition::position).toList();
    // As in an import, a schedule that is not understood stands for the whole time.
    Schedule schedule =
        Optional.ofNullable(continuation().schedule())
            .filter(_ -> !corners.isEmpty())
            .flatMap(Schedule::parse)
            .orElse(null);
    var validity = new TimeInterval(fromUs, endUs());
    long searchEndUs = Math.min(endUs(), fromUs + ItemPeriods.SEARCH_MAX_US);
    for (long us = fromUs; us < searchEndUs; us += ItemPeriods.DEFAULT_HORIZON_US) {
      long weekEndUs = us + ItemPeriods.DEFAULT_HORIZON_US;
      for (TimeInterval active :
          ItemPeriods.activePeriods(schedule, corners, validity, us, weekEndUs + longestUs)) {
        long startUs = firstUndeclaredUs(Math.max(us, active.startUs()));
        long endUs = Math.min(active.endUs(), Math.min(startUs + longestUs, nextLimitUs(startUs)));
        if (startUs < Math.min(endUs, weekEndUs) && endUs > nowUs) {
          return Optional.of(new TimeInterval(startUs, endUs));
        }
      }
    }
    return Optional.empty();
  }

  private long firstUndeclaredUs(long fromUs) {
    long us = fromUs;
    for (TimeInterval each : declared) {
      if (each.startUs() <= us) {
        us = Math.max(us, each.endUs());
      }
    }
    return us;
  }

  /** Returns the next start of a declared period, or the stated end, whichever comes first. */
  private long nextLimitUs(long afterUs) {
    return LongStream.concat(
            declared.stream().mapToLong(TimeInterval::startUs), LongStream.of(statedEndUs()))
        .filter(each -> each > afterUs)
        .min()
        .orElse(TimeInterval.MAX_US);
  }

  /** Returns whether it is time to declare the {@linkplain #nextPeriod next period}. */
  boolean isDue(TimeInterval next, long nowUs) {
    return isPastEstimate(next.startUs())
        ? next.startUs() < nowUs + LEAD_AFTER_ESTIMATE_US
        : next.startUs() < nowUs + ItemPeriods.DEFAULT_HORIZON_US
            || declared.getLast().startUs() < nowUs + LAST_PERIOD_LEAD_US;
  }

  /** Returns the request that declares the area for another period. */
  NoticeRequest.Declare requestFor(TimeInterval period) {
    String start = TypedTime.write(period.startUs());
    String end = TypedTime.write(period.endUs());
    return NoticeRequest.Declare.builder(request.category())
        .label(request.label())
        .release(request.release())
        .broad(request.broad())
        .continuation(continuation())
        .volumes(
            request.volumes().stream()
                .map(it ->
                    new NoticeRequest.Volume(
                        it.outline(), it.radius(), it.floor(), it.ceiling(), start, end, null))
                .toList())
        .build();
  }
}
