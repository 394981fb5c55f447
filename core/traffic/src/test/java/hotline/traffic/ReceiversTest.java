package hotline.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hotline.airspace.Minima;
import hotline.traffic.asterix.Asterix;
import hotline.traffic.modes.BeastClock;
import hotline.traffic.modes.BeastStream;
import hotline.traffic.modes.ModeS;
import hotline.traffic.modes.ModeSReports;
import hotline.traffic.pcap.Capture;
import hotline.traffic.readsb.AircraftJson;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.sbs.SbsLine;
import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import hotline.traffic.watch.Fold;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.Recording;
import hotline.traffic.watch.Replay;
import hotline.traffic.watch.Situation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the output of real receivers and trackers end to end, from bytes to tracks and alerts. */
class ReceiversTest {
  private static final long NOW_US = 1_800_000_000_000_000L;
  private static final HexFormat HEX = HexFormat.of();

  private static byte[] readSample(String name) {
    return Samples.readBytes("feeds/" + name);
  }

  private static List<Track> fuseIntoTracks(List<TargetReport> reports) {
    Tracks tracks = new Tracks();
    reports.forEach(each -> tracks.hear("feed", each));
    return tracks.at(reports.getLast().timeUs());
  }

  private static List<Situation> detectSituations(List<TargetReport> reports) {
    LiveWatch watch = new LiveWatch(new Minima(9_260_000, 800), 120);
    for (int i = 1; i <= reports.size(); i++) {
      long nowUs = reports.get(i - 1).timeUs();
      if (i == reports.size() || reports.get(i).timeUs() > nowUs) {
        watch.update(nowUs, fuseIntoTracks(reports.subList(0, i)), _ -> true);
      }
    }
    return watch.situations();
  }

  /** Formats each track as its ID, position, pressure altitude and speed in knots. */
  private static List<String> describeTracks(List<TargetReport> reports) {
    return fuseIntoTracks(reports).stream()
        .map(each -> {
          Place place = Objects.requireNonNull(each.place(), each.id());
          return String.format(
              Locale.ROOT,
              "%s %.3f %.3f %s %.0f",
              each.id(),
              place.latNanodegrees() / 1e9,
              place.lngNanodegrees() / 1e9,
              each.pressureFt(),
              Objects.requireNonNullElse(each.speedMilliknots(), 0) / 1e3);
        })
        .toList();
  }

  private static List<TargetReport> decodeBeastSample(String name) {
    return decodeBeastSample(name, _ -> {});
  }

  /** Decodes a Beast sample after modifying each frame and recomputing its parity. */
  private static List<TargetReport> decodeBeastSample(String name, Consumer<byte[]> change) {
    List<BeastStream.Frame> frames = new BeastStream().add(readSample(name));
    BeastClock clock = new BeastClock(frames);
    ModeSReports reports = new ModeSReports();
    List<TargetReport> all = new ArrayList<>();
    for (BeastStream.Frame frame : frames) {
      change.accept(frame.bytes());
      ModeS message = ((ModeS.Read) ModeS.read(withParity(frame.bytes()))).message();
      reports.report(message, clock.timeUs(frame)).ifPresent(all::add);
    }
    return all;
  }

  private static byte[] withParity(byte[] frame) {
    int rest = 0;
    for (int bit = 0; bit < 88; bit++) {
      int top = ((rest >> 23) ^ (frame[bit / 8] >> (7 - bit % 8))) & 1;
      rest = ((rest << 1) & 0xffffff) ^ (top * 0xfff409);
    }
    return HEX.parseHex(HEX.formatHex(frame, 0, 11) + "%06x".formatted(rest));
  }

  @Test
  void multilateratedAndRebroadcastAircraftAreTracked() {
    Map.of(0x90, "", 0x91, "~", 0x92, "", 0x95, "~", 0x96, "", 0x98, "")
        .forEach((first, mark) ->
            assertThat(
                    describeTracks(
                        decodeBeastSample("beast_mlat.bin", frame -> frame[0] = first.byteValue())))
                .containsExactly(
                    mark + "3c0481 48.000 7.900 35000 450",
                    mark + "3c0480 48.000 8.100 35000 450"));
    assertThat(detectSituations(decodeBeastSample("beast_mlat.bin"))).hasSize(1);
    assertThat(ModeS.read(withParity(HEX.parseHex("933c048190b5000001c16c"))))
        .isEqualTo(new ModeS.Rejected(ModeS.Reject.COARSE_TIS_B));
  }

  @Test
  void addressAssignedByGroundStationIsMarkedAsNonIcao() {
    Consumer<byte[]> flag =
        frame -> {
          if (frame[4] == (byte) 0x99) {
            frame[5] |= (byte) 0x80;
          } else {
            frame[4] |= 1;
          }
        };
    assertThat(describeTracks(decodeBeastSample("beast_mlat.bin", flag)))
        .hasSize(2)
        .startsWith("~3c0481 48.000 7.900 35000 450");
  }

  @Test
  void groundFlagSuppressesAlertsOnlyForParkedAircraft() {
    assertThat(fuseIntoTracks(decodeBeastSample("beast_parked.bin")))
        .hasSize(2)
        .allMatch(Track::onGround);
    assertThat(detectSituations(decodeBeastSample("beast_parked.bin"))).isEmpty();
    assertThat(
            detectSituations(
                decodeBeastSample("beast_parked.bin", frame -> frame[0] = (byte) 0x8d)))
        .hasSize(1);
    assertThat(
            detectSituations(decodeBeastSample("beast_mlat.bin", frame -> frame[0] = (byte) 0x8c)))
        .hasSize(1);
  }

  @Test
  void gpsTimestampsAreDistinguishedFromCounterTicks() {
    List<TargetReport> reports = decodeBeastSample("beast_gps_time.bin");
    assertThat(reports.subList(1, 12)).allMatch(each -> each.place() != null);
    assertThat(reports.get(2).timeUs() - reports.get(1).timeUs()).isEqualTo(500_000);
    List<BeastStream.Frame> ticks = new BeastStream().add(Samples.readBytes("beast_sample.bin"));
    assertThat(new BeastClock(ticks).timeUs(ticks.getLast())).isEqualTo(ticks.getLast().timeUs());
  }

  @Test
  void statusFramesAreNotCountedAsSkippedBytes() {
    BeastStream stream = new BeastStream();
    assertThat(stream.add(HEX.parseHex("1a34" + "001a1a33".repeat(7) + "1ae30102030405060708")))
        .isEmpty();
    assertThat(stream.add(readSample("beast_mlat.bin"))).hasSize(6);
    assertThat(stream.statusFrames()).isEqualTo(2);
    assertThat(stream.skipped()).isZero();
  }

  @Test
  void cat021Edition21IsDecodedButOlderEditionsAreRejected() {
    Asterix read = Asterix.decode(readSample("cat021_ed21_surface.bin"), 0, 21);
    assertThat(read.rejects()).isEmpty();
    assertThat(read.reports())
        .extracting(TargetReport::callsign)
        .containsExactly("TAXI2", "TEST12AB");
    assertThat(describeTracks(read.reports())).endsWith("4b1f05 48.200 11.500 35000 450");
    assertThat(read.reports().getLast().trackMillidegrees()).isEqualTo(90_000);
    byte[] old = readSample("cat021_ed023.bin");
    assertThat(Asterix.decode(old, 0, 21))
        .isEqualTo(new Asterix(List.of(), Map.of(Asterix.Reject.EDITION_0_23, 1L)));
    String finer =
        HEX.formatHex(old).replace("150028", "15002a").replace("22507705a98e", "008941dc0016a638");
    assertThat(Asterix.decode(HEX.parseHex(finer), 0, 21))
        .isEqualTo(new Asterix(List.of(), Map.of(Asterix.Reject.EDITION_0_26, 1L)));
  }

  @Test
  void cat062Edition017IsRejectedAsOldEdition() {
    // The items are source, time, track number, position, squawk, level, velocity, mode, rate and
    // status. The second block also contains I062/015.
    String items = "546000004d22507705a98e08d105780800400000000000";
    for (String block : List.of("3e001fbb3d400102" + items, "3e0020fb3d40010201" + items)) {
      assertThat(Asterix.decode(HEX.parseHex(block), 0, 62))
          .isEqualTo(new Asterix(List.of(), Map.of(Asterix.Reject.EDITION_0_17, 1L)));
    }
  }

  private static List<TargetReport> decodeCaptureSample(String name) {
    return Capture.read(readSample(name)).datagrams().stream()
        .flatMap(each -> Asterix.decode(each.payload(), each.timeUs(), 0).reports().stream())
        .toList();
  }

  @Test
  void sameTrackNumberFromTwoTrackersGivesTwoTracks() {
    List<TargetReport> reports = decodeCaptureSample("cat062_two_trackers.pcap");
    assertThat(fuseIntoTracks(reports))
        .extracting(Track::id, Track::trackMillidegrees, Track::pressureFt)
        .containsExactly(tuple("feed/77", 90_000, 35_000), tuple("feed/25-2-77", 270_000, 35_000));
    assertThat(detectSituations(reports)).hasSize(1);
  }

  @Test
  void aircraftWithoutAVerticalRateAreWatchedFromTheirFirstReport() {
    List<TargetReport> first = decodeCaptureSample("cat062_two_trackers.pcap").subList(0, 6);
    assertThat(first).allMatch(report -> report.climbFpm() == null);
    assertThat(detectSituations(first)).hasSize(1);
  }

  @Test
  void pcapngSimplePacketBlockIsDecoded() {
    assertThat(describeTracks(decodeCaptureSample("pcapng_simple_packet.pcapng")))
        .containsExactly("feed/77 52.000 7.800 35000 450");
  }

  private static Asterix decodeSystemTrack(String number, String status) {
    String record = "9b4d2019013840000093e93f00164b26039e000008d1" + number + status + "0578";
    return Asterix.decode(
        HEX.parseHex("3e%04x%s".formatted(3 + record.length() / 2, record)), 0, 62);
  }

  @Test
  void coastedAndFlightPlanTracksAreRejected() {
    assertThat(decodeSystemTrack("004d", "01010180"))
        .isEqualTo(new Asterix(List.of(), Map.of(Asterix.Reject.COASTED, 1L)));
    assertThat(decodeSystemTrack("004d", "0101010102"))
        .isEqualTo(new Asterix(List.of(), Map.of(Asterix.Reject.FLIGHT_PLAN_ONLY, 1L)));
    // A track that is tentative, correlated with a plan, or not seen by every sensor is still an
    // aircraft.
    assertThat(decodeSystemTrack("004d", "03110160").reports()).hasSize(1);
  }

  @Test
  void endedTrackIsLostWhileItsSuccessorIsLive() {
    Asterix end = decodeSystemTrack("004d", "0140");
    assertThat(end.rejects()).isEqualTo(Map.of(Asterix.Reject.ENDED, 1L));
    List<TargetReport> reports =
        Stream.of(decodeSystemTrack("004d", "00"), end, decodeSystemTrack("004e", "00"))
            .flatMap(each -> each.reports().stream())
            .toList();
    assertThat(fuseIntoTracks(reports))
        .extracting(Track::state)
        .containsExactly(Track.State.LOST, Track.State.LIVE);
  }

  private static TargetReport parseSbsLine(String text) {
    return ((SbsLine.Message) SbsLine.parse(text)).report();
  }

  private static List<TargetReport> decodeSbsSample(String name) {
    return Samples.readLines("feeds/" + name).stream().map(ReceiversTest::parseSbsLine).toList();
  }

  @Test
  void baseStationFormatVariantsAreParsed() {
    assertThat(describeTracks(decodeSbsSample("sbs_mlat_server.txt")))
        .containsExactly("3c0501 50.000 7.906 35000 450");
    assertThat(describeTracks(decodeSbsSample("sbs_extended_mlat.txt")))
        .containsExactly("a7f000 36.835 -120.488 28211 497", "a7f001 36.835 -120.488 28211 497");
    assertThat(describeTracks(decodeSbsSample("sbs_gnss_height.txt")))
        .containsExactly("3c0510 51.000 7.907 null 0");
    assertThat(decodeSbsSample("sbs_gnss_height.txt"))
        .extracting(TargetReport::geometricFt)
        .containsExactly(35_200, 35_200, 35_200);
    assertThat(parseSbsLine("MSG,4,,,~4B1805,,,,,,,,441,359,0.0,0.0,-64H,,,,,"))
        .isEqualTo(
            new TargetReport.Builder(0).aircraft("~4b1805").motion(441, 359).climbFpm(-64).build());
    assertThat(parseSbsLine("MSG,2,,,4B1805,,,,,,,,12,359,47.00000000000071,8,,,,,,").onGround())
        .isTrue();
  }

  @Test
  void baseStationLineWithDecimalCommasIsRejected() {
    for (String rest :
        List.of("35000,,,47,5,8,5,,,,,,", "35000,,,47,0,8,0,,,0,0,0,0", ",450,5,90,2,,,64,,,,,")) {
      assertThat(SbsLine.parse("MSG,3,,,4B1805,,,,,,," + rest))
          .isEqualTo(new SbsLine.Rejected(SbsLine.Reject.MALFORMED));
    }
    assertThat(parseSbsLine("MSG,3,,,4B1805,,,,,,,35000,,,47,8,,,,,,").place()).isNotNull();
  }

  @Test
  void nonIcaoAddressIsTracked() {
    assertThat(describeTracks(AircraftJson.decode(readSample("json_tisb.json"), NOW_US).reports()))
        .containsExactly("~2c0551 35.570 -106.130 7500 140");
  }

  @Test
  void impossibleValueIsDroppedWithoutHidingAircraft() {
    String json =
        Samples.readLines("feeds/json_tisb.json")
            .getFirst()
            .replace("7500", "1e9, \"baro_rate\": -32640");
    List<TargetReport> reports =
        AircraftJson.decode(json.getBytes(StandardCharsets.UTF_8), NOW_US).reports();
    assertThat(describeTracks(reports)).containsExactly("~2c0551 35.570 -106.130 null 140");
    assertThat(fuseIntoTracks(reports).getFirst().climbFpm()).isNull();
  }

  private static Replay replayWithCellReplaced(String name, String cell, String spelling) {
    String csv =
        String.join("\n", Samples.readLines("feeds/" + name))
            .replace("," + cell + ",", "," + spelling + ",");
    return Replay.of(
        Recording.read(csv, Fold.NONE),
        new Replay.Settings(new Minima(9_260_000, 800), 120, 0, false));
  }

  @Test
  void allSpellingsOfUnknownAndOnGroundAreParsed() {
    for (String unknown : List.of("NA", "NULL", "None", "nan", "-", "", "#N/A")) {
      Replay replay = replayWithCellReplaced("replay_NA_rate.csv", "NA", unknown);
      assertThat(List.of(replay.flights(), replay.losses().size(), replay.alerts().size()))
          .as(unknown)
          .containsExactly(2, 1, 1);
    }
    for (String yes : List.of("1.0", "t", "yes", "TRUE", "-1")) {
      assertThat(replayWithCellReplaced("replay_ground_1.0.csv", "1.0", yes).losses())
          .as(yes)
          .isEmpty();
    }
    assertThat(replayWithCellReplaced("replay_ground_1.0.csv", "1.0", "0.0").losses()).hasSize(1);
  }
}
