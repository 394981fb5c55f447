package hotline.spreadsheet;

import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.spreadsheet.layout.ColumnMap;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a row whose route is in the notation of {@link SortieText}. Its heights and its end are
 * optional: the heights apply to legs that have none, and the end gives or confirms the speed.
 */
final class RowSortie {
  private final RowCells cells;

  /** The fields that can hold places, in the order of flight. */
  private final List<String> fields = new ArrayList<>(List.of("from", "where"));

  private @Nullable SortieText typed;

  RowSortie(RowCells cells) {
    this.cells = cells;
    Stream.of("via", "point", "corner").map(cells.columns::points).forEach(fields::addAll);
    fields.add("to");
  }

  /** Returns the first field that uses the notation, or empty if the row is not a sortie. */
  Optional<String> findField() {
    return fields.stream()
        .filter(field ->
            Optional.ofNullable(cells.cell(field))
                .filter(cell -> SortieText.isSortie(List.of(cell.text())))
                .isPresent())
        .findFirst();
  }

  /** Reads the sortie, or records the errors and returns empty. */
  Optional<EnteredFlight> read(String field, RowTimes times, LocalDate day) {
    Optional<Instant> start = cells.attempt("start", () -> times.readStart(day));
    cells.start = start.orElse(null);
    Optional<Instant> end =
        start
            .filter(_ -> times.hasEnd())
            .flatMap(from -> cells.attempt("end", () -> times.readEnd(day, from)));
    Optional<RowHeights.Band> band =
        Stream.of("floor", "ceiling", "level").anyMatch(cells::has)
            ? new RowHeights(cells).readBand()
            : Optional.empty();
    Stream.concat(
            Stream.of("radius"),
            fields.stream().map(each -> ColumnMap.coordinateOf(each, "latitude")))
        .filter(cells::has)
        .forEach(each -> cells.faults.add(cells.at(each, Sentence.of("spreadsheet.sortie-cell"))));
    if (!cells.faults.isEmpty()) {
      return Optional.empty();
    }
    Optional<EnteredFlight> sortie =
        cells.attempt(
            field,
            () ->
                cells.table.sorties.apply(
                    new NoticeRequest.Route(
                        List.of(typed().write()),
                        null,
                        band.map(RowHeights.Band::floor).orElse(null),
                        band.map(RowHeights.Band::ceiling).orElse(null),
                        start.orElseThrow().toString(),
                        end.map(Instant::toString).orElse(null),
                        null)));
    sortie.ifPresent(each ->
        NominalBand.warnOfLegsBelowTheirBase(each, cells.input)
            .forEach(warning -> cells.warn(field, warning)));
    return sortie;
  }

  /**
   * Returns the text of the sortie that was read, without the tolerances, the take-off and the
   * landing that the node has supplied. The row then stays the same when the defaults change, and
   * an amendment keeps the tolerances of its flight.
   */
  String withoutDefaults(EnteredFlight sortie) {
    SortieText stated = typed();
    SortieText built = SortieText.parse(List.of(sortie.where()));
    List<SortieText.Row> rows = new ArrayList<>(built.rows().subList(0, stated.rows().size()));
    if (stated.rows().getFirst().find(Item.TAKE_OFF).isEmpty()) {
      rows.set(0, rows.getFirst().without(Item.TAKE_OFF));
    }
    if (stated.rows().getLast().find(Item.LAND).isEmpty()) {
      rows.add(rows.removeLast().without(Item.LAND));
    }
    return new SortieText(rows, stated.options()).write();
  }

  private SortieText typed() {
    if (typed == null) {
      typed = readText();
    }
    return typed;
  }

  /**
   * Joins the cells. A departure or a destination that the route repeats counts once.
   *
   * @throws BadInput if the cells are not in the notation
   */
  private SortieText readText() {
    SortieText text = SortieText.parse(fields.stream().map(cells::text).toList());
    List<SortieText.Row> rows = new ArrayList<>(text.rows());
    if (cells.has("from") && rows.size() > 1 && repeats(rows.getFirst(), rows.get(1))) {
      rows.removeFirst();
    }
    if (cells.has("to") && rows.size() > 1 && repeats(rows.getLast(), rows.get(rows.size() - 2))) {
      rows.removeLast();
    }
    rows.replaceAll(cells.placeNames::resolve);
    if (!text.usesDct()) {
      // Every airport is looked up first, so that the question lists all of them.
      for (SortieText.Row row : rows) {
        var _ = cells.table.airports.note(row.place());
      }
      rows.replaceAll(
          row -> new SortieText.Row(cells.table.airports.qualify(row.place()), row.items()));
    }
    SortieText joined = new SortieText(rows, text.options(), text.usesDct());
    if (!SortieText.isSortie(List.of(joined.write()))) {
      throw new BadInput("input.sortie.brackets");
    }
    return joined;
  }

  private static boolean repeats(SortieText.Row end, SortieText.Row neighbour) {
    return end.items().isEmpty() && end.place().equalsIgnoreCase(neighbour.place());
  }
}
