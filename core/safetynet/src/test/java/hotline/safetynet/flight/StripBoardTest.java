package hotline.safetynet.flight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.line.body.NoticeState;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how the strips find our aircraft, follow them, and close. */
class StripBoardTest extends StripFixture {
  @ParameterizedTest
  @CsvSource({
    "ONE,00000b,4701,radar/7,radar/7,HAND",
    "ONE,00000b,4701,,00000b,ADDRESS",
    "ONE,,4701,,00000a,CALLSIGN",
    ",,4701,,00000c,SQUAWK"
  })
  void strongestIdentifierFindsTheLeader(
      @Nullable String callsign,
      @Nullable String address,
      String squawk,
      @Nullable String track,
      String expected,
      IdentifierKind by) {
    OwnNotice flight = launch(new AircraftIdentifiers(callsign, address, squawk, track));
    after(
        1,
        named("00000a", "ONE"),
        named("00000b", "TWO"),
        squawking("00000c", "4701"),
        new Plot("radar/7", null, null));
    assertThat(trackOf(flight)).isEqualTo(expected);
    assertThat(leaderOf(flight).by()).isEqualTo(by);
  }

  @Test
  void callsignDoesNotMatchAnotherAddressThanTheOneEntered() {
    launch(new AircraftIdentifiers("ONE", "00000b", null, null));
    after(1, named("00000a", "ONE"));
    assertThat(summary()).containsExactly("EXPECTED");
    assertThat(strips.trackIds()).isEmpty();
  }

  @Test
  void twoAircraftWithOneCallsignAreBothWatchedAndNeitherLeads() {
    OwnNotice flight = launch(callsign("ONE"));
    after(1, named("00000a", "ONE"), named("00000b", "ONE").at(20));
    assertThat(trackOf(flight)).isNull();
    assertThat(leaderOf(flight).several()).isEqualTo(2);
    after(61, named("00000b", "ONE").at(21));
    assertThat(summary()).containsExactly("NOT_SEEN 00000a", "AIRBORNE 00000b");
    assertThat(trackOf(flight)).isEqualTo("00000b");
  }

  @Test
  void aircraftOfSeveralFlightsHasOneStripAndLeadsTheCurrentOne() {
    OwnNotice next = declare(1, NoticeState.ACCEPTED, 59, callsign("ONE"));
    OwnNotice current = declare(2, NoticeState.ACTIVATED, -30, callsign("ONE"));
    OwnNotice overdue = declare(3, NoticeState.ACTIVATED, -300, callsign("ONE"));
    standing.add("00000a");
    after(1, named("00000a", "ONE"));
    assertThat(summary()).containsExactly("AIRBORNE 00000a");
    assertThat(Stream.of(next, current, overdue).map(this::trackOf))
        .containsExactly(null, "00000a", null);
  }

  @Test
  void distantFlightMakesAnAircraftOursByItsCallsignButNotByItsSquawk() {
    declare(1, NoticeState.ACCEPTED, 300, callsign("ONE"));
    declare(2, NoticeState.ACCEPTED, 300, squawk("4701"));
    after(1, named("00000a", "ONE"), squawking("00000b", "4701"));
    assertThat(strips.trackIds()).containsExactly("00000a");
  }

  @Test
  void expectedStripClosesWithItsFlightButAnAirborneOneOnlyWithARelease() {
    launch(callsign("ONE"), "TWO");
    after(1, named("00000a", "ONE"));
    assertThat(summary()).containsExactly("AIRBORNE 00000a", "EXPECTED");
    flights.clear();
    after(1, named("00000a", "ONE"));
    assertThat(summary()).containsExactly("AIRBORNE 00000a");
    after(7 * 86_400);
    assertThat(summary()).containsExactly("NOT_SEEN 00000a");
    releaseAll();
    after(1, named("00000a", "ONE"));
    assertThat(summary()).isEmpty();
    assertThat(strips.trackIds()).isEmpty();
    assertThat(board.unsavedReleases())
        .extracting(StripBoard.Release::officer)
        .containsExactly("Officer");
  }

  @Test
  void releasedAircraftOfALiveFlightStaysOursAndLeavesInSilence() {
    launch(callsign("ONE"));
    after(1, named("00000a", "ONE"));
    releaseAll();
    after(1, named("00000a", "ONE"));
    assertThat(strips.trackIds()).containsExactly("00000a");
    after(61);
    assertThat(summary()).containsExactly("EXPECTED");
  }

  @Test
  void newFlightRenewsTheWatchOverAReleasedAircraft() {
    standing.add("ONE");
    after(1, named("00000a", "ONE"));
    releaseAll();
    launch(callsign("ONE"));
    after(1, named("00000a", "ONE"));
    after(61);
    assertThat(summary()).containsExactly("NOT_SEEN 00000a");
  }

  @Test
  void squawkThatAnotherFeedReportedFindsTheSuccessor() {
    OwnNotice flight = launch(callsign("ONE"));
    after(1, new Plot("00000a", "ONE", "4701"));
    after(90);
    after(1, squawking("radar/7", "4701").at(8));
    assertThat(summary()).containsExactly("AIRBORNE radar/7");
    assertThat(trackOf(flight)).isEqualTo("radar/7");
  }

  @ParameterizedTest
  @CsvSource({"radar/8,100", "00000b,5", "00000a,100"})
  void unreachableOrOtherwiseAddressedTrackIsCheckedButKeepsTheLoss(String id, double northNm) {
    OwnNotice flight = launch(callsign("ONE"));
    after(1, named("00000a", "ONE"));
    after(61);
    after(1, named(id, "ONE").at(northNm));
    after(1, named(id, "ONE").at(northNm));
    assertThat(summary()).containsExactly("NOT_SEEN 00000a", "AIRBORNE " + id);
    assertThat(strips.trackIds()).contains(id);
    assertThat(trackOf(flight)).isNull();
    assertThat(board.release(Strip::isMissing, "Officer", nowUs)).hasSize(1);
    after(1, named(id, "ONE").at(northNm));
    after(1, named(id, "ONE").at(northNm));
    assertThat(trackOf(flight)).isEqualTo(id);
  }

  @Test
  void strangerWithOurSquawkAndAnotherAddressIsNeverOurs() {
    launch(squawk("4701"));
    after(1, squawking("00000a", "4701"));
    after(1, squawking("00000a", "4701"), squawking("00000b", "4701").at(1));
    after(61, squawking("00000b", "4701").at(2));
    assertThat(summary()).containsExactly("NOT_SEEN 00000a");
    assertThat(strips.trackIds()).containsExactly("00000a");
  }

  @Test
  void leaderNeverStandsInForAVanishedWingmanWithHisSquawk() {
    launch(callsign("ONE"), "TWO");
    after(1, new Plot("radar/1", "ONE", "4701"), new Plot("radar/2", "TWO", "4701").at(0.3));
    after(16, new Plot("radar/1", "ONE", "4701").at(1));
    after(50, new Plot("radar/1", "ONE", "4701").at(5));
    assertThat(summary()).containsExactly("AIRBORNE radar/1", "NOT_SEEN radar/2");
  }

  @Test
  void numberOfALostTrackIdentifiesNoAircraftUntilAnOfficerChoosesItAgain() {
    launch(callsign("ONE"), "radar/7");
    after(1, new Plot("radar/7", null, null));
    after(61);
    releaseAll();
    after(1);
    after(1, new Plot("radar/7", null, null));
    assertThat(strips.trackIds()).isEmpty();
    board.onIdentified("radar/7");
    after(1, new Plot("radar/7", null, null));
    assertThat(strips.trackIds()).containsExactly("radar/7");
  }

  @Test
  void laterFlightDoesNotWaitForALostSortieWithItsCallsign() {
    launch(callsign("ONE"));
    OwnNotice later = declare(2, NoticeState.ACCEPTED, 50, callsign("ONE"));
    after(1, named("00000a", "ONE"));
    after(61);
    assertThat(summary()).containsExactly("NOT_SEEN 00000a", "EXPECTED");
    after(3_000, named("00000b", "ONE"));
    assertThat(trackOf(later)).isEqualTo("00000b");
  }

  @Test
  void landedAircraftThatFliesAgainIsOursForAShift() {
    launch(callsign("ONE"));
    after(1, named("00000a", "ONE"));
    after(30, named("00000a", "ONE").parked());
    flights.clear();
    after(3_600);
    assertThat(summary()).containsExactly("LANDED 00000a");
    after(1, named("00000a", "OTHER").flying(0, 500, 0));
    assertThat(summary())
        .as("a radar shows it parked, without the flag")
        .containsExactly("LANDED 00000a");
    after(1, named("00000a", "OTHER").flying(140, 700, 2_000));
    assertThat(summary()).containsExactly("AIRBORNE 00000a");
    after(30, named("00000a", "OTHER").parked());
    after((int) (StripBoard.LANDED_RETENTION_US / SECOND_US) + 1);
    assertThat(summary()).isEmpty();
  }

  @Test
  void restartKeepsTheAircraftAndGivesItTimeToBeSeen() {
    launch(callsign("ONE"), "TWO");
    after(1, named("00000a", "ONE"), named("00000b", "TWO"));
    StripBoard.Stored stored = board.stored();
    flights.clear();
    nowUs += 10 * MINUTE_US;
    board = new StripBoard();
    board.restore(stored, nowUs);
    after(59, named("00000a", "ONE").at(50));
    assertThat(summary()).containsExactly("AIRBORNE 00000a", "AIRBORNE 00000b");
    after(2, named("00000a", "ONE").at(50));
    assertThat(summary()).containsExactly("AIRBORNE 00000a", "NOT_SEEN 00000b");
  }

  @ParameterizedTest
  @CsvSource({
    "3,140,2500,-700,false,PRESUMED_LANDED",
    "6,140,2500,-700,false,NOT_SEEN",
    "-3,140,2500,-700,false,NOT_SEEN",
    "3,260,2500,-700,false,NOT_SEEN",
    "3,140,3100,-700,false,NOT_SEEN",
    "3,140,2500,-4000,false,NOT_SEEN",
    "3,140,2500,900,false,NOT_SEEN",
    "3,140,2500,-700,true,NOT_SEEN"
  })
  void onlyANormalApproachThatEndsLowAtAnAirfieldIsPresumedLanded(
      double northNm, int knots, int feet, int climbFpm, boolean inAlarm, String expected) {
    airfields =
        (at, rangeNm) ->
            at.distanceMm(BASE) <= rangeNm * 1_852e3 ? OptionalInt.of(1_000) : OptionalInt.empty();
    isEndangered = inAlarm;
    launch(callsign("ONE"));
    after(1, named("00000a", "ONE").at(northNm).flying(knots, feet + 200, -700));
    after(8, named("00000a", "ONE").at(northNm).flying(knots, feet, climbFpm));
    after(61);
    assertThat(summary()).containsExactly(expected + " 00000a");
  }

  @ParameterizedTest
  @CsvSource({"4,600,END_OF_ROUTE", "6,600,NOT_SEEN", "4,470,NOT_SEEN", "4,730,NOT_SEEN"})
  void lossIsExpectedOnlyWhereAndWhenTheRouteEnds(double northNm, int second, String expected) {
    var end = new PositionFix(BASE, NOW_US + 600 * SECOND_US, null, null, null);
    flights.add(
        new OwnNotice(
            notice(1, NoticeState.ACTIVATED, NOW_US),
            callsign("ONE"),
            List.of(),
            List.of(),
            List.of(),
            end,
            null,
            null));
    after(second, named("00000a", "ONE").at(northNm));
    flights.clear();
    after(61);
    assertThat(summary()).containsExactly(expected + " 00000a");
  }

  @Test
  void expectedLossesAndStripsWithoutARoleAreBounded() {
    airfields = (_, _) -> OptionalInt.of(0);
    int count = StripBoard.WITHOUT_ROLE_MAX + 5;
    IntStream.range(0, count).forEach(i -> standing.add("AC" + i));
    for (int feet : new int[] {1_200, 1_000}) {
      after(
          5,
          IntStream.range(0, count)
              .mapToObj(i -> named("%06x".formatted(i + 1), "AC" + i).flying(140, feet, -700))
              .toArray(Plot[]::new));
    }
    after(61);
    assertThat(summary())
        .hasSize(count)
        .filteredOn(each -> each.startsWith("PRESUMED"))
        .hasSize(StripBoard.EXPECTED_LOSSES_MAX);
    standing.clear();
    after(1);
    assertThat(summary()).hasSize(StripBoard.WITHOUT_ROLE_MAX);
    assertThat(board.unsavedReleases()).hasSize(5).allMatch(each -> each.officer() == null);
  }

  /**
   * The oracle knows only the truth: an aircraft that has been ours in flight is ours whenever it
   * is seen, and is not seen while it has vanished in flight, whatever happens to the flights.
   */
  @GateTest
  @ParameterizedTest
  @MethodSource("seeds")
  void noChangeOfTheFlightsEndsTheWatchOverAFlyingAircraft(long seed) {
    Chance chance = Chance.of(seed);
    List<String> names = List.of("ONE", "TWO", "THREE");
    List<Plot> fleet =
        IntStream.range(0, 6)
            .mapToObj(i -> new Plot("00000" + (i + 1), chance.pick(names), "470" + i % 4).at(i))
            .toList();
    Set<Plot> hidden = new HashSet<>();
    Set<Plot> watched = new HashSet<>();
    for (int step = 0; step < 200; step++) {
      Plot plot = chance.pick(fleet);
      switch ((int) chance.between(0, 5)) {
        case 0 ->
            declare(
                step,
                chance.pick(List.of(NoticeState.ACCEPTED, NoticeState.ACTIVATED)),
                chance.between(-30, 300),
                new AircraftIdentifiers(
                    chance.oneIn(3) ? null : chance.pick(names),
                    chance.oneIn(4) ? plot.id : null,
                    chance.oneIn(3) ? plot.squawk : null,
                    null),
                chance.oneIn(2) ? new String[0] : new String[] {chance.pick(names)});
        case 1 -> flights.removeIf(_ -> chance.oneIn(2));
        case 2 -> plot.parked();
        case 3 -> plot.flying(300, 15_000, 0);
        case 4 -> hidden.add(plot);
        default -> hidden.remove(plot);
      }
      if (chance.oneIn(20)) {
        StripBoard.Stored stored = board.stored();
        board = new StripBoard();
        board.restore(stored, nowUs);
      }
      after(61, fleet.stream().filter(each -> !hidden.contains(each)).toArray(Plot[]::new));
      for (Plot each : fleet) {
        if (!hidden.contains(each) && each.onGround) {
          watched.remove(each);
        } else if (!hidden.contains(each) && strips.trackIds().contains(each.id)) {
          watched.add(each);
        }
        if (watched.contains(each)) {
          assertThat(summary())
              .as("step %d", step)
              .containsOnlyOnce((hidden.contains(each) ? "NOT_SEEN " : "AIRBORNE ") + each.id);
        }
      }
      assertThat(flights.stream().map(this::trackOf).filter(Objects::nonNull))
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void invalidOrSharedIdentifiersAndFreeTextCallSignsAreRejected() {
    for (String squawk : List.of("7000", "7700", "2000", "0000", "9999", "47011")) {
      assertThatThrownBy(() -> AircraftIdentifiers.parse(null, null, squawk, null))
          .hasMessageContaining("squawk");
    }
    assertThatThrownBy(() -> AircraftIdentifiers.parse(null, "4b18", null, null))
        .hasMessageContaining("hex");
    assertThatThrownBy(() -> AircraftIdentifiers.parse("A", null, null, null))
        .hasMessageContaining("sign");
    assertThatThrownBy(() -> AircraftIdentifiers.parse(null, null, null, "a\u202eb"))
        .hasMessageContaining("track");
    assertThat(AircraftIdentifiers.parse(" swr 12ab", " 4B 18 05", "", " ").callsign())
        .isEqualTo("SWR12AB");
    assertThat(AircraftIdentifiers.callsignFromLabel("swr 12 ab")).contains("SWR12AB");
    assertThat(AircraftIdentifiers.callsignFromLabel("the survey of the lake")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"5100,EXPECTED", "6000,NOT_SEEN 00000a"})
  void stationaryAircraftWithoutAGroundFlagIsParkedOnlyAtTheHeightOfAnAirfield(
      int feet, String expected) {
    airfields = (_, _) -> OptionalInt.of(5_000);
    launch(callsign("ONE"));
    after(1, named("00000a", "ONE").flying(0, feet, 0));
    after(1, named("00000a", "ONE").flying(0, feet, 0));
    after(61);
    assertThat(summary()).containsExactly(expected);
  }

  @Test
  void repeatedLandingSpeedWithoutTheGroundFlagIsNoTakeOff() {
    launch(callsign("ONE"));
    after(1, named("00000a", "ONE").flying(130, 500, -600));
    after(30, named("00000a", "ONE").parked());
    after(1, named("00000a", "ONE").flying(130, 500, 0));
    after(61);
    assertThat(summary()).containsExactly("LANDED 00000a");
  }
}
