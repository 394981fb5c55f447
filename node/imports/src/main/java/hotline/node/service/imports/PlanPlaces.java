package hotline.node.service.imports;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Landmark;
import hotline.airspace.typed.TypedRoute;
import hotline.api.input.SortieSetting;
import hotline.api.input.SortieText;
import hotline.api.view.ImportViews.PlaceChoice;
import hotline.api.view.ImportViews.PlaceQuestion;
import hotline.formats.FiledPlan.Step;
import hotline.node.points.ListedPlace;
import hotline.node.points.PointList;
import hotline.spreadsheet.PlaceChoices;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resolves the names of one flight plan, and notes where each position came from. The officer's
 * answer overrides every other source. A name that is unknown or ambiguous becomes a question, and
 * refuses the plan.
 */
final class PlanPlaces {
  private final SortieAnswers answers;
  private final PointList list;
  private final InputReader input;
  private final SortieDraft draft;
  private final Map<Sentence, List<String>> namesByOrigin = new LinkedHashMap<>();

  PlanPlaces(SortieAnswers answers, PointList list, InputReader input, SortieDraft draft) {
    this.answers = answers;
    this.list = list;
    this.input = input;
    this.draft = draft;
  }

  /** Returns the place of a point, or the bends of an airway. */
  List<String> resolve(List<Step> steps, int index) {
    Step step = steps.get(index);
    if (step.position() != null) {
      return List.of(ImportedLegs.write(step.position()));
    }
    String name = step.name();
    Optional<String> answer = answers.peek(SortieSetting.POINT, name);
    if (answer.isPresent()) {
      note(name, Sentence.of("filed.origin.answer"));
      return List.of(answer.get());
    }
    Optional<String> known;
    try {
      known =
          step.role() == Step.Role.SITE
              ? TypedRoute.findSite(name, input)
              : TypedRoute.findIdentifier(name, input);
    } catch (BadInput ambiguous) {
      askForPoint(name, PlaceChoices.listedIn(ambiguous.sentence(), input, _ -> true));
      draft.refuse(ambiguous.sentence());
      return List.of();
    }
    if (known.isPresent()) {
      return List.of(noteKnownPoint(name, known.get()));
    }
    if (step.role() == Step.Role.AIRWAY) {
      return bendsOf(steps.get(index - 1).name(), name, steps.get(index + 1).name());
    }
    askForPoint(name, List.of());
    draft.refuse(
        step.role() == Step.Role.SITE ? "filed.unknown-site" : "filed.unknown-point", name);
    return List.of();
  }

  /** Returns every position that a word of a remark could name. */
  List<Position> meaningsOf(String word) {
    return Stream.of(
            input.points().stream()
                .filter(it -> it.getKey().equalsIgnoreCase(word))
                .map(Map.Entry::getValue),
            list.named(word).stream().flatMap(it -> it.positions().stream()),
            input.gazetteer().stream()
                .flatMap(it -> it.find(word).stream())
                .map(Landmark::position))
        .flatMap(each -> each)
        .toList();
  }

  private void askForPoint(String name, List<PlaceChoice> choices) {
    var _ = answers.ask(SortieSetting.POINT, name, List.of());
    draft.questions.add(new PlaceQuestion(SortieSetting.POINT.nameFor(name), name, choices));
  }

  /**
   * Returns the text for a known name. A point of the list is written like an answer, so a plan is
   * unchanged by remembering it.
   */
  private String noteKnownPoint(String name, String text) {
    Position position = input.position(text);
    Optional<ListedPlace> listed = list.findPoint(name, position);
    boolean isAgreed = input.points().stream().anyMatch(it -> it.getValue().equals(position));
    note(
        name,
        listed
            .map(ListedPlace::describeOrigin)
            .orElse(Sentence.of(isAgreed ? "filed.origin.terms" : "filed.origin.gazetteer")));
    return listed.isPresent() ? ImportedLegs.write(position) : text;
  }

  private List<String> bendsOf(String from, String airway, String to) {
    String stretch = String.join(" ", from, airway, to);
    Optional<ListedPlace> listed = list.findStretch(from, airway, to);
    if (listed.isPresent() && answers.peek(SortieSetting.AIRWAY, stretch).isEmpty()) {
      note(stretch, listed.get().describeOrigin());
      return listed.get().positions().stream().map(ImportedLegs::write).toList();
    }
    Optional<String> bends = answers.ask(SortieSetting.AIRWAY, stretch, List.of());
    if (bends.isEmpty()) {
      draft.questions.add(
          new PlaceQuestion(SortieSetting.AIRWAY.nameFor(stretch), stretch, List.of()));
      draft.refuse("filed.unknown-airway", airway);
    } else {
      note(stretch, Sentence.of("filed.origin.answer"));
    }
    return SortieText.placesIn(bends.orElse(""));
  }

  private void note(String name, Sentence origin) {
    namesByOrigin.computeIfAbsent(origin, _ -> new ArrayList<>()).add(name);
  }

  /** Returns one note for each source of the positions that have been resolved. */
  List<Sentence> describeOrigins() {
    return namesByOrigin.entrySet().stream()
        .map(each ->
            Sentence.of("points.used", each.getValue().stream().distinct().toList(), each.getKey()))
        .toList();
  }
}
