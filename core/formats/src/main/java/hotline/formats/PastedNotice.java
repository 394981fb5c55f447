package hotline.formats;

import hotline.airspace.Circle;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.formats.freetext.DescribedArea;
import hotline.formats.freetext.DescribedArea.Arc;
import hotline.formats.freetext.DescribedArea.Figure;
import hotline.formats.freetext.PlainWording;
import hotline.formats.freetext.StatedHeight;
import hotline.formats.freetext.StatedTime;
import hotline.formats.freetext.UnusedGeometry;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A public notice, or a part of one, that a user has pasted in order to describe a single area. It
 * is read like an imported NOTAM, but anything that an import would estimate is refused.
 */
public final class PastedNotice {
  private static final int PIECES_PER_ARC = 90;
  private static final int ARCS_MAX = 12;

  private static final Pattern SCHEDULE_PATTERN =
      Pattern.compile(
          "\\b(?:DAILY|DLY|NIGHTLY|EVERY|WEEKDAYS|WEEKENDS?|HJ|HN|SR ?- ?SS|SS ?- ?SR"
              + "|(?:MON|TUE|WED|THU|FRI|SAT|SUN)[-, ]+(?:MON|TUE|WED|THU|FRI|SAT|SUN|\\d{4}))\\b"
              + "|\\b\\d{4}-\\d{4}\\b.{1,20}\\b\\d{4}-\\d{4}\\b");

  private static final int SCHEDULE_CHARS_MAX = 200;

  /** Matches a schedule together with the times and dates around it. */
  private static final Pattern SCHEDULE_PHRASE_PATTERN =
      Pattern.compile(
          "(?:\\b\\d{4}Z?(?: TO |-)\\d{4}Z?(?: UTC)?,? (?:AND )?){0,6}(?:"
              + SCHEDULE_PATTERN.pattern()
              + ").*?(?=[.§^]| IN AREA| WI\\b| \\d{10}-|$)");

  /** Matches the text before a list of corners that is not closed, if it announces an area. */
  private static final Pattern AREA_INTRODUCTION_PATTERN =
      Pattern.compile(
          "(?:^|[.:]|\\bBY(?:[;,]| [^§]{0,80}"
              + " IN)?|\\b(?:AREA|ZONE|AIRSPACE|ACT|BOUND\\w*|(?:DE)?LIMITED"
              + "|ENCLOSED|DEFINED|WI|WITHIN|AS|COORD\\w*|PSNS?|POINTS|POLYGON|CORRIDOR|LIMITS)\\b[^§]{0,80})["
              + " (]*(?:1\\) ?)?§");

  /** Matches a list of positions, if nothing beside it could be a further point. */
  private static final Pattern COMPLETE_LIST_PATTERN =
      Pattern.compile("(?<!- ?| TO ?)§[ ,]*(?:[.()^]|SFC|GND|$)");

  private final String text;
  private final Map<String, String> fields;
  private final String description;
  private final DescribedArea area;

  /**
   * Reads a notice.
   *
   * @param marginMm the margin that the user has typed beside it, or 0
   * @throws BadInput if it gives a distance in two units that disagree
   */
  public PastedNotice(String pasted, long marginMm) {
    text = normalise(pasted);
    Map<String, String> found = NotamFields.split(text);
    // The FAA letters its paragraphs, and a navigational warning its corners, like fields.
    boolean hasOtherLetters =
        !found.containsKey("Q")
            && (text.matches("(?s)!?FDC .*")
                || !DescribedArea.of(found.getOrDefault("A", "")).positions().isEmpty());
    fields = found.containsKey("E") && !hasOtherLetters ? found : Map.of();
    description =
        fields.getOrDefault("E", normalise(withMetres(pasted))).replaceAll("\\s+", " ").strip();
    area =
        DescribedArea.ofOutline(
            PlainWording.withoutConversions(description), !fields.isEmpty(), marginMm);
  }

  private static String normalise(String pasted) {
    // An e-mail program begins each line of a quoted notice with ">".
    return (pasted.startsWith(">") ? pasted.replaceAll("(?m)^[> ]+", "") : pasted)
        .toUpperCase(Locale.ROOT)
        .replaceAll("\\p{Pd}", "-")
        .replaceAll("[\\u200b\\ufeff]", "")
        .lines()
        .map(line -> CyrillicNotams.toIcao(line.replaceAll("\\h+", " ").strip()))
        .collect(Collectors.joining("\n"));
  }

  /**
   * Spells out a small m after 100 or more, if the text also has capitals. Charts use m for metres
   * and M for miles, and conversion to upper case would lose the difference.
   */
  private static String withMetres(String pasted) {
    return pasted.chars().anyMatch(Character::isUpperCase)
        ? pasted.replaceAll("(?<![\\d.,])([1-9]\\d\\d)\\s?m\\b(?!/)", "$1 metres")
        : pasted;
  }

  /** Returns whether the text has the fields of a NOTAM, or a position in one of its notations. */
  public boolean isRecognised() {
    return !fields.isEmpty() || !area.positions().isEmpty();
  }

  /** Returns the only figure, with a straight edge for each arc, or throws {@link BadInput}. */
  public Figure figure() {
    if (text.contains("NOTAMC")) {
      throw new BadInput("keep-out.refused.unread", "NOTAMC");
    }
    UnusedGeometry unused = area.unused();
    if (unused.excludesAirspace()) {
      throw new BadInput("keep-out.refused.exclusion");
    }
    if (hasSeveralAreas()) {
      throw new BadInput("keep-out.refused.several");
    }
    if (area.figures().stream().anyMatch(each -> each.points().size() > Outline.VERTICES_MAX)) {
      throw new BadInput("input.impossible.footprint", Outline.VERTICES_MAX);
    }
    Optional<String> unread =
        unused
            .excerpt()
            .or(() ->
                textsBesideDescription()
                    .filter(each -> each.longestLengthMm() > 0)
                    .map(each -> AirspaceItem.truncate(each.text()))
                    .findFirst());
    if (unread.isPresent() || area.figures().isEmpty() || !isComplete(area.figures().getFirst())) {
      throw new BadInput(
          "keep-out.refused.unread", unread.orElse(AirspaceItem.truncate(description)));
    }
    requireUnambiguousDistances();
    return area.figures().getFirst();
  }

  /** Throws {@link BadInput} if a distance has two readings, such as {@code 3M} at sea. */
  public void requireUnambiguousDistances() {
    area.ambiguity()
        .ifPresent(each -> {
          throw new BadInput(each.message());
        });
  }

  /** Returns the parts of a NOTAM that should contain no geometry, including its heading. */
  private Stream<DescribedArea> textsBesideDescription() {
    return fields.isEmpty()
        ? Stream.empty()
        : Stream.concat(
                Stream.of(NotamFields.MARKER_PATTERN.split(text, 2)[0].replace('\n', ' ')),
                fields.entrySet().stream()
                    .filter(each -> !List.of("Q", "E", "F", "G").contains(each.getKey()))
                    .map(Map.Entry::getValue))
            .map(DescribedArea::of);
  }

  private boolean hasSeveralAreas() {
    return area.figures().stream().map(Figure::points).distinct().count() > 1
        || area.figures().stream().filter(each -> each.radiusMm() > 0).count() > 1
        || Stream.concat(
                textsBesideDescription(),
                Stream.of("F", "G").map(each -> DescribedArea.of(fields.getOrDefault(each, ""))))
            .anyMatch(each -> !each.positions().isEmpty())
        || fields.getOrDefault("A", "").contains("PART ");
  }

  private boolean isComplete(Figure figure) {
    List<Position> points = figure.points();
    return area.arcs().size() <= (figure.radiusMm() == 0 ? ARCS_MAX : 0)
        && (points.getFirst().equals(points.getLast())
            || (COMPLETE_LIST_PATTERN.matcher(area.remainder()).find()
                && ((figure.radiusMm() > 0 && !area.remainder().contains(", §"))
                    || AREA_INTRODUCTION_PATTERN.matcher(area.remainder()).find())));
  }

  /**
   * Returns polygons that together form the area if it has arcs or a margin, and otherwise an empty
   * list. An arc without a direction counts as its full circle.
   */
  public List<List<Position>> curvedParts() {
    Figure figure = figure();
    List<Position> points = figure.points();
    List<List<Position>> parts = new ArrayList<>();
    if (area.figures().size() > 1) {
      parts.add(points);
      parts.addAll(
          ChartLines.bandsAround(
              Stream.concat(points.stream(), Stream.of(points.getFirst())).toList(),
              figure.radiusMm()));
    } else if (!area.arcs().isEmpty()) {
      // The radii of an arc seldom agree exactly, and it can bulge inward or outward.
      parts.add(trace(points, Collections::min));
      parts.add(trace(points, Collections::max));
      area.arcs().stream()
          .filter(arc -> arc.turn() == 0)
          .forEach(arc ->
              parts.add(
                  AreaGeometry.ringAround(
                      new Circle(arc.centre(), Collections.max(arc.radiiMm())))));
    }
    return parts;
  }

  private List<Position> trace(List<Position> corners, ToLongFunction<List<Long>> chooseRadius) {
    List<Position> ring = new ArrayList<>();
    for (int i = 0; i < corners.size(); i++) {
      ring.add(corners.get(i));
      for (Arc arc : area.arcs()) {
        if (arc.turn() != 0
            && arc.from().equals(corners.get(i))
            && arc.to().equals(corners.get((i + 1) % corners.size()))) {
          long start = arc.centre().initialBearingMillidegrees(arc.from());
          long sweep =
              Math.floorMod(
                  arc.turn() * (arc.centre().initialBearingMillidegrees(arc.to()) - start),
                  360_000L);
          for (int piece = 0; piece <= PIECES_PER_ARC; piece++) {
            ring.add(
                arc.centre()
                    .toward(
                        Math.floorMod(
                            start + arc.turn() * sweep * piece / PIECES_PER_ARC, 360_000L),
                        chooseRadius.applyAsLong(arc.radiiMm())));
          }
        }
      }
    }
    return ring;
  }

  /** Returns whether a full circle stands for a sector, a ring, an ellipse or an arc. */
  public boolean usesFullCircle() {
    return area.isEnlarged()
        || area.arcs().stream().anyMatch(arc -> arc.turn() == 0)
        || (figure().points().size() == 1
            && description.matches(".*\\b(?:SECTOR|SEMI|HALF|BTN \\S+ ?(?:NM|KM)).*"));
  }

  /** Returns whether the description mentions heights or times, which are never taken from it. */
  public boolean mentionsLimits() {
    return !StatedHeight.findAll(description).isEmpty()
        || !StatedTime.findAll(area.remainder()).isEmpty()
        || description.matches(".*\\b\\d{6}Z.*");
  }

  /** Returns the words of the notice's schedule, if it has one. */
  public Optional<String> schedule() {
    Stream<String> inText =
        SCHEDULE_PHRASE_PATTERN
            .matcher(area.remainder())
            .results()
            .map(each -> each.group().strip());
    String all =
        Stream.concat(Stream.ofNullable(fields.get("D")), inText)
            .distinct()
            .collect(Collectors.joining("; "));
    return Optional.of(
            all.length() > SCHEDULE_CHARS_MAX ? all.substring(0, SCHEDULE_CHARS_MAX) + "…" : all)
        .filter(each -> !each.isEmpty());
  }

  /** Returns field F), or an empty string. */
  public String floor() {
    return NotamParser.normaliseVerticalLimit(fields.getOrDefault("F", ""));
  }

  /** Returns field G), or an empty string. */
  public String ceiling() {
    return NotamParser.normaliseVerticalLimit(fields.getOrDefault("G", ""));
  }

  /** Returns field B), or an empty string. */
  public String start() {
    return NotamParser.toIsoTime(fields.getOrDefault("B", "").replace("WIE", ""));
  }

  /** Returns field C), or an empty string if the end is missing or only estimated. */
  public String end() {
    return NotamParser.toIsoTime(fields.getOrDefault("C", "").replaceFirst(".*EST", ""));
  }
}
