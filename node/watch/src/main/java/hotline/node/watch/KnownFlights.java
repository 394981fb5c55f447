package hotline.node.watch;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.positions.SharingPlan;
import hotline.safetynet.flight.BindingArrangements;
import hotline.safetynet.flight.DeclaredPlans;
import hotline.safetynet.flight.LevelBuffer;
import hotline.safetynet.flight.OwnNotice;
import hotline.traffic.watch.Declarations;
import hotline.traffic.watch.DeclaredWay;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The details of the live flights, as they were last read from the record and the private store.
 * None of the collections is ever modified.
 *
 * @param own this party's flights, in the order of their IDs
 * @param disclosed what other parties have disclosed about their live flights
 * @param disclosureCount a number that changes whenever further volumes have been disclosed
 * @param inPossibleConflict the flights of other parties that have a conflict which only their
 *     exact volumes can settle
 * @param inMarginConflict the flights whose margins are in conflict, and whether each is this
 *     party's
 * @param expectedPositions the positions that each other party owes this one
 */
public record KnownFlights(
    Map<EntityId, OwnFlight> own,
    Map<NoticeRef, Disclosure> disclosed,
    long disclosureCount,
    Set<EntityId> inPossibleConflict,
    Map<NoticeRef, Boolean> inMarginConflict,
    Map<String, SharingPlan> expectedPositions,
    BindingArrangements arrangements) {
  static final KnownFlights NONE =
      new KnownFlights(
          Map.of(), Map.of(), -1, Set.of(), Map.of(), Map.of(), BindingArrangements.UNKNOWN);

  /** One of this party's flights, with the volumes in which it flies if this node stores them. */
  public record OwnFlight(OwnNotice plan, List<ExactVolume> volumes) {}

  /** The disclosed volumes of another party's flight, and the paths that they contain. */
  public record Disclosure(List<ExactVolume> volumes, List<DeclaredWay> paths) {}

  /** Returns the known volumes of a flight as they are watched; see {@link LevelBuffer}. */
  public List<ExactVolume> volumesOf(NoticeRef flight) {
    return declaredVolumesOf(flight).stream().map(LevelBuffer::around).toList();
  }

  /** Returns those exact volumes of a version of any party's flight that this node knows. */
  public List<ExactVolume> declaredVolumesOf(NoticeRef flight) {
    OwnFlight ours = own.get(flight.entity());
    if (ours != null) {
      return ours.plan().notice().versionRef().equals(flight) ? ours.volumes() : List.of();
    }
    Disclosure theirs = disclosed.get(flight);
    return theirs == null ? List.of() : theirs.volumes();
  }

  /** Returns the names of the further aircraft of one of this party's flights. */
  public List<String> membersOf(EntityId flight) {
    OwnFlight ours = own.get(flight);
    return ours == null ? List.of() : ours.plan().members();
  }

  /** Returns the notices of this party's flights. */
  public Stream<Notice> ownNotices() {
    return own.values().stream().map(each -> each.plan().notice());
  }

  /** Returns the plans at a time in µs since 1970 UTC. */
  DeclaredPlans plansAt(long utcUs, Optional<Terms> terms, String party) {
    return new DeclaredPlans(
        own.values().stream().map(OwnFlight::plan).toList(),
        disclosed.values().stream()
            .flatMap(each -> each.paths().stream())
            .filter(path -> path.isAt(utcUs))
            .limit(Declarations.OTHERS_MAX)
            .toList(),
        terms,
        party,
        arrangements);
  }
}
