package hotline.line.watch;

import hotline.line.rule.Digested;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The officer on watch at one post, and any pending handover.
 *
 * @param officer the officer on watch
 * @param sinceUs when the officer took the watch
 * @param taken whether the previous officer had named this one as successor
 * @param handingTo the officer named to take over, or null
 * @param open the statements that still needed attention at the last handover
 * @param index the index of the entry that last changed the watch
 * @param mode the mode of that entry
 */
public record Watch(
    String party,
    String post,
    String officer,
    long sinceUs,
    Taken taken,
    @Nullable String handingTo,
    List<StatementId> open,
    long index,
    @Digested.Omitted Mode mode)
    implements Digested {
  public Watch {
    open = List.copyOf(open);
  }

  /**
   * Combines this change to the watch with the previous watch in the same mode (live, exercise or
   * test), and returns the result. Modes are separate so that an exercise cannot alter the live
   * watch.
   *
   * @return the new watch, or null if this is a handover and nobody has the watch in this mode
   */
  @Nullable Watch mergeWithPreviousWatch(@Nullable Watch previous) {
    if (handingTo == null) {
      List<StatementId> items = previous == null ? List.of() : previous.open();
      return new Watch(party, post, officer, sinceUs, taken, null, items, index, mode);
    }
    return previous == null
        ? null
        : new Watch(
            party,
            post,
            previous.officer(),
            previous.sinceUs(),
            previous.taken(),
            handingTo,
            open,
            index,
            mode);
  }

  /**
   * Whether the officer who took the watch at a post had been named as successor by the previous
   * officer.
   */
  public enum Taken {
    /** No officer had the watch at this post before. */
    FRESH,
    /** The officer who took the watch is the successor that the previous officer had named. */
    AS_NAMED,
    /** The previous officer had named a different successor. */
    OTHER_THAN_NAMED,
    /** The previous officer had not named a successor. */
    UNNAMED
  }
}
