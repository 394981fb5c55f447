package hotline.demo.chapter;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews;
import hotline.api.view.Views;
import hotline.api.view.casefile.CaseViews;
import hotline.demo.ReferenceVolume;
import hotline.demo.ReferenceVolume.Overlap;
import hotline.demo.stage.BruteForceOverlaps;
import hotline.demo.stage.DemoContext.NoticePair;
import hotline.demo.stage.DemoFlight;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.SwissHours;
import hotline.line.body.Kind;
import hotline.traffic.RecordedTrack;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Checks the heavy traffic of a finished demo with independent geometry. Both nodes are restarted
 * on the saved data, and are queried for their state before the first move and after the last.
 */
public final class DemoFlightVerifier {
  /** The shifts that the default terms allow. */
  private static final List<DemoFlight.FlightShift> DEFAULT_SHIFTS = allowedShifts(1);

  private static final List<DemoFlight.FlightShift> DOUBLED_SHIFTS = allowedShifts(2);

  private static final Instant ARBITRARY_START_TIME = Instant.parse("2026-11-22T15:00:00Z");

  private final DemoParty north;
  private final DemoParty south;
  private final Instant timeBeforeMoves;
  private final Instant timeAfterMoves;

  /** The volumes of one flight, as first declared and after its last move. */
  private record FlightVersions(List<ReferenceVolume> first, List<ReferenceVolume> last) {}

  private DemoFlightVerifier(DemoParty north, DemoParty south) {
    this.north = north;
    this.south = south;
    // South suspends the line after the busy hour, whose flights are most of the notices.
    List<Views.Entry> entries = WholeRecord.readAllEntries(south);
    List<Views.Entry> notices =
        entries.stream().filter(each -> each.kind().equals(Kind.NOTICE.displayName())).toList();
    long busyHourIndex = notices.get(notices.size() / 2).index();
    timeAfterMoves =
        entries.stream()
            .filter(each -> each.index() > busyHourIndex)
            .filter(each -> each.kind().equals(Kind.STATUS.displayName()))
            .filter(each -> each.party().equals(DemoNames.SOUTH))
            .findFirst()
            .orElseThrow()
            .signed()
            .minusMillis(1);
    timeBeforeMoves = findTimeBeforeAllMoves(timeAfterMoves);
  }

  /**
   * Returns an instant before the first move. It steps back through the amendments, because a
   * flight may have been moved more than once.
   */
  private Instant findTimeBeforeAllMoves(Instant at) {
    return List.of(north, south).stream()
        .flatMap(side -> ownNoticesAt(side, at).values().stream())
        .filter(notice -> notice.version() > 1)
        .map(notice -> notice.delivery().sent())
        .min(Instant::compareTo)
        .map(sent -> findTimeBeforeAllMoves(sent.minusMillis(1)))
        .orElse(at);
  }

  /**
   * Checks the data that the demo left in {@code demoDirectory}.
   *
   * @param lockedCallsigns the flight of each side that was locked. The nodes no longer know all
   *     locks, because the demo ends by cancelling the flights that still conflict.
   */
  public static void verifySavedData(Path demoDirectory, Set<String> lockedCallsigns) {
    try (DemoParty north =
            DemoParty.start(DemoNames.NORTH, demoDirectory.resolve(DemoNames.NORTH));
        DemoParty south =
            DemoParty.start(DemoNames.SOUTH, demoDirectory.resolve(DemoNames.SOUTH))) {
      DemoFlightVerifier flights = new DemoFlightVerifier(north, south);
      Map<String, FlightVersions> northFlights = flights.loadAndVerifyFlights(north);
      Map<String, FlightVersions> southFlights = flights.loadAndVerifyFlights(south);
      assertThat(northFlights.size() + southFlights.size()).isEqualTo(270);
      BruteForceOverlaps filed =
          BruteForceOverlaps.of(
              volumesByEntity(northFlights, FlightVersions::first),
              volumesByEntity(southFlights, FlightVersions::first));
      BruteForceOverlaps planned =
          BruteForceOverlaps.of(
              volumesByEntity(northFlights, FlightVersions::last),
              volumesByEntity(southFlights, FlightVersions::last));
      assertThat(filed.certain()).hasSizeGreaterThan(300);
      assertThat(planned.certain()).hasSizeBetween(1, 6);
      flights.assertConflictsMatchOverlaps(flights.timeBeforeMoves, filed);
      flights.assertConflictsMatchOverlaps(flights.timeAfterMoves, planned);
      assertNoNewOwnOverlap(northFlights);
      assertNoNewOwnOverlap(southFlights);
      flights.assertUnableOnlyWhereNoShiftHelps(north, northFlights, southFlights, lockedCallsigns);
      flights.assertUnableOnlyWhereNoShiftHelps(south, southFlights, northFlights, lockedCallsigns);
      assertThat(south.client().planner().locks()).hasSize(1);
      flights.assertDisclosedVolumeContainsNearMiss();
    }
  }

  /**
   * Returns a side's notices of the busy hour as its node knew them at an instant, by entity id.
   */
  private static Map<String, FlightViews.Notice> ownNoticesAt(DemoParty side, Instant at) {
    return side.client().viewAsOf(at).notices().notices(false).stream()
        .filter(notice -> notice.own() && notice.category().equals(DemoNames.TRANSIT_CATEGORY))
        .collect(Collectors.toMap(FlightViews.Notice::entity, Function.identity()));
  }

  /**
   * Returns a side's flights, after asserting that each notice contains every recorded point of its
   * flight, was moved only within the limits, and matches its commitment in the record.
   */
  private Map<String, FlightVersions> loadAndVerifyFlights(DemoParty side) {
    Map<String, FlightViews.Notice> first = ownNoticesAt(side, timeBeforeMoves);
    Map<String, FlightViews.Notice> last = ownNoticesAt(side, timeAfterMoves);
    assertThat(last.keySet()).isEqualTo(first.keySet());
    Map<String, RecordedTrack> tracks = tracksByLabel(side, first.values().iterator().next());
    assertThat(tracks).hasSameSizeAs(first);
    CommitmentVerifier openings = CommitmentVerifier.loadFor(side);
    Map<String, FlightVersions> all = new HashMap<>();
    first.forEach((entity, notice) -> {
      RecordedTrack track = Objects.requireNonNull(tracks.get(notice.label()));
      FlightViews.Notice now = Objects.requireNonNull(last.get(entity));
      List<ReferenceVolume> original =
          NoticesChapter.toVolumes(track).stream().map(ReferenceVolume::of).toList();
      assertThat(ReferenceVolume.areIdentical(original, ReferenceVolume.of(notice))).isTrue();
      List<ReferenceVolume> moved = ReferenceVolume.of(now);
      assertThat(notice.version()).isEqualTo(1);
      assertThat(openings.countVersions(entity)).isEqualTo(now.version());
      assertThat(containsTrack(original, track)).as(notice.reference()).isTrue();
      assertThat(openings.isCommittedTo(entity, 1, NoticesChapter.toVolumes(track))).isTrue();
      DemoFlight.FlightShift shift = shiftBetween(original, moved);
      if (now.version() > 1) {
        RecordedTrack flown = new DemoFlight(track, entity, now.category(), shift).amendedTrack();
        assertThat(DOUBLED_SHIFTS).contains(shift);
        assertThat(ReferenceVolume.areIdentical(shifted(original, shift), moved)).isTrue();
        assertThat(openings.isCommittedTo(entity, now.version(), NoticesChapter.toVolumes(flown)))
            .isTrue();
      } else {
        assertThat(ReferenceVolume.areIdentical(original, moved)).isTrue();
      }
      all.put(entity, new FlightVersions(original, shifted(original, shift)));
    });
    return all;
  }

  /**
   * Returns a side's recorded tracks, keyed by the label of their notices and shifted to the times
   * that the notices declare.
   */
  private static Map<String, RecordedTrack> tracksByLabel(DemoParty side, FlightViews.Notice one) {
    SwissHours recording = SwissHours.read();
    RecordedTrack track =
        recording.shiftedTracks(side.party(), ARBITRARY_START_TIME).stream()
            .filter(each -> NoticesChapter.labelOf(each).equals(one.label()))
            .findFirst()
            .orElseThrow();
    long startUs = ReferenceVolume.of(NoticesChapter.toVolumes(track).getFirst()).startUs();
    long laterUs = ReferenceVolume.of(one).getFirst().startUs() - startUs;
    return recording
        .shiftedTracks(side.party(), ARBITRARY_START_TIME.plus(laterUs, ChronoUnit.MICROS))
        .stream()
        .collect(Collectors.toMap(NoticesChapter::labelOf, Function.identity()));
  }

  /**
   * Returns whether each point of a track lies inside one of the volumes, in position, time and
   * height.
   */
  private static boolean containsTrack(List<ReferenceVolume> volumes, RecordedTrack track) {
    return track.points().stream()
        .allMatch(point -> volumes.stream().anyMatch(volume -> volume.containsTrackPoint(point)));
  }

  /** Asserts that both nodes showed exactly the overlapping pairs as conflicts. */
  private void assertConflictsMatchOverlaps(Instant at, BruteForceOverlaps expected) {
    for (DemoParty side : List.of(north, south)) {
      Set<NoticePair> known =
          side.client().viewAsOf(at).conflicts().conflicts(false).stream()
              .map(each -> toEntityPair(side, each))
              .collect(Collectors.toSet());
      expected.assertConsistentWith(known, side.party() + " at " + at);
    }
  }

  private NoticePair toEntityPair(DemoParty side, FlightViews.Conflict conflict) {
    return side == north
        ? new NoticePair(conflict.ownEntity(), conflict.otherEntity())
        : new NoticePair(conflict.otherEntity(), conflict.ownEntity());
  }

  private static Map<String, List<ReferenceVolume>> volumesByEntity(
      Map<String, FlightVersions> flights,
      Function<FlightVersions, List<ReferenceVolume>> version) {
    return flights.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, each -> version.apply(each.getValue())));
  }

  private static void assertNoNewOwnOverlap(Map<String, FlightVersions> own) {
    Map<String, List<ReferenceVolume>> first = volumesByEntity(own, FlightVersions::first);
    Map<String, List<ReferenceVolume>> last = volumesByEntity(own, FlightVersions::last);
    assertThat(BruteForceOverlaps.of(last, last).certain())
        .noneMatch(pair ->
            BruteForceOverlaps.strongestOverlap(
                    Objects.requireNonNull(first.get(pair.north())),
                    Objects.requireNonNull(first.get(pair.south())))
                == Overlap.NO);
  }

  /**
   * Asserts that each flight with a remaining conflict is locked, or that every allowed move would
   * overlap another flight.
   */
  private void assertUnableOnlyWhereNoShiftHelps(
      DemoParty mover,
      Map<String, FlightVersions> own,
      Map<String, FlightVersions> others,
      Set<String> lockedCallsigns) {
    List<String> locked =
        ownNoticesAt(mover, timeAfterMoves).values().stream()
            .filter(notice -> lockedCallsigns.contains(notice.label()))
            .map(FlightViews.Notice::entity)
            .toList();
    assertThat(locked).hasSize(1);
    long earliestUs = ChronoUnit.MICROS.between(Instant.EPOCH, timeAfterMoves.plusSeconds(60));
    for (FlightViews.Conflict conflict :
        mover.client().viewAsOf(timeAfterMoves).conflicts().conflicts(false)) {
      assertThat(conflict.state()).isEqualTo(ConflictState.UNABLE);
      assertThat(conflict.unresolvable()).isTrue();
      if (locked.contains(conflict.ownEntity())) {
        continue;
      }
      Map<String, List<ReferenceVolume>> traffic =
          new HashMap<>(volumesByEntity(own, FlightVersions::last));
      traffic.putAll(volumesByEntity(others, FlightVersions::last));
      traffic.remove(conflict.ownEntity());
      List<ReferenceVolume> filed = Objects.requireNonNull(own.get(conflict.ownEntity())).first();
      assertThat(DEFAULT_SHIFTS)
          .as(conflict.reference())
          .noneMatch(shift -> {
            List<ReferenceVolume> moved = shifted(filed, shift);
            return moved.getFirst().startUs() > earliestUs
                && canBeAssigned(filed, shift.feet())
                && traffic.values().stream()
                    .allMatch(
                        other -> BruteForceOverlaps.strongestOverlap(moved, other) == Overlap.NO);
          });
    }
  }

  /**
   * Returns whether a change of level can be flown. A flight that stays within 100 ft of one level
   * must end at a cruising level: a multiple of 1,000 ft, and above FL410 an odd one.
   */
  private static boolean canBeAssigned(List<ReferenceVolume> flight, long changeFeet) {
    List<ReferenceVolume.Path> paths =
        flight.stream().map(each -> Objects.requireNonNull(each.path())).toList();
    long level = 500 * Math.round(paths.getFirst().lowest() / 500.0);
    if (changeFeet == 0
        || paths.stream()
            .anyMatch(each -> each.lowest() < level - 100 || each.highest() > level + 100)) {
      return true;
    }
    long assigned = level + changeFeet;
    return assigned > 41_000 ? assigned % 2_000 == 1_000 : assigned % 1_000 == 0;
  }

  /**
   * Asserts that the volume that North disclosed is one of its own, and contains the position of
   * the near miss.
   */
  private void assertDisclosedVolumeContainsNearMiss() {
    for (DemoParty side : List.of(north, south)) {
      CaseViews.Incident incident =
          side.client()
              .incidents()
              .incident(side.client().incidents().allIncidents().getFirst().reference())
              .orElseThrow();
      ReferenceVolume opened =
          incident.exhibits().stream()
              .map(CaseViews.Exhibit::volume)
              .filter(Objects::nonNull)
              .map(ReferenceVolume::of)
              .findFirst()
              .orElseThrow();
      FlightViews.Place place = Objects.requireNonNull(incident.place());
      assertThat(opened.contains(place.latNanodegrees() * 1e-9, place.lngNanodegrees() * 1e-9))
          .isTrue();
      assertThat(ownNoticesAt(north, incident.by().said()).values())
          .anyMatch(flight ->
              ReferenceVolume.of(flight).stream()
                  .anyMatch(each -> ReferenceVolume.areIdentical(List.of(each), List.of(opened))));
    }
  }

  private static List<DemoFlight.FlightShift> allowedShifts(int factor) {
    List<DemoFlight.FlightShift> all = new ArrayList<>();
    for (int feet = -2_000 * factor; feet <= 2_000 * factor; feet += 500) {
      for (int seconds = -600 * factor; seconds <= 600 * factor; seconds += 60) {
        all.add(new DemoFlight.FlightShift(feet, seconds));
      }
    }
    return all;
  }

  /** Returns the shift of a notice's first volume. */
  private static DemoFlight.FlightShift shiftBetween(
      List<ReferenceVolume> original, List<ReferenceVolume> now) {
    return new DemoFlight.FlightShift(
        now.getFirst().floor() - original.getFirst().floor(),
        (now.getFirst().startUs() - original.getFirst().startUs()) / 1_000_000);
  }

  private static List<ReferenceVolume> shifted(
      List<ReferenceVolume> volumes, DemoFlight.FlightShift shift) {
    return volumes.stream()
        .map(volume -> volume.shifted(shift.seconds() * 1_000_000, shift.feet()))
        .toList();
  }
}
