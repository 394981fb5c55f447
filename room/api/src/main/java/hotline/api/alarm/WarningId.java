package hotline.api.alarm;

/**
 * Identifies a warning by its kind and its subject. A kind that has no subject is its own
 * identifier; the others are identified by {@link WarningKind#about}.
 */
public sealed interface WarningId permits WarningKind, WarningId.WithSubject {
  WarningKind kind();

  /** Returns the name of the party, post or other subject, or the empty string if there is none. */
  String subject();

  /** Returns the code under which the warning appears in the API, the log and the manual. */
  default String code() {
    return kind().codePattern().replace(WarningKind.SUBJECT_PLACEHOLDER, subject());
  }

  /** The identifier of a warning that exists once for each party, post, feed or similar subject. */
  record WithSubject(WarningKind kind, String subject) implements WarningId {}

  /** Parses a code. A code that this version does not know has the kind {@code UNKNOWN}. */
  static WarningId parse(String code) {
    return WarningKind.parse(code);
  }
}
