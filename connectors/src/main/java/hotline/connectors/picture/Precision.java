package hotline.connectors.picture;

import hotline.api.view.FlightViews;

/**
 * Selects which flights an export shows with their exact volumes. All others appear only with the
 * approximate area, heights and times that every party can read in the record.
 */
public enum Precision {
  /** Omits exact volumes, labels and the positions of conflicts. */
  NONE,
  /** Includes the exact volumes and the labels of this party's flights. */
  OWN,
  /**
   * Includes the exact volumes and labels of this party's flights, the volumes that other parties
   * have disclosed, and the positions of conflicts.
   */
  ALL;

  boolean revealsVolumesOf(FlightViews.Notice notice) {
    return this == ALL || (this == OWN && notice.own());
  }
}
