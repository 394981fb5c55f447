package hotline.node.service.incident;

import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.ClosingStep;
import hotline.api.view.casefile.MotionSort;
import hotline.api.view.casefile.MotionState;
import hotline.line.body.MotionBody;
import hotline.line.body.WorkingGroupBody;
import hotline.line.casefile.Closing;
import hotline.line.casefile.ClosingStatus;
import hotline.line.casefile.DueAction;
import hotline.line.casefile.Motion;
import hotline.line.casefile.Signature;
import hotline.line.casefile.incident.FindingDecline;
import hotline.line.casefile.incident.IncidentFile;
import hotline.node.base.Micros;
import hotline.node.service.common.AttributionViews;
import hotline.node.service.common.ViewContext;
import hotline.record.statement.StatementId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the views of the items that incidents and cases have in common: motions, actions with a
 * due date, and statements that close or reopen the incident or case.
 */
final class MotionViews {
  private final ViewContext context;
  private final AttributionViews attributionViews;

  MotionViews(ViewContext context) {
    this.context = context;
    this.attributionViews = new AttributionViews(context);
  }

  List<CaseViews.Motion> toMotionViews(List<Motion> motions) {
    return motions.stream().map(each -> toMotionView(each, List.of())).toList();
  }

  List<CaseViews.Motion> toFindingViews(IncidentFile file) {
    return file.findings().stream()
        .map(each -> toMotionView(each, FindingDecline.findAll(file, each)))
        .toList();
  }

  private CaseViews.Motion toMotionView(Motion motion, List<FindingDecline> declines) {
    MotionBody content = motion.content();
    return new CaseViews.Motion(
        attributionViews.toView(motion.said()),
        MotionSort.valueOf(content.kind().displayName()),
        content.words(),
        MotionState.valueOf(motion.state().name()),
        motion.signatures().stream().map(this::toSignatureView).toList(),
        motion.needs(),
        toVetoViews(motion.end()),
        narrowedProposalId(content),
        nextMeetingTime(content),
        motion.state() == Motion.State.OPEN
            && motion.missingSigners().contains(context.party())
            && motion.said().mode() == context.config().mode(),
        declines.stream()
            .map(each -> new CaseViews.Decline(attributionViews.toView(each.said()), each.reason()))
            .toList());
  }

  private CaseViews.Signature toSignatureView(Signature signature) {
    return new CaseViews.Signature(
        attributionViews.toView(signature.said()), signature.dissent(), signature.seat());
  }

  private List<CaseViews.Veto> toVetoViews(Motion.@Nullable End motionEnd) {
    return motionEnd == null || motionEnd.state() != Motion.State.VETOED
        ? List.of()
        : List.of(
            new CaseViews.Veto(
                attributionViews.toView(motionEnd.said()),
                motionEnd.scope(),
                motionEnd.reason(),
                motionEnd.seat()));
  }

  private static @Nullable String narrowedProposalId(MotionBody content) {
    return content instanceof WorkingGroupBody.Proposal proposal
        ? proposal.narrows().map(StatementId::toString).orElse(null)
        : null;
  }

  private static @Nullable Instant nextMeetingTime(MotionBody content) {
    return content instanceof WorkingGroupBody.Minutes minutes
        ? minutes.nextUs().map(Micros::toInstant).orElse(null)
        : null;
  }

  CaseViews.Closings toClosingHistoryView(ClosingStatus closingStatus) {
    return new CaseViews.Closings(
        closingStatus.closed(),
        closingStatus.by(),
        closingStatus.said().stream().map(this::toClosingView).toList());
  }

  private CaseViews.Closing toClosingView(Closing closing) {
    return new CaseViews.Closing(
        attributionViews.toView(closing.said()),
        ClosingStep.valueOf(closing.step().name()),
        closing.words(),
        closing.seat());
  }

  /** Returns how many of the given actions are past their due date and not done. */
  int countOverdueActions(List<DueAction> dueActions) {
    long nowUs = Micros.fromInstant(context.view().instant());
    return (int) dueActions.stream().filter(due -> due.isOverdue(nowUs)).count();
  }

  List<CaseViews.Due> toDueActionViews(List<DueAction> actions) {
    return actions.stream().map(this::toDueActionView).toList();
  }

  private CaseViews.Due toDueActionView(DueAction action) {
    DueAction.Done done = action.done();
    return new CaseViews.Due(
        attributionViews.toView(action.said()),
        action.content().party(),
        action.content().words(),
        Micros.toInstant(action.content().dueUs()),
        done == null ? null : attributionViews.toView(done.said()),
        done == null ? null : done.words(),
        action.isOverdue(Micros.fromInstant(context.view().instant())));
  }
}
