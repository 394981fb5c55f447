package hotline.flight;

import hotline.line.commitment.ExactVolume;
import java.util.List;

/**
 * Where one of this party's aircraft flies. It serves the checks that concern only this party.
 *
 * <p>The route of a broad flight is secret. It therefore has a type of its own, which nothing that
 * is sent to another party accepts, and which does not print its volumes.
 */
public record FlownRoute(List<ExactVolume> volumes) {
  public FlownRoute {
    volumes = List.copyOf(volumes);
  }

  @Override
  public String toString() {
    return "a route of " + volumes.size() + " volumes";
  }
}
