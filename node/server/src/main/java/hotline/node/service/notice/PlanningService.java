package hotline.node.service.notice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.Crossing;
import hotline.api.view.NoticePreview;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.base.Reference;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.planning.Conflict;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.base.RuleRefusals;
import hotline.node.base.RunningTasks;
import hotline.node.details.AircraftIdentifierStore;
import hotline.node.details.DetailExchange;
import hotline.node.message.StatementText;
import hotline.node.service.common.FlightTimes;
import hotline.node.service.common.KeepOutCrossing;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.common.StatementService;
import hotline.node.service.message.MessageService;
import hotline.record.cbor.Decoded;
import hotline.record.statement.StatementId;
import hotline.safetynet.flight.MemberNames;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Previews, declares and amends this party's notices. */
public final class PlanningService {
  private static final JsonMapper JSON_MAPPER = JsonMapper.shared();

  private final ServiceContext context;
  private final DetailExchange detailExchange;
  private final NoticeService noticeService;
  private final MessageService messageService;
  private final RunningTasks runningTasks;
  private final SecureRandom random;
  private final DraftService draftService;

  /** The notices for which an amendment is in progress. */
  private final Set<EntityId> noticesBeingAmended = ConcurrentHashMap.newKeySet();

  public PlanningService(
      ServiceContext context,
      DetailExchange detailExchange,
      NoticeService noticeService,
      ConflictViews conflicts,
      MessageService messageService,
      RunningTasks runningTasks,
      SecureRandom random) {
    this.context = context;
    this.detailExchange = detailExchange;
    this.noticeService = noticeService;
    this.messageService = messageService;
    this.runningTasks = runningTasks;
    this.random = random;
    draftService = new DraftService(context, detailExchange, noticeService, conflicts);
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
        : amendNotice(
            entity,
            request.version(),
            current -> replaceNotice(current, request, terms.get(), submitter));
  }

  /** Validates a new notice, stores its volumes, and passes its body to {@code submitter}. */
  Reply declareNewNotice(NoticeRequest.Declare request, Function<NoticeBody, Reply> submitter) {
    return context
        .terms()
        .map(terms -> declare(new NoticeRef(newEntityId(), 1), request, terms, submitter))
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
    Reply reply =
        declare(
            nextVersionRef(current), request, terms, remindingOfPilot(current, false, submitter));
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
          detailExchange.store().pilotInstructions().addAmendment(current.versionRef(), planned);
        } catch (IOException e) {
          return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
        }
      }
      return submitter.apply(body);
    };
  }

  private static NoticeRef nextVersionRef(Notice current) {
    return new NoticeRef(current.entity(), current.version() + 1);
  }

  /**
   * Amends one of this party's notices. Only one amendment may be in progress at a time, so that
   * the volumes of a signed version are not overwritten by another attempt at the same version.
   */
  public Reply amendNotice(
      String idOrReference, @Nullable Integer expectedVersion, Function<Notice, Reply> amendment) {
    Optional<EntityId> found = noticeService.findLiveNotice(idOrReference).map(Notice::entity);
    if (found.isEmpty()) {
      return StatementService.refused(Refusals.NOTICE_UNKNOWN, idOrReference);
    }
    if (!noticesBeingAmended.add(found.get())) {
      return amendmentPendingRefusal();
    }
    try {
      // Check the outbox before the state of the line, so that a declaration that is recorded
      // between the two checks is not missed.
      if (hasDeclarationInOutbox(found.get())) {
        return amendmentPendingRefusal();
      }
      Optional<Notice> current = context.read(state -> state.notices().findLive(found.get()));
      if (current.isEmpty()) {
        return StatementService.refused(Refusals.NOTICE_UNKNOWN, idOrReference);
      }
      return current.get().party().equals(context.party())
          ? NoticeText.refusalIfOutdated(current.get(), expectedVersion)
              .orElseGet(() -> amendment.apply(current.get()))
          : StatementService.refused(Refusals.NOT_OWNER, current.get().party());
    } finally {
      noticesBeingAmended.remove(found.get());
    }
  }

  private static Reply amendmentPendingRefusal() {
    return Reply.refused(RefusalCodes.AMENDMENT_WAITS, Sentence.of("notice.amendment-waits"));
  }

  boolean hasDeclarationInOutbox(EntityId entity) {
    return context.outbox().waitingStatements().stream()
        .filter(each -> each.header().kind() == Kind.NOTICE.code())
        .anyMatch(each ->
            Body.decode(Kind.NOTICE, each.content())
                    instanceof Decoded.Value<Body>(NoticeBody.Declare declared)
                && declared.entity().equals(entity));
  }

  private Reply declare(
      NoticeRef ref,
      NoticeRequest.Declare request,
      Terms terms,
      Function<NoticeBody, Reply> submitter) {
    try {
      VolumeParser.ParsedFlight flight =
          VolumeParser.parseFlight(request, context.bandReader(), terms);
      Optional<Reply> pastFlightRefusal = pastFlightRefusal(flight.volumes(), request);
      if (pastFlightRefusal.isPresent()) {
        return pastFlightRefusal.get();
      }
      List<String> members = parseMembers(request);
      AircraftIdentifierStore identifiers = detailExchange.store().aircraftIdentifiers();
      detailExchange.store().enteredFlights().saveSource(ref, request);
      if (members != null && ref.version() == 1) {
        identifiers.putMembers(ref.entity(), members);
      }
      Reply reply =
          declare(
              ref,
              request.category(),
              request.label(),
              JSON_MAPPER.writeValueAsString(request),
              flight.volumes(),
              request.answers(),
              normaliseReleaseRecipients(request.release()),
              terms,
              submitter);
      // An amendment that is refused must not change the members of the flight.
      if (members != null && reply.done()) {
        identifiers.putMembers(ref.entity(), members);
      }
      return flight.readBack().isEmpty() ? reply : withNoteIfSuccessful(reply, flight.readBack());
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    } catch (BadInput input) {
      return Reply.refused(VolumeParser.refusalCodeFor(input), input.sentence());
    } catch (IllegalArgumentException e) {
      return Reply.refused(RefusalCodes.IMPOSSIBLE_VOLUME, Sentence.from(e));
    }
  }

  private static @Nullable List<String> parseMembers(NoticeRequest.Declare request) {
    List<String> typed = request.members();
    return typed == null ? null : MemberNames.parse(typed);
  }

  /** Previews a flight from what this node already knows. */
  public NoticePreview preview(DraftedFlight flight) {
    return draftService
        .preview(flight.notice(), flight.volumes(), flight.terms())
        .withRoute(flight.readBack());
  }

  /** Previews a flight whose conflicts are known exactly, from the answers to an enquiry. */
  public NoticePreview preview(DraftedFlight flight, Map<Notice, Conflict> conflicts) {
    return draftService.previewWithConflicts(flight, conflicts);
  }

  /**
   * Parses and validates a flight as a declaration would, without declaring it.
   *
   * @throws RefusedException if the declaration would be refused for its input
   */
  public DraftedFlight parseDraftFlight(NoticeRequest.Declare request) {
    Optional<Terms> terms = context.terms();
    String entity = request.entity();
    Optional<Notice> amended =
        entity == null ? Optional.empty() : noticeService.findLiveNotice(entity);
    if (terms.isEmpty()) {
      throw RuleRefusals.toException(Refusals.NO_TERMS);
    }
    if (entity != null
        && amended.filter(current -> current.party().equals(context.party())).isEmpty()) {
      throw RuleRefusals.toException(Refusals.NOTICE_UNKNOWN, entity);
    }
    NoticeRef ref =
        amended
            .map(PlanningService::nextVersionRef)
            .orElseGet(() -> new NoticeRef(newEntityId(), 1));
    try {
      VolumeParser.ParsedFlight flight =
          VolumeParser.parseFlight(request, context.bandReader(), terms.get());
      List<ExactVolume> volumes = flight.volumes();
      var _ = parseMembers(request);
      Optional<Reply> volumeCountRefusal =
          volumeCountRefusal(volumes, terms.get()).or(() -> pastFlightRefusal(volumes, request));
      if (volumeCountRefusal.isPresent()) {
        throw new RefusedException(volumeCountRefusal.get());
      }
      NoticeBody.Declare body =
          buildDeclarationBody(
              ref,
              request.category(),
              volumes,
              Optional.empty(),
              normaliseReleaseRecipients(request.release()),
              terms.get());
      Notice notice =
          Notice.fromDeclaration(
              body,
              context.party(),
              context.config().mode(),
              draftService.nowUs(),
              Long.MAX_VALUE,
              amended.orElse(null));
      return new DraftedFlight(notice, volumes, flight.readBack(), terms.get());
    } catch (BadInput input) {
      throw new RefusedException(VolumeParser.refusalCodeFor(input), input.sentence());
    } catch (IllegalArgumentException e) {
      throw new RefusedException(RefusalCodes.IMPOSSIBLE_VOLUME, Sentence.from(e));
    }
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

  private Reply declare(
      NoticeRef ref,
      String category,
      @Nullable String label,
      String requestJson,
      List<ExactVolume> volumes,
      @Nullable String answeredMessageId,
      List<String> releaseRecipients,
      Terms terms,
      Function<NoticeBody, Reply> submitter) {
    Optional<Reply> volumeCountRefusal = volumeCountRefusal(volumes, terms);
    if (volumeCountRefusal.isPresent()) {
      return volumeCountRefusal.get();
    }
    Optional<StatementId> answeredStatementId =
        answeredMessageId == null ? Optional.empty() : StatementText.parseId(answeredMessageId);
    if (answeredMessageId != null && answeredStatementId.isEmpty()) {
      return StatementService.refused(Refusals.MESSAGE_UNKNOWN);
    }
    NoticeBody.Declare body =
        buildDeclarationBody(ref, category, volumes, answeredStatementId, releaseRecipients, terms);
    try {
      // Committed volumes must be on disk before any party can ask for them.
      detailExchange.store().saveOwnNotice(ref, label, requestJson, volumes);
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    }
    Reply reply = submitter.apply(body);
    for (Crossing each : noticeService.agreedLineCrossings(ref, volumes, terms)) {
      reply = withNoteIfSuccessful(reply, Sentence.of("notice.crossing", each.words()));
    }
    for (Sentence warning : keepOutWarnings(volumes, terms)) {
      reply = withNoteIfSuccessful(reply, warning);
    }
    return reply.done() && answeredMessageId != null
        ? answerWilco(reply, answeredMessageId, ref)
        : reply;
  }

  /**
   * Returns a refusal if the flight has already ended, unless the officer has marked it as entered
   * after the event. A flight in the past usually results from a wrong date, and declaring it
   * protects nobody.
   */
  private Optional<Reply> pastFlightRefusal(
      List<ExactVolume> volumes, NoticeRequest.Declare request) {
    return volumes.stream()
        .map(each -> each.volume().times().endUs())
        .max(Long::compare)
        .filter(
            endUs -> endUs <= draftService.nowUs() && !Boolean.TRUE.equals(request.enteredLater()))
        .map(endUs ->
            Reply.refused(
                RefusalCodes.FLIGHT_OVER, Sentence.of("notice.over", Micros.toInstant(endUs))));
  }

  private List<Sentence> keepOutWarnings(List<ExactVolume> volumes, Terms terms) {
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

  private static Optional<Reply> volumeCountRefusal(List<ExactVolume> volumes, Terms terms) {
    int maxVolumes = terms.limits().volumesPerNotice();
    return volumes.isEmpty() || volumes.size() > maxVolumes
        ? Optional.of(
            Reply.refused(
                Refusals.TOO_MANY_VOLUMES.code(), Sentence.of("notice.volume-count", maxVolumes)))
        : Optional.empty();
  }

  /**
   * Builds the content of the statement that declares a notice. It contains only a commitment to
   * the exact volumes, and extents that are rounded as the terms require.
   */
  private NoticeBody.Declare buildDeclarationBody(
      NoticeRef ref,
      String category,
      List<ExactVolume> volumes,
      Optional<StatementId> answeredStatementId,
      List<String> releaseRecipients,
      Terms terms) {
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
   * within {@link #amendNotice}. If the statement is refused as stale, it is not resubmitted, so
   * that the caller can first check the move for conflicts again.
   *
   * @param planned whether the move belongs to a plan
   */
  public Reply declareMovedNotice(
      Notice current,
      NoticeRequest.Shift request,
      List<ExactVolume> movedVolumes,
      Terms terms,
      boolean planned,
      Function<NoticeBody, Reply> submitter) {
    return declare(
        nextVersionRef(current),
        current.category(),
        null,
        JSON_MAPPER.writeValueAsString(request),
        movedVolumes,
        request.answers(),
        current.release(),
        terms,
        remindingOfPilot(current, planned, submitter));
  }
}
