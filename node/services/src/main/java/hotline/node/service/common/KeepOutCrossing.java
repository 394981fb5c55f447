package hotline.node.service.common;

import hotline.airspace.AgreedMinima;
import hotline.airspace.DeclaredVolume;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Terms;
import hotline.node.watch.keepout.KeepOutObstacle;
import java.util.List;

/**
 * Compares flights with one keep-out, which counts as a block under the agreed minima. This class
 * is thread-safe.
 */
public final class KeepOutCrossing {
  private final KeepOutObstacle keepOut;
  private final AgreedMinima minima;
  private final List<DeclaredVolume> blocks;

  private KeepOutCrossing(KeepOutObstacle keepOut, AgreedMinima minima) {
    this.keepOut = keepOut;
    this.minima = minima;
    blocks = keepOut.blocksUnder(minima);
  }

  /** Returns a comparison for each keep-out that obstructs this party's flights. */
  public static List<KeepOutCrossing> all(ViewContext context, Terms terms) {
    return context.keepOuts().obstacles().stream().map(each -> of(each, terms)).toList();
  }

  public static KeepOutCrossing of(KeepOutObstacle keepOut, Terms terms) {
    return new KeepOutCrossing(keepOut, terms.minima());
  }

  public KeepOutObstacle keepOut() {
    return keepOut;
  }

  /** Returns whether a flight has yet to come closer to the keep-out than the minima. */
  public boolean isCrossedBy(List<ExactVolume> flight, long nowUs) {
    return flight.stream()
        .anyMatch(each -> each.occupiedTimes().endUs() > nowUs && isEnteredBy(each));
  }

  /**
   * Returns when a flight has passed the keep-out, in µs since 1970, or 0 if it never crosses it.
   */
  public long passedAtUs(List<ExactVolume> flight) {
    return flight.stream()
        .filter(this::isEnteredBy)
        .mapToLong(each -> each.occupiedTimes().endUs())
        .max()
        .orElse(0);
  }

  private boolean isEnteredBy(ExactVolume volume) {
    if (blocks.stream().noneMatch(each -> each.times().overlaps(volume.occupiedTimes()))) {
      return false;
    }
    DeclaredVolume declared = volume.under(minima);
    return blocks.stream().anyMatch(declared::conflictsWith);
  }
}
