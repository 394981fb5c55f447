package hotline.node.watch.keepout;

import hotline.airspace.AgreedMinima;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.Volume;
import hotline.traffic.area.ProtectedArea;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A keep-out against which flights and aircraft are checked.
 *
 * @param id the id of its message
 * @param replaces the id of its previous version, if it has one
 * @param own whether this party sent it
 * @param volumes its airspace, during its period by the clocks of both parties. They all have the
 *     same heights and times.
 */
public record KeepOutObstacle(
    String id, @Nullable String replaces, String party, boolean own, List<Volume> volumes) {
  /** Creates the first version of a keep-out. */
  public KeepOutObstacle(String id, String party, boolean own, List<Volume> volumes) {
    this(id, null, party, own, volumes);
  }

  public KeepOutObstacle {
    volumes = List.copyOf(volumes);
  }

  /** Returns its volumes as blocks. A flight crosses the keep-out if it conflicts with one. */
  public List<DeclaredVolume> blocksUnder(AgreedMinima minima) {
    return volumes.stream().map(each -> new DeclaredVolume(each, null, minima)).toList();
  }

  /** Returns it as an area against which all aircraft are checked, or only this party's. */
  public ProtectedArea toArea(boolean allAircraft) {
    return new ProtectedArea(id, allAircraft, volumes, List.of(), Set.of(), true);
  }
}
