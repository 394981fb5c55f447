package hotline.spreadsheet;

import hotline.spreadsheet.layout.CellShapes;
import hotline.spreadsheet.layout.SheetTable;
import hotline.spreadsheet.table.Grid;
import hotline.text.DisclosureWords;
import hotline.text.Sentence;
import hotline.text.Words;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a row says about being exact or broad. Only its disclosure and its action make that choice.
 * Any other mention of "broad" keeps the row from being preselected as exact.
 *
 * @param isBroad the choice, or null if the row makes none. If the two cells disagree, broad
 *     applies.
 * @param mention the address of a cell, comment or title that may ask for a broad flight, or the
 *     name of such a sheet
 * @param ambiguousExact the address of an action that may mean "confirmed" instead of "exact"
 */
record RowDisclosure(
    @Nullable Boolean isBroad, @Nullable String mention, @Nullable String ambiguousExact) {
  static final RowDisclosure NONE = new RowDisclosure(null, null, null);

  /** The Turkish word for "exact", which is also a usual status of a confirmed flight. */
  private static final String AMBIGUOUS_ACTION = "kesin";

  /**
   * Reads the statements of a row, and adds a doubt if its disclosure is not understood.
   *
   * @param titles the addresses of the sheet's titles that mention broad flights
   */
  static RowDisclosure read(RowCells cells, Set<String> titles) {
    Boolean disclosure = DisclosureWords.isBroad(textOf(cells, "disclosure"));
    if (disclosure == null && cells.has("disclosure")) {
      cells.doubts.add(cells.at("disclosure", Sentence.of("spreadsheet.unknown-disclosure")));
    }
    String action = textOf(cells, "action");
    List<Boolean> choices =
        Stream.of(disclosure, DisclosureWords.isBroad(action)).filter(Objects::nonNull).toList();
    boolean isAmbiguous = disclosure == null && Words.fold(action).equals(AMBIGUOUS_ACTION);
    return new RowDisclosure(
        choices.isEmpty() ? null : choices.contains(true),
        // A row's own choice outranks a title, which may be the legend of that column.
        findMention(cells)
            .or(() -> findInTitles(cells, titles).filter(_ -> choices.isEmpty()))
            .orElse(null),
        isAmbiguous ? cells.address("action") : null);
  }

  private static String textOf(RowCells cells, String field) {
    Grid.Cell cell = cells.cell(field);
    return cell == null ? "" : cell.text();
  }

  private static Optional<String> findMention(RowCells cells) {
    Map<Integer, String> headings = cells.columns.table().fullHeadings();
    return Stream.concat(
            cells.row.cells().entrySet().stream()
                .filter(each -> !CellShapes.isPlaceholder(each.getValue()))
                .filter(each ->
                    DisclosureWords.mayAskForBroad(
                        headings.getOrDefault(each.getKey(), ""), each.getValue().text()))
                .map(Map.Entry::getKey),
            cells.row.comments().entrySet().stream()
                .filter(each -> DisclosureWords.mentionsBroad(each.getValue()))
                .map(Map.Entry::getKey))
        .findFirst()
        .map(cells::address);
  }

  private static Optional<String> findInTitles(RowCells cells, Set<String> titles) {
    SheetTable table = cells.columns.table();
    return titles.stream()
        .findFirst()
        .or(() -> Optional.of(table.grid().name()).filter(DisclosureWords::mentionsBroad));
  }

  /** Combines the statements of two legs of one flight. Broad applies if either says so. */
  RowDisclosure and(RowDisclosure other) {
    return new RowDisclosure(
        (isBroad == null || other.saysBroad()) ? other.isBroad : isBroad,
        mention == null ? other.mention : mention,
        ambiguousExact == null ? other.ambiguousExact : ambiguousExact);
  }

  boolean saysBroad() {
    return Boolean.TRUE.equals(isBroad);
  }

  /** Returns the reason, if any, why the row must not be preselected as an exact flight. */
  Optional<Sentence> doubtAboutExact(boolean isImportBroad) {
    if (mention != null) {
      return Optional.of(Sentence.of("spreadsheet.may-be-broad", mention));
    }
    return Optional.ofNullable(ambiguousExact)
        .filter(_ -> isImportBroad)
        .map(address -> Sentence.of("spreadsheet.may-be-confirmed", address));
  }
}
