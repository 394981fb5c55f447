package hotline.casebook.cases;

import hotline.casebook.play.Scenario;
import java.util.List;

/** The list of all cases. */
public final class Scenarios {
  /** All cases in numerical order, with case 1 at index 0. */
  public static final List<Scenario> ALL_CASES =
      List.of(
          new Case01NobodyTakesTheCall(),
          new Case02WrongPlace(),
          new Case03TooLate(),
          new Case04SuspendedOrNot(),
          new Case05Denial(),
          new Case06TwoLedgers(),
          new Case07NotHeard(),
          new Case08WhichAircraft(),
          new Case09WarningCausesConflict(),
          new Case10SilenceAsConsent(),
          new Case11TwoCeilings(),
          new Case12Unanswered(),
          new Case13LineDead(),
          new Case14WrongLevel(),
          new Case15ListWithoutProtection(),
          new Case16DrillTakenAsReal(),
          new Case17UnderReporting(),
          new Case18KeepOut());

  private Scenarios() {}
}
