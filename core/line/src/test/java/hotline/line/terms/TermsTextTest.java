package hotline.line.terms;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.line.body.BreachBody;
import hotline.line.body.Kind;
import hotline.line.party.ThirdParty;
import hotline.line.terms.TermsText.Change;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests how terms, and the differences between two versions of them, are rendered as readable text.
 */
class TermsTextTest {
  private static final Terms SAMPLE_TERMS = TermsSamples.TERMS_WITH_EVERY_CLAUSE;

  /** Maps the number of each clause of the terms to an edit that changes only that clause. */
  private static final Map<String, UnaryOperator<TermsDraft>> CHANGES_BY_CLAUSE =
      buildChangesByClause();

  private static Map<String, UnaryOperator<TermsDraft>> buildChangesByClause() {
    Map<String, UnaryOperator<TermsDraft>> all = new LinkedHashMap<>();
    all.put("4", draft -> draft.set(Clauses.HOST, "south"));
    all.put("5", draft -> draft.set(Clauses.EPOCH, SAMPLE_TERMS.epoch() + 1));
    all.put(
        "6.1",
        draft ->
            draft.set(
                PartyClauses.PARTIES,
                List.of(
                    TermsSamples.partyTermsWithNodeAndPost("north", "two", "duty"),
                    TermsSamples.partyTerms("south"))));
    all.put(
        "6.2",
        draft ->
            draft.set(
                PartyClauses.PARTIES,
                List.of(
                    TermsSamples.partyTermsWithNodeAndPost("north", "one", "tower"),
                    TermsSamples.partyTerms("south"))));
    all.put("7.1", draft -> draft.set(SeparationTerms.CLAUSE, increasedSeparation(1, 0, 0)));
    all.put("7.2", draft -> draft.set(SeparationTerms.CLAUSE, increasedSeparation(0, 1, 0)));
    all.put("7.3", draft -> draft.set(SeparationTerms.CLAUSE, increasedSeparation(0, 0, 1)));
    all.put(
        "8",
        draft ->
            draft.set(
                Planning.CLAUSE, new Planning(60_000_000, 500, 2_000, 60_000_000, 600_000_000)));
    all.put(
        "9",
        draft -> draft.set(Granularity.CLAUSE, new Granularity(9, 32, 60_000_000, 300_000, 1_000)));
    all.put("10", draft -> draft.set(Clauses.CATEGORIES, List.of("transit", "survey")));
    all.put(
        "11",
        draft ->
            draft.set(
                Zone.CLAUSE,
                List.of(
                    new Zone(
                        "east",
                        "The east",
                        Cells.of(0x478e3c0000000000L),
                        TermsSamples.ZONE_CORNERS))));
    all.put("12", draft -> draft.set(ReferencePoint.CLAUSE, List.of()));
    all.put(
        "13",
        draft ->
            draft.set(
                Clauses.KINDS_ALLOWED_WHILE_SUSPENDED,
                Clauses.UNSUSPENDABLE_KINDS.stream().sorted().toList()));
    Limits limits = SAMPLE_TERMS.limits();
    all.put(
        "14.1",
        draft ->
            draft.set(
                Limits.CLAUSE,
                new Limits(
                    255,
                    limits.noticeDurationUs(),
                    limits.enquiryCells(),
                    limits.enquiryDurationUs(),
                    limits.enquiriesPerMinute())));
    all.put(
        "14.2",
        draft ->
            draft.set(
                Limits.CLAUSE,
                new Limits(
                    limits.volumesPerNotice(),
                    limits.noticeDurationUs(),
                    limits.enquiryCells(),
                    limits.enquiryDurationUs(),
                    601)));
    all.put("15.1", draft -> draft.set(Times.CLAUSE, increasedTimes(1, 0, 0, 0)));
    all.put("15.2", draft -> draft.set(Times.CLAUSE, increasedTimes(0, 1, 0, 0)));
    all.put("15.3", draft -> draft.set(Times.CLAUSE, increasedTimes(0, 0, 1, 0)));
    all.put("15.4", draft -> draft.set(Times.CLAUSE, increasedTimes(0, 0, 0, 1)));
    Times current = SAMPLE_TERMS.times();
    all.put(
        "15.5",
        draft ->
            draft.set(
                Times.CLAUSE,
                new Times(
                    current.replyByUs(),
                    current.acceptByUs(),
                    current.lineCheckEveryUs(),
                    current.noticeLeadUs(),
                    10_000_000)));
    all.put("16", draft -> draft.set(Area.CLAUSE, Optional.empty()));
    AgreedLine line = SAMPLE_TERMS.agreedLines().getFirst();
    all.put(
        "17",
        draft ->
            draft.set(
                AgreedLine.CLAUSE,
                List.of(
                    new AgreedLine(
                        line.name(),
                        line.title(),
                        line.sort(),
                        line.points().reversed(),
                        line.widthMm(),
                        line.band(),
                        line.left(),
                        line.right(),
                        line.crossingLeadUs()))));
    all.put("18", draft -> draft.set(RequiredSigners.CLAUSE, List.of()));
    all.put("19", draft -> draft.set(Seats.CLAUSE, List.of()));
    all.put("20", draft -> draft.set(Clauses.LANGUAGES, List.of("ru", "en")));
    all.put(
        "22",
        draft -> draft.set(PartyClauses.THIRD_PARTIES, List.of(new ThirdParty("relief", "Aid"))));
    all.put("23", draft -> draft.set(PartyClauses.OBSERVERS, List.of()));
    all.put("24", draft -> draft.set(PartyClauses.WITNESSES, List.of()));
    all.put("25", draft -> draft.set(Retention.CLAUSE, TermsDefaults.RETENTION));
    all.put("26", draft -> draft.set(Clauses.EFFECTIVE_US, Optional.of(8_000_001L)));
    all.put("27", draft -> draft.set(Frequency.CLAUSE, List.of()));
    all.put("29", draft -> draft.set(PositionSharing.CLAUSE, List.of()));
    all.put("28", draft -> draft.set(Clauses.RULES, Optional.empty()));
    return all;
  }

  @Test
  void diffNamesOnlyTheChangedClause() {
    CHANGES_BY_CLAUSE.forEach((clauseNumber, change) -> {
      List<Change> diff =
          TermsText.diff(SAMPLE_TERMS, change.apply(SAMPLE_TERMS.toDraft()).build());
      assertThat(diff.stream().map(Change::number).distinct())
          .as(clauseNumber)
          .containsExactly(clauseNumber);
      assertThat(TermsText.diff(change.apply(SAMPLE_TERMS.toDraft()).build(), SAMPLE_TERMS))
          .hasSameSizeAs(diff);
    });
    Set<String> named =
        TermsText.paragraphs(SAMPLE_TERMS).stream()
            .map(ClauseText::number)
            .collect(Collectors.toSet());
    named.removeAll(CHANGES_BY_CLAUSE.keySet());
    assertThat(named)
        .as("with two parties, the number of faulty parties cannot be changed")
        .containsExactly("21");
  }

  @Test
  void diffOfTermsWithSameClausesIsEmpty() {
    assertThat(TermsText.diff(SAMPLE_TERMS, SAMPLE_TERMS)).isEmpty();
    Terms renumbered =
        SAMPLE_TERMS
            .toDraft()
            .setSerialNumber(SAMPLE_TERMS.number() + 1)
            .setPreviousTermsHash(Optional.of(SAMPLE_TERMS.hash()))
            .build();
    assertThat(TermsText.diff(SAMPLE_TERMS, renumbered)).isEmpty();
  }

  @Test
  void termsDiffShowsOldAndNewValueOfChangedClause() {
    Terms changedTerms =
        SAMPLE_TERMS
            .toDraft()
            .set(Clauses.CATEGORIES, List.of("transit", "survey"))
            .set(
                PartyClauses.THIRD_PARTIES,
                List.of(
                    new ThirdParty("relief", "Relief flights"),
                    new ThirdParty("tower", "Civil tower")))
            .set(PartyClauses.WITNESSES, List.of())
            .build();
    assertThat(TermsText.diff(SAMPLE_TERMS, changedTerms).stream().map(Change::toString))
        .containsExactly(
            "10 Categories: transit, survey (was: transit)",
            "22 Third party tower: Civil tower (new)",
            "24 Witness osce: removed (was: Witnesses, key "
                + TermsSamples.publicKey("osce").id()
                + ": holds digests and cosigns, but does not count towards a receipt)");
  }

  @Test
  void renamingZoneChangesOnlyItsTitleInText() {
    Zone east = SAMPLE_TERMS.zones().getFirst();
    Zone renamed = new Zone(east.zone(), "Sector 1", east.cells(), east.outline(), east.minima());
    Change change =
        TermsText.diff(
                SAMPLE_TERMS, SAMPLE_TERMS.toDraft().set(Zone.CLAUSE, List.of(renamed)).build())
            .getFirst();
    assertThat(change.after())
        .hasToString(String.valueOf(change.before()).replace("The east", "Sector 1"));
  }

  @Test
  void clausesAreRenderedAsReadableText() {
    assertThat(TermsText.paragraphs(SAMPLE_TERMS).stream().map(ClauseText::toString))
        .contains(
            "26 In force from: 1970-01-01 00:00:08Z, once all parties have signed and one of them"
                + " then confirms the start",
            "18 Who must agree on an offer: north",
            "18 Who must agree on a proposal of the working group: every party",
            "19 Seats of south in the working group: chair, clerk",
            "17 Corridor gate: The gate, along 45 N 7 E; 46 N 8 E, 10 NM wide, from 10000 to 20000"
                + " ft STD, north on the left, crossings declared 10 min ahead",
            "20 Languages: en, ru; these terms are in the first",
            "22 Third party relief: Relief flights",
            "27 Frequency guard: 121.5 MHz",
            "25 Minimum retention: the record 30 days, private data 24 h")
        .anyMatch(clause ->
            clause.matches(
                "11 Zone east: The east, corners ([0-9]+ N [0-9]+ E; )+[0-9]+ N [0-9]+ E,"
                    + " 2 cells \\(digest [0-9a-f]{8}\\)"))
        .doesNotHaveDuplicates();
    assertThat(TermsText.paragraphs(SAMPLE_TERMS).stream().map(ClauseText::what))
        .doesNotHaveDuplicates();
  }

  /**
   * Checks that the clause numbers in the text of the terms are in ascending order and equal the
   * keys in their CBOR encoding. Also checks that a breach claim can cite every clause that a party
   * is able to break.
   */
  @Test
  void clauseNumbersAreTheSameInTextAndEncodingAndBreachClaims() {
    List<Double> numbers =
        TermsText.paragraphs(SAMPLE_TERMS).stream()
            .map(each -> Double.valueOf(each.number()))
            .toList();
    List<Integer> keys = Terms.CLAUSES.stream().map(Clause::key).toList();
    assertThat(numbers).isSorted();
    assertThat(numbers.stream().map(Double::intValue).distinct()).containsExactlyElementsOf(keys);
    assertThat(keys)
        .isEqualTo(
            IntStream.rangeClosed(BreachBody.Against.CLAUSE_KEY_MIN, keys.getLast())
                .boxed()
                .toList());
    assertThat(BreachBody.Against.CLAUSE_KEY_MAX)
        .as(
            "the software enforces the rules, so no party can breach the clause that names their"
                + " version")
        .isEqualTo(Clauses.RULES.key() - 1);
  }

  /**
   * Checks that the English titles of the clauses have not changed. The report in a bundle quotes
   * them, and is verified byte for byte.
   */
  @Test
  void englishClauseTitlesNeverChange() {
    assertThat(Terms.CLAUSES.stream().map(each -> each.title().toString()))
        .startsWith(
            "the host",
            "the epoch",
            "the parties, their keys and posts",
            "the separation, buffers and height datums",
            "the planning",
            "what the record shows of a notice",
            "the categories of activity",
            "the zones",
            "the reference points",
            "what passes while suspended",
            "the limits",
            "the times to answer and to announce",
            "the area",
            "the agreed lines and corridors",
            "who must agree to what",
            "the seats of the working group",
            "the languages",
            "the receipts",
            "the third parties",
            "the observers",
            "the witnesses",
            "the retention",
            "the time from which the terms are in force",
            "the radio frequencies",
            "the version of the rules");
  }

  @Test
  void termsDiffListsOnlyClausesThatAffectGivenStatementKind() {
    Terms changedTerms =
        SAMPLE_TERMS
            .toDraft()
            .set(Area.CLAUSE, Optional.empty())
            .set(Times.CLAUSE, increasedTimes(1, 0, 0, 0))
            .set(RequiredSigners.CLAUSE, List.of())
            .build();
    assertThat(changedClauseNumbers(Kind.NOTICE, changedTerms)).containsExactly("16");
    assertThat(changedClauseNumbers(Kind.OFFER, changedTerms)).containsExactly("18");
    assertThat(changedClauseNumbers(Kind.CONFLICT, changedTerms)).containsExactly("15.1");
    assertThat(changedClauseNumbers(Kind.NOTICE_END, changedTerms)).isEmpty();
    assertThat(changedClauseNumbers(Kind.OFFER_ACCEPT, changedTerms)).containsExactly("18");
    assertThat(changedClauseNumbers(Kind.NOTICE_STATE, changedTerms)).containsExactly("16");
    assertThat(changedClauseNumbers(Kind.STATUS, changedTerms)).isEmpty();
  }

  private static List<String> changedClauseNumbers(Kind statementKind, Terms changedTerms) {
    return TermsText.diffAffecting(statementKind, SAMPLE_TERMS, changedTerms).stream()
        .map(Change::number)
        .distinct()
        .toList();
  }

  private static SeparationTerms increasedSeparation(
      long extraVerticalFt, long extraBufferFt, long extraMarginFt) {
    SeparationTerms current = SAMPLE_TERMS.separation();
    return new SeparationTerms(
        current.horizontalMm(),
        current.verticalFt() + extraVerticalFt,
        current.bufferHorizontalMm(),
        current.bufferVerticalFt() + extraBufferFt,
        current.bufferTimeUs(),
        current.datumMarginFt() + extraMarginFt);
  }

  private static Times increasedTimes(
      long extraReplyUs, long extraAcceptUs, long extraCheckUs, long extraLeadUs) {
    Times current = SAMPLE_TERMS.times();
    return new Times(
        current.replyByUs() + extraReplyUs,
        current.acceptByUs() + extraAcceptUs,
        current.lineCheckEveryUs() + extraCheckUs,
        current.noticeLeadUs() + extraLeadUs);
  }
}
