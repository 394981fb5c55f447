package hotline.line.terms;

import hotline.line.base.Require;
import hotline.line.body.Kind;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Fields;
import hotline.text.Sentence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The definition of one clause of the terms. The clause's encoding, validation, displayed text,
 * editable fields and row in the table of spec/format.md §4 are all derived from this definition.
 *
 * <p>A clause named {@code zones} uses the messages {@code clause.title.zones}, {@code
 * clause.heading.zones} and, as the label of its editable field, {@code clause.label.zones}. The
 * package-private setters may be called only in the expression that defines the clause.
 */
public final class Clause<T> {
  private final int key;
  private final String name;
  private final Codec<T> codec;
  private final SheetBinding<T> sheetBinding;
  private final Map<String, Set<Kind>> affectedKindsByParagraph = new HashMap<>();
  private @Nullable T initialValue;
  private boolean isOmittedByDefault;
  private BiConsumer<T, Terms> validator = (_, _) -> {};
  private BiFunction<T, Terms, List<Paragraph>> paragraphRenderer = (_, _) -> List.of();

  /**
   * One paragraph of a clause's text.
   *
   * @param part the part number, such as the 2 in clause 7.2, or 0 if the clause has no parts
   * @param heading the heading, which is unique within the terms
   * @param text any value that can be an argument of a {@link Sentence}
   */
  record Paragraph(int part, Sentence heading, Object text) {}

  Clause(int key, String name, Codec<T> codec, SheetBinding<T> sheet) {
    this.key = key;
    this.name = name;
    this.codec = codec;
    this.sheetBinding = sheet;
  }

  /**
   * Defines a clause whose value is a list of uniquely named items. The list is empty by default,
   * and each item is displayed as one paragraph.
   */
  static <E> Clause<List<E>> ofItems(
      int key,
      String name,
      Codec<E> itemCodec,
      int maxItems,
      SheetBinding<List<E>> sheet,
      Function<E, String> itemName,
      Function<E, Object> itemRenderer) {
    return new Clause<>(key, name, itemCodec.list(0, maxItems), sheet)
        .withInitialValue(List.of())
        .withValidator((items, _) -> {
          Require.sizeBetween(items, 0, maxItems, label(name));
          Require.distinctNames(items.stream().map(itemName).toList());
        })
        .withParagraphs((items, _) ->
            items.stream()
                .map(each ->
                    new Paragraph(0, heading(name, itemName.apply(each)), itemRenderer.apply(each)))
                .toList());
  }

  /** Sets the clause's default value in the first terms of a line. */
  Clause<T> withInitialValue(T value) {
    initialValue = value;
    return this;
  }

  /**
   * Omits this clause from the encoded terms while it has its default value. Every clause that is
   * added in a new release must use this, so that the encoding of terms that are already signed
   * does not change.
   */
  Clause<T> omittedByDefault() {
    isOmittedByDefault = true;
    return this;
  }

  /**
   * Adds a check of the clause's value. The check must throw {@link IllegalArgumentException} if
   * the value is invalid, and may read other clauses.
   */
  Clause<T> withValidator(BiConsumer<T, Terms> additionalValidator) {
    validator = validator.andThen(additionalValidator);
    return this;
  }

  /** Sets the function that produces the clause's text, as a single paragraph. */
  Clause<T> withText(BiFunction<T, Terms, Object> renderer) {
    return withParagraphs(
        (value, terms) -> List.of(new Paragraph(0, heading(name), renderer.apply(value, terms))));
  }

  Clause<T> withParagraphs(BiFunction<T, Terms, List<Paragraph>> renderer) {
    paragraphRenderer = renderer;
    return this;
  }

  /**
   * Declares the kinds of statement that this clause affects. When such a statement is refused
   * because it refers to outdated terms, the refusal reports how this clause has changed.
   */
  Clause<T> withAffectedKinds(Kind... kinds) {
    return withAffectedKinds(0, Set.of(kinds));
  }

  /**
   * Declares the kinds of statement that one numbered paragraph of this clause affects. Paragraph 0
   * is the whole clause.
   */
  Clause<T> withAffectedKinds(int paragraph, Set<Kind> kinds) {
    affectedKindsByParagraph.put(paragraphNumber(paragraph), kinds);
    return this;
  }

  /**
   * Returns the clause's map key in the encoded terms, which is also the number by which the clause
   * is cited.
   */
  public int key() {
    return key;
  }

  public String name() {
    return name;
  }

  /**
   * Returns the clause's title, such as "the zones". The English title appears in the reports of
   * bundles, so it must not change.
   */
  public Sentence title() {
    return message("clause.title", name);
  }

  /** Describes the clause's encoding in the notation of spec/format.md. */
  public String formatNotation() {
    return name + (isOmittedByDefault ? "°" : "") + codec.form();
  }

  /**
   * Returns the clause's default value in the first terms of a line. Throws for the clauses that
   * list the host, the parties and the categories, which have no default.
   */
  T initialValue() {
    return Objects.requireNonNull(initialValue, () -> "the terms need a value for " + name);
  }

  String paragraphNumber(int paragraph) {
    return paragraph == 0 ? Integer.toString(key) : key + "." + paragraph;
  }

  boolean affectsKind(Kind kind, String paragraphNumber) {
    return affectedKindsByParagraph.getOrDefault(paragraphNumber, Set.of()).contains(kind);
  }

  void read(Fields fields, TermsDraft draft) {
    if (!isOmittedByDefault || fields.has(key)) {
      T value = codec.read(fields.at(key));
      fields
          .at(key)
          .require(
              !isOmittedFromEncoding(value),
              "a value other than the clause's default (the default is encoded by omitting the key)");
      draft.set(this, value);
    }
  }

  void write(Terms terms, CborMap.Builder map) {
    if (!isOmittedFromEncoding(terms.get(this))) {
      map.put(key, codec.write(terms.get(this)));
    }
  }

  private boolean isOmittedFromEncoding(T value) {
    return isOmittedByDefault && initialValue().equals(value);
  }

  void validateValueIn(Terms terms) {
    validator.accept(terms.get(this), terms);
  }

  Stream<ClauseText> renderParagraphsOf(Terms terms) {
    return paragraphRenderer.apply(terms.get(this), terms).stream()
        .map(each ->
            new ClauseText(
                paragraphNumber(each.part()),
                each.heading(),
                Sentence.join("", List.of(each.text()))));
  }

  /** Returns the editable fields of this clause, filled in with the values from the given terms. */
  public List<SheetClause> sheetFields(Terms terms) {
    return sheetBinding.writer().apply(this, terms);
  }

  /**
   * Sets this clause in a draft from the values that a user entered. Fields that the user did not
   * change take their values from {@code previousTerms}.
   */
  public void readFromSheet(SheetValues values, Terms previousTerms, TermsDraft draft) {
    draft.set(this, enteredValue(values, previousTerms));
  }

  T enteredValue(SheetValues values, Terms previousTerms) {
    return sheetBinding.reader().read(this, previousTerms, values);
  }

  static Sentence heading(String name, Object... values) {
    return message("clause.heading", name, values);
  }

  static Sentence label(String name, Object... values) {
    return message("clause.label", name, values);
  }

  static Sentence message(String prefix, String name, Object... values) {
    return Sentence.of(prefix + "." + name, values);
  }
}
