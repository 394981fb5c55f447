package hotline.connectors.picture;

import hotline.api.view.FlightViews;

/**
 * Selects which flights an export shows with their exact volumes. All others appear only with the
 * approximate area, heights and times that every party can read in the shared log.
 */
public enum Precision {
  /**
   * The exported map shows only approximate areas. It omits the flights' exact volumes and labels,
   * and the positions of conflicts.
   */
  NONE,
  /**
   * The exported map includes exact volumes and labels only for the flights of the party that runs
   * this node.
   */
  OWN,
  /**
   * The exported map includes the exact volumes and labels of this party's flights, the volumes
   * that other parties have disclosed, and the positions of conflicts.
   */
  ALL;

  boolean revealsVolumesOf(FlightViews.Notice notice) {
    return this == ALL || (this == OWN && notice.own());
  }
}
