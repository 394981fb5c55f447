package hotline.positions;

import hotline.traffic.track.Track;
import hotline.traffic.watch.Situation;
import java.util.List;
import java.util.Set;

/**
 * What the receiver knows without any other party's reports.
 *
 * @param nowUs the present time on the clock of the tracks
 * @param tracks the tracks of its own feeds
 * @param ownTrackIds those that are its own aircraft
 * @param alerts the alerts between those tracks, including the recently ended ones
 * @param formations the tracks of the members of each of its flights that has several aircraft
 */
public record OwnPicture(
    long nowUs,
    List<Track> tracks,
    Set<String> ownTrackIds,
    List<Situation> alerts,
    long datumMarginFt,
    List<Set<String>> formations) {
  /** Creates a picture in which each of the receiver's flights has one aircraft. */
  public OwnPicture(
      long nowUs,
      List<Track> tracks,
      Set<String> ownTrackIds,
      List<Situation> alerts,
      long datumMarginFt) {
    this(nowUs, tracks, ownTrackIds, alerts, datumMarginFt, List.of());
  }
}
