package hotline.node.service.guidance;

import hotline.airspace.typed.TypedPosition;
import hotline.alarms.TitleNames;
import hotline.api.input.AreaWording;
import hotline.node.service.common.ViewContext;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts entered places into the words of a radio call. Names stay, and coordinates are replaced. */
public record SpokenPlaces(AreaWording wording) {
  private static final Pattern COORDINATES =
      Pattern.compile("(?i)\\d[\\d.°'′]{0,14} ?[NS],? ?\\d[\\d.°'′]{0,14} ?[EW]\\b");

  /** Returns the words that use the party's own points, the points of the terms and the towns. */
  public static SpokenPlaces in(ViewContext context) {
    return new SpokenPlaces(context.placeNames().areaWording());
  }

  /** Returns a place, or a text with several places, as it is read out. */
  Sentence of(String entered) {
    return describe(entered).orElseGet(() -> replaceCoordinatesIn(entered));
  }

  private Optional<Sentence> describe(String coordinates) {
    return TypedPosition.read(coordinates).asOptional().map(wording::describePoint);
  }

  private Sentence replaceCoordinatesIn(String text) {
    List<Object> parts = new ArrayList<>();
    Matcher found = COORDINATES.matcher(text);
    int end = 0;
    while (found.find()) {
      Optional<Sentence> spoken = describe(found.group());
      if (spoken.isPresent()) {
        parts.add(new TitleNames.Identifier(text.substring(end, found.start())));
        parts.add(spoken.get());
        end = found.end();
      }
    }
    parts.add(new TitleNames.Identifier(text.substring(end)));
    return Sentence.join("", parts);
  }
}
