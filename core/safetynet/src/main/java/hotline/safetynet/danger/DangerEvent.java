package hotline.safetynet.danger;

/**
 * An entry in the history of a danger.
 *
 * @param atUs the time, in µs since 1970 UTC
 * @param revision the revision that the event began, or to which it refers
 * @param name the officer who acted or the aircraft concerned; otherwise empty
 * @param detail the advised action, the ID of the WARNING, the {@link Evidence} of an end, the
 *     cause of a lost contact that is no outage, or the name of an aircraft that had left before
 *     its sound; otherwise empty
 */
public record DangerEvent(Type type, long atUs, int revision, String name, String detail) {
  /**
   * The kinds of event, of which the first five can begin a revision and sound. The constants'
   * names are stored, so they must not change.
   */
  public enum Type {
    /** The danger has begun or returned, or involves a further aircraft. */
    RAISED,
    /** Separation is lost, or an aircraft is inside the area. */
    INFRINGED,
    COLLISION_COURSE,
    CONTACT_LOST,
    ADVICE_CHANGED,
    ADVISED,
    ACKNOWLEDGED,
    NUISANCE,
    NO_NUISANCE,
    WARNED,
    ENDED
  }
}
