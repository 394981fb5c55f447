package hotline.api.view.traffic;

import hotline.text.Sentence;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An imminent collision of one of this party's aircraft that only the backstop has sounded.
 *
 * @param key the key of its item in the to-do list
 * @param reportedBy the party on whose shared position it rests; null if it rests on the feeds
 * @param trafficName the call sign or the track's ID, or the reference of a reported flight
 * @param collision when the aircraft will meet, by the node's clock; null if the danger has passed
 * @param phrase the position of the traffic, as a call to the pilot
 * @param trafficPhrase the call to the other pilot, if that aircraft is also ours; otherwise null
 * @param estimatedS the age of the older position, if that is no longer current; otherwise null
 */
public record BackstopFinding(
    String key,
    @Nullable String reportedBy,
    String ownTrack,
    String ownName,
    String trafficTrack,
    String trafficName,
    Instant raised,
    @Nullable Instant collision,
    Sentence phrase,
    @Nullable Sentence trafficPhrase,
    @Nullable Long estimatedS)
    implements SharedPositionAccess.Restricted {}
