package hotline.api.input;

import hotline.text.Sentence;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings that complete an imported flight plan or GPX file. The name of some continues with
 * their subject, as in {@code point-WIL}. A spreadsheet also takes {@link #POINT}.
 */
public enum SortieSetting {
  CATEGORY_DEFAULT("filed.ask.category", Scope.SAVED),
  TAXI("filed.ask.taxi", Scope.SAVED),
  MARGIN("filed.ask.margin", Scope.SAVED),
  WIDTH("filed.ask.width", Scope.SAVED),
  RATE("filed.ask.rate", Scope.FILE),
  STAY_RADIUS("filed.ask.stay-radius", Scope.FILE),
  VFR_LEVELS("filed.ask.vfr-levels", Scope.FILE),
  CLIMB_TOP("filed.ask.climb-top", Scope.FILE),
  CALL_SIGN("gpx.ask.call-sign", Scope.FILE),
  TAKE_OFF("gpx.ask.take-off", Scope.FILE),
  SPEED("gpx.ask.speed", Scope.FILE),
  LEVELS("gpx.ask.levels", Scope.FILE),
  POINT("filed.ask.point", Scope.SUBJECT),
  AIRWAY("filed.ask.airway", Scope.SUBJECT),
  ELEVATION("filed.ask.elevation", Scope.SUBJECT),
  FORMATION("filed.ask.formation", Scope.SUBJECT);

  public static final String FLIGHT_PLAN_FORMAT = "ICAO";
  public static final String GPX_FORMAT = "GPX";

  /** The format of the copies of repeated flights, which come from no file. */
  public static final String COPIES_FORMAT = "COPIES";

  public static final int VALUE_LENGTH_MAX = 1_000;

  /** A subject is written in capitals, if its script has any. */
  private static final String SUBJECT_REGEX = "-[\\p{Lu}\\p{Lo}\\p{M}\\d.'-]{1,120}";

  /** What a value applies to. Only what depends on neither the route nor the aircraft is saved. */
  private enum Scope {
    SAVED,
    FILE,
    SUBJECT
  }

  private final String key;
  private final Scope scope;

  SortieSetting(String key, Scope scope) {
    this.key = key;
    this.scope = scope;
  }

  /** Returns whether the review of a format has these settings. */
  public static boolean appliesTo(String format) {
    return List.of(FLIGHT_PLAN_FORMAT, GPX_FORMAT, COPIES_FORMAT).contains(format);
  }

  /** Returns the setting that has a name, or empty if there is none. */
  public static Optional<SortieSetting> named(String name) {
    return Stream.of(values())
        .filter(each ->
            name.matches(each.nameFor("") + (each.scope == Scope.SUBJECT ? SUBJECT_REGEX : "")))
        .findFirst();
  }

  /** Returns the question that a setting answers. The name must be that of a setting. */
  public static Sentence describe(String name) {
    String key = named(name).orElseThrow().key;
    String subject = subjectOf(name);
    return subject.isEmpty() ? Sentence.of(key) : Sentence.of(key, subject);
  }

  /** Returns the subject in the name of a setting, or the empty string if it has none. */
  public static String subjectOf(String name) {
    return name.substring(named(name).orElseThrow().nameFor("").length()).replace('-', ' ').strip();
  }

  /** Returns whether the party's list of points can hold the value of a setting. */
  public static boolean canBeRemembered(String name) {
    return named(name).filter(each -> each == POINT || each == AIRWAY).isPresent();
  }

  /** Returns whether a name is that of this setting, for any subject. */
  public boolean isNamed(String name) {
    return named(name).filter(this::equals).isPresent();
  }

  /** Returns the name of the setting for a subject, which is empty if the setting has none. */
  public String nameFor(String subject) {
    return (name().toLowerCase(Locale.ROOT) + " " + subject).strip().replaceAll("[ _]", "-");
  }

  /** Returns whether the node reuses the value for later files. */
  public boolean isSaved() {
    return scope == Scope.SAVED;
  }
}
