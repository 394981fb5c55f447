package hotline.safetynet.boundary;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** The crossings of the last day. This class is thread-safe. */
public final class CrossingLog {
  public static final long PERIOD_US = 86_400_000_000L;
  public static final int CROSSINGS_MAX = 20_000;

  private final Deque<SeenCrossing> crossings = new ArrayDeque<>();
  private final Consumer<SeenCrossing> listener;
  private long lastNumber;
  private long savedNumber;

  /** Creates an empty log. The listener runs after each crossing, and must not block. */
  public CrossingLog(Consumer<SeenCrossing> listener) {
    this.listener = listener;
  }

  /** Continues from the latest stored crossings, which are given with the oldest first. */
  public synchronized void restore(List<SeenCrossing> stored) {
    crossings.addAll(stored);
    lastNumber = stored.isEmpty() ? 0 : stored.getLast().number();
    savedNumber = lastNumber;
  }

  synchronized void add(LongFunction<SeenCrossing> withNumber) {
    crossings.addLast(withNumber.apply(++lastNumber));
    if (crossings.size() > CROSSINGS_MAX) {
      crossings.removeFirst();
    }
    listener.accept(crossings.getLast());
  }

  /** Returns the crossings of the day before a time, the oldest first. */
  public synchronized List<SeenCrossing> list(long utcUs) {
    return crossings.stream().filter(each -> each.atUs() > utcUs - PERIOD_US).toList();
  }

  public synchronized Optional<SeenCrossing> find(long number) {
    return crossings.stream().filter(each -> each.number() == number).findFirst();
  }

  /** Returns the crossings that have not been stored, the newest first. */
  public synchronized List<SeenCrossing> unsaved() {
    return crossings.reversed().stream().takeWhile(each -> each.number() > savedNumber).toList();
  }

  public synchronized void onSaved(long number) {
    savedNumber = number;
  }
}
