package hotline.safetynet.danger;

/**
 * An entry in the history of a danger.
 *
 * @param atUs the time, in µs since 1970 UTC
 * @param revision the revision that the event began, or to which it refers
 * @param name the officer who acted or the aircraft concerned; otherwise empty
 * @param detail the advised action or the ID of the WARNING; otherwise empty
 */
public record DangerEvent(Type type, long atUs, int revision, String name, String detail) {
  /**
   * The kinds of event, of which the first five begin a revision and therefore sound. The
   * constants' names are stored, so they must not change.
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
