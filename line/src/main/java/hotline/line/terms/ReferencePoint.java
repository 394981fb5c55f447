package hotline.line.terms;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.key;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.line.base.Codecs;
import hotline.line.base.GeometryCodecs;
import hotline.line.base.Require;
import hotline.line.base.TermsWords;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.text.Sentence;
import java.util.List;

/**
 * A named location that all parties share, so that positions can be given as a bearing and distance
 * from it.
 */
public record ReferencePoint(String name, String title, Position position) {
  private static final String FORM = "NAME = TITLE = POSITION";
  private static final Codec<Long> DEGREES =
      Codec.integer(-Position.LNG_MAX_NANODEGREES, Position.LNG_MAX_NANODEGREES);

  private static final Codec<ReferencePoint> CODEC =
      RecordCodec.of(
              key(0, "name", NAME, ReferencePoint::name),
              key(1, "title", Codecs.TITLE, ReferencePoint::title),
              key(2, "lat", DEGREES, point -> point.position().latNanodegrees()),
              key(3, "lng", DEGREES, point -> point.position().lngNanodegrees()),
              (name, title, lat, lng) ->
                  new ReferencePoint(name, title, GeometryCodecs.canonical(lat, lng)))
          .inArray();

  public static final Clause<List<ReferencePoint>> CLAUSE =
      Clause.ofItems(
          12,
          "points",
          CODEC,
          64,
          SheetPart.list(
              SheetPart.eachLine(FORM), ReferencePoint::toSheetText, ReferencePoint::parse),
          ReferencePoint::name,
          each ->
              Sentence.of("clause.text.points", each.title, TermsWords.position(each.position)));

  public ReferencePoint {
    Require.title(title);
  }

  private String toSheetText() {
    return String.join(" = ", name, title, TermsWords.position(position));
  }

  private static ReferencePoint parse(String text) {
    String[] parts = SheetText.exactly(text, 3, FORM);
    return new ReferencePoint(
        SheetText.name(parts[0]), SheetText.title(parts[1]), TypedPosition.position(parts[2]));
  }
}
