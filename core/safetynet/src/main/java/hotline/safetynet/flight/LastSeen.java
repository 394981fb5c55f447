package hotline.safetynet.flight;

import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import org.jspecify.annotations.Nullable;

/**
 * What the feeds have last shown of one of our aircraft. It outlasts the track, and keeps each
 * identifier that a later feed does not report.
 *
 * @param track the ID of its latest track
 * @param squawk the last code that is not shared by many aircraft, as an emergency code is
 * @param fix the last trusted position, with the last known height; null if there has been none
 * @param descendedUs when it was last seen to descend; 0 if never
 * @param isTrusted whether the last report came with a trusted position
 */
public record LastSeen(
    String track,
    String feed,
    @Nullable String address,
    @Nullable String callsign,
    @Nullable String squawk,
    long heardUs,
    @Nullable PositionFix fix,
    long descendedUs,
    boolean isTrusted,
    boolean onGround) {

  /** Returns what is known once a track has reported, given what was known before. */
  static LastSeen of(Track track, @Nullable LastSeen before) {
    PositionFix earlier = before == null ? null : before.fix;
    PositionFix fix = track.isDoubtful() ? null : PositionFix.of(track);
    boolean isTrusted = fix != null && track.lastUs() - fix.atUs() <= Tracks.HELD_US;
    long descendedUs = before == null ? 0 : before.descendedUs;
    if (fix == null || (earlier != null && !isTrusted)) {
      fix = earlier;
    } else if (earlier != null && fix.heightFt() == null) {
      fix = fix.withHeight(earlier.heightFt());
    } else if (earlier != null && isBelow(fix, earlier)) {
      descendedUs = fix.atUs();
    }
    String callsign = TrackIndex.identifierOf(track, IdentifierKind.CALLSIGN);
    String squawk = AircraftIdentifiers.isDiscrete(track.squawk()) ? track.squawk() : null;
    return new LastSeen(
        track.id(),
        track.source(),
        track.address() != null || before == null ? track.address() : before.address,
        callsign != null || before == null ? callsign : before.callsign,
        squawk != null || before == null ? squawk : before.squawk,
        track.lastUs(),
        fix,
        descendedUs,
        isTrusted,
        track.onGround());
  }

  private static boolean isBelow(PositionFix one, PositionFix other) {
    return one.heightFt() != null && other.heightFt() != null && one.heightFt() < other.heightFt();
  }

  boolean conflictsWith(Track other) {
    return address != null && other.address() != null && !address.equals(other.address());
  }

  LastSeen shiftedBy(long us) {
    return new LastSeen(
        track,
        feed,
        address,
        callsign,
        squawk,
        heardUs + us,
        fix == null ? null : fix.shiftedBy(us),
        descendedUs == 0 ? 0 : descendedUs + us,
        isTrusted,
        onGround);
  }
}
