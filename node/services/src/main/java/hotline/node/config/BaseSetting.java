package hotline.node.config;

import static hotline.api.query.PointApi.ELEVATION_MAX_FT;
import static hotline.api.query.PointApi.ELEVATION_MIN_FT;
import static hotline.node.base.SettingChecks.require;

import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One table of the setting {@code bases}, as it is written in the file. */
record BaseSetting(@Nullable String position, @Nullable String elevation) {
  Base toBase(String name) {
    String key = "bases: " + name;
    if (position == null || elevation == null) {
      throw new IllegalArgumentException(key + ": both position and elevation must be set");
    }
    long feet = parse(key + ": elevation", "1350ft", () -> TypedDistance.feet(elevation));
    require(
        feet >= ELEVATION_MIN_FT && feet <= ELEVATION_MAX_FT,
        key + ": elevation: must be from " + ELEVATION_MIN_FT + "ft to " + ELEVATION_MAX_FT + "ft");
    return new Base(
        name,
        parse(key + ": position", "6.79N 33.13E", () -> TypedPosition.position(position)),
        (int) feet);
  }

  private static <T> T parse(String key, String example, Supplier<T> parser) {
    try {
      return parser.get();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          key + ": expected a value like " + example + ": " + e.getMessage(), e);
    }
  }
}
