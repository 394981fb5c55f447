package hotline.formats;

import hotline.text.Sentence;
import java.util.regex.Pattern;

/**
 * Decides whether a NOTAM reserves airspace. A NOTAM is set aside as irrelevant only if both its Q
 * code and its text indicate that it reserves none. If they disagree, the NOTAM is offered for
 * import with a warning.
 */
final class NotamRelevance {
  /** Matches the Q codes that mean deactivated, cancelled, withdrawn or completed. */
  private static final Pattern ENDED_CODE_PATTERN = Pattern.compile("Q..(CD|CN|AW|CC)");

  /** Matches the Q codes for restrictions, navigation warnings and closed controlled airspace. */
  private static final Pattern RESERVING_CODE_PATTERN = Pattern.compile("Q[RW]...|QA[CEFTZ]L[CP]");

  private static final Pattern DOUBTFUL_CODE_PATTERN = Pattern.compile("QXX..|QA[CDETZ]C[AS]");
  private static final Pattern ENDED_TEXT_PATTERN =
      Pattern.compile(
          "\\b(DE-?ACTIVATED|DESACTIVEE?|SUPPRIMEE?|CNL|CANCELL?ED|WITHDRAWN|INACTIVE"
              + "|(NOT|NO LONGER) ACT(IVE|IVATED)?)\\b");
  private static final Pattern ACTIVE_TEXT_PATTERN =
      Pattern.compile(
          "(?<!NOT |LONGER |DE-)\\b(ACT|ACTIVE|ACTIVATED|ESTABLISHED|REMAINS?|EXC|EXCEPT|INSTEAD"
              + "|REPLACED|TAKE PLACE)\\b");
  private static final Pattern ACTIVITY_PATTERN =
      Pattern.compile(
          "\\b(UAS|UAV|RPAS|DRONES?|UNMANNED|PJE|PARACHUT\\w+|FIRING|FRNG|AEROBATICS?|EXER\\w*"
              + "|MISSILES?|ROCKETS?|BALLOONS?|FIREWORKS?|AIR ?(DISPLAY|SHOW)|TFR|GLD|GLIDERS?|KITES?|BLASTING"
              + "|(FLT|FLIGHT) RESTRICTIONS?|MODEL (ACFT|FLYING)|AIRSPACE (CLSD|CLOSED"
              + "|RESERV\\w+)|(RESTRICTED|DANGER|PROHIBITED|SEGREGATED|RESERVED) AREAS?)\\b");

  private NotamRelevance() {}

  /** Adds a warning to a NOTAM without a Q code if its text may deactivate airspace. */
  static void classifyWithoutCode(String text, AirspaceItem item) {
    if (ENDED_TEXT_PATTERN.matcher(text).find()) {
      item.warnings.add(Sentence.of("import.not-understood", AirspaceItem.truncate(text)));
    }
  }

  /** Classifies a NOTAM by its Q code, such as {@code QRTCA}, its scope and its field E). */
  static void classify(String code, String scope, String text, AirspaceItem item) {
    boolean endedByCode = ENDED_CODE_PATTERN.matcher(code).matches();
    boolean active = ACTIVE_TEXT_PATTERN.matcher(text).find();
    if (RESERVING_CODE_PATTERN.matcher(code).matches() || scope.contains("W")) {
      boolean endedByText = ENDED_TEXT_PATTERN.matcher(text).find() && !active;
      if (endedByCode && endedByText) {
        item.setAsideReason = Sentence.of("import.aside.ended", code);
      } else if (endedByCode || endedByText || code.endsWith("TT")) {
        item.warnings.add(Sentence.of("import.notam-doubtful", code));
      }
    } else if (ACTIVITY_PATTERN.matcher(text).find()
        || DOUBTFUL_CODE_PATTERN.matcher(code).matches()
        || (code.startsWith("QA") && !item.properties.getOrDefault("G)", "").isEmpty())) {
      item.warnings.add(Sentence.of("import.notam-doubtful", code));
    } else {
      item.setAsideReason = Sentence.of("import.aside.no-airspace", code);
    }
  }
}
