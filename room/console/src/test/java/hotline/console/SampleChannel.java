package hotline.console;

import static hotline.console.Samples.statementId;
import static hotline.console.Samples.todayAt;

import hotline.api.request.StatusRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.EntryLane;
import hotline.api.view.EntryVerdict;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.OfferState;
import hotline.api.view.PartyState;
import hotline.api.view.SignedBy;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sample data for partial suspensions, contradictions, offers and refused terms. */
public final class SampleChannel {
  private SampleChannel() {}

  public static TermsViews.ChannelWord partyStatus(
      int number,
      String party,
      Views.Scope scope,
      String state,
      boolean inEffect,
      String statusText) {
    return new TermsViews.ChannelWord(
        party,
        party.equals("north"),
        scope,
        PartyState.valueOf(state),
        inEffect ? todayAt("13:50:00") : todayAt("18:00:00"),
        todayAt("13:48:30"),
        state.equals("SUSPENDED")
            ? new Views.Condition(
                statusText,
                List.of(
                    new Views.Condition.Rule("rescue", null),
                    new Views.Condition.Rule("transit", null, "22:00-06:00", "FL280", "FL400")))
            : null,
        statusText,
        statementId(number),
        true,
        inEffect,
        List.of());
  }

  /**
   * Returns South's suspension of patrols in the Alpine zone, and its restoration in the evening.
   */
  public static List<TermsViews.ChannelWord> zoneSuspensionAndRestoration(String statusText) {
    Views.Scope patrols = new Views.Scope("z-alps", "patrol");
    return List.of(
        partyStatus(180, "south", patrols, "SUSPENDED", true, statusText),
        partyStatus(181, "south", patrols, "IN_FORCE", false, "Back in the evening."));
  }

  public static TermsViews.Contradiction contradiction(String statusText) {
    Views.Scope zone = new Views.Scope("z-alps", null);
    return new TermsViews.Contradiction(
        "south",
        partyStatus(182, "south", zone, "IN_FORCE", true, "All flights are welcome."),
        partyStatus(183, "south", zone, "SUSPENDED", true, statusText),
        todayAt("13:50:00"),
        null);
  }

  public static TermsViews.Reconciliation reconciliation() {
    return new TermsViews.Reconciliation(
        "south",
        new Views.Scope(null, null),
        38,
        46L,
        SampleChannel.recordEntries().subList(38, 45),
        3);
  }

  /** Returns South's counter-offer for a part of the line. */
  public static Views.Offer counterOffer(String offerText) {
    return new Views.Offer(
        statementId(97),
        "south",
        false,
        null,
        offerText,
        todayAt("14:01:00"),
        todayAt("18:00:00"),
        OfferState.OPEN,
        List.of(
            new MessagingViews.PartyAnswer(
                "north", AnswerWord.STANDBY, "we read it", todayAt("14:02:00"))),
        new Views.Scope("z-alps", null),
        statementId(99));
  }

  static TermsViews.Terms terms(
      long number, String state, List<String> signedBy, String margin, TermsViews.Terms.End end) {
    return terms(Samples.terms(number, state, signedBy, margin), end);
  }

  /** Returns the terms as a proposal by South, with an effective time and a deadline. */
  static TermsViews.Terms terms(TermsViews.Terms one, TermsViews.Terms.@Nullable End end) {
    return new TermsViews.Terms(
        one.hash(),
        one.number(),
        one.state(),
        one.signedBy(),
        one.clauses(),
        one.zones(),
        one.points(),
        one.categories(),
        one.survives(),
        one.minimumHorizontalMm(),
        one.minimumVerticalFeet(),
        "south",
        Instant.parse("2026-12-01T00:00:00Z"),
        Instant.parse("2026-11-28T00:00:00Z"),
        end,
        one.seats(),
        one.lines(),
        one.signers(),
        null);
  }

  /** Returns a copy of the terms that {@code newcomer} must also sign. */
  static TermsViews.Terms termsAdmitting(TermsViews.Terms one, String newcomer) {
    return new TermsViews.Terms(
        Samples.statementId(109),
        one.number(),
        one.state(),
        one.signedBy(),
        one.clauses(),
        one.zones(),
        one.points(),
        one.categories(),
        one.survives(),
        one.minimumHorizontalMm(),
        one.minimumVerticalFeet(),
        one.proposedBy(),
        null,
        null,
        null,
        one.seats(),
        one.lines(),
        List.of(newcomer, "north", "south"),
        null);
  }

  public static TermsViews.Terms vetoedTerms(String reason) {
    return terms(
        9,
        "REFUSED",
        List.of("south"),
        "1,000",
        new TermsViews.Terms.End("north", "the height margin", reason, todayAt("12:40:00")));
  }

  /** Returns the differences between two versions of the terms. */
  static TermsViews.TermsDiff termsDiff(TermsViews.Terms before, TermsViews.Terms after) {
    List<TermsViews.ClauseChange> changes = new ArrayList<>();
    for (int i = 0; i < after.clauses().size(); i++) {
      Sentence old = before.clauses().get(i);
      if (!old.equals(after.clauses().get(i))) {
        changes.add(
            new TermsViews.ClauseChange(
                "7.3",
                Sentence.from("Heights of different datums"),
                clauseText(old),
                clauseText(after.clauses().get(i))));
      }
    }
    changes.add(
        new TermsViews.ClauseChange(
            "20",
            Sentence.from("Languages"),
            null,
            Sentence.from("en, ru; these terms are in the first")));
    return new TermsViews.TermsDiff(after.hash(), before.hash(), changes);
  }

  /** Returns one notice that South's status excludes, and one that is permitted again. */
  public static TermsViews.Outside outsideNotices(String why) {
    return new TermsViews.Outside(
        todayAt("13:00:00"),
        List.of(outsideNotice("N-2A3B4", why)),
        3,
        List.of(outsideNotice("N-9Z8Y7", "all")));
  }

  private static TermsViews.OutsideNotice outsideNotice(String reference, String why) {
    return new TermsViews.OutsideNotice(
        "0a0b",
        reference,
        "north",
        true,
        2,
        NoticeStatus.ACTIVATED,
        todayAt("12:30:00"),
        todayAt("14:30:00"),
        true,
        List.of(
            new TermsViews.OutsideReason(
                "south",
                false,
                Samples.statementId(90),
                todayAt("13:00:00"),
                Sentence.verbatim(why))));
  }

  static List<Sentence> clauses(String margin) {
    return Stream.of(
            "7.1 Separation: 5 NM or 1000 ft",
            "7.2 Buffers: 2.5 NM, 500 ft and 30 s around each path",
            "7.3 Heights of different datums: compared with a margin of " + margin + " ft",
            "11 Zone east: The east, corners 46 N 8 E; 46 N 9 E; 47 N 9 E, 12 cells",
            "15.1 Reply within: 1 min")
        .map(clause ->
            Sentence.of("clause.line", (Object[]) clause.split("(?<=^[0-9.]{1,4}) |: ", 3)))
        .toList();
  }

  private static Sentence clauseText(Sentence clause) {
    return Sentence.from(clause.values().getLast().toString());
  }

  /**
   * Returns a state in which rules version 1 is in force, North supports version 2, and South
   * supports version {@code southVersion}.
   */
  public static TermsViews.Rules rulesVersions(int southVersion, String nextStepText) {
    return new TermsViews.Rules(
        1,
        2,
        List.of(
            new TermsViews.PartyRules("north", true, 2),
            new TermsViews.PartyRules("south", false, southVersion)),
        southVersion == 2,
        null,
        Sentence.verbatim(nextStepText),
        List.of(Sentence.verbatim("Notices lie <wrongly>.")));
  }

  /** Returns the view of an offer that North has just made. */
  static Views.Offer offerByNorth(String id, StatusRequest.Offer offer) {
    return new Views.Offer(
        id,
        "north",
        true,
        offer.condition(),
        offer.words(),
        Samples.NOW,
        Samples.NOW.plusSeconds(offer.lapsesInSeconds()),
        OfferState.OPEN,
        List.of(),
        offer.scope() == null ? new Views.Scope(null, null) : offer.scope(),
        offer.counters());
  }

  static List<Views.Entry> recordEntries() {
    List<Views.Entry> all = new ArrayList<>();
    String[] kinds = {
      "BEGIN", "TERMS-PROPOSE", "TERMS-SIGN", "STATUS", "NOTICE", "NOTICE", "CONFLICT", "ANSWER"
    };
    for (int i = 0; i < 48; i++) {
      boolean refused = i == 41;
      String party = i % 2 == 0 ? "north" : "south";
      all.add(
          new Views.Entry(
              i,
              Samples.statementId(i),
              kinds[i % kinds.length],
              party,
              "a",
              EntryLane.ROUTINE,
              i / 2,
              Samples.todayAt("13:00:00").plusSeconds(i * 70L),
              refused ? EntryVerdict.REFUSED : EntryVerdict.ACCEPTED,
              refused ? "stale" : "ok",
              refused
                  ? Sentence.verbatim("Another notice came first; check it and try again.")
                  : Sentence.verbatim(""),
              412,
              i < 46,
              i == 40 ? new SignedBy("Anna \u202e<b>", "ok") : SignedBy.NODE));
    }
    return all;
  }
}
