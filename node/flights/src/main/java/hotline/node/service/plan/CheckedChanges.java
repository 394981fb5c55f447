package hotline.node.service.plan;

import hotline.api.request.NoticeRequest.ChangeInFlight;
import hotline.flight.FlownFlight;
import hotline.node.base.BoundedMap;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/** The latest changes in flight that were checked, by their answers. This class is thread-safe. */
final class CheckedChanges {
  private static final int ANSWERS_MAX = 256;

  /** A request, and the flight as it would be if the change were made at the time of the check. */
  record Checked(ChangeInFlight request, FlownFlight flight) {}

  private final Map<Long, Checked> byAnswer =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(ANSWERS_MAX));

  void add(long answer, Checked change) {
    byAnswer.put(answer, change);
  }

  Optional<Checked> find(long answer) {
    return Optional.ofNullable(byAnswer.get(answer));
  }
}
