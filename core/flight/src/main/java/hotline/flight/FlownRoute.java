package hotline.flight;

import hotline.line.commitment.ExactVolume;
import hotline.planner.Displacement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where one of this party's aircraft flies. It serves the checks that concern only this party.
 *
 * <p>The route of a broad flight is secret. It therefore has a type of its own, which nothing that
 * is sent to another party accepts, and which does not print its volumes.
 *
 * @param sortie the legs from which the volumes were computed, or null. A move of an airborne
 *     flight appends further volumes, which protect its way to the new level.
 */
public record FlownRoute(List<ExactVolume> volumes, @Nullable Sortie sortie) {
  public FlownRoute {
    volumes = List.copyOf(volumes);
  }

  public static FlownRoute of(List<ExactVolume> volumes) {
    return new FlownRoute(volumes, null);
  }

  public static FlownRoute of(Sortie sortie) {
    return new FlownRoute(sortie.volumes(), sortie);
  }

  /** Returns this route with its legs, or empty if its volumes were not computed from them. */
  Optional<FlownRoute> withLegs(Sortie legs) {
    List<ExactVolume> computed = legs.volumes();
    return volumes.size() >= computed.size() && volumes.subList(0, computed.size()).equals(computed)
        ? Optional.of(new FlownRoute(volumes, legs))
        : Optional.empty();
  }

  /** Returns the route after a move; see {@link Sortie#moved}. */
  Optional<FlownRoute> moved(Displacement move, long fromUs) {
    if (sortie == null) {
      return MovedVolumes.of(volumes, move).map(FlownRoute::of);
    }
    List<ExactVolume> appended = volumes.subList(sortie.volumes().size(), volumes.size());
    return sortie
        .moved(move, fromUs)
        .flatMap(legs -> MovedVolumes.of(appended, move).map(of(legs)::followedBy));
  }

  FlownRoute followedBy(List<ExactVolume> further) {
    return new FlownRoute(Stream.concat(volumes.stream(), further.stream()).toList(), sortie);
  }

  @Override
  public String toString() {
    return "a route of " + volumes.size() + " volumes";
  }
}
