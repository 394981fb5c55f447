package hotline.console;

import static hotline.console.SampleDisputes.attribution;
import static hotline.console.Samples.statementId;

import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.GuestViews;
import hotline.api.view.casefile.MotionSort;
import hotline.api.view.casefile.MotionState;
import hotline.api.view.casefile.Reachability;
import hotline.api.view.casefile.RelayState;
import hotline.api.view.casefile.WorkingGroupViews;
import java.time.Instant;
import java.util.List;

/** Sample data for a case of the working group, third parties and relays. */
final class SampleCases {
  private static final Instant NEXT_MEETING_TIME = Instant.parse("2026-11-25T10:00:00Z");

  private SampleCases() {}

  static WorkingGroupViews.CaseLine caseSummary() {
    return new WorkingGroupViews.CaseLine(
        "W-TRBD",
        attribution(150, "north"),
        "A turn rule near the Alpine zone",
        1,
        2,
        NEXT_MEETING_TIME,
        0,
        false);
  }

  static WorkingGroupViews.Case workingGroupCase() {
    return workingGroupCase("A turn rule near the Alpine zone", "We see no need for a new rule.");
  }

  /** Returns the case with the given title and the given text for South's contributions. */
  static WorkingGroupViews.Case workingGroupCase(String title, String southText) {
    return new WorkingGroupViews.Case(
        "W-TRBD",
        attribution(150, "north"),
        "head of delegation",
        title,
        List.of(
            new WorkingGroupViews.AgendaItem(
                1,
                "A rule for turns within 5 NM of the zone",
                List.of(
                    new WorkingGroupViews.Position(
                        "north",
                        true,
                        attribution(151, "north"),
                        "No turns towards the zone within 5 NM unless announced.",
                        "head of delegation"),
                    new WorkingGroupViews.Position(
                        "south", false, attribution(152, "south"), southText, "legal adviser"))),
            new WorkingGroupViews.AgendaItem(
                2,
                "Who answers for drones",
                List.of(
                    new WorkingGroupViews.Position("north", true, null, null, null),
                    new WorkingGroupViews.Position("south", false, null, null, null)))),
        List.of(
            SampleDisputes.motion(
                153,
                "PROPOSAL",
                "north",
                "Turns towards the zone within 5 NM are announced two minutes before.",
                "AGREED",
                List.of(
                    new CaseViews.Signature(attribution(153, "north"), null, "head of delegation"),
                    new CaseViews.Signature(attribution(155, "south"), null, "legal adviser")))),
        List.of(
            SampleDisputes.vetoedMotion(156, "PROPOSAL", southText),
            SampleDisputes.motion(
                160,
                "PROPOSAL",
                "south",
                "Both sides publish their drone heights by noon.",
                "OPEN",
                List.of(
                    new CaseViews.Signature(attribution(160, "south"), null, "legal adviser")))),
        List.of(minutes()),
        List.of(SampleDisputes.actionItem(161, "south", "Send a draft on drones", null, false)),
        List.of(handOff(162, southText)),
        List.of("I-KQWM"),
        NEXT_MEETING_TIME,
        SampleDisputes.closings(false));
  }

  private static CaseViews.Motion minutes() {
    return new CaseViews.Motion(
        attribution(163, "south"),
        MotionSort.MINUTES,
        "Met on 22 November. Agreed the turn rule. Drones next time.",
        MotionState.OPEN,
        List.of(new CaseViews.Signature(attribution(163, "south"), null, "legal adviser")),
        List.of("north", "south"),
        List.of(),
        null,
        NEXT_MEETING_TIME,
        true,
        List.of());
  }

  static WorkingGroupViews.HandedOff handOff(int number, String words) {
    return new WorkingGroupViews.HandedOff(attribution(number, "north"), statementId(85), words);
  }

  static List<GuestViews.ThirdParty> thirdParties(String southText) {
    return List.of(
        new GuestViews.ThirdParty(
            "centre",
            "Civil area control centre",
            List.of(
                new GuestViews.Reach(
                    "north", true, Reachability.CAN, "by telephone", attribution(170, "north")),
                new GuestViews.Reach(
                    "south", false, Reachability.CANNOT, southText, attribution(171, "south")))),
        new GuestViews.ThirdParty(
            "redcross",
            "Relief flights",
            List.of(
                new GuestViews.Reach("north", true, Reachability.UNKNOWN, "", null),
                new GuestViews.Reach("south", false, Reachability.UNKNOWN, "", null))));
  }

  static List<GuestViews.Relay> relays(String southText) {
    return List.of(
        new GuestViews.Relay(
            attribution(172, "south"), "N-0415", true, "centre", RelayState.COULD_NOT, southText),
        new GuestViews.Relay(
            attribution(173, "north"),
            statementId(85),
            false,
            "centre",
            RelayState.CONFIRMED,
            "read back at 21:40Z"));
  }
}
