package hotline.line.commitment;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * The volumes that a flight declares, which other parties may learn. Everything that commits or
 * discloses volumes requires this type, so that a private route cannot take their place by mistake.
 * This list is immutable.
 */
public final class DeclaredVolumes extends AbstractList<ExactVolume> implements RandomAccess {
  /** The volumes of a flight that are missing on this node. */
  public static final DeclaredVolumes NONE = new DeclaredVolumes(List.of());

  private final List<ExactVolume> volumes;

  private DeclaredVolumes(List<ExactVolume> volumes) {
    this.volumes = List.copyOf(volumes);
  }

  /**
   * Releases some volumes for disclosure. Only the model of a flight, which decides what it
   * declares, and the store that reads declared volumes back may call this method. The build checks
   * that.
   */
  public static DeclaredVolumes forDisclosure(List<ExactVolume> volumes) {
    return volumes instanceof DeclaredVolumes declared ? declared : new DeclaredVolumes(volumes);
  }

  @Override
  public ExactVolume get(int index) {
    return volumes.get(index);
  }

  @Override
  public int size() {
    return volumes.size();
  }
}
