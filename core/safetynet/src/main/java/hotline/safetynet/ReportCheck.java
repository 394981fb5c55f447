package hotline.safetynet;

import hotline.positions.OwnPicture;
import hotline.positions.ReportWatch;
import hotline.positions.ReportedTracks;
import hotline.safetynet.advice.AdviceMemory;
import hotline.safetynet.advice.AlertAdvisor;
import hotline.safetynet.danger.CheckFindings;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.danger.DangerRegister;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.picture.WatchSettings;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.Surroundings;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the positions that one other party reports. It has its own watches and its own advisor, so
 * that a report can only add dangers. Only {@link #tracks} may be called by several threads.
 */
public final class ReportCheck {
  /** How long positions may be lacking before that sounds. Time with positions makes up for it. */
  private static final long LACK_MAX_US = 15_000_000;

  private static final long SOUND_SPACING_US = 60_000_000;

  /** The most that one update counts for, since a party is not to blame for this node's pauses. */
  private static final long STEP_MAX_US = 2_000_000;

  private final ReportedTracks tracks;
  private final Dangers alerts;
  private final Dangers intrusions;
  private final AlertAdvisor advisor;
  private final LiveWatch pairWatch =
      new LiveWatch(WatchSettings.DEFAULT_MINIMA, WatchSettings.DEFAULT.lookAheadS());
  private final AreaWatch areaWatch = new AreaWatch();
  private final ReportWatch watch = new ReportWatch(pairWatch, areaWatch);
  private long lackUs;
  private long lastJudgedUs;
  private long lastSoundUs;
  private @Nullable Long missedSinceUs;

  ReportCheck(String party, DangerRegister dangers, AdviceMemory memory) {
    tracks = new ReportedTracks(party);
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
      Collection<Track> reported, OwnPicture own, FeedOutages outages, long clockOffsetUs) {
    pairWatch.setOutages(outages);
    pairWatch.setClockOffsetUs(clockOffsetUs);
    areaWatch.setClockOffsetUs(clockOffsetUs);
    ReportWatch.Result result = watch.update(reported, own);
    Supplier<CheckFindings> findings =
        () -> new CheckFindings(own.nowUs(), pairWatch.scene(), result.tracks(), own.ownTrackIds());
    alerts.update(findings.get().ofPairs(result.alerts(), Set.of()), pairWatch.isWhole());
    intrusions.update(
        findings.get().ofAreas(areaWatch, _ -> null, _ -> false, (_, _) -> false),
        areaWatch.isComplete());
  }

  /** Returns false if the last update reached a limit, so that dangers may be missing. */
  public boolean isComplete() {
    return pairWatch.isWhole() && areaWatch.isComplete();
  }

  /**
   * Notes whether positions that this party needs are lacking. Returns when that began to sound, in
   * µs since 1970 UTC, or null if it does not. It begins at most once a minute.
   *
   * @param lastedUs for how long the lack is known to have lasted, at most 15 s
   */
  public @Nullable Long judgeLack(boolean isLacking, long lastedUs, long nowUs, long utcUs) {
    long stepUs = Math.min(nowUs - lastJudgedUs, STEP_MAX_US);
    lastJudgedUs = nowUs;
    lackUs =
        Math.clamp(lackUs + (isLacking ? stepUs : -stepUs), isLacking ? lastedUs : 0, LACK_MAX_US);
    if (!isLacking) {
      missedSinceUs = null;
    } else if (missedSinceUs == null
        && lackUs == LACK_MAX_US
        && nowUs - lastSoundUs >= SOUND_SPACING_US) {
      missedSinceUs = utcUs;
      lastSoundUs = nowUs;
    }
    return missedSinceUs;
  }

  public boolean isMissed() {
    return missedSinceUs != null;
  }
}
