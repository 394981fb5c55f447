package hotline.node.points;

import static java.util.Objects.requireNonNull;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedPosition;
import hotline.airspace.typed.TypedRoute;
import hotline.api.input.SortieText;
import hotline.api.query.PointApi;
import hotline.api.query.PointApi.PointSource;
import hotline.node.config.Base;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A named point, or a stretch of airway between two points. The node stores this record as JSON, so
 * its components must not be renamed.
 *
 * @param name for a stretch, its first point, its airway and its last point, as in {@code WIL G5
 *     FRI}
 * @param positions the position of a point, or the bends of a stretch, which may have none
 * @param airfield whether the point is an airfield, or null if nobody has said so yet
 * @param elevationFt the elevation above sea level, or null; it is used only for an airfield
 */
public record ListedPlace(
    String name,
    boolean isStretch,
    List<Position> positions,
    PointSource source,
    Instant changed,
    @Nullable Boolean airfield,
    @Nullable Integer elevationFt) {
  /** The time of change that identifies a base of the settings. Such an entry is never stored. */
  private static final Instant IN_SETTINGS = Instant.MIN;

  private static final int BENDS_MAX = 40;
  private static final int QUOTED_LENGTH_MAX = 60;

  /** The first character keeps a spreadsheet from taking an exported name for a formula. */
  private static final Pattern NAME =
      Pattern.compile("[\\p{L}\\d][\\p{L}\\p{M}\\d .'’_/()-]{0,59}");

  private static final Pattern STRETCH_NAME = Pattern.compile("[A-Z\\d]+(?: [A-Z\\d]+){2,6}");

  public ListedPlace {
    positions = List.copyOf(positions);
    requireNonNull(name);
    requireNonNull(source);
    requireNonNull(changed);
    if (!isStretch && positions.size() != 1) {
      throw new IllegalArgumentException("a point has one position");
    }
  }

  /** Returns a point, or throws {@link BadInput} if a route could not contain its name. */
  public static ListedPlace point(String name, Position position, PointSource source, Instant now) {
    String plain = name.replaceAll("[\\s\\h]+", " ").strip();
    if (!canNamePoint(plain)) {
      throw new BadInput("points.name", quote(plain));
    }
    if (position.equals(new Position(0, 0))) {
      throw new BadInput("points.zero");
    }
    return new ListedPlace(plain, false, List.of(position), source, now, null, null);
  }

  static ListedPlace of(Base base) {
    return new ListedPlace(
        base.name(),
        false,
        List.of(base.position()),
        PointSource.TYPED,
        IN_SETTINGS,
        true,
        base.elevationFt());
  }

  static boolean canNamePoint(String name) {
    return NAME.matcher(name).matches()
        && SortieText.placesIn(name).equals(List.of(name))
        && TypedPosition.read(name).asOptional().isEmpty();
  }

  /**
   * Returns a stretch, or throws {@link BadInput}.
   *
   * @param via its bends, joined by {@code to}, or {@value PointApi#STRAIGHT}
   */
  public static ListedPlace stretch(
      String name, String via, InputReader input, PointSource source, Instant now) {
    String plain = Typed.plain(name);
    if (!NAME.matcher(plain).matches() || !STRETCH_NAME.matcher(plain).matches()) {
      throw new BadInput("points.stretch-name", quote(plain));
    }
    List<String> bends = SortieText.placesIn(via.replace(";", " to "));
    if (bends.size() > BENDS_MAX
        || (bends.isEmpty() && !via.strip().equalsIgnoreCase(PointApi.STRAIGHT))) {
      throw new BadInput("points.bends", BENDS_MAX);
    }
    return new ListedPlace(
        plain,
        true,
        TypedRoute.resolveIdentifiers(bends, input).stream().map(input::position).toList(),
        source,
        now,
        null,
        null);
  }

  /** Returns this point with another mark and elevation. A stretch is returned as it is. */
  public ListedPlace withSite(@Nullable Boolean isAirfield, @Nullable Integer feet) {
    return isStretch
        ? this
        : new ListedPlace(name, false, positions, source, changed, isAirfield, feet);
  }

  /** Returns this entry with the source and the time of change of another. */
  public ListedPlace withOriginOf(ListedPlace other) {
    return new ListedPlace(
        name, isStretch, positions, other.source, other.changed, airfield, elevationFt);
  }

  public boolean servesAsAirfield() {
    return Boolean.TRUE.equals(airfield);
  }

  public boolean comesFromSettings() {
    return changed.equals(IN_SETTINGS);
  }

  private static String quote(String name) {
    return name.length() > QUOTED_LENGTH_MAX ? name.substring(0, QUOTED_LENGTH_MAX) + "…" : name;
  }

  /** Returns the position or the bends as they can be typed. */
  public String text() {
    return positions.isEmpty()
        ? PointApi.STRAIGHT
        : positions.stream()
            .map(each -> TypedPosition.write(each).replaceAll("(\\.\\d+?)0+ ", "$1 "))
            .collect(Collectors.joining(" to "));
  }

  /** Says how and when the entry came into the list. */
  public Sentence describeOrigin() {
    if (comesFromSettings()) {
      return Sentence.of("points.origin-settings");
    }
    return Sentence.of(
        "points.origin",
        Sentence.displayNameOf("points.source", source),
        LocalDate.ofInstant(changed, ZoneOffset.UTC).toString());
  }
}
