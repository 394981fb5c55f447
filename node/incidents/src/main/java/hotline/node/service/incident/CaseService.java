package hotline.node.service.incident;

import hotline.airspace.typed.InputReader;
import hotline.api.Reply;
import hotline.api.query.LineQueries;
import hotline.api.request.CaseRequest;
import hotline.api.view.casefile.WorkingGroupViews;
import hotline.line.body.WorkingGroupBody;
import hotline.line.casefile.Motion;
import hotline.line.casefile.workinggroup.AgendaPosition;
import hotline.line.casefile.workinggroup.Case;
import hotline.line.casefile.workinggroup.CaseFile;
import hotline.line.casefile.workinggroup.HandOff;
import hotline.line.rule.Refusals;
import hotline.node.base.Micros;
import hotline.node.service.common.AttributionViews;
import hotline.node.service.common.InputParser;
import hotline.node.service.common.SigningContext;
import hotline.record.statement.StatementId;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the views of the working group's cases, and executes the requests that open or contribute
 * to a case.
 */
public final class CaseService implements LineQueries.CaseQueries {
  private final SigningContext context;
  private final ReferenceResolver referenceResolver;
  private final AttributionViews attributionViews;
  private final MotionViews motionViews;

  public CaseService(SigningContext context, ReferenceResolver referenceResolver) {
    this.context = context;
    this.referenceResolver = referenceResolver;
    attributionViews = new AttributionViews(context);
    motionViews = new MotionViews(context);
  }

  @Override
  public List<WorkingGroupViews.CaseLine> cases() {
    return context.read(state -> state.cases().allCases()).reversed().stream()
        .flatMap(each -> findCaseFile(each.id()).stream())
        .map(this::toCaseSummary)
        .toList();
  }

  private Optional<CaseFile> findCaseFile(StatementId id) {
    return context.read(state -> state.cases().caseFile(id));
  }

  private WorkingGroupViews.CaseLine toCaseSummary(CaseFile file) {
    Case opened = file.opened();
    return new WorkingGroupViews.CaseLine(
        ReferenceResolver.shortReference(opened),
        attributionViews.toView(opened.said()),
        opened.content().title(),
        file.agreed().size(),
        (int) file.differing().stream().filter(each -> each.state() == Motion.State.OPEN).count(),
        file.next().map(each -> Micros.toInstant(each.timeUs())).orElse(null),
        motionViews.countOverdueActions(file.dues()),
        file.closings().closed());
  }

  @Override
  public Optional<WorkingGroupViews.Case> findCase(String caseIdOrReference) {
    return referenceResolver
        .resolveCase(caseIdOrReference)
        .flatMap(this::findCaseFile)
        .map(this::toCaseView);
  }

  private WorkingGroupViews.Case toCaseView(CaseFile file) {
    WorkingGroupBody.Open content = file.opened().content();
    List<WorkingGroupViews.AgendaItem> agenda = new ArrayList<>();
    for (CaseFile.AgendaItem each : file.agenda()) {
      agenda.add(
          new WorkingGroupViews.AgendaItem(
              agenda.size() + 1,
              each.text(),
              context.currentAndFormerParties().stream()
                  .map(party -> toAgendaPositionView(each, party))
                  .toList()));
    }
    return new WorkingGroupViews.Case(
        ReferenceResolver.shortReference(file.opened()),
        attributionViews.toView(file.opened().said()),
        content.seat(),
        content.title(),
        agenda,
        motionViews.toMotionViews(file.agreed()),
        motionViews.toMotionViews(file.differing()),
        motionViews.toMotionViews(file.minutes().reversed()),
        motionViews.toDueActionViews(file.dues()),
        file.handOffs().stream().map(this::toHandOffView).toList(),
        content.refers().stream().map(StatementId::toString).toList(),
        file.next().map(each -> Micros.toInstant(each.timeUs())).orElse(null),
        motionViews.toClosingHistoryView(file.closings()));
  }

  private WorkingGroupViews.Position toAgendaPositionView(
      CaseFile.AgendaItem agendaItem, String party) {
    Optional<AgendaPosition> latestPosition = agendaItem.latestPositionOf(party);
    return new WorkingGroupViews.Position(
        party,
        attributionViews.isOwnParty(party),
        latestPosition.map(each -> attributionViews.toView(each.said())).orElse(null),
        latestPosition.map(each -> each.content().words()).orElse(null),
        latestPosition.map(each -> each.content().seat()).orElse(null));
  }

  @Override
  public List<WorkingGroupViews.HandedOff> handedOff() {
    return context.read(state -> state.cases().unassignedHandOffs()).reversed().stream()
        .map(this::toHandOffView)
        .toList();
  }

  private WorkingGroupViews.HandedOff toHandOffView(HandOff handOff) {
    return new WorkingGroupViews.HandedOff(
        attributionViews.toView(handOff.said()),
        handOff.content().message().toString(),
        handOff.content().words());
  }

  public Reply submit(CaseRequest request) {
    return InputParser.parseAndSubmit(context, input -> buildStatementBody(request, input));
  }

  private WorkingGroupBody buildStatementBody(CaseRequest request, InputReader input) {
    return switch (request) {
      case CaseRequest.Open open ->
          new WorkingGroupBody.Open(
              open.title().strip(),
              open.agenda().stream().map(String::strip).toList(),
              referenceResolver.resolveStatementIds(open.refers()),
              open.seat().strip());
      case CaseRequest.Position(String file, int itemNumber, String words, String seat) ->
          new WorkingGroupBody.Position(
              referenceResolver.requireCase(file),
              toAgendaIndex(itemNumber),
              words.strip(),
              seat.strip());
      case CaseRequest.Propose propose ->
          new WorkingGroupBody.Proposal(
              referenceResolver.requireCase(propose.file()),
              propose.words().strip(),
              InputParser.nonBlankText(propose.narrows()).map(InputParser::parseItemId),
              InputParser.nonBlankText(propose.terms()).map(InputParser::parseHash),
              propose.seat().strip());
      case CaseRequest.Minutes minutes ->
          new WorkingGroupBody.Minutes(
              referenceResolver.requireCase(minutes.file()),
              minutes.words().strip(),
              InputParser.nonBlankText(minutes.next()).map(input::futureUs),
              minutes.seat().strip());
      case CaseRequest.HandOff(String message, var file, String words) ->
          new WorkingGroupBody.HandOff(
              InputParser.parseStatementId(message, Refusals.MESSAGE_UNKNOWN),
              InputParser.nonBlankText(file).map(referenceResolver::requireCase),
              words.strip());
    };
  }

  /** Converts a one-based agenda item number to an index. */
  private static int toAgendaIndex(int number) {
    if (number < 1 || number > WorkingGroupBody.Open.AGENDA_ITEMS_MAX) {
      throw new BadInput("reply.agenda-item");
    }
    return number - 1;
  }
}
