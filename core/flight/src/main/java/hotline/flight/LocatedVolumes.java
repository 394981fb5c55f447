package hotline.flight;

import hotline.airspace.AgreedMinima;
import hotline.airspace.DeclaredVolume;
import hotline.line.commitment.ExactVolume;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some volumes under the agreed minima, whose geometry is computed on first use. This class is
 * thread-safe.
 */
final class LocatedVolumes {
  private final List<ExactVolume> volumes;
  private final AgreedMinima minima;
  private volatile @Nullable List<DeclaredVolume> located;
  private volatile @Nullable GroundReach reach;

  LocatedVolumes(List<ExactVolume> volumes, AgreedMinima minima) {
    this.volumes = volumes;
    this.minima = minima;
  }

  /** Returns the ground outside which the volumes cannot conflict with anything. */
  GroundReach reach() {
    GroundReach known = reach;
    if (known == null) {
      known = GroundReach.of(volumes, minima.largest().horizontalMm());
      reach = known;
    }
    return known;
  }

  List<DeclaredVolume> get() {
    List<DeclaredVolume> known = located;
    if (known == null) {
      known = volumes.stream().map(each -> each.under(minima)).toList();
      located = known;
    }
    return known;
  }
}
