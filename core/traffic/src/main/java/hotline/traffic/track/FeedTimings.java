package hotline.traffic.track;

import java.util.HashMap;
import java.util.Map;

/**
 * Finds out whether a feed with old timestamps is late or has a wrong clock. One feed alone cannot
 * tell, so each aircraft that a timely feed shows too casts a vote. This class is not thread-safe.
 */
final class FeedTimings {
  private static final int VOTES_NEEDED = 4;
  private static final int VOTES_MAX = 20;
  private static final long VALIDITY_US = 600_000_000;

  /** A vote requires that one explanation's error is at most this share of the other's. */
  private static final double CLEAR_SHARE = 0.3;

  /** A slow aircraft cannot vote, because it has moved too little during the delay. */
  private static final double DISTANCE_MIN_M = 1_000;

  /** A verdict applies only while the delay stays within this much of the one that was judged. */
  private static final long DELAY_CHANGE_MAX_US = 15_000_000;

  /** The balance of votes, which is positive for a late feed, and the latest vote's conditions. */
  private record Votes(int balance, long timeUs, long delayUs) {}

  private final Map<String, Votes> votesByFeed = new HashMap<>();

  /** Compares two fresh tracks of one aircraft, if only the first has old timestamps. */
  void compare(SourceTrack delayed, SourceTrack timely, long nowUs) {
    if (delayed.delayUs() == 0 || timely.delayUs() != 0 || timely.doubts.doubt() != null) {
      return;
    }
    Kinematics reported = delayed.motionAt(nowUs);
    Kinematics present = timely.motionAt(nowUs);
    double ifTimelyM = reported.distanceM(present);
    double ifLateM = reported.distanceM(present.after(-delayed.delayUs() / 1e6));
    double worseM = Math.max(ifTimelyM, ifLateM);
    if (worseM >= DISTANCE_MIN_M && Math.min(ifTimelyM, ifLateM) <= CLEAR_SHARE * worseM) {
      int balance = balanceFor(delayed, nowUs) + (ifLateM < ifTimelyM ? 1 : -1);
      votesByFeed.put(
          delayed.feed,
          new Votes(Math.clamp(balance, -VOTES_MAX, VOTES_MAX), nowUs, delayed.delayUs()));
    }
  }

  FeedTiming timingOf(String feed, long nowUs) {
    Votes votes = votesByFeed.get(feed);
    return verdict(votes == null || nowUs - votes.timeUs() > VALIDITY_US ? 0 : votes.balance());
  }

  /** Returns the delay that a track has or may have. */
  long delayUs(SourceTrack track, long nowUs) {
    return track.delayUs() == 0 || verdict(balanceFor(track, nowUs)) == FeedTiming.WRONG_CLOCK
        ? 0
        : track.delayUs();
  }

  /** Returns whether a track is known to be late. */
  boolean isLate(SourceTrack track, long nowUs) {
    return track.delayUs() > 0 && verdict(balanceFor(track, nowUs)) == FeedTiming.LATE;
  }

  private int balanceFor(SourceTrack track, long nowUs) {
    Votes votes = votesByFeed.get(track.feed);
    return votes == null
            || nowUs - votes.timeUs() > VALIDITY_US
            || Math.abs(track.delayUs() - votes.delayUs()) > DELAY_CHANGE_MAX_US
        ? 0
        : votes.balance();
  }

  private static FeedTiming verdict(int balance) {
    if (Math.abs(balance) < VOTES_NEEDED) {
      return FeedTiming.UNKNOWN;
    }
    return balance > 0 ? FeedTiming.LATE : FeedTiming.WRONG_CLOCK;
  }
}
