package hotline.line.terms;

import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedDuration;
import hotline.line.base.QuantityFormat;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.math.BigDecimal;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/** The unit of a number in the terms, which determines how it is parsed and displayed. */
record Unit(String symbol, LongFunction<String> printer, ToLongFunction<String> parser) {
  static final Unit DISTANCE = new Unit("mm", QuantityFormat::formatDistance, TypedDistance::mm);
  static final Unit METRES = new Unit("mm", TypedDistance::write, TypedDistance::mm);
  static final Unit FEET = new Unit("ft", SheetText::formatFeet, TypedDistance::feet);
  static final Unit DURATION = new Unit("µs", QuantityFormat::formatDuration, TypedDuration::us);
  static final Unit INTEGER = new Unit("", Long::toString, SheetText::parseInteger);

  static final long SECOND_US = 1_000_000;
  static final long MINUTE_US = 60 * SECOND_US;
  static final long HOUR_US = 60 * MINUTE_US;
  static final long DAY_US = 24 * HOUR_US;

  /**
   * Formats a value in this unit for display, without rounding. Only the names of time units are
   * translated into the user's language.
   */
  Sentence format(long value) {
    String formatted = printer.apply(value);
    String[] parts = formatted.split(" ", 2);
    return equals(DURATION)
        ? Clause.message("clause.unit", parts[1], new BigDecimal(parts[0]))
        : Sentence.verbatim(formatted);
  }

  /**
   * Throws if the value is outside the inclusive bounds. The error message begins with the label of
   * the named field.
   */
  void requireInRange(String name, long value, long min, long max) {
    if (value < min || value > max) {
      throw new BadInput(
          "clause.error.range", Clause.label(name), format(min), format(max), format(value));
    }
  }
}
