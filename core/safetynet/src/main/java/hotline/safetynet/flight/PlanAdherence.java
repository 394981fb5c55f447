package hotline.safetynet.flight;

/** Whether one of this party's aircraft conforms to its notice. */
public enum PlanAdherence {
  /** Conformance cannot be checked, because this node does not have the notice's exact volumes. */
  NO_VOLUMES,
  /** No aircraft track matches the identifiers of the notice's aircraft. */
  NO_TRACK,
  /**
   * Several live tracks match the identifiers of the notice's aircraft, so the aircraft cannot be
   * identified.
   */
  SEVERAL_TRACKS,
  /** The aircraft's track is no longer being updated. */
  SILENT,
  /** The aircraft's position is doubtful, so it is not compared with the notice. */
  DOUBTFUL,
  /** The aircraft is on the ground. */
  ON_GROUND,
  /** The aircraft's height is unknown or cannot be compared with the notice. */
  NO_HEIGHT,
  /** The notice is not activated, so the aircraft need not conform yet. */
  NOT_ACTIVE,
  /** The aircraft is inside its declared volumes. */
  INSIDE,
  /** The aircraft is inside its declared volumes, but is predicted to leave them. */
  LEAVING,
  /** The aircraft is outside its declared volumes. */
  OUTSIDE
}
