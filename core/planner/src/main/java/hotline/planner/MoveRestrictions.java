package hotline.planner;

/**
 * Restrictions that only the caller knows, such as zones and the airspace covered by its enquiries.
 *
 * <p>The planner asks only about moves that it is about to choose or has to explain, and at most
 * once for each move in one search, so an implementation may be moderately expensive. It is never
 * asked about {@link Displacement#NONE}.
 *
 * @param <K> the type that identifies a flight
 */
@FunctionalInterface
public interface MoveRestrictions<K> {
  /** The caller's decision about one move. */
  enum Permission {
    /** The move may be proposed. */
    ALLOWED,
    /** The move violates a rule, for example by entering a zone. */
    FORBIDDEN,
    /** The move leads into airspace where the other parties' volumes are not all known. */
    NOT_KNOWN,
    /**
     * The move enters airspace that is held for a flight whose exact volumes do not describe it.
     */
    OCCUPIED,
    /** The move meets a flight of the same party at a time that its volumes do not describe. */
    OCCUPIED_BY_OWN,
    /** The move gives a leg a level that does not clear the known terrain. */
    TOO_LOW,
    /** The move is otherwise allowed, but takes a leg into the levels of another party. */
    ALLOCATED
  }

  /** Returns whether a flight may be moved by {@code move} from its current level and time. */
  Permission permissionToMove(K flight, Displacement move);

  /** Returns restrictions that allow every move. */
  static <K> MoveRestrictions<K> none() {
    return (_, _) -> Permission.ALLOWED;
  }
}
