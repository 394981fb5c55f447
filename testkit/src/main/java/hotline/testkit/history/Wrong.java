package hotline.testkit.history;

/**
 * The first thing found in a history that no correct line can have done.
 *
 * @param rule the broken rule
 * @param sentence which operations show it
 */
public record Wrong(Rule rule, String sentence) {

  /** The rules that a history must keep. */
  public enum Rule {
    /** A statement that was acknowledged, or kept by a node, stands in the record in the end. */
    LOST,
    /** Nothing stands there twice. */
    TWICE,
    /** Nothing stands there that was refused, or that nobody said. */
    INVENTED,
    /** A statement that was answered before another was sent stands before it. */
    ORDER,
    /** The host's record has all that was acknowledged before it was asked. */
    STALE,
    /** All readers of a place read the same, at every node and time. */
    FORKED,
    /** The record of one start of a node never gets shorter. */
    BACKWARDS,
    /** No node has a statement before it was sent. */
    AHEAD,
    /** No notice counts if another party's was recorded after its signer's basis. */
    OVERLOOKED,
    /** No notice is refused as stale where nothing was. */
    NEEDLESS,
    /** There is an order of the register's writes and reads, within their times, that explains. */
    REGISTER,
    /** The search for such an order took more steps than it may. */
    UNDECIDED
  }
}
