package hotline.safetynet;

import hotline.positions.OwnPicture;
import hotline.positions.ReportWatch;
import hotline.positions.ReportedTracks;
import hotline.safetynet.advice.AdviceMemory;
import hotline.safetynet.advice.AlertAdvisor;
import hotline.safetynet.danger.AreaFindings;
import hotline.safetynet.danger.CheckedTraffic;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.danger.DangerRegister;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.danger.PairFindings;
import hotline.safetynet.danger.Sightings;
import hotline.safetynet.picture.WatchSettings;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.ProtectedArea;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.Situation;
import hotline.traffic.watch.Surroundings;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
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
  private final Sightings areaSightings = new Sightings();
  private final AreaWatch areaWatch = new AreaWatch();
  private final ReportWatch watch = new ReportWatch(pairWatch, areaWatch);

  /** When the last of the party's reports became too old, in µs since 1970 UTC. */
  private @Nullable Long silentSinceUs;

  private final PositionLack lack = new PositionLack();

  ReportCheck(String party, DangerRegister dangers, AdviceMemory memory) {
    this.party = party;
    tracks = new ReportedTracks(party);
    pairWatch.checkCourses();
    alerts = dangers.of(DangerKind.REPORTED_ALERT, party);
    intrusions = dangers.of(DangerKind.REPORTED_AREA, party);
    advisor = new AlertAdvisor(alerts, memory);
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

  /** Checks the reported tracks against what this node knows without them. */
  public void update(
      Collection<Track> reported,
      OwnPicture own,
      FeedOutages ofFeeds,
      long clockOffsetUs,
      PairFindings.Context context) {
    long utcUs = own.nowUs() + clockOffsetUs;
    FeedOutages outages = withSilence(ofFeeds, reported, utcUs);
    pairWatch.setOutages(outages);
    pairWatch.setInheritedAlerts(alerts.inherited());
    areaWatch.setOutages(outages);
    pairWatch.setClockOffsetUs(clockOffsetUs);
    areaWatch.setClockOffsetUs(clockOffsetUs);
    ReportWatch.Result result = watch.update(reported, own);
    reported.forEach(each -> watch.twinsOf(each.id()).forEach(context.foreign()::mark));
    Function<Boolean, CheckedTraffic> traffic =
        isComplete ->
            new CheckedTraffic(
                own.nowUs(),
                pairWatch.scene(),
                result.tracks(),
                own.ownTrackIds(),
                outages,
                isComplete);
    Set<Long> distinct =
        result.alerts().stream().map(Situation::number).collect(Collectors.toSet());
    alerts.update(
        new PairFindings(
            traffic.apply(pairWatch.isWhole()),
            pairWatch,
            context,
            Set.of(),
            each -> !distinct.contains(each.number()),
            alerts.list(),
            pairMemory),
        own.nowUs(),
        utcUs);
    Map<String, ProtectedArea> areas = new HashMap<>();
    own.areas().forEach(each -> areas.put(each.id(), each));
    intrusions.update(
        new AreaFindings(
            traffic.apply(areaWatch.isComplete()),
            areaWatch,
            areas::get,
            intrusions.list(),
            alerts.list(),
            areaSightings),
        own.nowUs(),
        utcUs);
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
    return pairWatch.isWhole() && areaWatch.isComplete();
  }

  public PositionLack lack() {
    return lack;
  }
}
