package hotline.node.details;

import hotline.airspace.Extent;
import hotline.api.alarm.WarningKind;
import hotline.line.base.ExtentCodec;
import hotline.line.base.NoticeRef;
import hotline.line.disclosure.DetailAnswer.DisclosureResult;
import hotline.line.disclosure.DetailRequest;
import hotline.line.disclosure.DetailRequest.OnBehalfOf;
import hotline.line.disclosure.Enquiries;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.RecordedNotice;
import hotline.line.terms.Terms;
import hotline.node.base.Warnings;
import hotline.node.details.ConflictTracker.NoticePair;
import hotline.node.details.PairComparison.UndecidedPair;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt to obtain from another party the exact volumes that are needed to decide whether its
 * notices conflict with this party's.
 *
 * <p>The attempt first sends a request on behalf of each of this party's notices. The answer
 * discloses the volumes inside that notice's extents. The airspace outside the extents but within
 * the minima is then covered by planning enquiries, which nodes of every release answer. The terms
 * limit the rate of enquiries, so several pairs of notices share one enquiry, and nothing that has
 * been answered is asked again.
 *
 * <p>An instance is used once, by one thread.
 */
final class DetailRound {
  private static final Logger LOG = LoggerFactory.getLogger(DetailRound.class);

  /**
   * The number of extents to collect before they are sent to the other party as one batch of
   * enquiries.
   */
  private static final int EXTENTS_PER_ENQUIRY_BATCH = 32;

  private final DetailExchange detailExchange;
  private final PairComparison pairComparison;
  private final Warnings warnings;
  private final BooleanSupplier isClosed;
  private final String otherParty;
  private final Terms terms;
  private final IntConsumer pendingCountListener;
  private boolean wasRateLimited;

  /** The pairs of notices that are still undecided and must be retried in a later attempt. */
  private final Set<NoticePair> pendingPairs = new LinkedHashSet<>();

  /**
   * The notices whose volumes the other party has not validly disclosed in this attempt, each with
   * the answer that it gave instead.
   */
  private final Map<NoticeRef, DisclosureResult> withheldNotices = new HashMap<>();

  /**
   * The undecided pairs of notices that the current requests concern. They are marked as possible
   * conflicts if a request fails.
   */
  private List<UndecidedPair> pairsInCurrentRequest = List.of();

  /** The requests that will be sent together, and the notices that they name. */
  private final List<DetailRequest> queuedRequests = new ArrayList<>();

  private final Map<NoticeRef, RecordedNotice> requestedNotices = new HashMap<>();

  DetailRound(
      DetailExchange detailExchange,
      PairComparison pairComparison,
      Warnings warnings,
      BooleanSupplier isClosed,
      String otherParty,
      Terms terms,
      IntConsumer pendingCountListener) {
    this.pendingCountListener = pendingCountListener;
    this.detailExchange = detailExchange;
    this.pairComparison = pairComparison;
    this.warnings = warnings;
    this.isClosed = isClosed;
    this.otherParty = otherParty;
    this.terms = terms;
  }

  /**
   * Requests the volumes that are needed to decide the given pairs of notices. The first failure
   * ends the attempt, so an unresponsive party causes only one timeout.
   *
   * @param pairsByOwnNotice the pairs, grouped by this party's notice
   * @return false if a request failed
   */
  boolean tryRequestVolumes(Collection<List<NoticePair>> pairsByOwnNotice) {
    pairsByOwnNotice.forEach(pendingPairs::addAll);
    try {
      enquireInBatches(requestVolumesForOwnNotices(pairsByOwnNotice));
      return true;
    } catch (DetailExchange.InvalidAnswerException e) {
      LOG.atWarn()
          .addKeyValue("peer", otherParty)
          .log("rejected an invalid answer: {}", e.getMessage());
      return markPairsUndecidedAfterFailure(e);
    } catch (IOException failure) {
      wasRateLimited = failure instanceof RateLimitedException;
      LOG.atDebug()
          .addKeyValue("peer", otherParty)
          .setCause(failure)
          .log("the request for details failed");
      return markPairsUndecidedAfterFailure(failure);
    }
  }

  boolean wasRateLimited() {
    return wasRateLimited;
  }

  Set<NoticePair> pendingPairs() {
    return pendingPairs;
  }

  private boolean markPairsUndecidedAfterFailure(IOException failure) {
    pairsInCurrentRequest.forEach(
        each -> pairComparison.markUndecided(each, String.valueOf(failure.getMessage())));
    pendingPairs.forEach(pairComparison::onDisclosureFailed);
    return false;
  }

  /**
   * Decides whether each pair of notices conflicts, where enough volumes are already known. Returns
   * the pairs for which more volumes must be requested in this attempt.
   */
  private List<UndecidedPair> decidePairs(List<NoticePair> pairs) throws IOException {
    pairsInCurrentRequest = List.of();
    List<UndecidedPair> undecidedPairs = new ArrayList<>();
    for (NoticePair pair : pairs) {
      UndecidedPair undecidedPair = pairComparison.tryDecideConflict(pair).orElse(null);
      if (undecidedPair == null) {
        pendingPairs.remove(pair);
        continue;
      }
      // The extents of the two notices are close, so only the exact volumes can rule out a
      // conflict. If the other party has withheld them, the pair remains a possible conflict.
      switch (withheldNotices.get(undecidedPair.other().notice())) {
        case DisclosureResult.Withheld(String code) ->
            pairComparison.markUndecided(undecidedPair, code);
        case DisclosureResult.Invalid(String _, String sentence) ->
            abandonPair(undecidedPair, sentence);
        case null, default -> undecidedPairs.add(undecidedPair);
      }
    }
    pendingCountListener.accept(pendingPairs.size());
    return undecidedPairs;
  }

  private List<UndecidedPair> redecidePairs(List<UndecidedPair> undecidedPairs) throws IOException {
    return decidePairs(undecidedPairs.stream().map(UndecidedPair::pair).toList());
  }

  private void abandonPair(UndecidedPair undecidedPair, String reason) {
    pairComparison.markUndecided(undecidedPair, reason);
    pendingPairs.remove(undecidedPair.pair());
  }

  /**
   * Requests the other party's volumes within the extents of each of this party's notices, and
   * returns the pairs that remain undecided, in the same groups.
   */
  private List<List<UndecidedPair>> requestVolumesForOwnNotices(
      Collection<List<NoticePair>> pairsByOwnNotice) throws IOException {
    List<List<UndecidedPair>> remaining = new ArrayList<>();
    Iterator<List<NoticePair>> groups = pairsByOwnNotice.iterator();
    while (groups.hasNext()) {
      List<List<UndecidedPair>> asked = new ArrayList<>();
      while (groups.hasNext() && queuedRequests.size() < windowSize()) {
        List<UndecidedPair> undecidedPairs = decidePairs(groups.next());
        if (!undecidedPairs.isEmpty()) {
          RecordedNotice own = undecidedPairs.getFirst().own();
          queueRequests(new OnBehalfOf.Own(own.notice()), own.extents(), undecidedPairs);
          asked.add(undecidedPairs);
        }
      }
      pairsInCurrentRequest = asked.stream().flatMap(List::stream).toList();
      sendQueuedRequests();
      for (List<UndecidedPair> undecidedPairs : asked) {
        remaining.add(redecidePairs(undecidedPairs));
      }
    }
    return remaining;
  }

  private int windowSize() {
    return detailExchange.client().windowSize(otherParty);
  }

  private void enquireInBatches(List<List<UndecidedPair>> pairsByOwnNotice) throws IOException {
    List<UndecidedPair> batch = new ArrayList<>();
    List<Extent> extents = new ArrayList<>();
    for (List<UndecidedPair> undecidedPairs : pairsByOwnNotice) {
      Map<UndecidedPair, List<Extent>> extentsByPair = new LinkedHashMap<>();
      for (UndecidedPair undecidedPair : undecidedPairs) {
        splitForEnquiries(undecidedPair.unansweredExtents())
            .ifPresentOrElse(
                found -> extentsByPair.put(undecidedPair, found),
                () ->
                    abandonPair(
                        undecidedPair, "the area is too large for the enquiries of the terms"));
      }
      batch.addAll(extentsByPair.keySet());
      extents.addAll(chooseFewestExtents(extentsByPair));
      if (extents.size()
          >= Math.max(
              EXTENTS_PER_ENQUIRY_BATCH, windowSize() * ExtentCodec.EXTENTS_PER_NOTICE_MAX)) {
        sendEnquiries(List.copyOf(batch), extents);
        batch.clear();
        extents.clear();
      }
    }
    sendEnquiries(batch, extents);
  }

  /**
   * Returns the extents to enquire about for one of this party's notices. They cover either only
   * the airspace that is still unanswered or all airspace within the notice's minima, whichever
   * takes fewer extents.
   */
  private List<Extent> chooseFewestExtents(Map<UndecidedPair, List<Extent>> extentsByPair) {
    List<Extent> separate =
        extentsByPair.values().stream().flatMap(List::stream).distinct().toList();
    Optional<List<Extent>> wholeSurroundings =
        extentsByPair.keySet().stream()
            .findFirst()
            .flatMap(first -> splitForEnquiries(first.surroundings().list()));
    return Stream.concat(Stream.of(separate), wholeSurroundings.stream())
        .min(Comparator.comparingInt(List::size))
        .orElseThrow();
  }

  private Optional<List<Extent>> splitForEnquiries(List<Extent> extents) {
    return Enquiries.planEnquiriesCovering(extents, terms.granularity(), terms.limits())
        .map(enquiries -> enquiries.stream().flatMap(each -> each.list().stream()).toList());
  }

  private void sendEnquiries(List<UndecidedPair> undecidedPairs, List<Extent> extents)
      throws IOException {
    pairsInCurrentRequest = undecidedPairs;
    for (Extents enquiry :
        Enquiries.planEnquiriesCovering(extents, terms.granularity(), terms.limits())
            .orElseThrow()) {
      List<UndecidedPair> concerned =
          undecidedPairs.stream()
              .filter(each -> enquiry.overlaps(new Extents(each.unansweredExtents()), 0))
              .toList();
      queueRequests(new OnBehalfOf.Enquiry(enquiry), enquiry, concerned);
      if (queuedRequests.size() >= windowSize()) {
        sendQueuedRequests();
      }
    }
    sendQueuedRequests();
    List<UndecidedPair> _ = redecidePairs(undecidedPairs);
  }

  /**
   * Queues the requests for the volumes that the other party's notices have within the given
   * extents. A notice is skipped if earlier answers already cover those extents.
   */
  private void queueRequests(
      OnBehalfOf onBehalfOf, Extents extents, List<UndecidedPair> undecidedPairs)
      throws IOException {
    SortedMap<NoticeRef, RecordedNotice> wanted = new TreeMap<>();
    for (UndecidedPair each : undecidedPairs) {
      if (!wanted.containsKey(each.other().notice())
          && !detailExchange.unansweredExtents(extents, each.other(), terms).isEmpty()) {
        wanted.put(each.other().notice(), each.other());
      }
    }
    requestedNotices.putAll(wanted);
    queuedRequests.addAll(DetailRequest.covering(onBehalfOf, wanted.keySet()));
  }

  private void sendQueuedRequests() throws IOException {
    while (!queuedRequests.isEmpty()) {
      if (isClosed.getAsBoolean()) {
        throw new IOException("the node is stopping");
      }
      List<DetailRequest> next =
          queuedRequests.subList(0, Math.min(queuedRequests.size(), windowSize()));
      detailExchange
          .client()
          .requestAll(
              otherParty, List.copyOf(next), requestedNotices, this::handleDisclosureResult);
      next.clear();
    }
    requestedNotices.clear();
  }

  private void handleDisclosureResult(NoticeRef notice, DisclosureResult result) {
    if (result instanceof DisclosureResult.Invalid(String code, String sentence)) {
      warnings.raise(
          WarningKind.FALSE_DETAILS,
          Sentence.of("warning.false-details", otherParty, code, sentence));
    }
    if (!(result instanceof DisclosureResult.Volumes)) {
      withheldNotices.put(notice, result);
    }
  }
}
