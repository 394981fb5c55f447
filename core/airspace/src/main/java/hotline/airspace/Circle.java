package hotline.airspace;

import hotline.text.Sentence;
import java.util.Optional;

/**
 * A circular footprint, which contains all points whose geodesic distance from the centre is at
 * most the radius.
 *
 * @param radiusMm the radius in millimetres, from 1 to {@link #RADIUS_MAX_MM}
 */
public record Circle(Position centre, long radiusMm) implements Footprint {
  /**
   * The maximum radius, 5,000 km. Beyond it, distance and containment become ambiguous on an
   * ellipsoid.
   */
  public static final long RADIUS_MAX_MM = 5_000_000_000L;

  /** Rejects a radius that is out of range. */
  public Circle {
    ValueChecks.requireValid(validate(radiusMm));
  }

  /** Returns the reason why the radius is invalid, or empty if it is valid. */
  public static Optional<String> check(long radiusMm) {
    return validate(radiusMm).map(Sentence::toString);
  }

  private static Optional<Sentence> validate(long radiusMm) {
    return radiusMm < 1 || radiusMm > RADIUS_MAX_MM
        ? Optional.of(Sentence.of("shape.radius", RADIUS_MAX_MM, radiusMm))
        : Optional.empty();
  }

  double radiusM() {
    return radiusMm / 1000.0;
  }
}
