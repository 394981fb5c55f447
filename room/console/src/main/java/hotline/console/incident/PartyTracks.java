package hotline.console.incident;

import hotline.api.view.FlightViews;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.EvidenceViews;
import hotline.api.view.casefile.ExhibitState;
import hotline.console.page.PageContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tracks that one party has sealed in an incident and that this node stores. They are that
 * party's claim, and are never merged with another's. Each party has its own limits, so that its
 * files cannot displace those of another.
 *
 * @param omitted the number of further tracks: too many, replaced by a later one of the same
 *     aircraft, or far from the incident's time or place
 */
public record PartyTracks(String party, boolean own, List<SealedTrack> tracks, int omitted) {
  private static final long FILE_BYTES_MAX = 1 << 20;
  private static final int EXAMINED_FILES_MAX = 2 * EvidenceViews.TRACKS_PER_PARTY_MAX;
  private static final int CACHED_FILES_MAX = 256;
  private static final Duration MARGIN = Duration.ofMinutes(10);
  private static final double RADIUS_METRES = 100 * 1_852;

  /** Aircraft that are this near at both ends of their common time fly as a formation. */
  private static final double FORMATION_METRES = 1.5 * 1_852;

  private record CacheKey(
      String digest, String label, Instant from, Instant to, FlightViews.@Nullable Place place) {}

  /** The content of a file; {@code part} is empty if none of a track is near the incident. */
  private record Content(boolean isTrack, Optional<SealedTrack> part) {}

  /**
   * The parsed files, because each live update of a page needs them again. A digest determines its
   * content, so an entry never becomes stale. Guarded by its own lock.
   */
  private static final SequencedMap<CacheKey, Content> CACHE = new LinkedHashMap<>();

  /** The closest point of two aircraft according to one party. */
  public record Pass(SealedTrack first, SealedTrack second, SealedTrack.Approach closest) {
    public Instant at() {
      return closest.first().at();
    }

    /** Returns whether the tracks begin or end here, so that the aircraft may have come closer. */
    public boolean isCutShort() {
      return commonEnds().anyMatch(at()::equals);
    }

    private Stream<Instant> commonEnds() {
      return Stream.of(
          Collections.max(List.of(first.points().getFirst().at(), second.points().getFirst().at())),
          Collections.min(List.of(first.points().getLast().at(), second.points().getLast().at())));
    }

    private boolean isFormation() {
      return commonEnds()
          .allMatch(at -> {
            SealedTrack.Point one = first.pointAt(at);
            SealedTrack.Point other = second.pointAt(at);
            return one != null && other != null && one.metresTo(other) < FORMATION_METRES;
          });
    }

    /** Returns the distance in units of the usual minima, which are 5 NM and 1,000 ft. */
    private double relativeDistance() {
      return Math.hypot(
          closest.metres() / (5 * 1_852), Objects.requireNonNullElse(closest.feet(), 0.0) / 1_000);
    }
  }

  /** Returns the tracks of every party, beginning with this node's. */
  public static List<PartyTracks> listFor(PageContext page, CaseViews.Incident incident) {
    // A file belongs to the party that sealed it first, because anyone can copy a digest.
    Set<String> digests = new HashSet<>();
    List<CaseViews.Exhibit> files =
        incident.exhibits().stream()
            .filter(each ->
                each.state() != ExhibitState.RETRACTED
                    && each.bytes() != null
                    && each.bytes() <= FILE_BYTES_MAX)
            .filter(each -> each.digest() != null && digests.add(each.digest()))
            .toList();
    return incident.accounts().stream()
        .sorted(Comparator.comparing(each -> !each.own()))
        .map(account ->
            of(
                page,
                incident,
                account,
                files.reversed().stream()
                    .filter(each -> each.by().party().equals(account.party()))))
        .toList();
  }

  private static PartyTracks of(
      PageContext page,
      CaseViews.Incident incident,
      CaseViews.Account account,
      Stream<CaseViews.Exhibit> newestFirst) {
    List<Content> contents =
        newestFirst
            .filter(each ->
                page.api()
                    .casework()
                    .storedFile(Objects.requireNonNull(each.digest()))
                    .filter(file -> Objects.equals(each.bytes(), file.bytes()))
                    .isPresent())
            .limit(EXAMINED_FILES_MAX)
            .map(each -> read(page, incident, each))
            .filter(Content::isTrack)
            .toList();
    Set<String> aircraft = new HashSet<>();
    List<SealedTrack> tracks =
        contents.stream()
            .flatMap(each -> each.part().stream())
            .filter(each -> aircraft.add(each.aircraft().isEmpty() ? each.name() : each.aircraft()))
            .limit(EvidenceViews.TRACKS_PER_PARTY_MAX)
            .toList();
    return new PartyTracks(
        account.party(), account.own(), tracks.reversed(), contents.size() - tracks.size());
  }

  private static Content read(
      PageContext page, CaseViews.Incident incident, CaseViews.Exhibit exhibit) {
    String label = IncidentTimeline.exhibitLabel(incident.exhibits(), exhibit);
    var key =
        new CacheKey(
            Objects.requireNonNull(exhibit.digest()),
            label,
            incident.from(),
            incident.to(),
            incident.place());
    synchronized (CACHE) {
      Content cached = CACHE.get(key);
      if (cached != null) {
        return cached;
      }
    }
    Optional<SealedTrack> track;
    try {
      track =
          page.api()
              .sealedFiles()
              .sealedContent(exhibit.by().id())
              .flatMap(file ->
                  SealedTrack.parse(label, new String(file.toByteArray(), StandardCharsets.UTF_8)));
    } catch (IOException | UncheckedIOException damaged) {
      // The exhibit's download reports the damage.
      return new Content(false, Optional.empty());
    }
    var content =
        new Content(
            track.isPresent(),
            track.flatMap(each -> each.retain(point -> isNear(incident, point))));
    synchronized (CACHE) {
      CACHE.put(key, content);
      if (CACHE.size() > CACHED_FILES_MAX) {
        CACHE.pollFirstEntry();
      }
    }
    return content;
  }

  private static boolean isNear(CaseViews.Incident incident, SealedTrack.Point point) {
    FlightViews.Place place = incident.place();
    return !point.at().isBefore(incident.from().minus(MARGIN))
        && !point.at().isAfter(incident.to().plus(MARGIN))
        && (place == null || point.metresTo(pointOf(place, point.at())) <= RADIUS_METRES);
  }

  static SealedTrack.Point pointOf(FlightViews.Place place, Instant at) {
    return new SealedTrack.Point(
        at, place.latNanodegrees() / 1e9, place.lngNanodegrees() / 1e9, null);
  }

  /** Returns the closest pass among these tracks. A formation counts only if there is no other. */
  public Optional<Pass> closestPass() {
    List<Pass> passes = new ArrayList<>();
    for (int i = 0; i < tracks.size(); i++) {
      for (SealedTrack other : tracks.subList(i + 1, tracks.size())) {
        // Two sensors can have separate tracks of one aircraft.
        if (other.callSign().isEmpty() || !other.callSign().equals(tracks.get(i).callSign())) {
          passOf(tracks.get(i), other).ifPresent(passes::add);
        }
      }
    }
    return passes.stream()
        .min(Comparator.comparing(Pass::isFormation).thenComparingDouble(Pass::relativeDistance));
  }

  static Optional<Pass> passOf(SealedTrack first, SealedTrack second) {
    return first.closestApproachTo(second).map(closest -> new Pass(first, second, closest));
  }
}
