package hotline.node.service.keepout;

import hotline.airspace.Circle;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedRoute;
import hotline.api.input.PlaceReader;
import hotline.formats.AirspaceItem;
import hotline.formats.AreaGeometry;
import hotline.formats.AreaGeometry.Enclosure;
import hotline.formats.ChartLines;
import hotline.formats.PastedNotice;
import hotline.formats.freetext.DescribedArea.Figure;
import hotline.formats.freetext.PlainWording;
import hotline.line.message.KeepOutArea;
import hotline.line.message.KeepOutText;
import hotline.node.service.message.KeepOutGeometry;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads where a keep-out lies. The readers of a flight are tried first, because they know names of
 * places, and then the reader of imported NOTAMs.
 */
final class KeepOutOutlineReader {
  private static final int TEXT_LENGTH_MAX = 6_000;
  private static final long DEFAULT_CORRIDOR_RADIUS_MM = 5 * TypedDistance.NAUTICAL_MILE_MM;

  /**
   * A chain of points that ends this close to its start is closed, because notices round positions.
   */
  private static final long CLOSING_GAP_MAX_MM = 200_000;

  private static final Pattern CORRIDOR_PATTERN =
      Pattern.compile(
          "(?is)(?:(?:within|wi) )?([\\d.,]{1,12} ?\\p{L}{1,3})"
              + " (?:along|(?:to |on )?(?:each|either) side of)\\s(.+)");
  private static final Pattern POLYGON_WORDS_PATTERN =
      Pattern.compile("(?i)^(?:the )?polygon:?\\s|\\sto (?:the )?point of origin\\.?$");
  private static final Pattern POINT_SEPARATOR_PATTERN = Pattern.compile("(?:^| )\\p{Pd}(?: |$)");

  /** Matches typed input that is also a phrase of a notice, and may have been copied from one. */
  private static final Pattern NOTICE_PHRASE_PATTERN =
      Pattern.compile("(?=.*\\b(?:WI|WITHIN|RADIUS|EITHER)\\b)\\P{Ll}+");

  private static final Pattern MARITIME_POSITION_PATTERN =
      Pattern.compile("\\d[-° ]\\d\\d[-.,\\d'\"]{0,8} ?[NS]\\b");

  /** Beyond this widening, a polygon around both readings of a corridor is usually smaller. */
  private static final long WIDENING_MAX_MM = 10_000_000;

  /** The widest corridor that a keep-out can express. */
  private static final long CORRIDOR_RADIUS_MAX_MM = 100_000_000;

  private static final int ENCLOSURE_CORNERS_MIN = 4;
  private static final long HUNDREDTH_MILE_MM = TypedDistance.NAUTICAL_MILE_MM / 100;

  /**
   * The points and radius of a {@link KeepOutArea}.
   *
   * @param enclosure null unless the points enclose an area that a keep-out cannot express
   * @param isWidened whether the radius was increased to contain both readings of long legs
   * @param notice null unless the text was read as a public notice
   */
  record Ground(
      List<Position> points,
      long radiusMm,
      @Nullable Enclosure enclosure,
      boolean isWidened,
      @Nullable PastedNotice notice) {}

  private KeepOutOutlineReader() {}

  /** Reads an area, or throws {@link BadInput}. */
  static Ground read(List<String> lines, @Nullable String radius, InputReader input) {
    String whole = String.join("\n", lines);
    if (whole.length() > TEXT_LENGTH_MAX) {
      throw new BadInput("input.too-long", TEXT_LENGTH_MAX);
    }
    String text = whole.replaceAll("\\h+", " ").strip();
    // A card's "near …" is approximate, and would move the area if it were typed back.
    if (text.isEmpty() || text.matches("(?i)near .*")) {
      throw new BadInput("keep-out.refused.unread", AirspaceItem.truncate(text));
    }
    Figure typed;
    try {
      typed = readTyped(text, radius, input);
    } catch (BadInput unreadable) {
      PastedNotice notice = new PastedNotice(text, radius == null ? 0 : parseRadiusMm(radius, 0));
      if (!notice.isRecognised()) {
        String reworded = PlainWording.rewriteTyped(text).orElseThrow(() -> unreadable);
        return toGround(readTyped(reworded, radius, input), null);
      }
      if (!PlaceReader.candidatesIn(unreadable.sentence()).isEmpty()
          || unreadable
              .sentence()
              .key()
              .matches("input\\.(number-ambiguous|impossible\\.radius.*)")) {
        throw unreadable;
      }
      return readPasted(notice, radius);
    }
    if (!NOTICE_PHRASE_PATTERN.matcher(text).matches()) {
      return toGround(typed, null);
    }
    if (MARITIME_POSITION_PATTERN.matcher(text).find()) {
      new PastedNotice(text, 0).requireUnambiguousDistances();
    }
    return withBothReadings(toGround(typed, null));
  }

  private static Figure readTyped(String text, @Nullable String radius, InputReader input) {
    Matcher corridor = CORRIDOR_PATTERN.matcher(text);
    boolean hasWidth = corridor.matches();
    String width = hasWidth ? corridor.group(1) : radius;
    long radiusMm =
        width == null ? 0 : parseRadiusMm(width, radius == null ? 0 : TypedDistance.mm(radius));
    String list =
        hasWidth
            ? corridor.group(2)
            : radius == null ? POLYGON_WORDS_PATTERN.matcher(text).replaceAll("") : text;
    List<String> lines =
        list.lines()
            .filter(each -> !each.isBlank())
            .flatMap(each -> splitPoints(each, input))
            .limit(Outline.VERTICES_MAX + 2)
            .toList();
    if (lines.size() > Outline.VERTICES_MAX + 1) {
      throw new BadInput("input.impossible.footprint", Outline.VERTICES_MAX);
    }
    // Dashed coordinates are left to the reader of notices, and names could also be a polygon.
    boolean isDashed = TypedRoute.isJoinedByDashes(lines, input);
    if (isDashed && (radiusMm == 0 || list.chars().anyMatch(Character::isDigit))) {
      throw new BadInput("keep-out.refused.unread", AirspaceItem.truncate(text));
    }
    if (TypedRoute.looksLikeRoute(lines, input)) {
      List<Position> points = TypedRoute.read(lines, input).points();
      return new Figure(
          points,
          radiusMm > 0 || !list.equals(text) || hasLoop(points)
              ? radiusMm
              : DEFAULT_CORRIDOR_RADIUS_MM);
    }
    if (lines.size() == 1 && input.footprint(lines, width) instanceof Circle circle) {
      return new Figure(List.of(circle.centre()), circle.radiusMm());
    }
    return new Figure(lines.stream().map(input::position).toList(), radiusMm);
  }

  /** Parses a radius, which must equal {@code otherMm} unless that is 0. */
  private static long parseRadiusMm(String radius, long otherMm) {
    long mm = TypedDistance.mm(radius);
    if (mm == 0 || (otherMm != 0 && otherMm != mm)) {
      throw new BadInput(
          mm == 0 ? "input.impossible.radius-range" : "input.impossible.radius-twice");
    }
    return mm;
  }

  /** Splits a line at its dashes, unless they are part of one position or name. */
  private static Stream<String> splitPoints(String line, InputReader input) {
    boolean isWhole =
        !POINT_SEPARATOR_PATTERN.matcher(line).find()
            || Typed.of(() ->
                    input.circle(line).map(Circle::centre).orElseGet(() -> input.position(line)))
                .asOptional()
                .isPresent()
            || (!TypedRoute.isJoinedByDashes(List.of(line), input)
                && Typed.of(() -> TypedRoute.read(List.of(line), input)).asOptional().isPresent());
    return isWhole
        ? Stream.of(line)
        : POINT_SEPARATOR_PATTERN.splitAsStream(line).filter(each -> !each.isBlank());
  }

  private static boolean hasLoop(List<Position> points) {
    return points.stream()
        .skip(3)
        .anyMatch(each -> each.distanceMm(points.getFirst()) <= CLOSING_GAP_MAX_MM);
  }

  private static Ground readPasted(PastedNotice notice, @Nullable String radius) {
    Figure figure = notice.figure();
    if (radius != null && TypedDistance.mm(radius) != figure.radiusMm()) {
      throw new BadInput("input.impossible.radius-twice");
    }
    List<List<Position>> parts = notice.curvedParts();
    return parts.isEmpty() ? withBothReadings(toGround(figure, notice)) : enclose(parts, notice);
  }

  /**
   * Enlarges an area if its receivers would not otherwise protect its legs both as great circles
   * and as a chart draws them. A notice does not say which it means.
   */
  private static Ground withBothReadings(Ground ground) {
    List<Position> points = ground.points();
    long radiusMm = ground.radiusMm();
    if (ground.enclosure() != null) {
      return ground;
    }
    if (radiusMm == 0) {
      return protects(points, points) ? ground : enclose(List.of(points), ground.notice());
    }
    long deviationMm = ChartLines.deviationMm(points);
    // A corridor's outline has a margin of a thousandth, and no position is exact to a metre.
    if (deviationMm <= Math.max(radiusMm / 1_000, 1_000)) {
      return ground;
    }
    long widenedMm = Math.ceilDiv(radiusMm + deviationMm, HUNDREDTH_MILE_MM) * HUNDREDTH_MILE_MM;
    return deviationMm > WIDENING_MAX_MM || widenedMm > CORRIDOR_RADIUS_MAX_MM
        ? enclose(ChartLines.bandsAround(points, radiusMm), ground.notice())
        : new Ground(points, widenedMm, null, true, ground.notice());
  }

  private static Ground toGround(Figure figure, @Nullable PastedNotice notice) {
    if (figure.radiusMm() > 0) {
      return new Ground(figure.points(), figure.radiusMm(), null, false, notice);
    }
    List<Position> corners = new ArrayList<>();
    for (Position each : figure.points()) {
      if (corners.isEmpty() || !each.equals(corners.getLast())) {
        corners.add(each);
      }
    }
    if (corners.size() > 1 && corners.getFirst().equals(corners.getLast())) {
      corners.removeLast();
    }
    if (corners.size() < 3) {
      throw new BadInput(
          "keep-out.refused.unread", corners.stream().map(KeepOutText::formatPoint).toList());
    }
    if (corners.size() > Outline.VERTICES_MAX) {
      throw new BadInput("input.impossible.footprint", Outline.VERTICES_MAX);
    }
    if (Outline.check(corners).isPresent()) {
      throw new BadInput(
          corners.lastIndexOf(corners.getFirst()) > 2
              ? "keep-out.refused.several"
              : "input.impossible.outline");
    }
    return corners.size() > KeepOutArea.POINTS_MAX
        ? enclose(List.of(corners), notice)
        : new Ground(corners, 0, null, false, notice);
  }

  /** Encloses polygons. A narrow enclosure can be read too small, and then gets fewer corners. */
  private static Ground enclose(List<List<Position>> rings, @Nullable PastedNotice notice) {
    for (int corners = KeepOutArea.POINTS_MAX; corners >= ENCLOSURE_CORNERS_MIN; corners--) {
      Enclosure enclosure = AreaGeometry.enclose(rings, corners);
      if (protects(enclosure.corners(), enclosure.original())) {
        return new Ground(enclosure.corners(), 0, enclosure, false, notice);
      }
    }
    throw new BadInput("import.too-large");
  }

  /** Returns whether a receiver of the signed corners protects both readings of an outline. */
  private static boolean protects(List<Position> signed, List<Position> outline) {
    return ChartLines.containsBothReadings(
        KeepOutGeometry.footprintsOf(signed, 0).getFirst(), outline);
  }
}
