package hotline.safetynet;

import hotline.line.base.EntityId;
import hotline.safetynet.danger.Ration;
import hotline.safetynet.danger.SoundRations;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides when it sounds that one party's positions are lacking. It sounds for the lack, and again
 * for each aircraft that drops out during it, because only a complete batch shows that an aircraft
 * has left. The sounds are at least a minute apart, and each announces all that has waited.
 *
 * <p>This class is not thread-safe.
 */
public final class PositionLack {
  /** How long positions may be lacking before that sounds. Time with positions makes up for it. */
  private static final long LACK_MAX_US = 15_000_000;

  private static final Ration RATION = new Ration(Ration.Kind.POSITION_LACK, "");

  /** The most that one update counts for, since a party is not to blame for this node's pauses. */
  private static final long STEP_MAX_US = 2_000_000;

  private final SoundRations rations = new SoundRations();
  private final Set<EntityId> droppedOut = new TreeSet<>();
  private Set<EntityId> arriving = Set.of();
  private Set<EntityId> announced = Set.of();
  private long lackUs;
  private long lastJudgedUs;

  private @Nullable Long soundedUs;

  /**
   * Notes whether positions that this party needs are lacking.
   *
   * @param lastedUs for how long the lack is known to have lasted, at most 15 s
   * @param flights the flights whose positions arrive now
   * @param isLive tests whether a flight has not ended
   */
  public void update(
      boolean isLacking,
      long lastedUs,
      Set<EntityId> flights,
      Predicate<EntityId> isLive,
      long nowUs,
      long utcUs) {
    long stepUs = Math.min(nowUs - lastJudgedUs, STEP_MAX_US);
    lastJudgedUs = nowUs;
    lackUs =
        Math.clamp(lackUs + (isLacking ? stepUs : -stepUs), isLacking ? lastedUs : 0, LACK_MAX_US);
    droppedOut.addAll(arriving);
    droppedOut.removeIf(each -> !isLacking || flights.contains(each) || !isLive.test(each));
    arriving = flights;
    announced = announced.stream().filter(droppedOut::contains).collect(Collectors.toSet());
    if (!isLacking) {
      soundedUs = null;
    } else if ((soundedUs == null || !announced.containsAll(droppedOut))
        && lackUs == LACK_MAX_US
        && rations.tryTake(RATION, nowUs)) {
      announced = Set.copyOf(droppedOut);
      soundedUs = utcUs;
    }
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
