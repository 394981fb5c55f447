package hotline.node.details;

import hotline.airspace.Extent;
import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.IncidentBody;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.Opening;
import hotline.line.disclosure.DetailAnswer.DisclosureResult;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.Omissions;
import hotline.line.disclosure.RecordedNotice;
import hotline.node.details.DetailExchange.DetailsSetup;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Statement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the volumes that other parties disclose, and checks that no answer has left one out.
 *
 * <p>An impossible answer clears nothing. Every volume that becomes known, from an answer or an
 * incident, is compared with the earlier answers about its notice. If it contradicts one, those
 * answers no longer clear anything, and {@link #investigate} builds the accusation.
 *
 * <p>This class is thread-safe.
 */
final class OmissionMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(OmissionMonitor.class);
  private static final int QUEUE_CAPACITY = 4_096;

  /** The code of an answer that is not believed, although it cannot be proved false. */
  private static final String IMPLAUSIBLE_CODE = "implausible-answer";

  /** The code of an answer that certainly omits a volume. */
  static final String OMITTED_CODE = "omitted";

  static final String OMITTED_REASON = "it leaves out a volume that the request covers";

  /**
   * A notice whose pairs must be assessed again.
   *
   * @param lied whether an answer about it certainly omits a volume
   * @param further openings that are not in the disclosure log
   */
  record Finding(String party, NoticeRef notice, boolean lied, List<Opening> further) {}

  private final DetailsSetup setup;
  private final ExchangeStore store;
  private final FalseDetailsAccuser accuser;
  private final OmissionProofs proofs;
  private final AccusationQuota searchQuota = new AccusationQuota();
  private final Queue<Statement> disclosures = new LinkedBlockingQueue<>(QUEUE_CAPACITY);
  private final Queue<Finding> findings = new LinkedBlockingQueue<>(QUEUE_CAPACITY);
  private volatile Runnable onWork = () -> {};

  OmissionMonitor(DetailsSetup setup, ExchangeStore store, FalseDetailsAccuser accuser) {
    this.setup = setup;
    this.store = store;
    this.accuser = accuser;
    this.proofs = new OmissionProofs(setup.record(), store.exchangeLog());
  }

  /** Sets the action that causes {@link #investigate} to be called soon. */
  void setWorkListener(Runnable listener) {
    onWork = listener;
  }

  /** What to store of one notice in an answer, what to report, and what the requester is told. */
  private record Judgement(
      ExchangeStore.Disclosed disclosed, Optional<Finding> finding, DisclosureResult result) {}

  /**
   * Logs an exchange and stores its verified volumes. The requested extents count as answered only
   * for the notices whose returned result is {@link DisclosureResult.Volumes}.
   */
  synchronized SortedMap<NoticeRef, DisclosureResult> accept(
      ExchangeStore.DisclosureLogEntry exchange,
      SortedMap<NoticeRef, DisclosureResult> results,
      Map<NoticeRef, RecordedNotice> notices,
      List<Extent> requested,
      long marginFt)
      throws IOException {
    List<Judgement> judgements = new ArrayList<>();
    for (var each : results.entrySet()) {
      if (each.getValue() instanceof DisclosureResult.Volumes volumes) {
        RecordedNotice notice = Objects.requireNonNull(notices.get(each.getKey()));
        judgements.add(judge(notice, requested, volumes, marginFt));
      }
    }
    store.saveDisclosedVolumes(
        exchange, judgements.stream().map(Judgement::disclosed).toList(), marginFt, exchange.at());
    SortedMap<NoticeRef, DisclosureResult> checked = new TreeMap<>(results);
    for (Judgement each : judgements) {
      checked.put(each.disclosed().notice(), each.result());
      if (each.finding().isPresent()) {
        report(each.finding().get());
      }
    }
    return checked;
  }

  private Judgement judge(
      RecordedNotice notice, List<Extent> requested, DisclosureResult.Volumes answer, long marginFt)
      throws IOException {
    NoticeRef ref = notice.notice();
    SortedMap<Integer, ExactVolume> known = store.disclosedVolumes(ref);
    List<Extent> answered = store.answeredExtents(ref, 0);
    List<ExactVolume> learned = valuesNotIn(answer.byItem(), known);
    boolean lied =
        (answer.byItem().isEmpty() && Omissions.coversWholeNotice(requested, notice.extents()))
            || isAnyRequired(requested, valuesNotIn(known, answer.byItem()))
            || isAnyRequired(answered, learned);
    List<Extent> covered = new ArrayList<>(answered);
    covered.addAll(requested);
    List<ExactVolume> all = new ArrayList<>(known.values());
    all.addAll(learned);
    boolean believed = !lied && !Omissions.leavesCoveredExtentEmpty(covered, notice.extents(), all);
    DisclosureResult doubted =
        lied
            ? new DisclosureResult.Invalid(OMITTED_CODE, OMITTED_REASON)
            : new DisclosureResult.Withheld(IMPLAUSIBLE_CODE);
    return new Judgement(
        new ExchangeStore.Disclosed(ref, answer.byItem(), believed ? requested : List.of()),
        lied || touchesAny(answered, learned, marginFt)
            ? Optional.of(new Finding(notice.party(), ref, lied, List.of()))
            : Optional.empty(),
        believed ? answer : doubted);
  }

  private static List<ExactVolume> valuesNotIn(
      Map<Integer, ExactVolume> volumes, Map<Integer, ExactVolume> others) {
    return volumes.entrySet().stream()
        .filter(each -> !others.containsKey(each.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }

  private static boolean isAnyRequired(List<Extent> requested, Collection<ExactVolume> volumes) {
    return volumes.stream().anyMatch(each -> Omissions.mustBeDisclosed(requested, each));
  }

  private static boolean touchesAny(
      List<Extent> extents, Collection<ExactVolume> volumes, long marginFt) {
    return extents.stream()
        .map(each -> new Extents(List.of(each)))
        .anyMatch(extent -> volumes.stream().anyMatch(each -> extent.intersects(each, marginFt)));
  }

  private void report(Finding finding) throws IOException {
    if (finding.lied()) {
      store.distrustAnswers(finding.notice());
    }
    if (findings.offer(finding)) {
      onWork.run();
    }
  }

  /** Queues a recorded statement if it may disclose another party's volume. This does not block. */
  void onRecorded(Statement statement) {
    if (statement.header().kind() == Kind.DISCLOSURE.code()
        && !statement.header().chain().party().equals(setup.party())
        && disclosures.offer(statement)) {
      onWork.run();
    }
  }

  /**
   * Examines the queued disclosures and builds the accusations. Only one thread may call this
   * method.
   *
   * @return the findings since the last call
   */
  List<Finding> investigate() {
    List<Finding> found = new ArrayList<>();
    try {
      for (Statement each = disclosures.poll(); each != null; each = disclosures.poll()) {
        examineDisclosure(each);
      }
      for (Finding each = findings.poll(); each != null; each = findings.poll()) {
        found.add(each);
        NoticeRef notice = each.notice();
        if (each.lied() && searchQuota.tryCountAccusation(each.party(), notice)) {
          proofs.find(notice, each.further()).ifPresent(proof -> accuser.report(notice, proof));
        }
      }
    } catch (IOException e) {
      LOG.atError().setCause(e).log("cannot compare a volume with the earlier answers");
      onWork.run();
    }
    return found;
  }

  private void examineDisclosure(Statement statement) throws IOException {
    if (!(Body.of(statement, IncidentBody.Disclosure.class)
            .map(IncidentBody.Disclosure::what)
            .orElse(null)
        instanceof IncidentBody.What.Volume disclosed)) {
      return;
    }
    String party = statement.header().chain().party();
    OptionalLong index = setup.record().indexOf(disclosed.notice());
    NoticeBody.Declare notice =
        (index.isPresent()
                ? setup.record().statement(index.getAsLong())
                : Optional.<Statement>empty())
            .filter(each ->
                each.header().chain().party().equals(party) && isAccepted(index.getAsLong()))
            .flatMap(each -> Body.of(each, NoticeBody.Declare.class))
            .orElse(null);
    if (notice == null) {
      return;
    }
    NoticeRef ref = new NoticeRef(notice.entity(), notice.version());
    if (disclosed
            .opening()
            .verify(
                new CommitmentSubject(setup.line(), party, ref),
                notice.commitment(),
                notice.leaves())
        instanceof Decoded.Value<ExactVolume>(ExactVolume volume)) {
      compareWithAnswers(party, ref, disclosed.opening(), volume);
    }
  }

  /**
   * A refused notice can repeat the ID and version of any other notice, with another commitment.
   */
  private boolean isAccepted(long index) {
    try {
      return Outcome.decodeLeaf(setup.record().outcomes().entry(index))
              instanceof Decoded.Value<Outcome.Leaf>(Outcome.Leaf leaf)
          && leaf.verdict() == Verdict.ACCEPTED;
    } catch (IOException e) {
      LOG.atError().setCause(e).log("cannot read the outcome of entry {}", index);
      return false;
    }
  }

  private synchronized void compareWithAnswers(
      String party, NoticeRef ref, Opening opening, ExactVolume volume) throws IOException {
    List<Extent> answered = store.answeredExtents(ref, 0);
    if (!store.disclosedVolumes(ref).containsKey(opening.volumeIndex())
        && touchesAny(answered, List.of(volume), 0)) {
      SortedMap<Integer, ExactVolume> volumes =
          new TreeMap<>(Map.of(opening.volumeIndex(), volume));
      store.saveDisclosedVolumes(
          null,
          List.of(new ExchangeStore.Disclosed(ref, volumes, List.of())),
          0,
          setup.clock().instant());
      report(
          new Finding(party, ref, Omissions.mustBeDisclosed(answered, volume), List.of(opening)));
    }
  }
}
