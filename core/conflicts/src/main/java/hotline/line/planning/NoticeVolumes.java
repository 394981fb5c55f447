package hotline.line.planning;

import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import java.util.List;

/**
 * A notice together with those of its exact volumes that this node knows. It knows all volumes of
 * its own party's notices, but only the disclosed volumes of other parties' notices.
 */
public record NoticeVolumes(NoticeRef notice, List<ExactVolume> volumes) {
  public NoticeVolumes {
    volumes = List.copyOf(volumes);
  }
}
