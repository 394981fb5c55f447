package hotline.safetynet;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.line.base.EntityId;
import hotline.positions.OwnPicture;
import hotline.positions.ReportWatch;
import hotline.positions.ReportedTracks;
import hotline.safetynet.area.AreaWarnings;
import hotline.safetynet.area.FlightsInSight;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.ForeignAircraft;
import hotline.safetynet.danger.PairFindings;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.report.Place;
import hotline.traffic.track.LostContact;
import hotline.traffic.track.Track;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.Situation;
import hotline.traffic.watch.Surroundings;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReportCheckTest {
  private static final long START_US = 1_800_000_000_000_000L;
  private static final Minima MINIMA = new Minima(9_260_000, 900);
  private static final String REPORTED =
      ReportedTracks.trackId("south", new EntityId(new byte[16]));

  private final ReportCheck check = new SafetyNet(() -> {}).reportsOf("south");
  private final LiveWatch ownWatch = new LiveWatch(MINIMA, 120);

  /** Returns an aircraft at 400 kt that starts at the given longitude, and flies east or west. */
  private static Track flying(String id, double lng, int trackDegrees, int second) {
    Position at = Position.ofDegrees(47, lng).toward(trackDegrees * 1_000L, 205_778L * second);
    long nowUs = START_US + second * 1_000_000L;
    return new Track(
        id,
        null,
        null,
        "feed",
        Track.State.LIVE,
        nowUs,
        new Place(at.latNanodegrees(), at.lngNanodegrees()),
        nowUs,
        31_000,
        null,
        null,
        400_000,
        trackDegrees * 1_000,
        0,
        false,
        0,
        0);
  }

  private List<Danger> run(int from, int until, IntFunction<List<Track>> feed) {
    List<Danger> alerts = List.of();
    for (int second = from; second < until; second++) {
      long nowUs = START_US + second * 1_000_000L;
      ownWatch.update(nowUs, feed.apply(second), _ -> false);
      OwnPicture own =
          new OwnPicture(nowUs, feed.apply(second), Set.of("4b0001"), ownWatch.situations(), 3_000);
      alerts = update(List.of(flying(REPORTED, 8.5, 270, second)), own);
    }
    return alerts;
  }

  @Test
  void onlyTheOwnAircraftIsAdvised() {
    List<Danger> alerts =
        run(
            0,
            10,
            second -> List.of(flying("4b0001", 8, 90, second), flying("4b0002", 7.95, 90, second)));
    assertThat(alerts)
        .extracting(each -> ReportWatch.seenIdOf(each.situation()) + " " + isAdvised(each))
        .containsExactlyInAnyOrder("4b0001 true", "4b0002 false");
  }

  @Test
  void reportRepeatsNoAlertOfTheFeedUntilTheTransponderIsSwitchedOff() {
    assertThat(
            run(
                0,
                10,
                second ->
                    List.of(flying("4b0001", 8, 90, second), flying("4b0002", 8.505, 270, second))))
        .isEmpty();
    assertThat(ownWatch.situations()).hasSize(1);
    assertThat(run(10, 12, second -> List.of(flying("4b0001", 8, 90, second))))
        .extracting(each -> ReportWatch.seenIdOf(each.situation()))
        .containsExactly("4b0001");
  }

  @Test
  void everyAlertOfAnOwnAircraftIsAdvised() {
    List<Danger> alerts = List.of();
    for (int second = 0; second < 10; second++) {
      int now = second;
      List<Track> seen =
          IntStream.range(0, 7).mapToObj(i -> flying("4b000" + i, 8 + i * 0.01, 90, now)).toList();
      Set<String> ids = seen.stream().map(Track::id).collect(Collectors.toSet());
      var own = new OwnPicture(START_US + second * 1_000_000L, seen, ids, List.of(), 3_000);
      alerts = update(List.of(flying(REPORTED, 8.5, 270, second)), own);
    }
    assertThat(alerts).hasSize(7).allMatch(each -> isAdvised(each));
  }

  @Test
  void reportsThatCeaseDuringAnAlertAreALostContactThatMustBeAcknowledgedAnew() {
    int revision =
        run(0, 10, second -> List.of(flying("4b0001", 8, 90, second))).getFirst().revision();
    var own =
        new OwnPicture(
            START_US + 10_000_000,
            List.of(flying("4b0001", 8, 90, 10)),
            Set.of(),
            List.of(),
            3_000);
    Danger alert = update(List.of(), own).getFirst();
    assertThat(alert.situation().lostContact())
        .isNotNull()
        .returns(List.of(REPORTED), LostContact::tracks);
    assertThat(alert.revision()).isGreaterThan(revision);
  }

  @Test
  void reportIsNeverTakenForAnOwnAircraft() {
    assertThat(run(0, 10, second -> List.of(flying("4b0001", 8.505, 270, second))))
        .extracting(each -> each.situation().state())
        .containsExactly(Situation.State.CURRENT);
  }

  @Test
  void tracksThatDriftApartRaiseAnAlert() {
    assertThat(run(0, 10, second -> List.of(flying("4b0002", 8.5, 280, second)))).isEmpty();
    assertThat(run(10, 120, second -> List.of(flying("4b0002", 8.5, 280, second)))).hasSize(1);
  }

  private List<Danger> update(List<Track> reported, OwnPicture own) {
    check.update(
        reported,
        new ReportCheck.Known(
            own,
            TrafficPicture.EMPTY,
            new AreaWarnings.Airspace(List.of(), FlightsInSight.NONE, 3_000, false),
            0),
        new PairFindings.Context(false, new ForeignAircraft(), Set.of(), _ -> false, _ -> false));
    check.advise(own.ownTrackIds()::contains, Surroundings.UNKNOWN, own.nowUs());
    return check.alerts().list();
  }

  private boolean isAdvised(Danger alert) {
    return !check.adviceFor(alert).isEmpty();
  }
}
