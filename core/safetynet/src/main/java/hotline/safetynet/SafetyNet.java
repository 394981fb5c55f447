package hotline.safetynet;

import hotline.safetynet.advice.AdviceMemory;
import hotline.safetynet.advice.AlertAdvisor;
import hotline.safetynet.area.AreaCheck;
import hotline.safetynet.boundary.CrossingLog;
import hotline.safetynet.danger.CheckedTraffic;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.danger.DangerRegister;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.danger.ForeignAircraft;
import hotline.safetynet.danger.PairFindings;
import hotline.safetynet.flight.AircraftChecks;
import hotline.safetynet.flight.Airfields;
import hotline.safetynet.flight.BreachCheck;
import hotline.safetynet.flight.DeclaredPlans;
import hotline.safetynet.flight.FlightWatch;
import hotline.safetynet.flight.Hovers;
import hotline.safetynet.flight.LevelCheck;
import hotline.safetynet.flight.MatchedFlights;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.StripBoard;
import hotline.safetynet.flight.Strips;
import hotline.safetynet.picture.TrafficPicture;
import hotline.safetynet.picture.UnreliableTracks;
import hotline.safetynet.picture.WatchSettings;
import hotline.traffic.track.Contacts;
import hotline.traffic.track.DoubtEvidence;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.IndexedTracks;
import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import hotline.traffic.watch.LiveWatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tracks, the checks and the dangers of one node, for as long as it runs.
 *
 * <p>One thread feeds {@link #tracks} and calls {@link #update}, which is the fast check. Other
 * threads run the {@link #areaCheck} and each {@link #reportsOf check of reports} on the latest
 * picture. Any thread may read the results.
 */
public final class SafetyNet {
  /** The number of doubts that are carried over a restart. */
  private static final int CARRIED_DOUBTS_MAX = 10_000;

  /**
   * What must survive a restart, besides the dangers and the strips.
   *
   * @param foreign the {@linkplain ForeignAircraft#marks marks} of strangers; null if release 0.6.0
   *     stored the value
   */
  public record Carried(List<DoubtEvidence> doubts, @Nullable Map<String, String> foreign) {
    public static final Carried NOTHING = new Carried(List.of(), Map.of());
  }

  private final Tracks tracks = new Tracks();
  private final StripBoard stripBoard = new StripBoard();
  private final FlightWatch flightWatch = new FlightWatch();
  private final LiveWatch pairWatch =
      new LiveWatch(WatchSettings.DEFAULT_MINIMA, WatchSettings.DEFAULT.lookAheadS());

  private final UnreliableTracks unreliableTracks = new UnreliableTracks();
  private final ForeignAircraft foreign = new ForeignAircraft();
  private final PairFindings.Memory pairMemory = new PairFindings.Memory();
  private final AdviceMemory adviceMemory = new AdviceMemory();
  private final Map<String, ReportCheck> reportsByParty = new HashMap<>();
  private final DangerRegister dangers;
  private final AlertAdvisor advisor;
  private final AreaCheck areaCheck;
  private final LevelCheck levelCheck;
  private final BreachCheck breachCheck;
  private final CrossingLog crossings;
  private final Airfields airfields;
  private final Runnable onChange;
  private List<Object> stripSummary = List.of();
  private List<Object> applied = List.of();

  private volatile Strips strips = Strips.NONE;
  private volatile Map<Long, LevelCheck.Result> levels = Map.of();
  private volatile TrafficPicture picture = TrafficPicture.EMPTY;
  private volatile UnreliableTracks.Result unreliable = UnreliableTracks.Result.NONE;
  private volatile Carried carried = Carried.NOTHING;

  /** Creates empty checks that know no airfield. */
  public SafetyNet(Runnable onChange) {
    this(onChange, Airfields.NONE);
  }

  /**
   * Creates empty checks. The listener runs whenever a danger or a strip changes, and must not
   * block.
   */
  public SafetyNet(Runnable onChange, Airfields airfields) {
    this.onChange = onChange;
    this.airfields = airfields;
    pairWatch.setKnownAircraft(track -> Hovers.isAircraft(track, airfields));
    dangers = new DangerRegister(onChange);
    levelCheck = new LevelCheck(dangers);
    breachCheck = new BreachCheck(dangers);
    advisor = new AlertAdvisor(dangers.of(DangerKind.ALERT, ""), adviceMemory);
    crossings =
        new CrossingLog(each -> {
          foreign.mark(each.track());
          onChange.run();
        });
    areaCheck = new AreaCheck(dangers.of(DangerKind.AREA, ""), alerts(), crossings);
  }

  /** Continues from what an earlier run has stored. This must precede the first report. */
  public void restore(Carried stored, long nowUs) {
    stored.doubts().stream()
        .filter(each -> nowUs - each.seenUs() < Contacts.LOST_RETENTION_US)
        .forEach(tracks::restore);

    Optional.ofNullable(stored.foreign()).ifPresent(marks -> marks.forEach(foreign::markDeclared));
    carried = stored;
  }

  /**
   * Updates the picture, and checks this party's flights and all pairs of aircraft.
   *
   * @param nowUs the time on the clock of the reports, which must never step
   * @param clockOffsetUs what must be added to a time on that clock to obtain UTC
   * @param onFailure receives a failure of the conformance check, whose last result then stands
   */
  public void update(
      long nowUs,
      long clockOffsetUs,
      WatchSettings settings,
      DeclaredPlans plans,
      FeedOutages outages,
      Consumer<RuntimeException> onFailure) {
    List<Object> current = List.of(settings, plans.terms());
    if (!current.equals(applied)) {
      settings.applyTo(pairWatch, plans.terms());
      tracks.setLimits(settings.limitsByFeed());
      applied = current;
    }
    tracks.expire(nowUs, picture.flights().trackIds());
    List<Track> reported = tracks.at(nowUs);
    MatchedFlights flights = picture.flights();
    try {
      updateStrips(nowUs, clockOffsetUs, settings, plans, reported, outages);
      flights =
          flightWatch.update(
              plans,
              strips,
              settings.conformance(),
              isEndangered(clockOffsetUs),
              nowUs,
              clockOffsetUs);
      levels = levelCheck.update(plans, strips, nowUs);
    } catch (RuntimeException e) {
      onFailure.accept(e);
    }
    flights = flights.withStrips(strips);
    var all =
        IndexedTracks.of(
            Hovers.withoutFalseFlags(strips.withSuccessions(reported), strips, airfields));
    Set<String> ownIds = flights.trackIds();
    pairWatch.setClockOffsetUs(clockOffsetUs);
    pairWatch.declarations(flights.declarations());
    pairWatch.setOutages(outages);
    pairWatch.setInheritedAlerts(alerts().inherited());
    pairWatch.setOwnFlights(flights.formationTrackIds());
    pairWatch.update(nowUs, all, track -> ownIds.contains(track.id()));
    adviceMemory.followMergers(all.assessed());
    foreign.update(all, nowUs);
    var totals =
        new TrafficPicture.Totals(
            pairWatch.watched(), tracks.forgotten(), tracks.refused(), pairWatch.isWhole());
    picture =
        new TrafficPicture(
            nowUs,
            clockOffsetUs,
            all,
            pairWatch.scene(),
            pairWatch.situations(),
            pairWatch.formations(),
            flights,
            outages,
            totals);
    var traffic =
        new CheckedTraffic(nowUs, picture.scene(), all, ownIds, outages, totals.isComplete());
    var findings =
        new PairFindings(
            traffic,
            pairWatch,
            soundContext(settings),
            pairWatch.trustedSituations(),
            _ -> false,
            alerts().list(),
            pairMemory);
    alerts().update(findings, nowUs, picture.utcUs());
    var breaches =
        breachCheck.update(
            plans, flights, settings.conformance(), picture.scene()::isDoubtful, nowUs);
    new AircraftChecks(flights, levels, breaches, dangers, outages, nowUs, clockOffsetUs).run();
    reviewDoubts();
  }

  /** Updates only the strips and their dangers, on a node that has no feed and so no picture. */
  public void updateWithoutFeeds(long utcUs, WatchSettings settings, DeclaredPlans plans) {
    updateStrips(utcUs, 0, settings, plans, List.of(), FeedOutages.NONE);
    levels = levelCheck.update(plans, strips, utcUs);
    MatchedFlights flights = MatchedFlights.NONE.withStrips(strips);
    var breaches = breachCheck.update(plans, flights, settings.conformance(), _ -> true, utcUs);
    new AircraftChecks(flights, levels, breaches, dangers, FeedOutages.NONE, utcUs, 0).run();
  }

  private void updateStrips(
      long nowUs,
      long clockOffsetUs,
      WatchSettings settings,
      DeclaredPlans plans,
      List<Track> all,
      FeedOutages outages) {
    strips =
        stripBoard.update(
            new StripBoard.Input(
                nowUs,
                clockOffsetUs,
                plans.flights(),
                settings.ours(),
                all,
                outages,
                settings.limitsByFeed(),
                airfields,
                isEndangered(clockOffsetUs)));
    List<Object> summary = strips.summary();
    if (!summary.equals(stripSummary)) {
      stripSummary = summary;
      onChange.run();
    }
  }

  private Predicate<Strip> isEndangered(long clockOffsetUs) {
    return strip -> AircraftChecks.isEndangered(strip, dangers, clockOffsetUs);
  }

  private void reviewDoubts() {
    // Silent alerts and those of a flood are left out, because they would sound through this item.
    unreliable =
        unreliableTracks.update(
            picture,
            openAlerts()
                .filter(each -> each.cause() == null && !each.facts().isQuiet())
                .map(Danger::situation)
                .toList());
    Set<String> addresses =
        unreliable.doubtful().stream()
            .flatMap(each -> Stream.ofNullable(each.address()))
            .collect(Collectors.toSet());
    carried =
        new Carried(
            tracks.evidenceAgainst(addresses, picture.clockOffsetUs()).stream()
                .limit(CARRIED_DOUBTS_MAX)
                .toList(),
            foreign.marks());
  }

  private Stream<Danger> openAlerts() {
    return dangers.stream().filter(each -> each.isOpen() && each.facts().pair() != null);
  }

  /**
   * Returns the aircraft that are in an alert of another source than a party's reports, with their
   * formations. Those reports yield no advice for them, because two advisors could disagree.
   */
  public Set<String> alertedApartFrom(String party) {
    return openAlerts()
        .filter(each -> !each.party().equals(party))
        .flatMap(Danger::trackIds)
        .flatMap(id -> picture.scene().formations().groupOf(id).stream())
        .collect(Collectors.toSet());
  }

  public synchronized ReportCheck reportsOf(String party) {
    return reportsByParty.computeIfAbsent(
        party, _ -> new ReportCheck(party, dangers, adviceMemory, airfields));
  }

  /** Forgets a party's reports, and ends the dangers that rest on them. */
  public synchronized void ignoreReportsOf(String party, long utcUs) {
    reportsByParty.remove(party);
    dangers.of(DangerKind.REPORTED_ALERT, party).clear(utcUs);
    dangers.of(DangerKind.REPORTED_AREA, party).clear(utcUs);
  }

  /** Returns the alerts between the aircraft of this node's feeds. */
  public Dangers alerts() {
    return dangers.of(DangerKind.ALERT, "");
  }

  /** Returns what decides whether an alert sounds under the given settings. */
  public PairFindings.Context soundContext(WatchSettings settings) {
    return new PairFindings.Context(
        settings.soundsAll(),
        foreign,
        areaCheck.intrudingPairs(),
        this::isLanding,
        airfields::isInCircuit);
  }

  private boolean isLanding(Track track) {
    Strips ours = strips;
    return ours.trackIds().contains(track.id())
        ? ours.mayBeLanding(track)
        : airfields.isLanding(track);
  }

  public ForeignAircraft foreignAircraft() {
    return foreign;
  }

  public Tracks tracks() {
    return tracks;
  }

  public StripBoard stripBoard() {
    return stripBoard;
  }

  public Strips strips() {
    return strips;
  }

  /** Returns what is known about the levels of this party's aircraft, by their strips' numbers. */
  public Map<Long, LevelCheck.Result> levels() {
    return levels;
  }

  public DangerRegister dangers() {
    return dangers;
  }

  public AlertAdvisor advisor() {
    return advisor;
  }

  public AreaCheck areaCheck() {
    return areaCheck;
  }

  public TrafficPicture picture() {
    return picture;
  }

  public UnreliableTracks.Result unreliable() {
    return unreliable;
  }

  public Carried carried() {
    return carried;
  }

  public CrossingLog crossings() {
    return crossings;
  }
}
