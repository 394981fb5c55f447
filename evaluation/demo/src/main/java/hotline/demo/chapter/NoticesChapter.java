package hotline.demo.chapter;

import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.casebook.guide.Caption;
import hotline.cli.print.QuantityText;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoFlight;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;
import hotline.demo.stage.SwissHours;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import hotline.node.own.VolumeRequests;
import hotline.traffic.RecordedTrack;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The chapter in which each side declares its flights. The notices are built from the recorded
 * tracks, according to the terms.
 */
public final class NoticesChapter implements Chapter {
  /** The sides take turns, so that each of them has flights that were declared later. */
  private static final int FLIGHTS_PER_BATCH = 36;

  private static final int BATCHES_MAX = 30;

  private static final Duration LEAD_TIME = Duration.ofMinutes(15);

  private final Map<String, Integer> flightCountByParty = new HashMap<>();

  @Override
  public String title() {
    return "Notices: what each side will fly";
  }

  @Override
  public void perform(DemoContext demo) {
    demo.parties().forEach(NoticesChapter::endEarlierFlights);
    Instant begin =
        Instant.now().plus(LEAD_TIME).plus(Duration.ofMinutes(1)).truncatedTo(ChronoUnit.MINUTES);
    demo.narrate(
        "Real traffic over Switzerland, recorded by the OpenSky Network on 1 August 2018:");
    for (DemoParty side : demo.parties()) {
      demo.addDetail(
          "%s flies what was recorded from %s on;"
              .formatted(
                  side.displayName(),
                  QuantityText.formatTime(SwissHours.recordedStartOf(side.party()))));
    }
    demo.addDetail(
        "both hours are shifted to begin at "
            + QuantityText.formatTime(begin)
            + ", so that they overlap.");
    SwissHours recording = SwissHours.read();
    Map<DemoParty, List<RecordedTrack>> tracks = new LinkedHashMap<>();
    demo.parties().forEach(side -> tracks.put(side, recording.shiftedTracks(side.party(), begin)));
    demo.announce(
        Caption.of(
                "Now a busy hour: the two sides declare %d real flights, without coordinating them."
                    .formatted(tracks.values().stream().mapToInt(List::size).sum()),
                "Two recorded hours are laid over each other, and begin in a quarter of an hour. Each flight is signed, recorded and checked.")
            .showing(DemoNames.NORTH, "/")
            .showing(DemoNames.SOUTH, "/")
            .pointingAt(DemoNames.NORTH, RoomElements.MAP, ""));
    declareAll(demo, tracks);
    tracks.forEach((side, flown) -> {
      flightCountByParty.put(side.party(), flown.size());
      registerFlights(demo, side, flown);
    });
    for (DemoParty side : demo.parties()) {
      demo.narrate(
          "%s has declared %s. The record contains only their grid cells and a commitment."
              .formatted(
                  side.displayName(),
                  QuantityText.formatCount(demo.flightsOf(side).size(), "flight")));
    }
  }

  /** Declares one flight of the story, and returns the entity id of its notice. */
  static String declareOne(DemoContext demo, DemoParty side, RecordedTrack track) {
    declareAll(demo, Map.of(side, List.of(track)));
    return side.awaitNoticeId(labelOf(track));
  }

  /** Declares a flight for each track, and waits until all of them are in both records. */
  private static void declareAll(DemoContext demo, Map<DemoParty, List<RecordedTrack>> tracks) {
    Map<DemoParty, List<NoticeRequest.Declare>> requests = new LinkedHashMap<>();
    tracks.forEach((side, flown) ->
        requests.put(
            side,
            flown.stream().map(track -> toRequest(DemoNames.TRANSIT_CATEGORY, track)).toList()));
    declareRequests(demo, requests);
  }

  /**
   * Declares batches from the two sides alternately until all flights are in both records. A notice
   * is refused as stale if the other side has declared in the same cells in the meantime, and is
   * then submitted again.
   */
  static void declareRequests(
      DemoContext demo, Map<DemoParty, List<NoticeRequest.Declare>> requests) {
    Map<DemoParty, List<NoticeRequest.Declare>> waiting = new LinkedHashMap<>(requests);
    waiting.values().removeIf(List::isEmpty);
    int total = countFlights(waiting);
    for (int round = 0; !waiting.isEmpty(); round++) {
      if (round > BATCHES_MAX) {
        throw new DemoException("Some flights were refused repeatedly.");
      }
      waiting.replaceAll((side, remaining) -> {
        if (total > FLIGHTS_PER_BATCH) {
          demo.reportActivity(
              "%d of %d flights are declared…".formatted(total - countFlights(waiting), total));
        }
        return declareBatch(demo, side, remaining);
      });
      waiting.values().removeIf(List::isEmpty);
    }
  }

  private static int countFlights(Map<DemoParty, List<NoticeRequest.Declare>> requests) {
    return requests.values().stream().mapToInt(List::size).sum();
  }

  /** Declares the first flights of a list, and returns the flights that are still not recorded. */
  private static List<NoticeRequest.Declare> declareBatch(
      DemoContext demo, DemoParty side, List<NoticeRequest.Declare> flights) {
    List<NoticeRequest.Declare> batch = flights.stream().limit(FLIGHTS_PER_BATCH).toList();
    List<Reply> replies = side.client().declareAll(batch);
    for (Reply reply : replies) {
      if (!reply.done() && !reply.code().equals("stale")) {
        throw new DemoException(
            side.displayName() + " could not declare a flight: " + reply.sentence());
      }
    }
    awaitNoticesReplicated(demo, side);
    if (replies.stream().allMatch(reply -> reply.done() && reply.index() != null)) {
      return flights.subList(batch.size(), flights.size());
    }
    Set<String> known = ownNoticeLabels(side);
    return flights.stream().filter(flight -> !known.contains(flight.label())).toList();
  }

  private static Set<String> ownNoticeLabels(DemoParty side) {
    Set<String> labels = new HashSet<>();
    for (FlightViews.Notice notice : side.client().notices().notices(false)) {
      if (notice.own() && notice.label() != null) {
        labels.add(notice.label());
      }
    }
    return labels;
  }

  /**
   * Waits until a side has no notices in its outbox, and the other side's record has reached the
   * size at that moment. The record goes on growing meanwhile, with messages about conflicts.
   */
  private static void awaitNoticesReplicated(DemoContext demo, DemoParty side) {
    long size =
        side.await(
            side.displayName() + "'s notices are recorded",
            () ->
                Optional.of(side.client().line())
                    .filter(line ->
                        line.outbox().statements().stream()
                            .noneMatch(each -> each.kind().equals("NOTICE")))
                    .map(line -> line.record().size()));
    demo.otherParty(side)
        .await(
            side.displayName() + "'s notices are in both records",
            () ->
                Optional.of(demo.otherParty(side).client().line().record().size())
                    .filter(other -> other >= size));
  }

  /** Ends the flights of earlier chapters, which would be in the way of the busy hour. */
  private static void endEarlierFlights(DemoParty side) {
    for (FlightViews.Notice notice : side.client().notices().notices(false)) {
      if (notice.own()) {
        side.submitOrFail(
            "end a notice", new NoticeRequest.ChangeState(notice.entity(), NoticeStatus.ENDED));
      }
    }
  }

  /** Returns the request that declares a recorded flight. */
  public static NoticeRequest.Declare toRequest(String category, RecordedTrack track) {
    return NoticeRequest.Declare.builder(category)
        .label(labelOf(track))
        .volumes(VolumeRequests.toRequestVolumes(toVolumes(track)))
        .build();
  }

  /** Returns the label of a flight: its call sign, by which its node recognises the aircraft. */
  static String labelOf(RecordedTrack track) {
    return track.callsign();
  }

  private static void registerFlights(
      DemoContext demo, DemoParty side, List<RecordedTrack> tracks) {
    Map<String, RecordedTrack> byLabel = new HashMap<>();
    tracks.forEach(track -> byLabel.put(labelOf(track), track));
    List<FlightViews.Notice> own =
        side.await(
            side.displayName() + ": all its notices are recorded",
            () ->
                Optional.of(
                        side.client().notices().notices(false).stream()
                            .filter(notice -> notice.own() && byLabel.containsKey(notice.label()))
                            .toList())
                    .filter(notices -> notices.size() == tracks.size()));
    for (FlightViews.Notice notice : own) {
      RecordedTrack track =
          Objects.requireNonNull(byLabel.get(Objects.requireNonNull(notice.label())));
      demo.flightsOf(side)
          .put(notice.entity(), new DemoFlight(track, notice.entity(), notice.category(), null));
    }
  }

  public static List<ExactVolume> toVolumes(RecordedTrack track) {
    var path =
        FlightPathConverter.toFlightPath(track)
            .orElseThrow(() ->
                new DemoException(
                    track.callsign()
                        + " has only one point, so it cannot be declared as a flight."));
    return switch (FlightPathConverter.toVolumes(
        path, TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS)) {
      case FlightPathConverter.Result.Volumes(var volumes) -> volumes;
      case FlightPathConverter.Result.Refused refused ->
          throw new DemoException(refused.sentence());
    };
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    boolean everyFlight = true;
    boolean coarse = true;
    for (DemoParty side : demo.parties()) {
      everyFlight &=
          demo.flightsOf(side).size()
              == Optional.ofNullable(flightCountByParty.get(side.party())).orElse(-1);
      Set<String> unseen = new HashSet<>(demo.flightsOf(side).keySet());
      for (FlightViews.Notice notice : demo.otherParty(side).client().notices().notices(false)) {
        coarse &= notice.own() || (notice.label() == null && !notice.cellTokens().isEmpty());
        unseen.remove(notice.entity());
      }
      everyFlight &= unseen.isEmpty();
    }
    checks.recordCheck(
        everyFlight && coarse,
        "every recorded flight has one notice, and neither side sees the other's call signs");
  }
}
