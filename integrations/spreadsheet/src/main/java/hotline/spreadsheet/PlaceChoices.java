package hotline.spreadsheet;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Landmark;
import hotline.airspace.typed.Typed;
import hotline.api.view.ImportViews.PlaceChoice;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Turns the places that an error lists for a name into the choices of a question. */
public final class PlaceChoices {
  private static final int CHOICES_MAX = 4;

  private record Candidate(String answer, Sentence title, Position position) {}

  private PlaceChoices() {}

  /**
   * Returns the choices in the order of the error, or none if it lists no place.
   *
   * @param isLikely selects the places to offer, so that a fix is not taken for a distant town
   */
  public static List<PlaceChoice> listedIn(
      Sentence error, InputReader input, Predicate<Position> isLikely) {
    return candidatesIn(error, input)
        .filter(each -> isLikely.test(each.position))
        .limit(CHOICES_MAX)
        .map(each -> toChoice(each, input))
        .toList();
  }

  private static Stream<Candidate> candidatesIn(Sentence sentence, InputReader input) {
    if (!sentence.key().equals("input.place-candidate")) {
      return sentence.values().stream()
          .flatMap(each -> each instanceof Sentence part ? candidatesIn(part, input) : Stream.of());
    }
    String answer = sentence.values().getFirst().toString();
    Sentence title = Sentence.from((CharSequence) sentence.values().get(1));
    return Typed.of(() -> input.position(answer)).asOptional().stream()
        .map(position -> new Candidate(answer, title, position));
  }

  private static PlaceChoice toChoice(Candidate candidate, InputReader input) {
    Position at = candidate.position;
    Optional<Landmark> town =
        input
            .gazetteer()
            .flatMap(gazetteer -> gazetteer.townNear(at))
            .filter(each -> !each.position().equals(at));
    Optional<Landmark> place = input.gazetteer().flatMap(gazetteer -> gazetteer.at(at));
    return new PlaceChoice(
        candidate.answer,
        candidate.title,
        town.flatMap(each ->
                place.map(it -> Sentence.of("review.in-country-near", it.country(), each.name())))
            .orElse(candidate.title),
        List.of(at.latNanodegrees(), at.lngNanodegrees()));
  }
}
