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
 * @param trackMillidegrees its direction of flight; null if that is unknown
 * @param peakFt its greatest height since it last descended; null if that is unknown
 * @param descendedUs when it was last seen to descend; 0 if it has not since its take-off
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
    @Nullable Integer trackMillidegrees,
    @Nullable Integer peakFt,
    long descendedUs,
    boolean isTrusted,
    boolean onGround) {
  /** The loss of height that counts as a descent. It exceeds one step of a radar's heights. */
  private static final int DESCENT_MIN_FT = 150;

  /** Returns what is known once a track has reported, given what was known before. */
  static LastSeen of(Track track, @Nullable LastSeen before) {
    PositionFix earlier = before == null ? null : before.fix;
    PositionFix fix = track.isDoubtful() ? null : PositionFix.of(track);
    boolean isTrusted = fix != null && track.lastUs() - fix.atUs() <= Tracks.HELD_US;
    long descendedUs = before == null ? 0 : before.descendedUs;
    Integer peakFt = before == null ? null : before.peakFt;
    // A pressure altitude does not depend on satellites, so it shows a descent under jamming too.
    Integer feet = fix != null && isTrusted ? fix.heightFt() : track.pressureFt();
    if (feet != null) {
      boolean hasDescended = peakFt != null && peakFt - feet >= DESCENT_MIN_FT;
      long atUs = isTrusted ? track.placeUs() : track.lastUs();
      descendedUs = hasDescended ? atUs : descendedUs;
      peakFt = peakFt == null || hasDescended ? feet : Math.max(peakFt, feet);
    }
    if (fix == null || (earlier != null && !isTrusted)) {
      fix = earlier;
    } else if (earlier != null && fix.heightFt() == null) {
      fix = fix.withHeight(earlier.heightFt());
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
        track.trackMillidegrees(),
        peakFt,
        descendedUs,
        isTrusted,
        track.onGround());
  }

  /** Returns whether the aircraft was seen to descend within a period before its last position. */
  public boolean hasDescendedWithin(long periodUs) {
    return fix != null && descendedUs != 0 && fix.atUs() - descendedUs <= periodUs;
  }

  /** Returns a copy without the last descent, which must not explain the loss of a later sortie. */
  LastSeen withoutDescent() {
    return new LastSeen(
        track,
        feed,
        address,
        callsign,
        squawk,
        heardUs,
        fix,
        trackMillidegrees,
        null,
        0,
        isTrusted,
        onGround);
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
        trackMillidegrees,
        peakFt,
        descendedUs == 0 ? 0 : descendedUs + us,
        isTrusted,
        onGround);
  }
}
