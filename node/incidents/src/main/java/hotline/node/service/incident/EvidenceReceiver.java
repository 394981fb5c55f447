package hotline.node.service.incident;

import hotline.api.RefusalCodes;
import hotline.api.view.casefile.EvidenceViews.EvidenceTransfer;
import hotline.api.view.casefile.EvidenceViews.TransferObstacle;
import hotline.api.view.casefile.EvidenceViews.TransferState;
import hotline.line.body.IncidentBody;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.EvidencePart;
import hotline.line.disclosure.EvidenceReceipt;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.node.store.StoredFiles;
import hotline.record.cbor.CborMap;
import hotline.record.merkle.Merkle;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the sealed files that other parties hand over. It writes nothing unless the record shows
 * that the sender has sealed the file and handed it over, and it stores a file only if the whole of
 * it matches that seal.
 *
 * <p>Each party has its own quota and a few unfinished files. An answer depends only on what that
 * party has sent, so it cannot learn which files this node has from elsewhere.
 *
 * <p>This class is thread-safe.
 */
final class EvidenceReceiver {
  static final long BYTES_PER_PARTY_MAX = 128L << 20;
  static final int FILES_PER_PARTY_MAX = 1_000;

  /** The free disk space below which no file is accepted, so that the record can still grow. */
  private static final long FREE_DISK_BYTES_MIN = 256L << 20;

  private static final Logger LOG = LoggerFactory.getLogger(EvidenceReceiver.class);

  private final TransferContext context;
  private final Map<String, Lock> locksByParty = new ConcurrentHashMap<>();

  /** The files that this node could not accept. It has at most one entry for each recorded seal. */
  private final Map<Path, EvidenceTransfer> refusedByFile = new ConcurrentHashMap<>();

  private final SealedFiles sealedFiles;

  EvidenceReceiver(TransferContext context, SealedFiles sealedFiles) {
    this.context = context;
    this.sealedFiles = sealedFiles;
  }

  /** Returns the transfer of a party's file, if it has arrived or this node has refused it. */
  Optional<EvidenceTransfer> find(String party, IncidentBody.Evidence seal) {
    Path file = context.folder().received(party, seal.digest());
    return Optional.ofNullable(refusedByFile.get(file))
        .or(() ->
            SealedFiles.modifiedAt(file)
                .map(at ->
                    new EvidenceTransfer(
                        party,
                        seal.digest().hex(),
                        seal.bytes(),
                        seal.bytes(),
                        sealedFiles.isIntact(file) ? TransferState.RECEIVED : TransferState.DAMAGED,
                        at,
                        true,
                        null)));
  }

  /** Deletes a party's file, which frees its share of the quota. Returns false if there is none. */
  boolean delete(String party, IncidentBody.Evidence seal) throws IOException {
    Lock lock = lockOf(party);
    lock.lock();
    try {
      if (!context.folder().deleteReceived(party, seal.digest())) {
        return false;
      }
    } finally {
      lock.unlock();
    }
    context.audit("evidence-deleted", "from " + party, seal);
    context.changes().increment();
    return true;
  }

  private Lock lockOf(String party) {
    return locksByParty.computeIfAbsent(party, _ -> new ReentrantLock());
  }

  PeerReply receive(byte[] body) {
    Document document = Document.parse(body).toOptional().orElse(null);
    EvidencePart part =
        document == null
            ? null
            : EvidencePart.CODEC.decode(document.payload()).toOptional().orElse(null);
    if (document == null || part == null) {
      return PeerProblems.problem(
          422, RefusalCodes.MALFORMED, "This is not a signed part of a file.");
    }
    String party = document.header().from();
    if (party.equals(context.line().party())
        || !context
            .documents()
            .isAuthenticDocumentFrom(document, party, DocumentType.EVIDENCE_PART)) {
      return PeerProblems.problem(
          403,
          RefusalCodes.SIGNATURE,
          "The part must be addressed to this party on this line and signed with a key in force.");
    }
    IncidentBody.Evidence seal = context.findHandedOver(part.disclosure(), party).orElse(null);
    if (seal == null) {
      return PeerProblems.problem(
          409,
          RefusalCodes.NOT_RECORDED,
          "This node's record does not show that you handed over this file.");
    }
    if (seal.bytes() > EvidencePart.FILE_BYTES_MAX) {
      return PeerProblems.problem(413, RefusalCodes.TOO_LARGE, "Hand over this file separately.");
    }
    Lock lock = lockOf(party);
    if (!lock.tryLock()) {
      return PeerProblems.problem(429, RefusalCodes.BUSY, "Send one part at a time.");
    }
    try {
      return store(party, seal, part);
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("party", party)
          .addKeyValue("error", StoredFiles.describeFileError(e))
          .log("cannot store evidence");
      return refuse(party, seal, TransferObstacle.DISK);
    } finally {
      lock.unlock();
    }
  }

  private PeerReply store(String party, IncidentBody.Evidence seal, EvidencePart part)
      throws IOException {
    TransferFolder folder = context.folder();
    Path complete = folder.received(party, seal.digest());
    if (IntactFiles.checkNow(complete)) {
      return Files.size(complete) == seal.bytes() ? receipt(party, seal) : mismatch();
    }
    if (Files.getFileStore(context.line().config().data()).getUsableSpace() < FREE_DISK_BYTES_MIN) {
      return refuse(party, seal, TransferObstacle.DISK);
    }
    // Another file can be completed between the first part and the last.
    boolean isFirstOrLast =
        part.offset() == 0 || part.offset() + part.data().length() >= seal.bytes();
    if (isFirstOrLast && exceedsQuota(party, complete, seal.bytes())) {
      return refuse(party, seal, TransferObstacle.QUOTA);
    }
    if (refusedByFile.remove(complete) != null) {
      context.changes().increment();
    }
    Path unfinished = folder.beginReceiving(party, seal.digest());
    long length = StoredFiles.exists(unfinished) ? Files.size(unfinished) : 0;
    if (part.offset() == length) {
      if (length + part.data().length() > seal.bytes()) {
        Files.deleteIfExists(unfinished);
        return mismatch();
      }
      Files.write(
          unfinished,
          part.data().bytes(),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND,
          StandardOpenOption.DSYNC);
      length += part.data().length();
    }
    if (length < seal.bytes() || !StoredFiles.exists(unfinished)) {
      return new PeerReply(
          202, "application/octet-stream", ByteBuffer.allocate(Long.BYTES).putLong(length).array());
    }
    byte[] content = Files.readAllBytes(unfinished);
    boolean matches = content.length == seal.bytes() && Merkle.plain(content).equals(seal.digest());
    if (matches) {
      context.audit("evidence-received", "from " + party, seal);
      folder.storeReceived(party, seal.digest(), content);
      context.changes().increment();
    }
    Files.delete(unfinished);
    return matches ? receipt(party, seal) : mismatch();
  }

  /** Refuses a part, and keeps the reason for this node's officers. */
  private PeerReply refuse(String party, IncidentBody.Evidence seal, TransferObstacle obstacle) {
    boolean isDisk = obstacle == TransferObstacle.DISK;
    Path file = context.folder().received(party, seal.digest());
    EvidenceTransfer known = refusedByFile.get(file);
    if (known == null || known.obstacle() != obstacle) {
      refusedByFile.put(
          file,
          new EvidenceTransfer(
              party,
              seal.digest().hex(),
              seal.bytes(),
              0,
              isDisk ? TransferState.SENDING : TransferState.REFUSED,
              context.line().clock().instant(),
              true,
              obstacle));
      context.changes().increment();
    }
    return isDisk
        ? PeerProblems.problem(
            503, RefusalCodes.DISK, "This node's disk is nearly full, or cannot be written.")
        : PeerProblems.problem(
            413, RefusalCodes.TOO_MUCH, "This node stores no more files from your party.");
  }

  private boolean exceedsQuota(String party, Path replaced, long bytes) throws IOException {
    List<Path> others =
        context.folder().receivedFrom(party).stream()
            .filter(each -> !each.equals(replaced))
            .toList();
    long total = bytes;
    for (Path each : others) {
      total += Files.size(each);
    }
    return others.size() >= FILES_PER_PARTY_MAX || total > BYTES_PER_PARTY_MAX;
  }

  private PeerReply receipt(String party, IncidentBody.Evidence seal) {
    CborMap payload = EvidenceReceipt.CODEC.encode(new EvidenceReceipt(seal.digest()));
    return PeerReply.cose(
        200,
        context.documents().signDocument(party, DocumentType.EVIDENCE_RECEIPT, payload).bytes());
  }

  private static PeerReply mismatch() {
    return PeerProblems.problem(422, RefusalCodes.NOT_SEALED, "These bytes do not match the seal.");
  }
}
