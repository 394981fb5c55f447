package hotline.safetynet.danger;

/** Why a danger is over. The constants' names are stored, so they must not change. */
public enum Evidence {
  /** Newer reports of its aircraft have been checked, and do not show it. */
  SEEN_CLEAR,
  LANDED,
  /** One of its aircraft continues as another track, which is checked in its place. */
  OTHER_TRACK,
  RECORDING_ENDED,
  /** The flight, keep-out or arrangement has ended, and no new version has replaced it. */
  PLAN_ENDED,
  /** The danger of a new version of its area has taken over its aircraft. */
  REPLACED,
  /** An officer has released the aircraft. */
  RELEASED,
  /** An officer has switched the check or its source off. */
  SWITCHED_OFF,
  /** Its tracks have proved to be one aircraft, to belong in the area, or to have another alert. */
  MISTAKEN,
  /** It has been unknown for too long, or had to make room. No check gives this answer. */
  EXPIRED;

  /** Returns whether the danger leaves the list at once, because nobody needs to learn of it. */
  boolean withdraws() {
    return this == SWITCHED_OFF || this == MISTAKEN || this == EXPIRED;
  }
}
