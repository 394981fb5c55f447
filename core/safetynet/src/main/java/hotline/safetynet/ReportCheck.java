package hotline.safetynet;

import hotline.line.notice.Notice;
import hotline.positions.OwnPicture;
import hotline.positions.ReportWatch;
import hotline.positions.ReportedTracks;
import hotline.safetynet.advice.AdviceMemory;
import hotline.safetynet.advice.AlertAdvisor;
import hotline.safetynet.area.AreaWarnings;
import hotline.safetynet.danger.CheckedTraffic;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.danger.DangerRegister;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.danger.PairFindings;
import hotline.safetynet.flight.Airfields;
import hotline.safetynet.picture.TrafficPicture;
import hotline.safetynet.picture.WatchSettings;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.Formations;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.Situation;
import hotline.traffic.watch.Surroundings;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks the positions that one other party reports. It has its own watches and its own advisor, so
 * that a report can only add dangers. Only {@link #tracks} may be called by several threads.
 */
public final class ReportCheck {
  private final String party;
  private final ReportedTracks tracks;
  private final Dangers alerts;
  private final Dangers intrusions;
  private final AlertAdvisor advisor;
  private final LiveWatch pairWatch =
      new LiveWatch(WatchSettings.DEFAULT_MINIMA, WatchSettings.DEFAULT.lookAheadS());
  private final PairFindings.Memory pairMemory = new PairFindings.Memory();
  private final ReportWatch watch = new ReportWatch(pairWatch);
  private final AreaWarnings areaWarnings;
  private final Airfields airfields;
  private final Meetings meetings = new Meetings();

  /** When the last of the party's reports became too old, in µs since 1970 UTC. */
  private @Nullable Long silentSinceUs;

  private final PositionLack lack = new PositionLack();

  ReportCheck(String party, DangerRegister dangers, AdviceMemory memory, Airfields airfields) {
    this.party = party;
    this.airfields = airfields;
    tracks = new ReportedTracks(party);
    pairWatch.checkCourses();
    alerts = dangers.of(DangerKind.REPORTED_ALERT, party);
    intrusions = dangers.of(DangerKind.REPORTED_AREA, party);
    advisor = new AlertAdvisor(alerts, memory);
    areaWarnings = new AreaWarnings(intrusions, alerts, true);
  }

  public ReportedTracks tracks() {
    return tracks;
  }

  public Dangers alerts() {
    return alerts;
  }

  public Dangers intrusions() {
    return intrusions;
  }

  /** Reviews the advice for those seen aircraft in open alerts that a predicate accepts. */
  public void advise(Predicate<String> isAdvised, Surroundings surroundings, long nowUs) {
    advisor.setSurroundings(surroundings);
    advisor.review(each -> each.trackIds().anyMatch(isAdvised), pairWatch.scene(), nowUs);
  }

  /** Returns the advice for the seen aircraft of an alert. */
  public Optional<AircraftAdvice> adviceFor(Danger alert) {
    return advisor.lastAdviceFor(alert, pairWatch.scene()).stream().findFirst();
  }

  /** Returns the watch of the pairs, to which the caller gives the settings and the terms. */
  public LiveWatch pairWatch() {
    return pairWatch;
  }

  /**
   * What this node knows without any reports.
   *
   * @param own the tracks of {@code picture}, at the time of the check
   * @param clockOffsetUs what must be added to that time to obtain UTC
   */
  public record Known(
      OwnPicture own, TrafficPicture picture, AreaWarnings.Airspace airspace, long clockOffsetUs) {
    long utcUs() {
      return own.nowUs() + clockOffsetUs;
    }
  }

  /** Checks the reported tracks against what this node knows without them. */
  public void update(Collection<Track> received, Known known, PairFindings.Context context) {
    List<Track> reported = received.stream().map(this::withLanding).toList();
    OwnPicture own = known.own;
    long clockOffsetUs = known.clockOffsetUs;
    long utcUs = known.utcUs();
    FeedOutages outages = withSilence(known.picture.outages(), reported, utcUs);
    pairWatch.setOutages(outages);
    pairWatch.setInheritedAlerts(alerts.inherited());

    pairWatch.setClockOffsetUs(clockOffsetUs);

    ReportWatch.Result result = watch.update(reported, own);
    reported.forEach(each -> watch.twinsOf(each.id()).forEach(context.foreign()::mark));
    var traffic =
        new CheckedTraffic(
            own.nowUs(),
            pairWatch.scene(),
            result.tracks(),
            own.ownTrackIds(),
            outages,
            pairWatch.isWhole());
    Set<Long> distinct =
        result.alerts().stream().map(Situation::number).collect(Collectors.toSet());
    alerts.update(
        new PairFindings(
            traffic,
            pairWatch,
            context,
            Set.of(),
            each -> !distinct.contains(each.number()),
            alerts.list(),
            pairMemory),
        own.nowUs(),
        utcUs);
    areaWarnings.update(
        new TrafficPicture(
            own.nowUs(),
            clockOffsetUs,
            result.tracks(),
            pairWatch.scene(),
            List.of(),
            Formations.NONE,
            known.picture.flights(),
            outages,
            known.picture.totals()),
        withoutSeenAircraft(known.airspace, reported, result.tracks()));
  }

  /** Returns the track, marked as on the ground if its reports have ended in a landing. */
  private Track withLanding(Track last) {
    if (!tracks.hasLeftAfterDescent(last.id()) || !airfields.mayBeTouchingDown(last)) {
      return last;
    }
    return new Track(
        last.id(),
        null,
        null,
        party,
        last.state(),
        last.lastUs(),
        last.place(),
        last.placeUs(),
        null,
        null,
        null,
        0,
        null,
        null,
        true,
        0,
        0);
  }

  /**
   * Returns the airspace with every area open to the reported aircraft that a feed also shows with
   * a height. The check of the feeds already warns of those aircraft.
   */
  private AreaWarnings.Airspace withoutSeenAircraft(
      AreaWarnings.Airspace airspace, List<Track> reported, List<Track> all) {
    Set<String> withHeight =
        all.stream().filter(Track::hasHeight).map(Track::id).collect(Collectors.toSet());
    List<String> seen =
        reported.stream()
            .map(Track::id)
            .filter(id -> !Collections.disjoint(withHeight, watch.twinsOf(id)))
            .toList();
    return new AreaWarnings.Airspace(
        airspace.areas().stream().map(each -> each.withMembers(seen)).toList(),
        airspace.inSight(),
        airspace.datumMarginFt(),
        airspace.soundsAll());
  }

  /**
   * Decides whether a lack of the party's positions sounds.
   *
   * @param theirFlights supplies the active flights whose positions the party owes
   */
  public void judgeLack(
      PositionLack.State state, Known known, Supplier<List<Notice>> theirFlights) {
    Map<Meetings.Meeting, String> found = Map.of();
    if (state.degree() == PositionLack.Degree.INCOMPLETE) {
      List<AircraftState> reported =
          pairWatch.scene().possibleStates().stream()
              .filter(each -> ReportedTracks.isReported(each.id()))
              .toList();
      found =
          meetings.find(
              known.picture,
              known.airspace,
              reported,
              theirFlights.get(),
              known.own.nowUs(),
              known.utcUs());
    }
    lack.update(state, found, known.own.nowUs(), known.utcUs());
  }

  /** Adds the party to the outages if all of its reports have ceased. */
  private FeedOutages withSilence(FeedOutages outages, Collection<Track> reported, long utcUs) {
    if (reported.stream().anyMatch(each -> each.state() == Track.State.LIVE)) {
      silentSinceUs = null;
      return outages;
    }
    silentSinceUs = Objects.requireNonNullElse(silentSinceUs, utcUs);
    Map<String, Long> silent = new HashMap<>(outages.silentSinceUs());
    silent.putIfAbsent(party, silentSinceUs);
    return new FeedOutages(outages.failedSinceUs(), silent, outages.finished());
  }

  /** Returns false if the last update reached a limit, so that dangers may be missing. */
  public boolean isComplete() {
    return pairWatch.isWhole() && areaWarnings.isComplete();
  }

  public PositionLack lack() {
    return lack;
  }
}
