package hotline.line.terms;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.key;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.line.base.Codecs;
import hotline.line.base.GeometryCodecs;
import hotline.line.base.QuantityFormat;
import hotline.line.base.Require;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.text.Sentence;
import java.util.List;

/**
 * A named location that all parties share, so that positions can be given as a bearing and distance
 * from it.
 */
public record ReferencePoint(String name, String title, Position position) {
  private static final String SHEET_SYNTAX = "NAME = TITLE = POSITION";
  private static final Codec<Long> NANODEGREES_CODEC =
      Codec.integer(-Position.LNG_MAX_NANODEGREES, Position.LNG_MAX_NANODEGREES);

  private static final Codec<ReferencePoint> CODEC =
      RecordCodec.of(
              key(0, "name", NAME, ReferencePoint::name),
              key(1, "title", Codecs.TITLE, ReferencePoint::title),
              key(2, "lat", NANODEGREES_CODEC, point -> point.position().latNanodegrees()),
              key(3, "lng", NANODEGREES_CODEC, point -> point.position().lngNanodegrees()),
              (name, title, lat, lng) ->
                  new ReferencePoint(
                      name, title, GeometryCodecs.requireCanonicalPosition(lat, lng)))
          .inArray();

  public static final Clause<List<ReferencePoint>> CLAUSE =
      Clause.ofItems(
          12,
          "points",
          CODEC,
          64,
          SheetBinding.valueList(
              SheetBinding.onePerLineHint(SHEET_SYNTAX),
              ReferencePoint::toSheetText,
              ReferencePoint::parse),
          ReferencePoint::name,
          each ->
              Sentence.of(
                  "clause.text.points", each.title, QuantityFormat.formatPosition(each.position)));

  public ReferencePoint {
    Require.nonBlankTitle(title);
  }

  private String toSheetText() {
    return String.join(" = ", name, title, QuantityFormat.formatPosition(position));
  }

  private static ReferencePoint parse(String text) {
    String[] parts = SheetText.splitIntoExactPartCount(text, 3, SHEET_SYNTAX);
    return new ReferencePoint(
        SheetText.parseName(parts[0]),
        SheetText.parseTitle(parts[1]),
        TypedPosition.position(parts[2]));
  }
}
