package hotline.line.terms;

import static hotline.record.cbor.Codec.NAME;

import hotline.airspace.typed.TypedTime;
import hotline.line.base.Codecs;
import hotline.line.base.Require;
import hotline.line.base.RulesVersion;
import hotline.line.base.UtcText;
import hotline.line.body.Kind;
import hotline.line.party.Genesis;
import hotline.record.cbor.Codec;
import hotline.record.statement.Header;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Defines the clauses whose values are simple types, such as a name, a number or a list. */
public final class Clauses {
  /**
   * The kinds of statement that the terms must always allow during a suspension: STOP, DISTRESS,
   * WARNING, line checks, and the replies to them.
   */
  public static final List<Kind> UNSUSPENDABLE_KINDS =
      List.of(
          Kind.STOP,
          Kind.DISTRESS,
          Kind.WARNING,
          Kind.LINE_CHECK,
          Kind.DELIVERED,
          Kind.DISPLAYED,
          Kind.ACCEPTED,
          Kind.ANSWER);

  private static final Codec<Kind> KIND_CODEC = Codecs.byNumericCode(Kind.values());

  /** The clause that names the host, which is the party whose node orders the statements. */
  public static final Clause<String> HOST =
      new Clause<>(4, "host", NAME, SheetBinding.singleValue(SheetText::parseName))
          .withValidator(
              (host, terms) -> Require.that(terms.party(host).isPresent(), "clause.error.host"))
          .withText((host, _) -> Sentence.of("clause.text.host", host));

  /**
   * The clause that holds the host epoch. The epoch is 1 for a line's first host, and increases
   * with each change of host.
   */
  public static final Clause<Long> EPOCH =
      new Clause<>(
              5,
              "epoch",
              Codecs.NON_NEGATIVE_INTEGER,
              SheetBinding.singleValue(text -> (long) SheetText.parseInteger(text)))
          .withInitialValue(1L)
          .withValidator(
              (epoch, _) -> Unit.INTEGER.requireInRange("epoch", epoch, 1, Terms.SERIAL_NUMBER_MAX))
          .withText((epoch, _) -> epoch);

  /** The clause that lists the flight categories from which a notice must choose. */
  public static final Clause<List<String>> CATEGORIES =
      nameListClause(10, "categories", NAME, 32, SheetBinding.NAME_LIST_HINT, SheetText::parseName)
          .withText((categories, _) -> categories)
          .withAffectedKinds(Kind.STATUS, Kind.OFFER, Kind.OFFER_ACCEPT, Kind.NOTICE);

  /**
   * The clause that lists the kinds of statement that are accepted during a suspension, sorted by
   * their codes.
   */
  public static final Clause<List<Kind>> KINDS_ALLOWED_WHILE_SUSPENDED =
      new Clause<>(
              13,
              "while-suspended",
              KIND_CODEC.list(0, Kind.values().length).documentedAs(" [kind…]"),
              SheetBinding.valueList(
                      Sentence.of("clause.form.kinds"), Kind::displayName, SheetText::parseKind)
                  .withPostProcessor((kinds, _) -> kinds.stream().sorted().distinct().toList()))
          .withInitialValue(
              Stream.concat(UNSUSPENDABLE_KINDS.stream(), Stream.of(Kind.QUERY, Kind.TEXT))
                  .sorted()
                  .toList())
          .withValidator((kinds, _) -> checkKindsAllowedWhileSuspended(kinds))
          .withText((kinds, _) -> kinds.stream().map(Kind::displayName).toList())
          .withAffectedKinds(Kind.STATUS, Kind.OFFER, Kind.OFFER_ACCEPT, Kind.CONFLICT);

  /**
   * The clause that lists the languages used on the line. The first is the language of the terms
   * themselves.
   */
  public static final Clause<List<String>> LANGUAGES =
      nameListClause(
              20,
              "languages",
              Codecs.LANGUAGE,
              8,
              Sentence.of("clause.form.languages"),
              SheetText::parseLanguage)
          .withInitialValue(List.of("en"))
          .withText((languages, _) -> Sentence.of("clause.text.languages", languages));

  /**
   * The clause that sets the number of dishonest parties that the line must tolerate, at least 1.
   * It determines how many parties must sign a checkpoint to confirm an entry.
   */
  public static final Clause<Integer> MAX_FAULTY_PARTIES =
      new Clause<>(
              21,
              "liars",
              Codec.small(1, Genesis.PARTIES_MAX),
              SheetBinding.singleValue(SheetText::parseInteger))
          .withInitialValue(1)
          .withValidator((faulty, terms) ->
              Require.that(
                  faulty >= 1 && terms.quorum() <= terms.parties().size(),
                  "clause.error.liars",
                  terms.parties().size(),
                  faulty))
          .withText((faulty, terms) ->
              Sentence.of("clause.text.liars", terms.quorum(), terms.parties().size(), faulty));

  /**
   * The clause that holds the earliest time at which the terms come into force, in µs since 1970
   * UTC. If its value is empty, they come into force when the last party signs.
   */
  public static final Clause<Optional<Long>> EFFECTIVE_US =
      new Clause<>(
              26,
              "effective",
              Codecs.TIME_US.nullable(),
              SheetBinding.<Long>optionalValue(
                  Sentence.of("clause.form.effective"), TypedTime::write, SheetText::parseTimeUs))
          .withInitialValue(Optional.empty())
          .withValidator((us, _) ->
              Unit.INTEGER.requireInRange("effective", us.orElse(0L), 0, Header.TIME_US_MAX))
          .withText((us, _) ->
              us.map(Clauses::describeEffectiveTime).orElse(Sentence.of("clause.none.effective")));

  /**
   * The clause that holds the rules version that applies once these terms are in force. If its
   * value is empty, the version does not change.
   */
  public static final Clause<Optional<RulesVersion>> RULES =
      new Clause<>(
              28,
              "rules",
              RulesVersion.CODEC.as(Optional::of, Optional::orElseThrow),
              SheetBinding.optionalValue(
                  Sentence.of("clause.form.rules"),
                  RulesVersion::toString,
                  (text, _) -> SheetText.parseRulesVersion(text)))
          .withInitialValue(Optional.empty())
          .omittedByDefault()
          .withParagraphs((rules, _) -> rules.map(Clauses::rulesParagraph).stream().toList());

  private Clauses() {}

  /** Defines a clause that is a list of one or more distinct names. */
  private static Clause<List<String>> nameListClause(
      int key,
      String name,
      Codec<String> codec,
      int maxNames,
      Sentence inputHint,
      UnaryOperator<String> parser) {
    return new Clause<>(
            key,
            name,
            codec.list(1, maxNames),
            SheetBinding.valueList(inputHint, each -> each, parser))
        .withValidator((names, _) -> {
          Require.sizeBetween(names, 1, maxNames, Clause.label(name));
          Require.distinctNames(names);
        });
  }

  private static void checkKindsAllowedWhileSuspended(List<Kind> kinds) {
    Require.sortedAndDistinct(kinds.stream().map(Kind::code).toList());
    kinds.forEach(kind ->
        Require.that(
            kind.firstRulesVersion() == RulesVersion.ONE,
            "clause.error.new-kind",
            kind.displayName()));
    Require.that(kinds.containsAll(UNSUSPENDABLE_KINDS), "clause.error.safety");
  }

  private static Sentence describeEffectiveTime(long us) {
    long subSecondUs = us % Unit.SECOND_US;
    return Sentence.of(
        "clause.text.effective",
        UtcText.format(us) + (subSecondUs == 0 ? "" : " + " + subSecondUs + " µs"));
  }

  private static Clause.Paragraph rulesParagraph(RulesVersion version) {
    return new Clause.Paragraph(
        0, Clause.heading("rules"), Sentence.of("clause.text.rules", version));
  }
}
