package hotline.api.request;

/** The words that a request can give in place of the time of a take-off. */
public final class TakeOffWords {
  /** The aircraft is taking off at this moment. */
  public static final String NOW = "now";

  /** The aircraft has left at its declared time. */
  public static final String PLANNED = "planned";

  /** The aircraft is flying, and nobody knows when it left. */
  public static final String UNKNOWN = "unknown";

  /** The aircraft is still on the ground. */
  public static final String NOT_YET = "not-yet";

  /**
   * The flight was already flying on another line. Its report says nothing about the take-off, so
   * the flight keeps its declared times and whatever its private state says.
   */
  public static final String COPIED = "copied";

  private TakeOffWords() {}
}
