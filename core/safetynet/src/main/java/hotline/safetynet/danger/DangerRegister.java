package hotline.safetynet.danger;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Holds the dangers of all checks. This class is thread-safe. */
public final class DangerRegister {
  private final Map<String, Dangers> byCheck = new TreeMap<>();
  private final SoundRations rations = new SoundRations();
  private final Runnable onChange;
  private volatile Predicate<Danger> acknowledgements = _ -> true;

  /** Creates an empty register. The listener runs whenever a danger changes, and must not block. */
  public DangerRegister(Runnable onChange) {
    this.onChange = onChange;
  }

  /**
   * Returns the dangers of one kind that rest on a party's reports, or on the feeds if it is empty.
   */
  public synchronized Dangers of(DangerKind kind, String party) {
    return byCheck.computeIfAbsent(
        kind + " " + party,
        _ -> new Dangers(kind, party, rations, each -> acknowledgements.test(each), onChange));
  }

  /**
   * Sets the test of whether the latest sound of a danger has been acknowledged. The test must not
   * wait for a disk. Until it is set, every sound counts as acknowledged.
   */
  public void setAcknowledgements(Predicate<Danger> isAcknowledged) {
    acknowledgements = isAcknowledged;
  }

  public synchronized List<Dangers> all() {
    return List.copyOf(byCheck.values());
  }

  /** Returns the dangers of all checks. */
  public Stream<Danger> stream() {
    return all().stream().flatMap(each -> each.list().stream());
  }
}
