package hotline.node.service.notice;

import hotline.airspace.Extent;
import hotline.api.view.Crossing;
import hotline.api.view.LineSort;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.planning.Crossings;
import hotline.line.planning.LineCrossing;
import hotline.line.terms.AgreedLine;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.service.common.FlightHistory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Determines which of the geographical lines and corridors in the terms a notice crosses. For this
 * party's notices it uses the exact volumes. For other parties' notices it uses the disclosed
 * volumes where available, and otherwise the grid cells of the extents. This class is thread-safe.
 */
final class LineCrossingFinder {
  private static final long MICROS_PER_SECOND = 1_000_000;

  /**
   * The geometry of the agreed lines and corridors, with the terms from which it was computed. It
   * is cached because it is expensive to compute.
   */
  private record CachedLineGeometry(Terms terms, Crossings lines) {}

  private volatile @Nullable CachedLineGeometry cachedGeometry;

  /**
   * For each version, line and terms, the possible crossings of the unbroken series of versions
   * before it.
   */
  private final Map<List<Object>, List<LineCrossing>> earlierCrossings =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(1_000));

  private final FlightHistory history;

  LineCrossingFinder(FlightHistory history) {
    this.history = history;
  }

  private Crossings crossingGeometryFor(Terms terms) {
    CachedLineGeometry cached = cachedGeometry;
    if (cached == null || !cached.terms().equals(terms)) {
      cached = new CachedLineGeometry(terms, new Crossings(terms));
      cachedGeometry = cached;
    }
    return cached.lines();
  }

  /**
   * Returns the crossings of agreed lines by one of this party's notices. Uses the exact volumes,
   * or the extents if {@code volumes} is empty.
   */
  List<Crossing> crossingsOfOwnNotice(Notice notice, List<ExactVolume> volumes, Terms terms) {
    return volumes.isEmpty()
        ? crossingsFromExtents(notice, terms)
        : toViews(
            crossingGeometryFor(terms).findExactCrossings(volumes, notice.saidUs()),
            notice.versionRef(),
            notice.index(),
            terms);
  }

  /** Returns the certain and possible crossings of agreed lines by another party's notice. */
  List<Crossing> crossingsOfOtherPartyNotice(
      Notice notice, Collection<ExactVolume> disclosedVolumes, Terms terms) {
    return toViews(
        crossingGeometryFor(terms)
            .findBestKnownCrossings(
                notice.extents(), List.copyOf(disclosedVolumes), notice.saidUs()),
        notice.versionRef(),
        notice.index(),
        terms);
  }

  List<Crossing> crossingsFromExtents(Notice notice, Terms terms) {
    List<Extent> extents = notice.extents();
    return toViews(
        crossingGeometryFor(terms).findPossibleCrossings(extents, notice.saidUs()),
        notice.versionRef(),
        notice.index(),
        terms);
  }

  /**
   * Returns the crossings of agreed lines that these volumes would make if they were declared now.
   */
  List<Crossing> crossingsOfDraft(
      NoticeRef draft, List<ExactVolume> volumes, long nowUs, Terms terms) {
    return toViews(
        crossingGeometryFor(terms).findExactCrossings(volumes, nowUs),
        draft,
        Long.MAX_VALUE,
        terms);
  }

  private List<Crossing> toViews(
      List<LineCrossing> crossings, NoticeRef notice, long index, Terms terms) {
    return crossings.stream()
        .map(each ->
            each.isDeclaredTooLate() && notice.version() > 1
                ? sinceFirstDeclared(each, notice, index, terms)
                : each)
        .map(LineCrossingFinder::toView)
        .toList();
  }

  /**
   * Counts the notice of an amended flight from the first version that announced its crossing. One
   * for a much later time does not count, because a party could otherwise keep a flight in reserve.
   */
  private LineCrossing sinceFirstDeclared(
      LineCrossing crossing, NoticeRef notice, long index, Terms terms) {
    AgreedLine line = crossing.line();
    List<Object> key = List.of(notice, line.name(), terms.hash());
    List<LineCrossing> earlier = earlierCrossings.get(key);
    if (earlier == null) {
      try {
        earlier =
            history.versionsBefore(notice, index).stream()
                .map(version ->
                    crossingGeometryFor(terms)
                        .findPossibleCrossings(version.extents(), version.signedUs())
                        .stream()
                        .filter(each -> each.line().equals(line))
                        .findAny())
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .toList();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read the record", e);
      }
      earlierCrossings.put(key, earlier);
    }
    long leadUs =
        earlier.stream()
            .takeWhile(each -> each.atUs() - crossing.atUs() <= line.crossingLeadUs())
            .mapToLong(each -> each.leadTimeUs() + crossing.atUs() - each.atUs())
            .reduce(crossing.leadTimeUs(), Math::max);
    return new LineCrossing(line, crossing.exact(), crossing.atUs(), leadUs);
  }

  private static Crossing toView(LineCrossing crossing) {
    return new Crossing(
        crossing.line().name(),
        LineSort.valueOf(crossing.line().sort().name()),
        crossing.exact(),
        Micros.toInstant(crossing.atUs()),
        crossing.line().crossingLeadUs() / MICROS_PER_SECOND,
        Math.floorDiv(crossing.leadTimeUs(), MICROS_PER_SECOND),
        crossing.isDeclaredTooLate(),
        crossing.describe());
  }
}
