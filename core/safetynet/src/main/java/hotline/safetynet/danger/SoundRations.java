package hotline.safetynet.danger;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the dangers that share a ration to one sound a minute. Whatever arises in between is
 * listed at once, and sounds at the next turn, even if it is over by then. This class is
 * thread-safe.
 */
public final class SoundRations {
  private static final long PERIOD_US = 60_000_000;

  /**
   * How long a turn lasts. It spans one update of every check, because they run on different
   * threads.
   */
  private static final long TURN_US = 900_000;

  /** The cause that names the latest sound of a ration, and whether a danger may still join it. */
  record Turn(String cause, boolean isOpen) {}

  private final Map<Ration, Long> turnStartsUs = new HashMap<>();

  /**
   * Begins a turn if one is due, and returns the latest. A check that was too slow for the turn for
   * which it waited gets another, because that sound may have been acknowledged.
   */
  synchronized Turn take(Ration ration, long waitingSinceUs, long nowUs) {
    turnStartsUs.values().removeIf(each -> nowUs - each >= PERIOD_US);
    long startUs = turnStartsUs.computeIfAbsent(ration, _ -> nowUs);
    if (startUs > waitingSinceUs && nowUs - startUs > TURN_US) {
      startUs = nowUs;
      turnStartsUs.put(ration, startUs);
    }
    return new Turn(ration.causeAt(startUs), nowUs - startUs <= TURN_US);
  }

  /** Takes the ration's sound if it has had none in the last minute, and returns whether it did. */
  public synchronized boolean tryTake(Ration ration, long nowUs) {
    turnStartsUs.values().removeIf(each -> nowUs - each >= PERIOD_US);
    return turnStartsUs.putIfAbsent(ration, nowUs) == null;
  }

  /**
   * Takes the ration's sound even if it has had one in the last minute, and restarts that minute.
   */
  public synchronized void takeEarly(Ration ration, long nowUs) {
    turnStartsUs.put(ration, nowUs);
  }
}
