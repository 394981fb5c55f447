package hotline.line.terms;

import java.util.function.ToLongFunction;

/**
 * A numeric value in the terms, with its unit and bounds.
 *
 * @param name the name of its editable field, which is stable across versions
 * @param optional whether 0 is allowed and means "none"; such a value is not encoded if it is at
 *     the end of its clause
 */
record NumericField<T>(
    String name, ToLongFunction<T> getter, Unit unit, long min, long max, boolean optional) {

  long valueIn(T clauseValue) {
    return getter.applyAsLong(clauseValue);
  }

  boolean isUnsetIn(T clauseValue) {
    return optional && valueIn(clauseValue) == 0;
  }

  String formatNotation() {
    return name + (optional ? "°" : "") + (unit.symbol().isEmpty() ? "" : "/" + unit.symbol());
  }
}
