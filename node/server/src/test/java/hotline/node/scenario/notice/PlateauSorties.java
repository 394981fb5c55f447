package hotline.node.scenario.notice;

import static hotline.node.scenario.notice.SortiePilot.amsl;
import static hotline.node.scenario.notice.SortiePilot.fl;

import hotline.node.scenario.notice.SortiePilot.Level;

/** Ordinary sorties over a plain and a plateau, whose elevations are in feet. */
final class PlateauSorties {
  static final int PLAIN = 1_640;
  static final int PLATEAU = 6_560;

  private PlateauSorties() {}

  static Level agl(int feet, int groundFeet) {
    return new Level(feet + " ft AGL", feet + groundFeet, false);
  }

  static SortiePilot takeOff(int feetPerMinute) {
    return new SortiePilot(PLAIN, feetPerMinute, ", rate " + feetPerMinute + " ft/min");
  }

  static SortiePilot helicopter() {
    return takeOff(500)
        .to(-20, 0, agl(500, PLAIN), 110)
        .land(PLAIN, false, 10)
        .to(-30, -15, agl(1_000, PLAIN), 110)
        .stay(agl(300, PLAIN), 15, 1)
        .to(-10, -20, amsl(4_500), 120)
        .land(PLAIN, false, 5)
        .to(0, 0, agl(700, PLAIN), 120)
        .land(PLAIN, false, 0);
  }

  static SortiePilot drone() {
    return takeOff(400)
        .to(-15, 0, agl(2_000, PLAIN), 70)
        .to(-50, 0, fl(90), 80)
        .stay(fl(90), 60, 4)
        .to(-50, -20, fl(110), 80)
        .stay(amsl(8_000), 45, 3)
        .to(0, 0, amsl(6_000), 80)
        .land(PLAIN, false, 0);
  }

  static SortiePilot transport() {
    return takeOff(1_500)
        .to(-70, 0, fl(160), 260)
        .to(-95, -10, agl(1_000, PLAIN), 180)
        .land(PLAIN, false, 0)
        .to(-60, -30, fl(130), 250)
        .stay(fl(130), 12, 6)
        .to(0, 0, fl(110), 250)
        .land(PLAIN, false, 0);
  }

  static SortiePilot fighters() {
    return new SortiePilot(PLAIN, 5_000, ", rate 5000 ft/min, width 3 NM, margin 2 min")
        .to(-60, 0, fl(240), 420)
        .stay(new Level("FL220-260", 24_000, true), 20, 12)
        .to(-90, -25, agl(500, PLAIN), 450)
        .to(-50, -35, agl(500, PLAIN), 450)
        .to(0, 0, fl(150), 400)
        .land(PLAIN, false, 0);
  }
}
