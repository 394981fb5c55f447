package hotline.line.terms;

import hotline.line.base.Require;
import hotline.line.party.Genesis;
import hotline.line.party.Observer;
import hotline.line.party.PartyTerms;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Adds a party to the terms or removes one, and describes the resulting changes for review. */
public final class Membership {
  private Membership() {}

  /** Returns the names of those whom the terms let read the record: the parties and observers. */
  public static List<String> readersOf(Terms terms) {
    return Stream.concat(
            terms.partyNames().stream(), terms.observers().stream().map(Observer::name))
        .toList();
  }

  /**
   * Returns the terms with a party added. An observer or witness of the same name is replaced by
   * the party.
   */
  public static Terms withParty(Terms terms, PartyTerms newcomer) {
    String name = newcomer.party();
    return terms
        .toDraft()
        .set(
            PartyClauses.PARTIES,
            Stream.concat(
                    terms.parties().stream().filter(each -> !each.party().equals(name)),
                    Stream.of(newcomer))
                .sorted(Comparator.comparing(PartyTerms::party))
                .toList())
        .set(
            PartyClauses.OBSERVERS,
            terms.observers().stream().filter(each -> !each.name().equals(name)).toList())
        .set(
            PartyClauses.WITNESSES,
            terms.witnesses().stream().filter(each -> !each.name().equals(name)).toList())
        .build();
  }

  /**
   * Returns the terms without the given party. Its working group seats, its sides of agreed
   * boundaries and its role as a required signer are removed too. A decision that needed only that
   * party's consent then needs the consent of all parties.
   *
   * @throws IllegalArgumentException if the party cannot leave, for example because it is the host
   */
  public static Terms withoutParty(Terms terms, String party) {
    Require.that(!terms.host().equals(party), "clause.error.host-leaves", party);
    Require.that(terms.parties().size() > Genesis.PARTIES_MIN, "clause.error.two-parties");
    List<PartyTerms> remaining =
        terms.parties().stream().filter(each -> !each.party().equals(party)).toList();
    return terms
        .toDraft()
        .set(PartyClauses.PARTIES, remaining)
        .set(
            Seats.CLAUSE,
            terms.seats().stream().filter(each -> !each.party().equals(party)).toList())
        .set(
            RequiredSigners.CLAUSE,
            terms.requiredSigners().stream()
                .filter(each -> !each.parties().equals(List.of(party)))
                .map(each ->
                    new RequiredSigners(each.matter(), partiesExcept(each.parties(), party)))
                .toList())
        .set(
            AgreedLine.CLAUSE,
            terms.agreedLines().stream().map(each -> withoutSideAssignedTo(each, party)).toList())
        .set(
            PositionSharing.CLAUSE,
            terms.get(PositionSharing.CLAUSE).stream()
                .filter(each -> !each.from().equals(party) && !each.to().equals(party))
                .toList())
        .set(Clauses.MAX_FAULTY_PARTIES, Math.min(terms.maxFaultyParties(), remaining.size() - 1))
        .build();
  }

  private static List<String> partiesExcept(List<String> parties, String party) {
    return parties.stream().filter(each -> !each.equals(party)).toList();
  }

  private static AgreedLine withoutSideAssignedTo(AgreedLine line, String party) {
    return new AgreedLine(
        line.name(),
        line.title(),
        line.sort(),
        line.points(),
        line.widthMm(),
        line.band(),
        line.left().filter(each -> !each.equals(party)),
        line.right().filter(each -> !each.equals(party)),
        line.crossingLeadUs());
  }

  /**
   * Returns the differences between two versions of the terms, for review before signing. The
   * parties that join or leave come first, followed by the changed clauses.
   */
  public static List<TermsText.Change> diff(Terms before, Terms after) {
    List<TermsText.Change> changes = new ArrayList<>();
    for (String party : partiesOnlyIn(after, before)) {
      changes.add(membershipChange("joins", party, "clause.none.party"));
    }
    for (String party : partiesOnlyIn(before, after)) {
      changes.add(membershipChange("leaves", party, "clause.text.party"));
    }
    changes.addAll(TermsText.diff(before, after));
    return changes;
  }

  private static List<String> partiesOnlyIn(Terms terms, Terms other) {
    return terms.partyNames().stream().filter(each -> other.party(each).isEmpty()).toList();
  }

  private static TermsText.Change membershipChange(
      String name, String party, String previousTextKey) {
    return new TermsText.Change(
        PartyClauses.PARTIES.paragraphNumber(1),
        Clause.heading(name, party),
        Sentence.of(previousTextKey),
        Clause.message("clause.text", name, party));
  }
}
