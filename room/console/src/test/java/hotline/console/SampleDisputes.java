package hotline.console;

import static hotline.console.Samples.bandInFeet;
import static hotline.console.Samples.place;
import static hotline.console.Samples.statementId;
import static hotline.console.Samples.todayAt;

import hotline.api.view.LineMode;
import hotline.api.view.casefile.AssessmentWord;
import hotline.api.view.casefile.BreachClaimViews;
import hotline.api.view.casefile.BreachState;
import hotline.api.view.casefile.BreachStep;
import hotline.api.view.casefile.BreachWord;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.ClosingStep;
import hotline.api.view.casefile.DisclosureCheck;
import hotline.api.view.casefile.ExhibitSort;
import hotline.api.view.casefile.ExhibitState;
import hotline.api.view.casefile.FileSort;
import hotline.api.view.casefile.MotionSort;
import hotline.api.view.casefile.MotionState;
import hotline.api.view.casefile.StatisticViews;
import hotline.api.view.casefile.WorkingGroupViews;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sample data for an incident on the previous evening, breach claims and statistics. */
final class SampleDisputes {
  static final Instant INCIDENT_START = Instant.parse("2026-11-21T21:15:00Z");
  static final Instant INCIDENT_END = Instant.parse("2026-11-21T21:20:00Z");
  private static final String EVIDENCE_SHA256 =
      "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";

  private SampleDisputes() {}

  /**
   * Returns the attribution of a sample statement. Its id, its index in the record and its signing
   * time are all derived from {@code number}.
   */
  static CaseViews.By attribution(int number, String party) {
    Instant said = INCIDENT_END.plusSeconds(number * 60L);
    return new CaseViews.By(
        statementId(number),
        party,
        party.equals("north"),
        said,
        said.plusSeconds(1),
        number,
        true,
        LineMode.LIVE);
  }

  static CaseViews.IncidentLine incidentSummary() {
    return new CaseViews.IncidentLine(
        "I-KQWM",
        attribution(200, "south"),
        "Close approach near the Alpine zone",
        INCIDENT_START,
        INCIDENT_END,
        6,
        2,
        1,
        false);
  }

  static CaseViews.Incident incident() {
    return incident("Close approach near the Alpine zone", "Our aircraft held its heading.");
  }

  /** Returns the incident with the given title and the given text for South's contributions. */
  static CaseViews.Incident incident(String title, String southText) {
    return new CaseViews.Incident(
        "I-KQWM",
        attribution(200, "south"),
        title,
        INCIDENT_START,
        INCIDENT_END,
        place(47.35, 8.66, "ZUE", 124, 11),
        bandInFeet(18_000, 20_000),
        List.of(
            new CaseViews.Account(
                "north",
                true,
                attribution(203, "north"),
                "South’s aircraft turned left into our notified area. Nearest 2.1 NM and 900 ft at"
                    + " 21:17:31Z; we warned at 21:16:58Z. We ask for a turn rule near the zone."),
            new CaseViews.Account("south", false, attribution(200, "south"), southText)),
        exhibits(southText),
        List.of(
            motion(
                210,
                "FACT",
                "north",
                "Both aircraft were airborne at 21:15Z.",
                "AGREED",
                signaturesOfBothParties(210)),
            motion(
                211,
                "FACT",
                "south",
                "A WARNING reached South’s node at 21:16:58Z.",
                "AGREED",
                signaturesOfBothParties(211))),
        List.of(
            motion(
                212,
                "FACT",
                "south",
                "No lights were seen by either crew.",
                "OPEN",
                List.of(new CaseViews.Signature(attribution(212, "south"), null, null))),
            vetoedMotion(213, "FACT", southText)),
        List.of(finding(southText)),
        List.of(
            actionItem(220, "north", "Send the tower’s log", null, true),
            actionItem(
                221, "south", "Explain the gap in the position log", "Explained in E-3.", false)),
        List.of("N-0412", statementId(89), statementId(71)),
        closings(false));
  }

  /**
   * Returns the closing state of an incident or case. South has closed it, and North has too if
   * {@code closed} is true.
   */
  static CaseViews.Closings closings(boolean closed) {
    CaseViews.Closing first =
        new CaseViews.Closing(attribution(240, "south"), ClosingStep.CLOSE, "All is said.", null);
    return closed
        ? new CaseViews.Closings(
            true,
            List.of("north", "south"),
            List.of(
                first,
                new CaseViews.Closing(attribution(241, "north"), ClosingStep.CLOSED, "", null)))
        : new CaseViews.Closings(false, List.of("south"), List.of(first));
  }

  private static List<CaseViews.Signature> signaturesOfBothParties(int number) {
    return List.of(
        new CaseViews.Signature(attribution(number, "north"), null, null),
        new CaseViews.Signature(attribution(number + 1, "south"), null, null));
  }

  private static List<CaseViews.Exhibit> exhibits(String southText) {
    List<CaseViews.Exhibit> all = new ArrayList<>();
    all.add(exhibit(230, "south", "EVIDENCE", "Cockpit radio, 4 minutes", "NONE", ""));
    all.add(
        exhibit(
            231,
            "north",
            "EVIDENCE",
            "Radar tracks 21:15–21:20Z",
            "DISPUTES",
            "time base 7 s off"));
    all.add(exhibit(232, "north", "DISCLOSURE", "Volume 0 of N-0412, version 3", "ACCEPTS", ""));
    all.add(
        exhibit(
            233,
            "south",
            "DISCLOSURE",
            "Volume 1 of S-0287, version 1",
            "DISPUTES",
            "not what was committed"));
    all.add(
        exhibit(
            234,
            "north",
            "CLAIM",
            "South’s aircraft turned left at 21:17:02Z",
            "NO_FIRM_INFORMATION",
            ""));
    all.add(exhibit(235, "south", "CLAIM", southText, "CANNOT_VERIFY", "no sensor there"));
    return all;
  }

  static CaseViews.Exhibit exhibit(
      int number, String party, String sort, String what, String word, String reason) {
    boolean own = party.equals("north");
    boolean sealed = sort.equals("EVIDENCE");
    boolean disclosed = sort.equals("DISCLOSURE");
    String other = own ? "south" : "north";
    CaseViews.By said = word.equals("NONE") ? null : attribution(number + 5, other);
    return new CaseViews.Exhibit(
        attribution(number, party),
        ExhibitSort.valueOf(sort),
        Sentence.verbatim(what),
        INCIDENT_START.plusSeconds(number - 230),
        INCIDENT_END,
        sealed ? EVIDENCE_SHA256 : null,
        sealed ? 48_213_004L : null,
        sealed || disclosed ? INCIDENT_START.minusSeconds(3_600) : null,
        disclosed ? own ? DisclosureCheck.HOLDS : DisclosureCheck.FALSE : null,
        disclosed && !own
            ? Sentence.verbatim("The opened leaf is not under the committed root.")
            : null,
        disclosed && own
            ? Samples.quadrilateralVolume(
                0, 47.2, 8.2, 0.3, bandInFeet(18_000, 20_000), INCIDENT_START, INCIDENT_END)
            : null,
        number == 234 ? ExhibitState.NARROWED : ExhibitState.STANDS,
        List.of(new CaseViews.View(other, !own, AssessmentWord.valueOf(word), reason, said)),
        !own);
  }

  static CaseViews.Motion motion(
      int number,
      String sort,
      String party,
      String words,
      String state,
      List<CaseViews.Signature> signatures) {
    boolean signed = signatures.stream().anyMatch(one -> one.by().own());
    return new CaseViews.Motion(
        attribution(number, party),
        MotionSort.valueOf(sort),
        words,
        MotionState.valueOf(state),
        signatures,
        List.of("north", "south"),
        List.of(),
        null,
        null,
        state.equals("OPEN") && !signed,
        List.of());
  }

  static CaseViews.Motion vetoedMotion(int number, String sort, String reason) {
    return new CaseViews.Motion(
        attribution(number, "north"),
        MotionSort.valueOf(sort),
        "South’s aircraft left its corridor.",
        MotionState.VETOED,
        List.of(new CaseViews.Signature(attribution(number, "north"), null, "head of delegation")),
        List.of("north", "south"),
        List.of(
            new CaseViews.Veto(
                attribution(number + 3, "south"), "the word “corridor”", reason, "legal adviser")),
        null,
        null,
        false,
        List.of());
  }

  private static CaseViews.Motion finding(String dissent) {
    return motion(
        215,
        "FINDING",
        "north",
        "The approach was nearer than the agreed minima allow.",
        "AGREED",
        List.of(
            new CaseViews.Signature(attribution(215, "north"), null, null),
            new CaseViews.Signature(attribution(218, "south"), dissent, null)));
  }

  static CaseViews.Due actionItem(
      int number, String party, String words, @Nullable String done, boolean overdue) {
    return new CaseViews.Due(
        attribution(number, "south"),
        party,
        words,
        overdue ? todayAt("12:00:00") : todayAt("20:00:00"),
        done == null ? null : attribution(number + 6, party),
        done,
        overdue);
  }

  static List<CaseViews.Exhibit> unattachedExhibits() {
    return List.of(
        exhibit(240, "north", "CLAIM", "A drone will cross the zone tonight", "NONE", ""),
        exhibit(241, "south", "EVIDENCE", "Radio recording of the tower", "NONE", ""));
  }

  static List<BreachClaimViews.Breach> breaches() {
    return List.of(
        breach(242, "south", "Late again."), breach(244, "north", "Minima were broken."));
  }

  /** Returns a claim by the given party. South disputes North's claim; South's is unanswered. */
  static BreachClaimViews.Breach breach(int number, String party, String words) {
    boolean own = party.equals("north");
    String other = own ? "south" : "north";
    return new BreachClaimViews.Breach(
        attribution(number, party),
        other,
        own
            ? Sentence.verbatim("Notice S-0287, and the minima of 5 NM or 1,000 ft")
            : Sentence.verbatim("Clause 4: answer within 60 s"),
        own ? "S-0287" : null,
        INCIDENT_START,
        own ? INCIDENT_END : INCIDENT_START,
        own ? place(47.35, 8.66, "ZUE", 124, 11) : null,
        own ? bandInFeet(18_000, 20_000) : null,
        own ? "z-alps" : null,
        words,
        own ? BreachState.NARROWED : BreachState.OPEN,
        own
            ? List.of(
                new BreachClaimViews.BreachAnswer(
                    attribution(number + 1, other),
                    BreachWord.NEEDS_TIME,
                    INCIDENT_END.plusSeconds(86_400),
                    "we look into it"),
                new BreachClaimViews.BreachAnswer(
                    attribution(number + 2, other), BreachWord.DISPUTES, null, words))
            : List.of(),
        own
            ? List.of(
                new BreachClaimViews.FollowUp(
                    attribution(number + 3, party),
                    BreachStep.NARROWED,
                    "Only the minutes after 21:17Z."))
            : List.of(),
        false,
        !own);
  }

  static StatisticViews.Statistics statistics() {
    return new StatisticViews.Statistics(
        48,
        List.of(
            new StatisticViews.AnswerTimes("north", "QUERY", 14, 1, 21_400L, 58_000L),
            new StatisticViews.AnswerTimes("south", "LINE-CHECK", 336, 4, 26_100L, 190_000L),
            new StatisticViews.AnswerTimes("south", "STOP", 0, 0, null, null)),
        List.of(
            new StatisticViews.WeekCount(
                "2026-W46",
                "north",
                41,
                6,
                3,
                1,
                0,
                1,
                0,
                1,
                0,
                new StatisticViews.FlightOutcomes(39, 3, 2, 1, 4, 0)),
            new StatisticViews.WeekCount(
                "2026-W46",
                "south",
                38,
                2,
                3,
                1,
                4,
                0,
                0,
                0,
                0,
                new StatisticViews.FlightOutcomes(36, 3, 2, 1, 4, 0)),
            new StatisticViews.WeekCount(
                "2026-W47",
                "north",
                12,
                1,
                3,
                1,
                0,
                1,
                0,
                0,
                0,
                new StatisticViews.FlightOutcomes(10, 3, 2, 1, 4, 0)),
            new StatisticViews.WeekCount(
                "2026-W47",
                "south",
                17,
                3,
                3,
                1,
                0,
                1,
                0,
                1,
                0,
                new StatisticViews.FlightOutcomes(15, 3, 2, 1, 4, 0))),
        List.of(
            new StatisticViews.PlaceCount(Sentence.verbatim("z-alps"), "south", 22, 1),
            new StatisticViews.PlaceCount(Sentence.verbatim("ZUE"), "north", 30, 1)));
  }

  /** Returns the incident or case that contains the item with this id or reference. */
  static Optional<CaseViews.Filed> findContainingFile(
      String name,
      List<CaseViews.Incident> incidents,
      List<WorkingGroupViews.Case> cases,
      List<CaseViews.Exhibit> unattached) {
    return Stream.of(
            incidents.stream()
                .filter(file -> containsItem(file, name))
                .map(file -> new CaseViews.Filed(FileSort.INCIDENT, file.reference())),
            cases.stream()
                .filter(file -> containsItem(file, name))
                .map(file -> new CaseViews.Filed(FileSort.CASE, file.reference())),
            unattached.stream()
                .filter(one -> containsItem(one, name))
                .map(_ -> new CaseViews.Filed(FileSort.NONE, null)))
        .flatMap(all -> all)
        .findFirst();
  }

  private static boolean containsItem(Record file, String name) {
    return Stream.of("By[id=", "[reference=")
        .anyMatch(named -> file.toString().contains(named + name + ","));
  }
}
