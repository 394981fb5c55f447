package hotline.safetynet.danger;

import hotline.traffic.report.Place;
import hotline.traffic.track.LostContact;
import hotline.traffic.watch.Situation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The changing state of one danger. This is the only place that decides when a danger sounds. */
final class DangerLife {
  private static final int EVENTS_MAX = 100;

  DangerFacts facts;

  /** Whether the history or the state has changed since {@link Dangers} last looked. */
  boolean hasChanged;

  /** For a restored danger, the last time at which one of its aircraft was still missing. */
  long missedUs;

  final long number;
  private final Map<Aspect, Long> lastPresentUs = new HashMap<>();
  private List<DangerEvent> events = List.of();
  private int revision;
  private @Nullable String cause;
  private @Nullable Place place;

  DangerLife(long number, DangerFacts facts) {
    this.number = number;
    this.facts = facts;
  }

  /** Continues a stored danger as a lost contact. */
  DangerLife(Danger stored, long nowUs) {
    this(
        stored.number(),
        stored
            .facts()
            .asPast(-stored.number(), new LostContact(stored.trackIds().toList(), "", nowUs)));
    events = stored.events();
    revision = stored.revision();
    place = stored.place();
    missedUs = nowUs;
    sound(List.of(new Aspect(DangerEvent.Type.CONTACT_LOST, "", 0)), null, nowUs);
  }

  /** Takes over a finding, and sounds if it has an aspect that the officer has not been told. */
  void update(CheckFindings.Found found, SoundRations rations, long nowUs, long utcUs) {
    setFacts(found.facts(), utcUs);
    lastPresentUs.replaceAll((each, lastUs) ->
        found.rations().containsKey(each) || found.unrefuted().contains(each) ? nowUs : lastUs);
    boolean isPast = facts.state() == Situation.State.PAST;
    lastPresentUs
        .entrySet()
        .removeIf(each -> nowUs - each.getValue() > (isPast ? 0 : each.getKey().holdUs()));
    List<Aspect> news =
        found.rations().keySet().stream().filter(each -> !lastPresentUs.containsKey(each)).toList();
    if (news.isEmpty()) {
      return;
    }
    List<String> names =
        news.stream().map(each -> found.rations().getOrDefault(each, "")).distinct().toList();
    SoundRations.Turn turn =
        names.contains("")
            ? null
            : names.stream()
                .map(each -> rations.take(each, nowUs))
                .max(Comparator.comparing(SoundRations.Turn::isOpen))
                .orElseThrow();
    boolean isDue = turn == null || turn.isOpen();
    if (isDue || revision == 0) {
      sound(news, turn == null ? null : turn.cause(), utcUs);
    }
    if (isDue) {
      news.forEach(each -> lastPresentUs.put(each, nowUs));
    }
  }

  void setFacts(DangerFacts next, long utcUs) {
    Situation before = facts.pair();
    Situation now = next.pair();
    if (place == null || (before != null && now != null && now.closestMm() < before.closestMm())) {
      place = next.place();
    }
    boolean differs =
        next.state() != facts.state()
            || next.isQuiet() != facts.isQuiet()
            || !Objects.equals(next.lostContact(), facts.lostContact());
    if (differs && next.state() == Situation.State.PAST && next.lostContact() == null) {
      record(new DangerEvent(DangerEvent.Type.ENDED, utcUs, revision, "", ""));
    }
    hasChanged |= differs;
    facts = next;
  }

  /** Sounds because advice must be cancelled. The dangers of a flood share that sound. */
  void soundForAdvice(String aircraft, long sinceUs) {
    sound(
        List.of(new Aspect(DangerEvent.Type.ADVICE_CHANGED, aircraft, 0)),
        cause == null ? null : "advice-" + sinceUs,
        sinceUs);
  }

  private void sound(List<Aspect> news, @Nullable String sharedCause, long utcUs) {
    revision++;
    cause = sharedCause;
    Set<DangerEvent.Type> recorded = EnumSet.noneOf(DangerEvent.Type.class);
    for (Aspect each : news) {
      if (recorded.add(each.type())) {
        record(new DangerEvent(each.type(), utcUs, revision, each.subject(), ""));
      }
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
    return new Danger(kind, party, number, revision, cause, facts, place, events);
  }
}
