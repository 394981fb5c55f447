package hotline.line.terms;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.key;

import hotline.line.base.Codecs;
import hotline.line.base.Require;
import hotline.line.body.Kind;
import hotline.line.party.Genesis;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The parties that must agree on a type of decision, and may veto it.
 *
 * @param parties the party names, sorted
 */
public record RequiredSigners(ConsentSubject matter, List<String> parties) {
  private static final Codec<RequiredSigners> CODEC =
      RecordCodec.of(
              key(
                  0,
                  "matter",
                  Codecs.byNumericCode(ConsentSubject.values()),
                  RequiredSigners::matter),
              key(1, "parties", NAME.list(1, Genesis.PARTIES_MAX), RequiredSigners::parties),
              RequiredSigners::new)
          .inArray();

  /**
   * The clause that lists the parties whose consent each type of decision needs. A type of decision
   * that is not listed needs the consent of every party.
   */
  public static final Clause<List<RequiredSigners>> CLAUSE =
      new Clause<>(
              18,
              "agreement",
              CODEC.list(0, ConsentSubject.values().length),
              new SheetBinding<>(
                  RequiredSigners::sheetFields,
                  (_, previousTerms, values) -> parseEnteredSigners(previousTerms, values)))
          .withInitialValue(List.of())
          .withValidator(RequiredSigners::validate)
          .withParagraphs((_, terms) ->
              Stream.of(ConsentSubject.values()).map(matter -> toParagraph(matter, terms)).toList())
          .withAffectedKinds(Kind.OFFER, Kind.OFFER_ACCEPT);

  public RequiredSigners {
    parties = List.copyOf(parties);
    Require.sortedAndDistinct(parties);
    Require.sizeBetween(parties, 1, Genesis.PARTIES_MAX, Clause.heading(matter.sheetFieldName()));
  }

  /**
   * Returns the parties whose consent the terms require for a type of decision, or an empty list if
   * every party must agree.
   */
  static List<String> listedSigners(ConsentSubject subject, Terms terms) {
    return terms.requiredSigners().stream()
        .filter(each -> each.matter == subject)
        .flatMap(each -> each.parties.stream())
        .toList();
  }

  private static void validate(List<RequiredSigners> signerLists, Terms terms) {
    Require.sortedAndDistinct(signerLists.stream().map(RequiredSigners::matter).toList());
    signerLists.forEach(
        each -> each.parties.forEach(party -> PartyClauses.requireParty(terms, party)));
  }

  private static Clause.Paragraph toParagraph(ConsentSubject subject, Terms terms) {
    List<String> listedParties = listedSigners(subject, terms);
    return new Clause.Paragraph(
        0,
        Clause.heading(subject.sheetFieldName()),
        listedParties.isEmpty() ? Sentence.of("clause.none.agreement") : listedParties);
  }

  private static List<SheetClause> sheetFields(Clause<?> clause, Terms terms) {
    return Stream.of(ConsentSubject.values())
        .map(subject ->
            new SheetClause(
                subject.sheetFieldName(),
                clause.paragraphNumber(0),
                Clause.heading(subject.sheetFieldName()),
                Sentence.of("clause.form.agreement"),
                true,
                listedSigners(subject, terms)))
        .toList();
  }

  private static List<RequiredSigners> parseEnteredSigners(
      Terms previousTerms, SheetValues values) {
    List<RequiredSigners> signerLists = new ArrayList<>();
    for (ConsentSubject subject : ConsentSubject.values()) {
      List<String> parties =
          values.stringValues(subject.sheetFieldName(), listedSigners(subject, previousTerms));
      if (!parties.isEmpty()) {
        signerLists.add(new RequiredSigners(subject, parties.stream().sorted().toList()));
      }
    }
    return signerLists;
  }
}
