package hotline.airspace.table;

import hotline.airspace.table.AngleColumns.Angle;
import hotline.airspace.table.CoordinateHeading.Meaning;
import hotline.text.BadInput;
import hotline.text.Words;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A latitude and a longitude in a table, with the columns of their minutes, seconds and
 * hemispheres. Instances do not change after construction.
 */
public final class CoordinateColumns {
  private static final Pattern BELOW_SIXTY = Pattern.compile("[0-5]?\\d([.,]\\d+)?\\D{0,20}");
  private static final Pattern DEGREES_OR_MINUTES =
      Pattern.compile("-?1?\\d\\d?([.,]\\d+)?\\D{0,20}");
  private static final Pattern NUMBER = Pattern.compile("-?\\d+([.,]\\d+)?\\D{0,20}");

  /** Matches whole degrees, or degrees and whole minutes, which a further part could continue. */
  private static final Pattern UNFINISHED =
      Pattern.compile(AngleColumns.WHOLE.pattern() + "(?:(?<=[° ])\\d\\d?'?)?");

  /** Matches degrees and minutes that can be typed only with a hemisphere, such as 47 30.5. */
  private static final Pattern SPACED = Pattern.compile("\\d+(?:° ?|[ :-])[\\d. :-]+");

  private final TableSample table;
  private final IntPredicate isFree;
  private final boolean isOnlyPosition;
  private final Set<Integer> taken = new HashSet<>();
  private final Map<Axis, AngleColumns> angles = new EnumMap<>(Axis.class);

  /** The columns that hold hemispheres, but may belong to something else. */
  private final Map<Axis, Integer> doubtfulColumns = new EnumMap<>(Axis.class);

  /** The unread columns that follow the numbers, and could hold further parts of them. */
  private final List<Integer> unreadBetween;

  private final List<Integer> unreadAfter;

  /** Whether most coordinates of the table are whole numbers, which a further part may follow. */
  private final boolean isMostlyUnfinished;

  /** Whether the table has only whole degrees, and any two later columns could be their minutes. */
  private final boolean hasDistantMinutes;

  /**
   * Finds the parts that belong to two columns of degrees.
   *
   * @param isFree whether a column is not known to hold something else
   * @param isOnlyPosition whether a row has no other position, so that a part need not be adjacent
   */
  public CoordinateColumns(
      TableSample table, int latitude, int longitude, IntPredicate isFree, boolean isOnlyPosition) {
    this.table = table;
    this.isFree = isFree;
    this.isOnlyPosition = isOnlyPosition;
    taken.addAll(List.of(latitude, longitude));
    angles.put(Axis.LATITUDE, findNumbers(Axis.LATITUDE, latitude, longitude));
    angles.put(Axis.LONGITUDE, findNumbers(Axis.LONGITUDE, longitude, latitude));
    findHemispheres();
    List<Integer> ends = angles.values().stream().map(this::endOf).sorted().toList();
    unreadBetween = IntStream.of(ends.getFirst() + 1).filter(this::isAvailable).boxed().toList();
    unreadAfter =
        IntStream.of(ends.getLast() + 1, ends.getLast() + 2)
            .filter(this::isAvailable)
            .boxed()
            .toList();
    isMostlyUnfinished =
        angles.values().stream()
            .anyMatch(it -> table.most(it.lastNumber(), UNFINISHED.asMatchPredicate()));
    hasDistantMinutes =
        isOnlyPosition
            && angles.values().stream()
                .allMatch(it ->
                    it.minutes() < 0
                        && table.most(it.degrees(), AngleColumns.WHOLE.asMatchPredicate()))
            && IntStream.range(ends.getFirst(), table.width())
                    .filter(it -> isAvailable(it) && table.most(it, BELOW_SIXTY.asMatchPredicate()))
                    .count()
                > 1;
  }

  private boolean isAvailable(int column) {
    return column >= 0 && column < table.width() && !taken.contains(column) && isFree.test(column);
  }

  private AngleColumns angle(Axis axis) {
    return Objects.requireNonNull(angles.get(axis));
  }

  private int endOf(AngleColumns angle) {
    return angle.hemisphere() == angle.lastNumber() + 1 ? angle.hemisphere() : angle.lastNumber();
  }

  private AngleColumns findNumbers(Axis axis, int degrees, int otherCoordinate) {
    int minutes = findFraction(axis, degrees, Meaning.MINUTES);
    int seconds = minutes < 0 ? -1 : findFraction(axis, minutes, Meaning.SECONDS);
    HeadingSign sign = table.signOf(axis, degrees, otherCoordinate);
    return new AngleColumns(axis, table.meaning(degrees), sign, degrees, minutes, seconds, -1);
  }

  /** Returns the column that subdivides a column of whole numbers, or -1. */
  private int findFraction(Axis axis, int whole, Meaning unit) {
    if (table.count(whole, AngleColumns.WHOLE.asMatchPredicate()) == 0) {
      return -1;
    }
    return take(
        IntStream.concat(
                IntStream.of(whole + 1), IntStream.range(0, isOnlyPosition ? table.width() : 0))
            .filter(column -> isAvailable(column) && !table.holdsWords(column))
            .filter(column -> {
              CoordinateHeading heading = table.meaning(column);
              boolean isNext = column == whole + 1;
              if (heading.namesFraction()) {
                return heading.has(unit)
                    && (heading.names(axis) || (isNext && !heading.names(axis.other())));
              }
              // A heading that is merged over the parts is repeated, or missing.
              return isNext
                  && (heading.isEmpty() || heading.names(axis))
                  && table.most(whole, AngleColumns.WHOLE.asMatchPredicate())
                  && table.most(column, BELOW_SIXTY.asMatchPredicate());
            }));
  }

  private int take(IntStream candidates) {
    int column = candidates.findFirst().orElse(-1);
    taken.add(column);
    return column;
  }

  /**
   * Finds the hemispheres. Letters under an unrelated heading count only if the other coordinate
   * has its hemisphere in the same place, because a column of flags can also hold N or W.
   */
  private void findHemispheres() {
    Map<Axis, Integer> found = new EnumMap<>(Axis.class);
    for (Axis axis : Axis.values()) {
      found.put(axis, take(candidatesFor(axis).filter(column -> isNamedHemisphere(axis, column))));
    }
    for (boolean isAfter : new boolean[] {true, false}) {
      Map<Axis, Integer> beside = new EnumMap<>(Axis.class);
      for (Axis axis : Axis.values()) {
        int column = isAfter ? angle(axis).lastNumber() + 1 : angle(axis).degrees() - 1;
        int known = found.getOrDefault(axis, -1);
        if (known >= 0 ? known == column : isAvailable(column) && holdsLetters(axis, column)) {
          beside.put(axis, column);
        }
      }
      if (beside.size() == 2) {
        found.putAll(beside);
        taken.addAll(beside.values());
      }
    }
    found.forEach((axis, column) -> angles.put(axis, angle(axis).withHemisphere(column)));
    for (Axis axis : Axis.values()) {
      boolean otherHasColumn =
          angle(axis.other()).hemisphere() >= 0
              || candidatesFor(axis.other())
                  .anyMatch(column -> table.most(column, axis.other()::isHemisphere));
      candidatesFor(axis)
          .filter(_ -> angle(axis).hemisphere() < 0)
          .filter(column ->
              table.meaning(column).has(Meaning.HEMISPHERE)
                  || (table.most(column, axis::isHemisphere)
                      && (otherHasColumn || table.meaning(column).isUnderstood())))
          .findFirst()
          .ifPresent(column -> doubtfulColumns.put(axis, column));
    }
  }

  /** Returns the unread columns that could hold a hemisphere, the adjacent ones first. */
  private IntStream candidatesFor(Axis axis) {
    return IntStream.concat(
            IntStream.of(angle(axis).lastNumber() + 1, angle(axis).degrees() - 1),
            IntStream.range(0, isOnlyPosition ? table.width() : 0))
        .filter(column -> isAvailable(column) && table.hasValues(column));
  }

  private boolean isNamedHemisphere(Axis axis, int column) {
    CoordinateHeading heading = table.meaning(column);
    if (heading.namesHemispheres(axis)) {
      return heading.has(Meaning.DIRECTION) || !table.most(column, BELOW_SIXTY.asMatchPredicate());
    }
    return table.most(column, axis::isHemisphere)
        && !heading.namesHemispheres(axis.other())
        && (heading.isEmpty() || heading.names(axis) || heading.has(Meaning.HEMISPHERE));
  }

  /** Any single letter counts, so that a hemisphere in another language refuses its row. */
  private boolean holdsLetters(Axis axis, int column) {
    return table.most(column, text -> axis.isHemisphere(text) || text.matches("\\p{L}"));
  }

  /**
   * Returns the columns of a coordinate other than its degrees, under the names {@code minutes},
   * {@code seconds} and {@code hemisphere}.
   */
  public Map<String, Integer> partsOf(Axis axis) {
    Map<String, Integer> parts = new LinkedHashMap<>();
    parts.put("minutes", angle(axis).minutes());
    parts.put("seconds", angle(axis).seconds());
    parts.put("hemisphere", angle(axis).hemisphere());
    parts.values().removeAll(Set.of(-1));
    return parts;
  }

  int degreesOf(Axis axis) {
    return angle(axis).degrees();
  }

  /**
   * Returns the position of a row as it could be typed, or throws {@link BadInput}. The range of
   * the numbers is checked only when that text is parsed.
   */
  public String textOf(IntFunction<String> cells) {
    requireNothingUnread(cells);
    Angle lat = read(Axis.LATITUDE, cells);
    Angle lng = read(Axis.LONGITUDE, cells);
    boolean hasParts = angles.values().stream().anyMatch(AngleColumns::hasParts);
    // Alone, a Latin B may be the Cyrillic letter for east.
    if ((lng.word().equals("b") && !lat.word().matches("[kg]"))
        || (!hasParts && lat.word().isEmpty() != lng.word().isEmpty())) {
      throw new BadInput("table.hemisphere");
    }
    doubtfulColumns.forEach((axis, column) -> {
      String word = Axis.toWord(cells.apply(column));
      boolean mayBeNegative =
          axis.signOf(word) < 0
              || (word.matches("[ns][/,]?[ew]")
                  && word.indexOf(Character.toLowerCase(axis.letterOf(-1))) >= 0);
      if (mayBeNegative && !(axis == Axis.LATITUDE ? lat : lng).isSigned()) {
        throw new BadInput("table.doubtful-hemisphere", table.heading(column));
      }
    });
    requireNoWordBetween(cells, degreesOf(Axis.LATITUDE) < degreesOf(Axis.LONGITUDE) ? lat : lng);
    boolean needsLetters =
        hasParts
            || !lat.word().isEmpty()
            || SPACED.matcher(lat.number()).matches()
            || SPACED.matcher(lng.number()).matches()
            || (!table.isVersion5()
                && angle(Axis.LATITUDE).heading().describesDigitsOf(lat.number())
                && angle(Axis.LONGITUDE).heading().describesDigitsOf(lng.number()));
    return write(Axis.LATITUDE, lat, needsLetters)
        + ", "
        + write(Axis.LONGITUDE, lng, needsLetters);
  }

  private Angle read(Axis axis, IntFunction<String> cells) {
    Angle angle = angle(axis).read(cells);
    if (angle(axis).headingSign() == HeadingSign.UNCLEAR
        && angle.word().isEmpty()
        && angle.sign() > 0) {
      throw new BadInput("table.heading-hemisphere", table.heading(degreesOf(axis)));
    }
    return angle;
  }

  /** Refuses an unread word between the coordinates, which may be a hemisphere in any language. */
  private void requireNoWordBetween(IntFunction<String> cells, Angle first) {
    for (int column : unreadBetween) {
      String cell = cells.apply(column);
      if (!first.isSigned() && TableSample.hasValue(cell) && Axis.toWord(cell).matches("\\p{L}+")) {
        throw new BadInput("table.doubtful-hemisphere", table.heading(column));
      }
    }
  }

  private static String write(Axis axis, Angle angle, boolean needsLetter) {
    if (!angle.written().isEmpty()) {
      return angle.written();
    }
    return needsLetter
        ? angle.number() + " " + axis.letterOf(angle.sign())
        : (angle.sign() < 0 ? "-" : "") + angle.number();
  }

  /**
   * Refuses whole numbers that unread numbers follow. Those may be minutes or seconds under any
   * heading, or the decimals after a comma that has split a cell.
   */
  private void requireNothingUnread(IntFunction<String> cells) {
    AngleColumns lat = angle(Axis.LATITUDE);
    AngleColumns lng = angle(Axis.LONGITUDE);
    if ((lat.minutes() < 0) != (lng.minutes() < 0) || (lat.seconds() < 0) != (lng.seconds() < 0)) {
      throw new BadInput("table.unread-number");
    }
    if (lat.seconds() >= 0
        || !angles.values().stream().allMatch(it -> matches(UNFINISHED, cells, it.lastNumber()))) {
      return;
    }
    // Among decimal numbers, 47.000 is complete, whereas 47 may have lost its decimals.
    if (!isMostlyUnfinished && cells.apply(lat.lastNumber()).matches(".*\\d[.,]0.*")) {
      return;
    }
    // Whatever continues one coordinate has a counterpart for the other.
    boolean isFollowed =
        hasDistantMinutes
            || unreadBetween.stream().anyMatch(column -> matches(NUMBER, cells, column))
            || (unreadAfter.size() == 2
                && matches(DEGREES_OR_MINUTES, cells, unreadAfter.getFirst())
                && matches(NUMBER, cells, unreadAfter.getLast()));
    if (isFollowed) {
      throw new BadInput("table.unread-number");
    }
  }

  private static boolean matches(Pattern pattern, IntFunction<String> cells, int column) {
    return pattern.matcher(Words.fold(cells.apply(column))).matches();
  }
}
