package hotline.node.service.incident;

import hotline.airspace.typed.InputReader;
import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.NodeQueries;
import hotline.api.request.IncidentRequest;
import hotline.api.view.Content;
import hotline.line.Outcome;
import hotline.line.body.Body;
import hotline.line.body.EventTime;
import hotline.line.body.IncidentBody;
import hotline.line.casefile.Motion;
import hotline.line.casefile.incident.Exhibit;
import hotline.line.casefile.incident.FindingDecline;
import hotline.line.casefile.incident.Incident;
import hotline.node.base.ChangeCounter;
import hotline.node.service.common.InputParser;
import hotline.node.service.common.SigningContext;
import hotline.node.service.disclosure.VolumeDisclosure;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Executes the requests that open an incident or add exhibits and findings to it, and stores sealed
 * evidence files.
 */
public final class IncidentService implements NodeQueries.SealedFileQueries {
  private final SigningContext context;
  private final ChangeCounter changeCounter;
  private final ReferenceResolver referenceResolver;
  private final SealedFiles sealedFiles;
  private final VolumeDisclosure volumeDisclosure;
  private final ExchangeEvidence exchangeEvidence;

  public IncidentService(
      SigningContext context,
      ChangeCounter changeCounter,
      ReferenceResolver referenceResolver,
      SealedFiles sealedFiles,
      VolumeDisclosure volumeDisclosure,
      ExchangeEvidence exchangeEvidence) {
    this.context = context;
    this.changeCounter = changeCounter;
    this.referenceResolver = referenceResolver;
    this.sealedFiles = sealedFiles;
    this.volumeDisclosure = volumeDisclosure;
    this.exchangeEvidence = exchangeEvidence;
  }

  public Reply submit(IncidentRequest request) {
    return request instanceof IncidentRequest.KeepSealed(byte[] bytes)
        ? storeSealedFile(bytes)
        : InputParser.parseAndSubmit(context, input -> buildStatementBody(request, input));
  }

  private IncidentBody buildStatementBody(IncidentRequest request, InputReader input) {
    return switch (request) {
      case IncidentRequest.Open open ->
          new IncidentBody.Open(
              open.title().strip(),
              InputParser.parseEventTime(input.eventUs(open.from()), open.to(), input),
              InputParser.nonBlankText(open.position()).map(input::position),
              InputParser.parseHeightBandNear(
                  open.floor(), open.ceiling(), open.position(), context.bandReader()),
              open.words().strip(),
              referenceResolver.resolveStatementIds(open.refers()));
      case IncidentRequest.Account(String incident, String words) ->
          new IncidentBody.Account(referenceResolver.requireIncident(incident), words.strip());
      case IncidentRequest.Seal seal ->
          new IncidentBody.Evidence(
              IncidentBody.Sort.valueOf(seal.sort().name()),
              seal.title().strip(),
              InputParser.parseHash(seal.sha256()),
              seal.bytes(),
              parseEvidenceTimeRange(seal, input),
              InputParser.nonBlankText(seal.incident()).map(referenceResolver::requireIncident));
      case IncidentRequest.Disclose disclose -> buildDisclosureBody(disclose);
      case IncidentRequest.AttachExchanges attach ->
          exchangeEvidence.storeAndBuildSeal(
              attach, referenceResolver.requireIncident(attach.incident()));
      case IncidentRequest.Claim claim ->
          new IncidentBody.Claim(
              InputParser.nonBlankText(claim.incident()).map(referenceResolver::requireIncident),
              claim.words().strip(),
              InputParser.parseEventTime(input.eventUs(claim.from()), claim.to(), input),
              InputParser.nonBlankText(claim.position()).map(input::position),
              InputParser.nonBlankText(claim.narrows()).map(InputParser::parseItemId));
      case IncidentRequest.Attach(String incident, String item) ->
          new IncidentBody.Attach(
              referenceResolver.requireIncident(incident), InputParser.parseItemId(item));
      case IncidentRequest.Finding(String incident, String words, List<String> refers) ->
          new IncidentBody.Finding(
              referenceResolver.requireIncident(incident),
              words.strip(),
              referenceResolver.resolveStatementIds(refers));
      case IncidentRequest.Decline decline -> buildDecline(decline);
      case IncidentRequest.OpenFrom _,
          IncidentRequest.AttachTracks _,
          IncidentRequest.HandOver _,
          IncidentRequest.CancelTransfer _,
          IncidentRequest.DeleteReceived _ ->
          throw new IllegalArgumentException("CaseworkService executes this request.");
      case IncidentRequest.KeepSealed _ ->
          throw new IllegalArgumentException(
              "A sealed file is stored locally and cannot be submitted as a statement.");
    };
  }

  private static Optional<EventTime> parseEvidenceTimeRange(
      IncidentRequest.Seal request, InputReader input) {
    Optional<String> from = InputParser.nonBlankText(request.from());
    Optional<String> to = InputParser.nonBlankText(request.to());
    if (from.isPresent() != to.isPresent()) {
      throw new BadInput("reply.both-times");
    }
    return from.isEmpty()
        ? Optional.empty()
        : Optional.of(
            InputParser.parseEventTime(input.eventUs(from.get()), to.orElseThrow(), input));
  }

  /**
   * Stores an evidence file on this node, provided that an EVIDENCE statement in the record or in
   * this node's outbox contains its digest and length.
   */
  private Reply storeSealedFile(byte[] bytes) {
    Hash digest = Merkle.plain(bytes);
    // The outbox is searched first, because a statement leaves it only after it has been recorded.
    Optional<Statement> queued = findQueuedSeal(digest, bytes.length);
    Optional<Exhibit> evidence = findEvidenceByDigest(digest, bytes.length);
    if (evidence.isEmpty() && queued.isEmpty()) {
      return Reply.refused(
          RefusalCodes.NOT_SEALED, Sentence.of("reply.not-sealed", bytes.length, digest.hex()));
    }
    try {
      sealedFiles.store(digest, bytes);
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("reply.disk-unwritable", e.getMessage()));
    }
    changeCounter.increment();
    if (evidence.isEmpty()) {
      return Reply.queued(
          queued.orElseThrow().id().toString(), true, Sentence.of("reply.file-kept"));
    }
    return new Reply(
        true,
        Reply.State.RECORDED,
        Outcome.OK,
        Sentence.of("reply.file-kept"),
        evidence.get().id().toString(),
        evidence.get().said().index());
  }

  @Override
  public Optional<Content> sealedContent(String exhibitId) throws IOException {
    Optional<IncidentBody.Evidence> seal = Seals.find(context, exhibitId).flatMap(Seals::sealOf);
    return seal.isPresent()
        ? sealedFiles.readContent(seal.get().digest(), seal.get().bytes())
        : Optional.empty();
  }

  private Optional<Statement> findQueuedSeal(Hash digest, long lengthBytes) {
    return context.outbox().waitingStatements().stream()
        .filter(each ->
            Body.of(each, IncidentBody.Evidence.class)
                .filter(seal -> seal.digest().equals(digest) && seal.bytes() == lengthBytes)
                .isPresent())
        .findFirst();
  }

  private Optional<Exhibit> findEvidenceByDigest(Hash digest, long lengthBytes) {
    return Seals.listAll(context).stream()
        .filter(each ->
            Seals.sealOf(each)
                .filter(seal -> seal.digest().equals(digest) && seal.bytes() == lengthBytes)
                .isPresent())
        .findFirst();
  }

  /** Builds the claim that declines a finding. It concerns the period of the finding's incident. */
  private IncidentBody.Claim buildDecline(IncidentRequest.Decline request) {
    StatementId id = InputParser.parseItemId(request.item());
    String reason = request.reason().strip();
    if (reason.isEmpty() || reason.length() > FindingDecline.REASON_LENGTH_MAX) {
      throw new BadInput("reply.decline-reason", FindingDecline.REASON_LENGTH_MAX);
    }
    Incident incident =
        context
            .read(state ->
                state
                    .motionsAndTasks()
                    .motion(id)
                    .filter(each ->
                        each.content() instanceof IncidentBody.Finding
                            && each.state() == Motion.State.OPEN
                            && each.missingSigners().contains(context.party()))
                    .flatMap(each -> state.incidents().incidentFile(each.content().file())))
            .orElseThrow(() -> new BadInput("reply.decline-what"))
            .incident();
    return new IncidentBody.Claim(
        Optional.of(incident.id()),
        FindingDecline.wording(id, reason),
        incident.content().time(),
        Optional.empty(),
        Optional.empty());
  }

  private IncidentBody.Disclosure buildDisclosureBody(IncidentRequest.Disclose request) {
    StatementId incident = referenceResolver.requireIncident(request.incident());
    Optional<String> evidence = InputParser.nonBlankText(request.evidence());
    Optional<String> notice = InputParser.nonBlankText(request.notice());
    InputParser.requireExactlyOne(
        Sentence.of("reply.disclose-subject"), List.of(evidence.isPresent(), notice.isPresent()));
    return new IncidentBody.Disclosure(
        incident,
        evidence.isPresent()
            ? new IncidentBody.What.Sealed(InputParser.parseItemId(evidence.get()))
            : volumeDisclosure.buildDisclosure(
                notice.orElseThrow(), request.version(), request.item()));
  }
}
