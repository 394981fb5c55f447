package hotline.spreadsheet;

import hotline.api.view.SpreadsheetViews;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Supplies the officer's answers to the rows of one review, and collects the questions that remain.
 * A method that needs a missing answer records its question, once for the whole sheet, and throws
 * {@link BadInput}. This class is not thread-safe.
 */
final class Answers {
  /** Where a unit, a time zone or a date is stated, from the most to the least specific. */
  enum Source {
    CELL,
    COLUMN,
    HEADING,
    TITLE,
    ANSWER;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The statement that applies. */
  record Statement(Source source, String value) {}

  /** What the sources say about one value. A source that names several things decides nothing. */
  static final class Statements {
    private final Map<Source, Set<String>> bySource = new EnumMap<>(Source.class);

    Statements add(Source source, Set<String> values) {
      if (!values.isEmpty()) {
        bySource.put(source, values);
      }
      return this;
    }

    Statements add(Source source, String value) {
      return add(source, value.isEmpty() ? Set.of() : Set.of(value));
    }

    List<String> values() {
      return bySource.values().stream().flatMap(Set::stream).toList();
    }

    private List<Statement> definite() {
      List<Statement> definite = new ArrayList<>();
      bySource.forEach((source, values) -> {
        if (values.size() == 1 && !values.contains(Dates.UNCLEAR)) {
          definite.add(new Statement(source, values.iterator().next()));
        }
      });
      return definite;
    }
  }

  private final Mapping mapping;
  private final Map<String, ImportQuestion> questions = new LinkedHashMap<>();
  private final Set<String> used = new TreeSet<>();

  private final Set<String> acceptedRemarks;

  Answers(Mapping mapping) {
    this.mapping = mapping;
    String digests = mapping.values().getOrDefault(SpreadsheetViews.REMARKS_SETTING, "");
    acceptedRemarks = Set.copyOf(SpreadsheetViews.splitHeadings(digests));
  }

  /** Returns whether an officer has said that a remark changes no flight. */
  boolean isAccepted(String remark) {
    return acceptedRemarks.contains(SpreadsheetViews.digestOf(remark));
  }

  List<ImportQuestion> questions() {
    return List.copyOf(questions.values());
  }

  /** Returns the saved answers that were used, each as {@code SETTING=VALUE}. */
  List<String> usedSavedAnswers() {
    return used.stream().filter(this::isSaved).map(name -> name + "=" + peek(name)).toList();
  }

  /** Returns whether an answer was saved from an earlier file, and not given for this one. */
  boolean isSaved(String setting) {
    return mapping.savedNames().contains(setting) && !peek(setting).isEmpty();
  }

  /** Returns an answer or the empty string, without counting it as used. */
  String peek(String setting) {
    return mapping.values().getOrDefault(setting, "");
  }

  void markUsed(String setting) {
    used.add(setting);
  }

  /** Records a question, and returns the error for the row that needs its answer. */
  BadInput ask(String setting, Sentence question, List<String> choices) {
    questions.putIfAbsent(setting, new ImportQuestion(setting, question, choices));
    return new BadInput(question);
  }

  /** Asks for a setting again, because its value differs from what the sheet says. */
  BadInput askAgain(String setting, List<String> choices, Object stated) {
    return ask(
        setting,
        Sentence.of("spreadsheet.answer-differs", stated, peek(setting))
            .followedBy(questionFor(setting)),
        choices);
  }

  static Sentence questionFor(String setting) {
    return Sentence.displayNameOf("spreadsheet.ask", setting);
  }

  /** Returns an answer, which must be one of the choices unless there are none. */
  String require(String setting, List<String> choices) {
    String answer =
        find(setting, choices).orElseThrow(() -> ask(setting, questionFor(setting), choices));
    markUsed(setting);
    return answer;
  }

  private Optional<String> find(String setting, List<String> choices) {
    String value = peek(setting);
    return choices.isEmpty()
        ? Optional.of(value).filter(each -> !each.isEmpty())
        : choices.stream().filter(value::equalsIgnoreCase).findFirst();
  }

  /**
   * Returns the statement that applies, provided that all sources agree or the officer has chosen
   * among them. The answer to a setting concerns only values for which neither the cell, a column
   * nor the heading states anything.
   *
   * @param elsewhere what the titles of other tables say, which a saved answer must not contradict
   * @param canonical converts a statement to the form in which it is compared
   */
  Statement resolve(
      String setting,
      List<String> choices,
      Statements stated,
      Set<String> elsewhere,
      UnaryOperator<String> canonical) {
    List<Statement> definite = stated.definite();
    if (definite.isEmpty()) {
      stated.add(Source.ANSWER, require(setting, choices));
      if (stated.bySource.size() == 1) {
        stated.add(Source.TITLE, isSaved(setting) ? elsewhere : Set.of());
      }
    } else if (definite.getFirst().source() == Source.TITLE) {
      find(setting, choices).ifPresent(answer -> stated.add(Source.ANSWER, answer));
    }
    definite = stated.definite();
    String first = canonical.apply(definite.getFirst().value());
    if (stated.bySource.values().stream()
        .allMatch(values -> values.stream().map(canonical).anyMatch(first::equals))) {
      return definite.getFirst();
    }
    if (stated.bySource.remove(Source.ANSWER) != null && isSaved(setting)) {
      throw askAgain(setting, choices, stated.values());
    }
    return chooseSource(setting.replace("-default", "") + "-source", definite);
  }

  /**
   * Returns the statement of the source that the officer prefers. The setting lists sources in the
   * order of preference, because the rows of one sheet can have different disagreements.
   */
  private Statement chooseSource(String setting, List<Statement> rivals) {
    for (String preferred : peek(setting).split(",", -1)) {
      for (Statement each : rivals) {
        if (each.source().word().equalsIgnoreCase(preferred.strip())) {
          return each;
        }
      }
    }
    List<Sentence> statements =
        rivals.stream()
            .map(each ->
                Sentence.join(
                    ": ",
                    List.of(
                        Sentence.displayNameOf("spreadsheet.choice", each.source().word()),
                        each.value())))
            .toList();
    String earlier = peek(setting).isEmpty() ? "" : peek(setting) + ",";
    throw ask(
        setting,
        Sentence.of(
            "spreadsheet.sources-differ",
            Sentence.displayNameOf("spreadsheet.subject", setting),
            Sentence.join("; ", statements)),
        rivals.stream().map(each -> earlier + each.source().word()).toList());
  }
}
