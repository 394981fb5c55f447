package hotline.api.view.traffic;

import hotline.text.Sentence;

/** The emergency that an aircraft reports, by its squawk or by ADS-B. It is not authenticated. */
public enum TrackEmergency {
  /** A general emergency, or the code 7700. */
  GENERAL,
  /** A medical emergency. */
  MEDICAL,
  /** The aircraft is short of fuel. */
  MINIMUM_FUEL,
  /** A failure of the radio, or the code 7600. */
  RADIO_FAILURE,
  /** Unlawful interference, or the code 7500. */
  INTERFERENCE,
  /** The aircraft is down. */
  DOWNED,
  /** The code 7400, by which an uncrewed aircraft reports the loss of its control link. */
  LOST_LINK;

  /** Returns the name of the emergency for display. */
  public Sentence describe() {
    return Sentence.displayNameOf("traffic.emergency", this);
  }
}
