package hotline.spreadsheet;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What identifies a sortie from a planning program. A flight plan has no ID, so later messages
 * repeat these values. They are stored as the date and the ref of a {@link FlightRow}, as in {@code
 * RLF21 LSZB0800 LSZR +20}, and so survive an export to a workbook.
 *
 * @param filed the off-block time that was first filed, in UTC
 * @param delay the total delay that has been notified since
 */
record SortieIdentity(
    String label, String departure, String destination, LocalDateTime filed, Duration delay) {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HHmm", Locale.ROOT);
  private static final Pattern REF =
      Pattern.compile(
          "(?:(.+) )?([A-Z]{3,4})([01]\\d|2[0-3])([0-5]\\d) ([A-Z\\d]{4,8})(?: \\+(\\d{1,6}))?");

  /** Returns the identity of a row, or empty if the row comes from a spreadsheet. */
  static Optional<SortieIdentity> of(FlightRow row) {
    Matcher ref = REF.matcher(row.ref());
    if (!row.hasSortieText() || !ref.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new SortieIdentity(
            ref.group(1) == null ? "" : ref.group(1),
            ref.group(2),
            ref.group(5),
            row.date().atTime(Integer.parseInt(ref.group(3)), Integer.parseInt(ref.group(4))),
            Duration.ofMinutes(ref.group(6) == null ? 0 : Long.parseLong(ref.group(6)))));
  }

  String ref() {
    return (label + " " + departure + TIME.format(filed) + " " + destination).strip()
        + (delay.isZero() ? "" : " +" + delay.toMinutes());
  }

  /** Returns the off-block time that was last notified. */
  LocalDateTime offBlocks() {
    return filed.plus(delay);
  }

  /** Returns whether a date of flight is the filed one, or one to which delays have led. */
  boolean isOn(LocalDate day) {
    return !day.isBefore(filed.toLocalDate()) && !day.isAfter(offBlocks().toLocalDate());
  }

  SortieIdentity delayedTo(LocalDateTime time) {
    return new SortieIdentity(label, departure, destination, filed, Duration.between(filed, time));
  }

  /** Returns a row with this identity, whose times are shifted by the given amount. */
  FlightRow applyTo(FlightRow row, Duration shift) {
    return new FlightRow(
        ref(),
        filed.toLocalDate(),
        row.label(),
        row.category(),
        row.points(),
        row.route(),
        row.radius(),
        row.floor(),
        row.ceiling(),
        row.start().plus(shift),
        row.end().plus(shift));
  }
}
