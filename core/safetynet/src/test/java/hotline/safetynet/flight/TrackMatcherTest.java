package hotline.safetynet.flight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.record.merkle.Hash;
import hotline.record.statement.Mode;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.traffic.track.Track;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests how surveillance tracks are matched to the party's notices, and which tracks are regarded
 * as the party's own aircraft.
 */
class TrackMatcherTest {
  private static final long MINUTE_US = 60_000_000L;
  private static final long NOW_US = 1_900_000_000_000_000L;

  private static final Cells NOTICE_CELLS =
      Cells.covering(new Circle(new Position(47_000_000_000L, 8_000_000_000L), 1_000_000), 10, 8);

  static LongStream seeds() {
    return Chance.seeds();
  }

  private static EntityId entityId(int noticeNumber) {
    byte[] bytes = new byte[EntityId.LENGTH_BYTES];
    bytes[15] = (byte) noticeNumber;
    return new EntityId(bytes);
  }

  /**
   * Returns a notice of the node's own party that lasts one hour and starts {@code startsInMinutes}
   * minutes from now. A negative value gives a start in the past.
   */
  static OwnNotice ownNoticeStartingIn(
      int noticeNumber,
      NoticeState state,
      long startsInMinutes,
      AircraftIdentifiers aircraftIdentifiers) {
    long startUs = NOW_US + startsInMinutes * MINUTE_US;
    return new OwnNotice(
        notice(noticeNumber, state, startUs), aircraftIdentifiers, List.of(), List.of());
  }

  static Notice notice(int noticeNumber, NoticeState state, long startUs) {
    return new Notice(
        entityId(noticeNumber),
        "north",
        1,
        state,
        Mode.LIVE,
        "transit",
        List.of(
            new Extent(
                NOTICE_CELLS,
                new HeightBand(Datum.STANDARD_PRESSURE, 0, 1_000),
                new TimeInterval(startUs, startUs + 60 * MINUTE_US))),
        Hash.of(new byte[32]),
        4,
        null,
        List.of(),
        startUs,
        7,
        7,
        List.of());
  }

  static Track track(
      String id, @Nullable String callsign, @Nullable String squawk, Track.State state) {
    return new Track(
        id, callsign, squawk, "feed", state, NOW_US, null, 0, null, null, null, null, null, null,
        false, 0, 0);
  }

  private static Track liveTrack(String id, @Nullable String callsign) {
    return track(id, callsign, null, Track.State.LIVE);
  }

  private static AircraftIdentifiers identifiersWithCallsign(String callsign) {
    return new AircraftIdentifiers(callsign, null, null, null);
  }

  private static @Nullable String matchedTrackId(TrackMatcher matcher, int noticeNumber) {
    Track track = matcher.matchFor(entityId(noticeNumber)).track();
    return track == null ? null : track.id();
  }

  @Test
  void matchPriorityIsManualThenAddressThenCallSignThenSquawk() {
    List<Track> tracks =
        List.of(
            liveTrack("00000a", "ONE"),
            liveTrack("00000b", "TWO"),
            track("00000c", null, "4701", Track.State.LIVE),
            liveTrack("radar/7", null));
    AircraftIdentifiers all = new AircraftIdentifiers("ONE", "00000b", "4701", "radar/7");
    List<AircraftIdentifiers> identifications =
        List.of(
            all,
            new AircraftIdentifiers("ONE", "00000b", "4701", null),
            new AircraftIdentifiers("ONE", null, "4701", null),
            new AircraftIdentifiers(null, null, "4701", null));
    List<String> expected = List.of("radar/7", "00000b", "00000a", "00000c");
    List<IdentifierKind> expectedMatchedBy =
        List.of(
            IdentifierKind.HAND,
            IdentifierKind.ADDRESS,
            IdentifierKind.CALLSIGN,
            IdentifierKind.SQUAWK);
    for (int i = 0; i < identifications.size(); i++) {
      TrackMatcher matcher =
          new TrackMatcher(
              List.of(ownNoticeStartingIn(1, NoticeState.ACTIVATED, 0, identifications.get(i))),
              tracks,
              NOW_US);
      assertThat(matchedTrackId(matcher, 1)).isEqualTo(expected.get(i));
      assertThat(matcher.matchFor(entityId(1)).by()).isEqualTo(expectedMatchedBy.get(i));
    }
  }

  /**
   * Checks that a track is not matched to a notice if it has the declared call sign but a different
   * transponder address, because it is then a different aircraft.
   */
  @Test
  void callSignDoesNotMatchWhenAddressDiffers() {
    TrackMatcher matcher =
        new TrackMatcher(
            List.of(
                ownNoticeStartingIn(
                    1,
                    NoticeState.ACTIVATED,
                    0,
                    new AircraftIdentifiers("ONE", "00000b", null, null))),
            List.of(liveTrack("00000a", "ONE")),
            NOW_US);
    assertThat(matchedTrackId(matcher, 1)).isNull();
  }

  @Test
  void twoLiveCandidatesAreAmbiguousButLiveTrackIsPreferredToLostOne() {
    OwnNotice ownNotice =
        ownNoticeStartingIn(1, NoticeState.ACTIVATED, 0, identifiersWithCallsign("ONE"));
    TrackMatcher ambiguous =
        new TrackMatcher(
            List.of(ownNotice),
            List.of(liveTrack("00000a", "ONE"), liveTrack("00000b", "ONE")),
            NOW_US);
    assertThat(matchedTrackId(ambiguous, 1)).isNull();
    assertThat(ambiguous.matchFor(entityId(1)).ambiguousCandidateCount()).isEqualTo(2);
    TrackMatcher lost =
        new TrackMatcher(
            List.of(ownNotice),
            List.of(track("feed/1", "ONE", null, Track.State.LOST), liveTrack("feed/2", "ONE")),
            NOW_US);
    assertThat(matchedTrackId(lost, 1)).isEqualTo("feed/2");
  }

  @Test
  void matchesTrackToTheNoticeThatIsCurrent() {
    TrackMatcher matcher =
        new TrackMatcher(
            List.of(
                ownNoticeStartingIn(1, NoticeState.ACCEPTED, 59, identifiersWithCallsign("ONE")),
                ownNoticeStartingIn(2, NoticeState.ACTIVATED, -30, identifiersWithCallsign("ONE")),
                ownNoticeStartingIn(
                    3, NoticeState.ACTIVATED, -300, identifiersWithCallsign("ONE"))),
            List.of(liveTrack("00000a", "ONE")),
            NOW_US);
    assertThat(matchedTrackId(matcher, 1)).isNull();
    assertThat(matchedTrackId(matcher, 2)).isEqualTo("00000a");
    assertThat(matchedTrackId(matcher, 3)).isNull();
  }

  @Test
  void futureNoticeMarksTrackAsOwnAircraftByCallSignButNotBySquawk() {
    TrackMatcher matcher =
        new TrackMatcher(
            List.of(
                ownNoticeStartingIn(1, NoticeState.ACCEPTED, 300, identifiersWithCallsign("ONE")),
                ownNoticeStartingIn(
                    2,
                    NoticeState.ACCEPTED,
                    300,
                    new AircraftIdentifiers(null, null, "4701", null))),
            List.of(liveTrack("00000a", "ONE"), track("00000b", null, "4701", Track.State.LIVE)),
            NOW_US);
    assertThat(matchedTrackId(matcher, 1)).isNull();
    assertThat(matchedTrackId(matcher, 2)).isNull();
    assertThat(matcher.ownTrackIds()).containsExactly("00000a");
  }

  @GateTest
  @ParameterizedTest
  @MethodSource("seeds")
  void trackMatchesAtMostOneNoticeAndIsThenRegardedAsOwnAircraft(long seed) {
    Chance chance = Chance.of(seed);
    List<Track> tracks = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      tracks.add(
          track(
              chance.oneIn(3) ? "feed/" + i : "00000" + Integer.toHexString(i),
              chance.oneIn(2) ? null : chance.pick(List.of("ONE", "TWO", "THREE")),
              chance.oneIn(2) ? null : chance.pick(List.of("4701", "4702")),
              chance.pick(List.of(Track.State.values()))));
    }
    List<OwnNotice> notices = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      notices.add(
          ownNoticeStartingIn(
              i,
              chance.pick(List.of(NoticeState.ACCEPTED, NoticeState.ACTIVATED)),
              chance.between(-90, 90),
              new AircraftIdentifiers(
                  chance.oneIn(2) ? null : chance.pick(List.of("ONE", "TWO", "THREE")),
                  chance.oneIn(3) ? "00000" + chance.between(0, 9) : null,
                  chance.oneIn(3) ? chance.pick(List.of("4701", "4702")) : null,
                  chance.oneIn(4) ? chance.pick(tracks).id() : null)));
    }
    TrackMatcher matcher = new TrackMatcher(notices, tracks, NOW_US);
    Set<String> matchedIds = new TreeSet<>();
    for (OwnNotice each : notices) {
      Track track = matcher.matchFor(each.notice().entity()).track();
      if (track != null) {
        assertThat(matchedIds.add(track.id())).isTrue();
        assertThat(matcher.ownTrackIds()).contains(track.id());
        assertThat(each.isFlyingOrImminent(NOW_US)).isTrue();
      }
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
}
