package hotline.formats;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.formats.freetext.DescribedArea;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Determines the area of a NOTAM. The figures of item E) are used if all of its text was
 * interpreted. Otherwise the circle of item Q) is enlarged to contain whatever the text can mean.
 */
final class NotamArea {
  /**
   * The circle of the Q line.
   *
   * @param atAerodrome whether the NOTAM's scope includes an aerodrome
   */
  record QCircle(Position centre, long radiusMm, boolean atAerodrome) {}

  /** Allows for a centre that is truncated to minutes, and a radius that is rounded to miles. */
  private static final long Q_ROUNDING_MM = 2 * TypedDistance.NAUTICAL_MILE_MM;

  /** The radius that NOTAM offices use by default for anything at an aerodrome. */
  private static final long AERODROME_DEFAULT_RADIUS_MM = 5 * TypedDistance.NAUTICAL_MILE_MM;

  private NotamArea() {}

  static void addShapes(String text, @Nullable QCircle circle, AirspaceItem item) {
    DescribedArea area = DescribedArea.of(text);
    Optional<String> uninterpreted = area.uninterpretedPart();
    // A circle that is larger than the figures need may include an area that the text only names.
    boolean mayOmitNamedArea =
        circle != null
            && area.namesPublishedArea()
            && circle.radiusMm() > area.reachMm(circle.centre()) + Q_ROUNDING_MM;
    if (!area.figures().isEmpty() && uninterpreted.isEmpty() && !mayOmitNamedArea) {
      addFigures(area, item);
      if (circle != null) {
        warnIfCircleDisagrees(area, circle, item);
      }
    } else if (circle != null) {
      addEnclosingCircle(area, circle, item);
    } else if (!area.positions().isEmpty()) {
      // Without Q), nothing confirms that the text names the extremes of the area.
      Position centre = area.positions().getFirst();
      if (area.reachMm(centre) == 0) {
        throw new BadInput("import.notam-area");
      }
      item.shapes.add(circleOfWholeMiles(centre, area.reachMm(centre)));
      item.warnings.add(Sentence.of("import.not-understood", uninterpreted.orElse("")));
    } else {
      throw new BadInput("import.notam-area");
    }
  }

  private static void addFigures(DescribedArea area, AirspaceItem item) {
    for (DescribedArea.Figure figure : area.figures()) {
      item.shapes.add(
          figure.radiusMm() == 0
              ? Shape.of(Shape.Kind.RING, figure.points(), 0)
              : Shape.around(figure.points(), figure.radiusMm()));
    }
    if (area.isEnlarged()) {
      item.notes.add(Sentence.of("import.note.full-circle"));
    }
  }

  private static void warnIfCircleDisagrees(DescribedArea area, QCircle circle, AirspaceItem item) {
    long extentMm = area.reachMm(area.positions().getFirst());
    if (circle.radiusMm() > 2 * extentMm + AERODROME_DEFAULT_RADIUS_MM) {
      item.warnings.add(Sentence.of("import.notam-partial"));
    }
    // A position outside the circle may be mistyped.
    if (area.positions().stream()
        .anyMatch(at -> circle.centre().distanceMm(at) > circle.radiusMm() + Q_ROUNDING_MM)) {
      item.warnings.add(Sentence.of("import.notam-outside"));
    }
  }

  private static void addEnclosingCircle(DescribedArea area, QCircle circle, AirspaceItem item) {
    long allowedMm = circle.radiusMm() + Q_ROUNDING_MM;
    long reachMm = area.reachMm(circle.centre());
    // A distance from a named place is measured from a centre that Q) gives only roughly.
    long neededMm = reachMm + (area.positions().isEmpty() ? Q_ROUNDING_MM : 0);
    item.shapes.add(circleOfWholeMiles(circle.centre(), Math.max(allowedMm, neededMm)));
    item.notes.add(Sentence.of("import.note.q-circle"));
    // These radii do not depend on the size of an area that the text only names.
    boolean isDefaultRadius =
        circle.radiusMm() == AERODROME_DEFAULT_RADIUS_MM
            ? circle.atAerodrome() || area.namesControlledAirspace()
            : circle.radiusMm() == 0 && area.positions().isEmpty();
    boolean hasNoSize =
        isDefaultRadius
            && area.figures().isEmpty()
            && area.longestLengthMm() == 0
            && item.setAsideReason == null;
    area.unreadablePart()
        .or(area::featureBoundaryPart)
        .or(() -> Optional.of(AirspaceItem.truncate(area.text())).filter(_ -> hasNoSize))
        .or(() -> area.uninterpretedPart().filter(_ -> reachMm > allowedMm))
        .ifPresent(part -> item.warnings.add(Sentence.of("import.not-understood", part)));
  }

  private static Shape circleOfWholeMiles(Position centre, long radiusMm) {
    long mile = TypedDistance.NAUTICAL_MILE_MM;
    return Shape.circle(centre, Math.ceilDiv(radiusMm, mile) * mile);
  }
}
