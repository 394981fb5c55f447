package hotline.node.service.incident;

import hotline.alarms.TitleNames;
import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.IncidentRequest;
import hotline.api.view.casefile.EvidenceViews.EvidenceTransfer;
import hotline.api.view.casefile.EvidenceViews.TransferState;
import hotline.line.body.IncidentBody;
import hotline.line.casefile.incident.Exhibit;
import hotline.line.casefile.incident.IncidentFile;
import hotline.line.disclosure.EvidencePart;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.details.DetailExchange;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerTransport;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.incident.TransferFolder.Outgoing;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands sealed files over to other parties, and receives theirs. A hand-over is recorded as a
 * DISCLOSURE, and the file then travels directly between the two nodes, whatever the status of the
 * line. A transfer that an officer has begun survives a restart.
 *
 * <p>This class is thread-safe.
 */
public final class EvidenceTransfers implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(EvidenceTransfers.class);
  private static final int FILES_PER_REQUEST_MAX = 32;

  private final ServiceContext line;
  private final TransferContext context;
  private final PeerTransport transport;
  private final SealedFiles sealedFiles;
  private final EvidenceReceiver receiver;

  /** The senders, each of which is created when its party is first handed a file. */
  private final Map<String, EvidenceSender> sendersByParty = new ConcurrentSkipListMap<>();

  /** Loads the transfers without starting them. Those that cannot be read are left out. */
  public EvidenceTransfers(ServiceContext line, DetailExchange documents, PeerTransport transport) {
    this.line = line;
    this.transport = transport;
    Path data = line.config().data();
    context =
        new TransferContext(
            line,
            documents,
            line.changes(),
            new TransferFolder(data),
            AuditLog.of(Accounts.inDataFolder(data)));
    sealedFiles = new SealedFiles(data);
    receiver = new EvidenceReceiver(context, sealedFiles);
    try {
      context.folder().migrate();
      context.folder().readOutgoing(EvidenceTransfers::logDamage).stream()
          .collect(Collectors.groupingBy(Outgoing::party))
          .forEach((party, stored) -> sendersByParty.put(party, newSender(party, stored)));
    } catch (IOException e) {
      logDamage(e);
    }
  }

  private static void logDamage(IOException e) {
    LOG.atWarn().setCause(e).log("cannot read a transfer of evidence");
  }

  private EvidenceSender newSender(String party, List<Outgoing> stored) {
    return new EvidenceSender(party, stored, context, transport, line.threads());
  }

  /** Resumes the unfinished transfers. */
  public void start() {
    sendersByParty.values().forEach(EvidenceSender::start);
  }

  /** Handles another node's call {@code evidence}. */
  public PeerReply receive(byte[] body) {
    return receiver.receive(body);
  }

  /** Hands over files of an incident. Nothing is signed unless the whole request is valid. */
  synchronized Reply handOver(IncidentFile file, IncidentRequest.HandOver request) {
    String party = request.party().strip().toLowerCase(Locale.ROOT);
    if (party.equals(line.party()) || !line.parties().contains(party)) {
      return Reply.refused(RefusalCodes.WRONG_PARTY, Sentence.of("transfer.choose-party"));
    }
    Set<String> ids =
        request.evidence().stream()
            .map(id -> id.strip().toLowerCase(Locale.ROOT))
            .collect(Collectors.toSet());
    List<Exhibit> chosen =
        file.exhibits().stream()
            .filter(each ->
                ids.contains(each.id().toString())
                    && each.said().party().equals(line.party())
                    && Seals.sealOf(each).isPresent())
            .toList();
    if (ids.isEmpty() || ids.size() > FILES_PER_REQUEST_MAX || chosen.size() != ids.size()) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD, Sentence.of("transfer.choose-files", FILES_PER_REQUEST_MAX));
    }
    Sentence result = Sentence.of("transfer.begun", TitleNames.party(party));
    Reply reply = Reply.ok(result);
    for (Exhibit each : chosen) {
      IncidentBody.Evidence seal = Seals.sealOf(each).orElseThrow();
      reply = disclose(file.incident().id(), each.id(), reply.state() == Reply.State.QUEUED);
      String disclosure = reply.id();
      if (!reply.done() || disclosure == null) {
        return reply;
      }
      try {
        if (begin(party, seal, disclosure) != TransferState.SENDING) {
          result = result.followedBy(Sentence.of("transfer.separately", seal.title()));
        }
      } catch (IOException e) {
        return diskRefusal(e);
      }
    }
    return reply.withState(reply.state(), result);
  }

  /** Records a file as handed over, unless the outbox or the record already says so. */
  private Reply disclose(StatementId incident, StatementId evidence, boolean isHostAway) {
    var body = new IncidentBody.Disclosure(incident, new IncidentBody.What.Sealed(evidence));
    return OwnExhibits.submitOnce(line, incident, body, body::equals, isHostAway);
  }

  private TransferState begin(String party, IncidentBody.Evidence seal, String disclosure)
      throws IOException {
    TransferState state =
        seal.bytes() > EvidencePart.FILE_BYTES_MAX
            ? TransferState.TOO_LARGE
            : sealedFiles.find(seal.digest(), seal.bytes()).isEmpty()
                ? TransferState.NOT_STORED
                : TransferState.SENDING;
    EvidenceSender sender = sendersByParty.get(party);
    if (sender == null) {
      sender = newSender(party, List.of());
      sendersByParty.put(party, sender);
      sender.start();
    }
    if (state == TransferState.SENDING) {
      context.audit("evidence-sent", "to " + party, seal);
    }
    sender.put(
        new Outgoing(
            party,
            seal.digest().hex(),
            seal.bytes(),
            disclosure,
            state,
            line.clock().millis(),
            ""));
    return state;
  }

  /** Stops sending a file of an incident to a party. */
  Reply cancel(IncidentFile file, IncidentRequest.CancelTransfer request) {
    String party = request.party().strip().toLowerCase(Locale.ROOT);
    EvidenceSender sender = sendersByParty.get(party);
    Optional<IncidentBody.Evidence> seal =
        findSeal(file, request.evidence()).flatMap(Seals::sealOf);
    try {
      if (sender == null || seal.isEmpty() || !sender.cancel(seal.get().digest())) {
        return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("transfer.cancel.none"));
      }
    } catch (IOException e) {
      return diskRefusal(e);
    }
    context.audit("evidence-cancelled", "to " + party, seal.get());
    return Reply.ok(Sentence.of("transfer.cancel.done", TitleNames.party(party)));
  }

  /** Deletes a file of an incident that another party has sent. */
  Reply deleteReceived(IncidentFile file, IncidentRequest.DeleteReceived request) {
    Exhibit exhibit = findSeal(file, request.evidence()).orElse(null);
    try {
      return exhibit != null
              && receiver.delete(exhibit.said().party(), Seals.sealOf(exhibit).orElseThrow())
          ? Reply.ok(Sentence.of("transfer.delete.done"))
          : Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("transfer.delete.none"));
    } catch (IOException e) {
      return diskRefusal(e);
    }
  }

  private static Reply diskRefusal(IOException e) {
    return Reply.refused(RefusalCodes.DISK, Sentence.of("reply.disk-unwritable", e.getMessage()));
  }

  private Optional<Exhibit> findSeal(IncidentFile file, String id) {
    return Seals.find(line, id)
        .filter(found ->
            Seals.listFor(line, file).stream().anyMatch(each -> each.id().equals(found.id())));
  }

  /** Returns the transfers of an incident's files, in the order of their seals. */
  List<EvidenceTransfer> listFor(IncidentFile file) {
    Set<EvidenceTransfer> all = new LinkedHashSet<>();
    for (Exhibit exhibit : Seals.listFor(line, file)) {
      String party = exhibit.said().party();
      IncidentBody.Evidence seal = Seals.sealOf(exhibit).orElseThrow();
      if (party.equals(line.party())) {
        sendersByParty.values().forEach(each -> each.find(seal.digest()).ifPresent(all::add));
      } else {
        receiver.find(party, seal).ifPresent(all::add);
      }
    }
    return List.copyOf(all);
  }

  SealedFiles sealedFiles() {
    return sealedFiles;
  }

  @Override
  public void close() {
    sendersByParty.values().forEach(EvidenceSender::close);
  }
}
