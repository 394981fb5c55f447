package hotline.safetynet.danger;

import hotline.positions.ReportedTracks;
import hotline.traffic.track.Contacts;
import hotline.traffic.track.LostContact;
import hotline.traffic.watch.LiveWatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The dangers of one check. A danger stays as it is until the check reports otherwise, so a check
 * that is late, has failed or has reached a limit leaves its dangers open.
 *
 * <p>This class is thread-safe. Each check has its own instance, so that none waits for another.
 */
public final class Dangers {
  /** Limits the dangers that an overloaded check no longer reports, and those awaiting storage. */
  private static final int RETAINED_MAX = 4_000;

  /** How long aircraft must be seen again before the lack of a finding shows them to be clear. */
  private static final long CLEAR_US = 5_000_000;

  /** How often the distances of an open danger are stored. */
  private static final long STORE_INTERVAL_US = 10_000_000;

  private final DangerKind kind;
  private final String party;
  private final SoundRations rations;
  private final Runnable onChange;
  private final Contacts contacts = new Contacts();
  private final NavigableMap<Long, DangerLife> lives = new TreeMap<>();
  private final NavigableMap<Long, Danger> unsaved = new TreeMap<>();
  private long lastNumber;
  private long lastStoredUs;
  private volatile List<Danger> listed = List.of();

  Dangers(DangerKind kind, String party, SoundRations rations, Runnable onChange) {
    this.kind = kind;
    this.party = party;
    this.rations = rations;
    this.onChange = onChange;
  }

  /** Returns the dangers, including those that have recently ended, the newest first. */
  public List<Danger> list() {
    return listed;
  }

  public Optional<Danger> find(long number) {
    return listed.stream().filter(each -> each.number() == number).findFirst();
  }

  /** Makes new dangers continue after a number that has been used. */
  public synchronized void continueAfter(long number) {
    lastNumber = Math.max(lastNumber, number);
  }

  /** Lists a stored danger as a lost contact, until all of its aircraft are seen again. */
  public synchronized void restore(Danger stored, long nowUs) {
    lives.put(stored.number(), new DangerLife(stored, nowUs));
    publish(false);
  }

  /**
   * Applies an update of the check. A check reports each danger until well after its end, so a
   * complete one omits a danger only if a plan or an officer has removed its reason.
   */
  public synchronized void update(CheckFindings findings, boolean isComplete) {
    long utcUs = findings.scene.nowUs();
    Map<Long, DangerLife> unreported = new HashMap<>();
    lives.values().forEach(each -> unreported.put(each.facts.checkNumber(), each));
    List<CheckFindings.Found> added = new ArrayList<>();
    for (CheckFindings.Found each : findings.all) {
      DangerLife known = unreported.remove(each.facts().checkNumber());
      if (known != null) {
        known.update(each, rations, findings.nowUs, utcUs);
      } else if (!each.rations().isEmpty()) {
        added.add(each);
      }
    }
    Map<Set<String>, DangerLife> resumable = new HashMap<>();
    unreported.values().stream()
        .filter(each -> !toDanger(each).hasEnded())
        .forEach(each -> resumable.put(each.facts.subjects(), each));
    added.sort(Comparator.comparingLong(each -> each.facts().checkNumber()));
    for (CheckFindings.Found each : added) {
      DangerLife life =
          Objects.requireNonNullElseGet(
              resumable.remove(each.facts().subjects()),
              () -> new DangerLife(++lastNumber, each.facts()));
      unreported.remove(life.facts.checkNumber());
      lives.put(life.number, life);
      life.update(each, rations, findings.nowUs, utcUs);
    }
    List<DangerLife> restored = new ArrayList<>();
    for (DangerLife each : unreported.values()) {
      if (each.facts.checkNumber() < 0) {
        restored.add(each);
      } else if (isComplete || toDanger(each).hasEnded() || lives.size() > RETAINED_MAX) {
        remove(each, utcUs);
      }
    }
    reviewRestored(restored, findings);
    boolean storesOpen = findings.nowUs - lastStoredUs >= STORE_INTERVAL_US;
    lastStoredUs = storesOpen ? findings.nowUs : lastStoredUs;
    publish(storesOpen);
  }

  /** A radar's track number is no sighting, because it may now belong to another aircraft. */
  private void reviewRestored(List<DangerLife> restored, CheckFindings findings) {
    long nowUs = findings.nowUs;
    Set<String> ids =
        restored.stream()
            .flatMap(each -> toDanger(each).trackIds())
            .filter(id -> !id.contains("/") || ReportedTracks.isReported(id))
            .collect(Collectors.toSet());
    contacts.update(
        nowUs,
        ids,
        findings.tracks,
        ids.stream().filter(findings.scene::isReliablyChecked).toList());
    for (DangerLife each : restored) {
      LostContact loss = each.facts.lostContact();
      if (loss == null
          ? nowUs - each.missedUs > LiveWatch.KEPT_US
          : nowUs - loss.sinceUs() > Contacts.LOST_RETENTION_US) {
        remove(each, findings.scene.nowUs());
      } else if (loss != null) {
        List<String> missing =
            toDanger(each)
                .trackIds()
                .filter(id -> !contacts.isRegained(new LostContact(List.of(id), "", 0)))
                .toList();
        if (!missing.isEmpty()) {
          each.missedUs = nowUs;
          loss = new LostContact(missing, "", loss.sinceUs());
        }
        each.setFacts(
            each.facts.asPast(-each.number, nowUs - each.missedUs > CLEAR_US ? null : loss),
            findings.scene.nowUs());
      }
    }
  }

  private void remove(DangerLife life, long utcUs) {
    life.setFacts(life.facts.asPast(0, null), utcUs);
    lives.remove(life.number);
    if (life.hasChanged) {
      unsaved.put(life.number, toDanger(life));
    }
  }

  /** Ends all dangers, because an officer has switched their source off. */
  public synchronized void clear(long utcUs) {
    List.copyOf(lives.values()).forEach(each -> remove(each, utcUs));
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
        .ifPresent(each -> each.soundForAdvice(aircraft, sinceUs));
    publish(false);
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

  /** Notes that these dangers have been stored, unless they have changed again. */
  public synchronized void onSaved(List<Danger> saved) {
    saved.forEach(each -> unsaved.remove(each.number(), each));
  }
}
