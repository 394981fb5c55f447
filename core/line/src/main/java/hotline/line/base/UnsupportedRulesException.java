package hotline.line.base;

/**
 * Thrown when the line uses a rules version that this program does not support. The program stops
 * evaluating entries, because its outcomes could differ from those of the other parties.
 */
public final class UnsupportedRulesException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public UnsupportedRulesException(long version) {
    super(
        ("The line is under rules %d, and this program knows rules 1 to %s. Install a newer version"
                + " of Hotline that knows rules %d; nothing is lost.")
            .formatted(version, RulesVersion.NEWEST, version));
  }
}
