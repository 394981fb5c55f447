package hotline.spreadsheet;

import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDuration;
import hotline.spreadsheet.Answers.Source;
import hotline.spreadsheet.Answers.Statement;
import hotline.spreadsheet.Answers.Statements;
import hotline.spreadsheet.layout.Term;
import hotline.spreadsheet.layout.Weekdays;
import hotline.spreadsheet.table.Grid;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Reads the date, the start and the end of one row. Its methods throw {@link BadInput}. */
final class RowTimes {
  /** A flight whose end is not clearly dated is doubtful if it lasts at least this long. */
  private static final Duration SUSPICIOUS_DURATION = Duration.ofHours(20);

  private static final int EVENING_SECOND = 18 * 3_600;
  private static final int MORNING_SECOND = 6 * 3_600;

  private final RowCells cells;
  private final TableContext table;
  private boolean isDateShared;
  private boolean usesAnsweredDate;
  private boolean usesAnsweredZone;
  private boolean usesLocalTime;
  private ZoneId startZone = ZoneOffset.UTC;

  RowTimes(RowCells cells) {
    this.cells = cells;
    table = cells.table;
  }

  /** Returns whether the date comes from the officer's answer. */
  boolean usesAnsweredDate() {
    return usesAnsweredDate;
  }

  /** Returns whether a time was read in a zone that may be that of another place. */
  boolean usesLocalTime() {
    return usesLocalTime;
  }

  /** Returns the field to which an error in the date belongs. */
  String dateField() {
    return cells.columns.has("date") ? "date" : "start";
  }

  LocalDate readDate() {
    String own = "";
    if (cells.columns.has("date")) {
      own = cells.required("date");
    } else if (cells.has("start")) {
      own = clocks().getFirst().date();
    }
    Set<String> titled = cells.titles.on(Titles.Subject.DATE);
    Statements stated =
        new Statements()
            .add(Source.CELL, own.isEmpty() ? "" : table.parseDate(own).toString())
            .add(Source.TITLE, titled.contains(Dates.UNCLEAR) ? Set.of() : titled);
    UnaryOperator<String> canonical = text -> table.parseDate(text).toString();
    Statement date = cells.answers.resolve("date-default", List.of(), stated, Set.of(), canonical);
    isDateShared = date.source() != Source.CELL || cells.is("date", Grid.Trait.MERGED);
    usesAnsweredDate = date.source() == Source.ANSWER;
    return table.parseDate(date.value());
  }

  /** Returns whether the row's days of the week, if it has that column, include a date. */
  boolean fliesOn(LocalDate day) {
    if (!cells.columns.has("days") || (cells.has("date") && !cells.has("days"))) {
      return true;
    }
    Set<DayOfWeek> days =
        Weekdays.parse(cells.required("days")).orElseThrow(() -> new BadInput("spreadsheet.days"));
    boolean isIncluded = days.contains(day.getDayOfWeek());
    if (cells.has("date") && !isIncluded) {
      throw new BadInput("spreadsheet.weekday");
    }
    if (cells.has("date") && days.size() > 1) {
      cells.warn("days", Sentence.of("spreadsheet.one-date"));
    }
    return isIncluded;
  }

  /** Returns the start and, if its cell holds a range, the end. */
  private List<Clock> clocks() {
    List<Clock> range = cells.has("end") ? List.of() : Clock.parseRange(cells.required("start"));
    return range.isEmpty() ? List.of(clock("start")) : range;
  }

  private Clock clock(String field) {
    Grid.Cell cell = cells.cell(field);
    // The number 6.5 could mean 06:30 or 06:50.
    if (cell != null && cell.content() == Grid.Content.NUMBER && cell.text().contains(".")) {
      throw new BadInput("spreadsheet.time");
    }
    return Clock.parse(cells.required(field));
  }

  Instant readStart(LocalDate day) {
    Clock clock = clocks().getFirst();
    LocalDate own =
        clock.date().isEmpty() || !cells.has("date") ? day : table.parseDate(clock.date());
    if (!own.equals(day)) {
      cells.warn("start", Sentence.of("spreadsheet.other-date"));
    }
    warnIfDateHasOtherTime("date", clock);
    warnIfDayIsUnclear(day, clock);
    startZone = zone("start", clock, own);
    return toInstant(own, clock.second(), startZone);
  }

  private void warnIfDateHasOtherTime(String field, Clock clock) {
    String time = Dates.timeAfterDate(cells.text(field));
    int second = time.isEmpty() ? 0 : Clock.parse(time).second();
    if (second != 0 && second != clock.second()) {
      cells.warn(field, Sentence.of("spreadsheet.other-time"));
    }
  }

  /**
   * Warns about a start after midnight whose day is uncertain. If a formula has carried the start
   * past midnight, or it is typed as 25:00, the author may also have advanced the date. If one date
   * serves many rows, an early start that follows a late one may belong to the next day.
   */
  private void warnIfDayIsUnclear(LocalDate day, Clock clock) {
    boolean isUnclear;
    if (cells.is("start", Grid.Trait.HIDDEN_DAY)) {
      isUnclear = !isDateShared && !day.equals(table.lastPlainDate);
    } else if (clock.second() >= Clock.DAY_SECONDS) {
      isUnclear = true;
    } else {
      table.lastPlainDate = day;
      isUnclear =
          isDateShared
              && clock.second() < MORNING_SECOND
              && table.latestStartByDate.getOrDefault(day, 0) >= EVENING_SECOND;
    }
    table.latestStartByDate.merge(day, clock.second(), Math::max);
    if (isUnclear) {
      cells.warn("start", Sentence.of("spreadsheet.after-midnight"));
    }
  }

  /** Returns whether the row gives an end. Its start must be valid. */
  boolean hasEnd() {
    return cells.has("end") || cells.has("duration") || clocks().size() == 2;
  }

  Instant readEnd(LocalDate day, Instant start) {
    List<Clock> clocks = clocks();
    boolean isRange = clocks.size() == 2;
    Instant end;
    if (!isRange && !cells.has("end") && cells.has("duration")) {
      end = start.plus(readDuration());
      warnIfEndDateDiffers(LocalDate.ofInstant(end, startZone));
    } else {
      end = toEnd(isRange ? "start" : "end", isRange ? clocks.getLast() : clock("end"), day, start);
      Duration allowed = Duration.between(start, end).plusMinutes(1);
      if (cells.has("duration")
          && Typed.of(this::readDuration)
              .asOptional()
              .filter(d -> d.compareTo(allowed) < 0)
              .isEmpty()) {
        cells.warn("duration", Sentence.of("spreadsheet.duration-differs"));
      }
    }
    if (!end.isAfter(start)) {
      throw new BadInput("input.impossible.end-before-start", end.toString(), start.toString());
    }
    return end;
  }

  private Instant toEnd(String field, Clock clock, LocalDate rowDate, Instant start) {
    boolean isStartZoneAnswered = usesAnsweredZone;
    ZoneId zone = zone(field, clock, rowDate);
    if (isStartZoneAnswered != usesAnsweredZone
        && !zone.getRules().getOffset(start).equals(startZone.getRules().getOffset(start))) {
      cells.warn(field, Sentence.of("spreadsheet.zones-differ"));
    }
    warnIfDateHasOtherTime("end-date", clock);
    String stated = clock.date().isEmpty() ? cells.text("end-date") : clock.date();
    boolean hasHiddenDay = cells.is(field, Grid.Trait.HIDDEN_DAY);
    boolean isLate = clock.second() > Clock.DAY_SECONDS || hasHiddenDay;
    LocalDate day = isLate ? rowDate : LocalDate.ofInstant(start, zone);
    if (!stated.isEmpty() && !isLate) {
      day = table.parseDate(stated);
    }
    warnIfEndDateDiffers(isLate ? day.plusDays(1) : day);
    Instant end = toInstant(day, clock.second(), zone);
    boolean isOnNextDay = end.isBefore(start) && stated.isEmpty();
    if (isOnNextDay) {
      end = toInstant(day.plusDays(1), clock.second(), zone);
    }
    if (isLate
        && !hasHiddenDay
        && Duration.between(start, end).compareTo(SUSPICIOUS_DURATION) >= 0) {
      cells.warn(field, Sentence.of("spreadsheet.late-end"));
    }
    if (isOnNextDay || hasHiddenDay) {
      boolean isSuspicious = Duration.between(start, end).compareTo(SUSPICIOUS_DURATION) >= 0;
      (isSuspicious ? cells.warnings : cells.notes)
          .add(Sentence.of(isOnNextDay ? "spreadsheet.next-day" : "spreadsheet.hidden-day"));
    }
    if (isLate && !clock.date().isEmpty()) {
      throw new BadInput("spreadsheet.time");
    }
    return end;
  }

  private void warnIfEndDateDiffers(LocalDate day) {
    if (cells.has("end-date") && !table.parseDate(cells.text("end-date")).equals(day)) {
      cells.warn("end-date", Sentence.of("spreadsheet.other-date"));
    }
  }

  private Duration readDuration() {
    String text = cells.text("duration");
    if (text.matches("\\d\\d?:\\d\\d(:\\d\\d)?")) {
      return Duration.ofSeconds(Clock.parse(text).second());
    }
    Set<Term> terms = cells.columns.meaningOf(cells.columns.column("duration")).terms();
    boolean isInMinutes = terms.contains(Term.MIN) || terms.contains(Term.MINUTES);
    boolean isInHours = terms.contains(Term.HOURS) && !terms.contains(Term.NOTATION);
    // In hours, 1.30 could mean 78 or 90 minutes.
    if (isInMinutes != isInHours && text.matches("\\d{1,3}|\\d\\d?[.,](5|25|75)")) {
      text += isInMinutes ? " min" : " h";
    }
    return Duration.ofMillis(TypedDuration.us(text) / 1_000);
  }

  /**
   * Returns the zone of a time, on which the cell, column, heading, title and answer must agree.
   */
  private ZoneId zone(String field, Clock clock, LocalDate day) {
    LocalDateTime local = day.atStartOfDay().plusSeconds(clock.second());
    Set<String> ofHeading = table.zonesIn(cells.heading(field));
    Statements stated =
        new Statements()
            .add(Source.CELL, clock.zone())
            .add(
                Source.COLUMN,
                cells.has("time-zone") ? TimeZones.ofCell(cells.text("time-zone")) : "")
            .add(
                Source.HEADING,
                ofHeading.isEmpty() ? table.zonesIn(cells.heading("date")) : ofHeading)
            .add(Source.TITLE, cells.titles.on(Titles.Subject.ZONE));
    List<String> all = stated.values();
    Set<String> marks = all.stream().filter(TimeZones::isLocalMark).collect(Collectors.toSet());
    // A zone other than UTC explains what a mark of local time in another place means.
    List<String> explanations =
        all.stream().filter(each -> !marks.contains(each) && !TimeZones.isUtc(each)).toList();
    UnaryOperator<String> explain =
        each ->
            !marks.contains(each)
                ? each
                : explanations.stream()
                    .filter(zone -> TimeZones.allows(each, offsetOf(zone, local)))
                    .findFirst()
                    .orElse(TimeZones.LOCAL);
    if (marks.isEmpty() || !marks.containsAll(all)) {
      Statement chosen =
          cells.answers.resolve(
              "zone",
              List.of(),
              stated,
              table.sheetTitles.on(Titles.Subject.ZONE),
              each -> canonical(explain.apply(each), local));
      String zone = explain.apply(chosen.value());
      if (!TimeZones.isLocalMark(zone)) {
        usesAnsweredZone = chosen.source() == Source.ANSWER;
        // A column of zones has one zone for the row, although "local" may mean two.
        usesLocalTime |=
            usesAnsweredZone
                ? !TimeZones.isUtc(zone)
                : cells.has("time-zone") && marks.contains(TimeZones.LOCAL);
        return TimeZones.parse(zone);
      }
    }
    return answeredLocalZone(marks, marks.equals(ofHeading), local);
  }

  private static String canonical(String zone, LocalDateTime local) {
    return TimeZones.isLocalMark(zone) ? TimeZones.LOCAL : offsetOf(zone, local).getId();
  }

  private ZoneId answeredLocalZone(Set<String> marks, boolean isInHeading, LocalDateTime local) {
    String answer = cells.answers.require("zone", List.of());
    // UTC can be the local time, but an answer that was saved for unmarked times does not say so.
    boolean isDoubtful = !isInHeading && cells.answers.isSaved("zone") && TimeZones.isUtc(answer);
    if (isDoubtful
        || !marks.stream().allMatch(each -> TimeZones.allows(each, offsetOf(answer, local)))) {
      throw cells.answers.askAgain("zone", List.of(), marks);
    }
    usesAnsweredZone = true;
    usesLocalTime |= marks.contains(TimeZones.LOCAL);
    return TimeZones.parse(answer);
  }

  private static ZoneOffset offsetOf(String zone, LocalDateTime local) {
    return TimeZones.parse(zone).getRules().getOffset(local);
  }

  private static Instant toInstant(LocalDate date, int second, ZoneId zone) {
    LocalDateTime local = date.atStartOfDay().plusSeconds(second);
    List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
    if (offsets.size() != 1) {
      throw new BadInput("spreadsheet.clock-change");
    }
    return local.toInstant(offsets.getFirst());
  }
}
