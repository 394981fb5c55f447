package hotline.line.terms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests {@link Membership}, which derives new terms in which a party joins or leaves the line. */
class MembershipTest {
  private static final Terms TWO_PARTY_TERMS = TermsSamples.TERMS_WITH_EVERY_CLAUSE;
  private static final Terms THREE_PARTY_TERMS =
      Membership.withParty(TWO_PARTY_TERMS, TermsSamples.partyTerms("east"));

  @Test
  void observerCanBecomeParty() {
    assertThat(THREE_PARTY_TERMS.partyNames()).containsExactly("east", "north", "south");
    Terms named = Membership.withParty(THREE_PARTY_TERMS, TermsSamples.partyTerms("un"));
    assertThat(named.partyNames()).containsExactly("east", "north", "south", "un");
    assertThat(named.observers()).isEmpty();
    assertThat(named.quorum()).isEqualTo(3);
  }

  @Test
  void leavingPartyLosesItsSeatsBoundarySidesAndRoleAsRequiredSigner() {
    Terms without = Membership.withoutParty(THREE_PARTY_TERMS, "south");
    assertThat(without.partyNames()).containsExactly("east", "north");
    assertThat(without.seats("south")).isEmpty();
    assertThat(without.agreedLines())
        .noneMatch(each -> each.partiesOnEitherSide().anyMatch("south"::equals));
    assertThat(without.requiredSignersFor(ConsentSubject.MINUTES)).containsExactly("north");
    assertThat(Membership.withoutParty(THREE_PARTY_TERMS, "east")).isEqualTo(TWO_PARTY_TERMS);
  }

  @Test
  void allMustAgreeAfterOnlyRequiredSignerLeaves() {
    Terms southSigns =
        THREE_PARTY_TERMS
            .toDraft()
            .set(
                RequiredSigners.CLAUSE,
                List.of(new RequiredSigners(ConsentSubject.OFFER, List.of("south"))))
            .build();
    assertThat(
            Membership.withoutParty(southSigns, "south").requiredSignersFor(ConsentSubject.OFFER))
        .containsExactly("east", "north");
  }

  @Test
  void hostCannotLeaveAndTwoPartiesMustRemain() {
    assertThatThrownBy(() -> Membership.withoutParty(THREE_PARTY_TERMS, "north"))
        .hasMessageContaining("line continue");
    assertThatThrownBy(() -> Membership.withoutParty(TWO_PARTY_TERMS, "south"))
        .hasMessageContaining("two parties");
  }

  @Test
  void diffListsJoiningOrLeavingPartyBeforeOtherChanges() {
    assertThat(Membership.diff(TWO_PARTY_TERMS, THREE_PARTY_TERMS).getFirst().toString())
        .startsWith("6.1 east joins the line: east can read the whole record from its first entry");
    assertThat(Membership.diff(THREE_PARTY_TERMS, TWO_PARTY_TERMS).getFirst().toString())
        .startsWith("6.1 east leaves the line: ")
        .contains("east has to sign too", "line renew");
    assertThat(Membership.diff(TWO_PARTY_TERMS, TWO_PARTY_TERMS)).isEmpty();
  }
}
