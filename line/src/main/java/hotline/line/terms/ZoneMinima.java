package hotline.line.terms;

import static hotline.record.cbor.Key.key;

import hotline.airspace.Minima;
import hotline.line.base.Codecs;
import hotline.line.base.TermsWords;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.text.Sentence;

/**
 * How far apart aircraft are kept in one zone, where that is another distance than elsewhere.
 *
 * @param horizontalMm least distance over the ground, where the vertical one is not kept
 * @param verticalFt least distance in height, where the horizontal one is not kept
 */
public record ZoneMinima(long horizontalMm, long verticalFt) {
  static final Codec<ZoneMinima> CODEC =
      RecordCodec.of(
              key(0, "horizontalMm", Codecs.NUMBER, ZoneMinima::horizontalMm),
              key(1, "verticalFt", Codecs.NUMBER, ZoneMinima::verticalFt),
              ZoneMinima::new)
          .inArray();

  public ZoneMinima {
    Unit.DISTANCE.require(
        "separation-horizontal", horizontalMm, 1, SeparationTerms.HORIZONTAL_MAX_MM);
    Unit.FEET.require("separation-vertical", verticalFt, 1, SeparationTerms.VERTICAL_MAX_FT);
  }

  /** The minima between two flights. */
  public Minima minima() {
    return new Minima(horizontalMm, verticalFt);
  }

  Sentence text() {
    return Sentence.of(
        "clause.text.separation", Unit.DISTANCE.shown(horizontalMm), Unit.FEET.shown(verticalFt));
  }

  String typed() {
    return TermsWords.distance(horizontalMm) + " = " + SheetText.feet(verticalFt);
  }
}
