package hotline.spreadsheet;

import hotline.spreadsheet.layout.CellShapes;
import hotline.spreadsheet.layout.Term;
import hotline.spreadsheet.table.Grid;
import hotline.text.DisclosureWords;
import hotline.text.Words;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the titles, subtitles and footnotes of a table state about its rows. Instances are
 * immutable.
 */
final class Titles {
  /** The subjects of statements. */
  enum Subject {
    DATE,
    /** The address of a title that concerns the date. */
    DATE_TITLE,
    ZONE,
    HEIGHT_UNIT,
    HEIGHT_REFERENCE,
    RADIUS_UNIT,
    /** The address of a title that gives a radius, which is not read. */
    RADIUS,
    /** The address of a title that mentions a cancellation. */
    CANCELLATION,
    /** The address of a title that mentions broad flights. */
    BROAD
  }

  static final Titles NONE = new Titles(Map.of());

  static final Map<Term, String> HEIGHT_UNITS =
      Map.of(Term.FEET, "ft", Term.METRES, "m", Term.FLIGHT_LEVEL, "FL");
  static final Map<Term, String> REFERENCES =
      Map.of(Term.AMSL, "AMSL", Term.AGL, "AGL", Term.STD, "STD");
  static final Map<Term, String> RADIUS_UNITS =
      Map.of(Term.NAUTICAL_MILES, "NM", Term.KILOMETRES, "km", Term.METRES, "m");

  private static final int TEXT_LENGTH_MAX = 2_000;

  /** A subject keeps at most this many statements, so that merging titles takes bounded time. */
  private static final int STATEMENTS_MAX = 16;

  private static final Pattern SCALE_PATTERN =
      Pattern.compile("hundreds|thousands|tens of|[x×] ?10+\\b|сотн|тысяч|десятк");

  private final Map<Subject, Set<String>> stated;

  private Titles(Map<Subject, Set<String>> stated) {
    this.stated = stated;
  }

  static String textOf(Grid.Row row) {
    String text =
        row.cells().values().stream().map(Grid.Cell::text).collect(Collectors.joining(" "));
    return text.substring(0, Math.min(text.length(), TEXT_LENGTH_MAX));
  }

  /**
   * Reads the statements of one title.
   *
   * @param dateOrder the order of day, month and year; empty if it is not known
   */
  static Titles read(String text, String address, long nowUs, String dateOrder) {
    Map<Subject, Set<String>> stated = new HashMap<>();
    Set<String> dates = Dates.statedInTitle(text, nowUs, dateOrder);
    stated.put(Subject.DATE, dates);
    stated.put(Subject.DATE_TITLE, dates.isEmpty() ? Set.of() : Set.of(address));
    stated.put(Subject.ZONE, TimeZones.statedInTitle(text));
    readUnits(text, address, stated);
    // A text such as "red = cancelled" is a legend.
    if (CellShapes.mentionsCancellation(text) && !text.contains("=")) {
      add(stated, Subject.CANCELLATION, address);
    }
    if (DisclosureWords.mentionsBroad(text)) {
      add(stated, Subject.BROAD, address);
    }
    stated.values().removeIf(Set::isEmpty);
    return new Titles(stated);
  }

  /** Gives each unit to the subject that was named last. A unit after a number is not counted. */
  private static void readUnits(String text, String address, Map<Subject, Set<String>> stated) {
    Term subject = Term.UNKNOWN;
    Term previous = Term.UNKNOWN;
    List<Term> terms = Term.of(Words.split(text));
    for (int i = 0; i < terms.size(); i++) {
      Term term = terms.get(i);
      boolean isQuantity =
          previous == Term.NUMBER
              || (term == Term.FLIGHT_LEVEL
                  && i + 1 < terms.size()
                  && terms.get(i + 1) == Term.NUMBER);
      if (term == Term.HEIGHT
          || term == Term.FLOOR
          || term == Term.CEILING
          || term == Term.RADIUS) {
        subject = term == Term.RADIUS ? term : Term.HEIGHT;
      } else if (isQuantity) {
        if (RADIUS_UNITS.containsKey(term)
            && (terms.contains(Term.RADIUS) || term == Term.NAUTICAL_MILES)) {
          add(stated, Subject.RADIUS, address);
        }
      } else if (REFERENCES.containsKey(term)) {
        add(stated, Subject.HEIGHT_REFERENCE, REFERENCES.getOrDefault(term, ""));
      } else if (RADIUS_UNITS.containsKey(term)
          && (subject == Term.RADIUS || term != Term.METRES)) {
        add(stated, Subject.RADIUS_UNIT, RADIUS_UNITS.getOrDefault(term, ""));
      } else if (HEIGHT_UNITS.containsKey(term)
          && (subject == Term.HEIGHT || namesUnitInFull(text))) {
        boolean isScaled = SCALE_PATTERN.matcher(Words.fold(text)).find();
        add(
            stated,
            Subject.HEIGHT_UNIT,
            isScaled ? Dates.UNCLEAR : HEIGHT_UNITS.getOrDefault(term, ""));
      }
      previous = term;
    }
  }

  /** Returns whether a text has more than a lone "m", which could also be somebody's initial. */
  private static boolean namesUnitInFull(String text) {
    return Words.split(text).stream()
        .anyMatch(word ->
            word.length() > 1 && HEIGHT_UNITS.containsKey(Term.of(List.of(word)).getFirst()));
  }

  private static void add(Map<Subject, Set<String>> stated, Subject subject, String value) {
    Set<String> values = stated.computeIfAbsent(subject, _ -> new LinkedHashSet<>());
    if (values.size() < STATEMENTS_MAX) {
      values.add(value);
    }
  }

  Set<String> on(Subject subject) {
    return stated.getOrDefault(subject, Set.of());
  }

  /** Returns the statements of both titles. A date replaces a vaguer statement about the date. */
  Titles and(Titles other) {
    Map<Subject, Set<String>> all = new HashMap<>();
    for (Titles each : List.of(this, other)) {
      each.stated.forEach((subject, values) -> values.forEach(value -> add(all, subject, value)));
    }
    Set<String> dates = all.get(Subject.DATE);
    if (dates != null && dates.size() > 1 && !other.on(Subject.DATE).contains(Dates.UNCLEAR)) {
      dates.remove(Dates.UNCLEAR);
    }
    return new Titles(all);
  }

  /** Returns these statements, and those of another title on subjects that these do not cover. */
  Titles orElse(Titles other) {
    Map<Subject, Set<String>> all = new HashMap<>(other.stated);
    all.putAll(stated);
    return new Titles(all);
  }

  Titles only(Predicate<Subject> isKept) {
    Map<Subject, Set<String>> kept = new HashMap<>(stated);
    kept.keySet().removeIf(isKept.negate());
    return new Titles(kept);
  }
}
