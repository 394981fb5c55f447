package hotline.api.view.traffic;

/**
 * Whether a track is being updated ({@code LIVE}), has recently gone silent ({@code COASTING}), or
 * is lost.
 */
public enum TrackState {
  LIVE,
  COASTING,
  LOST
}
