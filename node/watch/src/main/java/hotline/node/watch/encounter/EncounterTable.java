package hotline.node.watch.encounter;

import static hotline.airspace.typed.TypedDistance.NAUTICAL_MILE_MM;

import hotline.api.view.traffic.EncounterViews.EncounterAircraft;
import hotline.api.view.traffic.EncounterViews.EncounterPlace;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.traffic.csv.CsvColumns;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes encounters as CSV that a spreadsheet can open safely. This class is not thread-safe. */
public final class EncounterTable {

  /** The byte order mark makes Excel read the file as UTF-8. */
  private static final String HEADER =
      "\uFEFFtime,kind,number,reported_by,aircraft,tracks,ours,area,lat_deg,lon_deg,"
          + "closest_nm,closest_ft,findings,alarms,warning_s,advice,acknowledged_s,nuisance\r\n";

  /**
   * Matches the start of text that a spreadsheet could take for a formula, a number, a date or a
   * truth value.
   */
  private static final Pattern CONVERTED_START =
      Pattern.compile(
          "(?i)\\P{L}|(true|false)$|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\\p{L}*[-\\d ./,]+$");

  /** A spreadsheet that expects semicolons begins a new cell after each, even within quotes. */
  private static final Pattern INNER_FORMULA = Pattern.compile(";(?=[ \"]*[-=+@])");

  private static final Pattern CONTROL_CHARACTER = Pattern.compile("\\p{Cc}");

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  public EncounterTable() {
    write(HEADER);
  }

  /** Adds a row that is dated by its instant. */
  public void add(LoggedEncounter row) {
    add(row.at().truncatedTo(ChronoUnit.SECONDS).toString(), row);
  }

  /** Adds a row with the given time, for a recording that has no dates. */
  public void add(String time, LoggedEncounter row) {
    EncounterPlace place = row.place();
    Long closestMm = row.closestMm();
    write(
        String.join(
                ",",
                time,
                wordOf(row.kind()),
                Long.toString(row.number()),
                text(row.reportedBy()),
                list(row.aircraft(), EncounterAircraft::name),
                list(row.aircraft(), EncounterAircraft::track),
                row.concernsUs() ? "yes" : "no",
                text(row.area()),
                place == null ? "" : decimal(place.latNanodegrees() / 1e9, 5),
                place == null ? "" : decimal(place.lngNanodegrees() / 1e9, 5),
                closestMm == null ? "" : decimal(closestMm / (double) NAUTICAL_MILE_MM, 3),
                Objects.toString(row.closestFt(), ""),
                list(row.findings(), EncounterTable::wordOf),
                Integer.toString(row.alarms()),
                Objects.toString(row.warningS(), ""),
                list(row.advice(), each -> each.describe().toString()),
                Objects.toString(row.acknowledgedS(), ""),
                row.nuisance() ? "yes" : "no")
            + "\r\n");
  }

  public byte[] toBytes() {
    return bytes.toByteArray();
  }

  private void write(String line) {
    bytes.writeBytes(line.getBytes(StandardCharsets.UTF_8));
  }

  static String wordOf(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String decimal(double value, int digits) {
    return BigDecimal.valueOf(value).setScale(digits, RoundingMode.HALF_EVEN).toPlainString();
  }

  private static <T> String list(List<T> items, Function<T, String> toText) {
    return text(items.stream().map(toText).collect(Collectors.joining(" | ")));
  }

  private static String text(@Nullable String value) {
    String line = CONTROL_CHARACTER.matcher(Objects.requireNonNullElse(value, "")).replaceAll(" ");
    return CsvColumns.cell(
        (CONVERTED_START.matcher(line).lookingAt() ? "'" : "")
            + INNER_FORMULA.matcher(line).replaceAll(";'"));
  }
}
