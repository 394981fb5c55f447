package hotline.node.service.record;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.NodeQueries;
import hotline.api.view.EntryLane;
import hotline.api.view.EntryVerdict;
import hotline.api.view.SequencerState;
import hotline.api.view.Views;
import hotline.line.Outcome;
import hotline.line.body.Kind;
import hotline.line.rule.Refusal;
import hotline.node.base.Micros;
import hotline.node.message.StatementText;
import hotline.node.peer.PeerEndpoints;
import hotline.node.service.common.ServiceContext;
import hotline.record.cbor.Decoded;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.proof.TlogProof;
import hotline.record.statement.Header;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.tiles.LogStore;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Provides views of the record, its inclusion proofs and the outbox, and starts or stops the
 * sequencer.
 */
public final class RecordService implements NodeQueries.EntryQueries {
  private static final int ENTRIES_PER_QUERY_MAX = 1_000;

  private final ServiceContext context;

  public RecordService(ServiceContext context) {
    this.context = context;
  }

  public Views.RecordState recordStateView() {
    try {
      LogStore entries = context.record().entries();
      LogStore outcomes = context.record().outcomes();
      long size = context.record().size();
      return new Views.RecordState(
          context.genesis().recordLogOrigin(),
          sequencerState(),
          size,
          entries.rootAt(size).hex(),
          context.confirmations().confirmedEntryCount(),
          context.confirmations().lastConfirmedAt().orElse(null),
          size,
          outcomes.rootAt(size).hex());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the record", e);
    }
  }

  /** Returns whether the host orders statements, as far as this node knows. */
  public SequencerState sequencerState() {
    return context
        .host()
        .map(host ->
            host.isAwaitingPeers()
                ? SequencerState.WAITING
                : host.sequencer().isRunning() ? SequencerState.RUNNING : SequencerState.STOPPED)
        .orElseGet(() ->
            context.follower().filter(follower -> follower.isHostReachable()).isPresent()
                ? SequencerState.REACHED
                : SequencerState.UNREACHED);
  }

  /** Returns this node's statements that are not in the verified record yet, urgent ones first. */
  public Views.Outbox outboxView() {
    List<Views.Outbox.Waiting> waiting = new ArrayList<>();
    for (Statement each : context.urgent().unrecordedOwnStatements()) {
      waiting.add(toWaitingStatementView(each, urgentStatementWaitReason(each)));
    }
    String sendFailure = context.sender().lastError();
    Sentence unpromised =
        sendFailure.isEmpty()
            ? context
                .sender()
                .unconfirmedRefusal()
                .map(hostsWords -> Sentence.of("reply.queued-held", hostsWords))
                .orElse(Sentence.of("waiting.on-its-way"))
            : Sentence.of("waiting.host-unreached", sendFailure);
    for (Statement each : context.outbox().waitingStatements()) {
      Sentence reason =
          context.sender().isPromised(each.id()) ? Sentence.of("waiting.promised") : unpromised;
      waiting.add(toWaitingStatementView(each, reason));
    }
    return new Views.Outbox(waiting.size(), waiting);
  }

  private Sentence urgentStatementWaitReason(Statement statement) {
    var reached = context.urgent().deliveredToParties(statement.id());
    if (!reached.isEmpty()) {
      return Sentence.of("waiting.delivered", reached);
    }
    var sent = context.urgent().sentToParties(statement.id()).unverified();
    return sent.isEmpty() ? Sentence.of("waiting.undelivered") : Sentence.of("waiting.sent", sent);
  }

  private static Views.Outbox.Waiting toWaitingStatementView(Statement statement, Sentence reason) {
    return new Views.Outbox.Waiting(
        statement.id().toString(),
        statementKindName(statement.header()),
        Micros.toInstant(statement.header().timeUs()),
        reason);
  }

  static String statementKindName(Header header) {
    return Kind.ofCode(header.kind()).map(Kind::displayName).orElse("kind " + header.kind());
  }

  @Override
  public List<Views.Entry> entries(long from, int limit) {
    long size = context.record().size();
    long first = Math.clamp(from, 0, size);
    long end = Math.min(size, first + Math.clamp(limit, 1, ENTRIES_PER_QUERY_MAX));
    List<Views.Entry> all = new ArrayList<>();
    for (long index = first; index < end; index++) {
      readEntryView(index).ifPresent(all::add);
    }
    return all;
  }

  private Optional<Views.Entry> readEntryView(long index) {
    Optional<Statement> statement = context.record().statement(index);
    if (statement.isEmpty()) {
      return Optional.empty();
    }
    Header header = statement.get().header();
    Optional<Outcome.Leaf> outcome = readOutcome(index);
    String outcomeCode = outcome.map(Outcome.Leaf::code).orElse("unknown");
    return Optional.of(
        new Views.Entry(
            index,
            statement.get().id().toString(),
            statementKindName(header),
            header.chain().party(),
            header.chain().node(),
            EntryLane.valueOf(header.chain().lane().name()),
            header.sequence(),
            Micros.toInstant(header.timeUs()),
            outcome
                .map(leaf -> EntryVerdict.valueOf(leaf.verdict().name()))
                .orElse(EntryVerdict.UNKNOWN),
            outcomeCode,
            outcomeMessage(outcomeCode),
            statement.get().size(),
            context.view().isConfirmed(index),
            context.signedBy(statement.get(), index)));
  }

  /** Returns an entry's outcome, or empty if it cannot be read. */
  private Optional<Outcome.Leaf> readOutcome(long index) {
    try {
      return Outcome.decodeLeaf(context.record().outcomes().entry(index))
              instanceof Decoded.Value<Outcome.Leaf>(Outcome.Leaf leaf)
          ? Optional.of(leaf)
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Sentence outcomeMessage(String outcomeCode) {
    return outcomeCode.equals(Outcome.OK)
        ? Sentence.EMPTY
        : Refusal.all().stream()
            .filter(each -> each.code().equals(outcomeCode))
            .map(Refusal::messageWithoutDetails)
            .findFirst()
            .orElse(Sentence.verbatim(outcomeCode));
  }

  @Override
  public Optional<byte[]> entryBytes(long index) {
    try {
      return index < 0 || index >= context.record().size()
          ? Optional.empty()
          : Optional.of(context.record().entries().entry(index));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the record", e);
    }
  }

  @Override
  public Optional<String> inclusionProof(String statementId) {
    Optional<StatementId> id = StatementText.parseId(statementId);
    OptionalLong index = id.isEmpty() ? OptionalLong.empty() : context.record().indexOf(id.get());
    return index.isEmpty() ? Optional.empty() : buildInclusionProof(index.getAsLong());
  }

  private Optional<String> buildInclusionProof(long index) {
    try {
      Optional<Note> checkpoint =
          context
              .confirmedCheckpoint(PeerEndpoints.Log.RECORD)
              .filter(confirmed -> checkpointSize(confirmed) > index)
              .or(() -> context.record().entries().published())
              .filter(known -> checkpointSize(known) > index);
      if (checkpoint.isEmpty()) {
        return Optional.empty();
      }
      var path = context.record().entries().inclusion(index, checkpointSize(checkpoint.get()));
      // Embed the statement, so that a third-party verifier needs only this one file.
      byte[] statement = context.record().entries().entry(index);
      byte[] proof = TlogProof.of(index, path, checkpoint.get()).withExtra(statement).bytes();
      return Optional.of(new String(proof, StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the record", e);
    }
  }

  private static long checkpointSize(Note checkpoint) {
    return Checkpoint.of(checkpoint).size();
  }

  public Reply setSequencerRunning(boolean running) {
    if (context.host().isEmpty()) {
      return Reply.refused(RefusalCodes.NOT_HOST, Sentence.of("reply.not-host"));
    }
    try {
      if (running) {
        context.host().get().startSequencer();
        context.sender().wake();
        context.urgent().retryDeliveriesNow();
      } else {
        context.host().get().stopSequencer();
      }
      return Reply.ok(
          running ? Sentence.of("reply.sequencer-runs") : Sentence.of("reply.sequencer-stopped"));
    } catch (IOException e) {
      return Reply.refused(
          RefusalCodes.SEQUENCER_FAILED, Sentence.of("reply.sequencer-failed", e.getMessage()));
    }
  }
}
