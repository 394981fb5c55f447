package hotline.safetynet.danger;

import hotline.traffic.watch.Course;

/**
 * Something about a danger that an officer must be told. A danger sounds whenever it gains one.
 *
 * @param subject the aircraft to which the aspect applies; empty if it applies to a pair
 * @param degree distinguishes the aspects of one type and subject
 * @param endangered the aircraft of ours that the subject may reach; empty if it is no particular
 *     one
 */
public record Aspect(DangerEvent.Type type, String subject, int degree, String endangered) {
  /** How long a level must be absent to be news again, so that it does not sound at a threshold. */
  private static final long LEVEL_HOLD_US = 15_000_000;

  public Aspect(DangerEvent.Type type, String subject, int degree) {
    this(type, subject, degree, "");
  }

  /** Returns the aspect of a pair that has a threat. Degree 0 belongs to the alert itself. */
  static Aspect of(Course.Threat threat) {
    return switch (threat) {
      case CLOSE_PASS -> new Aspect(DangerEvent.Type.RAISED, "", 1);
      case COLLISION_COURSE -> new Aspect(DangerEvent.Type.COLLISION_COURSE, "", 2);
      case FAST_COLLISION_COURSE -> new Aspect(DangerEvent.Type.COLLISION_COURSE, "", 3);
      case IMMINENT_COLLISION -> new Aspect(DangerEvent.Type.COLLISION_COURSE, "", 4);
      case FAST_IMMINENT_COLLISION -> new Aspect(DangerEvent.Type.COLLISION_COURSE, "", 5);
      case FORMATION_COLLISION -> new Aspect(DangerEvent.Type.COLLISION_COURSE, "", 6);
    };
  }

  /** Returns how long the aspect is remembered. The checks themselves wait before a danger ends. */
  long holdUs() {
    return degree == 0 && (type == DangerEvent.Type.RAISED || type == DangerEvent.Type.CONTACT_LOST)
        ? 0
        : LEVEL_HOLD_US;
  }
}
