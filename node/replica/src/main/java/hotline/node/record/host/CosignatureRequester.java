package hotline.node.record.host;

import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.node.base.Backoff;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.peer.ExternalWitness;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerTransport;
import hotline.node.peer.WitnessClient;
import hotline.node.record.LocalRecord;
import hotline.node.record.keys.Keyring;
import hotline.record.merkle.Hash;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.NoteSignature;
import hotline.record.note.VerifierKey;
import hotline.record.tiles.LogStore;
import hotline.record.witness.AddCheckpointRequest;
import hotline.record.witness.WitnessAnswer;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks one party or witness to cosign the host's checkpoints, first of the record and then of the
 * outcome log. All requests are made by one background loop, and newer checkpoints of the record
 * {@linkplain OutcomesDelay may go first}.
 */
final class CosignatureRequester implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(CosignatureRequester.class);
  private static final Duration IDLE_POLL_INTERVAL = Duration.ofSeconds(30);

  /**
   * How long a reachable cosigner may remain too busy to cosign before the host raises a warning.
   */
  private static final Duration LAG_WARNING_THRESHOLD = Duration.ofSeconds(20);

  private final String party;
  private final LocalRecord record;
  private final CosignerConnection connection;
  private final ResultListener listener;
  private final Warnings warnings;
  private final Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));
  private final OutcomesDelay outcomesDelay = new OutcomesDelay();
  private final Threads threads;
  private final Loop loop;

  /**
   * The monotonic time since which the cosigner has been busy or timing out, or empty if it is
   * keeping up. Accessed only by the request loop.
   */
  private OptionalLong laggingSinceNs = OptionalLong.empty();

  /**
   * Whether the cosigner's latest reply asked the host to retry later. Accessed only by the request
   * loop.
   */
  private boolean cosignerBusy;

  /**
   * How many entries of the record the cosigner is known to have, and whether it has cosigned them.
   * The next field holds the same for the outcome log. Both are accessed only by the request loop.
   */
  private final CosignerLogState entriesLogState = new CosignerLogState();

  private final CosignerLogState outcomesLogState = new CosignerLogState();

  private static final class CosignerLogState {
    private long size;
    private boolean cosigned;
  }

  /** The connection to a cosigner, and the key that verifies its cosignatures. */
  interface CosignerConnection extends Closeable {
    /** Returns the cosigner's key, or empty if it has none yet. */
    Optional<VerifierKey> cosignerKey();

    /** Asks the cosigner to cosign a checkpoint, using the C2SP {@code add-checkpoint} call. */
    PeerEndpoints.PeerReply addCheckpoint(byte[] body) throws IOException;

    @Override
    default void close() {}

    /**
     * Returns a connection to a cosigner that runs a Hotline node. The cosigner is a party, or a
     * witness that can be named in the terms.
     */
    static CosignerConnection toNode(String party, Keyring keys, PeerTransport transport) {
      return new CosignerConnection() {
        @Override
        public Optional<VerifierKey> cosignerKey() {
          return keys.cosignerKey(party);
        }

        @Override
        public PeerEndpoints.PeerReply addCheckpoint(byte[] body) throws IOException {
          return transport.post(party, PeerEndpoints.Call.ADD_CHECKPOINT, body);
        }
      };
    }

    /** Returns a connection to a third-party witness that does not run Hotline. */
    static CosignerConnection toThirdPartyWitness(ExternalWitness witness) {
      WitnessClient witnessClient = new WitnessClient(witness.prefix());
      return new CosignerConnection() {
        @Override
        public Optional<VerifierKey> cosignerKey() {
          return Optional.of(witness.key());
        }

        @Override
        public PeerEndpoints.PeerReply addCheckpoint(byte[] body) throws IOException {
          return witnessClient.requestCosignature(body);
        }

        @Override
        public void close() {
          witnessClient.close();
        }
      };
    }
  }

  /** Receives the results of cosigning requests. */
  interface ResultListener {
    /**
     * Reports that the party has cosigned the given checkpoint. The cosignature, {@code
     * cosignature}, has been verified.
     */
    void onCosigned(
        String party, PeerEndpoints.Log log, Note checkpointNote, NoteSignature cosignature);

    /**
     * Compares the party's copy with this node's, once, before the first cosigning request.
     *
     * @return whether the party may be asked to cosign
     * @throws IOException if the party cannot be reached
     */
    boolean compareRecordWithParty(String party) throws IOException;

    /** Reports that the party claims to have more entries than this node has ever published. */
    void onCosignerAhead(String party, long theirSize, long ourSize) throws IOException;

    /**
     * Reports that the party refuses to copy and cosign this host's record any longer.
     *
     * @return whether the host has found the cause and raised a warning
     */
    boolean onCosignerRefusedToFollow(String party) throws IOException;
  }

  CosignatureRequester(
      String party,
      LocalRecord record,
      CosignerConnection connection,
      ResultListener listener,
      Warnings warnings,
      Threads threads) {
    this.party = party;
    this.record = record;
    this.connection = connection;
    this.listener = listener;
    this.warnings = warnings;
    this.threads = threads;
    this.loop = threads.newLoop("cosigning by " + party, this::requestPendingCosignatures);
  }

  void start() {
    loop.start();
  }

  void wake() {
    loop.wake();
  }

  private Duration requestPendingCosignatures() {
    long startNs = threads.nanoTime();
    try {
      if (!listener.compareRecordWithParty(party)) {
        return backoff.recordFailureAndGetDelay();
      }
      VerifierKey cosignerKey = connection.cosignerKey().orElse(null);
      if (cosignerKey == null) {
        return IDLE_POLL_INTERVAL;
      }
      // Read the outcome log's checkpoint first, so that the record's checkpoint covers at least as
      // many entries.
      Optional<Note> outcome = record.outcomes().published();
      Optional<Note> entry = record.entries().published();
      long sizeBefore = entriesLogState.size;
      if (!requestCosignature(
          PeerEndpoints.Log.RECORD, record.entries(), entry, entriesLogState, cosignerKey)) {
        return onNotCosigned(startNs);
      }
      if (entriesLogState.size != sizeBefore) {
        outcomesDelay.onRecordCosigned(startNs, threads.nanoTime());
      }
      Duration delay = outcomesDelay.poll(threads.nanoTime());
      if (delay.isPositive()) {
        return delay;
      }
      if (!requestCosignature(
          PeerEndpoints.Log.OUTCOMES, record.outcomes(), outcome, outcomesLogState, cosignerKey)) {
        return onNotCosigned(startNs);
      }
      clearLagWarning();
      backoff.reset();
      return IDLE_POLL_INTERVAL;
    } catch (SocketTimeoutException e) {
      onLagging(startNs);
      return backoff.recordFailureAndGetDelay();
    } catch (IOException e) {
      // No warning about lag is needed, because an unreachable party raises a separate alarm.
      clearLagWarning();
      return backoff.recordFailureAndGetDelay();
    }
  }

  /** Updates the warning about lag, and returns the delay before the next attempt. */
  private Duration onNotCosigned(long attemptStartNs) {
    if (cosignerBusy) {
      onLagging(attemptStartNs);
    } else {
      clearLagWarning();
    }
    return backoff.recordFailureAndGetDelay();
  }

  private void onLagging(long attemptStartNs) {
    long sinceNs = laggingSinceNs.orElse(attemptStartNs);
    laggingSinceNs = OptionalLong.of(sinceNs);
    if (threads.nanoTime() - sinceNs >= LAG_WARNING_THRESHOLD.toNanos()) {
      warnings.raise(
          WarningKind.FOLLOWER_BEHIND.about(party), Sentence.of("warning.follower-behind", party));
    }
  }

  private void clearLagWarning() {
    laggingSinceNs = OptionalLong.empty();
    warnings.clear(WarningKind.FOLLOWER_BEHIND.about(party));
  }

  /**
   * Requests a cosignature for the published checkpoint of one log. Returns true if the cosigner
   * has now cosigned that checkpoint, or if the log has none.
   */
  private boolean requestCosignature(
      PeerEndpoints.Log log,
      LogStore store,
      Optional<Note> published,
      CosignerLogState cosignerState,
      VerifierKey cosignerKey)
      throws IOException {
    if (published.isEmpty()) {
      return true;
    }
    Note checkpointNote = published.get();
    long size = Checkpoint.of(checkpointNote).size();
    if (cosignerState.cosigned && cosignerState.size == size) {
      return true;
    }
    List<Hash> proof = store.consistency(Math.min(cosignerState.size, size), size);
    byte[] body =
        new AddCheckpointRequest(
                Math.min(cosignerState.size, size), proof, withoutCosignatures(checkpointNote))
            .bytes();
    PeerEndpoints.PeerReply answer = connection.addCheckpoint(body);
    cosignerBusy = answer.status() == 503;
    WitnessAnswer parsed =
        WitnessAnswer.read(
            answer.status(),
            answer.mediaType(),
            answer.body(),
            checkpointNote,
            List.of(cosignerKey));
    return handleAnswer(log, store, size, cosignerState, parsed, checkpointNote);
  }

  /**
   * Returns a copy of the signed checkpoint that has only the host's signature and no cosignatures.
   */
  private static Note withoutCosignatures(Note checkpointNote) {
    return new Note(checkpointNote.text(), checkpointNote.signatures().subList(0, 1));
  }

  private boolean handleAnswer(
      PeerEndpoints.Log log,
      LogStore store,
      long size,
      CosignerLogState cosignerState,
      WitnessAnswer answer,
      Note checkpointNote)
      throws IOException {
    WarningId warning = WarningKind.NOT_COSIGNING.about(party);
    return switch (answer) {
      case WitnessAnswer.Cosigned(List<NoteSignature> lines) -> {
        cosignerState.size = size;
        cosignerState.cosigned = true;
        warnings.clear(warning);
        listener.onCosigned(party, log, checkpointNote, lines.getFirst());
        yield true;
      }
      case WitnessAnswer.Behind(long theirSize) -> {
        // The cosigner may have fetched a newer checkpoint than the one in this request.
        long published = store.publishedSize();
        if (theirSize > published) {
          listener.onCosignerAhead(party, theirSize, published);
          yield false;
        }
        cosignerState.size = theirSize;
        cosignerState.cosigned = false;
        loop.wake();
        yield false;
      }
      case WitnessAnswer.Refused(int status, String sentence) -> {
        boolean explained = status == 403 && listener.onCosignerRefusedToFollow(party);
        if (!explained && status != 429 && status != 503) {
          logAnswerOnce(warning, sentence);
          Sentence reason = Sentence.of("warning.peer-status", Integer.toString(status));
          warnings.raise(warning, Sentence.of("warning.no-cosignature", party, reason));
        }
        yield false;
      }
      case WitnessAnswer.Malformed(String sentence) -> {
        logAnswerOnce(warning, sentence);
        Sentence reason = Sentence.of("warning.peer-malformed");
        warnings.raise(warning, Sentence.of("warning.bad-cosignature", party, reason));
        yield false;
      }
    };
  }

  /** Logs the text of an answer, which is not shown to officers because its sender chose it. */
  private void logAnswerOnce(WarningId warning, String answer) {
    if (!warnings.isActive(warning)) {
      LOG.atWarn().addKeyValue("peer", party).log("a checkpoint was not cosigned: {}", answer);
    }
  }

  @Override
  public void close() {
    connection.close();
    loop.close();
    clearLagWarning();
  }
}
