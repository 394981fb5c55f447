package hotline.console.page;

import hotline.api.input.DailyTimes;
import hotline.api.input.FamiliarNotation;
import hotline.api.input.FieldReader;
import hotline.api.page.Pages;
import hotline.api.view.Views;
import hotline.text.Sentence;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads conditions and scopes from a form, and describes them. A rule is included as soon as any of
 * its fields is filled in.
 */
public final class ConditionFields {
  public static final int RULES_MAX = 4;

  /** The fields of a rule; each name is followed by the rule's number. */
  private static final List<String> RULE_FIELD_NAMES =
      List.of("category", "zone", "times", "floor", "ceiling");

  private ConditionFields() {}

  /** Returns the form extended with the fields of the template {@code status/fields}. */
  public static Form addTo(Form form) {
    String[] rules =
        IntStream.rangeClosed(1, RULES_MAX)
            .boxed()
            .flatMap(i -> RULE_FIELD_NAMES.stream().map(name -> name + i))
            .toArray(String[]::new);
    return form.withFields("scope-zone", "scope-category").withFields(rules);
  }

  /** Describes a scope, as in {@code the whole line} or {@code transit in zone z-alps}. */
  public static Html describeScope(Views.@Nullable Scope statusScope) {
    return statusScope == null || (statusScope.zone() == null && statusScope.category() == null)
        ? Texts.text("condition.whole-line")
        : Texts.localise(describeFlights(statusScope.category(), statusScope.zone()));
  }

  private static Sentence describeFlights(@Nullable String category, @Nullable String zone) {
    Object which = category == null ? Sentence.of("condition.any-category") : category;
    return zone == null
        ? Sentence.of("condition.anywhere", which)
        : Sentence.of("condition.in-zone", which, zone);
  }

  public static Sentence describeRule(Views.Condition.Rule rule) {
    return Sentence.of(
        "condition.rule",
        describeFlights(rule.category(), rule.zone()),
        rule.times() == null
            ? Sentence.of("condition.any-time")
            : Sentence.of("condition.daily", rule.times()),
        rule.floor() == null
            ? Sentence.of("condition.any-height")
            : FamiliarNotation.of(Sentence.of("condition.band", rule.floor(), rule.ceiling())));
  }

  /** Returns the form's condition, or null if it has neither a rule nor a text. */
  public static Views.@Nullable Condition readCondition(Pages.Request form) {
    List<Views.Condition.Rule> rules =
        IntStream.rangeClosed(1, RULES_MAX)
            .filter(i -> hasRule(form, i))
            .mapToObj(i -> readRule(form, i))
            .toList();
    String words = form.formField("condition").strip();
    return rules.isEmpty() && words.isEmpty() ? null : new Views.Condition(words, rules);
  }

  public static boolean hasRule(Pages.Request form, int number) {
    return RULE_FIELD_NAMES.stream().anyMatch(name -> fieldOrNull(form, name + number) != null);
  }

  private static Views.Condition.Rule readRule(Pages.Request form, int i) {
    return new Views.Condition.Rule(
        fieldOrNull(form, "category" + i),
        fieldOrNull(form, "zone" + i),
        fieldOrNull(form, "times" + i),
        fieldOrNull(form, "floor" + i),
        fieldOrNull(form, "ceiling" + i));
  }

  /** Records the parsed value or an error for the fields of each rule. */
  public static void validateRules(FieldReader reader, Pages.Request form, FieldFeedback notes) {
    for (int i = 1; i <= RULES_MAX; i++) {
      String times = fieldOrNull(form, "times" + i);
      if (times != null) {
        notes.recordParsedValue(
            "times" + i, () -> Sentence.of("condition.daily", DailyTimes.parse(times).format()));
      }
      notes.validateHeightBand(reader, reader::describeExactBand, form, "floor" + i, "ceiling" + i);
    }
    Views.Condition condition = readCondition(form);
    if (condition != null && condition.rules().isEmpty()) {
      notes.addError("condition", Sentence.of("condition.no-rule"));
    }
  }

  /** Returns the form's scope, or null for the whole line. */
  public static Views.@Nullable Scope readScope(Pages.Request form) {
    String zone = fieldOrNull(form, "scope-zone");
    String category = fieldOrNull(form, "scope-category");
    return zone == null && category == null ? null : new Views.Scope(zone, category);
  }

  private static @Nullable String fieldOrNull(Pages.Request form, String name) {
    return TypedText.nullIfBlank(form.formField(name).strip());
  }

  /** Returns whether a status has a text that differs from the text of its condition. */
  public static boolean hasOwnText(Views.PartyStatus party) {
    Views.Condition condition = party.condition();
    return !party.words().isEmpty()
        && (condition == null || !condition.words().equals(party.words()));
  }
}
