package hotline.node.details;

import hotline.airspace.Extent;
import hotline.api.RefusalCodes;
import hotline.line.LineState;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.DisclosureSecret;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.DetailRequest;
import hotline.line.disclosure.DisclosurePolicy;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.Nonce;
import hotline.line.disclosure.RecordedNotice;
import hotline.line.disclosure.Telemetry;
import hotline.line.disclosure.UnansweredExtents;
import hotline.line.notice.Notice;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.details.ExchangeStore.DisclosureLogEntry;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.Claimed;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.node.peer.PeerTransport;
import hotline.node.record.EvidenceStore;
import hotline.node.record.LocalRecord;
import hotline.node.record.keys.Keyring;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.Decoded;
import hotline.record.statement.LineId;
import hotline.record.statement.Statement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges the exact volumes of notices, and telemetry, with other parties' nodes. It sends signed
 * requests, verifies and stores the answers, and answers the requests of others. Each exchange of
 * volumes is logged in the private database.
 */
public final class DetailExchange {
  private static final Logger LOG = LoggerFactory.getLogger(DetailExchange.class);

  /**
   * The maximum difference between this node's clock and the time at which an incoming request for
   * volumes was signed.
   */
  private static final Duration MAX_REQUEST_AGE = Duration.ofMinutes(5);

  private final DetailsSetup setup;

  /** The latest end of a notice that has been treated as expired. */
  private final AtomicLong latestExpiredEndUs = new AtomicLong(Long.MIN_VALUE);

  private final ExchangeStore store;
  private final DisclosureSecret disclosureSecret;
  private final CommitmentCache commitments = new CommitmentCache();
  private final RecentDigests seenRequestDigests = new RecentDigests();
  private final EnquiryRateLimiter rateLimiter;
  private final FalseDetailsAccuser falseDetailsAccuser;
  private final OmissionMonitor omissions;
  private final DetailClient client;
  private final TelemetryStore telemetryStore = new TelemetryStore();
  private volatile Predicate<String> maySendTelemetryTo = _ -> true;
  private volatile BiConsumer<Document, Telemetry> telemetryListener = (_, _) -> {};

  /** Thrown when a party's response is not a valid answer to the request. */
  static final class InvalidAnswerException extends IOException {
    private static final long serialVersionUID = 1;

    InvalidAnswerException(String message) {
      super(message);
    }
  }

  public record DetailsSetup(
      LineId line,
      String party,
      String node,
      Predicate<String> runsFullNode,
      PartyKeys keys,
      Keyring keyring,
      LocalRecord record,
      PeerTransport transport,
      InstantSource clock,
      SecureRandom random,
      Threads threads,
      Runnable changeListener) {}

  public DetailExchange(Path dataDirectory, DetailsSetup setup, ExchangeStore store) {
    EvidenceStore evidence = new EvidenceStore(dataDirectory.resolve("evidence"), setup.line());
    this.falseDetailsAccuser =
        new FalseDetailsAccuser(evidence, setup.record(), setup.keyring(), setup.transport());
    this.setup = setup;
    this.store = store;
    this.omissions = new OmissionMonitor(setup, store, falseDetailsAccuser);
    this.rateLimiter = new EnquiryRateLimiter(setup.threads()::nanoTime);
    this.disclosureSecret = new DisclosureSecret(setup.keys().disclosureSecret());
    this.client = new DetailClient(this, setup, falseDetailsAccuser);
  }

  /** Sets which parties are sent telemetry, and a listener for the verified telemetry of others. */
  public void routeTelemetry(
      Predicate<String> maySendTo, BiConsumer<Document, Telemetry> listener) {
    maySendTelemetryTo = maySendTo;
    telemetryListener = listener;
  }

  ExchangeStore store() {
    return store;
  }

  /**
   * Retries sending the pending accusations that another party disclosed false volumes. Returns
   * whether any accusations are still pending.
   */
  boolean retryAccusations() {
    return falseDetailsAccuser.retryPendingAccusations();
  }

  OmissionMonitor omissions() {
    return omissions;
  }

  /** Compares a volume that a recorded statement discloses with its owner's earlier answers. */
  public void onRecorded(Statement statement) {
    omissions.onRecorded(statement);
  }

  /** Returns the secret from which commitments are derived. */
  public DisclosureSecret disclosureSecret() {
    return disclosureSecret;
  }

  /**
   * Returns the notice as it appears in the record, or empty if the given version is not the latest
   * or the notice has ended.
   */
  public Optional<RecordedNotice> findRecordedNotice(NoticeRef notice) {
    long nowUs = Micros.fromInstant(setup.clock().instant());
    return setup
        .record()
        .read(state -> state.notices().findLive(notice.entity()))
        .filter(live -> live.version() == notice.version())
        .map(live -> {
          if (live.endUs() < nowUs) {
            latestExpiredEndUs.accumulateAndGet(live.endUs(), Math::max);
          }
          return toRecordedNotice(live, nowUs);
        });
  }

  /**
   * Returns whether the clock has stepped back into the time span of a notice that was treated as
   * expired since this method last returned true. Its pairs must then be compared again.
   */
  public boolean pollExpiryUndone() {
    long endUs = latestExpiredEndUs.get();
    return endUs >= Micros.fromInstant(setup.clock().instant())
        && latestExpiredEndUs.compareAndSet(endUs, Long.MIN_VALUE);
  }

  /**
   * Converts a notice to a {@link RecordedNotice}, which holds the public data needed to verify its
   * disclosed volumes. The current time determines whether the notice's time span has passed.
   */
  public static RecordedNotice toRecordedNotice(Notice notice, long nowUs) {
    return new RecordedNotice(
        notice.versionRef(),
        notice.party(),
        new Extents(notice.extents()),
        notice.commitment(),
        notice.leaves(),
        notice.endUs() >= nowUs);
  }

  /**
   * Requests volumes from a party. The answer is verified against the record, stored and logged.
   *
   * @param recordedNotices the requested notices as they were recorded when the request was
   *     prepared, so that a version superseded in the meantime is still verified against its own
   *     commitment
   * @return the answer for each requested notice
   * @throws IOException if no valid answer is received
   */
  public SortedMap<NoticeRef, DetailAnswer.DisclosureResult> requestVolumes(
      String party, DetailRequest request, Map<NoticeRef, RecordedNotice> recordedNotices)
      throws IOException {
    NavigableMap<NoticeRef, DetailAnswer.DisclosureResult> results = new TreeMap<>();
    client.requestAll(party, List.of(request), recordedNotices, results::put);
    return results;
  }

  /** Returns the client that sends several requests for volumes at once. */
  public DetailClient client() {
    return client;
  }

  /**
   * Returns the parts of the {@code wantedExtents} extents for which the other party has not yet
   * disclosed the volumes of its notice.
   */
  public List<Extent> unansweredExtents(
      Extents wantedExtents, RecordedNotice otherNotice, Terms terms) throws IOException {
    long marginFt = terms.separation().datumMarginFt();
    return UnansweredExtents.findUnansweredParts(
        wantedExtents,
        otherNotice.extents(),
        store.answeredExtents(otherNotice.notice(), marginFt),
        marginFt);
  }

  /** Returns whether a party has signed a document of this type for this party and line. */
  public boolean isAuthenticDocumentFrom(Document document, String party, DocumentType type) {
    return document.header().from().equals(party)
        && isAuthentic(document, type, setup.line(), setup.party(), setup.keyring());
  }

  /** Returns whether a document is of this type, line and recipient, and signed by its sender. */
  public static boolean isAuthentic(
      Document document, DocumentType type, LineId line, String recipient, Keyring keyring) {
    Document.Header header = document.header();
    return header.type() == type
        && header.line().equals(line)
        && header.to().equals(recipient)
        && keyring
            .keyForDirectStatement(header.from(), header.node(), document.keyId())
            .filter(document::isSignedBy)
            .isPresent();
  }

  /** Signs a document for another party with this node's key. */
  public Document signDocument(String recipientParty, DocumentType type, CborMap payload) {
    byte[] nonce = new byte[Nonce.LENGTH_BYTES];
    setup.random().nextBytes(nonce);
    Document.Header header =
        new Document.Header(
            setup.line(),
            setup.party(),
            setup.node(),
            recipientParty,
            type,
            Nonce.of(nonce),
            Micros.fromInstant(setup.clock().instant()));
    return Document.sign(setup.keys().node(), header, payload);
  }

  /** Handles a request from another party's node to disclose this party's exact volumes. */
  public PeerReply handleDetailRequest(byte[] body) {
    if (!(Document.parse(body) instanceof Decoded.Value<Document>(Document document))) {
      return PeerProblems.problem(422, RefusalCodes.MALFORMED, "This is not a signed request.");
    }
    String requester = document.header().from();
    if (requester.equals(setup.party())
        || !isAuthenticDocumentFrom(document, requester, DocumentType.DETAIL_REQUEST)) {
      return PeerProblems.problem(
          403,
          RefusalCodes.SIGNATURE,
          "The request must be addressed to this party on this line and signed with a key in"
              + " force.");
    }
    Optional<Terms> terms = setup.record().read(LineState::terms);
    if (terms.isEmpty()) {
      return PeerProblems.problem(
          409, Refusals.NO_TERMS.code(), "No terms are in force on this line yet.");
    }
    if (!acceptIfRecentAndUnseen(document)) {
      return PeerProblems.problem(
          409,
          RefusalCodes.REPLAYED,
          "This request has expired or was already answered. Sign a new one.");
    }
    return switch (DetailRequest.decode(document.payload())) {
      case Decoded.Fault<DetailRequest>(String message) ->
          PeerProblems.problem(422, RefusalCodes.MALFORMED, message);
      case Decoded.Value<DetailRequest>(DetailRequest request) ->
          rateLimiter.tryAcquire(requester, request.onBehalfOf(), terms.get().limits())
              ? discloseVolumes(requester, document, request, terms.get())
              : PeerProblems.problem(
                  429,
                  RefusalCodes.TOO_MANY_ENQUIRIES,
                  "The request rate allowed by the terms has been exceeded. Retry in a minute.");
    };
  }

  /**
   * Sends a party the position of one of this party's aircraft that deviates from its notice.
   *
   * @return whether the other node accepted it, which it does only once it knows of the deviation
   * @throws IOException if the node cannot be reached
   */
  public Claimed<Boolean> sendTelemetry(String party, Telemetry position) throws IOException {
    if (!maySendTelemetryTo.test(party)) {
      return new Claimed<>(false);
    }
    Document document = signDocument(party, DocumentType.TELEMETRY, position.toPayload());
    return new Claimed<>(
        setup.transport().post(party, PeerEndpoints.Call.TELEMETRY, document.bytes()).status()
            == 204);
  }

  /**
   * Handles a position report (telemetry) that another party's node sends for an aircraft that
   * deviates from its notice.
   */
  public PeerReply receiveTelemetry(byte[] body) {
    if (!(Document.parse(body) instanceof Decoded.Value<Document>(Document document))
        || !(Telemetry.decode(document.payload())
            instanceof Decoded.Value<Telemetry>(Telemetry position))) {
      return PeerProblems.problem(
          422, RefusalCodes.MALFORMED, "The body is not a signed telemetry document.");
    }
    String party = document.header().from();
    if (party.equals(setup.party())
        || !isAuthenticDocumentFrom(document, party, DocumentType.TELEMETRY)) {
      return PeerProblems.problem(
          403,
          RefusalCodes.SIGNATURE,
          "The telemetry must be addressed to this party on this line and signed with a key in"
              + " force.");
    }
    boolean deviates =
        setup
            .record()
            .read(state -> state.notices().findLive(position.notice().entity()))
            .filter(notice -> notice.party().equals(party) && notice.state().isDeviating())
            .isPresent();
    if (!deviates) {
      return PeerProblems.problem(
          409,
          RefusalCodes.NOT_DEVIATING,
          "You have no nonconforming or contingent notice with that ID.");
    }
    telemetryStore.put(party, position, setup.clock().instant());
    telemetryListener.accept(document, position);
    setup.changeListener().run();
    return PeerReply.empty(204);
  }

  /**
   * Returns the latest reported position of a notice's aircraft, if it arrived by the given time.
   * Returns empty if there is none, or if the notice's state does not report a deviation.
   */
  public Optional<Telemetry> lastTelemetry(Notice notice, Instant at) {
    return notice.state().isDeviating()
        ? telemetryStore.latestReport(notice.party(), notice.entity(), at)
        : Optional.empty();
  }

  private boolean acceptIfRecentAndUnseen(Document document) {
    long ageUs = Micros.fromInstant(setup.clock().instant()) - document.header().timeUs();
    return Math.abs(ageUs) <= MAX_REQUEST_AGE.toNanos() / 1_000
        && seenRequestDigests.add(document.digest());
  }

  private PeerReply discloseVolumes(
      String requester, Document requestDocument, DetailRequest request, Terms terms) {
    DisclosurePolicy disclosure =
        new DisclosurePolicy(
            setup.line(),
            setup.party(),
            disclosureSecret,
            new DisclosurePolicy.DisclosureLimits(
                terms.granularity(), terms.limits(), terms.separation().datumMarginFt()));
    try {
      DetailAnswer answer =
          disclosure.answer(requester, requestDocument.digest(), request, new LocalNoticeSource());
      Document signed = signDocument(requester, DocumentType.DETAIL_ANSWER, answer.toPayload());
      // The disclosure must be logged before any volume is sent.
      store.logAnswer(
          DisclosureLogEntry.of(
              setup.clock().instant(),
              DisclosureLogEntry.GIVEN,
              requester,
              request,
              answer,
              requestDocument,
              signed.bytes()),
          request,
          answer);
      setup.changeListener().run();
      return PeerReply.cose(200, signed.bytes());
    } catch (IOException | UncheckedIOException e) {
      LOG.atError().setCause(e).log("cannot answer a request for details");
      return PeerProblems.problem(
          503, RefusalCodes.DISK, "The other node cannot access its disk. Retry later.");
    }
  }

  private final class LocalNoticeSource implements DisclosurePolicy.NoticeSource {
    @Override
    public Optional<RecordedNotice> findRecordedNotice(NoticeRef notice) {
      return DetailExchange.this.findRecordedNotice(notice);
    }

    @Override
    public Optional<DeclaredVolumes> ownVolumes(NoticeRef notice) {
      try {
        return store.declared().find(notice);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public Commitment commitmentTo(
        CommitmentSubject subject, DeclaredVolumes volumes, DisclosureSecret secret) {
      return commitments.commitmentTo(subject, volumes, secret);
    }
  }

  /**
   * Returns whether a party answers requests for details. If not, its conflicts remain possible.
   */
  boolean canAsk(String party) {
    return setup.runsFullNode().test(party);
  }
}
