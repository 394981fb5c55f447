package hotline.node.details;

import hotline.line.base.NoticeRef;
import hotline.line.disclosure.Document;
import hotline.line.evidence.accusation.Violation;
import hotline.line.notice.Notice;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerLog;
import hotline.node.peer.PeerTransport;
import hotline.node.record.EvidenceStore;
import hotline.node.record.LocalRecord;
import hotline.node.record.keys.Enrolments;
import hotline.node.record.keys.Keyring;
import hotline.record.cbor.Decoded;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.Parsed;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import hotline.record.proof.TlogProof;
import hotline.record.tiles.LogStore;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Builds accusations against parties whose answers contradict their commitments in the record, or
 * omit a volume. A false answer is proof only together with checkpoints of the record and the
 * outcome log that the accused party has signed. This class looks for those checkpoints locally, on
 * that party's node and on the host. An accusation stays pending until they are found.
 *
 * <p>This class is thread-safe.
 */
final class FalseDetailsAccuser {
  private final EvidenceStore evidenceStore;
  private final LocalRecord record;
  private final Keyring keyring;
  private final PeerTransport transport;

  // The quota and the pending accusations are guarded by this object's lock.
  private final AccusationQuota accusationQuota = new AccusationQuota();
  private final Set<FalseAnswer> pendingAccusations = new LinkedHashSet<>();

  /**
   * An accusation that still lacks the proofs of its notices.
   *
   * @param parts the other parts, which include the answer
   * @param noticeIndexByPrefix the index of each notice, by the prefix of the names of its parts
   */
  record FalseAnswer(
      String party,
      Violation violation,
      Map<String, byte[]> parts,
      Map<String, Long> noticeIndexByPrefix) {}

  /**
   * The latest available checkpoints of the record and of the outcome log that the accused party
   * has signed.
   */
  private record CheckpointPair(Note entries, Note outcomes) {}

  FalseDetailsAccuser(
      EvidenceStore evidenceStore, LocalRecord record, Keyring keyring, PeerTransport transport) {
    this.evidenceStore = evidenceStore;
    this.record = record;
    this.keyring = keyring;
    this.transport = transport;
  }

  /**
   * Records that a party's signed answer does not match its commitment in this notice, and tries to
   * build the accusation.
   */
  void reportFalseAnswer(String party, NoticeRef ref, byte[] answer) {
    Optional<Notice> notice =
        record
            .read(state -> state.notices().findLive(ref.entity()))
            .filter(live -> live.version() == ref.version());
    notice.ifPresent(found ->
        report(
            ref,
            new FalseAnswer(
                party,
                Violation.FALSE_DETAILS,
                Map.of("answer", answer.clone()),
                Map.of("", found.index()))));
  }

  /** Records a false answer about the given notice, and tries to build the accusation. */
  void report(NoticeRef ref, FalseAnswer falseAnswer) {
    synchronized (this) {
      if (accusationQuota.tryCountAccusation(falseAnswer.party(), ref)) {
        pendingAccusations.add(falseAnswer);
      }
    }
    boolean _ = buildPendingAccusations(this::localCheckpoints);
  }

  /**
   * Retries the pending accusations, fetching the accused parties' signatures from other nodes if
   * necessary.
   *
   * @return whether any accusation is still pending
   */
  boolean retryPendingAccusations() {
    evidenceStore.retryFailedWrites();
    return buildPendingAccusations(
        party -> localCheckpoints(party).or(() -> remoteCheckpoints(party)));
  }

  private boolean buildPendingAccusations(Function<String, Optional<CheckpointPair>> checkpoints) {
    List<FalseAnswer> falseAnswers;
    synchronized (this) {
      falseAnswers = List.copyOf(pendingAccusations);
    }
    Map<String, Optional<CheckpointPair>> signed = new HashMap<>();
    for (FalseAnswer falseAnswer : falseAnswers) {
      Optional<CheckpointPair> partyCheckpoints =
          signed.computeIfAbsent(falseAnswer.party(), checkpoints);
      if (partyCheckpoints.isPresent() && tryStoreAccusation(falseAnswer, partyCheckpoints.get())) {
        synchronized (this) {
          pendingAccusations.remove(falseAnswer);
        }
      }
    }
    synchronized (this) {
      return !pendingAccusations.isEmpty();
    }
  }

  private boolean tryStoreAccusation(FalseAnswer falseAnswer, CheckpointPair checkpoints) {
    try {
      Map<String, byte[]> parts = new TreeMap<>(falseAnswer.parts());
      for (Map.Entry<String, Long> notice : falseAnswer.noticeIndexByPrefix().entrySet()) {
        String prefix = notice.getKey();
        long index = notice.getValue();
        Optional<byte[]> entryProof =
            inclusionProof(record.entries(), index, checkpoints.entries());
        Optional<byte[]> outcomeProof =
            inclusionProof(record.outcomes(), index, checkpoints.outcomes());
        if (entryProof.isEmpty() || outcomeProof.isEmpty()) {
          return false;
        }
        parts.put(prefix + "notice", record.entries().entry(index));
        parts.put(prefix + "notice-proof", entryProof.get());
        parts.put(prefix + "outcome", record.outcomes().entry(index));
        parts.put(prefix + "outcome-proof", outcomeProof.get());
      }
      if (Document.parse(Objects.requireNonNull(parts.get("answer")))
          instanceof Decoded.Value<Document>(Document document)) {
        Enrolments.addEnrolmentPart(parts, record, falseAnswer.party(), document.keyId());
      }
      String _ =
          evidenceStore.storeAccusation(
              falseAnswer.violation(), falseAnswer.party(), parts, Map.of());
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static Optional<byte[]> inclusionProof(LogStore log, long index, Note note)
      throws IOException {
    long size = Checkpoint.of(note).size();
    return index >= size
        ? Optional.empty()
        : Optional.of(TlogProof.of(index, log.inclusion(index, size), note).bytes());
  }

  /**
   * Returns the checkpoints of the record and the outcome log that the party has signed, taken from
   * this node's own copy.
   */
  private Optional<CheckpointPair> localCheckpoints(String party) {
    return signedCheckpointsOfBothLogs(
        party,
        log ->
            logStoreFor(log)
                .published()
                .flatMap(note -> SignedCheckpoint.open(note, verifierKeyFor(log)).asOptional()));
  }

  /**
   * Fetches the checkpoints of the record and the outcome log that the party has signed. They are
   * requested from the party's own node first, and then from the host.
   */
  private Optional<CheckpointPair> remoteCheckpoints(String party) {
    return signedCheckpointsOfBothLogs(
        party,
        log ->
            fetchCheckpoint(party, log, party)
                .or(() -> fetchCheckpoint(keyring.host(), log, party)));
  }

  private Optional<CheckpointPair> signedCheckpointsOfBothLogs(
      String party, Function<Log, Optional<SignedCheckpoint>> source) {
    Optional<Note> entries = source.apply(Log.RECORD).flatMap(each -> noteSignedBy(each, party));
    Optional<Note> outcomes = source.apply(Log.OUTCOMES).flatMap(each -> noteSignedBy(each, party));
    return entries.isEmpty() || outcomes.isEmpty()
        ? Optional.empty()
        : Optional.of(new CheckpointPair(entries.get(), outcomes.get()));
  }

  /**
   * Fetches a node's checkpoint, and returns it if it is consistent with the local copy and the
   * accused party has signed it.
   */
  private Optional<SignedCheckpoint> fetchCheckpoint(String sourceParty, Log log, String accused) {
    try {
      Optional<SignedCheckpoint> found =
          new PeerLog(transport, sourceParty, log)
              .checkpoint(verifierKeyFor(log))
              .flatMap(Parsed::asOptional);
      if (found.flatMap(each -> noteSignedBy(each, accused)).isEmpty()) {
        return Optional.empty();
      }
      Checkpoint checkpoint = found.orElseThrow().checkpoint();
      LogStore localLog = logStoreFor(log);
      return checkpoint.size() <= localLog.publishedSize()
              && localLog.rootAt(checkpoint.size()).equals(checkpoint.root())
          ? found
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the checkpoint with the host's signature and, if the given party is not the host, that
   * party's cosignature. All other cosignatures are removed. Returns empty if the party has not
   * signed the checkpoint.
   */
  private Optional<Note> noteSignedBy(SignedCheckpoint checkpoint, String party) {
    Note byHost = checkpoint.note().byLog();
    return party.equals(keyring.host())
        ? Optional.of(byHost)
        : keyring
            .cosignerKey(party)
            .flatMap(key -> checkpoint.cosignatures(List.of(key)).asOptional())
            .flatMap(lines -> lines.stream().findFirst())
            .map(line -> byHost.with(line.line()));
  }

  private LogStore logStoreFor(Log log) {
    return log == Log.RECORD ? record.entries() : record.outcomes();
  }

  private VerifierKey verifierKeyFor(Log log) {
    return log == Log.RECORD ? keyring.recordLogKey() : keyring.outcomesLogKey();
  }
}
