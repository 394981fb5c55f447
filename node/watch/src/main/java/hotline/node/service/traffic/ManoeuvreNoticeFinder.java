package hotline.node.service.traffic;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.node.service.common.NoticeText;
import hotline.node.watch.WatchContext;
import hotline.node.watch.keepout.KeepOutObstacle;
import hotline.traffic.report.Place;
import hotline.traffic.watch.Advice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the notices whose airspace an aircraft would enter if it followed an advised manoeuvre.
 *
 * <p>Each leg of the path is approximated by its enclosing circle, its height range and its time
 * range. The approximation never misses a notice, but may report one that the aircraft passes at a
 * distance of up to half a leg. A notice that the aircraft is already inside is not reported. If
 * another party's volumes have not been disclosed to this node, only the notice's extents are
 * known, and it is reported as <em>possibly</em> entered.
 */
final class ManoeuvreNoticeFinder {
  private static final int COVERING_CELLS_MAX = 32;
  private static final int CHECKED_NOTICES_MAX = 200;

  private final WatchContext context;

  ManoeuvreNoticeFinder(WatchContext context) {
    this.context = context;
  }

  /**
   * The notices whose airspace an aircraft would enter during a manoeuvre, each named by its party
   * and short reference.
   *
   * @param possible the notices that the aircraft might enter, of which only the extents are known
   * @param keepOuts the keep-outs that it would enter
   */
  record EnteredNotices(
      List<String> notices, List<String> possible, List<KeepOutObstacle> keepOuts) {}

  /**
   * Finds the notices whose airspace the aircraft would enter during an advised manoeuvre.
   *
   * @param usesGeometricHeights true if the advice uses geometric heights rather than pressure
   *     altitudes
   */
  EnteredNotices findEnteredNotices(Advice advice, boolean usesGeometricHeights) {
    List<Volume> legs = new ArrayList<>();
    for (int i = 0; i + 1 < advice.way().size(); i++) {
      legs.add(volumeAroundLeg(advice.way().get(i), advice.way().get(i + 1), usesGeometricHeights));
    }
    if (legs.isEmpty()) {
      return new EnteredNotices(List.of(), List.of(), List.of());
    }
    long marginFt = context.terms().map(terms -> terms.separation().datumMarginFt()).orElse(3_000L);
    Extent enclosing = enclosingExtent(legs);
    List<Notice> candidates =
        context.notices().findOverlapping(enclosing, marginFt, /* includeOwn= */ true);
    Set<String> entered = new TreeSet<>();
    Set<String> possible = new TreeSet<>();
    candidates.stream()
        .limit(CHECKED_NOTICES_MAX)
        .forEach(notice -> {
          String name = notice.party() + " " + NoticeText.shortReference(notice.entity());
          Collection<ExactVolume> volumes = context.flights().volumesOf(notice.versionRef());
          if (volumes.isEmpty()) {
            if (legs.stream().anyMatch(leg -> overlapsAnyExtent(notice, leg, marginFt))
                && !overlapsAnyExtent(notice, legs.getFirst(), marginFt)) {
              possible.add(name);
            }
          } else if (legs.stream().anyMatch(leg -> overlapsAnyVolume(volumes, leg, marginFt))
              && !overlapsAnyVolume(volumes, legs.getFirst(), marginFt)) {
            entered.add(name);
          }
        });
    List<KeepOutObstacle> keepOuts =
        context.keepOuts().obstacles().stream()
            .filter(each ->
                legs.stream().anyMatch(leg -> overlaps(each, leg, marginFt))
                    && !overlaps(each, legs.getFirst(), marginFt))
            .toList();
    return new EnteredNotices(List.copyOf(entered), List.copyOf(possible), keepOuts);
  }

  private static boolean overlaps(KeepOutObstacle keepOut, Volume leg, long marginFt) {
    return keepOut.volumes().stream().anyMatch(each -> each.overlaps(leg, marginFt));
  }

  private static boolean overlapsAnyVolume(
      Collection<ExactVolume> volumes, Volume leg, long marginFt) {
    return volumes.stream().anyMatch(each -> each.volume().overlaps(leg, marginFt));
  }

  private static boolean overlapsAnyExtent(Notice notice, Volume leg, long marginFt) {
    return notice.extents().stream()
        .anyMatch(each ->
            each.times().overlaps(leg.times())
                && each.heights().overlaps(leg.heights(), marginFt)
                && each.cells().meets(leg.footprint()));
  }

  static Circle circleAroundLeg(Advice.Point from, Advice.Point to) {
    Position start = toPosition(from.place());
    Position end = toPosition(to.place());
    long distanceMm = start.distanceMm(end);
    Position middle =
        distanceMm == 0
            ? start
            : start.toward(start.initialBearingMillidegrees(end), distanceMm / 2);
    return new Circle(middle, distanceMm / 2 + 1_000);
  }

  private static Volume volumeAroundLeg(
      Advice.Point from, Advice.Point to, boolean usesGeometricHeights) {
    return new Volume(
        circleAroundLeg(from, to),
        toPaddedHeightBand(
            Math.min(from.heightFt(), to.heightFt()),
            Math.max(from.heightFt(), to.heightFt()),
            usesGeometricHeights),
        new TimeInterval(from.timeUs(), to.timeUs()));
  }

  private static HeightBand toPaddedHeightBand(
      long lowFt, long highFt, boolean usesGeometricHeights) {
    Datum datum = usesGeometricHeights ? Datum.W84 : Datum.STANDARD_PRESSURE;
    double unitsPerFoot = usesGeometricHeights ? Datum.TENTHS_OF_MM_PER_FOOT / 10.0 : 1;
    return new HeightBand(
        datum,
        Math.clamp(Math.round((lowFt - 1) * unitsPerFoot), datum.least(), datum.most() - 2),
        Math.clamp(Math.round((highFt + 1) * unitsPerFoot), datum.least() + 2, datum.most()));
  }

  private static Extent enclosingExtent(List<Volume> legs) {
    List<Cells> cells =
        legs.stream()
            .map(each -> Cells.covering(each.footprint(), Cells.LEVEL_MAX, COVERING_CELLS_MAX))
            .toList();
    long low = legs.stream().mapToLong(each -> each.heights().floor()).min().orElseThrow();
    long high = legs.stream().mapToLong(each -> each.heights().ceiling()).max().orElseThrow();
    return new Extent(
        Cells.union(cells, COVERING_CELLS_MAX),
        new HeightBand(legs.getFirst().heights().datum(), low, high),
        new TimeInterval(legs.getFirst().times().startUs(), legs.getLast().times().endUs()));
  }

  static Position toPosition(Place place) {
    return new Position(place.latNanodegrees(), place.lngNanodegrees());
  }
}
