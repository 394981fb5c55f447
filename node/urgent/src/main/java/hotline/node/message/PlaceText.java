package hotline.node.message;

import static hotline.airspace.typed.TypedDistance.NAUTICAL_MILE_MM;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedPosition;
import hotline.api.view.FlightViews;
import hotline.line.terms.ReferencePoint;
import hotline.line.terms.Terms;
import hotline.text.Sentence;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Formats positions and heights for display. */
public final class PlaceText {
  private static final long FULL_CIRCLE_DEGREES = 360;

  private PlaceText() {}

  /**
   * Describes a position by bearing and distance from the nearest reference point in the terms, or
   * by its coordinates if there is none.
   */
  public static FlightViews.Place describePosition(Position position, Optional<Terms> terms) {
    Optional<ReferencePoint> nearest =
        terms.flatMap(known ->
            known.referencePoints().stream()
                .min(
                    Comparator.comparingLong(
                        referencePoint -> referencePoint.position().distanceMm(position))));
    if (nearest.isEmpty()) {
      return new FlightViews.Place(
          position.latNanodegrees(),
          position.lngNanodegrees(),
          TypedPosition.readable(position),
          null,
          null,
          null);
    }
    Position from = nearest.get().position();
    long distanceMm = from.distanceMm(position);
    long bearing = distanceMm == 0 ? 0 : from.initialBearingMillidegrees(position);
    return new FlightViews.Place(
        position.latNanodegrees(),
        position.lngNanodegrees(),
        formatBearingAndDistance(nearest.get().title(), bearing, distanceMm),
        nearest.get().name(),
        bearing,
        distanceMm);
  }

  private static Sentence formatBearingAndDistance(
      String referencePointTitle, long bearingMillidegrees, long distanceMm) {
    long degrees = (bearingMillidegrees + 500) / 1000 % FULL_CIRCLE_DEGREES;
    return Sentence.of(
        "format.bearing-from",
        String.format(Locale.ROOT, "%03d°", degrees == 0 ? FULL_CIRCLE_DEGREES : degrees),
        String.format(Locale.ROOT, "%.1f NM", (double) distanceMm / NAUTICAL_MILE_MM),
        referencePointTitle);
  }

  /**
   * Returns the view of a height band, which has its limits both as numbers in the unit of its
   * datum and as text.
   */
  public static FlightViews.Band describeBand(HeightBand heights) {
    String floor = formatHeight(heights.datum(), heights.floor());
    return new FlightViews.Band(
        heights.datum(),
        heights.floor(),
        heights.ceiling(),
        heights.highest() == heights.floor()
            ? floor
            : floor + "–" + formatHeight(heights.datum(), heights.ceiling()));
  }

  private static String formatHeight(Datum datum, long height) {
    if (height == datum.least()) {
      return "GND";
    }
    if (height == datum.most()) {
      return "UNL";
    }
    if (datum == Datum.STANDARD_PRESSURE && height >= 0 && height % 100 == 0) {
      return TypedHeight.flightLevel(height / 100);
    }
    return (datum.isInFeet() ? height : Math.round(height / 1000.0)) + " " + datum.shownUnit();
  }
}
