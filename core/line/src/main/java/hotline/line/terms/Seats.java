package hotline.line.terms;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.key;

import hotline.line.base.Require;
import hotline.line.party.Genesis;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A party's seats in the working group. They are separate from its duty posts, so that an officer
 * on watch cannot act in the group by mistake.
 *
 * @param seats 1 to {@value #SEATS_PER_PARTY_MAX} seat names, in display order
 */
public record Seats(String party, List<String> seats) {
  private static final int SEATS_PER_PARTY_MAX = 16;

  private static final Codec<Seats> CODEC =
      RecordCodec.of(
              key(0, "party", NAME, Seats::party),
              key(1, "seats", NAME.list(1, SEATS_PER_PARTY_MAX), Seats::seats),
              Seats::new)
          .inArray();

  /**
   * The clause that lists each party's seats in the working group, sorted by party. A party without
   * seats is omitted.
   */
  public static final Clause<List<Seats>> CLAUSE =
      new Clause<>(
              19,
              "seats",
              CODEC.list(0, Genesis.PARTIES_MAX),
              new SheetBinding<>(Seats::sheetFields, Seats::parseEnteredSeats))
          .withInitialValue(List.of())
          .withValidator(Seats::validate)
          .withParagraphs((seatsOfAllParties, _) ->
              seatsOfAllParties.stream().map(Seats::toParagraph).toList());

  public Seats {
    seats = List.copyOf(seats);
    Require.sizeBetween(seats, 1, SEATS_PER_PARTY_MAX, Clause.label("seats", party));
    Require.distinctNames(seats);
  }

  private static void validate(List<Seats> seatsOfAllParties, Terms terms) {
    Require.sortedAndDistinct(seatsOfAllParties.stream().map(Seats::party).toList());
    for (Seats each : seatsOfAllParties) {
      List<String> posts = PartyClauses.requireParty(terms, each.party).posts();
      Require.that(Collections.disjoint(posts, each.seats), "clause.error.seat", each.party);
    }
  }

  private Clause.Paragraph toParagraph() {
    return new Clause.Paragraph(0, Clause.label("seats", party), seats);
  }

  private static List<SheetClause> sheetFields(Clause<?> clause, Terms terms) {
    return terms.partyNames().stream()
        .map(party ->
            PartyClauses.perPartyListField(
                "seats",
                party,
                clause.paragraphNumber(0),
                SheetBinding.NAME_LIST_HINT,
                terms.seats(party)))
        .toList();
  }

  private static List<Seats> parseEnteredSeats(
      Clause<?> clause, Terms previousTerms, SheetValues values) {
    List<Seats> seatsOfAllParties = new ArrayList<>();
    for (String party : previousTerms.partyNames()) {
      List<String> seats =
          values.listValues(
              clause.name() + "-" + party,
              previousTerms.seats(party),
              seat -> seat,
              SheetText::parseName);
      if (!seats.isEmpty()) {
        seatsOfAllParties.add(new Seats(party, seats));
      }
    }
    return seatsOfAllParties;
  }
}
