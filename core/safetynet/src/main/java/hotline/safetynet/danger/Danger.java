package hotline.safetynet.danger;

import hotline.traffic.area.AreaWarning;
import hotline.traffic.report.Place;
import hotline.traffic.watch.Situation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One danger, from its detection to its end.
 *
 * @param party the party on whose reports it rests; empty if it rests on this node's feeds
 * @param number counts the dangers of one kind and party, and is not reused after a restart
 * @param revision starts at 1, and increases whenever the danger returns or must sound again. An
 *     acknowledgement covers one revision.
 * @param cause the same for all dangers whose latest revisions share one sound; otherwise null
 * @param place where a pair was closest, or where an area's first intruder was
 * @param events its history
 * @param sounds its sounds so far; null if release 0.6.0 stored it, which sounded for every
 *     revision
 */
public record Danger(
    DangerKind kind,
    String party,
    long number,
    int revision,
    @Nullable String cause,
    DangerFacts facts,
    @Nullable Place place,
    List<DangerEvent> events,
    @Nullable Sounds sounds) {
  /** The number of a danger's sounds, and the time of the first in µs since 1970 UTC. */
  public record Sounds(int count, long firstUs) {}

  /** Returns how often the danger has sounded. */
  public int soundCount() {
    return sounds != null ? sounds.count() : facts.isQuiet() ? 0 : revision;
  }

  /** Returns when the danger first sounded, or when it was raised if it never has. */
  public long firstSoundUs() {
    return sounds == null || sounds.count() == 0 ? raisedUs() : sounds.firstUs();
  }

  /** Returns the conflict of a danger that concerns a pair. */
  public Situation situation() {
    return Objects.requireNonNull(facts.pair());
  }

  /** Returns the warning of a danger that concerns an area. */
  public AreaWarning warning() {
    return Objects.requireNonNull(facts.area());
  }

  /** Returns what names the area of a danger of the kind {@link DangerKind#AREA}. */
  public AreaTitle title() {
    return Objects.requireNonNull(facts.title());
  }

  Danger withTitle(AreaTitle title) {
    var next =
        new DangerFacts(
            null, warning(), title, facts.aircraft(), false, facts.isQuiet(), facts.place());
    return new Danger(kind, party, number, revision, cause, next, place, events, sounds);
  }

  /** Returns the aircraft that has the given track. */
  public DangerFacts.Involved aircraft(String id) {
    return facts.aircraft(id);
  }

  public Stream<String> trackIds() {
    return facts.aircraft().stream().map(DangerFacts.Involved::id);
  }

  public long raisedUs() {
    return events.getFirst().atUs();
  }

  /** Returns when the latest revision began. */
  long revisedUs() {
    return events.stream()
        .filter(each -> each.revision() == revision)
        .findFirst()
        .orElse(events.getFirst())
        .atUs();
  }

  public boolean isOpen() {
    return facts.state() != Situation.State.PAST;
  }

  /** Returns whether the danger is known to be over, which a lost contact is not. */
  public boolean hasEnded() {
    return !isOpen() && facts.lostContact() == null;
  }

  /** Returns the latest event that has one of the given types. */
  public Optional<DangerEvent> latest(DangerEvent.Type... types) {
    return events.reversed().stream()
        .filter(each -> List.of(types).contains(each.type()))
        .findFirst();
  }

  /**
   * Returns the cause that a lost contact shares with those of the same aircraft, or empty if it
   * belongs to an outage.
   */
  public Optional<String> lossCause() {
    return latest(DangerEvent.Type.CONTACT_LOST)
        .map(DangerEvent::detail)
        .filter(each -> facts.lostContact() != null && !each.isEmpty());
  }

  /** Returns whether the danger ended while its latest sound waited for a ration. */
  public boolean soundsAfterItsEnd() {
    return hasEnded()
        && latest(DangerEvent.Type.ENDED).filter(each -> each.revision() < revision).isPresent();
  }

  /** Returns the names of the aircraft that left while the latest sound waited for a ration. */
  public List<String> departed() {
    return events.stream()
        .filter(each -> each.revision() == revision && !each.detail().isEmpty())
        .filter(each ->
            each.type() == DangerEvent.Type.RAISED || each.type() == DangerEvent.Type.INFRINGED)
        .map(DangerEvent::detail)
        .distinct()
        .toList();
  }

  /** Returns the event by which the danger is marked as a nuisance, if it is. */
  public Optional<DangerEvent> nuisance() {
    return latest(DangerEvent.Type.NUISANCE, DangerEvent.Type.NO_NUISANCE)
        .filter(each -> each.type() == DangerEvent.Type.NUISANCE);
  }

  /** Returns whether the history has an event of the given type for a revision. */
  public boolean has(DangerEvent.Type type, int ofRevision) {
    return events.stream().anyMatch(each -> each.type() == type && each.revision() == ofRevision);
  }
}
