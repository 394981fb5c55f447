package hotline.node.scenario.soak;

import hotline.airspace.Position;
import hotline.node.base.Micros;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * The three minutes of traffic of one day. Every day has the same paths, but new addresses and
 * track numbers. The parties' aircraft keep their call signs, and all others get new ones.
 */
final class DailyTraffic {
  static final int DURATION_S = 180;

  private static final int KNOTS = 300;
  private static final int AIRLINERS = 8;

  /** What happens to an aircraft besides flying straight and level. */
  private enum Event {
    NONE,
    /** Disappears after a minute. */
    VANISHES,
    /** Descends to the airport of Zurich, and stays there. */
    LANDS,
    /** Squawks 7700 in the second minute. */
    EMERGENCY,
    /** Broadcasts a position that is 20 NM off for ten seconds. */
    JUMPS,
    /** Is seen only by the radar. */
    DARK
  }

  private record Aircraft(
      String callsign, double lat, double lng, int feet, int track, Event event) {}

  private record State(Position position, int feet, int knots, int climbFpm, String squawk) {}

  private final int day;
  private final List<Aircraft> sky = new ArrayList<>();

  DailyTraffic(int day) {
    this.day = day;
    // North's formation meets South's aircraft head-on.
    add("HAWK1", 47.0, 8.0, 20_000, 90, Event.NONE);
    add("HAWK2", 47.005, 7.995, 20_000, 90, Event.NONE);
    add("WOLF1", 47.01, 8.5, 20_000, 270, Event.NONE);
    add("HAWK3", 46.0, 8.0, 24_000, 90, Event.VANISHES);
    add("WOLF3", 45.0, 8.0, 24_000, 90, Event.VANISHES);
    add("HAWK4", 47.458, 8.548, 1_400, 90, Event.LANDS);
    // These two fly into the other party's keep-out, and then cross the agreed line.
    add("HAWK5", 46.7, 9.6, 28_000, 90, Event.EMERGENCY);
    add("WOLF5", 47.3, 9.6, 28_000, 90, Event.NONE);
    add("JUMP" + day, 48.0, 7.0, 15_000, 90, Event.JUMPS);
    add("DARK" + day, 47.0, 10.1, 12_000, 270, Event.DARK);
    add("NEAR" + day, 47.3, 10.2, 28_300, 270, Event.NONE);
    for (int i = 0; i < AIRLINERS; i++) {
      add("AIR" + day + (char) ('A' + i), 48.5 + 0.2 * i, 8.0, 35_000, 90, Event.NONE);
    }
  }

  private void add(String callsign, double lat, double lng, int feet, int track, Event event) {
    sky.add(new Aircraft(callsign, lat, lng, feet, track, event));
  }

  /** Returns the file {@code aircraft.json} of an ADS-B receiver, at any second of the day. */
  byte[] broadcastsAt(int second, Instant now) {
    var json = new StringJoiner(",", "{\"now\":" + now.getEpochSecond() + ",\"aircraft\":[", "]}");
    for (Aircraft each : visibleAt(second)) {
      if (each.event() == Event.DARK) {
        continue;
      }
      State state = stateOf(each, second);
      boolean isOff = each.event() == Event.JUMPS && second / 10 == 5;
      json.add(
          String.format(
              Locale.ROOT,
              """
              {"hex":"%06x","type":"adsb_icao","flight":"%s","squawk":"%s","lat":%.5f,"lon":%.5f,\
              "alt_baro":%s,"gs":%d,"track":%d,"baro_rate":%d,"seen":0,"seen_pos":0}\
              """,
              0x4b0000 + numberOf(each),
              each.callsign(),
              state.squawk(),
              state.position().latNanodegrees() * 1e-9 + (isOff ? 0.33 : 0),
              state.position().lngNanodegrees() * 1e-9,
              state.knots() == 0 ? "\"ground\"" : state.feet(),
              state.knots(),
              each.track(),
              state.climbFpm()));
    }
    return json.toString().getBytes(StandardCharsets.US_ASCII);
  }

  /** Returns the plots of a radar that reports no addresses and sees nothing at the airport. */
  List<TargetReport> radarPlotsAt(int second, Instant now) {
    return visibleAt(second).stream()
        .filter(each -> each.event() != Event.LANDS)
        .map(each -> {
          State state = stateOf(each, second);
          return new TargetReport.Builder(Micros.fromInstant(now))
              .trackNumber(numberOf(each))
              .squawk(Integer.parseInt(state.squawk(), 8))
              .place(
                  new Place(state.position().latNanodegrees(), state.position().lngNanodegrees()))
              .pressureFt(state.feet())
              .motion(state.knots(), each.track())
              .climbFpm(0)
              .build();
        })
        .toList();
  }

  private List<Aircraft> visibleAt(int second) {
    return sky.stream()
        .filter(each -> second >= 0 && second < (each.event() == Event.VANISHES ? 60 : DURATION_S))
        .toList();
  }

  private int numberOf(Aircraft aircraft) {
    return day * sky.size() + sky.indexOf(aircraft);
  }

  private State stateOf(Aircraft aircraft, int second) {
    Position origin = Position.ofDegrees(aircraft.lat(), aircraft.lng());
    String squawk =
        aircraft.event() == Event.EMERGENCY && second / 60 == 1
            ? "7700"
            : Integer.toOctalString(0x440 + sky.indexOf(aircraft));
    if (aircraft.event() == Event.LANDS) {
      int remainingS = Math.max(0, 90 - second);
      Position at = origin.toward(270_000, 1_852_000L * 40 * remainingS / 3_600);
      int feet = aircraft.feet() + 10 * remainingS;
      return new State(at, feet, remainingS > 0 ? 40 : 0, remainingS > 0 ? -600 : 0, squawk);
    }
    Position at = origin.toward(aircraft.track() * 1_000L, 1_852_000L * KNOTS * second / 3_600);
    return new State(at, aircraft.feet(), KNOTS, 0, squawk);
  }
}
