package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.request.NoticeRequest;
import hotline.testkit.GateTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when the offer for a late flight appears, sounds and ends. */
@GateTest
class LateOfferScenesTest extends LateRouteScenes {
  @BeforeEach
  void offerInsteadOfFollowing() {
    scene.leaveStepsToOfficer();
  }

  /** The aircraft joins its route four minutes after the declared end of its flight. */
  @Test
  void flightThatBeginsAfterItsDeclaredEndIsOfferedItsShift() {
    scene.aircraft("HAWK1", 0, -20).flies(0, 300, 15_000);
    var _ = declare(-480, 40, false);
    scene.playUntil(260);
    assertThat(lateFlights()).extracting(LateFlight::seconds).containsExactly(720L);
  }

  @Test
  void flightThatIsTenMinutesEarlyIsOfferedItsShift() {
    cruising("HAWK1", 0);
    var _ = declare(600, 40, false);
    scene.playUntil(15);
    assertThat(lateFlights()).extracting(LateFlight::seconds).containsExactly(-600L);
  }

  /** The same aircraft is to fly the route again ten minutes after its activated flight. */
  @Test
  void lateShuttleIsNotEarlyForItsNextFlight() {
    cruising("HAWK1", 0);
    String present = declare(-360, 40, false);
    activate(present);
    var _ = declare(240, 40, false);
    scene.playUntil(15);
    assertThat(lateFlights()).extracting(LateFlight::seconds).containsExactly(360L);
  }

  /** The first flight has not been flown, so the aircraft may be late for it. */
  @Test
  void shuttleThatMayBeLateIsNotCalledEarly() {
    cruising("HAWK1", 0);
    var _ = declare(-360, 40, false);
    var _ = declare(240, 40, false);
    scene.playUntil(15);
    assertThat(lateFlights()).noneMatch(each -> each.seconds() < 0);
  }

  @Test
  void silentOfferSoundsWhenTheOtherPartyDeclaresInItsWay() {
    cruising("HAWK1", 0);
    var _ = declare(-300, 40, false);
    scene.playUntil(15);
    scene.mustNotHaveSounded(0, 15, "LATE_FLIGHT");
    southDeclares(AHEAD);
    scene.playUntil(30);
    scene.mustHaveSounded(16, 30, "LATE_FLIGHT");
  }

  @Test
  void acknowledgedOfferSoundsForAnotherAndEarlierConflict() {
    cruising("HAWK1", 0);
    var _ = declare(-420, 40, false);
    southDeclares(AHEAD);
    scene.playUntil(15);
    scene.mustHaveSounded(0, 15, "LATE_FLIGHT");
    southDeclares(AHEAD.around(0, 18).from(180).until(300));
    scene.playUntil(30);
    assertThat(lateFlights().getFirst().conflicts()).hasSize(2);
    scene.mustHaveSounded(16, 30, "LATE_FLIGHT|CONFLICT");
  }

  @Test
  void conflictAtTheRealTimeStaysListedWhenTheTrackIsLost() {
    cruising("HAWK1", 0).at(20).vanishes();
    String flight = declare(-300, 40, false);
    activate(flight);
    southDeclares(AHEAD);
    scene.playUntil(15);
    scene.mustHaveSounded(0, 15, "LATE_FLIGHT");
    scene.playUntil(240);
    scene.assertListed("LATE_FLIGHT|CONFLICT").isNotEmpty();
  }

  /** The aircraft flies 3 NM beside its path, and will pass through South's block. */
  @Test
  void lateAircraftBesideItsPathIsWarnedOfTheConflict() {
    cruising("HAWK1", 3);
    activate(declare(-300, 40, false));
    southDeclares(AHEAD.around(2, 35));
    scene.playUntil(30);
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_OFF_PLAN.*HAWK1");
  }

  /** The aircraft is 20 NM past South's block, and is flying away from it. */
  @Test
  void conflictThatLiesBehindTheAircraftDoesNotSound() {
    scene.aircraft("HAWK1", 0, 25).flies(0, 300, 15_000);
    String flight = declare(-720, 80, false);
    southDeclares(AHEAD.around(0, 3).from(-300).until(600));
    scene.playUntil(15);
    assertThat(own(flight).conflicts()).isZero();
    assertThat(lateFlights()).hasSize(1);
    scene.mustNotHaveSounded(0, 15, "LATE_FLIGHT");
  }

  @Test
  void blockFarAboveTheShiftedFlightDoesNotSound() {
    cruising("HAWK1", 0);
    var _ = declare(-300, 40, false);
    southDeclares(AHEAD.between(24_000, 26_000));
    scene.playUntil(15);
    assertThat(lateFlights()).hasSize(1);
    scene.mustNotHaveSounded(0, 15, "LATE_FLIGHT");
  }

  /** The aircraft flies 5,000 ft above its declared level, towards South's block at that height. */
  @Test
  void aircraftAtAnotherLevelIsNotCalledClearInSilence() {
    scene.aircraft("HAWK1", 0, 0).flies(0, 300, 20_000);
    activate(declare(-300, 40, false));
    southDeclares(AHEAD.between(19_300, 20_700));
    scene.playUntil(45);
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_OFF_PLAN.*HAWK1");
  }

  /** The aircraft flies 3 NM beside its path, and the officer has not activated its flight. */
  @Test
  void lateAircraftBesideAFlightThatIsNotActivatedIsListed() {
    cruising("HAWK1", 3);
    var _ = declare(-300, 40, false);
    southDeclares(AHEAD.around(2, 35));
    scene.playUntil(30);
    scene.assertListed("HAWK1").isNotEmpty();
  }

  @Test
  void offerThatIsAcceptedTwiceShiftsTheFlightOnce() {
    cruising("HAWK1", 0);
    var _ = declare(-240, 40, false);
    scene.playUntil(15);
    LateFlight offer = lateFlights().getFirst();
    var request = new NoticeRequest.Retime(offer.entity(), offer.seconds(), offer.version());
    scene.north.submits(request);
    assertThat(scene.north.api().submit(request).done()).isFalse();
  }
}
