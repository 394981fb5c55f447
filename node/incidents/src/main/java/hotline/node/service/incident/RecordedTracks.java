package hotline.node.service.incident;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.IncidentRequest;
import hotline.api.view.casefile.EvidenceViews;
import hotline.api.view.casefile.EvidenceViews.RecordedAircraft;
import hotline.api.view.casefile.EvidenceViews.RecordedTraffic;
import hotline.api.view.traffic.TrafficViews;
import hotline.line.body.IncidentBody;
import hotline.line.casefile.incident.Incident;
import hotline.node.base.Micros;
import hotline.node.service.common.InputParser;
import hotline.node.service.common.SigningContext;
import hotline.node.service.incident.IncidentDrafts.Period;
import hotline.node.service.traffic.TrafficRecorder;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Lists the aircraft that this node's own feeds recorded around an incident, and seals the tracks
 * that an officer chooses. Each aircraft has its own file, from which a bundle draws one line.
 *
 * <p>This class is thread-safe.
 */
final class RecordedTracks {
  private static final Duration MARGIN_BEFORE = Duration.ofMinutes(1);
  private static final Duration MARGIN_AFTER = Duration.ofMinutes(2);

  /**
   * The length of the period that is searched if an officer enters another time than the
   * incident's.
   */
  private static final Duration CHOSEN_PERIOD = Duration.ofMinutes(10);

  /**
   * The radius around the place within which positions are included. Those beyond it would reveal
   * more than the incident requires.
   */
  private static final long RADIUS_MM = 30 * 1_852_000L;

  private static final int LISTED_AIRCRAFT_MAX = 30;

  /** A recorded aircraft, with the values by which the list is sorted. */
  private static final class Candidate {
    final String id;
    final TrackEvidenceFile file = new TrackEvidenceFile();
    @Nullable String callsign;
    long nearestMm = Long.MAX_VALUE;

    Candidate(String id) {
      this.id = id;
    }
  }

  private final SigningContext context;
  private final TrafficRecorder recorder;
  private final SealedFiles sealedFiles;

  RecordedTracks(SigningContext context, TrafficRecorder recorder, SealedFiles sealedFiles) {
    this.context = context;
    this.recorder = recorder;
    this.sealedFiles = sealedFiles;
  }

  RecordedTraffic list(IncidentBody.Open incident, @Nullable String from, @Nullable String position)
      throws IOException {
    Period period = periodOf(incident, from, null);
    List<Candidate> all = read(period, placeOf(incident, position));
    return new RecordedTraffic(
        period.from(),
        period.to(),
        all.stream()
            .limit(LISTED_AIRCRAFT_MAX)
            .map(each ->
                new RecordedAircraft(
                    each.id, each.callsign, new String(each.file.toCsv(), StandardCharsets.UTF_8)))
            .toList(),
        Math.max(0, all.size() - LISTED_AIRCRAFT_MAX));
  }

  /**
   * Seals the chosen tracks. Each file is stored first, so that no seal refers to a missing file.
   */
  synchronized Reply attach(Incident incident, IncidentRequest.AttachTracks request)
      throws IOException {
    Set<String> ids = Set.copyOf(request.aircraft());
    Period period = periodOf(incident.content(), request.from(), request.to());
    List<Candidate> chosen =
        read(period, placeOf(incident.content(), request.position())).stream()
            .filter(each -> ids.contains(each.id))
            .toList();
    if (ids.isEmpty()
        || ids.size() > EvidenceViews.TRACKS_PER_PARTY_MAX
        || chosen.size() != ids.size()) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD,
          Sentence.of("own-tracks.choose", EvidenceViews.TRACKS_PER_PARTY_MAX));
    }
    Sentence result = Sentence.of("own-tracks.sealed");
    Reply reply = Reply.ok(result);
    for (Candidate each : chosen) {
      byte[] content = each.file.toCsv();
      Hash digest = Merkle.plain(content);
      sealedFiles.store(digest, content);
      // The title enters the shared record, so it does not name the aircraft.
      var seal =
          new IncidentBody.Evidence(
              IncidentBody.Sort.TRACK,
              "An aircraft as our sensors recorded it",
              digest,
              content.length,
              Optional.of(period.toEventTime()),
              Optional.of(incident.id()));
      reply =
          OwnExhibits.submitOnce(
              context,
              incident.id(),
              seal,
              other ->
                  other instanceof IncidentBody.Evidence earlier
                      && earlier.digest().equals(digest)
                      && earlier.incident().equals(seal.incident()),
              reply.state() == Reply.State.QUEUED);
      if (!reply.done()) {
        return reply;
      }
    }
    return reply.withState(reply.state(), result.followedBy(reply.sentence()));
  }

  /**
   * Returns the period to search. It ends after the incident's, because an incident is often opened
   * before the aircraft have passed each other.
   */
  private Period periodOf(IncidentBody.Open incident, @Nullable String from, @Nullable String to) {
    InputReader input = context.inputReader();
    Optional<Instant> chosen =
        InputParser.nonBlankText(from).map(text -> Micros.toInstant(input.eventUs(text)));
    // The other party may have written any time, even one that is far in the future.
    Instant now = context.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    Instant first =
        chosen
            .orElse(Micros.toInstant(incident.time().fromUs()).minus(MARGIN_BEFORE))
            .truncatedTo(ChronoUnit.SECONDS);
    Instant start = Collections.max(List.of(Instant.EPOCH, Collections.min(List.of(first, now))));
    Instant end =
        InputParser.nonBlankText(to)
            .map(text -> Micros.toInstant(input.eventUs(text)))
            .or(() -> chosen.map(each -> each.plus(CHOSEN_PERIOD)))
            .orElse(Micros.toInstant(incident.time().toUs()).plus(MARGIN_AFTER))
            .truncatedTo(ChronoUnit.SECONDS);
    Instant limited = Collections.min(List.of(end, now, start.plus(IncidentDrafts.PERIOD_MAX)));
    return new Period(start, limited.isBefore(start) ? start : limited);
  }

  private Optional<Position> placeOf(IncidentBody.Open incident, @Nullable String position) {
    return InputParser.nonBlankText(position)
        .map(context.inputReader()::position)
        .or(incident::position);
  }

  private List<Candidate> read(Period period, Optional<Position> place) throws IOException {
    Map<String, Candidate> candidates = new TreeMap<>();
    Set<String> alerted = new HashSet<>();
    recorder.readSnapshots(
        period.from(),
        period.to(),
        snapshot -> {
          snapshot
              .alerts()
              .forEach(each -> alerted.addAll(List.of(each.first().id(), each.second().id())));
          for (TrafficViews.Track track : snapshot.tracks()) {
            Long lat = track.latNanodegrees();
            Long lng = track.lngNanodegrees();
            long distanceMm =
                lat == null || lng == null
                    ? Long.MAX_VALUE
                    : place.map(new Position(lat, lng)::distanceMm).orElse(0L);
            if (distanceMm <= RADIUS_MM) {
              Candidate candidate = candidates.computeIfAbsent(track.id(), Candidate::new);
              candidate.file.add(snapshot.taken(), track);
              candidate.nearestMm = Math.min(candidate.nearestMm, distanceMm);
              candidate.callsign = track.callsign() == null ? candidate.callsign : track.callsign();
            }
          }
        });
    return candidates.values().stream()
        .filter(each -> each.file.hasLine())
        .sorted(
            Comparator.comparing((Candidate each) -> !alerted.contains(each.id))
                .thenComparingLong(each -> each.nearestMm))
        .toList();
  }
}
