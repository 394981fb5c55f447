package hotline.line.terms;

import hotline.line.base.Codecs;
import hotline.line.body.Kind;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Field;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Builds the definition of a clause that is encoded as an array of numbers. The numbers are grouped
 * into parts, and each part is displayed as one paragraph.
 */
final class NumericClauseBuilder<T> {
  private record Part<T>(String name, Set<Kind> affects, List<NumericField<T>> figures) {}

  private final Function<long[], T> constructor;
  private final List<Part<T>> parts = new ArrayList<>();
  private final List<NumericField<T>> numericFields = new ArrayList<>();

  /**
   * Creates a builder without any numbers. {@code constructor} creates the clause's value from its
   * numbers, which it receives in the order in which they were added.
   */
  NumericClauseBuilder(Function<long[], T> constructor) {
    this.constructor = constructor;
  }

  /**
   * Begins a new paragraph of the clause. The numbers that are added next become the arguments of
   * the paragraph's message, {@code clause.text.NAME}.
   */
  NumericClauseBuilder<T> beginParagraph(String name, Kind... affectedKinds) {
    parts.add(new Part<>(name, Set.of(affectedKinds), new ArrayList<>()));
    return this;
  }

  /**
   * Adds a number to the current paragraph, with the name of its editable field, its unit and its
   * inclusive bounds.
   */
  NumericClauseBuilder<T> addNumber(
      String name, ToLongFunction<T> getter, Unit unit, long min, long max) {
    return add(new NumericField<>(name, getter, unit, min, max, false));
  }

  /**
   * Adds an optional number to the clause, for which 0 means "not set". Zeros at the end of the
   * clause's array are omitted from the encoding. Every number that is added in a new release must
   * be optional, so that the encoding of terms that are already signed does not change.
   */
  NumericClauseBuilder<T> addOptionalNumber(
      String name, ToLongFunction<T> getter, Unit unit, long min, long max) {
    return add(new NumericField<>(name, getter, unit, min, max, true));
  }

  private NumericClauseBuilder<T> add(NumericField<T> numericField) {
    parts.getLast().figures().add(numericField);
    numericFields.add(numericField);
    return this;
  }

  /**
   * Throws if any of the clause's numbers is outside its bounds. The numbers must be given in the
   * order in which they were defined.
   */
  void checkBounds(long... numbers) {
    if (numbers.length != numericFields.size()) {
      throw new IllegalStateException(
          "the numbers to check do not match those that the clause defines: " + formatNotation());
    }
    for (int i = 0; i < numbers.length; i++) {
      NumericField<T> numericField = numericFields.get(i);
      if (!numericField.optional() || numbers[i] != 0) {
        numericField
            .unit()
            .requireInRange(
                numericField.name(), numbers[i], numericField.min(), numericField.max());
      }
    }
  }

  Clause<T> buildClause(int key, String name, T initial) {
    Clause<T> clause =
        new Clause<>(
            key,
            name,
            new Codec<T>(this::read, this::write, " " + formatNotation()),
            new SheetBinding<>(this::sheetFields, this::parseEnteredNumbers));
    parts.forEach(part -> clause.withAffectedKinds(partNumber(part), part.affects()));
    return clause
        .withInitialValue(initial)
        .withParagraphs(
            (value, _) -> parts.stream().map(part -> toParagraph(part, value)).toList());
  }

  private List<String> formatNotation() {
    return numericFields.stream().map(NumericField::formatNotation).toList();
  }

  private int partNumber(Part<T> part) {
    return parts.size() == 1 ? 0 : parts.indexOf(part) + 1;
  }

  /**
   * Creates the clause's value from its numbers. Their bounds are checked first, so that the
   * constructor can safely cast them to {@code int}.
   */
  private T createClauseValue(LongStream numbers) {
    long[] array = numbers.toArray();
    checkBounds(array);
    return constructor.apply(array);
  }

  private T read(Field field) {
    int required = (int) numericFields.stream().filter(each -> !each.optional()).count();
    List<Long> given =
        field.list(required, numericFields.size(), Codecs.NON_NEGATIVE_INTEGER::read);
    field.require(
        given.size() == required || given.getLast() != 0,
        "a list of numbers that does not end in an optional number with the value 0");
    return createClauseValue(
        IntStream.range(0, numericFields.size())
            .mapToLong(i -> i < given.size() ? given.get(i) : 0));
  }

  private CborValue write(T value) {
    int size = numericFields.size();
    while (numericFields.get(size - 1).isUnsetIn(value)) {
      size--;
    }
    return CborArray.of(numericFields.subList(0, size), each -> CborValue.of(each.valueIn(value)));
  }

  private Clause.Paragraph toParagraph(Part<T> part, T value) {
    boolean isUnset = part.figures().stream().allMatch(each -> each.isUnsetIn(value));
    Object[] formattedNumbers =
        part.figures().stream().map(each -> each.unit().format(each.valueIn(value))).toArray();
    return new Clause.Paragraph(
        partNumber(part),
        Clause.heading(part.name()),
        Clause.message(isUnset ? "clause.none" : "clause.text", part.name(), formattedNumbers));
  }

  private List<SheetClause> sheetFields(Clause<T> clause, Terms terms) {
    List<SheetClause> fields = new ArrayList<>();
    for (Part<T> part : parts) {
      String number = clause.paragraphNumber(partNumber(part));
      for (NumericField<T> each : part.figures()) {
        List<String> typed = List.of(each.unit().printer().apply(each.valueIn(terms.get(clause))));
        fields.add(
            new SheetClause(
                each.name(), number, Clause.label(each.name()), Sentence.EMPTY, false, typed));
      }
    }
    return fields;
  }

  private T parseEnteredNumbers(Clause<T> clause, Terms previousTerms, SheetValues values) {
    T previousValue = previousTerms.get(clause);
    return createClauseValue(
        numericFields.stream()
            .mapToLong(each ->
                values.singleValue(
                    each.name(), each.valueIn(previousValue), each.unit().parser()::applyAsLong)));
  }
}
