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
import hotline.node.base.Backoff;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.message.StatementText;
import hotline.node.peer.LinkStatus;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.node.peer.PeerTransport;
import hotline.node.service.incident.TransferFolder.Outgoing;
import hotline.record.cbor.CborBytes;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.StatementId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends one party the files that have been handed over to it, one part at a time. The file with the
 * fewest bytes left goes first, and interrupts a larger one.
 *
 * <p>A part is as small as the link requires, and is followed by a pause as long as its
 * transmission. An urgent message therefore waits behind at most one part. After any failure the
 * sender asks how much has arrived, and continues from there. Only a signed receipt counts as
 * delivery.
 *
 * <p>This class is thread-safe.
 */
final class EvidenceSender implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(EvidenceSender.class);

  /** The approximate size of the signed envelope around a part. */
  private static final int ENVELOPE_BYTES = 300;

  /**
   * How often a receiver may ask for bytes that were already sent. The limit ensures that every
   * transfer ends.
   */
  private static final int SETBACKS_MAX = 3;

  private static final Set<Integer> RETRIED_STATUSES = Set.of(401, 409, 421, 429);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(2);
  private static final Duration RECORD_POLL_INTERVAL = Duration.ofSeconds(2);
  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);

  /** The file that is being sent. Only the loop changes it. */
  private static final class Upload {
    final Outgoing transfer;
    final StatementId disclosure;
    final IncidentBody.Evidence seal;
    final byte[] content;
    int offset;
    boolean isOffsetKnown;
    int setbacks;

    Upload(Outgoing transfer, StatementId disclosure, IncidentBody.Evidence seal, byte[] content) {
      this.transfer = transfer;
      this.disclosure = disclosure;
      this.seal = seal;
      this.content = content;
    }
  }

  /** What the receiver last said about a transfer. It is not stored. */
  private record Progress(long bytesSent, @Nullable TransferObstacle obstacle) {
    static final Progress NONE = new Progress(0, null);
  }

  private final String party;
  private final TransferContext context;
  private final PeerTransport transport;
  private final Threads threads;
  private final Loop loop;
  private final Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
  private final Map<String, Outgoing> transfersByDigest = new ConcurrentHashMap<>();
  private final Map<String, Progress> progressByDigest = new ConcurrentHashMap<>();
  private @Nullable Upload current;

  EvidenceSender(
      String party,
      List<Outgoing> stored,
      TransferContext context,
      PeerTransport transport,
      Threads threads) {
    this.party = party;
    this.context = context;
    this.transport = transport;
    this.threads = threads;
    stored.forEach(each -> transfersByDigest.put(each.digest(), each));
    loop = threads.newLoop("evidence-" + party, this::runOnce);
  }

  void start() {
    loop.start();
  }

  /** Adds a transfer or replaces its state. It is durable when this method returns. */
  synchronized void put(Outgoing transfer) throws IOException {
    context.folder().save(transfer);
    transfersByDigest.put(transfer.digest(), transfer);
    if (transfer.state() == TransferState.SENDING) {
      progressByDigest.remove(transfer.digest());
    }
    context.changes().increment();
    loop.wake();
  }

  /**
   * Stops a transfer, and returns false if it is not under way. A part that is already on the link
   * still arrives.
   */
  synchronized boolean cancel(Hash digest) throws IOException {
    Outgoing transfer = transfersByDigest.get(digest.hex());
    if (transfer == null || transfer.state() != TransferState.SENDING) {
      return false;
    }
    put(transfer.withState(TransferState.CANCELLED, context.line().clock().millis(), ""));
    return true;
  }

  Optional<EvidenceTransfer> find(Hash digest) {
    return Optional.ofNullable(transfersByDigest.get(digest.hex()))
        .map(each -> {
          Progress progress = progressOf(each);
          return new EvidenceTransfer(
              party,
              each.digest(),
              each.bytes(),
              each.state() == TransferState.DELIVERED ? each.bytes() : progress.bytesSent(),
              each.state(),
              Instant.ofEpochMilli(each.sinceMs()),
              false,
              each.state() == TransferState.CANCELLED ? null : progress.obstacle());
        });
  }

  private Progress progressOf(Outgoing transfer) {
    return progressByDigest.getOrDefault(transfer.digest(), Progress.NONE);
  }

  private Duration runOnce() {
    try {
      return sendNext();
    } catch (IOException e) {
      LOG.atDebug().addKeyValue("party", party).setCause(e).log("a transfer is interrupted");
      return backoff.recordFailureAndGetDelay();
    }
  }

  /** Advances the shortest transfer whose disclosure has been recorded. */
  private Duration sendNext() throws IOException {
    List<Outgoing> waiting;
    synchronized (this) {
      waiting =
          transfersByDigest.values().stream()
              .filter(each -> each.state() == TransferState.SENDING)
              .sorted(
                  Comparator.<Outgoing>comparingLong(
                          each -> each.bytes() - progressOf(each).bytesSent())
                      .thenComparingLong(Outgoing::sinceMs))
              .toList();
    }
    for (Outgoing each : waiting) {
      if (current != null && current.transfer.equals(each)) {
        return sendPart(current);
      }
      Optional<StatementId> disclosure = StatementText.parseId(each.disclosure());
      Optional<IncidentBody.Evidence> seal =
          disclosure.flatMap(id -> context.findHandedOver(id, context.line().party()));
      if (seal.isPresent()) {
        Optional<byte[]> content = readIntact(seal.get());
        if (content.isEmpty()) {
          end(each, TransferState.NOT_STORED, "");
          return Duration.ZERO;
        }
        current = new Upload(each, disclosure.orElseThrow(), seal.get(), content.get());
        return sendPart(current);
      }
    }
    current = null;
    return waiting.isEmpty() ? IDLE_INTERVAL : RECORD_POLL_INTERVAL;
  }

  private Optional<byte[]> readIntact(IncidentBody.Evidence seal) throws IOException {
    Optional<Path> file =
        new SealedFiles(context.line().config().data()).find(seal.digest(), seal.bytes());
    return file.isEmpty() || seal.bytes() > EvidencePart.FILE_BYTES_MAX
        ? Optional.empty()
        : Optional.of(Files.readAllBytes(file.get()))
            .filter(bytes -> Merkle.plain(bytes).equals(seal.digest()));
  }

  private Duration sendPart(Upload upload) throws IOException {
    if (!context.line().parties().contains(party)) {
      end(upload.transfer, TransferState.REFUSED, "");
      return Duration.ZERO;
    }
    LinkStatus link = transport.linkStatus(party);
    int room =
        Math.clamp(link.bulkBytes() - ENVELOPE_BYTES, ENVELOPE_BYTES, EvidencePart.DATA_BYTES_MAX);
    boolean isQuery = !upload.isOffsetKnown;
    int end = isQuery ? upload.offset : Math.min(upload.content.length, upload.offset + room);
    var part =
        new EvidencePart(
            upload.disclosure,
            upload.offset,
            new CborBytes(Arrays.copyOfRange(upload.content, upload.offset, end)));
    Document document =
        context
            .documents()
            .signDocument(party, DocumentType.EVIDENCE_PART, EvidencePart.CODEC.encode(part));
    upload.isOffsetKnown = false;
    long startNs = threads.nanoTime();
    PeerReply reply = transport.post(party, PeerEndpoints.Call.EVIDENCE, document.bytes());
    noteObstacle(upload.transfer, reply);
    if (reply.status() == 202 && reply.body().length == Long.BYTES) {
      continueFrom(upload, ByteBuffer.wrap(reply.body()).getLong(), end);
      long transmissionNs = threads.nanoTime() - startNs - link.roundTrip().toNanos();
      return Duration.ofNanos(Math.clamp(transmissionNs, 0, PAUSE_MAX.toNanos()));
    }
    if (reply.status() >= 500 || RETRIED_STATUSES.contains(reply.status())) {
      return backoff.recordFailureAndGetDelay();
    }
    if (reply.status() == 200 && isReceiptFor(upload.seal, reply.body())) {
      context.audit("evidence-delivered", "to " + party, upload.seal);
      end(
          upload.transfer,
          TransferState.DELIVERED,
          Base64.getEncoder().encodeToString(reply.body()));
    } else {
      LOG.atWarn()
          .addKeyValue("party", party)
          .addKeyValue("code", PeerProblems.code(reply))
          .log("evidence was refused");
      end(
          upload.transfer,
          reply.status() == 404 ? TransferState.UNSUPPORTED : TransferState.REFUSED,
          "");
    }
    return Duration.ZERO;
  }

  private void noteObstacle(Outgoing transfer, PeerReply reply) {
    TransferObstacle obstacle =
        switch (reply.status() < 400 ? "" : PeerProblems.code(reply)) {
          case RefusalCodes.DISK -> TransferObstacle.DISK;
          case RefusalCodes.TOO_MUCH -> TransferObstacle.QUOTA;
          default -> null;
        };
    Progress known = progressOf(transfer);
    if (obstacle != known.obstacle()) {
      progressByDigest.put(transfer.digest(), new Progress(known.bytesSent(), obstacle));
      context.changes().increment();
    }
  }

  /**
   * Continues the upload at the offset that the receiver has reported. {@code sent} is the offset
   * that it was expected to report.
   */
  private void continueFrom(Upload upload, long stored, int sent) throws IOException {
    if (stored < 0
        || stored >= upload.content.length
        || (stored < sent && ++upload.setbacks > SETBACKS_MAX)) {
      end(upload.transfer, TransferState.REFUSED, "");
      return;
    }
    // The pages are updated for each tenth of the file.
    boolean isVisible =
        stored * 10 / upload.content.length != upload.offset * 10L / upload.content.length;
    if (stored > upload.offset) {
      backoff.reset();
    }
    upload.offset = (int) stored;
    upload.isOffsetKnown = true;
    progressByDigest.put(upload.transfer.digest(), new Progress(stored, null));
    if (isVisible) {
      context.changes().increment();
    }
  }

  private boolean isReceiptFor(IncidentBody.Evidence seal, byte[] body) {
    return body.length <= PeerEndpoints.Call.EVIDENCE.bodyBytesMax()
        && Document.parse(body)
            .toOptional()
            .filter(each ->
                context
                    .documents()
                    .isAuthenticDocumentFrom(each, party, DocumentType.EVIDENCE_RECEIPT))
            .flatMap(each -> EvidenceReceipt.CODEC.decode(each.payload()).toOptional())
            .filter(each -> each.digest().equals(seal.digest()))
            .isPresent();
  }

  /**
   * Ends a transfer, unless an officer has meanwhile cancelled it or begun it again. A receipt
   * overrides a cancellation, which then came too late.
   */
  private synchronized void end(Outgoing transfer, TransferState state, String receipt)
      throws IOException {
    Outgoing latest = transfersByDigest.getOrDefault(transfer.digest(), transfer);
    if (transfer.equals(latest)
        || (state == TransferState.DELIVERED && latest.state() == TransferState.CANCELLED)) {
      put(transfer.withState(state, context.line().clock().millis(), receipt));
    }
    current = null;
    backoff.reset();
  }

  @Override
  public void close() {
    loop.close();
  }
}
