package hotline.simulator.sky;

import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import java.time.Instant;
import java.util.List;

/**
 * A cylinder that a flight declares or a keep-out closes in a {@link Scene}. Its centre is in NM
 * east and north of the scene's origin, and its times are seconds of the scene.
 */
record SceneArea(
    double x, double y, double radiusNm, int floorFt, int ceilingFt, int startS, int endS) {
  static final int ORIGIN_LAT = 20;
  static final int ORIGIN_LNG = 38;

  /** Returns a circle about the origin, up to FL400, that is in effect for 45 minutes. */
  static SceneArea circle(double radiusNm) {
    return new SceneArea(0, 0, radiusNm, 0, 40_000, -Scene.PREPARATION_S, 2_700);
  }

  /** Returns the position of a place, using the lengths of a degree at the origin's latitude. */
  static Fix place(double x, double y) {
    double lat = ORIGIN_LAT + y / 59.78;
    return new Fix(lat, ORIGIN_LNG + x / 60.13 / StrictMath.cos(Math.toRadians(lat)), 0, 0, 0, 0);
  }

  SceneArea around(double nextX, double nextY) {
    return new SceneArea(nextX, nextY, radiusNm, floorFt, ceilingFt, startS, endS);
  }

  SceneArea between(int nextFloorFt, int nextCeilingFt) {
    return new SceneArea(x, y, radiusNm, nextFloorFt, nextCeilingFt, startS, endS);
  }

  SceneArea from(int second) {
    return new SceneArea(x, y, radiusNm, floorFt, ceilingFt, second, endS);
  }

  SceneArea until(int second) {
    return new SceneArea(x, y, radiusNm, floorFt, ceilingFt, startS, second);
  }

  NoticeRequest.Volume toVolume(Instant zero) {
    return new NoticeRequest.Volume(
        List.of(place(x, y).typedPlace()),
        radiusNm + " NM",
        floorFt == 0 ? "FL000" : floorFt + " ft STD",
        ceilingFt + " ft STD",
        zero.plusSeconds(startS).toString(),
        zero.plusSeconds(endS).toString(),
        null);
  }

  KeepOutRequest.KeepOutVolume toKeepOut(Instant zero) {
    NoticeRequest.Volume volume = toVolume(zero);
    return new KeepOutRequest.KeepOutVolume(
        volume.outline(),
        volume.radius(),
        volume.floor(),
        volume.ceiling(),
        volume.start(),
        volume.end(),
        null);
  }
}
