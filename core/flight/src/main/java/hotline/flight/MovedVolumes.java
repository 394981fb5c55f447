package hotline.flight;

import hotline.line.commitment.ExactVolume;
import hotline.planner.Displacement;
import java.util.List;
import java.util.Optional;

/** Applies a change of level and time to the volumes of a flight. */
public final class MovedVolumes {
  private MovedVolumes() {}

  /** Returns the volumes after a move, or empty if a height or time would be out of range. */
  public static Optional<List<ExactVolume>> of(List<ExactVolume> volumes, Displacement move) {
    List<ExactVolume> moved =
        volumes.stream()
            .flatMap(each ->
                each
                    .shifted(move.us(), move.heightChangeIn(each.volume().heights().datum()))
                    .stream())
            .toList();
    return moved.size() == volumes.size() ? Optional.of(moved) : Optional.empty();
  }
}
