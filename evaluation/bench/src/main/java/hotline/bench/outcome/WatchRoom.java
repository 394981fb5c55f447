package hotline.bench.outcome;

import hotline.airspace.Position;
import hotline.api.view.traffic.PilotCall;
import hotline.atlas.WorldGazetteer;
import hotline.line.terms.Terms;
import hotline.node.service.traffic.PilotCalls;
import hotline.positions.ReportWatch;
import hotline.positions.ReportedTracks;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.picture.TrafficPicture;
import hotline.safetynet.picture.WatchSettings;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.AvoidingAction;
import hotline.traffic.watch.Scene;
import hotline.traffic.watch.Surroundings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * One party's feed and safety net, and an officer who passes on each new phrase of a card that has
 * sounded. The backstop gives no manoeuvre, and is left out.
 */
final class WatchRoom {
  private static final double KNOTS_PER_MPS = 3_600 / 1_852.0;

  /** How often the officer looks at a card again, after reading it when it sounds. */
  private static final int READING_INTERVAL_S = 10;

  /** How long an aircraft stays on the standing list after its recording has ended. */
  private static final int LISTED_AFTER_S = 120;

  /** What the rooms of an arm see, under which terms they work, and how fast they are. */
  record Setup(Arm.Watch watch, Terms terms, Premises premises) {}

  private record Bias(double eastM, double northM, double feet) {}

  private final SafetyNet net = new SafetyNet(() -> {}, WorldGazetteer::airportElevationFtNear);
  private final List<Aircraft> seen;
  private final @Nullable SharedPositions shared;
  private final Map<String, Aircraft> ours = new HashMap<>();
  private final DeclaredFlights declarations;
  private final Premises premises;
  private final SplittableRandom random;
  private final Map<String, Bias> biases = new HashMap<>();
  private final Map<String, AvoidingAction> passedOn = new HashMap<>();
  private final Set<String> sounds = new HashSet<>();
  private final Set<Set<String>> soundedPairs = new HashSet<>();

  private WatchRoom(
      String party, String otherParty, List<Aircraft> all, Setup setup, SplittableRandom random) {
    this.random = random;
    premises = setup.premises();
    List<Aircraft> own = all.stream().filter(each -> each.sortie.party().equals(party)).toList();
    own.forEach(each -> ours.put(each.sortie.address(), each));
    seen = setup.watch() == Arm.Watch.ALL_AIRCRAFT ? all : own;
    shared =
        setup.watch() == Arm.Watch.SHARED
            ? new SharedPositions(net, otherParty, party, setup.terms())
            : null;
    declarations =
        new DeclaredFlights(party, all.stream().map(each -> each.sortie).toList(), setup.terms());
  }

  static List<WatchRoom> ofBothParties(List<Aircraft> all, Setup setup, SplittableRandom random) {
    return List.of(
        new WatchRoom("north", "south", all, setup, random.split()),
        new WatchRoom("south", "north", all, setup, random.split()));
  }

  /** Updates the rooms of both parties, and passes any shared positions between them. */
  static void updateBoth(List<WatchRoom> rooms, long nowS) {
    rooms.forEach(each -> each.update(nowS));
    for (int i = 0; i < 2; i++) {
      WatchRoom room = rooms.get(i);
      if (room.shared != null) {
        room.shared.update(rooms.get(1 - i).net.picture(), room.declarations.ownAreas());
      }
    }
  }

  /** Hears one report of each aircraft that the feed shows, and checks the pairs. */
  private void update(long nowS) {
    for (Aircraft each : seen) {
      if (each.path().isFlying(nowS)) {
        net.tracks().hear("feed", reportOf(each, nowS));
      }
    }
    net.update(
        nowS * 1_000_000,
        0,
        settingsAt(nowS),
        declarations.plansAt(nowS),
        FeedOutages.NONE,
        failure -> {
          throw failure;
        });
    declarations.markStrangers(net);
    // Every recording ends in flight, so the officer releases the aircraft that have gone.
    var _ =
        net.stripBoard()
            .release(each -> each.state() == Strip.State.NOT_SEEN, "officer", nowS * 1_000_000);
  }

  /** Returns the default settings, with those of our aircraft that have lately been flying. */
  private WatchSettings settingsAt(long nowS) {
    WatchSettings usual = WatchSettings.DEFAULT;
    return new WatchSettings(
        null,
        usual.jitterFt(),
        usual.lookAheadS(),
        usual.conformance(),
        Map.of(),
        ours.values().stream()
            .filter(
                each -> each.path().startS <= nowS && nowS < each.path().endS() + LISTED_AFTER_S)
            .map(each -> each.sortie.address())
            .sorted()
            .toList(),
        usual.soundsAll());
  }

  private TargetReport reportOf(Aircraft aircraft, long nowS) {
    Bias bias =
        biases.computeIfAbsent(
            aircraft.sortie.address(),
            _ ->
                new Bias(
                    random.nextGaussian(0, Premises.POSITION_BIAS_M),
                    random.nextGaussian(0, Premises.POSITION_BIAS_M),
                    random.nextGaussian(0, Premises.HEIGHT_BIAS_FT)));
    FlownPath path = aircraft.path();
    Position seen =
        path.positionAt(
            nowS,
            random.nextGaussian(bias.eastM, Premises.POSITION_NOISE_M),
            random.nextGaussian(bias.northM, Premises.POSITION_NOISE_M));
    int step = Premises.HEIGHT_STEP_FT;
    return new TargetReport.Builder(nowS * 1_000_000)
        .aircraft(aircraft.sortie.draw().address())
        .place(new Place(seen.latNanodegrees(), seen.lngNanodegrees()))
        .pressureFt(step * (int) Math.round((path.feetAt(nowS) + bias.feet) / step))
        .motion(path.speedMpsAt(nowS) * KNOTS_PER_MPS, path.trackDegreesAt(nowS))
        .climbFpm((int) (60 * (path.feetAt(nowS + 1) - path.feetAt(nowS))))
        .onGround(false)
        .build();
  }

  /**
   * Passes on what the cards show for our aircraft, unless the pair is moving apart or the phrase
   * would no longer hold when it reached the pilot.
   */
  void callPilots(long nowS) {
    TrafficPicture picture = net.picture();
    for (Danger alert : net.alerts().list()) {
      if (isRead(alert, nowS)) {
        for (AircraftAdvice advice :
            net.advisor().adviceFor(alert, picture.scene(), picture.nowUs())) {
          if (picture.scene().mayBeAdvised(advice.aircraft())) {
            passOn(alert, advice, picture.scene(), null, nowS);
          }
        }
      }
    }
    if (shared != null) {
      callPilotsForReports(shared, nowS);
    }
  }

  private void callPilotsForReports(SharedPositions positions, long nowS) {
    for (Danger alert : positions.check.alerts().list()) {
      AircraftAdvice advice =
          isRead(alert, nowS) ? positions.check.adviceFor(alert).orElse(null) : null;
      if (advice != null
          && !positions.contested().contains(advice.aircraft())
          && net.picture().scene().mayBeAdvised(advice.aircraft())) {
        Track reported =
            positions
                .check
                .tracks()
                .tracksAt(nowS * 1_000_000)
                .get(ReportedTracks.flightOf(ReportWatch.reportedIdOf(alert.situation())));
        passOn(alert, advice, positions.check.pairWatch().scene(), reported, nowS);
      }
    }
  }

  /** Returns whether the officer reads the card of an alert now, and notes that it has sounded. */
  private boolean isRead(Danger alert, long nowS) {
    if (!alert.isOpen()
        || alert.facts().isQuiet()
        || alert.trackIds().noneMatch(ours::containsKey)) {
      return false;
    }
    boolean isNew = soundedPairs.add(Set.copyOf(alert.trackIds().toList()));
    return alert.situation().closestApproachUs() != null
        && (isNew || nowS % READING_INTERVAL_S < Premises.REPORT_INTERVAL_S);
  }

  private void passOn(
      Danger alert, AircraftAdvice advice, Scene scene, @Nullable Track reported, long nowS) {
    Aircraft aircraft = ours.get(advice.aircraft());
    if (aircraft == null || Objects.equals(advice.action(), passedOn.get(advice.aircraft()))) {
      return;
    }
    Track track = net.picture().find(alert.trackIds()).get(advice.aircraft());
    PilotCall call = PilotCalls.of(advice, Surroundings.UNKNOWN, scene, track, reported);
    long arrivesS = nowS + premises.toPilotS();
    if (call != null
        && Objects.requireNonNullElse(call.holdsForSeconds(), Integer.MAX_VALUE)
            >= premises.toPilotS()) {
      passedOn.put(advice.aircraft(), Objects.requireNonNull(advice.action()));
      aircraft.call(call.manoeuvre().toString(), arrivesS);
    } else if (passedOn.remove(advice.aircraft()) != null) {
      aircraft.call(Aircraft.CANCEL, arrivesS);
    }
  }

  /** Returns whether an alert has sounded for two aircraft, of which one may be reported. */
  boolean hasSoundedFor(StudiedFlight one, StudiedFlight other) {
    return soundedPairs.contains(Set.of(one.address(), other.address()))
        || soundedPairs.contains(Set.of(one.address(), reportedIdOf(other)))
        || soundedPairs.contains(Set.of(reportedIdOf(one), other.address()));
  }

  private static String reportedIdOf(StudiedFlight flight) {
    return ReportedTracks.trackId(flight.party(), flight.ref().entity());
  }

  /**
   * Checks the declared airspace, and notes the sounds of all checks. A lost aircraft does not
   * count, because every recording ends in flight.
   */
  void noteSounds() {
    declarations.checkAreas(net);
    net.dangers().stream()
        .filter(each ->
            each.isOpen() && each.soundCount() > 0 && each.kind() != DangerKind.AIRCRAFT_LOSS)
        .forEach(each -> sounds.add(each.kind() + " " + each.number() + " " + each.soundCount()));
  }

  int soundCount() {
    return sounds.size();
  }
}
