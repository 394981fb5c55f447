package hotline.traffic.track;

import hotline.airspace.Minima;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/** A tracker and a watch that a test feeds second by second with aircraft in straight flight. */
final class TestSky {
  static final long START_US = 1_700_000_000_000_000L;

  /** An aircraft that is the given nautical miles east and north of 47 N 8 E at second 0. */
  record Flight(double eastNm, double northNm, double knots, double degrees, int feet) {
    Place placeAt(double second) {
      double nm = knots * second / 3600;
      double lat = 47 + (northNm + nm * Math.cos(Math.toRadians(degrees))) / 60;
      double east = eastNm + nm * Math.sin(Math.toRadians(degrees));
      return new Place(
          Math.round(lat * 1e9), Math.round((8 + east / 60 / Math.cos(Math.toRadians(47))) * 1e9));
    }

    TargetReport.Builder positionAt(int second) {
      return new TargetReport.Builder(timeUs(second)).place(placeAt(second)).pressureFt(feet);
    }

    TargetReport.Builder at(int second) {
      return positionAt(second).motion(knots, degrees).climbFpm(0);
    }

    Flight movedBy(double east, double north) {
      return new Flight(eastNm + east, northNm + north, knots, degrees, feet);
    }
  }

  /** These two collide after 144 s, and lose separation after 124 s. */
  static final Flight EASTBOUND = new Flight(-18, 0, 450, 90, 30_000);

  static final Flight WESTBOUND = new Flight(18, 0, 450, 270, 30_000);

  final Tracks tracks = new Tracks();
  final LiveWatch watch = new LiveWatch(new Minima(9_260_000, 800), 120);
  List<Track> picture = List.of();

  /** The seconds at which at least one alert was active. */
  final List<Integer> alertedSeconds = new ArrayList<>();

  private int second;

  static long timeUs(int second) {
    return START_US + second * 1_000_000L;
  }

  void hear(String feed, TargetReport.Builder report) {
    tracks.hear(feed, report.build());
  }

  /** Runs up to and including the given second. The argument sends the reports of each second. */
  void runUntil(int last, IntConsumer reports) {
    for (; second <= last; second++) {
      reports.accept(second);
      picture = tracks.at(timeUs(second));
      watch.update(timeUs(second), picture, _ -> false);
      if (!activeAlerts().isEmpty()) {
        alertedSeconds.add(second);
      }
    }
  }

  Track track(String id) {
    return picture.stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
  }

  List<String> ids() {
    return picture.stream().map(Track::id).toList();
  }

  /** Returns the IDs of each active alert, joined by a space. */
  List<String> activeAlerts() {
    return watch.situations().stream()
        .filter(each -> each.state() != Situation.State.PAST)
        .map(each -> each.first() + " " + each.second())
        .toList();
  }

  boolean wasAlertedThroughout(int from, int until) {
    return alertedSeconds.stream().filter(each -> each >= from && each <= until).count()
        == until - from + 1;
  }
}
