package hotline.console.terms;

import hotline.api.page.Pages;
import hotline.console.page.TypedText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A clause that lists named things, and is edited in rows of separate fields. This class converts
 * between a row and the notation of a sheet, in which equals signs separate the values.
 */
@SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
public enum RowClause {
  ZONES(List.of("name", "title", "positions"), List.of("horizontal", "vertical", "band")),
  POINTS(List.of("name", "title", "position"), List.of()),
  LINES(
      List.of("name", "title", "sort", "positions"),
      List.of("width", "levels", "left", "right", "ahead")),
  LEVELS(List.of("party", "bands"), List.of("region")),
  THIRD_PARTIES(List.of("name", "title"), List.of()),
  FREQUENCIES(List.of("name", "frequency"), List.of()),
  OBSERVERS(List.of("name", "title", "key"), List.of()),
  WITNESSES(List.of("name", "title", "key"), List.of());

  /** The optional columns whose value follows the column's name in the notation of a sheet. */
  private static final Set<String> KEYWORD_COLUMNS = Set.of("width", "left", "right", "ahead");

  private static final int DERIVED_NAME_LENGTH_MAX = 24;

  private final List<String> required;
  private final List<String> optional;

  RowClause(List<String> required, List<String> optional) {
    this.required = required;
    this.optional = optional;
  }

  /** One named thing, with the text of each column. */
  public record Row(Map<String, String> values, boolean removed) {
    static final Row BLANK = new Row(Map.of(), false);

    public String get(String column) {
      return values.getOrDefault(column, "");
    }

    /** Returns whether nothing was entered. The sort of a line always has a value. */
    public boolean isBlank() {
      return values.keySet().stream().allMatch(each -> each.equals("sort") || get(each).isBlank());
    }

    public String label() {
      return values.containsKey("party")
          ? get("party") + ": " + get("bands")
          : get("title").isBlank() ? get("name") : get("title");
    }
  }

  public static Optional<RowClause> named(String clauseName) {
    return Stream.of(values()).filter(each -> each.clauseName().equals(clauseName)).findFirst();
  }

  public String clauseName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the columns in the order of display. The short name follows the required values. */
  public List<String> columns() {
    return hasTitle()
        ? Stream.of(required.subList(1, required.size()), List.of("name"), optional)
            .flatMap(List::stream)
            .toList()
        : Stream.concat(required.stream(), optional.stream()).toList();
  }

  /** Returns the type of shape that terms-map.js draws for a row, or an empty string. */
  public String shapeType() {
    return switch (this) {
      case ZONES -> "zone";
      case POINTS -> "point";
      case LINES -> "line";
      default -> "";
    };
  }

  public String fieldName(String column) {
    return "r-" + clauseName() + "-" + column;
  }

  private boolean hasTitle() {
    return required.contains("title");
  }

  boolean isSubmitted(Pages.Request request) {
    return request.form().containsKey(fieldName(required.getFirst()));
  }

  /** Puts rows into the fields of a form, as if they had been typed. */
  void putRows(List<Row> rows, Map<String, List<String>> fields) {
    for (String column : columns()) {
      fields.put(fieldName(column), rows.stream().map(row -> row.get(column)).toList());
    }
  }

  /** Converts a value in the notation of a sheet to a row. */
  Row parse(String text) {
    String[] parts = text.split(" = ", -1);
    Map<String, String> values = new LinkedHashMap<>();
    for (int i = 0; i < parts.length; i++) {
      String[] words = parts[i].split(" ", 2);
      if (i < required.size()) {
        String column = required.get(i);
        values.put(column, column.equals("positions") ? parts[i].replace("; ", "\n") : parts[i]);
      } else if (words.length == 2 && KEYWORD_COLUMNS.contains(words[0])) {
        values.put(words[0], words[1]);
      } else {
        String part = parts[i];
        optional.stream()
            .filter(each -> !KEYWORD_COLUMNS.contains(each) && !values.containsKey(each))
            .findFirst()
            .ifPresent(column -> values.put(column, part));
      }
    }
    return new Row(values, false);
  }

  /** Converts a row to the notation of a sheet. */
  String format(Row row) {
    List<String> parts = new ArrayList<>();
    for (String column : required) {
      parts.add(String.join("; ", TypedText.nonBlankLines(row.get(column))));
    }
    // A zone has both of its minima or neither, so a missing one must reach the node's validation.
    boolean needsAll =
        this == ZONES && optional.stream().anyMatch(each -> !row.get(each).isBlank());
    for (String column : optional) {
      if ((needsAll && !column.equals("band")) || !row.get(column).isBlank()) {
        parts.add((KEYWORD_COLUMNS.contains(column) ? column + " " : "") + row.get(column));
      }
    }
    return String.join(" = ", parts);
  }

  /** Reads the rows that are not blank. A missing short name is derived from the title. */
  List<Row> readRows(Pages.Request request) {
    List<String> names = request.form().getOrDefault(fieldName(required.getFirst()), List.of());
    List<String> removed = request.form().getOrDefault(fieldName("remove"), List.of());
    Set<String> takenNames = new HashSet<>(names);
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      Map<String, String> values = new LinkedHashMap<>();
      for (String column : columns()) {
        List<String> typed = request.form().getOrDefault(fieldName(column), List.of());
        values.put(column, i < typed.size() ? typed.get(i).replace("\r", "").strip() : "");
      }
      Row typed = new Row(Map.copyOf(values), false);
      if (!typed.isBlank()) {
        if (typed.get("name").isEmpty() && hasTitle()) {
          values.put("name", deriveName(typed.get("title"), takenNames));
        }
        rows.add(new Row(values, removed.contains(Integer.toString(i))));
      }
    }
    return rows;
  }

  private String deriveName(String title, Set<String> takenNames) {
    String latin = title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    String stem =
        latin
            .substring(0, Math.min(latin.length(), DERIVED_NAME_LENGTH_MAX))
            .replaceAll("^[^a-z]+|-$", "");
    String base = stem.isEmpty() ? clauseName() : stem;
    String name = base;
    for (int number = 2; !takenNames.add(name); number++) {
      name = base + "-" + number;
    }
    return name;
  }
}
