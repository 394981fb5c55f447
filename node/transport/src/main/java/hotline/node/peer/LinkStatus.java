package hotline.node.peer;

import java.time.Duration;
import java.util.Optional;

/**
 * What a transport has measured of the link to one party.
 *
 * @param roundTrip the shortest of the recent round trips; zero if none has been measured
 * @param bulkBytes how many bytes of routine data may be in flight towards the party without
 *     delaying an urgent message by more than about a second
 * @param recordVersion an opaque value from the party's latest answer to a heartbeat, which changes
 *     whenever its checkpoints or the state of its sequencer change. It is empty if the party does
 *     not answer heartbeats at present, or sends no such value.
 */
public record LinkStatus(Duration roundTrip, int bulkBytes, Optional<String> recordVersion) {
  /** The status of a link that is not measured: no delay and no limit. */
  public static final LinkStatus UNMEASURED =
      new LinkStatus(Duration.ZERO, Integer.MAX_VALUE, Optional.empty());
}
