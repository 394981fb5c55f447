package hotline.line.casefile.workinggroup;

import hotline.line.body.Kind;
import hotline.line.body.MotionBody;
import hotline.line.body.WorkingGroupBody;
import hotline.line.casefile.Attribution;
import hotline.line.casefile.CaseFileRegistry;
import hotline.line.casefile.Motion;
import hotline.line.casefile.MotionAndTaskRules;
import hotline.line.casefile.SeatRules;
import hotline.line.casefile.workinggroup.CaseEffect.CaseOpened;
import hotline.line.casefile.workinggroup.CaseEffect.HandedOff;
import hotline.line.casefile.workinggroup.CaseEffect.PositionTaken;
import hotline.line.message.LineMessage;
import hotline.line.message.Messages;
import hotline.line.rule.CaseRefusals;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.terms.ConsentSubject;
import hotline.line.terms.Terms;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides on the statements of the working group, and holds its cases. Each party is subject to the
 * quotas of {@link CaseFileRegistry}.
 */
public final class CaseRules implements Cases {
  private final CaseFileRegistry caseFiles;
  private final MotionAndTaskRules motionAndTaskRules;
  private final SequencedMap<StatementId, Case> cases = new LinkedHashMap<>();

  /** The positions that parties have stated on the agenda items of each case, in record order. */
  private final Map<StatementId, List<AgendaPosition>> positionsByCase = new HashMap<>();

  /** The referrals of each message to the working group, in record order. */
  private final Map<StatementId, List<HandOff>> handOffsByMessage = new HashMap<>();

  /**
   * The messages that have been referred to each working group case, in record order. Referrals
   * that specify no case are stored under the key {@code Optional.empty()}.
   */
  private final Map<Optional<StatementId>, List<HandOff>> handOffsByCase = new HashMap<>();

  public CaseRules(CaseFileRegistry caseFiles, MotionAndTaskRules motionAndTaskRules) {
    this.caseFiles = caseFiles;
    this.motionAndTaskRules = motionAndTaskRules;
  }

  /** Accepts or refuses a statement, without changing any state. */
  public Ruling decide(
      OrderedStatement ordered, WorkingGroupBody body, Terms terms, Messages messages) {
    return switch (body) {
      case WorkingGroupBody.Open open ->
          Ruling.refusalOrElse(
              SeatRules.checkSeat(ordered, open.seat(), terms)
                  .or(() -> caseFiles.checkMayOpenFile(ordered)),
              () -> Ruling.grant(new CaseOpened(new Case(Attribution.of(ordered), open))));
      case WorkingGroupBody.Position position -> decidePosition(ordered, position, terms);
      case WorkingGroupBody.Proposal proposal ->
          Ruling.refusalOrElse(
              checkCaseWritableAndSeatValid(ordered, proposal.file(), proposal.seat(), terms)
                  .or(() ->
                      proposal
                          .narrows()
                          .flatMap(earlierProposalId ->
                              checkMayNarrowProposal(proposal, earlierProposalId))),
              () ->
                  acceptMotion(ordered, proposal, proposal.seat(), ConsentSubject.PROPOSAL, terms));
      case WorkingGroupBody.Minutes minutes ->
          Ruling.refusalOrElse(
              checkCaseWritableAndSeatValid(ordered, minutes.file(), minutes.seat(), terms),
              () -> acceptMotion(ordered, minutes, minutes.seat(), ConsentSubject.MINUTES, terms));
      case WorkingGroupBody.HandOff handOff -> decideHandOff(ordered, handOff, messages);
    };
  }

  private Ruling acceptMotion(
      OrderedStatement ordered,
      MotionBody motion,
      String seat,
      ConsentSubject subject,
      Terms terms) {
    return motionAndTaskRules.acceptMotion(
        ordered, motion, terms.requiredSignersFor(subject), seat);
  }

  private Optional<Ruling.Refused> checkCaseWritableAndSeatValid(
      OrderedStatement ordered, StatementId file, String seat, Terms terms) {
    return caseFiles
        .checkWritable(ordered, file, CaseFileRegistry.FileType.CASE)
        .or(() -> SeatRules.checkSeat(ordered, seat, terms));
  }

  private Ruling decidePosition(
      OrderedStatement ordered, WorkingGroupBody.Position position, Terms terms) {
    Optional<Ruling.Refused> refusal =
        checkCaseWritableAndSeatValid(ordered, position.file(), position.seat(), terms);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    Case workingGroupCase = cases.get(position.file());
    int agendaItemCount = workingGroupCase == null ? 0 : workingGroupCase.content().agenda().size();
    return position.item() < agendaItemCount
        ? Ruling.grant(new PositionTaken(new AgendaPosition(Attribution.of(ordered), position)))
        : CaseRefusals.AGENDA_UNKNOWN.refuse(agendaItemCount);
  }

  /**
   * Checks a proposal that is a narrower version of an earlier one. Returns a refusal unless the
   * earlier proposal belongs to the same case and has not been agreed.
   */
  private Optional<Ruling.Refused> checkMayNarrowProposal(
      WorkingGroupBody.Proposal proposal, StatementId earlierProposalId) {
    Optional<Motion> motion =
        motionAndTaskRules
            .motion(earlierProposalId)
            .filter(each -> each.content() instanceof WorkingGroupBody.Proposal);
    if (motion.isEmpty()) {
      return Optional.of(CaseRefusals.ITEM_UNKNOWN.refuse());
    }
    if (!motion.get().content().file().equals(proposal.file())) {
      return Optional.of(CaseRefusals.OTHER_FILE.refuse());
    }
    return motion.get().state() == Motion.State.AGREED
        ? Optional.of(CaseRefusals.ITEM_ENDED.refuse(Sentence.of("refused.item.agreed")))
        : Optional.empty();
  }

  private Ruling decideHandOff(
      OrderedStatement ordered, WorkingGroupBody.HandOff handOff, Messages messages) {
    Optional<LineMessage> known = messages.message(handOff.message());
    if (known.isEmpty()) {
      return Refusals.MESSAGE_UNKNOWN.refuse();
    }
    LineMessage message = known.get();
    if (!message.party().equals(ordered.party()) && !message.isAddressedTo(ordered.party())) {
      return Refusals.NOT_ADDRESSED.refuse(ordered.party());
    }
    if (message.kind().allowedLanes() == Kind.Lanes.URGENT) {
      return CaseRefusals.URGENT_STAYS.refuse(message.kind().displayName());
    }
    boolean alreadyHandedOff =
        handOffsOf(message.id()).stream()
            .anyMatch(each ->
                each.said().party().equals(ordered.party())
                    && each.content().file().equals(handOff.file()));
    if (alreadyHandedOff) {
      return Refusals.ALREADY_SAID.refuse();
    }
    return Ruling.refusalOrElse(
        ordered
            .checkMode(message.mode())
            .or(() ->
                handOff.file().isPresent()
                    ? caseFiles.checkWritable(
                        ordered, handOff.file().get(), CaseFileRegistry.FileType.CASE)
                    : caseFiles.checkStatementQuota(ordered)),
        () -> Ruling.grant(new HandedOff(new HandOff(Attribution.of(ordered), handOff))));
  }

  /** Updates the working group's cases according to the given effect. */
  public void applyEffect(CaseEffect effect) {
    switch (effect) {
      case CaseOpened(Case opened) -> {
        cases.put(opened.id(), opened);
        caseFiles.registerFile(CaseFileRegistry.FileType.CASE, opened.said());
      }
      case PositionTaken(AgendaPosition position) -> {
        StatementId file = position.content().file();
        positionsByCase.computeIfAbsent(file, _ -> new ArrayList<>()).add(position);
        caseFiles.countStatement(position.said(), Optional.of(file));
      }
      case HandedOff(HandOff handOff) -> {
        handOffsByMessage
            .computeIfAbsent(handOff.content().message(), _ -> new ArrayList<>())
            .add(handOff);
        handOffsByCase
            .computeIfAbsent(handOff.content().file(), _ -> new ArrayList<>())
            .add(handOff);
        caseFiles.countStatement(handOff.said(), handOff.content().file());
      }
    }
  }

  @Override
  public List<Case> allCases() {
    return List.copyOf(cases.values());
  }

  @Override
  public Optional<CaseFile> caseFile(StatementId id) {
    return Optional.ofNullable(cases.get(id)).map(this::buildCaseFile);
  }

  private CaseFile buildCaseFile(Case opened) {
    List<Motion> motions = motionAndTaskRules.motionsOf(opened.id());
    List<Motion> minutes =
        motions.stream().filter(each -> each.content().kind() == Kind.MINUTES).toList();
    List<Motion> factsAndProposals =
        motions.stream().filter(each -> each.content().kind() != Kind.MINUTES).toList();
    return new CaseFile(
        opened,
        buildAgenda(opened),
        factsAndProposals.stream().filter(each -> each.state() == Motion.State.AGREED).toList(),
        factsAndProposals.stream().filter(each -> each.state() != Motion.State.AGREED).toList(),
        minutes,
        nextMeeting(minutes),
        motionAndTaskRules.tasksOf(opened.id()),
        motionAndTaskRules.closingStatus(opened.id()),
        handOffsByCase.getOrDefault(Optional.of(opened.id()), List.of()));
  }

  private List<CaseFile.AgendaItem> buildAgenda(Case opened) {
    List<SortedMap<String, List<AgendaPosition>>> positionsByItem = new ArrayList<>();
    opened.content().agenda().forEach(_ -> positionsByItem.add(new TreeMap<>()));
    for (AgendaPosition each : positionsByCase.getOrDefault(opened.id(), List.of())) {
      positionsByItem
          .get(each.content().item())
          .computeIfAbsent(each.said().party(), _ -> new ArrayList<>())
          .add(each);
    }
    List<CaseFile.AgendaItem> agenda = new ArrayList<>();
    for (int i = 0; i < positionsByItem.size(); i++) {
      positionsByItem.get(i).replaceAll((_, partyPositions) -> List.copyOf(partyPositions));
      agenda.add(new CaseFile.AgendaItem(opened.content().agenda().get(i), positionsByItem.get(i)));
    }
    return agenda;
  }

  private static Optional<CaseFile.Meeting> nextMeeting(List<Motion> minutes) {
    return minutes.reversed().stream()
        .filter(each -> each.state() == Motion.State.OPEN || each.state() == Motion.State.AGREED)
        .flatMap(each ->
            ((WorkingGroupBody.Minutes) each.content())
                .nextUs().stream()
                    .map(timeUs ->
                        new CaseFile.Meeting(timeUs, each.state() == Motion.State.AGREED)))
        .findFirst();
  }

  @Override
  public List<HandOff> unassignedHandOffs() {
    return List.copyOf(handOffsByCase.getOrDefault(Optional.<StatementId>empty(), List.of()));
  }

  @Override
  public List<HandOff> handOffsOf(StatementId message) {
    return List.copyOf(handOffsByMessage.getOrDefault(message, List.of()));
  }
}
