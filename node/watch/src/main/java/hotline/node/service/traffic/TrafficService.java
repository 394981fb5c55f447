package hotline.node.service.traffic;

import hotline.api.Reply;
import hotline.api.query.TrafficApi;
import hotline.api.request.TrafficRequest;
import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.TrackDoubt;
import hotline.api.view.traffic.TrackEmergency;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.UnreliableTraffic;
import hotline.line.terms.Terms;
import hotline.node.service.common.AircraftText;
import hotline.node.watch.feed.LiveTraffic;
import hotline.safetynet.picture.TrafficPicture;
import hotline.safetynet.picture.UnreliableTracks;
import hotline.traffic.report.AircraftStatus.Emergency;
import hotline.traffic.report.Place;
import hotline.traffic.track.Doubt;
import hotline.traffic.track.Track;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds the views of live traffic, and starts or stops feeds. */
public final class TrafficService implements TrafficApi {
  private final LiveTraffic traffic;
  private final Supplier<Optional<Terms>> terms;

  public TrafficService(LiveTraffic traffic, Supplier<Optional<Terms>> terms) {
    this.terms = terms;
    this.traffic = traffic;
  }

  @Override
  public List<TrafficViews.Feed> feeds() {
    return traffic.feeds().feedStatusViews();
  }

  public Reply submit(TrafficRequest request, ConformanceService conformance) {
    return switch (request) {
      case TrafficRequest.RunFeed(String feed, boolean running) ->
          traffic.feeds().setFeedRunning(feed, running);
      case TrafficRequest.FlownBy aircraft -> conformance.setAircraftIdentifiers(aircraft);
    };
  }

  @Override
  public TrafficViews.Sky trafficSummary() {
    TrafficPicture snapshot = traffic.picture();
    Map<Track.State, Long> states =
        snapshot.tracks().stream()
            .collect(Collectors.groupingBy(Track::state, Collectors.counting()));
    return new TrafficViews.Sky(
        snapshot.nowUs() == 0 ? null : AircraftText.toInstant(snapshot.utcUs()),
        states.getOrDefault(Track.State.LIVE, 0L),
        states.getOrDefault(Track.State.COASTING, 0L),
        states.getOrDefault(Track.State.LOST, 0L),
        snapshot.totals().watched(),
        snapshot.totals().evicted(),
        snapshot.totals().dropped(),
        snapshot.totals().isComplete());
  }

  @Override
  public UnreliableTraffic unreliableTraffic() {
    UnreliableTracks.Result result = traffic.net().unreliable();
    return result.doubtful().isEmpty() && result.affected().isEmpty()
        ? UnreliableTraffic.NONE
        : UnreliableTrafficViews.of(result, terms.get());
  }

  @Override
  public List<TrafficViews.Track> tracks(int limit) {
    TrafficPicture snapshot = traffic.picture();
    Set<String> preferred = new HashSet<>(snapshot.flights().trackIds());
    snapshot.situations().forEach(each -> preferred.addAll(List.of(each.first(), each.second())));
    Comparator<Track> order = Comparator.comparing(Track::state).thenComparing(Track::id);
    return snapshot.tracks().stream()
        .sorted(
            Comparator.comparing((Track each) -> !preferred.contains(each.id()))
                .thenComparing(order))
        .limit(limit)
        .sorted(order)
        .map(each -> toTrackView(each, snapshot.nowUs()))
        .toList();
  }

  @Override
  public List<TrafficViews.Track> ownEmergencies() {
    TrafficPicture picture = traffic.picture();
    return picture.ownEmergencies().stream()
        .map(each -> toTrackView(each, picture.nowUs()))
        .toList();
  }

  @Override
  public List<BackstopFinding> backstopFindings() {
    return traffic.backstop().views();
  }

  /** Returns the view of a track, with its ages as of the given time. */
  public static TrafficViews.Track toTrackView(Track track, long nowUs) {
    Place place = track.place();
    Emergency emergency = track.assessment().emergency();
    return new TrafficViews.Track(
        track.id(),
        track.callsign(),
        track.squawk(),
        track.source(),
        TrackState.valueOf(track.state().name()),
        Math.max(0, (nowUs - track.lastUs()) / 1_000),
        place == null ? null : place.latNanodegrees(),
        place == null ? null : place.lngNanodegrees(),
        place == null ? null : Math.max(0, (nowUs - track.placeUs()) / 1_000),
        track.pressureFt(),
        track.geometricFt(),
        track.clearedFt(),
        roundThousandthsToWhole(track.speedMilliknots()),
        roundThousandthsToWhole(track.trackMillidegrees()),
        track.climbFpm(),
        track.onGround(),
        track.leftOut(),
        track.repeated(),
        doubtOf(track),
        track.assessment().delayUs() == 0 ? null : track.assessment().delayUs() / 1_000,
        emergency == Emergency.NONE ? null : TrackEmergency.valueOf(emergency.name()));
  }

  /** Returns why a track is doubtful, or null if it is trusted or unknown. */
  public static @Nullable TrackDoubt doubtOf(@Nullable Track track) {
    Doubt doubt = track == null ? null : track.doubt();
    return doubt == null ? null : TrackDoubt.valueOf(doubt.name());
  }

  private static @Nullable Integer roundThousandthsToWhole(@Nullable Integer value) {
    return value == null ? null : Math.floorDiv(value + 500, 1_000);
  }
}
