package hotline.spreadsheet;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which imported flights a sheet should list. A party can have several sheets for one date,
 * such as its flights and its firing areas. A sheet revises those whose flights it still has.
 */
final class RevisedSheet {
  private final NavigableSet<String> revised = new TreeSet<>();
  private final Set<LocalDate> dates = new HashSet<>();
  private final Set<String> kinds = new HashSet<>();
  private final String id;

  /**
   * Examines a sheet.
   *
   * @param rows its rows, without the cancellations
   * @param listed the declared flights that these rows describe
   */
  RevisedSheet(List<RowReader> rows, List<DeclaredFlight> listed) {
    for (RowReader row : rows) {
      Stream.ofNullable(row.date).forEach(dates::add);
      Stream.ofNullable(row.flight).map(RevisedSheet::kindOf).forEach(kinds::add);
    }
    for (DeclaredFlight each : listed) {
      Stream.ofNullable(each.imported()).map(RevisedSheet::kindOf).forEach(kinds::add);
      Stream.ofNullable(sheetOf(each)).forEach(revised::add);
    }
    id =
        revised.isEmpty()
            ? RowDecision.digest(
                rows.stream().map(row -> row.content).collect(Collectors.joining()))
            : revised.getFirst();
  }

  private static String kindOf(FlightRow row) {
    return row.category() + " " + row.route();
  }

  private static @Nullable String sheetOf(@Nullable DeclaredFlight flight) {
    FlightRow row = flight == null ? null : flight.imported();
    return row == null ? null : row.sheet();
  }

  /** Returns the sheet of a row that amends a flight, or that declares a new one. */
  String idFor(@Nullable DeclaredFlight amended) {
    String own = sheetOf(amended);
    return own == null ? id : own;
  }

  /**
   * Returns whether a flight belongs in this sheet. If the origin of either is unknown, it does if
   * the sheet has a route, or an area, of its category.
   */
  boolean shouldList(DeclaredFlight flight) {
    FlightRow row = flight.imported();
    if (row == null || SortieIdentity.of(row).isPresent() || !dates.contains(row.date())) {
      return false;
    }
    return (row.sheet() == null || revised.isEmpty())
        ? kinds.contains(kindOf(row))
        : revised.contains(row.sheet());
  }
}
