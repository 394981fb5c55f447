package hotline.api.input;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedRoute;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The notation of a sortie, which the form, the API, the command line and a sheet share. It is a
 * route in which square brackets after a place say how the aircraft gets there and what it does:
 *
 * <pre>
 * LSMP [take off, 300 kt] to Thun [FL220] to Chur to Chur [FL180-FL200, stay 40 min, radius 10 NM]
 *     to LSMP [FL220, land]
 * </pre>
 *
 * <p>This class only sorts the text into its entries and their items. The node reads their values.
 *
 * @param rows the entries in the order of flight
 * @param options the items that apply to the whole sortie, in whichever brackets they stand
 * @param usesDct whether places are joined by {@code DCT}, so that a short name in capitals may be
 *     a fix or a beacon, and is never taken for a town
 */
public record SortieText(List<Row> rows, Map<Item, String> options, boolean usesDct) {
  public static final int ROWS_MAX = 100;

  private static final int LENGTH_MAX = 20_000;
  private static final int QUOTED_LENGTH_MAX = 40;
  private static final Pattern BRACKETS = Pattern.compile("\\[([^\\[\\]]*)]");
  private static final Pattern PLACE_SEPARATOR =
      Pattern.compile("(?iu)(?<=^| )(?:to|dct|до|إلى)(?= |$)|→|->");

  /** A comma between two digits belongs to a number, unless it follows a flight level. */
  private static final Pattern ITEM_SEPARATOR =
      Pattern.compile("[;؛،]|(?<!\\d),|,(?!\\d)|(?<=FL ?\\d{2,3}),");

  private static final Pattern SPEED =
      Pattern.compile(
          "(?iu)[\\d.,]+ ?(?:kts?|kn|knots?|km/?h|kph|km/sa|уз|км/ч|عقدة|كم/س)\\.?|[NK]\\d{4}");
  private static final Pattern DISTANCE = Pattern.compile("(?iu)[\\d.,]+ ?(?:nm|km|км|كم)");

  /** What can stand in brackets. An item with a keyword is written with the first of them. */
  public enum Item {
    /** The take-off. Its value is the elevation, or empty. */
    TAKE_OFF(false, "take off|take-off|takeoff|взлёт|взлет|kalkış|إقلاع"),
    /** One level, or a floor and a ceiling with a hyphen between them. */
    LEVEL(false, ""),
    SPEED(false, ""),
    /** A landing. Its value is the elevation, or empty. */
    LAND(false, "land|landing|посадка|iniş|هبوط"),
    /** The route begins or ends in the air, although the place is an airfield. It has no value. */
    AIRBORNE(false, "airborne|в воздухе|havada|في الجو"),
    /** The duration of a stay, which is on the ground if the entry is a landing. */
    STAY(false, "stay|orbit|hold|ожидание|bekleme|انتظار"),
    RADIUS(false, "radius|радиус|yarıçap|نصف القطر"),
    /** No plan may move the stay sideways. It has no value. */
    FIXED(false, "fixed|закреплено|sabit|ثابت"),
    WIDTH(true, "width|ширина|genişlik|عرض"),
    MARGIN(true, "margin|запас|pay|هامش"),
    /** How far the aircraft may be above or below a single height that is not a flight level. */
    VERTICAL(true, "vertical|по высоте|dikey|رأسي"),
    /** The slowest rate of climb, and of descent unless {@link #DESCENT} is given. */
    RATE(true, "rate|climb|набор|tırmanma|معدل"),
    /** The slowest rate of descent. */
    DESCENT(true, "descent|снижение|alçalma|نزول"),
    /** All blocks have the same levels, if the sortie is broad. It has no value. */
    ONE_BAND(true, "one band|один диапазон|tek bant|نطاق واحد");

    private final boolean isOption;
    private final String keyword;
    private final Pattern pattern;

    Item(boolean isOption, String keywords) {
      this.isOption = isOption;
      keyword = keywords.split("\\|", -1)[0];
      pattern = Pattern.compile("(?iu)(?:" + keywords + ")(?:[ :]+(?:at |for )?(.*))?");
    }

    /** Returns the item with a value, as it stands in brackets. */
    public String write(String value) {
      return (keyword + " " + value).strip();
    }
  }

  /** A place, and the items that concern the leg to it or the stay there. */
  public record Row(String place, Map<Item, String> items) {
    public Row {
      items = sorted(items);
    }

    public Optional<String> find(Item item) {
      return Optional.ofNullable(items.get(item));
    }

    public Row with(Item item, String value) {
      Map<Item, String> changed = new HashMap<>(items);
      changed.put(item, value);
      return new Row(place, changed);
    }

    public Row without(Item item) {
      Map<Item, String> changed = new HashMap<>(items);
      changed.remove(item);
      return new Row(place, changed);
    }

    /** Returns the entry after a change of its level, in the reference in which it was typed. */
    public Row raised(long feet) {
      if (feet == 0 || !items.containsKey(Item.LEVEL)) {
        return this;
      }
      List<String> limits = limitsOf(find(Item.LEVEL).orElseThrow());
      return with(
          Item.LEVEL,
          levelOf(
              FieldReader.raiseLevel(limits.getFirst(), feet),
              FieldReader.raiseLevel(limits.getLast(), feet)));
    }
  }

  public SortieText {
    rows = List.copyOf(rows);
    options = sorted(options);
  }

  public SortieText(List<Row> rows, Map<Item, String> options) {
    this(rows, options, false);
  }

  private static Map<Item, String> sorted(Map<Item, String> items) {
    return Collections.unmodifiableMap(new TreeMap<>(items));
  }

  /** Returns whether the points of a route are written in this notation. */
  public static boolean isSortie(List<String> points) {
    return points.stream().anyMatch(each -> each.contains("[") || each.contains("]"));
  }

  /**
   * Parses the points of a route, each of which is one entry or several.
   *
   * @throws BadInput if the text is not in this notation
   */
  public static SortieText parse(List<String> points) {
    if (points.stream().mapToLong(String::length).sum() > LENGTH_MAX) {
      throw new BadInput("input.impossible.route-points", ROWS_MAX);
    }
    List<Row> rows = new ArrayList<>();
    Map<Item, String> options = new EnumMap<>(Item.class);
    for (String line : points.stream().flatMap(String::lines).toList()) {
      String text = line.replaceAll("[\\s\\h]+", " ");
      Matcher brackets = BRACKETS.matcher(text);
      int end = 0;
      while (brackets.find()) {
        List<String> places = placesIn(text.substring(end, brackets.start()));
        if (places.isEmpty() && rows.isEmpty()) {
          throw new BadInput("input.sortie.brackets");
        }
        // Further brackets without a place are another entry at the same place.
        (places.isEmpty() ? List.of(rows.getLast().place()) : places)
            .forEach(each -> rows.add(new Row(each, Map.of())));
        rows.add(new Row(rows.removeLast().place(), parseItems(brackets.group(1), options)));
        end = brackets.end();
      }
      placesIn(text.substring(end)).forEach(each -> rows.add(new Row(each, Map.of())));
    }
    if (rows.isEmpty() || rows.size() > ROWS_MAX) {
      throw new BadInput("input.impossible.route-points", ROWS_MAX);
    }
    return new SortieText(rows, options, TypedRoute.isInFlightPlanStyle(points));
  }

  /** Splits a text without brackets into its places, or throws {@link BadInput}. */
  public static List<String> placesIn(String text) {
    if (text.contains("[") || text.contains("]")) {
      throw new BadInput("input.sortie.brackets");
    }
    return Stream.of(PLACE_SEPARATOR.split(text.replaceFirst("(?iu)^ ?(?:from|от|من) ", ""), -1))
        .map(String::strip)
        .filter(each -> !each.isEmpty())
        .toList();
  }

  /**
   * Parses the contents of one pair of brackets. It returns the items of the entry, and adds those
   * of the whole sortie to {@code options}.
   *
   * @throws BadInput if an item is given twice
   */
  public static Map<Item, String> parseItems(String text, Map<Item, String> options) {
    Map<Item, String> items = new EnumMap<>(Item.class);
    for (String each : ITEM_SEPARATOR.split(text, -1)) {
      if (!each.isBlank()) {
        Map.Entry<Item, String> item = classify(each.strip());
        if ((item.getKey().isOption ? options : items).put(item.getKey(), item.getValue())
            != null) {
          String quoted = each.strip();
          throw new BadInput(
              "input.sortie.twice", quoted.length() > QUOTED_LENGTH_MAX ? "…" : quoted);
        }
      }
    }
    return items;
  }

  private static Map.Entry<Item, String> classify(String text) {
    for (Item item : Item.values()) {
      Matcher matcher = item.pattern.matcher(text);
      if (!item.keyword.isEmpty() && matcher.matches()) {
        return Map.entry(item, Objects.requireNonNullElse(matcher.group(1), ""));
      }
    }
    return Map.entry(
        SPEED.matcher(text).matches()
            ? Item.SPEED
            : DISTANCE.matcher(text).matches() ? Item.RADIUS : Item.LEVEL,
        text);
  }

  /**
   * Returns the floor and the ceiling of a level, which are equal unless it is a band. A band may
   * give its reference once, as in {@code FL180-200} and {@code 3000-5000 ft AMSL}.
   */
  public static List<String> limitsOf(String level) {
    String[] limits = level.strip().split("(?i)(?<=[\\p{L}\\d]) ?[-–—] ?(?=[\\p{L}\\d])| to ", 2);
    if (limits.length == 1) {
      return List.of(limits[0], limits[0]);
    }
    String number = "[\\d.,]+";
    return List.of(
        limits[0].matches(number)
            ? limits[0] + limits[1].replaceFirst("^" + number, "")
            : limits[0],
        limits[1].matches(number) && limits[0].matches("(?i)FL? ?\\d+")
            ? "FL" + limits[1]
            : limits[1]);
  }

  /** Returns the text of a level with the given floor and ceiling. */
  public static String levelOf(String floor, String ceiling) {
    return floor.equalsIgnoreCase(ceiling) ? floor : floor + "-" + ceiling;
  }

  /**
   * Returns the position of each entry. A repeated name is the same place.
   *
   * @throws BadInput if a place is not understood
   */
  public List<Position> positions(InputReader input) {
    List<String> names = new ArrayList<>();
    List<Integer> indexes = new ArrayList<>();
    for (Row row : rows) {
      if (names.isEmpty() || !names.getLast().equalsIgnoreCase(row.place())) {
        names.add(row.place());
      }
      indexes.add(names.size() - 1);
    }
    List<String> places = usesDct ? TypedRoute.resolveIdentifiers(names, input) : names;
    List<Position> points =
        names.size() == 1
            ? List.of(input.position(places.getFirst()))
            : TypedRoute.read(places, input).points();
    if (points.size() != names.size()) {
      throw new BadInput("input.sortie.brackets");
    }
    return indexes.stream().map(points::get).toList();
  }

  /**
   * Returns the sortie with every level changed by the same amount.
   *
   * @throws BadInput if a level is not understood
   */
  public SortieText raised(long feet) {
    return new SortieText(rows.stream().map(row -> row.raised(feet)).toList(), options, usesDct);
  }

  /** Returns the sortie as one line, which {@link #parse} reads as the same sortie. */
  public String write() {
    List<String> entries = new ArrayList<>();
    for (Row row : rows) {
      String items =
          Stream.concat(
                  row.items().entrySet().stream(),
                  entries.isEmpty() ? options.entrySet().stream() : Stream.empty())
              .map(each -> each.getKey().write(each.getValue()))
              .collect(Collectors.joining(", "));
      entries.add(items.isEmpty() ? row.place() : row.place() + " [" + items + "]");
    }
    return String.join(usesDct ? " DCT " : " to ", entries);
  }
}
