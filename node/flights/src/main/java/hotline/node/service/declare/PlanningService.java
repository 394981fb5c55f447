package hotline.node.service.declare;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.BroadViews;
import hotline.api.view.Crossing;
import hotline.api.view.NoticePreview;
import hotline.flight.FlightAirspace;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.base.Reference;
import hotline.line.body.NoticeBody;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.planning.Conflict;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.node.base.RuleRefusals;
import hotline.node.base.RunningTasks;
import hotline.node.details.DetailExchange;
import hotline.node.message.StatementText;
import hotline.node.own.AircraftIdentifierStore;
import hotline.node.own.EnteredFlightStore;
import hotline.node.own.IntendedMeetingStore;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.FlightTimes;
import hotline.node.service.common.KeepOutCrossing;
import hotline.node.service.common.LevelWarnings;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.common.StatementService;
import hotline.node.service.conflict.ConflictViews;
import hotline.node.service.flown.TrafficCollector;
import hotline.node.service.message.MessageService;
import hotline.node.service.notice.AmendmentTurns;
import hotline.node.service.notice.BroadFlights;
import hotline.node.service.notice.DeclaredExtents;
import hotline.node.service.notice.DraftedFlight;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.sortie.VolumeParser;
import hotline.record.statement.StatementId;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Previews, declares and amends this party's notices. */
public final class PlanningService {
  private static final JsonMapper JSON_MAPPER = JsonMapper.shared();

  private final ServiceContext context;
  private final DetailExchange detailExchange;
  private final PrivateStore store;
  private final NoticeService noticeService;
  private final MessageService messageService;
  private final RunningTasks runningTasks;
  private final SecureRandom random;
  private final DraftService draftService;
  private final ConflictViews conflicts;
  private final FlightReader flightReader;
  private final BroadFlights broadFlights;
  private final AmendmentTurns turns;

  public PlanningService(
      ServiceContext context,
      DetailExchange detailExchange,
      PrivateStore store,
      NoticeService noticeService,
      ConflictViews conflicts,
      TrafficCollector traffic,
      MessageService messageService,
      RunningTasks runningTasks,
      SecureRandom random) {
    this.context = context;
    this.detailExchange = detailExchange;
    this.store = store;
    this.noticeService = noticeService;
    this.messageService = messageService;
    this.runningTasks = runningTasks;
    this.random = random;
    this.conflicts = conflicts;
    draftService = new DraftService(context, store, noticeService, conflicts, traffic);
    turns = new AmendmentTurns(context, noticeService);
    flightReader = new FlightReader(context, store, traffic.flown());
    broadFlights = new BroadFlights(context, detailExchange, store, noticeService);
  }

  RunningTasks.Reporter newProgressReporter() {
    return runningTasks.newReporter();
  }

  /** Declares a new notice or amends an existing one. */
  public Reply declare(NoticeRequest.Declare request) {
    return declare(request, noticeService::submit);
  }

  Reply declare(NoticeRequest.Declare request, Function<NoticeBody, Reply> submitter) {
    Optional<Terms> terms = context.terms();
    if (terms.isEmpty()) {
      return StatementService.refused(Refusals.NO_TERMS);
    }
    String entity = request.entity();
    return entity == null
        ? declareNewNotice(request, submitter)
        : turns.amendNotice(
            entity,
            request.version(),
            current -> replaceNotice(current, request, terms.get(), submitter));
  }

  /** Validates a new notice, stores its volumes, and passes its body to {@code submitter}. */
  public Reply declareNewNotice(
      NoticeRequest.Declare request, Function<NoticeBody, Reply> submitter) {
    return context
        .terms()
        .map(terms -> declare(null, request, terms, submitter))
        .orElseGet(() -> StatementService.refused(Refusals.NO_TERMS));
  }

  /**
   * Replaces a notice with its next version. If the request does not name the version that it
   * expects to replace, it may overwrite someone else's amendment, so the reply states which
   * version was replaced.
   */
  private Reply replaceNotice(
      Notice current,
      NoticeRequest.Declare request,
      Terms terms,
      Function<NoticeBody, Reply> submitter) {
    Reply reply = declare(current, request, terms, remindingOfPilot(current, false, submitter));
    return request.version() == null && current.version() > 1
        ? withNoteIfSuccessful(reply, Sentence.of("notice.replaced", current.version()))
        : reply;
  }

  /**
   * Wraps the submitter of an amendment so that it first stores the reminder to tell the pilot, if
   * the flight is airborne or about to start in either version.
   */
  private Function<NoticeBody, Reply> remindingOfPilot(
      Notice current, boolean planned, Function<NoticeBody, Reply> submitter) {
    return body -> {
      long nowUs = draftService.nowUs();
      if (FlightTimes.isUnderWayOrImminent(current, nowUs)
          || (body instanceof NoticeBody.Declare next
              && next.extents().stream()
                  .anyMatch(each -> FlightTimes.isImminent(each.times().startUs(), nowUs)))) {
        try {
          store.pilotInstructions().addAmendment(current.versionRef(), planned);
        } catch (IOException e) {
          return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
        }
      }
      return submitter.apply(body);
    };
  }

  /**
   * Refuses to shift the recorded version of a flight that has since been changed in flight,
   * because the result would replace that change.
   */
  Optional<Reply> refusalIfChangeIsUndeclared(Notice current) {
    return store.flightChanges().of(current.entity()).version() > current.version()
        ? Optional.of(
            Reply.refused(RefusalCodes.AMENDMENT_WAITS, Sentence.of("change.declare-first")))
        : Optional.empty();
  }

  static NoticeRef nextVersionRef(Notice current) {
    return new NoticeRef(current.entity(), current.version() + 1);
  }

  public AmendmentTurns turns() {
    return turns;
  }

  private Reply declare(
      @Nullable Notice amended,
      NoticeRequest.Declare request,
      Terms terms,
      Function<NoticeBody, Reply> submitter) {
    try {
      FlightReader.Flight flight = flightReader.read(request, amended, terms);
      NoticeRef ref = refOf(amended);
      Set<EntityId> partners = intendedPartnersOf(request, ref.entity());
      List<String> members = flight.members();
      AircraftIdentifierStore identifiers = store.aircraftIdentifiers();
      store.enteredFlights().saveSource(ref, request);
      store.areaPeriods().save(ref, request, flight.airspace().flown());
      if (members != null && amended == null) {
        identifiers.putMembers(ref.entity(), members);
      }
      Sentence blocks =
          flight.airspace().isBroad()
              ? broadFlights.describe(toDraft(ref, amended, request, flight, terms))
              : Sentence.EMPTY;
      Reply reply =
          declare(
              ref,
              request.category(),
              request.label(),
              // The marks are stored apart, because they can be removed, and their flights can end.
              EnteredFlightStore.toJson(
                  request.toBuilder().meets(null).build(), flight.addedCount()),
              flight.airspace(),
              request.answers(),
              normaliseReleaseRecipients(request.release()),
              terms,
              submitter);
      // An amendment that is refused must not change the members of the flight.
      if (members != null && reply.done()) {
        identifiers.putMembers(ref.entity(), members);
      }
      if (reply.done()) {
        for (EntityId each : partners) {
          store.intendedMeetings().set(ref.entity(), each, true);
        }
      }
      reply = flight.readBack().isEmpty() ? reply : withNoteIfSuccessful(reply, flight.readBack());
      return blocks.isEmpty()
          ? reply
          : reply.withState(reply.state(), reply.sentence().followedBy(blocks));
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    } catch (RefusedException e) {
      return e.reply();
    } catch (BadInput input) {
      return Reply.refused(VolumeParser.refusalCodeFor(input), input.sentence());
    } catch (IllegalArgumentException e) {
      return Reply.refused(RefusalCodes.IMPOSSIBLE_VOLUME, Sentence.from(e));
    }
  }

  /**
   * Returns the flights that a request names as meant to meet its flight.
   *
   * @throws RefusedException if one is not another flight of this party, or would have too many
   */
  public Set<EntityId> intendedPartnersOf(NoticeRequest.Declare request, EntityId flight) {
    Set<EntityId> partners = new HashSet<>();
    for (String each : Objects.requireNonNullElse(request.meets(), List.<String>of())) {
      partners.add(
          findOwn(each)
              .orElseThrow(() -> RuleRefusals.toException(Refusals.NOTICE_UNKNOWN, each))
              .entity());
    }
    if (!store.intendedMeetings().canAdd(flight, partners)) {
      throw new RefusedException(
          RefusalCodes.NOT_UNDERSTOOD,
          Sentence.of("meeting.refused", IntendedMeetingStore.PARTNERS_MAX));
    }
    return partners;
  }

  private NoticeRef refOf(@Nullable Notice amended) {
    return amended == null ? new NoticeRef(newEntityId(), 1) : nextVersionRef(amended);
  }

  /** Previews a flight from what this node already knows. */
  public NoticePreview preview(DraftedFlight flight) {
    return broadFlights.complete(draftService.preview(flight), flight);
  }

  /** Previews a flight whose conflicts are known exactly, from the answers to an enquiry. */
  public NoticePreview preview(DraftedFlight flight, Map<Notice, Conflict> conflicts) {
    return broadFlights.complete(draftService.previewWithConflicts(flight, conflicts), flight);
  }

  /**
   * Parses and validates a flight as a declaration would, without declaring it.
   *
   * @throws RefusedException if the declaration would be refused for its input
   */
  public DraftedFlight parseDraftFlight(NoticeRequest.Declare request) {
    Terms terms = context.terms().orElseThrow(() -> RuleRefusals.toException(Refusals.NO_TERMS));
    String entity = request.entity();
    Notice amended =
        entity == null
            ? null
            : findOwn(entity)
                .orElseThrow(() -> RuleRefusals.toException(Refusals.NOTICE_UNKNOWN, entity));
    try {
      return toDraft(
          refOf(amended), amended, request, flightReader.read(request, amended, terms), terms);
    } catch (BadInput input) {
      throw new RefusedException(VolumeParser.refusalCodeFor(input), input.sentence());
    } catch (IllegalArgumentException e) {
      throw new RefusedException(RefusalCodes.IMPOSSIBLE_VOLUME, Sentence.from(e));
    }
  }

  private Optional<Notice> findOwn(String idOrReference) {
    return noticeService
        .findLiveNotice(idOrReference)
        .filter(each -> each.party().equals(context.party()));
  }

  private DraftedFlight toDraft(
      NoticeRef ref,
      @Nullable Notice amended,
      NoticeRequest.Declare request,
      FlightReader.Flight flight,
      Terms terms) {
    return toDraft(
            ref,
            amended,
            request.category(),
            normaliseReleaseRecipients(request.release()),
            flight.airspace(),
            flight.readBack(),
            terms)
        .withWay(flight.addedCount() > 0);
  }

  private DraftedFlight toDraft(
      NoticeRef ref,
      @Nullable Notice amended,
      String category,
      List<String> releaseRecipients,
      FlightAirspace airspace,
      Sentence readBack,
      Terms terms) {
    NoticeBody.Declare body =
        buildDeclarationBody(ref, category, airspace, Optional.empty(), releaseRecipients, terms);
    Notice notice =
        Notice.fromDeclaration(
            body,
            context.party(),
            context.config().mode(),
            draftService.nowUs(),
            Long.MAX_VALUE,
            amended);
    return new DraftedFlight(notice, airspace, readBack, terms, /* hasWay= */ false);
  }

  /**
   * Returns whether a request without a choice is broad, given the flight that it amends, if any.
   */
  public boolean isBroadUnlessChosen(@Nullable String amended) {
    try {
      return flightReader.isBroadUnlessChosen(
          amended == null ? null : findOwn(amended).orElse(null));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the volumes of a flight", e);
    }
  }

  /** Previews making a flight exact. The result is empty unless it is broad and has its route. */
  public Optional<BroadViews.ExactPreview> previewExact(String idOrReference) {
    return findOwn(idOrReference).flatMap(flight -> broadFlights.previewExact(flight, conflicts));
  }

  /** Previews an amendment that changes only a flight's airspace. */
  public NoticePreview previewAmendment(Notice current, FlightAirspace next, Terms terms) {
    return draftService.preview(
        toDraft(
            nextVersionRef(current),
            current,
            current.category(),
            current.release(),
            next,
            Sentence.EMPTY,
            terms));
  }

  private static List<String> normaliseReleaseRecipients(@Nullable List<String> recipients) {
    return recipients == null
        ? List.of()
        : recipients.stream().map(String::strip).distinct().sorted().toList();
  }

  /**
   * Returns a random ID for a new notice. The ID is in the range reserved for this party, and its
   * short reference differs from those of all notices that have not ended.
   */
  private EntityId newEntityId() {
    while (true) {
      byte[] bytes = new byte[EntityId.LENGTH_BYTES];
      random.nextBytes(bytes);
      EntityId entity = new EntityId(bytes).deriveIdReservedTo(context.party());
      Predicate<EntityId> collides = Reference.sameAs(entity);
      if (context.read(
          state ->
              state.notices().liveNotices().stream().map(Notice::entity).noneMatch(collides))) {
        return entity;
      }
    }
  }

  public Reply declare(
      NoticeRef ref,
      String category,
      @Nullable String label,
      String requestJson,
      FlightAirspace airspace,
      @Nullable String answeredMessageId,
      List<String> releaseRecipients,
      Terms terms,
      Function<NoticeBody, Reply> submitter) {
    Optional<StatementId> answeredStatementId =
        answeredMessageId == null ? Optional.empty() : StatementText.parseId(answeredMessageId);
    if (answeredMessageId != null && answeredStatementId.isEmpty()) {
      return StatementService.refused(Refusals.MESSAGE_UNKNOWN);
    }
    NoticeBody.Declare body =
        buildDeclarationBody(
            ref, category, airspace, answeredStatementId, releaseRecipients, terms);
    try {
      // Committed volumes must be on disk before any party can ask for them.
      store.saveOwnNotice(ref, label, requestJson, airspace);
      store.pilotInstructions().skipVersion(ref);
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    }
    Reply reply = submitter.apply(body);
    for (Crossing each :
        noticeService.agreedLineCrossings(ref, airspace.flown().volumes(), terms)) {
      reply = withNoteIfSuccessful(reply, Sentence.of("notice.crossing", each.words()));
    }
    for (Sentence warning : keepOutWarnings(airspace.flown().volumes(), terms)) {
      reply = withNoteIfSuccessful(reply, warning);
    }
    Sentence levels = LevelWarnings.of(airspace.flown(), context, terms);
    reply = levels.isEmpty() ? reply : withNoteIfSuccessful(reply, levels);
    return reply.done() && answeredMessageId != null
        ? answerWilco(reply, answeredMessageId, ref)
        : reply;
  }

  List<Sentence> keepOutWarnings(List<ExactVolume> volumes, Terms terms) {
    long nowUs = draftService.nowUs();
    return KeepOutCrossing.all(context, terms).stream()
        .filter(each -> each.isCrossedBy(volumes, nowUs))
        .map(each ->
            Sentence.of(
                "obstacle.crosses",
                context.keepOuts().nameOf(each.keepOut().id(), each.keepOut().party())))
        .distinct()
        .toList();
  }

  /**
   * Builds the content of the statement that declares a notice. It contains only a commitment to
   * the exact volumes, and extents that are rounded as the terms require.
   */
  private NoticeBody.Declare buildDeclarationBody(
      NoticeRef ref,
      String category,
      FlightAirspace airspace,
      Optional<StatementId> answeredStatementId,
      List<String> releaseRecipients,
      Terms terms) {
    DeclaredVolumes volumes = airspace.declared();
    Commitment commitment =
        Commitment.of(
            new CommitmentSubject(context.genesis().lineId(), context.party(), ref),
            volumes,
            detailExchange.disclosureSecret());
    return new NoticeBody.Declare(
        ref.entity(),
        ref.version(),
        category,
        DeclaredExtents.of(context, ref.entity(), volumes, terms),
        commitment.root(),
        commitment.leafCount(),
        answeredStatementId,
        releaseRecipients);
  }

  /** Appends a note to the reply if the notice was declared successfully. */
  private static Reply withNoteIfSuccessful(Reply reply, Sentence note) {
    return reply.done() ? reply.withState(reply.state(), reply.sentence().followedBy(note)) : reply;
  }

  /**
   * Answers a message with WILCO, and names the notice that this party has declared in order to
   * comply.
   */
  private Reply answerWilco(Reply declarationReply, String messageId, NoticeRef ref) {
    Reply answer =
        messageService.answerMessage(
            new MessageRequest.Answer(messageId, AnswerWord.WILCO, null), Optional.of(ref));
    return answer.done()
        ? declarationReply
        : withNoteIfSuccessful(
            declarationReply, Sentence.of("notice.wilco-refused", answer.sentence()));
  }

  /**
   * Declares the next version of a notice with moved volumes. This method must be called from
   * within {@link AmendmentTurns#amendNotice}. If the statement is refused as stale, it is not
   * resubmitted, so that the caller can first check the move for conflicts again.
   *
   * @param planned whether the move belongs to a plan
   */
  public Reply declareMovedNotice(
      Notice current,
      NoticeRequest.Shift request,
      FlightAirspace moved,
      Terms terms,
      boolean planned,
      Function<NoticeBody, Reply> submitter) {
    Optional<Reply> refusal = refusalIfChangeIsUndeclared(current);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    FlightReader.requireAllowedCount(moved, terms);
    return declare(
        nextVersionRef(current),
        current.category(),
        null,
        JSON_MAPPER.writeValueAsString(request),
        moved,
        request.answers(),
        current.release(),
        terms,
        remindingOfPilot(current, planned, submitter));
  }
}
