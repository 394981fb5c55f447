package hotline.console.incident;

import hotline.api.view.casefile.AssessmentWord;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.DisclosureCheck;
import hotline.api.view.casefile.ExhibitSort;
import hotline.api.view.casefile.ExhibitState;
import hotline.api.view.casefile.MotionState;
import hotline.console.page.PageContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sorts the contents of an incident into what is agreed, what is disputed, and a party's next
 * steps.
 *
 * @param withholdsTracks whether the party has sealed a track that it has handed to nobody
 * @param missingDigests the digests of the sealed files that this node does not have
 */
public record IncidentSummary(
    CaseViews.Incident incident,
    String party,
    boolean withholdsTracks,
    Set<String> missingDigests) {
  /** Returns the summary for this node's party, which has sealed the given files. */
  public static IncidentSummary of(
      PageContext page, CaseViews.Incident incident, List<OwnEvidence> ownFiles) {
    return new IncidentSummary(
        incident,
        page.line().party(),
        ownFiles.stream().anyMatch(each -> each.isDrawn() && each.transfers().isEmpty()),
        incident.exhibits().stream()
            .filter(each -> each.mayAssess() && each.bytes() != null && !page.isReplay())
            .flatMap(each -> Stream.ofNullable(each.digest()))
            .filter(digest -> page.api().casework().storedFile(digest).isEmpty())
            .collect(Collectors.toSet()));
  }

  /**
   * A step, with the id of the element at which it is taken; that is empty for the summary itself.
   */
  public record Step(String textKey, String anchor) {}

  /** Returns the findings and then the facts that have a state. */
  public List<CaseViews.Motion> motions(MotionState state) {
    return Stream.of(incident.findings(), incident.agreed(), incident.differing())
        .flatMap(List::stream)
        .filter(each -> each.state() == state)
        .toList();
  }

  /** Returns the texts that every party has signed without a dissent. */
  public List<CaseViews.Motion> agreed() {
    return motions(MotionState.AGREED).stream().filter(each -> each.dissents().isEmpty()).toList();
  }

  /** Returns the open texts that await this party, and then those to which nobody has objected. */
  public List<CaseViews.Motion> pending() {
    return motions(MotionState.OPEN).stream()
        .filter(each -> awaitsUs(each) || !hasObjection(each))
        .sorted(Comparator.comparing(each -> !awaitsUs(each)))
        .toList();
  }

  /**
   * Returns the texts that a party has dissented from, declined or vetoed, unless they await us.
   */
  public List<CaseViews.Motion> disputed() {
    return Stream.of(MotionState.AGREED, MotionState.OPEN, MotionState.VETOED)
        .flatMap(state -> motions(state).stream())
        .filter(each -> hasObjection(each) && !awaitsUs(each))
        .toList();
  }

  private static boolean hasObjection(CaseViews.Motion motion) {
    return motion.state() == MotionState.VETOED
        || !motion.dissents().isEmpty()
        || motion.needed().stream().anyMatch(each -> motion.standingDeclineBy(each).isPresent());
  }

  private boolean awaitsUs(CaseViews.Motion motion) {
    return motion.maySign() && motion.standingDeclineBy(party).isEmpty();
  }

  /** Returns the exhibits that a party disputes, or that do not match their commitment. */
  public List<CaseViews.Exhibit> disputedExhibits() {
    return incident.exhibits().stream()
        .filter(each -> each.state() == ExhibitState.STANDS)
        .filter(each ->
            each.holds() == DisclosureCheck.FALSE
                || each.views().stream().anyMatch(view -> view.word() == AssessmentWord.DISPUTES))
        .toList();
  }

  public boolean hasDispute() {
    return motions(MotionState.OPEN).stream().anyMatch(IncidentSummary::hasObjection)
        || !disputed().isEmpty()
        || !disputedExhibits().isEmpty();
  }

  /** Returns whether the party has yet to give its account, and can still do so. */
  public boolean needsAccount() {
    return !incident.closings().closed()
        && incident.accounts().stream().anyMatch(each -> each.own() && each.words() == null);
  }

  /** Returns what the party has to do or, if there is nothing, how the incident can go on. */
  public List<Step> nextSteps() {
    if (incident.closings().closed()) {
      Step closed = new Step("closing.closed", "");
      return hasTask() ? List.of(closed, new Step("incident.next.task", "du")) : List.of(closed);
    }
    List<Step> steps = new ArrayList<>();
    boolean hasClosed = incident.closings().by().contains(party);
    if (!hasClosed && needsAccount()) {
      steps.add(new Step("incident.next.account", ""));
    }
    if (!hasClosed && motions(MotionState.OPEN).stream().anyMatch(this::awaitsUs)) {
      steps.add(new Step("incident.next.sign", ""));
    }
    if (!hasClosed && needsAssessment()) {
      steps.add(new Step("incident.next.assess", "ie"));
    }
    if (hasTask()) {
      steps.add(new Step("incident.next.task", "du"));
    }
    boolean offersTracks = !hasClosed && withholdsTracks;
    if (steps.isEmpty()) {
      Step next = hasClosed ? new Step("incident.next.await-closing", "") : continuation();
      // A party may keep its tracks for good, so that decision replaces no step but this one.
      if (!(offersTracks && next.textKey().equals("incident.next.await-account"))) {
        steps.add(next);
      }
    }
    if (offersTracks) {
      steps.addFirst(new Step("incident.next.hand-over", "hand-over-files"));
    }
    return steps;
  }

  /** Returns whether an exhibit that this party can examine still lacks its view. */
  public boolean needsAssessment() {
    return incident.exhibits().stream().anyMatch(this::awaitsOurView);
  }

  private boolean hasTask() {
    return incident.dues().stream()
        .anyMatch(each -> each.done() == null && each.party().equals(party));
  }

  private Step continuation() {
    if (incident.dues().stream().anyMatch(each -> each.done() == null)) {
      return new Step("incident.next.await-task", "du");
    }
    if (incident.closings().by().isEmpty()) {
      if (motions(MotionState.OPEN).stream().anyMatch(IncidentSummary::awaitsAnyone)) {
        return new Step("incident.next.await-signature", "");
      }
      if (incident.findings().stream().noneMatch(each -> each.state() == MotionState.AGREED)) {
        boolean lacksAccount = incident.accounts().stream().anyMatch(each -> each.words() == null);
        return new Step(lacksAccount ? "incident.next.await-account" : "incident.next.propose", "");
      }
    }
    return new Step("incident.next.close", "cl");
  }

  private static boolean awaitsAnyone(CaseViews.Motion motion) {
    return motion.needed().stream()
        .anyMatch(each ->
            motion.standingDeclineBy(each).isEmpty()
                && motion.signatures().stream().noneMatch(one -> one.by().party().equals(each)));
  }

  private boolean awaitsOurView(CaseViews.Exhibit exhibit) {
    return exhibit.mayAssess()
        && (exhibit.digest() == null || !missingDigests.contains(exhibit.digest()))
        && incident.findings().stream()
            .flatMap(each -> each.declines().stream())
            .noneMatch(each -> each.by().id().equals(exhibit.by().id()))
        && exhibit.sort() != ExhibitSort.ACCOUNT
        && exhibit.sort() != ExhibitSort.INCIDENT
        && exhibit.views().stream()
            .anyMatch(view -> view.own() && view.word() == AssessmentWord.NONE);
  }
}
