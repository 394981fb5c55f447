package hotline.node.base;

import hotline.node.api.Views;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The current warnings of a node, at most one for each code. Thread-safe. */
public final class Warnings {
  private static final Logger LOG = LoggerFactory.getLogger(Warnings.class);

  /** More than the codes there are, each for every party, feed and kind of statement. */
  private static final int KEPT_MAX = 1_000;

  private final InstantSource clock;
  private final Runnable changed;
  private final Heartbeats heartbeats;

  /** Guarded by this. */
  private final Map<String, Views.Trouble> open = new TreeMap<>();

  /** {@code changed} is called whenever something is raised or over. */
  public Warnings(InstantSource clock, Runnable changed) {
    this(clock, changed, new Heartbeats(System::nanoTime));
  }

  /** Creates the warnings of a node that records its successes in {@code heartbeats}. */
  public Warnings(InstantSource clock, Runnable changed, Heartbeats heartbeats) {
    this.clock = clock;
    this.changed = changed;
    this.heartbeats = heartbeats;
  }

  /** Returns the counterpart of the warnings, where components record that they are working. */
  public Heartbeats heartbeats() {
    return heartbeats;
  }

  /** Something is wrong since now; says it once. */
  public void raise(String code, CharSequence sentence) {
    raise(new Views.Trouble(clock.instant(), code, sentence));
  }

  /** The same, since another time or with an alarm. */
  public void raise(Views.Trouble trouble) {
    synchronized (this) {
      Views.Trouble before = open.get(trouble.code());
      if (before == null
          ? open.size() >= KEPT_MAX
          : before.sentence().equals(trouble.sentence()) && (before.alarm() || !trouble.alarm())) {
        return;
      }
      open.put(trouble.code(), trouble);
    }
    LOG.atWarn()
        .addKeyValue("alarm", trouble.alarm())
        .addKeyValue("code", trouble.code())
        .log(trouble.sentence().toString());
    changed.run();
  }

  /** It is over. */
  public void over(String code) {
    over(code, "over");
  }

  /** It is over; {@code words} go to the log. */
  public void over(String code, String words) {
    boolean was;
    synchronized (this) {
      was = open.remove(code) != null;
    }
    if (was) {
      LOG.atInfo().addKeyValue("code", code).log(words);
      changed.run();
    }
  }

  /** The current warnings. */
  public synchronized List<Views.Trouble> open() {
    return new ArrayList<>(open.values());
  }
}
