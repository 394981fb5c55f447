package hotline.api.view.traffic;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The aircraft whose separation the node cannot check reliably, because their positions are
 * doubtful or missing.
 *
 * @param doubtful the number of airborne tracks whose position is doubtful
 * @param areas where most of them are shown, beginning with the largest group
 * @param affected this party's aircraft that are not reliably checked, and then the other aircraft
 *     whose alerts are affected; at most 200
 * @param lastAffected when an aircraft was last added to these; null if there are none
 */
public record UnreliableTraffic(
    int doubtful,
    List<DoubtfulArea> areas,
    List<AffectedAircraft> affected,
    @Nullable Instant lastAffected) {
  public static final UnreliableTraffic NONE = new UnreliableTraffic(0, List.of(), List.of(), null);

  /** A number of doubtful tracks that are within 50 NM of a place. */
  public record DoubtfulArea(Sentence place, int tracks) {}

  /**
   * An aircraft that is not reliably checked.
   *
   * @param id the id of its track
   * @param name its call sign, or else that id
   * @param reason what is wrong with its position, or with that of the other aircraft in its alert
   */
  public record AffectedAircraft(String id, String name, boolean own, Sentence reason) {}
}
