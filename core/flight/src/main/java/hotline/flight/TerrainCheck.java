package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.Volume;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.EarthSurface.Ground;
import hotline.flight.Sortie.Reference;
import hotline.line.commitment.ExactVolume;
import hotline.planner.MoveConstraints;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Compares a route with the terrain under its airspace. It finds the level legs and stays that are
 * below known terrain, and decides which changes of level may be advised.
 *
 * <p>Where the terrain is not known, its {@linkplain EarthSurface#estimateHighestGroundMm estimate}
 * limits how low a flight may be sent. It is never an obstruction, because most low flights are
 * below it. Where there is no estimate either, the limit is FL180.
 *
 * <p>A pilot in a valley does not use the whole width of a corridor. Terrain therefore obstructs a
 * leg of at most the default width only within 2.5 NM of its centre line. A level that the node
 * advises must clear the whole width.
 *
 * <p>A sortie's climbs from the ground and descents to it are not compared. A flight level is taken
 * as an altitude in the standard atmosphere. Instances are immutable.
 */
public final class TerrainCheck {
  /** The height that an advised level leaves above the terrain, beyond all margins. */
  private static final long CLEARANCE_FEET = 1_000;

  /** The lowest level to which a flight descends where the terrain has no estimate. */
  private static final long UNKNOWN_TERRAIN_FLOOR_FEET = 18_000;

  /** The greatest height of sea level above the ellipsoid anywhere, rounded up. */
  private static final long SEA_LEVEL_MAX_FEET = 300;

  private static final long OBSTRUCTED_HALF_WIDTH_MM = Tolerances.DEFAULT.widthMm() / 4;

  /** How much the height of a recorded path may vary while the aircraft keeps its level. */
  private static final long LEVEL_RANGE_FEET = 200;

  /**
   * Known terrain that a level leg or a stay does not clear.
   *
   * @param heights the level or band of the flight there
   * @param place a position in or at the edge of the airspace that contains the terrain
   * @param groundFeet the highest elevation above sea level in that airspace
   */
  public record Obstruction(Heights heights, Position place, long groundFeet) {}

  /**
   * A volume of the route, with the ground under it.
   *
   * @param leg the index of its leg, or 0 if the flight is not a sortie
   * @param reference how its level was entered, or null if the flight is not a sortie
   * @param toleranceFeet the vertical tolerance in the volume, which no pilot uses near the ground
   * @param heights the heights of the aircraft, without any buffer or tolerance
   * @param seaFeet the height of sea level in the datum of the volume
   * @param dipFeet how much lower the aircraft may be on its way from or to another level
   * @param ground null if any of it is unknown
   * @param centre the same part near its centre line, or null if its whole width can be obstructed
   * @param topFeet the highest that the ground is known or estimated to be, or null if neither
   */
  private record Part(
      int leg,
      @Nullable Reference reference,
      ExactVolume exact,
      long toleranceFeet,
      Heights heights,
      long seaFeet,
      long dipFeet,
      @Nullable Ground ground,
      @Nullable Part centre,
      @Nullable Long topFeet) {
    Part withCentre(Part near) {
      return new Part(
          leg, reference, exact, toleranceFeet, heights, seaFeet, dipFeet, ground, near, topFeet);
    }

    boolean isPressure() {
      return heights.datum() == Datum.STANDARD_PRESSURE;
    }

    /** Returns the altitude of the volume's floor, which includes the buffer of a path. */
    long floorFeet() {
      return Heights.of(exact.volume().heights()).floorFeet() + toleranceFeet - seaFeet;
    }

    boolean isBelowTerrain() {
      if (centre != null) {
        return centre.isBelowTerrain();
      }
      if (ground == null
          || topFeet == null
          || (exact.path() != null && depthFeet() > LEVEL_RANGE_FEET)) {
        return false;
      }
      // Heights above the ground become a band that is at least as deep as the terrain is uneven.
      boolean mayFollowGround =
          reference != Reference.PRESSURE
              && depthFeet() >= topFeet - toFeet(ground.lowestMm() - ground.marginMm());
      return (mayFollowGround ? heights.ceilingFeet() : heights.floorFeet()) - seaFeet < topFeet;
    }

    private long depthFeet() {
      return heights.ceilingFeet() - heights.floorFeet();
    }

    /** Returns how far the floor is above the lowest altitude that may be advised here. */
    long spareFeet(long datumMarginFeet) {
      return floorFeet() - lowestAdvisableFeet(topFeet, isPressure(), datumMarginFeet);
    }

    boolean isClear(long datumMarginFeet) {
      return topFeet == null
          ? heights.floorFeet() - seaFeet >= UNKNOWN_TERRAIN_FLOOR_FEET
          : spareFeet(datumMarginFeet) >= 0;
    }

    /** Returns whether the aircraft is below FL180, or hardly above the highest ground. */
    boolean isLow() {
      long altitudeFeet = heights.floorFeet() - seaFeet;
      return altitudeFeet < UNKNOWN_TERRAIN_FLOOR_FEET
          || (topFeet != null && altitudeFeet < topFeet + CLEARANCE_FEET);
    }
  }

  private final List<Part> parts;
  private final long datumMarginFeet;
  private final long descentMaxFeet;
  private final long climbMinFeet;

  private TerrainCheck(List<Part> parts, long datumMarginFeet) {
    this.parts = parts;
    this.datumMarginFeet = datumMarginFeet;
    long descentFeet = MoveConstraints.UNLIMITED_FEET;
    long climbFeet = 0;
    for (Part each : parts) {
      long spareFeet = each.spareFeet(datumMarginFeet);
      descentFeet = each.isPressure() ? Math.clamp(spareFeet - each.dipFeet(), 0, descentFeet) : 0;
      climbFeet = each.isBelowTerrain() ? Math.max(climbFeet, -spareFeet) : climbFeet;
    }
    descentMaxFeet = descentFeet;
    climbMinFeet = climbFeet;
  }

  /**
   * Checks a whole route. Use {@link #from} for an aircraft that has flown a part of it.
   *
   * @param earth the terrain, or null if none is known
   */
  public static TerrainCheck of(
      FlownRoute route, @Nullable EarthSurface earth, long datumMarginFeet) {
    List<Part> parts = new ArrayList<>();
    Sortie sortie = route.sortie();
    if (sortie == null) {
      route.volumes().forEach(each -> parts.add(partOf(0, null, each, 0, 0, earth)));
    } else {
      ToLongFunction<Sortie.Piece> dipsFeet = new LevelChanges(sortie).dipsFeet();
      for (Sortie.Piece piece : sortie.pieces()) {
        Sortie.Leg leg = sortie.legs().get(piece.leg());
        if (!leg.isOnGround()) {
          long toleranceFeet = sortie.verticalFeet(leg);
          long dipFeet = dipsFeet.applyAsLong(piece);
          Function<ExactVolume, Part> toPart =
              it -> partOf(piece.leg(), leg.reference(), it, toleranceFeet, dipFeet, earth);
          Part whole = toPart.apply(piece.level());
          parts.add(
              whole.isBelowTerrain()
                  ? centreOf(sortie, piece).map(toPart).map(whole::withCentre).orElse(whole)
                  : whole);
        }
      }
    }
    return new TerrainCheck(parts, datumMarginFeet);
  }

  /** Returns the part of a piece that terrain can obstruct, or empty if that is all of it. */
  private static Optional<ExactVolume> centreOf(Sortie sortie, Sortie.Piece piece) {
    Volume volume = piece.level().volume();
    long widthMm = sortie.tolerances().widthMm();
    if (volume.footprint() instanceof Circle
        || widthMm <= 2 * OBSTRUCTED_HALF_WIDTH_MM
        || widthMm > Tolerances.DEFAULT.widthMm()) {
      return Optional.empty();
    }
    List<Position> line =
        List.of(
            sortie.positionAt(piece.leg(), piece.startUs()),
            sortie.positionAt(piece.leg(), piece.endUs()));
    Outline strip = Outline.around(line, OBSTRUCTED_HALF_WIDTH_MM);
    return Optional.of(new ExactVolume(new Volume(strip, volume.heights(), volume.times()), null));
  }

  private static Part partOf(
      int leg,
      @Nullable Reference reference,
      ExactVolume exact,
      long toleranceFeet,
      long dipFeet,
      @Nullable EarthSurface earth) {
    Footprint footprint = exact.volume().footprint();
    Heights heights = PlannedHeights.of(exact).widenedBy(-toleranceFeet);
    Ground ground = findGround(earth, footprint);
    long seaFeet = 0;
    if (earth != null && !heights.datum().isInFeet()) {
      // Sea level is slow to compute, and a leg of a sortie needs it exactly only over known
      // ground.
      seaFeet =
          ground == null && reference != null
              ? SEA_LEVEL_MAX_FEET
              : toFeet(earth.seaLevel(footprint).highestMm());
    }
    return new Part(
        leg,
        reference,
        exact,
        toleranceFeet,
        heights,
        seaFeet,
        dipFeet,
        ground,
        null,
        findTopFeet(earth, ground, footprint));
  }

  /** Returns the lowest flight level, or altitude, to which an aircraft may be sent in a place. */
  public static long lowestAdvisableFeet(
      Footprint footprint, boolean isPressure, @Nullable EarthSurface earth, long datumMarginFeet) {
    Long topFeet = findTopFeet(earth, findGround(earth, footprint), footprint);
    return lowestAdvisableFeet(topFeet, isPressure, datumMarginFeet);
  }

  private static long lowestAdvisableFeet(
      @Nullable Long topFeet, boolean isPressure, long datumMarginFeet) {
    return topFeet == null
        ? UNKNOWN_TERRAIN_FLOOR_FEET
        : topFeet + (isPressure ? datumMarginFeet : 0) + CLEARANCE_FEET;
  }

  private static @Nullable Long findTopFeet(
      @Nullable EarthSurface earth, @Nullable Ground ground, Footprint footprint) {
    if (ground != null) {
      return toFeet(ground.highestMm() + ground.marginMm());
    }
    OptionalLong mm =
        earth == null ? OptionalLong.empty() : earth.estimateHighestGroundMm(footprint);
    return mm.isPresent() ? toFeet(mm.getAsLong()) : null;
  }

  private static @Nullable Ground findGround(@Nullable EarthSurface earth, Footprint footprint) {
    try {
      return earth == null ? null : earth.ground(footprint);
    } catch (BadInput unknownTerrain) {
      return null;
    }
  }

  private static long toFeet(long mm) {
    return Math.ceilDiv(10 * mm, Datum.TENTHS_OF_MM_PER_FOOT);
  }

  /** Returns the check of the part of the route that has not ended at the given time. */
  public TerrainCheck from(long fromUs) {
    return select(each -> each.exact().occupiedTimes().endUs() > fromUs);
  }

  /** Returns the check of the parts of the route that keep the given pressure altitudes. */
  TerrainCheck at(Heights level) {
    return select(each ->
        each.isPressure()
            && each.heights().floor() <= level.floor() + LEVEL_RANGE_FEET
            && each.heights().ceiling() >= level.floor() - LEVEL_RANGE_FEET);
  }

  private TerrainCheck select(Predicate<Part> filter) {
    return new TerrainCheck(parts.stream().filter(filter).toList(), datumMarginFeet);
  }

  /**
   * Returns the highest obstruction of each leg or stay, in the order of flight. A flight that is
   * not a sortie has at most one. Unknown terrain is no obstruction.
   */
  public List<Obstruction> obstructions() {
    Map<Integer, Obstruction> byLeg = new LinkedHashMap<>();
    for (Part whole : parts) {
      Part each = Objects.requireNonNullElse(whole.centre(), whole);
      Ground ground = each.ground();
      if (ground != null && each.isBelowTerrain()) {
        byLeg.merge(
            each.leg(),
            new Obstruction(each.heights(), placeOf(each.exact()), toFeet(ground.highestMm())),
            (one, other) -> other.groundFeet() > one.groundFeet() ? other : one);
      }
    }
    return List.copyOf(byLeg.values());
  }

  private static Position placeOf(ExactVolume exact) {
    FlightPath path = exact.path();
    if (path != null) {
      return path.points().getFirst().position();
    }
    return switch (exact.volume().footprint()) {
      case Circle circle -> circle.centre();
      case Outline outline -> outline.vertices().getFirst();
    };
  }

  /**
   * Returns whether the terrain allows a change of level to be advised. A descent must end well
   * above all terrain, and so must a climb wherever the route has an {@linkplain #obstructions
   * obstruction}.
   */
  public boolean permits(long feet) {
    return feet <= 0 ? -feet <= descentMaxFeet : feet >= climbMinFeet;
  }

  /**
   * Returns whether some legs of a sortie may be advised where they are: well above the known or
   * estimated terrain, and at FL180 or above where there is neither.
   *
   * @param legs selects the legs by their indexes
   */
  boolean clears(IntPredicate legs) {
    return parts.stream()
        .filter(each -> legs.test(each.leg()))
        .allMatch(each -> each.isClear(datumMarginFeet));
  }

  /**
   * Returns whether a part of the route is low over unknown terrain, and not clear of its estimate.
   */
  public boolean isLowOverUnknownTerrain() {
    return parts.stream()
        .anyMatch(each -> each.ground() == null && each.isLow() && !each.isClear(datumMarginFeet));
  }

  /** Returns the greatest descent that is {@linkplain #permits permitted}. */
  public long descentMaxFeet() {
    return descentMaxFeet;
  }

  /**
   * Returns whether a volume begins below the lowest ground, or below sea level if that is unknown.
   * The legs of a sortie count only if they were entered in flight levels.
   */
  public boolean beginsBelowGround() {
    return parts.stream()
        .filter(each -> each.reference() == null || each.reference() == Reference.PRESSURE)
        .anyMatch(each -> {
          Ground ground = each.ground();
          return each.floorFeet() < (ground == null ? 0 : toFeet(ground.lowestMm()));
        });
  }
}
