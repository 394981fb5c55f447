package hotline.line.terms;

import static hotline.airspace.typed.TypedDistance.NAUTICAL_MILE_MM;
import static hotline.line.terms.Unit.DISTANCE;
import static hotline.line.terms.Unit.DURATION;
import static hotline.line.terms.Unit.FEET;
import static hotline.line.terms.Unit.HOUR_US;
import static hotline.line.terms.Unit.SECOND_US;

import hotline.airspace.AgreedMinima;
import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.line.body.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The agreed separation minima, and the buffers that are added around a flight path.
 *
 * @param horizontalMm the minimum horizontal distance, unless there is vertical separation
 * @param verticalFt the minimum vertical distance, unless there is horizontal separation
 * @param bufferHorizontalMm the buffer on each side of a path
 * @param bufferVerticalFt the buffer above and below it
 * @param bufferTimeUs the buffer before and after it
 * @param datumMarginFt the maximum assumed difference between W84 and standard-pressure heights
 */
public record SeparationTerms(
    long horizontalMm,
    long verticalFt,
    long bufferHorizontalMm,
    long bufferVerticalFt,
    long bufferTimeUs,
    long datumMarginFt) {
  static final long HORIZONTAL_DISTANCE_MAX_MM = 1_000_000_000;
  static final long VERTICAL_DISTANCE_MAX_FT = 50_000;

  private static final NumericClauseBuilder<SeparationTerms> NUMERIC_FIELDS =
      new NumericClauseBuilder<>(numbers ->
          new SeparationTerms(
              numbers[0], numbers[1], numbers[2], numbers[3], numbers[4], numbers[5]))
          .beginParagraph("separation", Kind.NOTICE, Kind.NOTICE_STATE, Kind.CONFLICT)
          .addNumber(
              "separation-horizontal",
              SeparationTerms::horizontalMm,
              DISTANCE,
              1,
              HORIZONTAL_DISTANCE_MAX_MM)
          .addNumber(
              "separation-vertical", SeparationTerms::verticalFt, FEET, 1, VERTICAL_DISTANCE_MAX_FT)
          .beginParagraph("buffers", Kind.NOTICE, Kind.CONFLICT)
          .addNumber(
              "buffer-horizontal",
              SeparationTerms::bufferHorizontalMm,
              DISTANCE,
              0,
              HORIZONTAL_DISTANCE_MAX_MM)
          .addNumber(
              "buffer-vertical",
              SeparationTerms::bufferVerticalFt,
              FEET,
              0,
              VERTICAL_DISTANCE_MAX_FT)
          .addNumber("buffer-time", SeparationTerms::bufferTimeUs, DURATION, 0, HOUR_US)
          .beginParagraph(
              "datums",
              Kind.STATUS,
              Kind.OFFER,
              Kind.OFFER_ACCEPT,
              Kind.NOTICE,
              Kind.NOTICE_STATE,
              Kind.CONFLICT)
          .addNumber(
              "datum-margin",
              SeparationTerms::datumMarginFt,
              FEET,
              0,
              HeightBand.DATUM_MARGIN_MAX_FEET);

  public static final Clause<SeparationTerms> CLAUSE =
      NUMERIC_FIELDS.buildClause(
          7,
          "separation",
          new SeparationTerms(
              5 * NAUTICAL_MILE_MM, 1_000, 5 * NAUTICAL_MILE_MM / 2, 500, 30 * SECOND_US, 3_000));

  public SeparationTerms {
    NUMERIC_FIELDS.checkBounds(
        horizontalMm,
        verticalFt,
        bufferHorizontalMm,
        bufferVerticalFt,
        bufferTimeUs,
        datumMarginFt);
  }

  /** Returns the general minima. See {@link Terms#minima} for those between particular flights. */
  public Minima minima() {
    return new Minima(horizontalMm, verticalFt, datumMarginFt);
  }

  /** Returns the minima at each place and height on a line with the given zones. */
  public AgreedMinima minimaWith(List<Zone> zones) {
    List<AgreedMinima.Zone> withMinima = new ArrayList<>();
    for (Zone zone : zones) {
      ZoneMinima own = zone.minima();
      if (own != null) {
        own = NonRvsmZone.is(zone) ? NonRvsmZone.minimaOf(own, this) : own;
        Optional<ZoneLevels> levels = Optional.ofNullable(own.levels());
        withMinima.add(
            new AgreedMinima.Zone(
                zone.title(),
                zone.cells(),
                own.minima(),
                levels.flatMap(ZoneLevels::floorFt).orElse(AgreedMinima.Zone.NO_FLOOR),
                levels.flatMap(ZoneLevels::ceilingFt).orElse(AgreedMinima.Zone.NO_CEILING)));
      }
    }
    return AgreedMinima.of(minima(), withMinima);
  }
}
