package hotline.node.ledger;

import hotline.api.view.OpenItems.FloodStage;
import java.util.List;

/**
 * A group of open messages that have the same mode, party, kind and stage of handling. A large
 * group is shown as a single item, so that a flood of messages does not hide other items.
 *
 * @param through the sequence number of the message that joined the group most recently
 * @param samples the oldest and the newest messages of the group in order of arrival, or all of its
 *     messages if the group is small
 */
public record OpenGroup(
    String key, FloodStage stage, long count, long through, List<LedgerMessage> samples) {
  /**
   * The maximum number of messages in a group that are listed individually. A larger group counts
   * as a flood.
   */
  public static final int MAX_INDIVIDUALLY_LISTED_MESSAGES = 4;

  /** The kind in the key of a group of keep-outs. */
  public static final String KEEP_OUT_KIND = "keep-out";

  /** Returns whether a key, which begins with the mode and the kind, is that of keep-outs. */
  public static boolean isOfKeepOuts(String key) {
    return key.startsWith(KEEP_OUT_KIND + "-", key.indexOf('-') + 1);
  }

  /** Returns whether the samples contain every message of the group. */
  public boolean isWhollySampled() {
    return count <= samples.size();
  }

  public boolean isFlood() {
    return count > MAX_INDIVIDUALLY_LISTED_MESSAGES;
  }
}
