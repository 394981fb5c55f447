package hotline.line.planning;

import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import java.util.List;

/**
 * A notice with its known volumes: all of them for this party's notices, and the disclosed ones for
 * another party's.
 */
public record NoticeVolumes(NoticeRef notice, List<ExactVolume> volumes) {
  public NoticeVolumes {
    volumes = List.copyOf(volumes);
  }
}
