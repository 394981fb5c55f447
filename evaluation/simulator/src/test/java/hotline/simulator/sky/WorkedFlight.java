package hotline.simulator.sky;

import hotline.api.view.EnteredFlight;
import org.jspecify.annotations.Nullable;

/** One sortie of a {@link WorkedDay}, with its aircraft. Its times are seconds of that day. */
abstract class WorkedFlight {
  /** How long a transponder still reports after the landing. */
  static final int TAXI_S = 90;

  /** How the officer learns of the take-off. */
  enum Style {
    /** The pilot calls, and the officer presses Ready and obeys the answer. */
    READY,
    /** The aircraft just leaves, and the officer follows the cards. */
    LIST,
    /** The aircraft just leaves, and the officer ignores its silent cards. */
    IGNORED,
    /** The aircraft leaves without a flight, which the officer then declares from its track. */
    SCRAMBLE
  }

  final String party;
  final String callsign;
  final String category;
  final Style style;

  /** The id of the flight, which is empty until it has been declared. */
  String id = "";

  int plannedS;

  /** How long after the planned time the pilot is ready. */
  int lateS;

  /** The end of a wait that the officer has ordered; null if there has been none. */
  @Nullable Integer holdS;

  /** How long after the landing the officer presses Ended. */
  int endAfterS;

  /** The sum of the changes of level that the pilot has been told. */
  long raisedFt;

  @Nullable Integer leftS;
  @Nullable Integer landedS;

  WorkedFlight(String party, String callsign, String category, Style style) {
    this.party = party;
    this.callsign = callsign;
    this.category = category;
    this.style = style;
  }

  /** Returns the sortie as an officer types it. */
  abstract String route();

  boolean isReadyAt(int second) {
    return leftS == null
        && second >= (holdS == null ? plannedS + lateS : Math.max(holdS, plannedS));
  }

  /** Begins the take-off. The declared flight is null for a scramble. */
  void leave(int second, @Nullable EnteredFlight declared) {
    leftS = second;
  }

  /** Flies on until the given second, and returns where the aircraft is, or null if it is off. */
  abstract @Nullable Fix flyUntil(int second);

  abstract boolean isAirborne();

  /** Returns whether a party's feed shows the aircraft at present. */
  boolean isSeenBy(String observer, int second) {
    return true;
  }

  /** Returns true, once, when the pilot asks to return early. */
  boolean asksToReturn(int second) {
    return false;
  }

  /** Tells the pilot that the aircraft is not flying as declared. */
  void correct(int second) {}
}
