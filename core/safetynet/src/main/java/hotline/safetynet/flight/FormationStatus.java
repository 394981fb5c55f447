package hotline.safetynet.flight;

import hotline.line.notice.Notice;
import hotline.traffic.track.Track;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The current state of one of this party's flights that has several aircraft.
 *
 * @param leader the track whose position is shared for the flight; null if there is none
 * @param deviating the name of the member whose deviation the flight's {@link ConformanceStatus}
 *     describes; null if it describes the leader
 * @param hasUnrepresentedMember whether sharing the leader's position would leave a member
 *     unreported, because that may be flying and is not seen at formation distance from the leader
 */
public record FormationStatus(
    Notice notice,
    @Nullable Track leader,
    List<Member> members,
    @Nullable String deviating,
    boolean hasUnrepresentedMember) {
  /** An aircraft that an officer has identified by the given name. */
  public record Member(String name, @Nullable Track track, MemberPlace state, boolean isMissing) {}

  public boolean hasSplitUp() {
    return members.stream().anyMatch(each -> each.state() == MemberPlace.SPLIT_OFF);
  }
}
