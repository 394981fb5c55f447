package hotline.spreadsheet.layout;

import static hotline.spreadsheet.layout.Term.ACTION;
import static hotline.spreadsheet.layout.Term.AGL;
import static hotline.spreadsheet.layout.Term.AMSL;
import static hotline.spreadsheet.layout.Term.CATEGORY;
import static hotline.spreadsheet.layout.Term.CEILING;
import static hotline.spreadsheet.layout.Term.CORNER;
import static hotline.spreadsheet.layout.Term.DATE;
import static hotline.spreadsheet.layout.Term.DESTINATION;
import static hotline.spreadsheet.layout.Term.DURATION;
import static hotline.spreadsheet.layout.Term.END;
import static hotline.spreadsheet.layout.Term.FEET;
import static hotline.spreadsheet.layout.Term.FILLER;
import static hotline.spreadsheet.layout.Term.FLIGHT_LEVEL;
import static hotline.spreadsheet.layout.Term.FLOOR;
import static hotline.spreadsheet.layout.Term.FROM;
import static hotline.spreadsheet.layout.Term.HEIGHT;
import static hotline.spreadsheet.layout.Term.HOURS;
import static hotline.spreadsheet.layout.Term.KILOMETRES;
import static hotline.spreadsheet.layout.Term.LABEL;
import static hotline.spreadsheet.layout.Term.LATITUDE;
import static hotline.spreadsheet.layout.Term.LONGITUDE;
import static hotline.spreadsheet.layout.Term.METRES;
import static hotline.spreadsheet.layout.Term.MIN;
import static hotline.spreadsheet.layout.Term.MINUTES;
import static hotline.spreadsheet.layout.Term.MISSION;
import static hotline.spreadsheet.layout.Term.NAME;
import static hotline.spreadsheet.layout.Term.NAUTICAL_MILES;
import static hotline.spreadsheet.layout.Term.NOTATION;
import static hotline.spreadsheet.layout.Term.NUMBER;
import static hotline.spreadsheet.layout.Term.ORIGIN;
import static hotline.spreadsheet.layout.Term.OTHER_SUBJECT;
import static hotline.spreadsheet.layout.Term.PLACE;
import static hotline.spreadsheet.layout.Term.POINT;
import static hotline.spreadsheet.layout.Term.RADIUS;
import static hotline.spreadsheet.layout.Term.REF;
import static hotline.spreadsheet.layout.Term.SECONDS;
import static hotline.spreadsheet.layout.Term.START;
import static hotline.spreadsheet.layout.Term.STD;
import static hotline.spreadsheet.layout.Term.TIME;
import static hotline.spreadsheet.layout.Term.TIME_ZONE;
import static hotline.spreadsheet.layout.Term.TO;
import static hotline.spreadsheet.layout.Term.UNKNOWN;
import static hotline.spreadsheet.layout.Term.VIA;

import hotline.text.DisclosureWords;
import hotline.text.Words;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The meaning of a column's heading.
 *
 * @param field the field that the column supplies, or empty. Besides the names of the column
 *     settings, it can be a numbered point, such as {@code via-2} or {@code corner-3-latitude}.
 * @param terms the meanings of the heading's words
 */
public record Heading(String field, Set<Term> terms) {
  static final int LENGTH_MAX = 60;

  private static final Set<Term> QUALIFIERS =
      EnumSet.of(
          HOURS,
          FEET,
          METRES,
          FLIGHT_LEVEL,
          NAUTICAL_MILES,
          KILOMETRES,
          AMSL,
          AGL,
          STD,
          NOTATION,
          FILLER,
          MISSION);
  private static final Set<Term> HARMLESS_IN_OTHER_SUBJECT =
      EnumSet.of(OTHER_SUBJECT, NAME, REF, LABEL, CATEGORY, ACTION, NUMBER);

  public static Heading of(String text) {
    List<String> words = text.length() > 2 * LENGTH_MAX ? List.of("?") : Words.split(text);
    Set<Term> terms = EnumSet.noneOf(Term.class);
    terms.addAll(Term.of(words));
    Set<Term> subject = without(terms, QUALIFIERS);
    List<String> numbers = words.stream().filter(word -> word.matches("\\d+")).toList();
    String field;
    if (DisclosureWords.namesChoice(text)) {
      field = "disclosure";
    } else if (subject.isEmpty()) {
      boolean isFlight = words.equals(List.of("flight")) || words.equals(List.of("рейс"));
      field = terms.contains(FLIGHT_LEVEL) ? "level" : isFlight ? "label" : "";
    } else if (numbers.isEmpty()) {
      field = fieldOf(terms.contains(FLIGHT_LEVEL) ? with(subject, HEIGHT) : subject);
    } else {
      boolean isOrdinal = numbers.size() == 1 && numbers.getFirst().matches("0?[1-9]\\d?");
      field = isOrdinal ? numberedPoint(subject, Integer.parseInt(numbers.getFirst())) : "";
    }
    return new Heading(field, terms);
  }

  /** Returns whether the column plainly describes something else, such as the crew or the fuel. */
  public boolean isOtherSubject() {
    return HARMLESS_IN_OTHER_SUBJECT.containsAll(without(terms, QUALIFIERS))
        && (terms.contains(OTHER_SUBJECT) || terms.contains(NAME) || terms.equals(Set.of(MISSION)));
  }

  /** Returns whether the heading has a word for a time, a height or a place. */
  public boolean mentionsAirspace() {
    return hasAny(terms, DATE, TIME, START, END, VIA, PLACE, RADIUS, FLOOR, CEILING, HEIGHT);
  }

  /** Returns whether the heading has words, and all of them are known. */
  boolean isUnderstood() {
    return !terms.isEmpty() && !terms.contains(UNKNOWN);
  }

  /** Returns whether the heading has no words other than the given ones, units and notations. */
  boolean hasOnly(Term... allowed) {
    return consistsOf(without(terms, QUALIFIERS), allowed);
  }

  private static String fieldOf(Set<Term> subject) {
    if (hasAny(subject, LATITUDE, LONGITUDE)) {
      return coordinateField(subject);
    }
    if (subject.contains(RADIUS)) {
      return consistsOf(subject, RADIUS, PLACE, VIA, CEILING) ? "radius" : "";
    }
    if (hasAny(subject, HEIGHT, FLOOR, CEILING)) {
      return heightField(subject);
    }
    if (subject.contains(DURATION)) {
      return consistsOf(subject, DURATION, TIME, MIN, MINUTES) ? "duration" : "";
    }
    if (subject.contains(TIME_ZONE)) {
      return consistsOf(subject, TIME_ZONE, TIME) ? "time-zone" : "";
    }
    if (hasAny(subject, PLACE, POINT, VIA)) {
      return pointOf(subject);
    }
    if (consistsOf(subject, DATE, TIME, START, END, FROM, TO, ORIGIN, DESTINATION)) {
      return timeField(subject);
    }
    return subject.size() > 1
        ? ""
        : switch (subject.iterator().next()) {
          case REF -> "ref";
          case LABEL -> "label";
          case CATEGORY -> "category";
          case ACTION -> "action";
          case DAYS -> "days";
          default -> "";
        };
  }

  private static String timeField(Set<Term> subject) {
    boolean isFirst = hasAny(subject, START, FROM, ORIGIN);
    boolean isLast = hasAny(subject, END, TO, DESTINATION);
    if (subject.contains(DATE) && !subject.contains(TIME)) {
      return isLast ? (isFirst ? "" : "end-date") : "date";
    }
    if (hasAny(subject, TIME, START, END)) {
      return isLast && !isFirst ? "end" : "start";
    }
    return isLast ? (isFirst ? "via" : "to") : "from";
  }

  private static String heightField(Set<Term> subject) {
    if (!consistsOf(subject, HEIGHT, FLOOR, CEILING, MIN, FROM, TO)) {
      return "";
    }
    boolean isLower = hasAny(subject, FLOOR, MIN, FROM);
    boolean isUpper = hasAny(subject, CEILING, TO);
    return isLower == isUpper ? "level" : isLower ? "floor" : "ceiling";
  }

  private static String pointOf(Set<Term> subject) {
    if (!consistsOf(subject, PLACE, POINT, VIA, NAME, START, END, FROM, TO, ORIGIN, DESTINATION)) {
      return "";
    }
    boolean isFirst = hasAny(subject, START, FROM, ORIGIN);
    boolean isLast = hasAny(subject, END, TO, DESTINATION);
    if (isFirst != isLast) {
      return isFirst ? "from" : "to";
    }
    return isFirst || subject.contains(VIA) ? "via" : "where";
  }

  private static String coordinateField(Set<Term> subject) {
    String point = pointOf(without(subject, Set.of(LATITUDE, LONGITUDE, MIN, MINUTES, SECONDS)));
    return point.isEmpty() ? "" : withAxis(point, subject);
  }

  private static String numberedPoint(Set<Term> subject, int number) {
    Set<Term> point = without(subject, Set.of(NUMBER, LATITUDE, LONGITUDE, MIN, MINUTES, SECONDS));
    boolean isCoordinate = hasAny(subject, LATITUDE, LONGITUDE);
    if (!consistsOf(point, VIA, POINT, CORNER, PLACE)
        || !(isCoordinate || hasAny(point, VIA, POINT, CORNER))) {
      return "";
    }
    if (point.contains(VIA)) {
      return withAxis(number == 1 ? "via" : "via-" + number, subject);
    }
    return withAxis((point.contains(CORNER) ? "corner-" : "point-") + number, subject);
  }

  private static String withAxis(String point, Set<Term> subject) {
    return subject.contains(LATITUDE) == subject.contains(LONGITUDE)
        ? point
        : ColumnMap.coordinateOf(point, subject.contains(LATITUDE) ? "latitude" : "longitude");
  }

  private static boolean hasAny(Set<Term> terms, Term... wanted) {
    return List.of(wanted).stream().anyMatch(terms::contains);
  }

  private static boolean consistsOf(Set<Term> terms, Term... allowed) {
    return List.of(allowed).containsAll(terms);
  }

  private static Set<Term> with(Set<Term> terms, Term added) {
    Set<Term> all = EnumSet.of(added);
    all.addAll(terms);
    return all;
  }

  private static Set<Term> without(Set<Term> terms, Set<Term> removed) {
    Set<Term> rest = EnumSet.noneOf(Term.class);
    rest.addAll(terms);
    rest.removeAll(removed);
    return rest;
  }
}
