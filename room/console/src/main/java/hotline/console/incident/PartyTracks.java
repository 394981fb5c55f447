package hotline.console.incident;

import hotline.api.view.FlightViews;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.EvidenceViews;
import hotline.api.view.casefile.EvidenceViews.TrackReading;
import hotline.api.view.casefile.ExhibitState;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.io.UncheckedIOException;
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
 * @param omitted the number of further tracks: too many, or replaced by a later one of the same
 *     aircraft
 * @param faults the files that are not drawn, or not whole, with the reasons
 */
public record PartyTracks(
    String party, boolean own, List<SealedTrack> tracks, int omitted, List<Fault> faults) {
  private static final int EXAMINED_FILES_MAX = 2 * EvidenceViews.TRACKS_PER_PARTY_MAX;
  private static final int CACHED_FILES_MAX = 256;
  private static final Duration MARGIN = Duration.ofMinutes(10);
  private static final int RADIUS_NM = 100;

  /** Aircraft that are this near at both ends of their common time fly as a formation. */
  private static final double FORMATION_METRES = 1.5 * 1_852;

  /** Why the file with this label is not drawn, or not whole. */
  public record Fault(String label, Sentence reason) {}

  private record CacheKey(
      String exhibit,
      String digest,
      String label,
      Instant from,
      Instant to,
      FlightViews.@Nullable Place place) {}

  /** What is drawn of a file, and why not more. Both are empty for a file that is no track. */
  private record Content(Optional<SealedTrack> part, Optional<Fault> fault) {}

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
            .filter(each -> each.state() != ExhibitState.RETRACTED && each.bytes() != null)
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
    List<Content> contents = new ArrayList<>();
    int examined = 0;
    for (CaseViews.Exhibit each : newestFirst.toList()) {
      if (examined < EXAMINED_FILES_MAX && isStored(page, each)) {
        contents.add(read(page, incident, each));
        // A larger file is not read, so it need not displace a track.
        examined += Objects.requireNonNull(each.bytes()) > EvidenceViews.TRANSFER_BYTES_MAX ? 0 : 1;
      }
    }
    List<SealedTrack> parts = contents.stream().flatMap(each -> each.part().stream()).toList();
    Set<String> aircraft = new HashSet<>();
    List<SealedTrack> tracks =
        parts.stream()
            .filter(each -> aircraft.add(each.aircraft().isEmpty() ? each.name() : each.aircraft()))
            .limit(EvidenceViews.TRACKS_PER_PARTY_MAX)
            .toList();
    return new PartyTracks(
        account.party(),
        account.own(),
        tracks.reversed(),
        parts.size() - tracks.size(),
        contents.reversed().stream().flatMap(each -> each.fault().stream()).toList());
  }

  private static boolean isStored(PageContext page, CaseViews.Exhibit exhibit) {
    return page.api()
        .casework()
        .storedFile(Objects.requireNonNull(exhibit.digest()))
        .filter(file -> Objects.equals(exhibit.bytes(), file.bytes()))
        .isPresent();
  }

  private static Content read(
      PageContext page, CaseViews.Incident incident, CaseViews.Exhibit exhibit) {
    String label = IncidentTimeline.exhibitLabel(incident.exhibits(), exhibit);
    var key =
        new CacheKey(
            exhibit.by().id(),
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
    Optional<TrackReading> reading;
    try {
      reading = page.api().casework().sealedTrack(exhibit.by().id());
    } catch (UncheckedIOException damaged) {
      return new Content(
          Optional.empty(), Optional.of(new Fault(label, Sentence.of("evidence.unreadable"))));
    }
    Optional<SealedTrack> track = reading.flatMap(each -> SealedTrack.of(label, each));
    Optional<SealedTrack> part = track.flatMap(each -> partNear(incident, each));
    Optional<Sentence> reason =
        track.isPresent() && part.isEmpty()
            ? Optional.of(describeDistant())
            : reading.map(TrackReading::fault);
    var content = new Content(part, reason.map(each -> new Fault(label, each)));
    synchronized (CACHE) {
      CACHE.put(key, content);
      if (CACHE.size() > CACHED_FILES_MAX) {
        CACHE.pollFirstEntry();
      }
    }
    return content;
  }

  /** Returns the part of a track that an incident's map shows, if there is one. */
  static Optional<SealedTrack> partNear(CaseViews.Incident incident, SealedTrack track) {
    return track.retain(point -> isNear(incident, point));
  }

  /** Says why a track has no {@link #partNear}. */
  static Sentence describeDistant() {
    return Sentence.of("track-file.distant", MARGIN.toMinutes(), RADIUS_NM);
  }

  private static boolean isNear(CaseViews.Incident incident, SealedTrack.Point point) {
    FlightViews.Place place = incident.place();
    return !point.at().isBefore(incident.from().minus(MARGIN))
        && !point.at().isAfter(incident.to().plus(MARGIN))
        && (place == null || point.metresTo(pointOf(place, point.at())) <= RADIUS_NM * 1_852);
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
