package hotline.spreadsheet;

import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.spreadsheet.table.Grid;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Looks up the cells of one row by field, and records errors with the address of their cell. */
final class RowCells {
  private static final int LABEL_LENGTH_MAX = 80;

  private final RowReader.Sheet sheet;
  private final Grid.Row row;
  private final List<Sentence> faults;

  RowCells(RowReader.Sheet sheet, Grid.Row row, List<Sentence> faults) {
    this.sheet = sheet;
    this.row = row;
    this.faults = faults;
  }

  /**
   * Returns the address of a field's cell, such as {@code Plan!D7}. If no column is mapped to the
   * field, returns the address of the row's first cell.
   */
  String address(String field) {
    return sheet.columns().table.address(Math.max(0, column(field)), row.number());
  }

  /**
   * Returns the value of an import setting. If it has no valid value, adds a question for the
   * officer, once for the whole sheet, and throws {@link BadInput}.
   */
  String answer(String setting, List<String> choices) {
    String value = sheet.settings().getOrDefault(setting, "");
    Optional<String> chosen = choices.stream().filter(value::equalsIgnoreCase).findFirst();
    if (choices.isEmpty() ? value.isEmpty() : chosen.isEmpty()) {
      Sentence question = Sentence.displayNameOf("spreadsheet.ask", setting);
      sheet.questions().putIfAbsent(setting, new ImportQuestion(setting, question, choices));
      throw new BadInput(question);
    }
    return chosen.orElse(value);
  }

  /** Runs a parsing step. If it fails, records the error for the field's cell and returns empty. */
  <T> Optional<T> attempt(String field, Supplier<T> step) {
    try {
      return Optional.of(step.get());
    } catch (BadInput e) {
      faults.add(at(field, e.sentence()));
      return Optional.empty();
    }
  }

  /** Prefixes a message with the address and the content of a field's cell. */
  Sentence at(String field, Sentence message) {
    Grid.Cell cell = cell(field);
    if (cell == null) {
      return Sentence.join(": ", List.of(address(field), message));
    }
    return Sentence.of("import.bad-value", address(field), shorten(cell.text()), message);
  }

  /** Returns a field's text as a label: shortened, and without control characters. */
  String name(String field) {
    return shorten(text(field).replaceAll("\\p{Cc}", " "));
  }

  private static String shorten(String text) {
    return text.codePointCount(0, text.length()) <= LABEL_LENGTH_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(0, LABEL_LENGTH_MAX)).strip();
  }

  String required(String field) {
    if (cell(field) == null) {
      throw new BadInput("spreadsheet.missing", field);
    }
    return text(field);
  }

  String text(String field) {
    Grid.Cell cell = cell(field);
    if (cell != null && cell.content() == Grid.Content.UNREADABLE) {
      throw new BadInput("spreadsheet.unreadable");
    }
    return cell == null ? "" : cell.text();
  }

  Grid.@Nullable Cell cell(String field) {
    Grid.Cell cell = row.cells().get(column(field));
    return cell == null || List.of("-", "–", "N/A", "n/a").contains(cell.text()) ? null : cell;
  }

  String heading(String field) {
    return sheet.columns().heading(field, sheet.settings());
  }

  int column(String field) {
    return Objects.requireNonNullElse(sheet.columns().byHeading.get(heading(field)), -1);
  }
}
