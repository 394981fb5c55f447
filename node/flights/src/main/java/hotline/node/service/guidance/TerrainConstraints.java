package hotline.node.service.guidance;

import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.TypedHeight;
import hotline.api.request.NoticeRequest;
import hotline.flight.FlownRoute;
import hotline.flight.Sortie;
import hotline.flight.Sortie.Reference;
import hotline.flight.TerrainCheck;
import hotline.planner.MoveConstraints;
import hotline.text.BadInput;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How far the planner may change a flight's level, given the ground below it and the heights with
 * which it was entered. A flight with a band that begins at the ground keeps its level. A flight
 * descends only if it was entered in flight levels, and stays well above the terrain.
 *
 * @param check the terrain along the route, which can also exclude a climb that is too small
 */
public record TerrainConstraints(long descentMaxFeet, long climbMaxFeet, TerrainCheck check) {
  /**
   * Returns the constraints of a flight. Only the level legs and stays of a sortie count, because a
   * move leaves its ends on the ground.
   *
   * @param entered the flight as it was entered; if that is unknown, only a sortie can change its
   *     level
   * @param route the flight as it is declared now
   */
  public static TerrainConstraints of(
      NoticeRequest.@Nullable Declare entered,
      FlownRoute route,
      @Nullable EarthSurface earth,
      long datumMarginFeet) {
    TerrainCheck check = TerrainCheck.of(route, earth, datumMarginFeet);
    Sortie sortie = route.sortie();
    if (sortie == null) {
      return entered == null ? levelFixed(check) : of(entered, check);
    }
    Set<Reference> references =
        sortie.legs().stream().map(Sortie.Leg::reference).collect(Collectors.toSet());
    return references.contains(Reference.FROM_SURFACE) || check.beginsBelowGround()
        ? levelFixed(check)
        : movable(check, references.stream().noneMatch(Reference::isAltitude));
  }

  private static TerrainConstraints of(NoticeRequest.Declare entered, TerrainCheck check) {
    try {
      if (floorsOf(entered).anyMatch(TypedHeight::isSurface)) {
        return levelFixed(check);
      }
      boolean hasExactFloors = floorsOf(entered).allMatch(BandReader::isExact);
      boolean mayDescend = hasExactFloors && ceilingsOf(entered).allMatch(BandReader::isExact);
      // The page that amends a flight, among others, enters the ground as an exact height.
      return hasExactFloors && check.beginsBelowGround()
          ? levelFixed(check)
          : movable(check, mayDescend);
    } catch (BadInput enteredUnderOlderSyntax) {
      return levelFixed(check);
    }
  }

  private static TerrainConstraints levelFixed(TerrainCheck check) {
    return new TerrainConstraints(0, 0, check);
  }

  private static TerrainConstraints movable(TerrainCheck check, boolean mayDescend) {
    return new TerrainConstraints(
        mayDescend ? check.descentMaxFeet() : 0, MoveConstraints.UNLIMITED_FEET, check);
  }

  /**
   * Returns whether a change of the whole flight's level may be advised.
   *
   * @param fromUs the time before which the flight keeps its levels, or {@link Long#MIN_VALUE}
   */
  public boolean permits(long feet, long fromUs) {
    return feet <= 0
        ? -feet <= descentMaxFeet
        : feet <= climbMaxFeet && check.from(fromUs).permits(feet);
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
}
