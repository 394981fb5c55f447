package hotline.node.service.imports;

import hotline.airspace.Footprint;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.TypedHeight;
import hotline.api.query.ImportApi;
import hotline.formats.AirspaceItem;
import hotline.formats.freetext.StatedHeight;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Checks a ceiling that was taken from the altitudes of a KML shape. Drone software often writes
 * heights above the take-off point as if they were above sea level, and such a ceiling lies below
 * the real flight.
 */
final class DrawnHeights {
  /**
   * The highest altitude that is doubted where the ground is unknown. Common drones limit their
   * height above the take-off point to this.
   */
  private static final long DOUBTFUL_ALTITUDE_MAX_MM = 500_000;

  private DrawnHeights() {}

  /**
   * Returns a warning if the flight may be higher than its drawn ceiling.
   *
   * @param ceiling the item's {@linkplain AirspaceItem#isDrawnCeiling drawn ceiling}
   */
  static Optional<Sentence> check(
      ItemReview.Context context, AirspaceItem item, String ceiling, List<Footprint> footprints) {
    return checkGround(context, item, ceiling, footprints)
        .or(() -> checkDefault(context, ceiling, footprints))
        .map(cause -> cause.followedBy(Sentence.of("import.drawn.advice")));
  }

  private static Optional<Sentence> checkGround(
      ItemReview.Context context, AirspaceItem item, String ceiling, List<Footprint> footprints) {
    if (TypedHeight.isAboveGround(ceiling)) {
      return Optional.empty();
    }
    long topMm = heightMm(ceiling);
    long bottomMm = item.lowestFlownAltitudeM == null ? topMm : item.lowestFlownAltitudeM * 1_000;
    LongSummaryStatistics terrain = lowestTerrainMm(context, footprints);
    OptionalLong highestMm = context.mapping().groundMm();
    boolean isBelowGround;
    if (terrain.getCount() > 0) {
      isBelowGround = topMm < terrain.getMax() || bottomMm < terrain.getMin();
    } else if (highestMm.isPresent()) {
      // A part of the flight may lie below the highest ground, but hardly at sea level.
      isBelowGround =
          topMm <= highestMm.getAsLong() || (bottomMm <= 0 && highestMm.getAsLong() > 0);
    } else {
      return topMm <= DOUBTFUL_ALTITUDE_MAX_MM || bottomMm <= 0
          ? Optional.of(Sentence.of("import.drawn.ground-unknown", ceiling))
          : Optional.empty();
    }
    return isBelowGround
        ? Optional.of(Sentence.of("import.drawn.below-ground", ceiling))
        : Optional.empty();
  }

  /** Returns the lowest possible ground of each footprint, or nothing unless all are known. */
  private static LongSummaryStatistics lowestTerrainMm(
      ItemReview.Context context, List<Footprint> footprints) {
    return terrainOf(context, footprints).stream()
        .mapToLong(ground -> ground.lowestMm() - ground.marginMm())
        .summaryStatistics();
  }

  private static List<EarthSurface.Ground> terrainOf(
      ItemReview.Context context, List<Footprint> footprints) {
    EarthSurface surface = context.bands().surface();
    try {
      return surface == null ? List.of() : footprints.stream().map(surface::ground).toList();
    } catch (BadInput _) {
      return List.of();
    }
  }

  /** Returns a warning if the officer has typed a default ceiling that may be higher. */
  private static Optional<Sentence> checkDefault(
      ItemReview.Context context, String ceiling, List<Footprint> footprints) {
    String typed = context.mapping().setting("ceiling" + ImportApi.DEFAULT_SETTING_SUFFIX);
    if (StatedHeight.ofLimit(typed).isEmpty()) {
      return Optional.empty();
    }
    long typedMm = heightMm(typed);
    if (TypedHeight.isAboveGround(typed) && !TypedHeight.isAboveGround(ceiling)) {
      typedMm +=
          context
              .mapping()
              .groundMm()
              .orElseGet(() ->
                  terrainOf(context, footprints).stream()
                      .mapToLong(EarthSurface.Ground::highestMm)
                      .max()
                      .orElse(0));
    }
    return typedMm > heightMm(ceiling)
        ? Optional.of(Sentence.of("import.drawn.below-default", ceiling, typed))
        : Optional.empty();
  }

  /** Returns the number in a height, whatever its reference. A negative height counts as zero. */
  private static long heightMm(String height) {
    double feet =
        StatedHeight.ofLimit(height)
            .filter(_ -> !height.startsWith("-"))
            .map(StatedHeight::feet)
            .orElse(0.0);
    return Math.round(Math.min(feet, 1e6) * 304.8);
  }
}
