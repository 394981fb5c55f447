package hotline.safetynet.flight;

import hotline.traffic.track.Track;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The tracks that a role fits.
 *
 * @param kind the strongest identifier of the role that fits any track
 * @param best the tracks that this identifier fits
 * @param all those tracks, and the ones that a weaker identifier other than the squawk fits
 */
record Candidates(IdentifierKind kind, List<Track> best, List<Track> all) {
  private static final Candidates NONE =
      new Candidates(IdentifierKind.SQUAWK, List.of(), List.of());

  /**
   * Finds the current tracks that a role fits. A squawk counts only if nothing stronger fits.
   *
   * @param spentNumbers the track numbers that no longer identify an aircraft
   * @param squawkCounts tests whether a track's squawk may identify it
   */
  static Candidates find(
      AircraftRole role,
      TrackIndex index,
      Set<String> spentNumbers,
      Predicate<Track> squawkCounts,
      long nowUs) {
    Candidates found = NONE;
    for (IdentifierKind kind : IdentifierKind.values()) {
      List<Track> fitting = index.find(kind, role.identifiers());
      if (fitting.isEmpty()
          || (kind == IdentifierKind.HAND && spentNumbers.contains(role.identifiers().track()))) {
        continue;
      }
      List<Track> tracks =
          fitting.stream()
              .filter(each -> TrackSuccession.isCurrent(each, nowUs))
              .filter(each -> kind != IdentifierKind.SQUAWK || squawkCounts.test(each))
              .toList();
      if (found.best().isEmpty()) {
        found = new Candidates(kind, preferCallsign(tracks, role), tracks);
      } else if (kind != IdentifierKind.SQUAWK) {
        List<Track> all = Stream.concat(found.all().stream(), tracks.stream()).distinct().toList();
        found = new Candidates(found.kind(), found.best(), all);
      }
    }
    return found;
  }

  /** Returns those of the tracks that send the role's call sign, or all of them if none does. */
  private static List<Track> preferCallsign(List<Track> tracks, AircraftRole role) {
    String callsign = role.identifiers().callsign();
    List<Track> named =
        tracks.stream()
            .filter(each ->
                callsign != null
                    && callsign.equals(TrackIndex.identifierOf(each, IdentifierKind.CALLSIGN)))
            .toList();
    return named.isEmpty() ? tracks : named;
  }
}
