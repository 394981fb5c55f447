package hotline.line.evidence.accusation;

/** Thrown when an accusation fails verification. The message gives the reason. */
final class NotProved extends Exception {
  private static final long serialVersionUID = 1;

  NotProved(String why) {
    super(why);
  }

  static void unless(boolean holds, String otherwise) throws NotProved {
    if (!holds) {
      throw new NotProved(otherwise);
    }
  }
}
