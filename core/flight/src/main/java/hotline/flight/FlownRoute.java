package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.FlightPath;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.line.commitment.ExactVolume;
import hotline.planner.Displacement;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where one of this party's aircraft flies. It serves the checks that concern only this party.
 *
 * <p>The route of a broad flight is secret. It therefore has a type of its own, which nothing that
 * is sent to another party accepts, and which does not print its volumes.
 *
 * @param sortie the legs from which the volumes were computed, or null
 * @param appendedCount how many of a sortie's volumes do not follow from its legs. A move of an
 *     airborne flight appends them to protect its way to the new level.
 */
public record FlownRoute(List<ExactVolume> volumes, @Nullable Sortie sortie, int appendedCount) {
  private static final long ROUNDING_FEET = 7;

  public FlownRoute {
    volumes = List.copyOf(volumes);
  }

  public static FlownRoute of(List<ExactVolume> volumes) {
    return new FlownRoute(volumes, null, 0);
  }

  public static FlownRoute of(Sortie sortie) {
    return new FlownRoute(sortie.volumes(), sortie, 0);
  }

  /** Returns this route with its legs, or empty if its volumes were not computed from them. */
  public Optional<FlownRoute> withLegs(Sortie legs) {
    List<ExactVolume> computed = legs.volumes();
    return volumes.size() >= computed.size()
            && IntStream.range(0, computed.size())
                .allMatch(i -> isSame(volumes.get(i), computed.get(i)))
        ? Optional.of(new FlownRoute(volumes, legs, volumes.size() - computed.size()))
        : Optional.empty();
  }

  /**
   * Returns whether two volumes are equal apart from rounding. Converted heights are rounded to
   * whole metres, so a moved level can differ slightly from a typed one.
   */
  private static boolean isSame(ExactVolume one, ExactVolume other) {
    Heights first = Heights.of(one.volume().heights());
    Heights second = Heights.of(other.volume().heights());
    return Objects.equals(one.path(), other.path())
        && one.volume().times().equals(other.volume().times())
        && one.volume().footprint().equals(other.volume().footprint())
        && first.datum() == second.datum()
        && Math.abs(first.floorFeet() - second.floorFeet()) <= ROUNDING_FEET
        && Math.abs(first.ceilingFeet() - second.ceilingFeet()) <= ROUNDING_FEET;
  }

  /** Returns when the route begins, which for a sortie is its take-off. It must not be empty. */
  public long startUs() {
    return sortie == null ? GridBlocks.spanOf(volumes).startUs() : sortie.startUs();
  }

  /** Returns a place at which the route begins. It must not be empty. */
  public Position origin() {
    if (sortie != null) {
      return sortie.origin();
    }
    FlightPath path = volumes.getFirst().path();
    return path != null
        ? path.points().getFirst().position()
        : switch (volumes.getFirst().volume().footprint()) {
          case Circle circle -> circle.centre();
          case Outline outline -> outline.vertices().getFirst();
        };
  }

  /** Returns where the route ends, or empty if it ends in an area or in a stay in the air. */
  public Optional<Position> landingPlace() {
    return sortie != null
        ? Optional.of(sortie.legs().getLast())
            .filter(leg -> leg.isOnGround() || !leg.isStay())
            .map(Sortie.Leg::place)
        : lastPath().map(path -> path.points().getLast().position());
  }

  /** Returns when the aircraft is to reach the end of the route, which must not be empty. */
  public long arrivalUs() {
    return sortie != null
        ? sortie.legs().get(lastLegInAir()).endUs()
        : lastPath().map(FlightPath::times).orElseGet(() -> GridBlocks.spanOf(volumes)).endUs();
  }

  private Optional<FlightPath> lastPath() {
    return volumes.stream()
        .flatMap(each -> Stream.ofNullable(each.path()))
        .max(Comparator.comparingLong(path -> path.times().endUs()));
  }

  /** Returns the index of a sortie's last leg in the air, and 0 for any other route. */
  public int lastLegInAir() {
    List<Sortie.Leg> legs = sortie == null ? List.of() : sortie.legs();
    return IntStream.range(0, legs.size()).filter(i -> !legs.get(i).isOnGround()).max().orElse(0);
  }

  /** Returns the route at another time, or empty if that is out of range. */
  public Optional<FlownRoute> shifted(long shiftUs) {
    return shiftUs == 0
        ? Optional.of(this)
        : moved(new Displacement(0, shiftUs), Sortie.BEFORE_FLIGHT_US, Sortie.BEFORE_FLIGHT_US);
  }

  /**
   * Returns the route with its legs changed, or empty if it has none or the change is impossible.
   * The appended volumes stay as they are, because they protect the real time of a move.
   */
  Optional<FlownRoute> withChangedLegs(Function<Sortie, Optional<Sortie>> change) {
    return Optional.ofNullable(sortie).flatMap(change).map(legs -> of(legs).followedBy(appended()));
  }

  /** Returns the route after a move; see {@link Sortie#moved}. */
  Optional<FlownRoute> moved(Displacement move, long fromUs, long toldUs) {
    if (sortie == null) {
      return MovedVolumes.of(volumes, move).map(FlownRoute::of);
    }

    return sortie
        .moved(move, fromUs, toldUs)
        .flatMap(legs -> MovedVolumes.of(appended(), move).map(of(legs)::followedBy));
  }

  /** Returns the volumes that moves in flight have appended to a sortie. */
  public List<ExactVolume> appended() {
    return volumes.subList(volumes.size() - appendedCount, volumes.size());
  }

  /** Returns this route with further volumes, which do not follow from its legs. */
  public FlownRoute followedBy(List<ExactVolume> further) {
    return new FlownRoute(
        Stream.concat(volumes.stream(), further.stream()).toList(),
        sortie,
        sortie == null ? 0 : appendedCount + further.size());
  }

  @Override
  public String toString() {
    return "a route of " + volumes.size() + " volumes";
  }
}
