package hotline.safetynet.danger;

import hotline.line.base.Reference;
import hotline.positions.ReportedTracks;
import hotline.traffic.report.Place;
import hotline.traffic.track.LostContact;
import hotline.traffic.watch.Situation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The changing state of one danger. This is the only place that decides when a danger sounds.
 *
 * <p>A danger is a set of {@linkplain Aspect aspects}, such as "predicted" and "on a collision
 * course". In each update, its check gives every aspect a {@link Treatment}, and {@link #apply}
 * compares them with the aspects that the danger already has. A new aspect that must sound is put
 * on a waiting list. {@link #endUpdate} then sounds once for the whole list, as soon as the {@link
 * Ration} of any entry allows. A sound begins a new revision, and an acknowledgement covers one
 * revision. An aspect that has been absent for {@linkplain Aspect#holdUs a while} is forgotten, so
 * that its return is new again.
 *
 * <p>While a sound is unacknowledged, a further step of the same aircraft <em>joins</em> it: the
 * step enters the history, but begins no revision, and so is neither paged nor counted again.
 *
 * <p>This class is not thread-safe.
 */
final class DangerLife {
  private static final int EVENTS_MAX = 100;

  private static final int EVENTS_PER_SOUND_MAX = 40;

  /** Further aspects that must wait are covered by the sound, but are not named by it. */
  private static final int WAITING_MAX = 1_000;

  /**
   * How long a screen may take to show a step that has joined a sound. An acknowledgement within
   * this time does not cover the step, because the officer cannot have seen it. That does not apply
   * if the sound itself is equally recent.
   */
  private static final long DISPLAY_US = 1_000_000;

  /**
   * An aspect of which the officer has not been told yet.
   *
   * @param name the name of its aircraft, which may have left by the time of the sound
   * @param detail the detail of its event
   */
  private record Waiting(Ration ration, long sinceUs, String name, String detail) {}

  DangerFacts facts;

  /** Whether the history or the state has changed since {@link Dangers} last looked. */
  boolean hasChanged;

  /** When the danger was last present or restored, or when it ended, on the tracks' clock. */
  long lastUs;

  final long number;
  private final Map<Aspect, Long> lastPresentUs = new HashMap<>();
  private final Map<Aspect, Waiting> waiting = new LinkedHashMap<>();

  /** The aspects that are present, but for which nothing has sounded. */
  private final Set<Aspect> unannounced = new HashSet<>();

  /** The silent aspects that are new in this update, and are not in the history yet. */
  private final List<Aspect> unrecorded = new ArrayList<>();

  private final List<Aspect> foreseen = new ArrayList<>();

  /**
   * Whether the danger has begun or returned in this update, and so needs a revision even in
   * silence.
   */
  private boolean hasBegun;

  private boolean joinsSound;

  /** The step that has just joined the latest sound, and that the officer may not have seen. */
  private @Nullable DangerEvent joined;

  private long joinedUs;
  private long revisedUs;
  private Danger.Sounds sounds = new Danger.Sounds(0, 0);

  /** The ration under which each subject was last found. The loss of that subject shares it. */
  private final Map<String, Ration> rationsBySubject = new HashMap<>();

  private List<DangerEvent> events = List.of();
  private int revision;
  private @Nullable String cause;
  private @Nullable Place place;

  DangerLife(long number, DangerFacts facts) {
    this.number = number;
    this.facts = facts;
  }

  /** Continues a stored danger as a lost contact. All restored dangers share one outage. */
  DangerLife(Danger stored, long nowUs) {
    var loss = new LostContact(stored.trackIds().toList(), "", nowUs);
    this(stored.number(), stored.facts().asPast(-stored.number(), loss));
    events = stored.events();
    revision = stored.revision();
    sounds = new Danger.Sounds(stored.soundCount(), stored.firstSoundUs());
    beginRevision(soundsFor(loss), nowUs);
    place = stored.place();
    lastUs = nowUs;
    aspectsOf(loss).forEach(each -> lastPresentUs.put(each, nowUs));
    record(new DangerEvent(DangerEvent.Type.CONTACT_LOST, nowUs, revision, "", ""));
  }

  private boolean soundsFor(LostContact loss) {
    return facts.pair() == null || SoundTable.soundsForLostContact(facts, loss.tracks());
  }

  boolean hasEnded() {
    return facts.state() == Situation.State.PAST && facts.lostContact() == null;
  }

  boolean awaitsSound() {
    return !waiting.isEmpty();
  }

  /** Takes over an answer, and notes the aspects of which the officer has not been told. */
  void apply(Answer answer, long nowUs, long utcUs) {
    foreseen.clear();
    switch (answer) {
      case Finding found -> {
        hasBegun = revision == 0 || facts.state() == Situation.State.PAST;
        joinsSound = found.joinsSound;
        setFacts(found.facts);
        lastUs = nowUs;
        lastPresentUs.replaceAll((each, seenUs) -> found.keeps(each) ? nowUs : seenUs);
        lastPresentUs.entrySet().removeIf(each -> nowUs - each.getValue() > each.getKey().holdUs());
        unannounced.retainAll(lastPresentUs.keySet());
        found.treatments.forEach((each, treatment) -> treat(each, treatment, nowUs));
        if (rationsBySubject.size() > facts.aircraft().size() + 1) {
          rationsBySubject.keySet().retainAll(facts.subjects());
        }
      }
      case Answer.Unknown(
              DangerFacts last,
              LostContact loss,
              boolean isOutage,
              boolean isCovered) -> {
        setFacts(last.asPast(last.checkNumber(), loss));
        List<Aspect> lost = aspectsOf(loss);
        lastPresentUs.keySet().retainAll(Set.copyOf(lost));
        String detail = isOutage ? "" : "lost-" + loss.tracks() + loss.sinceUs() / 1_000_000;
        for (Aspect each : lost) {
          if (soundsFor(loss) && !isCovered) {
            note(each, rationsBySubject.getOrDefault(each.subject(), Ration.NONE), detail, nowUs);
          } else {
            treat(each, Treatment.Quiet.COVERED, nowUs);
          }
        }
      }
      case Answer.Clear(DangerFacts last, Evidence evidence) -> {
        setFacts(last.asPast(last.checkNumber(), null));
        lastUs = nowUs;
        lastPresentUs.clear();
        if (sounds.count() > 0
            && events.stream().noneMatch(each -> each.type() == DangerEvent.Type.ACKNOWLEDGED)) {
          // A silent return must not remove a sound that nobody has acknowledged from the list.
          facts = facts.withQuiet(false);
        }
        record(new DangerEvent(DangerEvent.Type.ENDED, utcUs, revision, "", evidence.name()));
      }
    }
  }

  private void treat(Aspect aspect, Treatment treatment, long nowUs) {
    switch (treatment) {
      case Treatment.Sound(Ration ration) -> {
        note(aspect, ration, "", nowUs);
        if (aspect.type() == DangerEvent.Type.RAISED) {
          rationsBySubject.put(aspect.subject(), ration);
        }
      }
      case Treatment.Quiet.SILENT -> noteSilently(aspect, nowUs);
      case Treatment.Quiet.COVERED -> {
        noteSilently(aspect, nowUs);
        unannounced.remove(aspect);
      }
      case Treatment.Quiet.FORESEEN -> foreseen.add(aspect);
      case Treatment.Quiet.UNREFUTED -> {}
    }
  }

  /** An area loses each of its aircraft separately, whereas any other danger is lost as a whole. */
  private List<Aspect> aspectsOf(LostContact loss) {
    return (facts.area() == null ? List.of("") : loss.tracks())
        .stream().map(id -> new Aspect(DangerEvent.Type.CONTACT_LOST, id, 0)).toList();
  }

  private void noteSilently(Aspect aspect, long nowUs) {
    if (lastPresentUs.putIfAbsent(aspect, nowUs) == null) {
      unannounced.add(aspect);
      unrecorded.add(aspect);
    }
  }

  private void note(Aspect aspect, Ration ration, String detail, long nowUs) {
    Waiting known = waiting.get(aspect);
    boolean wasSilent = unannounced.remove(aspect);
    boolean isNew = lastPresentUs.putIfAbsent(aspect, nowUs) == null || wasSilent;
    if (known != null && !known.ration.equals(ration)) {
      waiting.put(aspect, new Waiting(ration, nowUs, known.name, known.detail));
    } else if (isNew && known == null && (waiting.size() < WAITING_MAX || !ration.delays())) {
      String name = aspect.subject().isEmpty() ? "" : nameOf(aspect.subject());
      waiting.put(aspect, new Waiting(ration, nowUs, name, detail));
      hasChanged = true;
    }
  }

  private String nameOf(String id) {
    return ReportedTracks.isReported(id)
        ? Reference.ofNotice(ReportedTracks.flightOf(id))
        : facts.aircraft(id).name();
  }

  /** Ends an update, by sounding if that is due and by recording what has happened in silence. */
  void endUpdate(SoundRations rations, BooleanSupplier isAcknowledged, long nowUs, long utcUs) {
    if (joined != null && waiting.isEmpty() && mayJoin() && isAcknowledged.getAsBoolean()) {
      DangerEvent step = joined;
      beginRevision(true, utcUs);
      record(new DangerEvent(step.type(), utcUs, revision, step.name(), ""));
    } else if (nowUs - joinedUs >= DISPLAY_US) {
      joined = null;
    }
    if (!waiting.isEmpty() && mayJoin() && areStepsWaiting() && !isAcknowledged.getAsBoolean()) {
      announceWaiting(true, nowUs, utcUs);
      join(events.getLast());
      waiting.clear();
    } else if (!waiting.isEmpty()) {
      soundIfDue(rations, nowUs, utcUs);
    } else if (hasBegun && !unrecorded.isEmpty()) {
      beginRevision(false, utcUs);
      cause = null;
    }
    for (Aspect each : unrecorded) {
      if (events.stream()
          .noneMatch(known -> known.type() == each.type() && known.atUs() == utcUs)) {
        record(new DangerEvent(each.type(), utcUs, revision, each.subject(), ""));
      }
    }
    unrecorded.clear();
    hasBegun = false;
  }

  /**
   * Returns whether a new step may join the latest sound. The danger must have been open since that
   * sound, and must not share it with other dangers.
   */
  private boolean mayJoin() {
    return joinsSound
        && !hasBegun
        && facts.state() != Situation.State.PAST
        && !facts.isQuiet()
        && cause == null;
  }

  /**
   * Returns whether all waiting aspects concern aircraft that the latest sound has already named,
   * and none is a lost contact.
   */
  private boolean areStepsWaiting() {
    return waiting.keySet().stream()
        .allMatch(aspect ->
            aspect.type() != DangerEvent.Type.CONTACT_LOST
                && (aspect.subject().isEmpty()
                    || events.stream()
                        .anyMatch(each ->
                            each.revision() == revision && each.name().equals(aspect.subject()))));
  }

  private void join(DangerEvent step) {
    joined = lastUs - revisedUs > DISPLAY_US ? step : null;
    joinedUs = lastUs;
    unannounced.clear();
  }

  private void beginRevision(boolean isAudible, long utcUs) {
    revision++;
    revisedUs = lastUs;
    joined = null;
    facts = facts.withQuiet(!isAudible);
    if (isAudible) {
      sounds =
          new Danger.Sounds(sounds.count() + 1, sounds.count() == 0 ? utcUs : sounds.firstUs());
      unannounced.clear();
    }
  }

  /**
   * Sounds for all waiting aspects as soon as one of them is due. A new danger that must wait is
   * listed under its ration's latest sound.
   */
  private void soundIfDue(SoundRations rations, long nowUs, long utcUs) {
    SoundRations.Turn turn =
        waiting.values().stream().anyMatch(each -> !each.ration.delays())
            ? null
            : waiting.values().stream()
                .map(each -> rations.take(each.ration, each.sinceUs, nowUs))
                .max(Comparator.comparing(SoundRations.Turn::isOpen))
                .orElseThrow();
    boolean isDue = turn == null || turn.isOpen();
    if (!isDue && revision > 0) {
      return;
    }
    beginRevision(true, utcUs);
    cause = turn == null ? null : turn.cause();
    announceWaiting(turn == null, nowUs, utcUs);
    if (isDue) {
      waiting.clear();
    }
  }

  /**
   * Adds an event for each waiting aspect to the history. The events belong to the current
   * revision, so its sound covers them.
   */
  private void announceWaiting(boolean includesForeseen, long nowUs, long utcUs) {
    if (includesForeseen) {
      foreseen.stream()
          .filter(each -> lastPresentUs.putIfAbsent(each, nowUs) == null)
          .forEach(unrecorded::add);
    }
    Set<String> present = hasEnded() ? Set.of() : facts.subjects();
    Set<Object> recorded = new HashSet<>();
    waiting.forEach((aspect, each) -> {
      boolean hasLeft =
          aspect.type() != DangerEvent.Type.CONTACT_LOST && !present.contains(aspect.subject());
      String detail = hasLeft ? each.name : each.detail;
      if (recorded.size() < EVENTS_PER_SOUND_MAX && recorded.add(List.of(aspect.type(), detail))) {
        record(new DangerEvent(aspect.type(), utcUs, revision, aspect.subject(), detail));
      }
    });
  }

  private void setFacts(DangerFacts next) {
    Situation before = facts.pair();
    Situation now = next.pair();
    if (place == null || (before != null && now != null && now.closestMm() != before.closestMm())) {
      place = next.place();
    }
    hasChanged |=
        next.state() != facts.state()
            || !Objects.equals(next.title(), facts.title())
            || !Objects.equals(next.condition(), facts.condition())
            || !Objects.equals(next.lostContact(), facts.lostContact());
    facts = next.withQuiet(facts.isQuiet());
  }

  /** Ends the silence of an alert; see {@link Dangers#soundForWarning}. */
  void soundForWarning(long utcUs) {
    if (facts.isQuiet()) {
      beginRevision(true, utcUs);
      record(new DangerEvent(DangerEvent.Type.RAISED, utcUs, revision, "", ""));
    }
  }

  /**
   * Sounds because advice must be cancelled, unless the alert is silent. The dangers of a flood
   * share that sound.
   */
  void soundForAdvice(String aircraft, long sinceUs, BooleanSupplier isAcknowledged) {
    boolean joins = mayJoin() && !isAcknowledged.getAsBoolean();
    if (!joins) {
      beginRevision(!facts.isQuiet(), sinceUs);
      cause = cause == null ? null : "advice-" + sinceUs;
    }
    var step = new DangerEvent(DangerEvent.Type.ADVICE_CHANGED, sinceUs, revision, aircraft, "");
    record(step);
    if (joins) {
      join(step);
    }
  }

  /**
   * Adds an event. A full history loses the oldest that is neither the first nor last of its type.
   */
  void record(DangerEvent event) {
    List<DangerEvent> next = new ArrayList<>(events);
    next.add(event);
    List<DangerEvent.Type> types = next.stream().map(DangerEvent::type).toList();
    for (int i = 0; next.size() > EVENTS_MAX; i++) {
      if (types.indexOf(types.get(i)) < i && i < types.lastIndexOf(types.get(i))) {
        next.remove(i);
      }
    }
    events = List.copyOf(next);
    hasChanged = true;
  }

  Danger toDanger(DangerKind kind, String party) {
    return new Danger(kind, party, number, revision, cause, facts, place, events, sounds);
  }
}
