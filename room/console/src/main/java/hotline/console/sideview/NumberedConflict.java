package hotline.console.sideview;

import hotline.api.query.OutlookApi.Obstacle;
import hotline.api.query.OutlookApi.ObstacleKind;

/** What a selected flight meets, with the number that its row, profile, sentence and map share. */
public record NumberedConflict(int number, Obstacle obstacle) {
  /** Returns the CSS class of the number. */
  public String style() {
    if (obstacle.isArranged()) {
      return "hollow";
    }
    return obstacle.kind() == ObstacleKind.OWN_FLIGHT ? "among" : "solid";
  }
}
