package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.traffic.Samples;
import hotline.traffic.asterix.Asterix;
import hotline.traffic.pcap.Capture;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.sbs.SbsLine;
import hotline.traffic.track.Tracks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that a real conflict is reported no matter what other feeds send. */
@GateTest
class UntrustedTrafficTest {
  private static final long START_US = 1_700_000_000_000_000L;
  private static final long SECOND_US = 1_000_000L;
  private static final int DURATION_S = 100;

  /**
   * Flies two aircraft head-on over the Atlantic, meeting after 90 s, and asserts that an alert is
   * raised whatever the untrusted feed sends.
   */
  private static void assertAlertDespiteFeed(
      String description, IntFunction<List<TargetReport>> untrustedFeed) {
    Tracks tracks = new Tracks();
    LiveWatch watch = new LiveWatch(new Minima(9_260_000, 800), 120);
    for (int second = 0; second < DURATION_S; second++) {
      long now = START_US + second * SECOND_US;
      untrustedFeed.apply(second).forEach(report -> tracks.hear("hostile", report.at(now)));
      for (int aircraft = 1; aircraft <= 2; aircraft++) {
        boolean north = aircraft == 1;
        long off = (90 - second) * 2_158_000L;
        tracks.hear(
            "good",
            new TargetReport.Builder(now)
                .aircraft(aircraft)
                .place(new Place(30_000_000_000L + (north ? -off : off), -40_000_000_000L))
                .pressureFt(30_000)
                .motion(240 / 0.514444, north ? 0 : 180)
                .climbFpm(0)
                .build());
      }
      watch.update(now, tracks.at(now), any -> false);
    }
    assertThat(watch.situations()).as(description).anyMatch(each -> each.first().equals("000001"));
  }

  /** Each second, feeds the next part of a recording with some of its bytes changed. */
  @Test
  void corruptedFeedDoesNotSuppressAlert() {
    List<String> lines = Samples.readLines("swiss_10min_sbs.txt.gz");
    List<Capture.Datagram> tracks =
        Capture.read(Samples.readBytes("swiss_10min_cat062.pcap")).datagrams();
    List<Capture.Datagram> reports =
        Capture.read(Samples.readBytes("swiss_10min_cat021.pcap")).datagrams();
    Chance.seeds()
        .limit(8)
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          assertAlertDespiteFeed(
              "lines, seed " + seed, second -> corruptedSbsReports(chance, lines, second));
          assertAlertDespiteFeed(
              "tracks, seed " + seed, second -> corruptedDatagramReports(chance, tracks, second));
          assertAlertDespiteFeed(
              "reports, seed " + seed, second -> corruptedDatagramReports(chance, reports, second));
        });
  }

  /** Replaces random digits, so that most lines still parse but describe impossible flights. */
  private static List<TargetReport> corruptedSbsReports(
      Chance chance, List<String> lines, int second) {
    List<TargetReport> reports = new ArrayList<>();
    int each = lines.size() / DURATION_S;
    for (String line : lines.subList(second * each, (second + 1) * each)) {
      StringBuilder changed = new StringBuilder(line);
      for (long i = chance.between(0, 8); i > 0; i--) {
        int at = (int) chance.between(0, line.length() - 1);
        if (Character.isDigit(line.charAt(at))) {
          changed.setCharAt(at, (char) chance.between('0', '9'));
        }
      }
      if (SbsLine.parse(changed.toString()) instanceof SbsLine.Message(TargetReport report)) {
        reports.add(report);
      }
    }
    return reports;
  }

  private static List<TargetReport> corruptedDatagramReports(
      Chance chance, List<Capture.Datagram> datagrams, int second) {
    Capture.Datagram each = datagrams.get(second % datagrams.size());
    byte[] bytes = each.payload().clone();
    for (long i = chance.between(0, 20); i > 0; i--) {
      bytes[(int) chance.between(3, bytes.length - 1)] = (byte) chance.between(0, 255);
    }
    return Asterix.decode(bytes, each.timeUs(), 0).reports();
  }

  /**
   * The fake aircraft are self-consistent and therefore accepted, even at the poles and at any
   * speed and rate.
   */
  @Test
  void impossibleFakeAircraftDoNotSuppressAlert() {
    Chance.seeds()
        .limit(20)
        .forEach(seed ->
            assertAlertDespiteFeed(
                "seed " + seed,
                second ->
                    IntStream.range(0, 40)
                        .mapToObj(
                            i -> fakeAircraftReport(Chance.of(40 * seed + i), 0x100 + i, second))
                        .toList()));
  }

  private static TargetReport fakeAircraftReport(Chance chance, int address, int second) {
    long lat = chance.pick(List.of(-90_000_000_000L, 90_000_000_000L, 30_000_000_000L));
    long lng = chance.pick(List.of(-180_000_000_000L, 180_000_000_000L, -40_000_000_000L));
    TargetReport.Builder report =
        new TargetReport.Builder(0)
            .aircraft(address)
            .place(new Place(lat > 0 ? lat - second : lat + second, lng))
            .pressureFt((int) chance.between(-3_000, 61_000))
            .clearedFt((int) chance.between(-10_000, 200_000));
    if (!chance.oneIn(4)) {
      report.speedKnots((double) chance.between(0, chance.oneIn(2) ? 2_000 : 50));
    }
    if (!chance.oneIn(4)) {
      report.trackDegrees((double) chance.between(0, 360));
    }
    if (!chance.oneIn(4)) {
      report.climbFpm((int) chance.between(-100_000, 100_000));
    }
    return report.build();
  }
}
