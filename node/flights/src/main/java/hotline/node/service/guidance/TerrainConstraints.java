package hotline.node.service.guidance;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Volume;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.TypedHeight;
import hotline.api.request.NoticeRequest;
import hotline.flight.FlownRoute;
import hotline.flight.Sortie;
import hotline.flight.Sortie.Reference;
import hotline.line.commitment.ExactVolume;
import hotline.planner.MoveConstraints;
import hotline.text.BadInput;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How far the planner may change a flight's level, given the ground below it and the heights with
 * which it was entered. A flight with a band that begins at the ground keeps its level. A flight
 * descends only if it was entered in flight levels, and stays well above the terrain.
 */
public record TerrainConstraints(long descentMaxFeet, long climbMaxFeet) {
  private static final TerrainConstraints LEVEL_FIXED = new TerrainConstraints(0, 0);

  /** The height that a descent leaves above the terrain, beyond the margin between datums. */
  private static final long TERRAIN_CLEARANCE_FEET = 1_000;

  /** The lowest level to which a flight descends where the terrain is unknown. */
  private static final long UNKNOWN_TERRAIN_FLOOR_FEET = 18_000;

  /**
   * Returns the constraints of a flight that may be a sortie. Only the level legs and stays of a
   * sortie count, because a move leaves its ends on the ground.
   */
  public static TerrainConstraints of(
      NoticeRequest.@Nullable Declare entered,
      FlownRoute route,
      @Nullable EarthSurface earth,
      long datumMarginFeet) {
    Sortie sortie = route.sortie();
    if (sortie == null) {
      return of(entered, route.volumes(), earth, datumMarginFeet);
    }
    Set<Reference> references =
        sortie.legs().stream().map(Sortie.Leg::reference).collect(Collectors.toSet());
    if (references.contains(Reference.FROM_SURFACE)) {
      return LEVEL_FIXED;
    }
    List<ExactVolume> atFlightLevels =
        sortie.pieces().stream()
            .filter(each -> sortie.legs().get(each.leg()).reference() == Reference.PRESSURE)
            .map(Sortie.Piece::level)
            .toList();
    return overTerrain(
        atFlightLevels, !references.contains(Reference.ALTITUDE), earth, datumMarginFeet);
  }

  /**
   * Returns the constraints of a flight that is not a sortie.
   *
   * @param entered the flight as it was entered; if that is unknown, its level is fixed
   * @param volumes the flight as it is declared now
   */
  public static TerrainConstraints of(
      NoticeRequest.@Nullable Declare entered,
      List<ExactVolume> volumes,
      @Nullable EarthSurface earth,
      long datumMarginFeet) {
    if (entered == null) {
      return LEVEL_FIXED;
    }
    boolean hasExactFloors;
    boolean mayDescend;
    try {
      if (floorsOf(entered).anyMatch(TypedHeight::isSurface)) {
        return LEVEL_FIXED;
      }
      hasExactFloors = floorsOf(entered).allMatch(BandReader::isExact);
      mayDescend = hasExactFloors && ceilingsOf(entered).allMatch(BandReader::isExact);
    } catch (BadInput enteredUnderOlderSyntax) {
      return LEVEL_FIXED;
    }
    return overTerrain(hasExactFloors ? volumes : List.of(), mayDescend, earth, datumMarginFeet);
  }

  private static TerrainConstraints overTerrain(
      List<ExactVolume> withExactFloors,
      boolean mayDescend,
      @Nullable EarthSurface earth,
      long datumMarginFeet) {
    long descentMaxFeet = mayDescend ? MoveConstraints.UNLIMITED_FEET : 0;
    for (ExactVolume each : withExactFloors) {
      Volume volume = each.volume();
      Optional<EarthSurface.Ground> ground = findGround(earth, volume);
      // The page that amends a flight, among others, enters the ground as an exact height.
      if (floorAboveSeaMm(volume, earth) < ground.map(EarthSurface.Ground::lowestMm).orElse(0L)) {
        return LEVEL_FIXED;
      }
      long safeFeet =
          ground
              .map(known ->
                  Math.ceilDiv(
                          10 * (known.highestMm() + known.marginMm()), Datum.TENTHS_OF_MM_PER_FOOT)
                      + datumMarginFeet
                      + TERRAIN_CLEARANCE_FEET)
              .orElse(UNKNOWN_TERRAIN_FLOOR_FEET);
      HeightBand band = volume.heights();
      descentMaxFeet =
          band.datum() == Datum.STANDARD_PRESSURE
              ? Math.clamp(band.floor() - safeFeet, 0, descentMaxFeet)
              : 0;
    }
    return new TerrainConstraints(descentMaxFeet, MoveConstraints.UNLIMITED_FEET);
  }

  private static Stream<String> floorsOf(NoticeRequest.Declare entered) {
    NoticeRequest.Route route = entered.route();
    return route == null
        ? entered.volumes().stream().map(NoticeRequest.Volume::floor)
        : Stream.concat(ifGiven(route.level()), ifGiven(route.floor()));
  }

  private static Stream<String> ceilingsOf(NoticeRequest.Declare entered) {
    NoticeRequest.Route route = entered.route();
    return route == null
        ? entered.volumes().stream().map(NoticeRequest.Volume::ceiling)
        : ifGiven(route.ceiling());
  }

  private static Stream<String> ifGiven(@Nullable String height) {
    return height == null || height.isBlank() ? Stream.empty() : Stream.of(height);
  }

  /** Returns the altitude of a volume's floor, in the standard atmosphere if it is a level. */
  private static long floorAboveSeaMm(Volume volume, @Nullable EarthSurface earth) {
    HeightBand band = volume.heights();
    if (band.datum().isInFeet()) {
      return band.floor() * Datum.TENTHS_OF_MM_PER_FOOT / 10;
    }
    return band.floor() - (earth == null ? 0 : earth.seaLevel(volume.footprint()).highestMm());
  }

  private static Optional<EarthSurface.Ground> findGround(
      @Nullable EarthSurface earth, Volume volume) {
    try {
      return earth == null ? Optional.empty() : Optional.of(earth.ground(volume.footprint()));
    } catch (BadInput unknownTerrain) {
      return Optional.empty();
    }
  }
}
