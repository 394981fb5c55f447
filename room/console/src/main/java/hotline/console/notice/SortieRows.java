package hotline.console.notice;

import hotline.api.input.RouteReader;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.input.SortieText.Row;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The fields in which the flight form takes a sortie as rows. They are another way to type the
 * field "where": {@link #text} converts them to the notation, and the rest of the form reads only
 * that. Row N has the fields {@code to-N}, {@code level-N}, {@code stay-N} and {@code speed-N}.
 *
 * @param fields all fields of the form
 */
public record SortieRows(Map<String, List<String>> fields) {
  private static final String TAKE_OFF_ELEVATION = "take-off-elevation";
  private static final String LANDING_ELEVATION = "landing-elevation";
  private static final String ONE_BAND = "one-band";

  /** The optional text fields that concern the whole sortie. */
  public static final List<String> OPTIONAL_FIELDS =
      List.of(
          "rate", "descent", "width", "margin", "vertical", TAKE_OFF_ELEVATION, LANDING_ELEVATION);

  /** A value for each optional field without a fixed default, which shows its unit. */
  public static final Map<String, String> EXAMPLES =
      Map.of(
          "rate",
          "2000 ft/min",
          "descent",
          "900 ft/min",
          TAKE_OFF_ELEVATION,
          "1465 ft",
          LANDING_ELEVATION,
          "1465 ft");

  private static final Map<String, Item> OPTIONS =
      Map.of(
          "rate",
          Item.RATE,
          "descent",
          Item.DESCENT,
          "width",
          Item.WIDTH,
          "margin",
          Item.MARGIN,
          "vertical",
          Item.VERTICAL);
  private static final Pattern ROW_FIELD = Pattern.compile("(to|level|stay|speed)-\\d+");

  /** The number of empty rows, so that legs can be added without a script. */
  private static final int SPARE_ROWS = 12;

  /** Returns the fields of a new sortie. */
  static Map<String, List<String>> initialFields() {
    return Map.of("to-1", List.of(""), "level-1", List.of(Item.TAKE_OFF.write("")));
  }

  /** Returns whether the form has rows instead of the fields "where" and "levels". */
  public boolean isPresent() {
    return fields.containsKey("to-1");
  }

  public String value(String name) {
    return String.join(" ", fields.getOrDefault(name, List.of())).strip();
  }

  /** Returns the number of rows to render. */
  public int count() {
    List<Integer> filled = filledRows();
    return Math.min(SortieText.ROWS_MAX, (filled.isEmpty() ? 0 : filled.getLast()) + SPARE_ROWS);
  }

  /** Returns the tolerance that applies if an optional field is empty, or an empty string. */
  public static String defaultOf(String name, Map<Item, String> unstated) {
    return OPTIONS.containsKey(name) ? unstated.getOrDefault(OPTIONS.get(name), "") : "";
  }

  /** Returns whether an optional field makes a difference, and must therefore be visible. */
  public boolean hasOptionalValues(Map<Item, String> unstated) {
    return Stream.concat(
            OPTIONAL_FIELDS.stream(), filledRows().stream().skip(1).map(row -> "speed-" + row))
        .anyMatch(name -> !value(name).isEmpty() && !value(name).equals(defaultOf(name, unstated)));
  }

  /** Returns the numbers of the rows that are not empty, from 1. */
  List<Integer> filledRows() {
    return IntStream.rangeClosed(1, SortieText.ROWS_MAX)
        .filter(row ->
            Stream.of("to-", "level-", "stay-", "speed-")
                .anyMatch(it -> !value(it + row).isEmpty()))
        .boxed()
        .toList();
  }

  /** Returns the rows in the notation. A row without a place stays at the previous one. */
  String text() {
    List<Integer> rows = filledRows();
    List<String> entries = new ArrayList<>();
    for (int row : rows) {
      List<String> items =
          new ArrayList<>(
              List.of(value("level-" + row), stayOf(value("stay-" + row)), value("speed-" + row)));
      if (row == rows.getFirst()) {
        addElevation(items, Item.TAKE_OFF, value(TAKE_OFF_ELEVATION));
        OPTIONS.forEach(
            (name, item) -> items.add(value(name).isEmpty() ? "" : item.write(value(name))));
        items.add(value(ONE_BAND).isEmpty() ? "" : Item.ONE_BAND.write(""));
      }
      if (row == rows.getLast()) {
        addElevation(items, Item.LAND, value(LANDING_ELEVATION));
      }
      entries.add(value("to-" + row) + " [" + String.join("; ", items) + "]");
    }
    String typed = entries.isEmpty() ? "[]" : String.join(" to ", entries);
    // An unchanged form must give the text of the stored sortie.
    return parse(typed).map(SortieText::write).filter(SortieRows::isSortie).orElse(typed);
  }

  /** Returns the items of a cell under "Stay", where the keyword is optional. */
  private static String stayOf(String cell) {
    return cell.isEmpty() || itemsOf(cell).containsKey(Item.STAY) ? cell : Item.STAY.write(cell);
  }

  /** Adds a take-off or a landing with its elevation, in place of one that has none. */
  private static void addElevation(List<String> cells, Item item, String elevation) {
    if (!elevation.isEmpty()) {
      Map<Item, String> items = new HashMap<>(itemsOf(cells.getFirst()));
      if (items.remove(item, "")) {
        cells.set(0, write(items));
      }
      cells.add(item.write(elevation));
    }
  }

  /** Returns all items of a cell, or none if it has an error. */
  private static Map<Item, String> itemsOf(String cell) {
    Map<Item, String> items = new EnumMap<>(Item.class);
    return attempt(
            () -> {
              items.putAll(SortieText.parseItems(cell, items));
              return items;
            })
        .orElse(Map.of());
  }

  private static String write(Map<Item, String> items) {
    return items.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(each -> each.getKey().write(each.getValue()))
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the fields with rows that agree with "where". A sortie keeps its notation if it has an
   * error, if it takes a level from the field "levels", or if it uses DCT, which rows cannot show.
   */
  Map<String, List<String>> matchingWhere() {
    String where = String.join("\n", fields.getOrDefault("where", List.of()));
    if (isPresent() && text().equals(where)) {
      return fields;
    }
    Map<String, List<String>> matching = new HashMap<>(fields);
    matching
        .keySet()
        .removeIf(name ->
            ROW_FIELD.matcher(name).matches()
                || OPTIONAL_FIELDS.contains(name)
                || name.equals(ONE_BAND));
    if (RouteReader.hasLegs(List.of(where)) && value("levels").isEmpty()) {
      parse(where)
          .filter(sortie -> !sortie.usesDct())
          .ifPresent(sortie -> {
            toCells(sortie).forEach((name, cell) -> matching.put(name, List.of(cell)));
            matching.remove("speed");
          });
    }
    return matching;
  }

  private Map<String, String> toCells(SortieText sortie) {
    Map<String, String> cells = new HashMap<>();
    OPTIONS.forEach((name, item) -> cells.put(name, sortie.options().getOrDefault(item, "")));
    cells.put(ONE_BAND, sortie.options().containsKey(Item.ONE_BAND) ? "yes" : "");
    for (int number = 1; number <= sortie.rows().size(); number++) {
      Row row = sortie.rows().get(number - 1);
      if (number == 1 && row.find(Item.TAKE_OFF).isPresent()) {
        cells.put(TAKE_OFF_ELEVATION, row.find(Item.TAKE_OFF).orElseThrow());
        row = row.with(Item.TAKE_OFF, "");
      }
      if (number == sortie.rows().size() && row.find(Item.LAND).isPresent()) {
        cells.put(LANDING_ELEVATION, row.find(Item.LAND).orElseThrow());
        row = row.with(Item.LAND, "");
      }
      cells.put("to-" + number, row.place());
      cells.put("speed-" + number, row.find(Item.SPEED).orElse(number == 1 ? value("speed") : ""));
      Row rest = row.without(Item.SPEED);
      if (row.find(Item.STAY).isPresent()) {
        cells.put(
            "stay-" + number,
            Stream.of(
                    row.find(Item.STAY),
                    row.find(Item.RADIUS),
                    row.find(Item.FIXED).map(Item.FIXED::write))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", ")));
        rest = rest.without(Item.STAY).without(Item.RADIUS).without(Item.FIXED);
      }
      cells.put("level-" + number, write(rest.items()));
    }
    return cells;
  }

  static boolean isSortie(String where) {
    return SortieText.isSortie(List.of(where));
  }

  private static Optional<SortieText> parse(String text) {
    return attempt(() -> SortieText.parse(List.of(text)));
  }

  private static <T> Optional<T> attempt(Supplier<T> parser) {
    try {
      return Optional.of(parser.get());
    } catch (BadInput reportedByTheNode) {
      return Optional.empty();
    }
  }
}
