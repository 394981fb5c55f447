package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.airspace.Ellipsoid;
import hotline.airspace.Minima;
import hotline.testkit.Chance;
import hotline.traffic.Samples;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import net.sf.geographiclib.Geodesic;
import org.junit.jupiter.api.Test;

/** Tests replays of synthetic encounters and of ten minutes of real traffic. */
class ReplayTest {
  private static final String HEADER_ROW =
      "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
          + "vertical_rate_fpm\n";
  private static final Replay.Settings SETTINGS =
      new Replay.Settings(new Minima(9_260_000, 800), 120, -2_000, false);

  /** Appends the rows of a flight along a parallel, one every ten seconds. */
  private static void appendFlightRows(
      List<String> rows, String name, double lng, double knots, int fromS, int untilS, int[] feet) {
    for (int at = fromS; at <= untilS; at += 10) {
      double metres = knots * 1852 / 3600 * at;
      double east = lng + metres / Ellipsoid.eastPerDegree(47);
      int height = feet[0] + feet[1] * Math.clamp(at - feet[2], 0, feet[3]) / 60;
      int rate = at >= feet[2] && at < feet[2] + feet[3] ? feet[1] : 0;
      rows.add(
          String.format(
              Locale.ROOT,
              "%d,%s,,47,%.7f,%d,%.1f,%d,%d",
              at,
              name,
              east,
              height,
              Math.abs(knots),
              knots > 0 ? 90 : 270,
              rate));
    }
  }

  private static int[] levelProfile(int feet) {
    return new int[] {feet, 0, 0, 0};
  }

  private static Recording parseRecording(List<String> rows) {
    return Recording.read(HEADER_ROW + String.join("\n", rows), Fold.NONE);
  }

  @Test
  void headOnConflictIsPredictedAndRecordedAsLoss() {
    List<String> rows = new ArrayList<>();
    appendFlightRows(rows, "aaaaaa", 7, 450, 0, 600, levelProfile(35_000));
    appendFlightRows(rows, "bbbbbb", 8.5, -450, 0, 600, levelProfile(35_000));
    Replay replay = Replay.of(parseRecording(rows), SETTINGS);
    assertThat(replay.losses()).hasSize(1);
    PairLoss loss = replay.losses().getFirst();
    // The aircraft start 114 km apart and close at 463 m/s, so separation is lost for 20 s either
    // side of 246 s.
    assertThat(loss.firstUs()).isEqualTo(230_000_000L);
    assertThat(loss.lastUs()).isEqualTo(260_000_000L);
    assertThat(replay.alerts()).hasSize(1);
    Alert alert = replay.alerts().getFirst();
    assertThat(alert.cause()).isEqualTo(Cause.STRAIGHT);
    assertThat(alert.firstUs()).isBetween(150_000_000L, 170_000_000L);
    assertThat((double) alert.predictedUs()).isCloseTo(226e6, within(6e6));
    assertThat(replay.score().foreseen()).isEqualTo(1);
    assertThat(replay.score().nuisance()).isZero();
    assertThat(replay.baseline().leadsS()).containsExactly(120L);
  }

  @Test
  void levellingOffBelowSamePartyAircraftRaisesNoAlert() {
    List<String> rows = new ArrayList<>();
    appendFlightRows(rows, "aaaaaa", 7, 450, 0, 400, levelProfile(36_000));
    // The second aircraft climbs at 900 ft/min, and levels off 1,000 ft below the first.
    appendFlightRows(rows, "bbbbbb", 8.2, -450, 0, 400, new int[] {33_000, 900, 60, 133});
    Replay replay = Replay.of(parseRecording(rows), SETTINGS);
    assertThat(replay.losses()).isEmpty();
    assertThat(replay.alerts()).isEmpty();
    assertThat(replay.baseline().alerts()).isEqualTo(1);
    assertThat(replay.baseline().nuisance()).isEqualTo(1);
  }

  @Test
  void exactMinimumIsNotALossAndLongGapStartsNewLoss() {
    List<String> rows = new ArrayList<>();
    appendFlightRows(rows, "aaaaaa", 7, 400, 0, 200, levelProfile(35_000));
    appendFlightRows(rows, "bbbbbb", 7.01, 400, 0, 200, levelProfile(35_800));
    assertThat(Replay.of(parseRecording(rows), SETTINGS).losses()).isEmpty();
    rows.clear();
    appendFlightRows(rows, "aaaaaa", 7, 400, 0, 200, levelProfile(35_000));
    appendFlightRows(rows, "bbbbbb", 7.01, 400, 0, 50, levelProfile(35_799));
    appendFlightRows(rows, "bbbbbb", 7.01, 400, 110, 120, levelProfile(35_799));
    appendFlightRows(rows, "bbbbbb", 7.01, 400, 190, 200, levelProfile(35_500));
    Replay replay = Replay.of(parseRecording(rows), SETTINGS);
    assertThat(replay.losses().stream().map(PairLoss::firstUs)).containsExactly(0L, 190_000_000L);
    assertThat(replay.losses().getFirst().closestFt()).isEqualTo(799);
    assertThat(replay.losses().getFirst().lastUs()).isEqualTo(120_000_000L);
    assertThat(replay.score().atFirstSight()).isEqualTo(1);
    assertThat(replay.score().judged()).isEqualTo(1);
  }

  @Test
  void aircraftAtOrBelowFloorAreIgnored() {
    List<String> rows = new ArrayList<>();
    appendFlightRows(rows, "aaaaaa", 7, 450, 0, 600, levelProfile(3_000));
    appendFlightRows(rows, "bbbbbb", 8.5, -450, 0, 600, levelProfile(3_001));
    Minima minima = new Minima(9_260_000, 800);
    assertThat(
            Replay.of(parseRecording(rows), new Replay.Settings(minima, 120, 3_000, false))
                .losses())
        .isEmpty();
    assertThat(
            Replay.of(parseRecording(rows), new Replay.Settings(minima, 120, 2_999, false))
                .losses())
        .hasSize(1);
  }

  @Test
  void positionAndHeightJumpsRaiseNoAlert() {
    List<String> rows = new ArrayList<>();
    appendFlightRows(rows, "aaaaaa", 7, 450, 0, 300, levelProfile(35_000));
    appendFlightRows(rows, "bbbbbb", 9, 450, 0, 300, levelProfile(35_500));
    // One row of bbbbbb is displaced far from its path, to just ahead of aaaaaa.
    rows.replaceAll(row ->
        row.startsWith("150,bbbbbb") ? row.replaceFirst(",47,[0-9.]+", ",47,7.6500000") : row);
    Replay jumped = Replay.of(parseRecording(rows), SETTINGS);
    assertThat(jumped.alerts()).isEmpty();
    // Losses are counted on the rows as recorded, and even the displaced row is outside the minima.
    assertThat(jumped.losses()).isEmpty();
    rows.clear();
    appendFlightRows(rows, "aaaaaa", 7, 450, 0, 300, levelProfile(35_000));
    appendFlightRows(rows, "bbbbbb", 7.05, 450, 0, 300, levelProfile(41_000));
    rows.replaceAll(row -> row.startsWith("150,bbbbbb") ? row.replace("41000", "35000") : row);
    assertThat(Replay.of(parseRecording(rows), SETTINGS).alerts()).isEmpty();
  }

  @Test
  void foldingSelectsHoursAndAppendsHourToFlightNames() {
    List<String> rows = new ArrayList<>();
    appendFlightRows(rows, "aaaaaa", 7, 450, 0, 20, levelProfile(35_000));
    appendFlightRows(rows, "aaaaaa", 7, 450, 3_600, 3_620, levelProfile(35_000));
    appendFlightRows(rows, "aaaaaa", 7, 450, 7_200, 7_220, levelProfile(35_000));
    String csv = HEADER_ROW + String.join("\n", rows);
    assertThat(flightNames(Recording.read(csv, Fold.NONE))).containsExactly("aaaaaa");
    assertThat(flightNames(Recording.read(csv, Fold.ALL)))
        .containsExactly("aaaaaa-00", "aaaaaa-01", "aaaaaa-02");
    assertThat(flightNames(Recording.read(csv, Fold.EVEN)))
        .containsExactly("aaaaaa-00", "aaaaaa-02");
    assertThat(flightNames(Recording.read(csv, Fold.ODD))).containsExactly("aaaaaa-01");
    assertThat(Recording.read(csv, Fold.ODD).flights().getFirst().timeUs(0)).isZero();
  }

  /** Shuffled and duplicated rows, with reordered columns and other names, give the same result. */
  @Test
  void rowAndColumnOrderDoesNotAffectResult() {
    List<String> rows = new ArrayList<>();
    appendFlightRows(rows, "aaaaaa", 7, 450, 0, 600, levelProfile(35_000));
    appendFlightRows(rows, "bbbbbb", 8.5, -450, 0, 600, levelProfile(35_000));
    Replay plain = Replay.of(parseRecording(rows), SETTINGS);
    List<String> others = new ArrayList<>();
    for (String row : rows) {
      String[] cells = row.split(",", -1);
      others.add(
          "%s,x,%s.250,\"%s, 1\",%s0000000001,%s,%s,%s,%s,False"
              .formatted(
                  cells[5], cells[0], cells[1], cells[4], cells[3], cells[6], cells[7], cells[8]));
    }
    others.addAll(others.subList(0, 40));
    Collections.shuffle(others, new Random(1));
    String heading =
        "baro_alt_ft,note,time_s,icao24,lon_deg,lat_deg,ground_speed_kt,track_deg,"
            + "vertical_rate_fpm,on_ground\n";
    Recording read = Recording.read(heading + String.join("\n", others), Fold.NONE);
    assertThat(read.rejects()).isEqualTo(Map.of(Recording.Reject.REPEATED, 40L));
    assertThat(flightNames(read)).containsExactly("aaaaaa, 1", "bbbbbb, 1");
    Replay other = Replay.of(read, SETTINGS);
    assertThat(other.losses().getFirst().firstUs())
        .isEqualTo(plain.losses().getFirst().firstUs() + 250_000);
    assertThat(other.score()).isEqualTo(plain.score());
  }

  @Test
  void aircraftAddressIsCaseInsensitive() {
    List<String> rows = new ArrayList<>();
    appendFlightRows(rows, "abcdef", 7, 450, 0, 60, levelProfile(35_000));
    rows.set(1, rows.get(1).replace("abcdef", "ABCDEF"));
    assertThat(flightNames(parseRecording(rows))).containsExactly("abcdef");
  }

  private static List<String> flightNames(Recording recording) {
    return recording.flights().stream().map(Flight::name).toList();
  }

  @Test
  void replayNeverThrowsOnCorruptedText() {
    String text = HEADER_ROW + "10,4067f2,A,46.5,7.5,38000,450,90,0\n20,4067f2,A,46.6,7.4,,,,\n";
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          StringBuilder changed = new StringBuilder(text);
          for (long i = chance.between(1, 8); i > 0; i--) {
            changed.setCharAt(
                (int) chance.between(0, changed.length() - 1), (char) chance.between(0, 300));
          }
          Recording read = Recording.read(changed.toString(), Fold.ALL);
          assertThat(Replay.of(read, SETTINGS).losses()).isEmpty();
        });
  }

  /** Checks every pair in ten minutes of real traffic against GeographicLib. */
  @Test
  void lossesInRealTrafficMatchGeodesicOracle() {
    Recording recording = readTenMinuteSample();
    Minima minima = new Minima(20_000_000, 1_500);
    List<PairLoss> losses =
        Replay.of(recording, new Replay.Settings(minima, 120, -2_000, false)).losses();
    Set<String> expected = new TreeSet<>();
    List<Flight> flights = recording.flights();
    for (int i = 0; i < flights.size(); i++) {
      for (int j = i + 1; j < flights.size(); j++) {
        if (everLoseSeparation(flights.get(i), flights.get(j))) {
          expected.add(flights.get(i).name() + flights.get(j).name());
        }
      }
    }
    assertThat(expected).hasSizeGreaterThan(3);
    assertThat(
            losses.stream()
                .map(loss -> loss.first().name() + loss.second().name())
                .collect(Collectors.toSet()))
        .isEqualTo(expected);
  }

  private static boolean everLoseSeparation(Flight one, Flight other) {
    for (int i = 0; i < one.size(); i++) {
      for (int j = 0; j < other.size(); j++) {
        if (one.timeUs(i) == other.timeUs(j)
            && Math.abs(one.observationAt(i).heightFt() - other.observationAt(j).heightFt()) < 1_500
            && Geodesic.WGS84.Inverse(
                        one.observationAt(i).latDegrees(),
                        one.observationAt(i).lngDegrees(),
                        other.observationAt(j).latDegrees(),
                        other.observationAt(j).lngDegrees())
                    .s12
                < 20_000) {
          return true;
        }
      }
    }
    return false;
  }

  private static Recording readTenMinuteSample() {
    String csv =
        new String(Samples.readBytes("swiss_10min_expected.csv.gz"), StandardCharsets.US_ASCII);
    String without =
        csv.lines()
            .map(line -> line.substring(line.indexOf(',') + 1))
            .collect(Collectors.joining("\n"));
    return Objects.requireNonNull(Recording.read(without, Fold.NONE));
  }
}
