package hotline.line.terms;

import static hotline.record.cbor.Key.addedKey;
import static hotline.record.cbor.Key.key;

import hotline.airspace.Minima;
import hotline.line.base.Codecs;
import hotline.line.base.QuantityFormat;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.text.Sentence;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The separation minima of a zone, where they differ from the general minima.
 *
 * @param horizontalMm the minimum horizontal distance, unless there is vertical separation
 * @param verticalFt the minimum vertical distance, unless there is horizontal separation
 * @param levels where the minima apply, or null if they apply at all heights
 */
public record ZoneMinima(long horizontalMm, long verticalFt, @Nullable ZoneLevels levels) {
  static final Codec<ZoneMinima> CODEC =
      RecordCodec.of(
              key(0, "horizontalMm", Codecs.NON_NEGATIVE_INTEGER, ZoneMinima::horizontalMm),
              key(1, "verticalFt", Codecs.NON_NEGATIVE_INTEGER, ZoneMinima::verticalFt),
              addedKey(2, "levels", ZoneLevels.CODEC, each -> Optional.ofNullable(each.levels())),
              (horizontalMm, verticalFt, levels) ->
                  new ZoneMinima(horizontalMm, verticalFt, levels.orElse(null)))
          .inArray();

  /** Creates minima that apply at all heights. */
  public ZoneMinima(long horizontalMm, long verticalFt) {
    this(horizontalMm, verticalFt, null);
  }

  public ZoneMinima {
    Unit.DISTANCE.requireInRange(
        "separation-horizontal", horizontalMm, 1, SeparationTerms.HORIZONTAL_DISTANCE_MAX_MM);
    Unit.FEET.requireInRange(
        "separation-vertical", verticalFt, 1, SeparationTerms.VERTICAL_DISTANCE_MAX_FT);
  }

  /** Returns the separation minima between two flights. */
  public Minima minima() {
    return new Minima(horizontalMm, verticalFt);
  }

  Sentence describe() {
    Sentence distances =
        Sentence.of(
            "clause.text.separation",
            Unit.DISTANCE.format(horizontalMm),
            Unit.FEET.format(verticalFt));
    return levels == null
        ? distances
        : Sentence.of(
            "clause.text.minima-levels", distances, levels.floorText(), levels.ceilingText());
  }

  String toSheetText() {
    return QuantityFormat.formatDistance(horizontalMm)
        + " = "
        + SheetText.formatFeet(verticalFt)
        + (levels == null ? "" : " = " + levels.floorText() + " to " + levels.ceilingText());
  }
}
