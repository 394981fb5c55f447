package hotline.spreadsheet;

import hotline.airspace.Circle;
import hotline.airspace.Position;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedRoute;
import hotline.api.input.SortieSetting;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.view.ImportViews.PlaceQuestion;
import hotline.api.view.ImportViews.RowPlace;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The places that one row names. It replaces a name with the officer's answer, and asks about the
 * unknown and ambiguous names that keep the row from being read. Such a question holds up only its
 * rows, so it is not one of the sheet's {@link Answers#questions}. This class is not thread-safe.
 */
final class RowPlaceNames {
  /**
   * The form of one name. A text with a dash may be several points, which one answer would lose.
   */
  private static final Pattern NAME_PATTERN = Pattern.compile("\\p{L}[\\p{L}\\p{M} .']*\\d{0,3}");

  /** A namesake is likely to be meant if it lies this close to another place of the row. */
  private static final long NEIGHBOUR_RANGE_MM = 300 * TypedDistance.NAUTICAL_MILE_MM;

  private final RowCells cells;
  private final List<SortieText.Row> entries = new ArrayList<>();

  RowPlaceNames(RowCells cells) {
    this.cells = cells;
  }

  /** Returns the officer's answer for a place, or else the place unchanged. */
  String resolve(String place) {
    return resolve(new SortieText.Row(place, Map.of())).place();
  }

  /** Works like {@link #resolve(String)}, for an entry of a sortie. */
  SortieText.Row resolve(SortieText.Row entry) {
    String answer = cells.answers.peek(settingOf(entry.place()));
    if (!answer.isEmpty()) {
      cells.notes.add(
          Sentence.of("points.used", entry.place(), Sentence.of("filed.origin.answer")));
    }
    var resolved = answer.isEmpty() ? entry : new SortieText.Row(answer, entry.items());
    if (entries.size() < SortieText.ROWS_MAX) {
      entries.add(resolved);
    }
    return resolved;
  }

  private static String settingOf(String name) {
    return SortieSetting.POINT.nameFor(name.toUpperCase(Locale.ROOT));
  }

  List<RowPlace> places() {
    return entries.stream()
        .map(entry ->
            new RowPlace(
                entry.place(),
                find(entry.place())
                    .map(at -> List.of(at.latNanodegrees(), at.lngNanodegrees()))
                    .orElse(List.of()),
                entry.find(Item.STAY).isPresent() && entry.find(Item.LAND).isEmpty(),
                entry.find(Item.LEVEL).orElse("")))
        .toList();
  }

  private Optional<Position> find(String place) {
    return Typed.of(() -> cells.input.position(place)).asOptional();
  }

  /** Returns a question for each name that is the cause of one of the row's errors. */
  List<PlaceQuestion> questions(SpreadsheetReview.Environment line) {
    List<Position> known = entries.stream().flatMap(each -> find(each.place()).stream()).toList();
    Predicate<Position> isLikely =
        at ->
            line.distanceWarning().apply(new Circle(at, 1)).isEmpty()
                && (known.isEmpty()
                    || known.stream().anyMatch(it -> it.distanceMm(at) <= NEIGHBOUR_RANGE_MM));
    Map<String, PlaceQuestion> questions = new LinkedHashMap<>();
    for (SortieText.Row entry : entries) {
      String name = entry.place();
      String setting = settingOf(name);
      errorsOf(name)
          .filter(error -> cells.faults.stream().anyMatch(fault -> contains(fault, error)))
          .findFirst()
          .map(error -> PlaceChoices.listedIn(error, cells.input, isLikely))
          .filter(choices -> !choices.isEmpty() || NAME_PATTERN.matcher(name).matches())
          .filter(_ -> SortieSetting.canBeRemembered(setting))
          .ifPresent(
              choices -> questions.putIfAbsent(setting, new PlaceQuestion(setting, name, choices)));
    }
    return List.copyOf(questions.values());
  }

  /** Returns the errors of a name in an ordinary route, and in one that uses {@code DCT}. */
  private Stream<Sentence> errorsOf(String name) {
    return Stream.concat(
        errorOf(() -> {
          var _ = cells.input.position(name);
        }),
        errorOf(() -> TypedRoute.requireKnownIdentifiers(List.of(name), cells.input)));
  }

  private static Stream<Sentence> errorOf(Runnable step) {
    try {
      step.run();
      return Stream.empty();
    } catch (BadInput e) {
      return Stream.of(e.sentence());
    }
  }

  /** Returns whether a sentence is a given one, or has it among its values at any depth. */
  static boolean contains(Sentence whole, Sentence part) {
    return whole.equals(part)
        || whole.values().stream().anyMatch(it -> it instanceof Sentence s && contains(s, part));
  }
}
