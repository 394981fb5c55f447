package hotline.node.watch.encounter;

import hotline.api.input.TypedInput;
import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.api.view.traffic.SharedPositionAccess;
import hotline.text.BadInput;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the encounters from one instant up to, but excluding, another.
 *
 * @param kind null for all kinds
 * @param cell null for all places
 * @param withReported whether to include the encounters that rest on shared positions
 */
record EncounterSelection(
    Instant from,
    Instant to,
    @Nullable EncounterKind kind,
    boolean own,
    @Nullable Long cell,
    boolean withReported) {
  private static final Duration DEFAULT_PERIOD = Duration.ofDays(30);

  /** Reads the parameters of a query, and throws {@link BadInput} if one is invalid. */
  static EncounterSelection parse(
      String from, String to, String kind, boolean own, String cell, Instant now) {
    Instant end =
        to.isBlank()
            ? now.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1)
            : parseTime(to.strip(), 1, now);
    Instant start = from.isBlank() ? end.minus(DEFAULT_PERIOD) : parseTime(from.strip(), 0, now);
    if (!start.isBefore(end)) {
      throw new BadInput("encounters.error.order");
    }
    if (!cell.matches("[0-9]{0,9}")) {
      throw new BadInput("encounters.error.cell");
    }
    return new EncounterSelection(
        start,
        end,
        kind.isEmpty() ? null : parseKind(kind),
        own,
        cell.isEmpty() ? null : Long.valueOf(cell),
        !SharedPositionAccess.isWithheld());
  }

  private static Instant parseTime(String text, int daysAfterDate, Instant now) {
    try {
      return text.matches("\\d{4}-\\d\\d-\\d\\d")
          ? LocalDate.parse(text).plusDays(daysAfterDate).atStartOfDay(ZoneOffset.UTC).toInstant()
          : TypedInput.parsePast(text, now);
    } catch (DateTimeException | BadInput _) {
      throw new BadInput("encounters.error.time", text);
    }
  }

  private static EncounterKind parseKind(String text) {
    return Stream.of(EncounterKind.values())
        .filter(each -> each.name().equalsIgnoreCase(text.replace('-', '_')))
        .findFirst()
        .orElseThrow(() ->
            new BadInput(
                "encounters.error.kind",
                Stream.of(EncounterKind.values()).map(EncounterTable::wordOf).toList()));
  }
}
