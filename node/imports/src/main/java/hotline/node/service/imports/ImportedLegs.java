package hotline.node.service.imports;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.api.input.SortieSetting;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.input.SortieText.Row;
import hotline.flight.Tolerances.Margin;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Writes an imported flight in the notation of {@link SortieText}. The flight begins and ends on
 * the ground. Neither format gives a width or a margin in time, so the party's defaults apply.
 */
final class ImportedLegs {
  /** The whole width of the corridor. */
  final String width;

  final Margin margin;

  private final List<Row> rows = new ArrayList<>();
  private final Map<Item, String> options = new EnumMap<>(Item.class);

  /**
   * Begins with a take-off.
   *
   * @param elevation the elevation of the place, or the empty string
   * @param uncertainSeconds what to add to the default margin
   * @param deviationMm how far the legs themselves may be from the route in the file
   */
  ImportedLegs(
      SortieAnswers answers,
      String place,
      String elevation,
      long uncertainSeconds,
      long deviationMm) {
    margin = answers.margin(TimeUnit.MINUTES.toMicros(Math.ceilDiv(uncertainSeconds, 60)));
    width = writeMm(answers.widthMm() + 2 * deviationMm);
    options.put(Item.WIDTH, width);
    options.put(Item.MARGIN, margin.write());
    answers.find(SortieSetting.RATE).ifPresent(rate -> options.put(Item.RATE, rate));
    rows.add(new Row(place, Map.of(Item.TAKE_OFF, elevation)));
  }

  /** Returns the margin after some time on the legs. */
  Duration marginAfter(Duration flown) {
    return Duration.of(margin.afterUs(TimeUnit.MICROSECONDS.convert(flown)), ChronoUnit.MICROS);
  }

  void flyTo(String place, String level, double knots) {
    String speed = String.format(Locale.ROOT, "%.1f kt", knots).replace(".0 ", " ");
    rows.add(new Row(place, Map.of(Item.LEVEL, level, Item.SPEED, speed)));
  }

  /** Adds a stay at the end of the previous leg. */
  void stay(String level, long seconds, long radiusMm) {
    rows.add(
        new Row(
            rows.getLast().place(),
            Map.of(
                Item.LEVEL,
                level,
                Item.STAY,
                writeSeconds(seconds),
                Item.RADIUS,
                writeMm(radiusMm))));
  }

  /** Lands at the end of the previous leg, and returns the text of the sortie. */
  String land(String elevation) {
    Row last = rows.getLast();
    if (last.find(Item.SPEED).isPresent()) {
      rows.set(rows.size() - 1, last.with(Item.LAND, elevation));
    } else {
      rows.add(new Row(last.place(), Map.of(Item.LAND, elevation)));
    }
    return new SortieText(rows, options).write();
  }

  /** Returns the name of a base in the setting for its elevation, such as {@code 4651N00655E}. */
  static String nameOf(Position position) {
    long lat = Math.round(Math.abs((double) position.latNanodegrees()) * 60e-9);
    long lng = Math.round(Math.abs((double) position.lngNanodegrees()) * 60e-9);
    return String.format(
        Locale.ROOT,
        "%02d%02d%s%03d%02d%s",
        lat / 60,
        lat % 60,
        position.latNanodegrees() < 0 ? "S" : "N",
        lng / 60,
        lng % 60,
        position.lngNanodegrees() < 0 ? "W" : "E");
  }

  /** Writes a position to the nearest 11 m. */
  static String write(Position position) {
    double lat = (double) position.latNanodegrees() / 1e9;
    double lng = (double) position.lngNanodegrees() / 1e9;
    return String.format(
        Locale.ROOT,
        "%.4f%s %.4f%s",
        Math.abs(lat),
        lat < 0 ? "S" : "N",
        Math.abs(lng),
        lng < 0 ? "W" : "E");
  }

  static String writeSeconds(long seconds) {
    return seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s";
  }

  /** Writes a distance, rounded up to a tenth of a nautical mile. */
  static String writeMm(long mm) {
    return BigDecimal.valueOf(mm)
            .divide(BigDecimal.valueOf(TypedDistance.NAUTICAL_MILE_MM), 1, RoundingMode.UP)
            .stripTrailingZeros()
            .toPlainString()
        + " NM";
  }
}
