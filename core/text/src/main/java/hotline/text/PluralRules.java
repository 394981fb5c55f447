package hotline.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Selects the plural form for an integer. The rules use the syntax of the Unicode CLDR: {@code one:
 * n % 10 = 1 and n % 100 != 11; few: n % 10 = 2..4; other}. They are part of the language file,
 * because ICU4J is too large to ship for this purpose alone.
 *
 * @param conditions the condition of each form except the last, which applies to all other numbers
 */
record PluralRules(List<LongPredicate> conditions) {
  private static final int RULES_LENGTH_MAX = 1_000;
  private static final Pattern RELATION_PATTERN =
      Pattern.compile("[ni](?:%([1-9][0-9]{0,8}))?(!?=)([0-9.,]+)");
  private static final Pattern RANGE_PATTERN =
      Pattern.compile("([0-9]{1,9})(?:\\.\\.([0-9]{1,9}))?");

  static PluralRules parse(String rules) {
    if (rules.length() > RULES_LENGTH_MAX) {
      throw new BadInput("translator.plural");
    }
    String[] forms = rules.replace(" ", "").split(";", -1);
    requireMatch(Pattern.compile("[a-z]+"), forms[forms.length - 1]);
    List<LongPredicate> conditions = new ArrayList<>();
    for (int i = 0; i < forms.length - 1; i++) {
      conditions.add(parseCondition(forms[i].substring(forms[i].indexOf(':') + 1)));
    }
    return new PluralRules(List.copyOf(conditions));
  }

  private static LongPredicate parseCondition(String text) {
    LongPredicate any = _ -> false;
    for (String alternative : text.split("or", -1)) {
      LongPredicate all = _ -> true;
      for (String relation : alternative.split("and", -1)) {
        all = all.and(parseRelation(requireMatch(RELATION_PATTERN, relation)));
      }
      any = any.or(all);
    }
    return any;
  }

  private static LongPredicate parseRelation(Matcher relation) {
    long modulus = relation.group(1) == null ? Long.MAX_VALUE : Long.parseLong(relation.group(1));
    LongPredicate within = _ -> false;
    for (String text : relation.group(3).split(",", -1)) {
      Matcher range = requireMatch(RANGE_PATTERN, text);
      long low = Long.parseLong(range.group(1));
      long high = range.group(2) == null ? low : Long.parseLong(range.group(2));
      within = within.or(n -> n % modulus >= low && n % modulus <= high);
    }
    return relation.group(2).equals("=") ? within : within.negate();
  }

  private static Matcher requireMatch(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    if (!matcher.matches()) {
      throw new BadInput("translator.plural");
    }
    return matcher;
  }

  int formCount() {
    return conditions.size() + 1;
  }

  /**
   * Returns the index of the form for a value, or that of the last form if it is not an integer.
   */
  int formIndexFor(Object value) {
    String digits = value.toString();
    if (digits.matches("-?[0-9]{1,18}")) {
      for (int i = 0; i < conditions.size(); i++) {
        if (conditions.get(i).test(Math.abs(Long.parseLong(digits)))) {
          return i;
        }
      }
    }
    return conditions.size();
  }
}
