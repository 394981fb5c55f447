package hotline.traffic.track;

import java.util.List;

/**
 * The end of an alert whose aircraft were not seen to part or land, because sight of one was lost.
 * The danger may still exist.
 *
 * @param tracks the IDs of the tracks that are no longer seen
 * @param source the feed that last supplied one of them; empty if it is not known
 * @param sinceUs when the loss or the outage of that feed was detected, in µs since 1970 UTC.
 *     Alerts that were ended by one outage have the same source and the same time.
 */
public record LostContact(List<String> tracks, String source, long sinceUs) {
  /** Makes an unmodifiable copy. */
  public LostContact {
    tracks = List.copyOf(tracks);
  }
}
