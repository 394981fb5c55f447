package hotline.demo.evaluation;

import hotline.node.watch.feed.AsterixDatagrams;
import hotline.node.watch.feed.LoggedSbsLine;
import hotline.node.watch.feed.ReceiverOutput;
import hotline.node.watch.feed.RecordingFile;
import hotline.traffic.asterix.Asterix;
import hotline.traffic.modes.BeastClock;
import hotline.traffic.modes.BeastStream;
import hotline.traffic.modes.ModeS;
import hotline.traffic.modes.ModeSReports;
import hotline.traffic.modes.TurnReport;
import hotline.traffic.pcap.Capture;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.sbs.SbsLine;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a recorded feed into CSV rows while it is read, and counts the rows and the rejected
 * records.
 */
final class DecodedTable {
  private static final String REPORT_HEADER =
      "track_number,time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
          + "vertical_rate_fpm,geo_alt_ft,on_ground,squawk,cleared_alt_ft";
  private static final String FRAME_HEADER =
      "type,mlat_12mhz,signal,frame_hex,df,icao24,typecode,altitude_ft,callsign,ground_speed_kt,"
          + "track_deg,vertical_rate_fpm,crc_ok,lat_deg,lon_deg,squawk";

  private static final int CHUNK_BYTES = 1 << 20;

  private final RecordingFile file;
  private final Map<String, Long> rejects = new TreeMap<>();
  private long rowCount;

  DecodedTable(RecordingFile file) {
    this.file = file;
  }

  long rowCount() {
    return rowCount;
  }

  /** Returns the number of rejected records, by reason. */
  Map<String, Long> rejectCountsByReason() {
    return rejects;
  }

  /** Counts the end of the file as a reject, if it was cut off. */
  void finish() {
    countRejects(Capture.Reject.BROKEN_OFF.name(), isCutOff() ? 1 : 0);
  }

  /** Returns whether the file is compressed, and has ended early. */
  boolean isCutOff() {
    return file.cutOffNote().isPresent();
  }

  private void countRejects(String reason, long count) {
    if (count > 0) {
      rejects.merge(reason, count, Long::sum);
    }
  }

  private void emitRow(String row, Consumer<String> rowConsumer) {
    rowCount++;
    rowConsumer.accept(row);
  }

  /**
   * Decodes the ASTERIX data blocks of one category, either from the datagrams of a capture or from
   * a raw sequence.
   */
  void decodeAsterix(boolean capture, int category, Consumer<String> rowConsumer) {
    rowConsumer.accept(REPORT_HEADER);
    var datagrams = new AsterixDatagrams(file, capture, reason -> countRejects(reason, 1));
    for (Capture.Datagram each = datagrams.next(); each != null; each = datagrams.next()) {
      Asterix decoded = Asterix.decode(each.payload(), each.timeUs(), category);
      decoded.reports().stream()
          .filter(report -> !report.endsTrack())
          .forEach(
              report -> emitRow(formatRow(report, formatScaled(report.timeUs(), 6)), rowConsumer));
      decoded.rejects().forEach((reason, count) -> countRejects(reason.name(), count));
    }
  }

  /**
   * Decodes lines in the BaseStation format. Empty lines, which receivers send as keep-alives, are
   * ignored.
   */
  void decodeSbs(Consumer<String> rowConsumer) {
    rowConsumer.accept(REPORT_HEADER);
    file.lines()
        .forEachRemaining(line -> {
          switch (SbsLine.parse(LoggedSbsLine.split(line).message())) {
            case SbsLine.Message(TargetReport report) ->
                emitRow(
                    formatRow(report, report.timeUs() == 0 ? "" : formatScaled(report.timeUs(), 6)),
                    rowConsumer);
            case SbsLine.Rejected(SbsLine.Reject reason) ->
                countRejects(reason.name(), line.isBlank() ? 0 : 1);
          }
        });
  }

  /** Decodes a Beast stream, frame by frame. */
  void decodeBeast(Consumer<String> rowConsumer) {
    rowConsumer.accept(FRAME_HEADER);
    BeastStream stream = new BeastStream();
    ModeSReports reports = new ModeSReports();
    byte[] chunk = file.readBytes(CHUNK_BYTES);
    BeastClock clock = new BeastClock(new BeastStream().add(chunk));
    Optional<ReceiverOutput> other = ReceiverOutput.BEAST_FRAMES.findOtherIn(chunk, chunk.length);
    for (; chunk.length > 0; chunk = file.readBytes(CHUNK_BYTES)) {
      for (BeastStream.Frame frame : stream.add(chunk)) {
        switch (ModeS.read(frame.bytes())) {
          case ModeS.Read(ModeS message) ->
              emitRow(
                  formatRow(frame, message, reports.report(message, clock.timeUs(frame))),
                  rowConsumer);
          case ModeS.Rejected(ModeS.Reject reason) -> countRejects(reason.name(), 1);
        }
      }
    }
    countRejects(other.map(Enum::name).orElse("SKIPPED_BYTES"), stream.skipped());
    countRejects("RECEIVER_STATUS", stream.statusFrames());
  }

  private static String formatRow(TargetReport report, String time) {
    Place place = report.place();
    return String.join(
        ",",
        formatNullable(report.trackNumber()),
        time,
        formatNullable(report.aircraft()),
        formatNullable(report.callsign()),
        place == null ? "" : formatScaled(place.latNanodegrees(), 9),
        place == null ? "" : formatScaled(place.lngNanodegrees(), 9),
        formatNullable(report.pressureFt()),
        formatScaled(report.speedMilliknots()),
        formatScaled(report.trackMillidegrees()),
        formatNullable(report.climbFpm()),
        formatNullable(report.geometricFt()),
        report.onGround() == null ? "" : report.onGround() ? "1" : "0",
        formatNullable(report.squawk()),
        formatNullable(report.clearedFt()));
  }

  /** Returns the row of one frame. Decoding its position may have required an earlier frame. */
  private static String formatRow(
      BeastStream.Frame frame, ModeS message, Optional<TargetReport> report) {
    Place place = report.map(TargetReport::place).orElse(null);
    FrameColumns columns = FrameColumns.of(message);
    return String.join(
        ",",
        String.valueOf(frame.type()),
        String.valueOf(frame.counter()),
        String.valueOf(frame.signal()),
        HexFormat.of().formatHex(frame.bytes()),
        String.valueOf(message.format()),
        TargetReport.hex(message.aircraft()),
        message.typeCode() < 0 ? "" : String.valueOf(message.typeCode()),
        columns.height(),
        columns.callsign(),
        columns.knots(),
        columns.track(),
        columns.climb(),
        message.format() == 17 || message.format() == 18 ? "True" : "",
        place == null ? "" : formatScaled(place.latNanodegrees(), 9),
        place == null ? "" : formatScaled(place.lngNanodegrees(), 9),
        columns.squawk());
  }

  /**
   * The CSV columns that depend on the content of a Mode S frame. A column that does not apply is
   * empty.
   */
  private record FrameColumns(
      String height, String callsign, String knots, String track, String climb, String squawk) {
    static FrameColumns of(ModeS message) {
      FrameColumns own = of(message.content());
      return switch (message.answer()) {
        case ModeS.Identification(String callsign) ->
            new FrameColumns(own.height, callsign, "", "", "", own.squawk);
        case TurnReport turn ->
            new FrameColumns(
                own.height,
                "",
                String.valueOf(turn.knots()),
                String.valueOf(turn.trackDegrees()),
                "",
                own.squawk);
        case null, default -> own;
      };
    }

    private static FrameColumns of(ModeS.Content content) {
      return switch (content) {
        case ModeS.Height(@Nullable Integer feet) ->
            new FrameColumns(formatNullable(feet), "", "", "", "", "");
        case ModeS.Airborne air ->
            new FrameColumns(formatNullable(air.heightFt()), "", "", "", "", "");
        case ModeS.Identification(String callsign) ->
            new FrameColumns("", callsign, "", "", "", "");
        case ModeS.Squawk(int code) ->
            new FrameColumns("", "", "", "", "", TargetReport.octal(code));
        case ModeS.Surface ground ->
            new FrameColumns(
                "",
                "",
                formatDouble(ground.knots()),
                formatScaled(ground.trackMillidegrees()),
                "",
                "");
        case ModeS.Velocity v ->
            new FrameColumns(
                "",
                "",
                formatDouble(v.knots()),
                formatDouble(v.trackDegrees()),
                formatNullable(v.climbFpm()),
                "");
        default -> new FrameColumns("", "", "", "", "", "");
      };
    }
  }

  private static String formatDouble(double value) {
    return Double.isNaN(value) ? "" : String.valueOf(value);
  }

  private static String formatNullable(@Nullable Object value) {
    return value == null ? "" : value.toString();
  }

  private static String formatScaled(@Nullable Integer thousandths) {
    return thousandths == null ? "" : formatScaled(thousandths, 3);
  }

  private static String formatScaled(long value, int digits) {
    return BigDecimal.valueOf(value, digits).stripTrailingZeros().toPlainString();
  }
}
