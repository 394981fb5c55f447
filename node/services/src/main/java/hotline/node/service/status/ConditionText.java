package hotline.node.service.status;

import hotline.airspace.HeightBand;
import hotline.airspace.typed.TypedHeight;
import hotline.api.input.DailyTimes;
import hotline.api.view.Views;
import hotline.line.body.Condition;
import hotline.line.body.DailyHours;
import hotline.line.body.Scope;
import hotline.line.terms.Terms;
import hotline.node.service.common.InputParser;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts the condition and the scope of a party's status between their API form and the form used
 * in statements. The scope is the zone or category to which the status applies.
 */
public final class ConditionText {
  private ConditionText() {}

  public static Views.@Nullable Condition toView(@Nullable Condition condition) {
    return condition == null
        ? null
        : new Views.Condition(
            condition.words(), condition.rules().stream().map(ConditionText::toView).toList());
  }

  private static Views.Condition.Rule toView(Condition.Rule rule) {
    HeightBand band = rule.band().orElse(null);
    return new Views.Condition.Rule(
        rule.category().orElse(null),
        rule.zone().orElse(null),
        rule.times().map(each -> new DailyTimes(each.fromS(), each.toS()).format()).orElse(null),
        band == null ? null : TypedHeight.write(band.datum(), band.floor()),
        band == null ? null : TypedHeight.write(band.datum(), band.ceiling()));
  }

  public static Views.Scope toView(Scope scope) {
    return new Views.Scope(scope.zone().orElse(null), scope.category().orElse(null));
  }

  static Optional<Condition> parseCondition(
      Views.@Nullable Condition input, Optional<Terms> terms) {
    if (input == null) {
      return Optional.empty();
    }
    List<Condition.Rule> rules = new ArrayList<>();
    for (Views.Condition.Rule rule : input.rules()) {
      rules.add(
          new Condition.Rule(
              InputParser.nonBlankText(rule.category()),
              InputParser.parseZone(rule.zone(), terms),
              InputParser.nonBlankText(rule.times())
                  .map(DailyTimes::parse)
                  .map(each -> new DailyHours(each.fromS(), each.toS())),
              InputParser.parseHeightBand(rule.floor(), rule.ceiling(), TypedHeight::exactBand)));
    }
    if (rules.isEmpty() || rules.size() > Condition.RULES_MAX) {
      throw new BadInput("condition.rule-count", Condition.RULES_MAX);
    }
    return Optional.of(new Condition(input.words(), rules));
  }

  static Scope parseScope(Views.@Nullable Scope input, Optional<Terms> terms) {
    return input == null
        ? Scope.WHOLE_LINE
        : new Scope(
            InputParser.parseZone(input.zone(), terms), InputParser.nonBlankText(input.category()));
  }
}
