package hotline.node.service.plan;

import hotline.api.Reply;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffOption;
import hotline.line.notice.Notice;
import hotline.node.service.follow.TakeOffList;
import java.util.Optional;
import java.util.function.Supplier;

/** What a pilot asks for: a take-off, or a change in flight. See {@link ClearanceService}. */
interface Clearance {
  /** Checks the request, and shows the answer on every screen. */
  TakeOffAnswer check(Notice flight);

  /**
   * Checks a chosen option again, and returns what stores and signs it. The result is empty if the
   * option no longer holds as it was shown.
   */
  Optional<Supplier<Reply>> confirm(Notice flight, TakeOffList.Shown shown, TakeOffOption chosen);

  /** Returns whether the amendment may follow one of the same flight that waits for the host. */
  boolean mayQueue();

  /** Finishes an accepted option, once other flights no longer have to wait for it. */
  default Reply finish(Reply applied) {
    return applied;
  }
}
