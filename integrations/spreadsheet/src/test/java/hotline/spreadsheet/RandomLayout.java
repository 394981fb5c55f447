package hotline.spreadsheet;

import hotline.spreadsheet.RandomPlan.Flight;
import hotline.spreadsheet.RandomPlan.Trap;
import hotline.testkit.Chance;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/** Writes a {@link RandomPlan} in a random layout and language, as a workbook or as a CSV file. */
final class RandomLayout {
  private static final List<String> LANGUAGES = List.of("en", "ru", "tr", "ar");

  /** A cell. If it has a number format, its text is a number. */
  private record Cell(String text, String format) {}

  /**
   * A column.
   *
   * @param group the heading above this one and its neighbours; may be empty
   * @param merges whether equal cells in adjacent rows are merged
   */
  private record Column(
      String group, String heading, boolean merges, Function<Flight, Cell> value) {}

  private final Chance random;
  private final RandomPlan plan;
  private final boolean isWorkbook;
  private final int language;
  private final List<List<Cell>> rows = new ArrayList<>();
  private final List<int[]> merges = new ArrayList<>();
  private final List<Integer> struckRows = new ArrayList<>();
  private final List<Integer> hiddenRows = new ArrayList<>();
  private final List<Column> columns = new ArrayList<>();

  /** Lays a plan out, and gives it saved answers that the sheet contradicts or needs. */
  RandomLayout(Chance random, RandomPlan plan, boolean isWorkbook) {
    this.random = random;
    this.plan = plan;
    this.isWorkbook = isWorkbook;
    language = (int) random.between(0, 3);

    String datePlace = random.pick(List.of("column", "column", "title", "nowhere"));
    String zonePlace = random.pick(List.of("heading", "title", "cell", "column", "nowhere"));
    String unitPlace =
        random.pick(
            List.of("heading", "title", "cell", plan.groups.size() > 1 ? "cell" : "nowhere"));
    if (!zonePlace.equals("nowhere") && random.oneIn(2)) {
      plan.savedAnswers.put("zone", random.pick(List.of("UTC", "+01:00")));
    }
    if (!unitPlace.equals("nowhere") && random.oneIn(2)) {
      plan.savedAnswers.put("height-unit", random.pick(List.of("ft", "m")));
    }
    if (datePlace.equals("title")) {
      addTitle(
          word("Flying programme for|План полётов на|Uçuş planı|خطة الطيران") + " " + longDate());
    }
    if (zonePlace.equals("title")) {
      addTitle(word("All times|Время|Saatler|التوقيت") + " " + zoneName());
    }
    for (RandomPlan.Group group : plan.groups) {
      if (unitPlace.equals("title")) {
        addTitle(word("Heights in|Высоты в|İrtifalar|الارتفاعات") + " " + group.unit() + " AMSL");
      }
      columns.clear();
      add("", word("Call sign|Позывной|Çağrı adı|رمز النداء"), flight -> text(flight.label()));
      if (datePlace.equals("column")) {
        addDate();
      }
      addTimes(zonePlace);
      addPoints(group.flights().getFirst().points().size());
      addHeights(group.unit(), unitPlace);
      addOtherColumns(group.flights());
      addTable(group.flights());
      rows.add(List.of());
    }
  }

  private String word(String translations) {
    return translations.split("\\|", -1)[language];
  }

  private Locale locale() {
    return Locale.of(LANGUAGES.get(language));
  }

  private String longDate() {
    return DateTimeFormatter.ofPattern("d MMMM yyyy", locale()).format(plan.day);
  }

  private String zoneName() {
    int hours = plan.zone.getTotalSeconds() / 3_600;
    return hours == 0 ? "UTC" : String.format(Locale.ROOT, "UTC%+d", hours);
  }

  private static Cell text(String text) {
    return new Cell(text, "");
  }

  /** Returns a number with a suffix, which a workbook keeps in the number format. */
  private Cell number(Object value, String suffix) {
    return isWorkbook
        ? new Cell(value.toString(), suffix.isEmpty() ? "General" : "0\"" + suffix + "\"")
        : text(value + suffix);
  }

  private void add(String group, String heading, Function<Flight, Cell> value) {
    columns.add(new Column(group, heading, false, value));
  }

  private void addTitle(String title) {
    rows.add(List.of(text(title)));
  }

  private void addDate() {
    String pattern = random.pick(List.of("yyyy-MM-dd", "dd.MM.yyyy", "dd/MM/yyyy"));
    Cell cell =
        isWorkbook && random.oneIn(2)
            ? new Cell("" + (plan.day.toEpochDay() + 25_569), "dd/mm/yyyy")
            : text(
                random.oneIn(3)
                    ? longDate()
                    : DateTimeFormatter.ofPattern(pattern).format(plan.day));
    columns.add(new Column("", word("Date|Дата|Tarih|التاريخ"), random.oneIn(2), _ -> cell));
  }

  private void addTimes(String zonePlace) {
    String inHeading = zonePlace.equals("heading") ? " (" + zoneName() + ")" : "";
    String inCell = zonePlace.equals("cell") ? " " + zoneName() : "";
    String time = word("Time|Время|Saat|الوقت") + inHeading;
    boolean isNumeric = isWorkbook && random.oneIn(2);
    String pattern = random.oneIn(2) ? "%02d:%02d" : "%02d%02d";
    Function<LocalDateTime, Cell> cellOf =
        at -> {
          long minutes = Duration.between(plan.day.atStartOfDay(), at).toMinutes();
          return isNumeric
              ? new Cell(
                  "" + minutes / 1_440.0, inCell.isEmpty() ? "hh:mm" : "hh:mm\"" + inCell + "\"")
              : text(String.format(Locale.ROOT, pattern, minutes / 60, minutes % 60));
        };
    String suffix = isNumeric ? "" : inCell;
    Function<Cell, Cell> marked = cell -> new Cell(cell.text() + suffix, cell.format());
    if (!isNumeric && random.oneIn(3)) {
      add(
          "",
          time,
          f -> text(cellOf.apply(f.start()).text() + "-" + cellOf.apply(f.end()).text() + suffix));
    } else {
      add(time, word("Start|Начало|Başlangıç|البداية"), f -> marked.apply(cellOf.apply(f.start())));
      add(time, word("End|Конец|Bitiş|النهاية"), f -> marked.apply(cellOf.apply(f.end())));
    }
    if (zonePlace.equals("column")) {
      String heading = word("Time zone|Часовой пояс|Saat dilimi|المنطقة الزمنية");
      columns.add(new Column("", heading, random.oneIn(2), _ -> text(zoneName())));
    }
  }

  private void addPoints(int count) {
    long notation = random.between(0, 2);
    for (int i = 0; i < count; i++) {
      int index = i;
      String name =
          count == 1
              ? word("Position|Район|Konum|الموقع")
              : i == 0
                  ? word("From|Откуда|Nereden|من")
                  : i == count - 1
                      ? word("To|Куда|Nereye|إلى")
                      : word("Via|Через|Ara nokta|عبر") + " " + i;
      ToLongFunction<Flight> lat = flight -> flight.points().get(index).latNanodegrees();
      ToLongFunction<Flight> lng = flight -> flight.points().get(index).lngNanodegrees();
      if (notation == 0) {
        add("", name, f -> text(decimal(lat.applyAsLong(f)) + ", " + decimal(lng.applyAsLong(f))));
      } else {
        addAngle(name, word("Lat|Широта|Enlem|خط العرض"), lat, notation == 1 ? "" : "NS");
        addAngle(name, word("Lon|Долгота|Boylam|خط الطول"), lng, notation == 1 ? "" : "EW");
      }
    }
    boolean isInHeading = random.oneIn(2);
    columns.add(
        new Column(
            "",
            word("Radius|Радиус|Yarıçap|نصف القطر") + (isInHeading ? " (NM)" : ""),
            random.oneIn(2),
            flight -> number(flight.radiusNm(), isInHeading ? "" : " NM")));
  }

  private static String decimal(long nanodegrees) {
    return BigDecimal.valueOf(nanodegrees, 9).stripTrailingZeros().toPlainString();
  }

  private void addAngle(String point, String axis, ToLongFunction<Flight> angle, String letters) {
    if (letters.isEmpty()) {
      add(point, axis, flight -> number(decimal(angle.applyAsLong(flight)), ""));
      return;
    }
    ToLongFunction<Flight> minutes = f -> Math.abs(angle.applyAsLong(f)) * 60 / 1_000_000_000;
    add(point, axis, f -> number(minutes.applyAsLong(f) / 60, ""));
    add(point, axis + " " + word("min|мин|dk|دقيقة"), f -> number(minutes.applyAsLong(f) % 60, ""));
    add(
        point,
        letters.charAt(0) + "/" + letters.charAt(1),
        f -> text("" + letters.charAt(angle.applyAsLong(f) < 0 ? 1 : 0)));
  }

  private void addHeights(String unit, String unitPlace) {
    String inCell = unitPlace.equals("cell") ? " " + unit + " AMSL" : "";
    String height =
        word("Height|Высота|İrtifa|الارتفاع")
            + (unitPlace.equals("heading") ? " (" + unit + " AMSL)" : "");
    if (random.oneIn(3)) {
      add("", height, flight -> text(flight.floor() + "-" + flight.ceiling() + inCell));
    } else {
      add(height, word("Floor|Нижняя|Taban|الأدنى"), flight -> number(flight.floor(), inCell));
      add(height, word("Ceiling|Верхняя|Tavan|الأعلى"), flight -> number(flight.ceiling(), inCell));
    }
  }

  private void addOtherColumns(List<Flight> flights) {
    add("", word("Fuel|Топливо|Yakıt|الوقود"), flight -> number(flight.ceiling(), ""));
    add(
        "",
        word("Remarks|Примечание|Açıklama|ملاحظات"),
        flight ->
            text(
                switch (flight.trap()) {
                  case NONE, REVISED_END -> "survey";
                  case HEIGHT_IN_REMARK -> "up to FL120";
                  case STRUCK, HIDDEN -> isWorkbook ? "" : "CNX";
                  case CANCELLED_IN_REMARK -> word("cancelled|отменён|iptal|ملغاة");
                }));
    if (flights.stream().anyMatch(flight -> flight.trap() == Trap.REVISED_END)) {
      add("", "Revised end", flight -> text(flight.trap() == Trap.REVISED_END ? "2359" : ""));
    }
  }

  private void addTable(List<Flight> flights) {
    boolean isUpperCase = random.oneIn(3);
    Function<String, Cell> heading = each -> text(isUpperCase ? each.toUpperCase(locale()) : each);
    if (random.oneIn(2)) {
      rows.add(
          columns.stream()
              .map(c -> heading.apply((c.group() + " " + c.heading()).strip()))
              .toList());
    } else {
      addGroupedHeadings(heading);
    }
    int first = rows.size();
    for (Flight flight : flights) {
      if (flight.trap() == Trap.STRUCK || flight.trap() == Trap.HIDDEN) {
        (flight.trap() == Trap.STRUCK ? struckRows : hiddenRows).add(rows.size());
      }
      rows.add(new ArrayList<>(columns.stream().map(c -> c.value().apply(flight)).toList()));
    }
    for (int column = 0; column < columns.size(); column++) {
      if (isWorkbook && columns.get(column).merges()) {
        mergeEqualCells(column, first);
      }
    }
  }

  private void addGroupedHeadings(Function<String, Cell> heading) {
    List<Cell> upper = new ArrayList<>();
    List<Cell> lower = new ArrayList<>();
    for (int column = 0; column < columns.size(); column++) {
      Column each = columns.get(column);
      boolean continues = column > 0 && columns.get(column - 1).group().equals(each.group());
      upper.add(
          heading.apply(each.group().isEmpty() ? each.heading() : continues ? "" : each.group()));
      lower.add(heading.apply(each.group().isEmpty() ? "" : each.heading()));
      if (each.group().isEmpty()) {
        merges.add(new int[] {rows.size(), column, rows.size() + 1, column});
      } else if (continues) {
        merges.getLast()[3] = column;
      } else {
        merges.add(new int[] {rows.size(), column, rows.size(), column});
      }
    }
    rows.addAll(List.of(upper, lower));
  }

  private void mergeEqualCells(int column, int firstRow) {
    int top = firstRow;
    for (int row = firstRow + 1; row <= rows.size(); row++) {
      boolean isEqual =
          row < rows.size() && rows.get(row).get(column).equals(rows.get(top).get(column));
      if (isEqual && !struckRows.contains(top)) {
        rows.get(row).set(column, text(""));
      } else {
        if (row - 1 > top) {
          merges.add(new int[] {top, column, row - 1, column});
        }
        top = row;
      }
    }
  }

  byte[] write() {
    return isWorkbook ? writeWorkbook() : toString().getBytes(StandardCharsets.UTF_8);
  }

  private byte[] writeWorkbook() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Workbook workbook = new Workbook(bytes, "Hotline", "1.0")) {
      Worksheet sheet = workbook.newWorksheet("Plan");
      for (int row = 0; row < rows.size(); row++) {
        for (int column = 0; column < rows.get(row).size(); column++) {
          Cell cell = rows.get(row).get(column);
          var style = sheet.style(row, column);
          if (!cell.format().isEmpty()) {
            sheet.value(row, column, new BigDecimal(cell.text()));
            style.format(cell.format());
          } else if (!cell.text().isEmpty()) {
            sheet.value(row, column, cell.text());
          }
          (struckRows.contains(row) ? style.strikethrough() : style).set();
        }
      }
      hiddenRows.forEach(sheet::hideRow);
      merges.forEach(each -> sheet.range(each[0], each[1], each[2], each[3]).merge());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  @Override
  public String toString() {
    return rows.stream()
        .map(row -> row.stream().map(Cell::text).collect(Collectors.joining(";")))
        .collect(Collectors.joining("\r\n"));
  }
}
