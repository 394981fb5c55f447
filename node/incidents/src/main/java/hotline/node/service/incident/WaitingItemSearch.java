package hotline.node.service.incident;

import hotline.api.query.CaseworkApi.WaitingItem;
import hotline.api.query.CaseworkApi.WaitingKind;
import hotline.api.query.CaseworkApi.WaitingStep;
import hotline.line.LineState;
import hotline.line.agreement.Agreement;
import hotline.line.agreement.EndedProposal;
import hotline.line.agreement.Proposal;
import hotline.line.agreement.ProposalEnd;
import hotline.line.body.BreachBody;
import hotline.line.body.IncidentBody;
import hotline.line.casefile.Attribution;
import hotline.line.casefile.Closing;
import hotline.line.casefile.ClosingStatus;
import hotline.line.casefile.DueAction;
import hotline.line.casefile.Motion;
import hotline.line.casefile.breach.Breach;
import hotline.line.casefile.incident.Exhibit;
import hotline.line.casefile.incident.FindingDecline;
import hotline.line.casefile.incident.IncidentFile;
import hotline.line.casefile.workinggroup.CaseFile;
import hotline.line.status.Offer;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One search of the line's state for what awaits a party, and for the recent outcomes of its own
 * proposals. Each kind and step has its own limit, so that a flood of one hides no other.
 */
final class WaitingItemSearch {
  private static final int ITEMS_PER_QUOTA_MAX = 20;
  private static final int SEARCHED_BREACHES_MAX = 10_000;

  /** How long an outcome is reported. It needs no answer, so it must expire. */
  private static final long OUTCOME_LIFETIME_US = Duration.ofDays(7).toNanos() / 1_000;

  /** The claim, incident, case, terms or offer to which an item belongs. */
  private record Matter(WaitingKind kind, String reference) {}

  private record Quota(WaitingKind kind, WaitingStep step, boolean seen) {}

  private final LineState state;
  private final String party;
  private final Mode mode;
  private final Set<String> seenIds;
  private final long nowUs;
  private final List<WaitingItem> items = new ArrayList<>();
  private final Map<Quota, Integer> counts = new HashMap<>();

  WaitingItemSearch(LineState state, String party, Mode mode, Set<String> seenIds, long nowUs) {
    this.state = state;
    this.party = party;
    this.mode = mode;
    this.seenIds = seenIds;
    this.nowUs = nowUs;
  }

  /** Runs the search. It omits statements in other modes, which this node cannot answer. */
  List<WaitingItem> run() {
    state.breaches().latestClaims(SEARCHED_BREACHES_MAX).stream()
        .filter(each -> each.said().mode() == mode && !each.isWithdrawn())
        .forEach(this::searchBreach);
    state.incidents().allIncidents().reversed().stream()
        .filter(each -> each.said().mode() == mode)
        .forEach(each -> state.incidents().incidentFile(each.id()).ifPresent(this::searchIncident));
    state.cases().allCases().reversed().stream()
        .filter(each -> each.said().mode() == mode)
        .forEach(each -> state.cases().caseFile(each.id()).ifPresent(this::searchCase));
    searchTerms();
    List.copyOf(state.statuses().offers()).reversed().forEach(this::searchOffer);
    return List.copyOf(items);
  }

  private void searchBreach(Breach breach) {
    var matter = new Matter(WaitingKind.BREACH, "");
    String words = breach.claim().words();
    boolean accusesUs = breach.claim().party().equals(party);
    Breach.Answered latest = breach.latestAnswer().orElse(null);
    if (latest == null) {
      if (accusesUs) {
        addStatement(matter, WaitingStep.ANSWER, breach.said(), words);
      }
    } else if (isOwn(breach.said())) {
      WaitingStep outcome =
          switch (latest.answer().reply()) {
            case ACCEPTS -> WaitingStep.AGREED;
            case DISPUTES -> WaitingStep.DISPUTED;
            case NO_COMMENT, NEEDS_TIME -> WaitingStep.ANSWERED;
          };
      addOutcome(matter, outcome, breach.said(), latest.said(), words);
    } else if (accusesUs && latest.answer().reply() == BreachBody.Reply.NEEDS_TIME) {
      add(
          matter,
          WaitingStep.PROMISED_ANSWER,
          latest.said().id().toString(),
          breach.said().party(),
          words,
          latest.answer().byUs().orElse(null));
    } else if (accusesUs) {
      breach.followUps().reversed().stream()
          .filter(each ->
              each.followUp().step() == BreachBody.Step.NARROWED
                  && each.said().index() > latest.said().index())
          .findFirst()
          .ifPresent(each ->
              addOutcome(
                  matter,
                  WaitingStep.NARROWED,
                  latest.said(),
                  each.said(),
                  each.followUp().words()));
    }
  }

  private void searchIncident(IncidentFile file) {
    var opening = file.incident();
    var matter = new Matter(WaitingKind.INCIDENT, ReferenceResolver.shortReference(opening));
    String title = opening.content().title();
    Set<StatementId> declineIds = new HashSet<>();
    Set<StatementId> declinedByUs = new HashSet<>();
    for (Motion finding : file.findings().reversed()) {
      Set<String> parties = new HashSet<>();
      for (FindingDecline decline : FindingDecline.findAll(file, finding).reversed()) {
        declineIds.add(decline.said().id());
        String from = decline.said().party();
        if (isOwn(decline.said())) {
          declinedByUs.add(finding.id());
        } else if (finding.end() == null && !finding.isSignedBy(from) && parties.add(from)) {
          addOutcome(
              matter, WaitingStep.DECLINED, finding.said(), decline.said(), decline.reason());
        }
      }
    }
    if (file.latestAccountBy(party).isEmpty() && !hasEverClosed(file.closings())) {
      addStatement(matter, WaitingStep.ANSWER, opening.said(), title);
    } else if (isOpenForUs(file.closings())) {
      file.accounts()
          .values()
          .forEach(versions ->
              addOutcome(
                  matter, WaitingStep.ANSWERED, opening.said(), versions.getFirst().said(), title));
      file.exhibits().reversed().stream()
          .filter(each -> !declineIds.contains(each.id()))
          .filter(each ->
              !isOwn(each.said()) && each.isInEffect() && each.latestAssessmentBy(party).isEmpty())
          .findFirst()
          .ifPresent(each -> addStatement(matter, WaitingStep.ASSESSMENT, each.said(), title));
    }
    for (Exhibit exhibit : file.disputedExhibits()) {
      state.agreement().parties().stream()
          .flatMap(each -> exhibit.latestAssessmentBy(each).stream())
          .filter(each -> each.view() == IncidentBody.View.DISPUTES)
          .forEach(each ->
              addOutcome(matter, WaitingStep.DISPUTED, exhibit.said(), each.said(), each.reason()));
    }
    searchFile(matter, opening.id(), title, file.closings(), declinedByUs);
  }

  private void searchCase(CaseFile file) {
    var opening = file.opened();
    var matter = new Matter(WaitingKind.CASE, ReferenceResolver.shortReference(opening));
    if (!isOwn(opening.said()) && !hasTakenPart(file)) {
      addStatement(matter, WaitingStep.ANSWER, opening.said(), opening.content().title());
    } else if (isOpenForUs(file.closings())) {
      for (CaseFile.AgendaItem item : file.agenda()) {
        if (item.latestPositionOf(party).isEmpty()) {
          item.positions().values().stream()
              .findFirst()
              .ifPresent(theirs ->
                  addStatement(
                      matter, WaitingStep.POSITION, theirs.getFirst().said(), item.text()));
        }
      }
    }
    searchFile(matter, opening.id(), opening.content().title(), file.closings(), Set.of());
  }

  /** Returns whether this party has taken a position, signed or vetoed a text, or closed a case. */
  private boolean hasTakenPart(CaseFile file) {
    return file.agenda().stream().anyMatch(item -> item.latestPositionOf(party).isPresent())
        || state.motionsAndTasks().motionsOf(file.opened().id()).stream()
            .anyMatch(
                each -> each.isSignedBy(party) || (each.end() != null && isOwn(each.end().said())))
        || hasEverClosed(file.closings());
  }

  private boolean hasEverClosed(ClosingStatus closings) {
    return closings.closed() || closings.said().stream().anyMatch(each -> isOwn(each.said()));
  }

  /** A party that has closed a file has declined whatever was still open in it. */
  private boolean isOpenForUs(ClosingStatus closings) {
    return !closings.closed() && !closings.by().contains(party);
  }

  /** Searches what incidents and cases have in common: motions, tasks and closings. */
  private void searchFile(
      Matter matter,
      StatementId file,
      String title,
      ClosingStatus closings,
      Set<StatementId> declinedByUs) {
    for (Motion motion : state.motionsAndTasks().motionsOf(file).reversed()) {
      Motion.End end = motion.end();
      if (end != null) {
        addOutcomeOf(matter, motion, end);
      } else if (closings.closed() && isOwn(motion.said())) {
        Attribution closing = closings.said().getLast().said();
        if (!isOwn(closing) && isRecent(Math.max(motion.said().saidUs(), closing.saidUs()))) {
          add(
              matter,
              WaitingStep.UNSIGNED,
              idOf("unsigned " + motion.id()),
              closing.party(),
              motion.content().words(),
              null);
        }
      } else if (isOpenForUs(closings)
          && motion.missingSigners().contains(party)
          && !declinedByUs.contains(motion.id())) {
        addStatement(
            matter,
            WaitingStep.valueOf(motion.content().kind().displayName()),
            motion.said(),
            motion.content().words());
      }
    }
    for (DueAction task : state.motionsAndTasks().tasksOf(file).reversed()) {
      DueAction.Done done = task.done();
      if (done != null) {
        addOutcome(matter, WaitingStep.DONE, task.said(), done.said(), task.content().words());
      } else if (task.content().party().equals(party)
          && !(closings.closed() && seenIds.contains(task.id().toString()))) {
        // A closed file accepts no report, so there the task is listed only until it is seen.
        add(
            matter,
            WaitingStep.TASK,
            task.id().toString(),
            task.said().party(),
            task.content().words(),
            task.content().dueUs());
      }
    }
    if (isOpenForUs(closings) && !closings.said().isEmpty()) {
      Closing last = closings.said().getLast();
      if (closings.by().contains(last.said().party())) {
        addStatement(matter, WaitingStep.CLOSING, last.said(), title);
      } else if (last.step() == Closing.Step.REOPEN && isRecent(last.said().saidUs())) {
        addStatement(matter, WaitingStep.REOPENED, last.said(), last.words());
      }
    }
  }

  private void addOutcomeOf(Matter matter, Motion motion, Motion.End end) {
    boolean hasDissent =
        motion.signatures().stream()
            .anyMatch(each -> each.dissent() != null && !each.dissent().isEmpty());
    String words = motion.content().words();
    if (end.state() == Motion.State.VETOED) {
      addOutcome(matter, WaitingStep.VETOED, motion.said(), end.said(), words);
    } else if (end.state() == Motion.State.AGREED) {
      addOutcome(
          matter,
          hasDissent ? WaitingStep.DISSENTED : WaitingStep.AGREED,
          motion.said(),
          end.said(),
          words);
    }
  }

  private void searchTerms() {
    Agreement agreement = state.agreement();
    for (Proposal proposal : agreement.proposals()) {
      Matter matter = matterOf(proposal.terms());
      Long lapsesUs = proposal.lapsesUs();
      if (!proposal.party().equals(party)) {
        if (!proposal.signedBy().contains(party) && !proposal.isLapsedAt(nowUs)) {
          add(matter, WaitingStep.ANSWER, proposal.hash().hex(), proposal.party(), "", lapsesUs);
        }
      } else if (proposal.isAgreed()) {
        add(matter, WaitingStep.AGREED, idOf("agreed " + proposal.hash().hex()), party, "", null);
      } else if (lapsesUs != null && proposal.isLapsedAt(nowUs) && isRecent(lapsesUs)) {
        add(
            matter,
            WaitingStep.LAPSED,
            idOf("lapsed " + proposal.hash().hex() + lapsesUs),
            party,
            "",
            null);
      }
    }
    for (EndedProposal each : agreement.endedProposals().reversed()) {
      ProposalEnd end = each.end();
      if (each.proposal().party().equals(party)
          && !end.by().equals(party)
          && end.ending() != ProposalEnd.Ending.LAPSED
          && isRecent(end.timeUs())) {
        WaitingStep outcome =
            end.ending() == ProposalEnd.Ending.REFUSED ? WaitingStep.VETOED : WaitingStep.OVERTAKEN;
        add(
            matterOf(each.proposal().terms()),
            outcome,
            end.statement().toString(),
            end.by(),
            end.reason(),
            null);
      }
    }
    // The state forgets who proposed the terms in force, so all but the last signer are told. The
    // first terms are announced by the items that lead through setting up the line.
    agreement
        .termsInForce()
        .filter(each ->
            !each.by().equals(party)
                && isRecent(each.sinceUs())
                && !agreement.formerTerms().isEmpty())
        .ifPresent(each ->
            add(
                matterOf(each.terms()),
                WaitingStep.AGREED,
                idOf("agreed " + each.hash().hex()),
                each.by(),
                "",
                null));
  }

  private static Matter matterOf(Terms terms) {
    return new Matter(WaitingKind.TERMS, Long.toString(terms.number()));
  }

  /** Returns an id for an outcome that has no statement of its own. */
  private static String idOf(String outcome) {
    return Merkle.plain(outcome.getBytes(StandardCharsets.UTF_8)).hex();
  }

  /** Adds the outcome of an offer that this party has made or accepted, unless it caused that. */
  private void searchOffer(Offer offer) {
    boolean isOwn = offer.party().equals(party);
    if (!isOwn && offer.acceptances().stream().noneMatch(each -> each.party().equals(party))) {
      return;
    }
    var failed = new Matter(WaitingKind.OFFER_FAILED, "");
    String id = offer.id().toString();
    Offer.End end = offer.end();
    if (offer.hasLapsedUnanswered(nowUs)) {
      if (isRecent(offer.lapsesUs())) {
        add(failed, WaitingStep.LAPSED, id, offer.party(), offer.words(), null);
      }
    } else if (end != null && isRecent(end.timeUs()) && !end.by().equals(party)) {
      if (end.ending() == Offer.Ending.ACCEPTED) {
        var accepted = new Matter(WaitingKind.OFFER_ACCEPTED, "");
        add(accepted, WaitingStep.AGREED, id, end.by(), offer.words(), null);
      } else if (end.ending() == Offer.Ending.REFUSED) {
        add(failed, WaitingStep.VETOED, id, end.by(), end.reason(), null);
      }
    }
  }

  private boolean isOwn(Attribution statement) {
    return statement.party().equals(party);
  }

  private boolean isRecent(long timeUs) {
    return timeUs > nowUs - OUTCOME_LIFETIME_US;
  }

  /** Adds the reply to a proposal of this party. A backdated reply counts from the proposal. */
  private void addOutcome(
      Matter matter, WaitingStep step, Attribution proposal, Attribution reply, String subject) {
    if (isOwn(proposal) && isRecent(Math.max(proposal.saidUs(), reply.saidUs()))) {
      addStatement(matter, step, reply, subject);
    }
  }

  /** Adds an item for a statement, unless this party made it. */
  private void addStatement(
      Matter matter, WaitingStep step, Attribution statement, String subject) {
    if (!isOwn(statement)) {
      add(matter, step, statement.id().toString(), statement.party(), subject, null);
    }
  }

  private void add(
      Matter matter,
      WaitingStep step,
      String id,
      String from,
      String subject,
      @Nullable Long dueUs) {
    boolean seen = seenIds.contains(id);
    if (!(seen && step.isOutcome())
        && counts.merge(new Quota(matter.kind(), step, seen), 1, Integer::sum)
            <= ITEMS_PER_QUOTA_MAX) {
      items.add(
          new WaitingItem(
              id,
              matter.kind(),
              from,
              matter.reference(),
              subject,
              dueUs == null ? null : Micros.toInstant(dueUs),
              seen,
              step));
    }
  }
}
