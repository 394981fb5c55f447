package hotline.node.service.plan;

import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.airspace.TimeInterval;
import hotline.alarms.TitleNames;
import hotline.api.query.OutlookApi.Nearby;
import hotline.api.query.OutlookApi.NearbyKind;
import hotline.api.view.EnteredSortie.Span;
import hotline.flight.FlownRoute;
import hotline.flight.Heights;
import hotline.flight.KnownTraffic;
import hotline.flight.Sortie;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.LevelBand;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Reduces volumes to the periods and heights that the profile of a flight draws. */
final class OutlookShapes {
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

  static List<Span> periodsOf(Stream<TimeInterval> periods) {
    return joined(periods.map(each -> spanOf(each, new Heights(Datum.STANDARD_PRESSURE, 0, 0))));
  }

  static Nearby of(KnownTraffic.Near near, Sentence name) {
    return new Nearby(
        near.source().notice() == null ? NearbyKind.KEEP_OUT : NearbyKind.FLIGHT,
        near.source().party(),
        name,
        joined(
            near.volumes().stream().map(it -> spanOf(it.volume().times(), it.volume().heights()))));
  }

  static Nearby of(KnownTraffic.Finding doubt, List<Extent> extents, Sentence name) {
    return new Nearby(
        NearbyKind.UNKNOWN_FLIGHT,
        doubt.source().party(),
        name,
        joined(extents.stream().map(it -> spanOf(it.times(), it.heights()))));
  }

  /** Returns the allocated bands of levels, each for as long as the route is in its region. */
  static List<Nearby> allocationsAlong(List<ExactVolume> route, Terms terms) {
    List<Nearby> found = new ArrayList<>();
    for (LevelAllocation.Share share : LevelAllocation.of(terms).shares()) {
      List<ExactVolume> inside =
          route.stream().filter(each -> share.cells().meets(each.volume().footprint())).toList();
      for (LevelBand band : inside.isEmpty() ? List.<LevelBand>of() : share.bands()) {
        Sentence name =
            Sentence.of("board.levels-of", TitleNames.party(share.party()), band.toString());
        var heights = new Heights(Datum.STANDARD_PRESSURE, band.floorFt(), band.ceilingFt());
        found.add(
            new Nearby(
                NearbyKind.LEVELS,
                share.party(),
                name,
                joined(inside.stream().map(each -> spanOf(each.volume().times(), heights)))));
      }
    }
    return found;
  }

  private static Span spanOf(TimeInterval times, HeightBand band) {
    return spanOf(times, new Heights(band.datum(), band.floor(), band.ceiling()));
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
