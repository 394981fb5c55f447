package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.line.commitment.ExactVolume;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The point of a new plan to which an airborne aircraft flies first.
 *
 * @param knots the speed on the way there, or 0 for an area
 * @param halfWidthMm how far the plan's corridor reaches beyond the point
 * @param startUs when the plan sets out for it, or 0 if it has
 * @param arrivalUs when the plan reaches it
 * @param isLast whether a sortie ends there
 */
record NextPoint(
    Position position,
    double knots,
    long halfWidthMm,
    long marginUs,
    long startUs,
    long arrivalUs,
    boolean isLast) {
  private static final long NM_MM = 1_852_000;

  boolean isTimed() {
    return knots >= 1;
  }

  /**
   * Returns the end of the leg that a plan has when the pilot has reacted, or else its next area.
   *
   * @param ahead the plan's volumes that have not ended
   * @param turns whether the aircraft is told to turn to a leg, which the plan may begin later
   */
  static NextPoint of(
      FlownRoute plan, List<ExactVolume> ahead, long fromUs, long marginMaxUs, boolean turns) {
    long atUs = fromUs + ChangeOfPlan.REACTION_US;
    Sortie sortie = plan.sortie();
    for (int i = 0; sortie != null && i < sortie.legs().size(); i++) {
      Sortie.Leg leg = sortie.legs().get(i);
      if (!leg.isStay()
          && (turns || leg.startUs() <= atUs)
          && (leg.endUs() > atUs || leg.startUs() >= fromUs)) {
        Position from = i == 0 ? sortie.origin() : sortie.legs().get(i - 1).place();
        return new NextPoint(
            leg.place(),
            knotsOf(from, leg.place(), leg.endUs() - leg.startUs()),
            halfWidthMm(ahead, leg.place()),
            Math.min(marginMaxUs, sortie.marginAtEndUs(i)),
            leg.startUs(),
            leg.endUs(),
            sortie.legs().stream().skip(i + 1L).allMatch(Sortie.Leg::isStay));
      }
    }
    List<PathPoint> points =
        ahead.stream()
            .takeWhile(each -> each.path() != null)
            .flatMap(each -> Objects.requireNonNull(each.path()).points().stream())
            .distinct()
            .toList();
    if (points.size() < 2 || points.getFirst().timeUs() > atUs) {
      Circle area = FootprintEdges.circleAround(List.of(ahead.getFirst().volume().footprint()));
      return new NextPoint(area.centre(), 0, NM_MM, 0, 0, atUs, false);
    }
    int end = 1;
    while (end < points.size() - 1 && (points.get(end).timeUs() <= atUs || !turnsAt(points, end))) {
      end++;
    }
    PathPoint from = points.get(end - 1);
    PathPoint to = points.get(end);
    return new NextPoint(
        to.position(),
        knotsOf(from.position(), to.position(), to.timeUs() - from.timeUs()),
        halfWidthMm(ahead, to.position()),
        ChangeOfPlan.REACTION_US,
        0,
        to.timeUs(),
        false);
  }

  private static boolean turnsAt(List<PathPoint> points, int index) {
    Position before = points.get(index - 1).position();
    Position at = points.get(index).position();
    Position after = points.get(index + 1).position();
    return (double) before.distanceMm(after)
        < 0.999 * (double) (before.distanceMm(at) + at.distanceMm(after));
  }

  private static long halfWidthMm(List<ExactVolume> ahead, Position point) {
    return Math.max(
        NM_MM,
        ahead.stream()
            .flatMap(each ->
                each.volume().footprint() instanceof Outline it && it.contains(point)
                    ? Stream.of(it)
                    : Stream.empty())
            .flatMapToLong(each -> each.vertices().stream().mapToLong(point::distanceMm))
            .min()
            .orElse(0));
  }

  private static double knotsOf(Position from, Position to, long us) {
    return 3.6e9 * (double) from.distanceMm(to) / NM_MM / (double) Math.max(1, us);
  }
}
