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
              key(0, "matter", Codecs.coded(ConsentSubject.values()), RequiredSigners::matter),
              key(1, "parties", NAME.list(1, Genesis.PARTIES_MAX), RequiredSigners::parties),
              RequiredSigners::new)
          .inArray();

  /**
   * The clause for required signers, sorted by subject. A subject that is not listed needs every
   * party.
   */
  public static final Clause<List<RequiredSigners>> CLAUSE =
      new Clause<>(
              18,
              "agreement",
              CODEC.list(0, ConsentSubject.values().length),
              new SheetPart<>(
                  RequiredSigners::onSheet, (_, before, values) -> fromSheet(before, values)))
          .initially(List.of())
          .check(RequiredSigners::check)
          .paragraphs((_, terms) ->
              Stream.of(ConsentSubject.values()).map(matter -> text(matter, terms)).toList())
          .affects(Kind.OFFER, Kind.OFFER_ACCEPT);

  public RequiredSigners {
    parties = List.copyOf(parties);
    Require.sorted(parties);
    Require.count(parties, 1, Genesis.PARTIES_MAX, Clause.heading(matter.field()));
  }

  /**
   * Returns the parties that the terms list for a subject, or an empty list if every party must
   * agree.
   */
  static List<String> named(ConsentSubject matter, Terms terms) {
    return terms.agreement().stream()
        .filter(each -> each.matter == matter)
        .flatMap(each -> each.parties.stream())
        .toList();
  }

  private static void check(List<RequiredSigners> all, Terms terms) {
    Require.sorted(all.stream().map(RequiredSigners::matter).toList());
    all.forEach(each -> each.parties.forEach(party -> PartyClauses.require(terms, party)));
  }

  private static Clause.Paragraph text(ConsentSubject matter, Terms terms) {
    List<String> named = named(matter, terms);
    return new Clause.Paragraph(
        0,
        Clause.heading(matter.field()),
        named.isEmpty() ? Sentence.of("clause.none.agreement") : named);
  }

  private static List<SheetClause> onSheet(Clause<?> clause, Terms terms) {
    return Stream.of(ConsentSubject.values())
        .map(matter ->
            new SheetClause(
                matter.field(),
                clause.number(0),
                Clause.heading(matter.field()),
                Sentence.of("clause.form.agreement"),
                true,
                named(matter, terms)))
        .toList();
  }

  private static List<RequiredSigners> fromSheet(Terms before, SheetValues values) {
    List<RequiredSigners> all = new ArrayList<>();
    for (ConsentSubject matter : ConsentSubject.values()) {
      List<String> parties = values.words(matter.field(), named(matter, before));
      if (!parties.isEmpty()) {
        all.add(new RequiredSigners(matter, parties.stream().sorted().toList()));
      }
    }
    return all;
  }
}
