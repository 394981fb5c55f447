package hotline.safetynet.danger;

import hotline.traffic.track.Contacts;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.Situation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The dangers of one check. A danger ends only when its check {@linkplain Answer.Clear answers that
 * it is clear}, so a check that is late or has failed leaves its dangers open.
 *
 * <p>This class is thread-safe. Each check has its own instance, so that none waits for another.
 */
public final class Dangers {
  /** Limits the dangers that are listed, and those awaiting storage. */
  private static final int RETAINED_MAX = 4_000;

  /** Ended dangers are listed only as far as this total allows. */
  private static final int RETAINED_WITH_ENDED_MAX = 2_000;

  /** How long a lost contact is listed if it is silent, and so cannot be acknowledged. */
  private static final long SILENT_LOSS_RETENTION_US = 300_000_000;

  /** How often the distances of an open danger are stored. */
  private static final long STORE_INTERVAL_US = 10_000_000;

  private final DangerKind kind;
  private final String party;
  private final SoundRations rations;
  private final Predicate<Danger> isAcknowledged;
  private final Runnable onChange;

  private final NavigableMap<Long, DangerLife> lives = new TreeMap<>();
  private final NavigableMap<Long, Danger> unsaved = new TreeMap<>();
  private long lastNumber;
  private long lastStoredUs;
  private volatile List<Danger> listed = List.of();

  Dangers(
      DangerKind kind,
      String party,
      SoundRations rations,
      Predicate<Danger> isAcknowledged,
      Runnable onChange) {
    this.kind = kind;
    this.party = party;
    this.rations = rations;
    this.isAcknowledged = isAcknowledged;
    this.onChange = onChange;
  }

  /** Returns the dangers, including those that have recently ended, the newest first. */
  public List<Danger> list() {
    return listed;
  }

  public Optional<Danger> find(long number) {
    return listed.stream().filter(each -> each.number() == number).findFirst();
  }

  /** Returns the alerts from before a restart that have been neither detected again nor ended. */
  public List<Situation> inherited() {
    return listed.stream()
        .filter(each -> !each.hasEnded() && each.facts().isRestored())
        .map(Danger::situation)
        .toList();
  }

  /** Makes new dangers continue after a number that has been used. */
  public synchronized void continueAfter(long number) {
    lastNumber = Math.max(lastNumber, number);
  }

  /** Lists a stored danger as a lost contact, until its check answers otherwise. */
  public synchronized void restore(Danger stored, long nowUs) {
    lives.put(stored.number(), new DangerLife(stored, nowUs));
    publish(false);
  }

  /**
   * Applies an update of the check, which must answer for every danger that has not ended.
   *
   * @param nowUs the time on the clock of the tracks
   */
  public synchronized void update(Check check, long nowUs, long utcUs) {
    Map<Object, DangerLife> notFound = new LinkedHashMap<>();
    lives.values().forEach(each -> notFound.put(each.facts.key(), each));
    List<Finding> added = new ArrayList<>();
    for (Finding each : check.findings()) {
      DangerLife known = notFound.remove(each.facts.key());
      if (known != null) {
        known.apply(each, nowUs, utcUs);
      } else if (each.hasPresentAspect()) {
        added.add(each);
      }
    }
    add(added, notFound, nowUs, utcUs);
    for (DangerLife each : notFound.values()) {
      if (!each.hasEnded()) {
        apply(each, check.answerFor(toDanger(each)), nowUs, utcUs);
      }
    }
    lives.values().forEach(each -> each.endUpdate(rations, acknowledgementOf(each), nowUs, utcUs));
    expire(nowUs, utcUs);
    boolean storesOpen = nowUs - lastStoredUs >= STORE_INTERVAL_US;
    lastStoredUs = storesOpen ? nowUs : lastStoredUs;
    publish(storesOpen);
  }

  /**
   * Adds the findings that are new to the check. One continues a danger with the same subjects that
   * has not ended, and an area lists only its latest warning.
   */
  private void add(List<Finding> added, Map<Object, DangerLife> notFound, long nowUs, long utcUs) {
    if (added.isEmpty()) {
      return;
    }
    Map<Set<String>, DangerLife> resumable = new HashMap<>();
    Map<String, DangerLife> endedByArea = new HashMap<>();
    for (DangerLife each : notFound.values()) {
      if (!each.hasEnded()) {
        resumable.put(each.facts.subjects(), each);
      } else if (each.facts.area() != null && !each.awaitsSound()) {
        endedByArea.put(each.facts.area().area(), each);
      }
    }
    for (Finding each : added) {
      DangerLife life =
          Objects.requireNonNullElseGet(
              resumable.remove(each.facts.subjects()),
              () -> new DangerLife(++lastNumber, each.facts));
      notFound.remove(life.facts.key());
      lives.put(life.number, life);
      life.apply(each, nowUs, utcUs);
      Optional.ofNullable(each.facts.area())
          .map(warning -> endedByArea.remove(warning.area()))
          .ifPresent(this::remove);
    }
  }

  private void apply(DangerLife life, Answer answer, long nowUs, long utcUs) {
    life.apply(answer, nowUs, utcUs);
    if (answer instanceof Answer.Clear clear && clear.evidence().withdraws()) {
      remove(life);
    }
  }

  /** Removes the dangers whose retention has passed, and the least important of too many. */
  private void expire(long nowUs, long utcUs) {
    List<DangerLife> all = new ArrayList<>(lives.values());
    if (all.size() > RETAINED_WITH_ENDED_MAX) {
      all.sort(
          Comparator.comparing((DangerLife each) -> !each.hasEnded())
              .thenComparingLong(each -> each.lastUs));
    }
    for (DangerLife each : all) {
      long ageUs = nowUs - each.lastUs;
      if (each.hasEnded()) {
        if (ageUs > LiveWatch.KEPT_US || lives.size() > RETAINED_WITH_ENDED_MAX) {
          remove(each);
        }
      } else if (ageUs
              > (each.facts.isQuiet() ? SILENT_LOSS_RETENTION_US : Contacts.LOST_RETENTION_US)
          || lives.size() > RETAINED_MAX) {
        apply(each, new Answer.Clear(each.facts, Evidence.EXPIRED), nowUs, utcUs);
      }
    }
  }

  private void remove(DangerLife life) {
    lives.remove(life.number);
    if (life.hasChanged) {
      unsaved.put(life.number, toDanger(life));
    }
  }

  /** Ends all dangers, because an officer has switched their source off. */
  public synchronized void clear(long utcUs) {
    for (DangerLife each : List.copyOf(lives.values())) {
      if (!each.hasEnded()) {
        each.apply(new Answer.Clear(each.facts, Evidence.SWITCHED_OFF), each.lastUs, utcUs);
      }
      remove(each);
    }
    publish(false);
  }

  /**
   * Adds events that do not sound to the histories of dangers, which are given by their numbers.
   */
  public synchronized void record(Map<Long, DangerEvent> events) {
    events.forEach((number, event) ->
        Optional.ofNullable(lives.get(number)).ifPresent(each -> each.record(event)));
    publish(false);
  }

  /** Makes a danger sound again, because the advice for one of its aircraft must be cancelled. */
  public synchronized void soundForAdvice(long number, String aircraft, long sinceUs) {
    Optional.ofNullable(lives.get(number))
        .ifPresent(each -> each.soundForAdvice(aircraft, sinceUs, acknowledgementOf(each)));
    publish(false);
  }

  /**
   * Makes a silent alert sound, because the node has warned the other parties of it, or because it
   * stands in for the warning of an area.
   */
  public synchronized void soundForWarning(long number, long utcUs) {
    Optional.ofNullable(lives.get(number)).ifPresent(each -> each.soundForWarning(utcUs));
    publish(false);
  }

  private BooleanSupplier acknowledgementOf(DangerLife life) {
    return () -> isAcknowledged.test(toDanger(life));
  }

  private Danger toDanger(DangerLife life) {
    return life.toDanger(kind, party);
  }

  private void publish(boolean storesOpen) {
    boolean hasChanged = lives.size() != listed.size();
    List<Danger> all = new ArrayList<>();
    for (DangerLife life : lives.descendingMap().values()) {
      Danger danger = toDanger(life);
      all.add(danger);
      if (life.hasChanged || (storesOpen && danger.isOpen())) {
        unsaved.put(life.number, danger);
      }
      hasChanged |= life.hasChanged;
      life.hasChanged = false;
    }
    while (unsaved.size() > RETAINED_MAX) {
      unsaved.pollFirstEntry();
    }
    listed = List.copyOf(all);
    if (hasChanged) {
      onChange.run();
    }
  }

  /** Returns the dangers that have changed since they were last stored. */
  public synchronized List<Danger> unsaved() {
    return List.copyOf(unsaved.values());
  }

  /** Returns whether a sound of a danger is waiting for its ration. */
  public synchronized boolean awaitsSound(Danger danger) {
    DangerLife life = lives.get(danger.number());
    return life != null && life.awaitsSound();
  }

  /** Notes that these dangers have been stored, unless they have changed again. */
  public synchronized void onSaved(List<Danger> saved) {
    saved.forEach(each -> unsaved.remove(each.number(), each));
  }
}
