package hotline.casebook.cases;

import hotline.api.request.MessageRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import hotline.text.Language;
import hotline.text.Languages;
import java.time.Duration;
import java.util.List;

final class Case04SuspendedOrNot implements Scenario {
  @Override
  public CaseDescription description() {
    return CaseDescription.preventable(
        "Suspended, or not?",
        """
        April 2017: one side suspended the line; the other called it still in effect. An offer to
        restore had a condition. Translation added confusion.
        """,
        List.of("washingtonexaminer.com, article 1246433"),
        """
        Four statements contradict each other. After each one, both status pages are read in every
        language.
        """,
        """
        The line cannot make the sides agree. A party's own words stay in their language until an
        interpreter signs a translation.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("1. South suspends the line.");
    run.injectFaultBeforeMessageTo(north);
    String suspendedAt = south.currentTime().toString();
    south.submitAndConfirm(
        new StatusRequest.State(PartyState.SUSPENDED, null, null, "We suspend the line."));
    int pages = checkStatusPages(run, "suspended", "We suspend the line.");

    run.narrate("2. North states that the line is still in effect.");
    north.submitAndConfirm(
        new StatusRequest.State(PartyState.IN_FORCE, null, null, "Still in effect."));
    pages += checkStatusPages(run, "suspended", "Still in effect.");

    run.narrate("3. South offers to restore the line, on a condition.");
    var rule = new Views.Condition.Rule("transit", "west");
    var condition = new Views.Condition("Transit in the west only.", List.of(rule));
    south.submitAndConfirm(new StatusRequest.Offer(condition, "We are ready to restore.", 3_600));
    pages += checkStatusPages(run, "suspended", "Transit in the west only.");

    run.narrate("North sends STOP while the two sides disagree.");
    String stop = north.submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null));
    run.check(
        "The STOP sounds at South.", south.awaitMessage(stop).alarm() == MessageAlarm.UNACCEPTED);
    south.acknowledge(stop);

    run.narrate("4. South states that the line was in force all along.");
    south.submitAndConfirm(
        new StatusRequest.State(PartyState.IN_FORCE, suspendedAt, null, "Never suspended."));
    pages += checkStatusPages(run, "in-force", "Never suspended.");
    run.check(
        "Both status pages say that South contradicts itself, and keep both texts.",
        run.rooms().stream()
            .map(room -> room.renderPageText("/status"))
            .allMatch(page ->
                page.contains("South has contradicted an earlier status")
                    && page.contains("We suspend the line.")));
    return "%d pages in %d languages show each side's own status, never a single combined status."
        .formatted(pages, Languages.BUILT_IN.all().size());
  }

  /**
   * Returns the number of status pages that show North in force, South in the given state, and the
   * given text.
   */
  private static int checkStatusPages(ScenarioRun run, String southState, String expectedText) {
    run.advanceTime(Duration.ofSeconds(5));
    int correctPages = 0;
    for (Language language : Languages.BUILT_IN.all()) {
      String inForce = language.text("frame.state.in-force");
      boolean distinct = !inForce.equals(language.text("frame.state.suspended"));
      for (DutyRoom room : run.rooms()) {
        String page = room.renderPageText("/status", DutyRoom.DUTY_POST, language.code());
        if (distinct
            && page.contains("North " + inForce)
            && page.contains("South " + language.text("frame.state." + southState))
            && page.contains(expectedText)) {
          correctPages++;
        }
      }
    }
    run.check(
        "Both pages, in every language, show North in force and South "
            + southState.replace('-', ' ')
            + ".",
        correctPages == Languages.BUILT_IN.all().size() * run.rooms().size());
    return correctPages;
  }
}
