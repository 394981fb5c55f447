package hotline.line.planning;

import hotline.airspace.Outline;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The known volumes of one flight, read as the pieces of a corridor. Another party sees neither the
 * legs of a flight nor its margin of time. However, consecutive pieces of a leg are outlines that
 * overlap on the ground, and whose periods overlap by twice that margin. The parts of an area and
 * the blocks of a broad flight do not.
 */
public record CorridorPieces(List<Volume> volumes) {
  private static final Comparator<Volume> BY_START =
      Comparator.comparingLong(each -> each.times().startUs());

  /** Returns the piece that is flown just before a volume, if both are pieces of a corridor. */
  Optional<Volume> before(Volume piece) {
    return volumes.stream().filter(each -> leadsTo(each, piece)).max(BY_START);
  }

  /** Returns the piece that is flown just after a volume, if both are pieces of a corridor. */
  Optional<Volume> after(Volume piece) {
    return volumes.stream().filter(each -> leadsTo(piece, each)).min(BY_START);
  }

  private static boolean leadsTo(Volume earlier, Volume later) {
    return earlier.times().startUs() < later.times().startUs()
        && later.times().startUs() < earlier.times().endUs()
        && earlier.times().endUs() < later.times().endUs()
        && earlier.footprint() instanceof Outline
        && later.footprint() instanceof Outline
        && !earlier.footprint().equals(later.footprint())
        && earlier.footprint().intersects(later.footprint());
  }

  /**
   * Returns how early or late the aircraft may be in a volume, as far as the pieces around it show.
   * The result is 0 if they show nothing.
   */
  public long marginUs(Volume volume) {
    TimeInterval times = volume.times();
    Stream<Volume> pieces =
        volume.footprint() instanceof Outline
            ? Stream.of(volume)
            : volumes.stream().filter(each -> each.times().overlaps(times));
    return pieces
        .flatMap(piece ->
            before(piece)
                .map(previous -> overlapUs(previous, piece))
                .or(() -> after(piece).map(next -> overlapUs(piece, next)))
                .stream())
        .mapToLong(overlapUs -> overlapUs / 2)
        .min()
        .orElse(0);
  }

  private static long overlapUs(Volume earlier, Volume later) {
    return earlier.times().endUs() - later.times().startUs();
  }
}
