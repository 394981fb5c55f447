package hotline.formats;

import hotline.formats.freetext.DescribedArea;
import hotline.text.Sentence;
import java.util.regex.Pattern;

/**
 * Decides whether a NOTAM reserves airspace. A NOTAM is excluded from the import only if both its Q
 * code (the five-letter code for its subject and condition) and its text indicate that it reserves
 * no airspace. If the code and the text disagree, the NOTAM is offered for import with a warning.
 */
final class NotamRelevance {
  /** Matches the Q codes that mean deactivated, cancelled, withdrawn or completed. */
  private static final Pattern DEACTIVATION_Q_CODE_PATTERN = Pattern.compile("Q..(CD|CN|AW|CC)");

  /** Matches the Q codes for restrictions, navigation warnings and closed controlled airspace. */
  private static final Pattern AIRSPACE_RESERVATION_Q_CODE_PATTERN =
      Pattern.compile("Q[RW]...|QA[CEFTZ]L[CP]");

  /**
   * Matches the Q codes that may or may not reserve airspace: an unlisted subject (XX), or the
   * activation or installation of airspace such as a control zone.
   */
  private static final Pattern AMBIGUOUS_Q_CODE_PATTERN = Pattern.compile("QXX..|QA[CDETZ]C[AS]");

  private static final Pattern DEACTIVATION_KEYWORD_PATTERN =
      Pattern.compile(
          "\\b(DE-?ACTIVATED|DESACTIVEE?|SUPPRIMEE?|CNL|CANCELL?ED|WITHDRAWN|INACTIVE"
              + "|(NOT|NO LONGER) ACT(IVE|IVATED)?)\\b");
  private static final Pattern ACTIVATION_KEYWORD_PATTERN =
      Pattern.compile(
          "(?<!NOT |LONGER |DE-)\\b(ACT|ACTIVE|ACTIVATED|ESTABLISHED|REMAINS?|EXC|EXCEPT|INSTEAD"
              + "|REPLACED|TAKE PLACE)\\b");

  /** Matches activities and restrictions that occupy airspace, such as drone flights or firing. */
  private static final Pattern AIRSPACE_USE_KEYWORD_PATTERN =
      Pattern.compile(
          "\\b(UAS|UAV|RPAS|DRONES?|UNMANNED|PJE|PARACHUT\\w+|FIRING|FRNG|AEROBATICS?|EXER\\w*"
              + "|MISSILES?|ROCKETS?|BALLOONS?|FIREWORKS?|AIR ?(DISPLAY|SHOW)|TFR|GLD|GLIDERS?|KITES?|BLASTING"
              + "|(FLT|FLIGHT) RESTRICTIONS?|MODEL (ACFT|FLYING)|AIRSPACE (CLSD|CLOSED"
              + "|RESERV\\w+)|(RESTRICTED|DANGER|PROHIBITED|SEGREGATED|RESERVED) AREAS?)\\b");

  /** Matches words that forbid or restrict flying, unless they only name a kind of area. */
  private static final Pattern PROHIBITION_PATTERN =
      Pattern.compile(
          "\\b(?:(?:PROHIBITED|RESTRICTED)(?! (?:AREA|ZONE|AIRSPACE))|FORBIDDEN|BANNED|CLSD|CLOSED"
              + "|SUSPENDED|AVOID\\w*|NOT (?:ALLOWED|PERMITTED|AUTH\\w*|ENTER|FLY|OPERATE)|INTERDIT\\w*"
              + "|NO[- ](?:FLY\\w*|FLTS?|FLIGHTS?|OVERFL\\w+|ENTRY|ACFT|AIRCRAFT|PERSON)"
              + "|(?:REMAIN|KEEP|STAY) (?:CLEAR|CLR|OUT\\w*))\\b|ЗАКРЫТ|ЗАПРЕ[ЩТ]|ОГРАНИЧ");

  private static final Pattern RESTRICTION_NAME_PATTERN =
      Pattern.compile("\\b(?:PROHIBIT|RESTRICT|EXCLUSION)");
  private static final Pattern DISTANCE_AROUND_PATTERN =
      Pattern.compile("\\b(?:WI|WITHIN|RADIUS|AROUND)\\b|РАДИУС");

  /** A shorter distance without coordinates usually concerns a taxiway or an apron. */
  private static final long AREA_LENGTH_MIN_MM = 900_000;

  private NotamRelevance() {}

  /** Returns whether a text both describes an area and forbids or restricts something. */
  private static boolean restrictsArea(String text, boolean isEnded) {
    if (!PROHIBITION_PATTERN.matcher(text).find()
        && (isEnded || !RESTRICTION_NAME_PATTERN.matcher(text).find())) {
      return false;
    }
    DescribedArea area = DescribedArea.of(text);
    return !area.figures().isEmpty()
        || area.positions().size() > 2
        || (area.longestLengthMm() >= AREA_LENGTH_MIN_MM
            && DISTANCE_AROUND_PATTERN.matcher(text).find());
  }

  /** Adds a warning to a NOTAM without a Q code if its text may deactivate airspace. */
  static void classifyWithoutQCode(String fieldE, AirspaceItem item) {
    if (DEACTIVATION_KEYWORD_PATTERN.matcher(fieldE).find()) {
      item.warnings.add(Sentence.of("import.not-understood", AirspaceItem.truncate(fieldE)));
    }
  }

  /** Classifies a NOTAM by its Q code, such as {@code QRTCA}, its scope and its field E). */
  static void classify(String qCode, String scope, String fieldE, AirspaceItem item) {
    boolean endedByCode = DEACTIVATION_Q_CODE_PATTERN.matcher(qCode).matches();
    boolean mentionsActivation = ACTIVATION_KEYWORD_PATTERN.matcher(fieldE).find();
    if (AIRSPACE_RESERVATION_Q_CODE_PATTERN.matcher(qCode).matches() || scope.contains("W")) {
      boolean endedByText =
          DEACTIVATION_KEYWORD_PATTERN.matcher(fieldE).find() && !mentionsActivation;
      if (endedByCode && endedByText && !restrictsArea(fieldE, true)) {
        item.setAsideReason = Sentence.of("import.aside.ended", qCode);
      } else if (endedByCode || endedByText || qCode.endsWith("TT")) {
        item.warnings.add(Sentence.of("import.notam-doubtful", qCode));
      }
    } else if (AIRSPACE_USE_KEYWORD_PATTERN.matcher(fieldE).find()
        || restrictsArea(fieldE, false)
        || AMBIGUOUS_Q_CODE_PATTERN.matcher(qCode).matches()
        || (qCode.startsWith("QA") && !item.properties.getOrDefault("G)", "").isEmpty())) {
      item.warnings.add(Sentence.of("import.notam-doubtful", qCode));
    } else {
      item.setAsideReason = Sentence.of("import.aside.no-airspace", qCode);
    }
  }
}
