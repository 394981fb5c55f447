package hotline.console.start;

import hotline.api.view.PartyState;
import hotline.api.view.TermsState;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.console.page.PageContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A party's progress in putting a new line into service. It is derived from the line's state and is
 * never stored, so it also reflects steps that were taken on other pages or on the command line.
 */
public record FirstSteps(PageContext page) {
  public static final String PATH = "/start";

  /** The steps, in the order in which they are taken. */
  public enum Step {
    TERMS,
    WATCH,
    OPEN,
    TEST
  }

  /** Returns the steps of this line. A party with the urgent profile would not see a status. */
  public List<Step> all() {
    return Arrays.stream(Step.values())
        .filter(step -> step != Step.OPEN || !page.hasUrgentProfile())
        .toList();
  }

  /** Returns the number of a step, counted from one. */
  public int numberOf(Step step) {
    return all().indexOf(step) + 1;
  }

  public boolean isDone(Step step) {
    return switch (step) {
      case TERMS -> currentTerms().stream().anyMatch(terms -> terms.state() == TermsState.IN_FORCE);
      case WATCH -> page.ownPosts().stream().anyMatch(post -> post.officer() != null);
      case OPEN -> ownState() == PartyState.IN_FORCE;
      case TEST -> page.otherParties().stream().allMatch(party -> party.tested() != null);
    };
  }

  /** Returns the first step that has not been taken. */
  public Optional<Step> next() {
    return all().stream().filter(step -> !isDone(step)).findFirst();
  }

  /**
   * Returns the step of which the watch page reminds the officer. There is none on a line that is
   * in use, even if it is suspended or nobody has the watch: the to-do list reports that.
   */
  public Optional<Step> reminder() {
    boolean isNew =
        (page.hasUrgentProfile() ? !isDone(Step.TERMS) : ownState() == PartyState.UNKNOWN)
            || !isDone(Step.TEST);
    return isNew
            && !page.isTrial()
            && !page.isReadOnly()
            && page.upcomingNotices().findAny().isEmpty()
        ? next()
        : Optional.empty();
  }

  public PartyState ownState() {
    return page.line().parties().stream()
        .filter(Views.PartyStatus::own)
        .map(Views.PartyStatus::state)
        .findFirst()
        .orElse(PartyState.UNKNOWN);
  }

  private List<TermsViews.Terms> currentTerms() {
    return page.view().terms().currentTerms();
  }

  /** Returns the proposals that can still come into force. */
  public List<TermsViews.Terms> proposals() {
    return currentTerms().stream()
        .filter(each -> each.state() == TermsState.PROPOSED || each.state() == TermsState.AGREED)
        .toList();
  }

  /**
   * Returns whether the officer has opened this proposal. The page updates itself, so its address
   * names the proposal. Otherwise another party could replace it just before the officer signs.
   */
  public boolean isOpened(TermsViews.Terms proposal) {
    return page.request().queryParameter("terms").equals(proposal.hash());
  }

  /** Returns whether terms drafted now would retain older rules than this node supports. */
  public boolean awaitsNewerRules() {
    TermsViews.Rules rules = page.view().rulesVersion().rules();
    return !page.hasUrgentProfile()
        && rules.inForce() < rules.newest()
        && page.api().termsSheets().termsSheet().clauses().stream()
            .anyMatch(clause -> clause.name().equals("rules") && clause.values().isEmpty());
  }
}
