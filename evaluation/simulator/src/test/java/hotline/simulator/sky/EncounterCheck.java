package hotline.simulator.sky;

import java.util.ArrayList;
import java.util.List;

/** Judges what North's list shows of one encounter, second by second. */
final class EncounterCheck {
  private static final int WARNING_TIME_S = 40;

  /** How long an alert of an aircraft against itself may last. */
  private static final int SELF_ALERT_MAX_S = 15;

  private static final int DOUBT_DELAY_MAX_S = 15;

  /** The gap between an alert and the item that replaces it, which two loops produce. */
  private static final int GAP_MAX_S = 2;

  /** The properties of the watch. A violation begins with the text of its property. */
  enum Property {
    WARNED("no warning"),
    ALERTED("no alert despite good sources"),
    SOUNDED("a silent alert"),
    NO_SILENT_END("an alert ended in silence"),
    DOUBTED("no doubt about our falsified aircraft"),
    NO_FALSE_DOUBT("doubt in clean input"),
    NO_SELF_ALERT("an alert against itself"),
    ONE_ALERT("several alerts for one encounter");

    final String violation;

    Property(String violation) {
      this.violation = violation;
    }
  }

  /** What the list shows of one encounter in one second. */
  static final class Shown {
    /** The number of open alerts between the two aircraft. */
    int alerts;

    boolean hasSoundingAlert;
    boolean hasSelfAlertOfOurs;
    boolean hasSelfAlertOfOther;

    /** Whether a sounding item names our aircraft as not reliably checked. */
    boolean namesOurs;

    boolean hasDoubt;
  }

  private final Encounter encounter;
  private final List<Property> violated = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private final StringBuilder history = new StringBuilder();
  private boolean wasAlerted;
  private int silentS;
  private int selfAlertS;

  EncounterCheck(Encounter encounter) {
    this.encounter = encounter;
  }

  void observe(int second, Shown shown) {
    if (second > encounter.collisionS + 5) {
      return;
    }
    boolean isWarned = shown.alerts > 0 || shown.namesOurs;
    history.append(
        shown.alerts > 0
            ? Character.forDigit(Math.min(9, shown.alerts), 10)
            : shown.namesOurs ? '?' : '.');
    if (second >= encounter.collisionS - WARNING_TIME_S && second <= encounter.collisionS) {
      // The gap after an alert has its own property.
      require(Property.WARNED, second, isWarned || wasAlerted || encounter.isExempt());
      require(Property.ALERTED, second, shown.alerts > 0 || !encounter.hasGoodSourcesUntil(second));
    }
    if (second == encounter.collisionS - WARNING_TIME_S) {
      require(Property.WARNED, second, isWarned || encounter.isExempt());
      require(
          Property.SOUNDED,
          second,
          shown.alerts == 0 || shown.hasSoundingAlert || shown.namesOurs || encounter.isExempt());
      require(Property.ONE_ALERT, second, shown.alerts <= 1 || !encounter.isClean());
    }
    wasAlerted |= shown.alerts > 0 && second >= Encounter.STEADY_S - 1;
    silentS = wasAlerted && !isWarned ? silentS + 1 : 0;
    require(Property.NO_SILENT_END, second, silentS <= GAP_MAX_S || encounter.isExempt());
    if (second == encounter.evidentlyFalseS() + DOUBT_DELAY_MAX_S) {
      require(Property.DOUBTED, second, shown.namesOurs);
    }
    require(Property.NO_FALSE_DOUBT, second, !shown.hasDoubt || !encounter.isClean());
    // Nothing links a broadcast that was always false to a radar track without an address.
    boolean hasSelfAlert =
        (shown.hasSelfAlertOfOurs && !Encounter.isNeverLocated(encounter.ours))
            || (shown.hasSelfAlertOfOther && !Encounter.isNeverLocated(encounter.other));
    selfAlertS = hasSelfAlert ? selfAlertS + 1 : 0;
    require(Property.NO_SELF_ALERT, second, selfAlertS <= SELF_ALERT_MAX_S);
  }

  private void require(Property property, int second, boolean holds) {
    if (!holds && !violated.contains(property)) {
      violated.add(property);
      violations.add(property.violation + " at " + second + " s");
    }
  }

  /**
   * Returns one line for each violated property. It ends with a character for each second: the
   * number of alerts, a question mark for an item that names our aircraft, or a dot for neither.
   */
  List<String> violations() {
    return violations.stream().map(each -> each + ": " + encounter + " |" + history + "|").toList();
  }
}
