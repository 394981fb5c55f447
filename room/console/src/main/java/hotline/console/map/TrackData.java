package hotline.console.map;

import com.fasterxml.jackson.annotation.JsonInclude;
import hotline.alarms.TitleNames;
import hotline.api.query.Past;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.PredictedMiss.MissThreat;
import hotline.api.view.traffic.SharedPositionAccess;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.traffic.AfterThePass;
import hotline.console.traffic.PredictedPass;
import hotline.console.traffic.TrafficText;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The traffic on the map, as JSON: the airborne tracks that have a position, the open alerts, and
 * those that have just ended. The browser polls this every second, so it contains nothing else, and
 * the script does the wording.
 *
 * @param taken the time of this picture in milliseconds since 1970; null in a replay of an instant
 *     for which no traffic is stored
 * @param ended the alerts that have just been seen to end, the latest first; empty in a replay
 * @param own the ids of this party's tracks; empty in a replay
 * @param inside the flights of other parties that a track is inside, in words, by the track's id
 */
public record TrackData(
    @Nullable Long taken,
    List<AircraftMarker> tracks,
    List<AlertMarker> alerts,
    List<EndedAlertMarker> ended,
    Set<String> own,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> inside) {
  /** The path that the page's script polls. */
  public static final String TRACK_DATA_PATH = "tracks.json";

  /** The limit for a replayed track whose feed is no longer configured. */
  private static final long DEFAULT_LOST_AFTER_MS = 60_000;

  /**
   * An aircraft on the map.
   *
   * @param ageMs the age of the position
   * @param feet its pressure altitude; null if unknown, in which case no height filter hides it
   * @param climb its rate of climb in feet per minute
   * @param track its direction over the ground in degrees
   * @param geometricFeet its geometric height, if it has no pressure altitude
   * @param tooOld whether the track is live, but its position is too old for a prediction
   * @param doubtful whether the position may be false
   * @param delayMs how much older than {@code ageMs} the position may be; null if its feed is
   *     timely
   * @param lostForMs how long the track has been lost, by the limit of its feed; 0 if it is not
   * @param feed the feed that supplied the position; null if a party has reported it
   * @param report who has reported the aircraft; null if it is a track of this node's feeds
   */
  record AircraftMarker(
      String id,
      String name,
      TrackState state,
      long lat,
      long lng,
      long ageMs,
      @Nullable Integer feet,
      @Nullable Integer climb,
      @Nullable Integer track,
      @Nullable Integer knots,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer geometricFeet,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean tooOld,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean doubtful,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long delayMs,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) long lostForMs,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String feed,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ReportSource report) {}

  /**
   * The source of a shared position.
   *
   * @param flight the selection key of the reported flight
   * @param side the code that selects the party's colour
   */
  record ReportSource(String party, String flight, String side) {}

  /**
   * A predicted, current or ended loss of separation.
   *
   * @param at when the loss begins, in milliseconds since 1970
   * @param aircraft the ids of the two tracks
   * @param own the ids of those tracks that fly one of this party's flights
   * @param passed whether a loss is still predicted, although its time has come and the aircraft no
   *     longer converge
   * @param warning the id of this party's WARNING about it; null if none was sent
   */
  record AlertMarker(
      String key,
      String name,
      AlertState state,
      long at,
      List<String> aircraft,
      List<String> own,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean silent,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean passed,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable PassMarker pass,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String warning) {}

  /**
   * The predicted closest point of an alert.
   *
   * @param inMs the time from this picture until then
   * @param distances the label of the point, which is the threat if no distances are known
   */
  record PassMarker(long inMs, String threat, String distances, boolean collision) {
    static PassMarker of(PredictedPass pass, Instant now) {
      return new PassMarker(
          Duration.between(now, pass.miss().at()).toMillis(),
          MapData.displayText(Sentence.displayNameOf("todo.threat", pass.threat())),
          pass.distances(),
          pass.isCollision());
    }
  }

  /**
   * An alert that has just ended.
   *
   * @param at when it last applied, in milliseconds since 1970 by the clock of {@code taken}
   * @param distances how close the aircraft had come by then
   */
  record EndedAlertMarker(String key, long at, List<String> aircraft, String distances) {
    static EndedAlertMarker of(TrafficViews.Alert alert, PageContext page) {
      Duration age = Duration.between(alert.last(), trafficTime(page, page.now()));
      return new EndedAlertMarker(
          "alert:" + alert.number(),
          page.now().minus(age).toEpochMilli(),
          List.of(alert.first().id(), alert.second().id()),
          TrafficText.separationOf(alert, alert.closestMm(), alert.closestFt()));
    }
  }

  public static TrackData of(PageContext page) {
    TrackData seen =
        page.traffic()
            .map(traffic ->
                of(traffic, page.api().traffic().feeds(), trafficTime(page, traffic.taken())))
            .map(data ->
                page.isReplay()
                    ? data
                    : new TrackData(
                        data.taken,
                        data.tracks,
                        Stream.concat(data.alerts.stream(), findingsOf(page)).toList(),
                        AfterThePass.justEnded(page).stream()
                            .map(each -> EndedAlertMarker.of(each, page))
                            .toList(),
                        page.api().boundaries().ownTrackIds(),
                        surroundingFlights(page)))
            .orElse(new TrackData(null, List.of(), List.of(), List.of(), Set.of(), Map.of()));
    return page.sharedTraffic().map(shared -> seen.with(shared, page)).orElse(seen);
  }

  /** Returns the open findings of the backstop, which the map draws like imminent collisions. */
  private static Stream<AlertMarker> findingsOf(PageContext page) {
    String threat =
        MapData.displayText(Sentence.displayNameOf("todo.threat", MissThreat.IMMINENT_COLLISION));
    return page.api().traffic().backstopFindings().stream()
        .filter(each -> each.reportedBy() == null || !SharedPositionAccess.isWithheld())
        .flatMap(each ->
            Stream.ofNullable(each.collision())
                .map(at ->
                    new AlertMarker(
                        TrafficText.selectionKey(each.ownTrack()),
                        Html.Text.revealHiddenCharacters(
                            each.ownName() + " × " + each.trafficName()),
                        AlertState.PREDICTED,
                        at.toEpochMilli(),
                        List.of(each.ownTrack(), each.trafficTrack()),
                        List.of(each.ownTrack()),
                        false,
                        false,
                        new PassMarker(
                            Duration.between(page.now(), at).toMillis(), threat, threat, true),
                        null)));
  }

  private static Map<String, String> surroundingFlights(PageContext page) {
    Map<String, String> words = new HashMap<>();
    page.api()
        .proximity()
        .surroundingFlights()
        .forEach((id, text) -> words.put(id, MapData.displayText(text)));
    return words;
  }

  /** Returns the present by the clock of the tracks, which a recording can set to any time. */
  private static Instant trafficTime(PageContext page, Instant taken) {
    return page.isReplay()
        ? taken
        : Objects.requireNonNullElse(page.api().traffic().trafficSummary().at(), taken);
  }

  private TrackData with(PositionViews.SharedTraffic shared, PageContext page) {
    Map<String, String> trackIdsByEntity = new HashMap<>();
    List<AircraftMarker> allTracks = new ArrayList<>(tracks);
    for (PositionViews.ReportedTrack each : shared.tracks()) {
      var source =
          new ReportSource(
              Format.party(each.party()),
              FlightShape.selectionKey(each.entity()),
              page.partyStyleCode(each.party()));
      allTracks.add(
          toAircraftMarker(
              each.track(),
              TitleNames.flightOf(each.party(), each.reference()),
              List.of(),
              source));
      trackIdsByEntity.put(each.entity(), each.track().id());
    }
    List<AlertMarker> allAlerts = new ArrayList<>(alerts);
    for (PositionViews.ReportedAlert each : shared.alerts()) {
      TrafficViews.Aircraft seen = each.aircraft();
      String reportedId = trackIdsByEntity.get(each.entity());
      if (seen != null && reportedId != null && each.state() != AlertState.PAST) {
        allAlerts.add(
            new AlertMarker(
                FlightShape.selectionKey(each.entity()),
                nameOf(seen.callsign(), seen.id())
                    + " × "
                    + TitleNames.flightOf(each.party(), each.reference()),
                each.state(),
                each.begins().toEpochMilli(),
                List.of(seen.id(), reportedId),
                seen.own() ? List.of(seen.id()) : List.of(),
                each.occurrence() != null && !each.occurrence().sounds(),
                hasPassed(
                    each.state(),
                    each.begins(),
                    each.closestApproach(),
                    trafficTime(page, shared.at())),
                PredictedPass.of(each)
                    .map(pass -> PassMarker.of(pass, trafficTime(page, shared.at())))
                    .orElse(null),
                null));
      }
    }
    return new TrackData(
        Objects.requireNonNullElse(taken, shared.at().toEpochMilli()),
        allTracks,
        allAlerts,
        ended,
        own,
        inside);
  }

  static TrackData of(Past.Traffic traffic, List<TrafficViews.Feed> feeds, Instant now) {
    return new TrackData(
        traffic.taken().toEpochMilli(),
        traffic.tracks().stream()
            .filter(track -> !track.onGround())
            .filter(track -> track.latNanodegrees() != null && track.lngNanodegrees() != null)
            .map(track ->
                toAircraftMarker(
                    track,
                    nameOf(track.callsign(), track.id()) + emergencyCodeOf(track),
                    feeds,
                    null))
            .toList(),
        traffic.alerts().stream().map(alert -> toAlertMarker(alert, now)).toList(),
        List.of(),
        Set.of(),
        Map.of());
  }

  private static AircraftMarker toAircraftMarker(
      TrafficViews.Track track,
      String name,
      List<TrafficViews.Feed> feeds,
      @Nullable ReportSource report) {
    long ageMs = Objects.requireNonNullElse(track.placeAgeMs(), track.ageMs());
    return new AircraftMarker(
        track.id(),
        name,
        track.state(),
        Objects.requireNonNull(track.latNanodegrees()),
        Objects.requireNonNull(track.lngNanodegrees()),
        ageMs,
        track.pressureFt(),
        track.climbFpm(),
        track.trackDegrees(),
        track.speedKnots(),
        track.pressureFt() == null ? track.geometricFt() : null,
        track.state() == TrackState.LIVE && track.tooOldToPredict(),
        track.doubt() != null,
        track.delayMs(),
        track.state() == TrackState.LOST ? Math.max(0, ageMs - lostAfterMs(track, feeds)) : 0,
        report == null ? track.source() : null,
        report);
  }

  /** Returns what a controller's display adds to the label of an aircraft in an emergency. */
  private static String emergencyCodeOf(TrafficViews.Track track) {
    return switch (track.emergency()) {
      case null -> "";
      case LOST_LINK -> " 7400";
      case INTERFERENCE -> " 7500";
      case RADIO_FAILURE -> " 7600";
      case GENERAL -> " 7700";
      case MEDICAL, MINIMUM_FUEL, DOWNED -> " EMRG";
    };
  }

  private static long lostAfterMs(TrafficViews.Track track, List<TrafficViews.Feed> feeds) {
    return feeds.stream()
        .filter(feed -> feed.name().equals(track.source()))
        .findAny()
        .map(TrafficViews.Feed::lostAfterMs)
        .orElse(DEFAULT_LOST_AFTER_MS);
  }

  private static AlertMarker toAlertMarker(TrafficViews.Alert alert, Instant now) {
    TrafficViews.Aircraft first = alert.first();
    TrafficViews.Aircraft second = alert.second();
    return new AlertMarker(
        "alert:" + alert.number(),
        nameOf(first.callsign(), first.id()) + " × " + nameOf(second.callsign(), second.id()),
        alert.state(),
        alert.begins().toEpochMilli(),
        List.of(first.id(), second.id()),
        Stream.of(first, second)
            .filter(TrafficViews.Aircraft::own)
            .map(TrafficViews.Aircraft::id)
            .toList(),
        TrafficText.isSilent(alert),
        hasPassed(alert.state(), alert.begins(), alert.closestApproach(), now),
        PredictedPass.of(alert).map(pass -> PassMarker.of(pass, now)).orElse(null),
        alert.life().warning());
  }

  private static boolean hasPassed(
      AlertState state, Instant begins, @Nullable Instant closestApproach, Instant now) {
    return state == AlertState.PREDICTED && closestApproach == null && begins.isBefore(now);
  }

  private static String nameOf(@Nullable String callsign, String id) {
    return Html.Text.revealHiddenCharacters(Objects.requireNonNullElse(callsign, id));
  }

  public byte[] toJson() {
    return JsonMapper.shared().writeValueAsBytes(this);
  }
}
