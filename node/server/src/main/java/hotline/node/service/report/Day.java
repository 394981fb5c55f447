package hotline.node.service.report;

import hotline.text.BadInput;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A date in UTC. */
record Day(LocalDate date) {
  /** Reads a date, or a word for a day near the present. */
  static Day parse(String text, Instant now) {
    LocalDate today = of(now).date;
    try {
      return new Day(
          switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "yesterday" -> today.minusDays(1);
            case "today" -> today;
            case "tomorrow" -> today.plusDays(1);
            case String date when date.matches("2\\d{3}-.*") -> LocalDate.parse(date);
            default -> throw new BadInput("report.bad-day");
          });
    } catch (DateTimeParseException _) {
      throw new BadInput("report.bad-day");
    }
  }

  static Day of(Instant at) {
    return new Day(LocalDate.ofInstant(at, ZoneOffset.UTC));
  }

  Day plus(int days) {
    return new Day(date.plusDays(days));
  }

  Instant start() {
    return date.atStartOfDay(ZoneOffset.UTC).toInstant();
  }

  Instant end() {
    return plus(1).start();
  }

  /** Returns whether a period reaches into this day. A period without an end never ends. */
  boolean overlaps(Instant from, @Nullable Instant until) {
    return from.isBefore(end()) && (until == null || until.isAfter(start()));
  }

  @Override
  public String toString() {
    return date.toString();
  }
}
