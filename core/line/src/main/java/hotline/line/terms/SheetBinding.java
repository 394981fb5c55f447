package hotline.line.terms;

import hotline.line.base.Require;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * Defines how a clause is written to a terms sheet (the form on which users draft terms) and read
 * from it.
 */
record SheetBinding<T>(BiFunction<Clause<T>, Terms, List<SheetClause>> writer, Reader<T> reader) {
  static final Sentence NAME_LIST_HINT = Sentence.of("clause.form.names");

  interface Reader<T> {
    /**
     * Returns the clause's value from the text that the user entered, or its previous value if the
     * field is unchanged. Throws {@link IllegalArgumentException} if the text is invalid.
     */
    T read(Clause<T> clause, Terms previousTerms, SheetValues values);
  }

  /** Defines a clause that is edited in a single field with exactly one value. */
  static <T> SheetBinding<T> singleValue(Function<String, T> parser) {
    return singleField(
        Sentence.EMPTY,
        false,
        value -> List.of(value.toString()),
        (clause, previousTerms, values) ->
            values.singleValue(clause.name(), previousTerms.get(clause), parser));
  }

  /**
   * Defines a clause that is edited in a single field, which may be left empty. The parser also
   * receives the current time in µs.
   */
  static <E> SheetBinding<Optional<E>> optionalValue(
      Sentence inputHint, Function<E, String> formatter, BiFunction<String, Long, E> parser) {
    return singleField(
        inputHint,
        false,
        value -> value.map(formatter).stream().toList(),
        (clause, previousTerms, values) -> {
          List<E> given =
              values.listValues(
                  clause.name(),
                  previousTerms.get(clause).stream().toList(),
                  formatter,
                  text -> parser.apply(text, values.nowUs()));
          Require.that(given.size() <= 1, "clause.error.one-or-none");
          return given.stream().findFirst();
        });
  }

  /** Defines a clause that is edited in a single field with one value per line. */
  static <E> SheetBinding<List<E>> valueList(
      Sentence inputHint, Function<E, String> formatter, Function<String, E> parser) {
    return singleField(
        inputHint,
        true,
        items -> items.stream().map(formatter).toList(),
        (clause, previousTerms, values) ->
            values.listValues(clause.name(), previousTerms.get(clause), formatter, parser));
  }

  /** Defines a clause that is edited in a single field, which has the same name as the clause. */
  static <T> SheetBinding<T> singleField(
      Sentence inputHint, boolean isList, Function<T, List<String>> formatter, Reader<T> reader) {
    return new SheetBinding<>(
        (clause, terms) ->
            List.of(
                new SheetClause(
                    clause.name(),
                    clause.paragraphNumber(0),
                    Clause.label(clause.name()),
                    inputHint,
                    isList,
                    formatter.apply(terms.get(clause)))),
        reader);
  }

  /**
   * Returns a copy of this binding that passes each parsed value through {@code postProcessor},
   * which also receives the clause's previous value.
   */
  SheetBinding<T> withPostProcessor(BinaryOperator<T> postProcessor) {
    return new SheetBinding<>(
        writer,
        (clause, previousTerms, values) ->
            postProcessor.apply(
                reader.read(clause, previousTerms, values), previousTerms.get(clause)));
  }

  static Sentence onePerLineHint(String pattern) {
    return Sentence.of("clause.form.each-line", pattern);
  }
}
