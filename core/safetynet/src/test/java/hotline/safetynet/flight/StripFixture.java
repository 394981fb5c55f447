package hotline.safetynet.flight;

import static org.assertj.core.api.Assertions.assertThat;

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
import hotline.traffic.report.Place;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.Track;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A board of strips with the flights and tracks that a test gives it. */
abstract class StripFixture {
  static final long SECOND_US = 1_000_000L;
  static final long MINUTE_US = 60 * SECOND_US;
  static final long NOW_US = 1_900_000_000_000_000L;
  static final Position BASE = new Position(47_000_000_000L, 8_000_000_000L);
  static final Cells NOTICE_CELLS = Cells.covering(new Circle(BASE, 1_000_000), 10, 8);

  StripBoard board = new StripBoard();
  final List<OwnNotice> flights = new ArrayList<>();
  final List<String> standing = new ArrayList<>();
  Airfields airfields = Airfields.NONE;
  boolean isEndangered;
  long nowUs = NOW_US;
  Strips strips = Strips.NONE;

  static LongStream seeds() {
    return Chance.seeds();
  }

  static EntityId entityId(int noticeNumber) {
    return new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putInt(noticeNumber).array());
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

  /** An aircraft as one feed shows it, flying south at a distance north of the base. */
  final class Plot {
    final String id;
    @Nullable String callsign;
    @Nullable String squawk;
    double northNm;
    int feet = 15_000;
    int knots = 300;
    int climbFpm;
    boolean onGround;

    Plot(String id, @Nullable String callsign, @Nullable String squawk) {
      this.id = id;
      this.callsign = callsign;
      this.squawk = squawk;
    }

    Plot at(double nm) {
      northNm = nm;
      return this;
    }

    Plot parked() {
      onGround = true;
      knots = 0;
      return this;
    }

    Plot flying(int newKnots, int newFeet, int newClimbFpm) {
      onGround = false;
      knots = newKnots;
      feet = newFeet;
      climbFpm = newClimbFpm;
      return this;
    }

    Track toTrack() {
      Position at =
          BASE.toward(northNm < 0 ? 180_000 : 0, Math.round(Math.abs(northNm) * 1_852_000));
      return new Track(
          id,
          callsign,
          squawk,
          "feed",
          Track.State.LIVE,
          nowUs,
          new Place(at.latNanodegrees(), at.lngNanodegrees()),
          nowUs,
          onGround ? null : feet,
          null,
          null,
          knots * 1_000,
          180_000,
          climbFpm,
          onGround,
          0,
          0);
    }
  }

  Plot named(String id, String callsign) {
    return new Plot(id, callsign, null);
  }

  Plot squawking(String id, String squawk) {
    return new Plot(id, null, squawk);
  }

  static AircraftIdentifiers callsign(String callsign) {
    return new AircraftIdentifiers(callsign, null, null, null);
  }

  static AircraftIdentifiers squawk(String squawk) {
    return new AircraftIdentifiers(null, null, squawk, null);
  }

  /** Adds a flight that lasts one hour, and starts so many minutes after the start of the test. */
  OwnNotice declare(
      int number,
      NoticeState state,
      long startsInMinutes,
      AircraftIdentifiers by,
      String... members) {
    flights.add(
        new OwnNotice(
            notice(number, state, NOW_US + startsInMinutes * MINUTE_US),
            by,
            List.of(),
            List.of(),
            List.of(members),
            null,
            null,
            null));
    return flights.getLast();
  }

  OwnNotice launch(AircraftIdentifiers by, String... members) {
    return declare(flights.size() + 1, NoticeState.ACTIVATED, 0, by, members);
  }

  /** Lets time pass, and then shows these aircraft. The tracks of all others have expired. */
  void after(int seconds, Plot... plots) {
    nowUs += seconds * SECOND_US;
    strips =
        board.update(
            new StripBoard.Input(
                nowUs,
                0,
                List.copyOf(flights),
                List.copyOf(standing),
                Stream.of(plots).map(Plot::toTrack).toList(),
                FeedOutages.NONE,
                Map.of(),
                airfields,
                _ -> isEndangered));
  }

  /** Returns the state and the latest track of each strip. */
  List<String> summary() {
    return strips.all().stream()
        .map(Strips.Followed::strip)
        .map(each ->
            Objects.toString(each.expectedLoss(), each.state().name())
                + (each.seen() == null ? "" : " " + each.seen().track()))
        .toList();
  }

  FlightAircraft.Match leaderOf(OwnNotice flight) {
    return new FlightAircraft(
            flights.stream().filter(each -> each.isFlyingOrImminent(nowUs)).toList(), strips, nowUs)
        .leaderOf(flight);
  }

  @Nullable String trackOf(OwnNotice flight) {
    Track track = leaderOf(flight).track();
    return track == null ? null : track.id();
  }

  void releaseAll() {
    assertThat(board.release(_ -> true, "Officer", nowUs)).isNotEmpty();
  }
}
