package hotline.safetynet.danger;

/**
 * Something about a danger that an officer must be told. A danger sounds whenever it gains one.
 *
 * @param subject the aircraft to which the aspect applies; empty if it applies to a pair
 * @param degree distinguishes the aspects of one type and subject
 */
public record Aspect(DangerEvent.Type type, String subject, int degree) {
  /** How long a level must be absent to be news again, so that it does not sound at a threshold. */
  private static final long LEVEL_HOLD_US = 15_000_000;

  /** Returns how long the aspect is remembered. The checks themselves wait before a danger ends. */
  long holdUs() {
    return degree == 0 && (type == DangerEvent.Type.RAISED || type == DangerEvent.Type.CONTACT_LOST)
        ? 0
        : LEVEL_HOLD_US;
  }
}
