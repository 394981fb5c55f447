package hotline.safetynet.danger;

import hotline.traffic.track.LostContact;

/** What a {@link Check} knows about a danger that has not ended. */
public sealed interface Answer permits Finding, Answer.Clear, Answer.Unknown {
  /** The danger is over. No other answer ends it. */
  record Clear(DangerFacts facts, Evidence evidence) implements Answer {}

  /**
   * The check cannot tell whether the danger is over, which makes it a lost contact.
   *
   * @param isOutage whether the source of the loss has stopped as a whole. Otherwise, the danger
   *     shares its acknowledgement only with those that have lost the same aircraft.
   * @param isCovered whether another check sounds for this loss if it matters
   */
  record Unknown(DangerFacts facts, LostContact loss, boolean isOutage, boolean isCovered)
      implements Answer {
    public Unknown(DangerFacts facts, LostContact loss, boolean isOutage) {
      this(facts, loss, isOutage, false);
    }
  }
}
