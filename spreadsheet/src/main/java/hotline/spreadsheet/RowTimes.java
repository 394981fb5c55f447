package hotline.spreadsheet;

import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedTime;
import hotline.text.BadInput;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the dates, times of day and zones of a sheet. Its methods throw {@link BadInput}. */
final class RowTimes {
  private static final Pattern TIME_PATTERN =
      Pattern.compile(
          "(?:(?<date>.{6,}?)[T ,]+)?(?<time>\\d\\d?[:H]\\d\\d(?::\\d\\d)?(?: ?[AP]M)?|\\d{3,4}"
              + "|(?!0\\.)\\d\\d?\\.\\d\\d)(?:(?<=:\\d\\d:\\d\\d)\\.0+)?"
              + " ?(?<zone>Z|(?:UTC|GMT)(?:[-+][\\d:]+)?|\\+\\d\\d:?\\d\\d"
              + "|(?<=T\\d\\d:\\d\\d|:\\d\\d:\\d\\d)-\\d\\d:?\\d\\d)?(?:LT?)?");
  private static final Pattern NUMERIC_DATE_PATTERN =
      Pattern.compile("(\\d\\d?)([-/.])(\\d\\d?)\\2(\\d\\d|\\d{4})");
  private static final long DAY_US = 86_400_000_000L;

  private RowTimes() {}

  /** A parsed time cell. The date and the time zone are null if the cell does not give them. */
  record Clock(@Nullable String date, int secondOfDay, @Nullable String zone) {}

  static Clock parseClock(String text) {
    Matcher clock = TIME_PATTERN.matcher(normalise(text));
    // Reject a plain date such as "4 Mar 2027", whose year would otherwise be read as 20:27.
    if (!clock.matches() || text.matches("\\d+\\W*\\p{L}{3,}\\W+\\d{4}")) {
      throw new BadInput("spreadsheet.time");
    }
    String time = clock.group("time").replaceFirst("^\\d{3}$", "0$0").replace('.', ':');
    int second = TypedTime.secondOfDay(time).orElseThrow(() -> new BadInput("spreadsheet.time"));
    return new Clock(clock.group("date"), second, clock.group("zone"));
  }

  /** Parses a date, and calls {@code order} only if the order of its parts is ambiguous. */
  static LocalDate parseDate(String text, long nowUs, Supplier<String> order) {
    String date = normalise(text).replaceFirst("[T ]+\\d\\d?:\\d\\d[\\d:.+]* ?(Z|[AP]M)?$", "");
    Matcher numeric = NUMERIC_DATE_PATTERN.matcher(date);
    if (numeric.matches()) {
      String first = numeric.group(1);
      String second = numeric.group(3);
      String last = numeric.group(4);
      int a = Integer.parseInt(first);
      int b = Integer.parseInt(second);
      boolean isShortYear = last.length() == 2;
      if (isShortYear || (a != b && a <= 12 && b <= 12 && !numeric.group(2).equals("."))) {
        String year = isShortYear ? "20" + last : last;
        date =
            switch (order.get()) {
              case "DMY" -> year + "-" + second + "-" + first;
              case "MDY" -> year + "-" + first + "-" + second;
              default -> "20" + first + "-" + second + "-" + last;
            };
      }
    }
    date = date.replaceFirst("^(\\d\\d?[- ]?[A-Z]{3}[- ]?)(\\d\\d)$", "$120$2");
    // Reject relative dates such as "tomorrow", which would change meaning at a later import.
    Long us = TypedTime.read(date + " 00:00", nowUs).asOptional().orElse(null);
    if (us == null || !date.matches(".*\\d.*") || us % DAY_US != 0) {
      throw new BadInput("spreadsheet.date");
    }
    return LocalDate.ofEpochDay(us / DAY_US);
  }

  /**
   * Parses a UTC offset or a region such as {@code Africa/Juba}. Abbreviations such as CST are
   * rejected, because they are ambiguous.
   */
  static ZoneId parseZone(String text) {
    String zone = text.replace(" ", "").replaceFirst("([-+])(\\d:)", "$10$2");
    try {
      if (zone.matches("(?i)Z|(UTC|GMT)?([-+][\\d:]+)?")) {
        return ZoneId.of(zone.toUpperCase(Locale.ROOT));
      }
      return ZoneId.of(zone.contains("/") && !zone.startsWith("Etc/") ? zone : "");
    } catch (DateTimeException e) {
      throw new BadInput("spreadsheet.ask.zone");
    }
  }

  static Instant toInstant(LocalDate date, int secondOfDay, ZoneId zone) {
    LocalDateTime local = date.atStartOfDay().plusSeconds(secondOfDay);
    List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
    if (offsets.size() != 1) {
      throw new BadInput("spreadsheet.clock-change");
    }
    return local.toInstant(offsets.getFirst());
  }

  private static String normalise(String text) {
    if (text.length() > Typed.LENGTH_MAX) {
      throw new BadInput("input.too-long", Typed.LENGTH_MAX);
    }
    StringBuilder plain = new StringBuilder();
    text.chars()
        .forEach(
            c -> plain.append((char) (Character.isDigit(c) ? '0' + Character.digit(c, 10) : c)));
    return plain.toString().toUpperCase(Locale.ROOT).replaceAll("\\s+", " ");
  }
}
