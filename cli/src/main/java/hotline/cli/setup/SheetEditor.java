package hotline.cli.setup;

import hotline.line.sheet.Sheet;
import hotline.line.sheet.SheetResult;
import hotline.line.terms.SheetClause;
import hotline.line.terms.Terms;
import hotline.line.terms.ZoneFields;
import hotline.node.base.Micros;
import hotline.node.service.terms.DraftedLines;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Applies command line flags to a sheet of terms. A value replaces an earlier one with the same
 * name.
 */
public final class SheetEditor {
  private static final List<String> NAMED_LIST_CLAUSES =
      List.of(
          "categories",
          "zones",
          "levels",
          "points",
          "lines",
          "third-parties",
          "observers",
          "witnesses");

  private final Sheet sheet;
  private final Map<String, List<String>> editedValues = new LinkedHashMap<>();

  public SheetEditor(Sheet sheet) {
    this.sheet = sheet;
  }

  /**
   * Replaces the values of clauses.
   *
   * @param clauses each in the form {@code CLAUSE=VALUE}; for a list, repeat the clause for every
   *     value, or give {@code CLAUSE=} to empty it
   */
  public SheetEditor set(List<String> clauses) {
    Map<String, List<String>> given = new LinkedHashMap<>();
    for (String clause : clauses) {
      String[] parts = splitAtEquals(clause, "a clause and its value as CLAUSE=VALUE");
      given.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1]);
    }
    editedValues.putAll(given);
    return this;
  }

  /** Adds values to list clauses. Each argument has the form {@code CLAUSE=VALUE}. */
  public SheetEditor add(List<String> clauses) {
    for (String clause : clauses) {
      String[] parts = splitAtEquals(clause, "a list and its new value as CLAUSE=VALUE");
      add(parts[0], List.of(parts[1]));
    }
    return this;
  }

  /** Adds values to a list. */
  public SheetEditor add(String clause, List<String> added) {
    List<String> all = currentValues(clause);
    for (String value : added) {
      List<String> names = all.stream().map(each -> rowKey(clause, each)).toList();
      int at = names.indexOf(rowKey(clause, value));
      if (at < 0) {
        all.add(value);
      } else {
        all.set(at, value);
      }
    }
    if (!added.isEmpty()) {
      editedValues.put(clause, all);
    }
    return this;
  }

  /** Sets the value of a clause, unless {@code value} is null. */
  public SheetEditor set(String clause, @Nullable String value) {
    if (value != null) {
      editedValues.put(clause, List.of(value));
    }
    return this;
  }

  /**
   * Replaces parties' seats in the working group. Each argument has the form {@code
   * party=seat,seat…}.
   */
  public SheetEditor setSeats(List<String> assignments) {
    for (String each : assignments) {
      String[] parts = splitAtEquals(each, "seats as party=seat,seat");
      editedValues.put("seats-" + parts[0], List.of(parts[1].split(",", -1)));
    }
    return this;
  }

  /**
   * Removes the rows with these names from every list.
   *
   * @param removedElsewhere the names that need no row, because they are those of leaving parties
   * @throws IllegalArgumentException if any other name is in no list
   */
  public SheetEditor removeRows(List<String> names, List<String> removedElsewhere) {
    for (String name : new LinkedHashSet<>(names)) {
      boolean isKnown = removedElsewhere.contains(name);
      for (String clause : NAMED_LIST_CLAUSES) {
        List<String> all = currentValues(clause);
        isKnown |= all.removeIf(value -> rowName(value).equals(name));
        editedValues.put(clause, all);
      }
      if (!isKnown) {
        throw new IllegalArgumentException(
            "--without: the terms have no party or value with the name " + name + ".");
      }
    }
    return this;
  }

  private List<String> currentValues(String clause) {
    List<String> changed = editedValues.get(clause);
    return new ArrayList<>(
        changed == null
            ? sheet.clause(clause).map(SheetClause::values).orElse(List.of())
            : changed);
  }

  /**
   * Returns the edited terms.
   *
   * @throws IllegalArgumentException if clauses are invalid; the message has one line for each
   */
  public Terms buildTerms(Instant now) {
    return buildTerms(now, new DraftedLines(_ -> Optional.empty()));
  }

  /** Works like {@link #buildTerms(Instant)}, and lets {@code lines} prepare the agreed lines. */
  public Terms buildTerms(Instant now, DraftedLines lines) {
    return switch (lines.buildTerms(sheet, editedValues, Micros.fromInstant(now))) {
      case SheetResult.Valid(Terms terms) -> terms;
      case SheetResult.Invalid(List<SheetResult.FieldError> problems) ->
          throw new IllegalArgumentException(
              problems.stream()
                  .map(each -> (each.number() + " " + each.name()).strip() + ": " + each.sentence())
                  .collect(Collectors.joining("\n")));
    };
  }

  /** Returns what identifies a row. A party has one row of levels for each region. */
  private static String rowKey(String clause, String value) {
    return rowName(value)
        + (clause.equals(ZoneFields.LEVELS) ? "=" + ZoneFields.regionOf(value) : "");
  }

  private static String rowName(String value) {
    return value.split("=", 2)[0].strip();
  }

  private static String[] splitAtEquals(String text, String form) {
    String[] parts = text.split("=", 2);
    if (parts.length != 2) {
      throw new IllegalArgumentException("Give " + form + ", not " + text + ".");
    }
    parts[0] = parts[0].strip();
    return parts;
  }
}
