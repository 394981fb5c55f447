package hotline.safetynet;

import hotline.line.base.EntityId;
import hotline.safetynet.danger.Ration;
import hotline.safetynet.danger.SoundRations;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a lack of one party's positions sounds. It sounds if the positions stop altogether,
 * for each aircraft that drops out of an incomplete batch, and for each {@linkplain Meetings
 * meeting} while the batches are incomplete. Any other lack is only listed. The sounds are at least
 * a minute apart, and each covers all the reasons that have arisen since the last one.
 *
 * <p>This class is not thread-safe.
 */
public final class PositionLack {
  /** How long positions may be lacking before that sounds. Time with positions makes up for it. */
  private static final long LACK_MAX_US = 15_000_000;

  private static final Ration RATION = new Ration(Ration.Kind.POSITION_LACK, "");

  /** The most that one update counts for, since a party is not to blame for this node's pauses. */
  private static final long STEP_MAX_US = 2_000_000;

  /** How long a reported aircraft must have been away for its return to be another meeting. */
  private static final long MEETING_GAP_US = 60_000_000;

  /**
   * How long our aircraft must have been away from the party's airspace for its return to be
   * another meeting. This is longer, because an orbit may come near that airspace on every lap.
   */
  private static final long AIRSPACE_GAP_US = 300_000_000;

  /** How much of a party's positions is lacking. */
  public enum Degree {
    /** No position that this party needs is missing. */
    NONE,
    /** The batches arrive, but omit aircraft. */
    INCOMPLETE,
    /** The positions have stopped, or are not checked. */
    TOTAL
  }

  /**
   * The state of a party's positions at one update.
   *
   * @param lastedUs for how long the lack is known to have lasted, at most 15 s
   * @param arriving the flights whose positions arrive now
   * @param isLive tests whether a flight has not ended
   */
  public record State(
      Degree degree, long lastedUs, Set<EntityId> arriving, Predicate<EntityId> isLive) {}

  private final SoundRations rations = new SoundRations();
  private final Set<EntityId> droppedOut = new TreeSet<>();

  /**
   * The reasons that have already sounded. Each is {@link Degree#TOTAL}, the id of a flight that
   * has dropped out, or a meeting.
   */
  private final Set<Object> announced = new HashSet<>();

  private final Map<Meetings.Meeting, Long> metUsByMeeting = new HashMap<>();
  private Set<EntityId> arriving = Set.of();
  private List<String> endangered = List.of();
  private long lackUs;
  private long lastJudgedUs;
  private @Nullable Long soundedUs;

  /** Notes the state of the positions, given the meetings and the names of our aircraft in them. */
  void update(State state, Map<Meetings.Meeting, String> meetings, long nowUs, long utcUs) {
    boolean isLacking = state.degree != Degree.NONE;
    long stepUs = Math.min(nowUs - lastJudgedUs, STEP_MAX_US);
    lastJudgedUs = nowUs;
    lackUs =
        Math.clamp(
            lackUs + (isLacking ? stepUs : -stepUs), isLacking ? state.lastedUs : 0, LACK_MAX_US);
    droppedOut.addAll(arriving);
    droppedOut.removeIf(
        each -> !isLacking || state.arriving.contains(each) || !state.isLive.test(each));
    arriving = state.arriving;
    endangered = meetings.values().stream().distinct().sorted().toList();
    metUsByMeeting
        .entrySet()
        .removeIf(each ->
            nowUs - each.getValue()
                > (each.getKey().isReported() ? MEETING_GAP_US : AIRSPACE_GAP_US));
    Set<Object> reasons = new HashSet<>(droppedOut);
    if (state.degree == Degree.TOTAL) {
      reasons.add(Degree.TOTAL);
    }
    announced.removeIf(each ->
        !isLacking
            || !(reasons.contains(each)
                || (each instanceof Meetings.Meeting met && metUsByMeeting.containsKey(met))));
    meetings.keySet().forEach(each -> metUsByMeeting.put(each, nowUs));
    reasons.addAll(meetings.keySet());
    if (!isLacking) {
      soundedUs = null;
    } else if (!announced.containsAll(reasons)
        && lackUs == LACK_MAX_US
        && rations.tryTake(RATION, nowUs)) {
      announced.addAll(reasons);
      soundedUs = utcUs;
    }
  }

  /** Returns the names of our aircraft and flights that an omitted aircraft could meet now. */
  public List<String> endangered() {
    return endangered;
  }

  /** Returns when the present lack last sounded, in µs since 1970 UTC, or null if it has not. */
  public @Nullable Long soundedUs() {
    return soundedUs;
  }

  /** Returns the flights that have dropped out during the present lack. */
  public List<EntityId> droppedOut() {
    return List.copyOf(droppedOut);
  }
}
