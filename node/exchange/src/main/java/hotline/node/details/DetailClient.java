package hotline.node.details;

import hotline.airspace.Extent;
import hotline.line.LineState;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.DetailAnswer.DisclosureResult;
import hotline.line.disclosure.DetailRequest;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.RecordedNotice;
import hotline.node.base.BoundedMap;
import hotline.node.details.DetailExchange.DetailsSetup;
import hotline.node.details.DetailExchange.InvalidAnswerException;
import hotline.node.details.ExchangeStore.DisclosureLogEntry;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.record.cbor.Decoded;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BiConsumer;

/**
 * Requests exact volumes from other parties, and verifies, logs and stores their answers.
 *
 * <p>Several requests to one party can be in flight at once; see {@link CallWindow}. Each is an
 * ordinary call of its own, so the other node limits and logs it like any other, whichever release
 * it runs. Only the waiting overlaps: the caller's thread handles the answers, in order.
 *
 * <p>This class is thread-safe.
 */
public final class DetailClient {
  private static final int REMEMBERED_NOTICES_MAX = 10_000;

  private final DetailExchange exchange;
  private final DetailsSetup setup;
  private final FalseDetailsAccuser accuser;
  private final Map<String, CallWindow> windowsByParty = new ConcurrentHashMap<>();

  /**
   * The indexes of the volumes that have passed verification in an answer. The database also holds
   * volumes from incidents, which have not been compared with their extents. Guarded by itself.
   */
  private final Map<NoticeRef, BitSet> verifiedIndexes =
      BoundedMap.evictingLeastRecentlyUsed(REMEMBERED_NOTICES_MAX);

  /** A signed request, the airspace and margin to which its answer will apply, and its reply. */
  private record Call(
      DetailRequest request,
      Document document,
      List<Extent> extents,
      long marginFt,
      FutureTask<PeerReply> reply) {}

  DetailClient(DetailExchange exchange, DetailsSetup setup, FalseDetailsAccuser accuser) {
    this.exchange = exchange;
    this.setup = setup;
    this.accuser = accuser;
  }

  /** Returns how many requests it is worth collecting for a party before they are sent. */
  public int windowSize(String party) {
    return windowOf(party).size(setup.threads().nanoTime());
  }

  private CallWindow windowOf(String party) {
    return windowsByParty.computeIfAbsent(party, _ -> new CallWindow());
  }

  /**
   * Sends requests to a party, and reports the result for each requested notice once it is stored.
   *
   * @param notices the requested notices, as for {@link DetailExchange#requestVolumes}
   * @throws IOException if a request gets no valid answer. The answers to those that were in flight
   *     with it are still stored and reported, and the remaining requests are not sent
   */
  public void requestAll(
      String party,
      List<DetailRequest> requests,
      Map<NoticeRef, RecordedNotice> notices,
      BiConsumer<NoticeRef, DisclosureResult> listener)
      throws IOException {
    for (int from = 0, to; from < requests.size(); from = to) {
      to = Math.min(requests.size(), from + windowSize(party));
      IOException failure = null;
      for (Call call : sendTogether(party, requests.subList(from, to))) {
        try {
          accept(party, call, notices).forEach(listener);
        } catch (IOException e) {
          windowOf(party).onFailed();
          failure = failure == null ? e : failure;
        }
      }
      if (failure != null) {
        throw failure;
      }
    }
  }

  /** Sends the requests, and waits until each has a reply or has failed. */
  private List<Call> sendTogether(String party, List<DetailRequest> requests)
      throws InterruptedIOException {
    List<Call> calls = requests.stream().map(each -> prepare(party, each)).toList();
    long startNs = setup.threads().nanoTime();
    try {
      setup
          .threads()
          .runConcurrently("details call to " + party, calls.stream().map(Call::reply).toList());
    } catch (InterruptedException _) {
      throw interrupted();
    }
    long nowNs = setup.threads().nanoTime();
    windowOf(party)
        .onAnswered(
            calls.size(),
            Duration.ofNanos(nowNs - startNs),
            setup.transport().linkStatus(party).roundTrip(),
            nowNs);
    return calls;
  }

  private Call prepare(String party, DetailRequest request) {
    List<Extent> extents =
        switch (request.onBehalfOf()) {
          case DetailRequest.OnBehalfOf.Own(NoticeRef own) ->
              exchange
                  .findRecordedNotice(own)
                  .map(notice -> notice.extents().list())
                  .orElse(List.of());
          case DetailRequest.OnBehalfOf.Enquiry(Extents enquiry) -> enquiry.list();
        };
    long marginFt =
        setup.record().read(LineState::terms).orElseThrow().separation().datumMarginFt();
    Document document =
        exchange.signDocument(party, DocumentType.DETAIL_REQUEST, request.toPayload());
    return new Call(
        request,
        document,
        extents,
        marginFt,
        new FutureTask<>(
            () -> setup.transport().post(party, PeerEndpoints.Call.DETAILS, document.bytes())));
  }

  private static InterruptedIOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("interrupted");
  }

  private static byte[] answerBytesOf(String party, Call call) throws IOException {
    PeerReply reply;
    try {
      reply = call.reply().get();
    } catch (InterruptedException _) {
      throw interrupted();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        case null, default -> throw new IOException(e);
      }
    }
    if (reply.status() == 429) {
      throw new RateLimitedException(party);
    }
    if (reply.status() != 200) {
      throw new IOException(
          party
              + " did not provide details: "
              + PeerProblems.code(reply)
              + ": "
              + PeerProblems.detail(reply));
    }
    return reply.body();
  }

  private SortedMap<NoticeRef, DisclosureResult> accept(
      String party, Call call, Map<NoticeRef, RecordedNotice> notices) throws IOException {
    byte[] signedAnswer = answerBytesOf(party, call);
    DetailAnswer answer = parseAnswer(party, signedAnswer);
    SortedMap<NoticeRef, DisclosureResult> results =
        switch (answer.verify(
            call.document().digest(),
            call.request(),
            setup.line(),
            party,
            ref -> Optional.ofNullable(notices.get(ref)),
            verifiedVolumesOf(call.request().wanted()))) {
          case Decoded.Fault<SortedMap<NoticeRef, DisclosureResult>>(String message) ->
              throw new InvalidAnswerException(party + " sent invalid details: " + message);
          case Decoded.Value<SortedMap<NoticeRef, DisclosureResult>>(var value) -> value;
        };
    DisclosureLogEntry logEntry =
        DisclosureLogEntry.of(
            setup.clock().instant(),
            DisclosureLogEntry.RECEIVED,
            party,
            call.request(),
            answer,
            call.document(),
            signedAnswer);
    SortedMap<NoticeRef, DisclosureResult> checked =
        exchange.omissions().accept(logEntry, results, notices, call.extents(), call.marginFt());
    for (var each : results.entrySet()) {
      if (each.getValue() instanceof DisclosureResult.Volumes(var volumes)) {
        synchronized (verifiedIndexes) {
          volumes
              .keySet()
              .forEach(verifiedIndexes.computeIfAbsent(each.getKey(), _ -> new BitSet())::set);
        }
      } else if (each.getValue() instanceof DisclosureResult.Invalid) {
        accuser.reportFalseAnswer(party, each.getKey(), signedAnswer);
      }
    }
    setup.changeListener().run();
    return checked;
  }

  private Map<NoticeRef, Map<Integer, ExactVolume>> verifiedVolumesOf(List<NoticeRef> notices)
      throws IOException {
    Map<NoticeRef, Map<Integer, ExactVolume>> verified = new HashMap<>();
    for (NoticeRef notice : notices) {
      Map<Integer, ExactVolume> volumes = new HashMap<>(exchange.store().disclosedVolumes(notice));
      synchronized (verifiedIndexes) {
        BitSet indexes = verifiedIndexes.getOrDefault(notice, new BitSet());
        volumes.keySet().removeIf(index -> !indexes.get(index));
      }
      verified.put(notice, volumes);
    }
    return verified;
  }

  private DetailAnswer parseAnswer(String party, byte[] body) throws IOException {
    if (Document.parse(body) instanceof Decoded.Value<Document>(Document document)
        && exchange.isAuthenticDocumentFrom(document, party, DocumentType.DETAIL_ANSWER)
        && DetailAnswer.decode(document.payload())
            instanceof Decoded.Value<DetailAnswer>(DetailAnswer answer)) {
      return answer;
    }
    throw new InvalidAnswerException(
        party + " sent a response that is not a validly signed answer");
  }
}
