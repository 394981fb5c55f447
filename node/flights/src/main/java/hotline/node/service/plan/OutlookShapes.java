package hotline.node.service.plan;

import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.api.query.OutlookApi.Obstacle;
import hotline.api.query.OutlookApi.ObstacleKind;
import hotline.api.view.EnteredSortie.Span;
import hotline.flight.FlownRoute;
import hotline.flight.Heights;
import hotline.flight.KnownTraffic;
import hotline.flight.RegionContact;
import hotline.flight.Sortie;
import hotline.line.commitment.ExactVolume;
import hotline.node.base.Micros;
import hotline.node.service.sortie.VolumeViews;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Reduces volumes to the periods and heights that the profile of a flight draws. */
final class OutlookShapes {
  private static final int VOLUMES_MAX = 24;

  /** A conflict that is interrupted for at most this long is described as one period. */
  private static final Duration PAUSE_MAX = Duration.ofMinutes(2);

  private OutlookShapes() {}

  /** Returns the levels of a route, without its buffers and without a sortie's climbs. */
  static List<Span> levelsOf(FlownRoute route) {
    Sortie sortie = route.sortie();
    return joined(
        (sortie == null ? route.volumes() : sortie.levelVolumes())
            .stream().map(OutlookShapes::levelOf));
  }

  private static Span levelOf(ExactVolume each) {
    FlightPath path = each.path();
    if (path == null) {
      return spanOf(each.volume().times(), each.volume().heights());
    }
    var heights = path.points().stream().mapToLong(PathPoint::height).summaryStatistics();
    return spanOf(path.times(), new Heights(path.datum(), heights.getMin(), heights.getMax()));
  }

  static Span longestOf(List<Span> spans) {
    return spans.stream()
        .max(Comparator.comparing(each -> Duration.between(each.start(), each.end())))
        .orElseThrow();
  }

  /** Returns the periods and heights of some volumes. */
  static List<Span> spansOf(Stream<ExactVolume> volumes) {
    return joined(volumes.map(each -> spanOf(each.volume().times(), each.volume().heights())));
  }

  /** Describes one flight or keep-out by its encounters, of which there must be at least one. */
  static Obstacle obstacleOf(List<RegionContact> encounters, Sentence name, boolean isArranged) {
    List<RegionContact> byTime =
        encounters.stream().sorted(Comparator.comparingLong(it -> it.times().startUs())).toList();
    List<Span> periods = new ArrayList<>();
    int inFirstPeriod = 0;
    for (RegionContact each : byTime) {
      Span next = sharedSpanOf(each);
      boolean joins =
          !periods.isEmpty() && !next.start().isAfter(periods.getLast().end().plus(PAUSE_MAX));
      periods.add(joins ? enclosing(periods.removeLast(), next) : next);
      inFirstPeriod += periods.size() == 1 ? 1 : 0;
    }
    KnownTraffic.Finding finding = byTime.getFirst().finding();
    Position place = byTime.get(inFirstPeriod / 2).place();
    return new Obstacle(
        finding.source().id(),
        switch (finding.kind()) {
          case KEEP_OUT -> ObstacleKind.KEEP_OUT;
          case OWN_FLIGHT -> ObstacleKind.OWN_FLIGHT;
          default -> ObstacleKind.OTHER_FLIGHT;
        },
        finding.source().party(),
        name,
        isArranged,
        byTime.stream().noneMatch(each -> each.finding().isAsDeclared()),
        periods,
        joined(byTime.stream().map(each -> spanOf(each.times(), each.other().heights()))),
        VolumeViews.toVolumeViews(
            byTime.stream()
                .map(RegionContact::other)
                .distinct()
                .limit(VOLUMES_MAX)
                .map(each -> new ExactVolume(each, null))
                .toList()),
        List.of(place.latNanodegrees(), place.lngNanodegrees()));
  }

  /** Returns the heights of the flight that are within, or else nearest to, those of the other. */
  private static Span sharedSpanOf(RegionContact encounter) {
    Span own = spanOf(encounter.times(), encounter.own().heights());
    Span other = spanOf(encounter.times(), encounter.other().heights());
    return new Span(
        own.start(),
        own.end(),
        Math.clamp(other.floorFeet(), own.floorFeet(), own.ceilingFeet()),
        Math.clamp(other.ceilingFeet(), own.floorFeet(), own.ceilingFeet()));
  }

  private static Span enclosing(Span first, Span next) {
    return new Span(
        first.start(),
        next.end().isAfter(first.end()) ? next.end() : first.end(),
        Math.min(first.floorFeet(), next.floorFeet()),
        Math.max(first.ceilingFeet(), next.ceilingFeet()));
  }

  private static Span spanOf(TimeInterval times, HeightBand band) {
    return spanOf(times, new Heights(band.datum(), band.floor(), band.highest()));
  }

  private static Span spanOf(TimeInterval times, Heights heights) {
    return new Span(
        Micros.toInstant(times.startUs()),
        Micros.toInstant(times.endUs()),
        heights.floorFeet(),
        heights.ceilingFeet());
  }

  /** Joins the spans that have the same heights and touch in time. */
  private static List<Span> joined(Stream<Span> spans) {
    List<Span> joined = new ArrayList<>();
    Comparator<Span> byHeights =
        Comparator.comparingLong(Span::floorFeet).thenComparingLong(Span::ceilingFeet);
    for (Span next : spans.sorted(byHeights.thenComparing(Span::start)).toList()) {
      Span last = joined.isEmpty() ? null : joined.getLast();
      if (last == null || byHeights.compare(last, next) != 0 || next.start().isAfter(last.end())) {
        joined.add(next);
      } else if (next.end().isAfter(last.end())) {
        joined.set(
            joined.size() - 1,
            new Span(last.start(), next.end(), last.floorFeet(), last.ceilingFeet()));
      }
    }
    return joined;
  }
}
