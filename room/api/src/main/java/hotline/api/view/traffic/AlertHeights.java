package hotline.api.view.traffic;

/** How the heights of an alert's two aircraft were compared. */
public enum AlertHeights {
  /** Both aircraft report a pressure altitude, so their pressure altitudes were compared. */
  PRESSURE,
  /**
   * At least one aircraft reports no pressure altitude, so their geometric heights were compared.
   */
  GEOMETRIC,
  /**
   * One aircraft reports only a pressure altitude and the other only a geometric height, so the
   * datum margin from the terms was applied.
   */
  MIXED,
  /** An aircraft reports no height, so it may be at any level. */
  UNKNOWN
}
