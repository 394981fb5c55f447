package hotline.node.service.incident;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.AlertApi;
import hotline.api.query.CaseworkApi;
import hotline.api.query.TrafficApi;
import hotline.api.request.IncidentRequest;
import hotline.api.view.MessagingViews;
import hotline.api.view.casefile.EvidenceViews.EvidenceTransfer;
import hotline.api.view.casefile.EvidenceViews.RecordedTraffic;
import hotline.api.view.casefile.EvidenceViews.TrackReading;
import hotline.api.view.casefile.EvidenceViews.WithheldFile;
import hotline.api.view.casefile.EvidenceViews.WithheldFiles;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.line.Outcome;
import hotline.line.base.Reference;
import hotline.line.body.Body;
import hotline.line.body.IncidentBody;
import hotline.line.body.Kind;
import hotline.line.casefile.incident.IncidentFile;
import hotline.line.notice.Notice;
import hotline.line.rule.Refusals;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Micros;
import hotline.node.message.MessageStatus;
import hotline.node.message.StatementText;
import hotline.node.service.common.FlightHistory;
import hotline.node.service.common.InputParser;
import hotline.node.service.common.SigningContext;
import hotline.node.service.common.StatementService;
import hotline.node.service.message.MessageViews;
import hotline.node.service.traffic.TrafficRecorder;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.flight.MatchedFlights;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens an incident from a traffic alert or an urgent message, attaches and hands over this party's
 * evidence, and lists what waits for this party.
 *
 * <p>Opening is idempotent. The earlier incident is found in the outbox or the record, so a
 * repeated request opens no second incident, even after a restart or while the host is unreachable.
 *
 * <p>This class is thread-safe.
 */
public final class CaseworkService implements CaseworkApi {
  private final SigningContext context;
  private final MessageViews messages;
  private final AlertApi alerts;
  private final SealedFiles sealedFiles;
  private final IncidentDrafts drafts;
  private final WaitingItems waitingItems;
  private final FlightHistory flightHistory;
  private final SafetyNet net;
  private final ReferenceResolver references;
  private final RecordedTracks recordedTracks;
  private final EvidenceTransfers transfers;

  public CaseworkService(
      SigningContext context,
      FlightHistory flightHistory,
      SafetyNet net,
      ChangeCounter changeCounter,
      MessageViews messages,
      AlertApi alerts,
      TrafficApi traffic,
      TrafficRecorder recorder,
      ReferenceResolver references,
      EvidenceTransfers transfers) {
    this.references = references;
    this.transfers = transfers;
    this.context = context;
    this.messages = messages;
    this.alerts = alerts;
    sealedFiles = transfers.sealedFiles();
    drafts = new IncidentDrafts(context, messages, traffic, recorder);
    recordedTracks = new RecordedTracks(context, recorder, sealedFiles);
    waitingItems = new WaitingItems(context, changeCounter);
    this.flightHistory = flightHistory;
    this.net = net;
  }

  @Override
  public List<WaitingItem> waitingItems() {
    return waitingItems.list();
  }

  public EventIncidents eventIncidents() {
    return new EventIncidents(context, net, this, drafts);
  }

  public Reply markSeen(String id) {
    return waitingItems.markSeen(id.strip().toLowerCase(Locale.ROOT));
  }

  @Override
  public Optional<String> incidentForAlert(long number) {
    // Listing the alerts costs more than this test, which nearly always fails.
    String prefix = IncidentDrafts.titlePrefixForAlert(number);
    return findOwnIncident(opening -> opening.title().startsWith(prefix))
        .flatMap(_ ->
            findAlert(number).or(() -> alerts.loggedAlert(number).map(AlertViews.Detail::alert)))
        .flatMap(this::findOwnIncidentFor)
        .map(Reference::ofIncident);
  }

  @Override
  public Optional<String> incidentForMessage(String message) {
    return findOwnIncidentReferringTo(message).map(Reference::ofIncident);
  }

  @Override
  public List<Acknowledgement> acknowledgements(String message) {
    List<Acknowledgement> all = new ArrayList<>();
    for (MessageStatus.PartyProgress step :
        StatementText.parseId(message)
            .flatMap(messages::find)
            .map(MessageStatus::steps)
            .orElse(List.of())) {
      Long acknowledgedUs = step.acceptedUs();
      if (acknowledgedUs != null) {
        String officer = Objects.toString(step.acceptedBy(), "");
        all.add(new Acknowledgement(step.party(), officer, Micros.toInstant(acknowledgedUs)));
      }
    }
    return all;
  }

  @Override
  public Optional<StoredFile> storedFile(String sha256) {
    return sha256.matches("\\p{XDigit}{64}")
        ? sealedFiles.storedLength(InputParser.parseHash(sha256)).map(StoredFile::new)
        : Optional.empty();
  }

  @Override
  public List<FlightEvent> flightEvents(Set<String> entities, Instant from, Instant to) {
    try {
      return flightHistory.find(entities, from, to);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the record", e);
    }
  }

  @Override
  public Optional<RecordedTraffic> recordedTraffic(
      String id, @Nullable String from, @Nullable String position) {
    return findFile(id)
        .map(file -> {
          try {
            return recordedTracks.list(file.incident().content(), from, position);
          } catch (IOException e) {
            throw new UncheckedIOException("cannot read the recorded tracks", e);
          }
        });
  }

  @Override
  public List<EvidenceTransfer> evidenceTransfers(String id) {
    return findFile(id).map(transfers::listFor).orElse(List.of());
  }

  @Override
  public Optional<WithheldFiles> withheldFiles(String id) {
    return findFile(id)
        .map(file -> {
          try {
            return new WithheldFiles(
                WithheldEvidence.listFor(context, file, sealedFiles).stream()
                    .map(each ->
                        new WithheldFile(
                            each.id().toString(), Seals.sealOf(each).orElseThrow().title()))
                    .toList());
          } catch (IOException e) {
            throw new UncheckedIOException("cannot read the transfers", e);
          }
        });
  }

  @Override
  public Optional<TrackReading> readTrack(byte[] file, boolean isTrack) {
    return TrackReadings.of(file, isTrack);
  }

  @Override
  public Optional<TrackReading> sealedTrack(String item) {
    Optional<IncidentBody.Evidence> seal = Seals.find(context, item).flatMap(Seals::sealOf);
    try {
      return seal.isEmpty() ? Optional.empty() : TrackReadings.of(seal.get(), sealedFiles);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read a sealed file", e);
    }
  }

  public Reply attachTracks(IncidentRequest.AttachTracks request) {
    try {
      Optional<IncidentFile> file = findFile(request.incident());
      return file.isEmpty()
          ? unknownIncidentReply()
          : recordedTracks.attach(file.get().incident(), request);
    } catch (BadInput e) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, e.sentence());
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("own-tracks.disk"));
    }
  }

  public Reply handOver(IncidentRequest.HandOver request) {
    return findFile(request.incident())
        .map(file -> transfers.handOver(file, request))
        .orElseGet(CaseworkService::unknownIncidentReply);
  }

  public Reply cancelTransfer(IncidentRequest.CancelTransfer request) {
    return findFile(request.incident())
        .map(file -> transfers.cancel(file, request))
        .orElseGet(CaseworkService::unknownIncidentReply);
  }

  public Reply deleteReceived(IncidentRequest.DeleteReceived request) {
    return findFile(request.incident())
        .map(file -> transfers.deleteReceived(file, request))
        .orElseGet(CaseworkService::unknownIncidentReply);
  }

  private Optional<IncidentFile> findFile(String idOrReference) {
    return references
        .resolveIncident(idOrReference)
        .flatMap(id -> context.read(state -> state.incidents().incidentFile(id)));
  }

  private static Reply unknownIncidentReply() {
    return Reply.refused(RefusalCodes.INCIDENT_UNKNOWN, Sentence.of("reply.incident-unknown"));
  }

  /** Opens an incident, or replies with the one that this party has already opened. */
  public synchronized Reply openFrom(IncidentRequest.OpenFrom request) {
    Long alert = request.alert();
    Optional<String> message = InputParser.nonBlankText(request.message());
    if ((alert != null) == message.isPresent()) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("incident.from.one-source"));
    }
    if (context.terms().isEmpty()) {
      return StatementService.refused(Refusals.NO_TERMS);
    }
    try {
      return alert != null
          ? openFromAlert(alert)
          : openFromMessage(message.orElseThrow().toLowerCase(Locale.ROOT));
    } catch (IOException | UncheckedIOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("incident.from.disk", e.getMessage()));
    }
  }

  private Reply openFromAlert(long number) throws IOException {
    TrafficViews.Alert alert = findAlert(number).orElse(null);
    if (alert == null) {
      return openFromLoggedAlert(number);
    }
    Optional<StatementId> earlier = findOwnIncidentFor(alert);
    return earlier.isPresent()
        ? alreadyOpenReply(earlier.get())
        : open(drafts.fromAlert(alert, ownFlightsIn(alert)));
  }

  /** The incident names no flight, because the present matches say nothing about that time. */
  private Reply openFromLoggedAlert(long number) throws IOException {
    AlertViews.Detail logged = alerts.loggedAlert(number).orElse(null);
    if (logged == null) {
      return Reply.refused(RefusalCodes.ALERT_UNKNOWN, Sentence.of("alert.reply.unknown"));
    }
    Optional<StatementId> earlier = findOwnIncidentFor(logged.alert());
    return earlier.isPresent()
        ? alreadyOpenReply(earlier.get())
        : open(drafts.fromAlert(logged.alert(), List.of(), logged.at()));
  }

  private List<Notice> ownFlightsIn(TrafficViews.Alert alert) {
    MatchedFlights flights = net.picture().flights();
    return flights.statuses().stream()
        .filter(each ->
            Stream.of(alert.first().id(), alert.second().id())
                .anyMatch(flights.tracksOf(each)::containsKey))
        .flatMap(each ->
            context.read(state -> state.notices().findLive(each.notice().entity())).stream())
        .toList();
  }

  private Reply openFromMessage(String id) throws IOException {
    MessagingViews.Message message = messages.message(id).orElse(null);
    if (message == null || !message.kind().raisesAlarm()) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("incident.from.not-urgent"));
    }
    Optional<StatementId> earlier = findOwnIncidentReferringTo(id);
    return earlier.isPresent()
        ? alreadyOpenReply(earlier.get())
        : open(drafts.fromMessage(message));
  }

  /** Stores the files before signing anything, so that no seal refers to a file that is lost. */
  Reply open(IncidentDrafts.Draft draft) throws IOException {
    record StoredAttachment(IncidentDrafts.Attachment attachment, Hash digest, int bytes) {}
    List<StoredAttachment> files = new ArrayList<>();
    for (IncidentDrafts.Attachment attachment : draft.attachments()) {
      byte[] content = attachment.file().toCsv();
      Hash digest = Merkle.plain(content);
      sealedFiles.store(digest, content);
      files.add(new StoredAttachment(attachment, digest, content.length));
    }
    Reply opened = context.statements().submit(draft.opening());
    Optional<StatementId> incident =
        Optional.ofNullable(opened.id()).flatMap(StatementText::parseId);
    if (!opened.done() || incident.isEmpty()) {
      return opened;
    }
    Sentence result = Sentence.of("incident.from.opened", Reference.ofIncident(incident.get()));
    for (StoredAttachment file : files) {
      Body seal =
          new IncidentBody.Evidence(
              file.attachment().sort(),
              file.attachment().title(),
              file.digest(),
              file.bytes(),
              Optional.of(draft.opening().time()),
              incident);
      Reply sealed =
          opened.state() == Reply.State.QUEUED
              ? context.statements().enqueue(seal)
              : context.statements().submit(seal);
      if (!sealed.done()) {
        result = result.followedBy(Sentence.of("incident.from.seal-failed", sealed.sentence()));
      }
    }
    if (files.isEmpty()) {
      result = result.followedBy(Sentence.of("incident.from.no-tracks"));
    }
    return opened.withState(opened.state(), result.followedBy(opened.sentence()));
  }

  Reply alreadyOpenReply(StatementId incident) {
    Optional<Reply> recorded = context.statements().findResult(incident);
    return new Reply(
        true,
        recorded.map(Reply::state).orElse(Reply.State.QUEUED),
        Outcome.OK,
        Sentence.of("incident.from.already", Reference.ofIncident(incident)),
        incident.toString(),
        recorded.map(Reply::index).orElse(null));
  }

  private Optional<TrafficViews.Alert> findAlert(long number) {
    return alerts.alerts(true).stream().filter(each -> each.number() == number).findFirst();
  }

  private Optional<StatementId> findOwnIncidentFor(TrafficViews.Alert alert) {
    String title = IncidentDrafts.titleFor(alert);
    return findOwnIncident(opening -> opening.title().equals(title));
  }

  private Optional<StatementId> findOwnIncidentReferringTo(String message) {
    return StatementText.parseId(message)
        .flatMap(id -> findOwnIncident(opening -> opening.refers().contains(id)));
  }

  /**
   * Finds an incident that this party has opened. The outbox is searched first, because a statement
   * leaves it only after it has been recorded.
   */
  Optional<StatementId> findOwnIncident(Predicate<IncidentBody.Open> filter) {
    return context.outbox().waitingStatements().stream()
        .filter(each -> each.header().kind() == Kind.INCIDENT.code())
        .filter(each -> Body.of(each, IncidentBody.Open.class).filter(filter).isPresent())
        .map(Statement::id)
        .findFirst()
        .or(() ->
            context.read(state -> state.incidents().allIncidents()).stream()
                .filter(each ->
                    each.said().party().equals(context.party())
                        && each.said().mode() == context.config().mode()
                        && filter.test(each.content()))
                .map(each -> each.id())
                .findFirst());
  }
}
