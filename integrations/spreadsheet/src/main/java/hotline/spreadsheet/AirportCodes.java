package hotline.spreadsheet;

import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Landmark;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Collects the codes of distant airports in one sheet, and asks about all of them in one question.
 * A form accepts such a code only with its country, because it may also be the name of a village or
 * a beacon that Hotline does not know. This class is not thread-safe.
 */
final class AirportCodes {
  private static final String SETTING = "airports";
  private static final List<String> CHOICES = List.of("accept");

  /** Further codes do not fit into the question, so its answer does not apply to them. */
  private static final int CODES_MAX = 500;

  private final InputReader input;
  private final Answers answers;
  private final Map<String, Landmark> airportsByCode = new LinkedHashMap<>();

  AirportCodes(InputReader input, Answers answers) {
    this.input = input;
    this.answers = answers;
  }

  /** Returns the airport with this code, if the code is refused only because it is distant. */
  Optional<Landmark> findDistant(String text) {
    if (!text.matches("[A-Za-z]{3,4}")) {
      return Optional.empty();
    }
    try {
      var _ = input.position(text);
      return Optional.empty();
    } catch (BadInput e) {
      return input
          .gazetteer()
          .filter(_ -> e.sentence().key().equals("input.place-distant"))
          .flatMap(gazetteer -> gazetteer.find(text).stream().findFirst())
          .filter(place -> !place.code().isEmpty());
    }
  }

  /** Adds the code of a distant airport to the question, and returns that airport. */
  Optional<Landmark> note(String text) {
    String code = text.toUpperCase(Locale.ROOT);
    Optional<Landmark> airport =
        findDistant(text)
            .filter(_ -> airportsByCode.size() < CODES_MAX || airportsByCode.containsKey(code));
    airport.ifPresent(each -> airportsByCode.put(code, each));
    return airport;
  }

  /**
   * Adds the country to the code of a distant airport, and returns any other text unchanged.
   *
   * @throws BadInput if the officer has not yet accepted the airports
   */
  String qualify(String text) {
    Landmark airport = note(text).orElse(null);
    if (airport == null) {
      return text;
    }
    if (!isAccepted()) {
      throw new BadInput("spreadsheet.awaits-airports");
    }
    return input.gazetteer().orElseThrow().unambiguousText(airport);
  }

  private boolean isAccepted() {
    return answers.peek(SETTING).equalsIgnoreCase(CHOICES.getFirst());
  }

  /** Records the question, once all rows have been read. */
  void askIfNeeded() {
    if (!airportsByCode.isEmpty() && !isAccepted()) {
      List<String> airports =
          airportsByCode.entrySet().stream()
              .map(each -> each.getKey() + " = " + each.getValue().title())
              .toList();
      Sentence list = Sentence.of("spreadsheet.distant-airports", Sentence.join("; ", airports));
      var _ = answers.ask(SETTING, list.followedBy(Answers.questionFor(SETTING)), CHOICES);
    }
  }
}
