package hotline.node.record.host;

import hotline.api.RefusalCodes;
import hotline.line.rule.Refusals;
import hotline.node.order.NotOrderedException;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.node.peer.StatementBatch;
import hotline.record.merkle.Hash;
import hotline.record.statement.ChainVerdict;
import hotline.record.statement.Malformed;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Handles the statements that other nodes submit to the host, and replies with a promise or an
 * error.
 */
public final class StatementCallHandler implements Function<byte[], PeerReply> {
  /**
   * The codes of {@link hotline.record.statement.ChainVerdict} for a sequence number already in
   * use.
   */
  private static final Set<String> SEQUENCE_REUSED_CODES =
      Set.of(ChainVerdict.DOUBLE_USED, ChainVerdict.SEQUENCE_USED);

  /** The codes of the refusals that are permanent, so that resending the statement is pointless. */
  private static final Set<String> PERMANENT_REFUSAL_CODES =
      Set.of(
          RefusalCodes.MALFORMED,
          RefusalCodes.TOO_LARGE,
          RefusalCodes.FORMAT_UNKNOWN,
          Refusals.WRONG_LINE.code(),
          Refusals.BAD_SIGNATURE.code());

  private final StatementIntake intake;
  private final HostOperations host;

  /** The operations of the host that this handler needs, apart from submitting statements. */
  public interface HostOperations {
    /** Returns whether the host is accepting statements. */
    boolean isRunning();

    /** Returns whether the host can publish the entries that it orders. */
    boolean isPublishing();

    /** Reports a validly signed statement whose sequence number is already in use. */
    void onSequenceReused(Statement statement);
  }

  public StatementCallHandler(StatementIntake intake, HostOperations host) {
    this.intake = intake;
    this.host = host;
  }

  @Override
  public PeerReply apply(byte[] body) {
    if (!host.isRunning()) {
      return PeerProblems.problem(503, RefusalCodes.SEQUENCER_STOPPED, "The sequencer is stopped.");
    }
    // An empty body is a follower's probe. Without new checkpoints, its copy is not up to date.
    if (body.length == 0 && !host.isPublishing()) {
      return PeerProblems.problem(503, RefusalCodes.DISK, "The host cannot write its record.");
    }
    try {
      return switch (Statements.parse(body)) {
        case Malformed(String code, String detail) -> refusalReply(code, detail);
        case Statement statement -> submit(statement);
      };
    } catch (CompletionException e) {
      return e.getCause() instanceof NotOrderedException notOrdered
          ? PeerProblems.problem(
              notOrdered.reason() == NotOrderedException.Reason.BUSY ? 429 : 503,
              notOrdered.reason().code(),
              String.valueOf(notOrdered.getMessage()))
          : PeerProblems.problem(
              503, RefusalCodes.SEQUENCER_FAILED, "The sequencer failed. Resend the statement.");
    } catch (IOException e) {
      return recordUnreadableReply();
    }
  }

  /**
   * Handles a batch of statements, and replies with one promise. The promise is for the last
   * statement before the first one that was not recorded.
   */
  public PeerReply handleBatch(byte[] body) {
    return handleBatch(body, false);
  }

  /**
   * Handles a batch like {@link #handleBatch}, but first waits for the preceding batch of the same
   * chain. A caller sends an empty body to test whether the host supports this call, and gets
   * status 204.
   */
  public PeerReply handlePipelinedBatch(byte[] body) {
    return handleBatch(body, true);
  }

  private PeerReply handleBatch(byte[] body, boolean pipelined) {
    List<Statement> batch = StatementBatch.decode(body);
    if (batch.isEmpty()) {
      return refusalReply(
          RefusalCodes.MALFORMED, "Send an array of statements, each linked to the one before.");
    }
    List<RecordMachine.Placement.Placed> placements = intake.orderBatch(batch, pipelined);
    if (placements.isEmpty()) {
      return PeerProblems.problem(503, RefusalCodes.NOT_PLACED, "Send the first statement alone.");
    }
    try {
      String party = batch.getFirst().header().chain().party();
      return PeerReply.cose(
          200,
          intake.signPromise(party, placements.getLast().index(), placements.getLast().leaf()));
    } catch (IOException e) {
      return recordUnreadableReply();
    }
  }

  private static PeerReply recordUnreadableReply() {
    return PeerProblems.problem(
        503, RefusalCodes.DISK, "The host cannot read its record. Resend the statement.");
  }

  private PeerReply submit(Statement statement) throws IOException {
    return switch (intake.orderStatement(statement).join()) {
      case RecordMachine.Placement.Placed(long index, Optional<Hash> leaf) ->
          PeerReply.cose(200, intake.signPromise(statement.header().chain().party(), index, leaf));
      case RecordMachine.Placement.NotPlaced(String code, String detail) -> {
        if (SEQUENCE_REUSED_CODES.contains(code)) {
          host.onSequenceReused(statement);
        }
        yield refusalReply(code, detail);
      }
    };
  }

  private static PeerReply refusalReply(String code, String detail) {
    return PeerProblems.problem(isPermanentRefusal(code) ? 422 : 409, code, detail);
  }

  /**
   * Returns whether a refusal is permanent, regardless of when or in what order the statement is
   * sent.
   */
  private static boolean isPermanentRefusal(String code) {
    return PERMANENT_REFUSAL_CODES.contains(code);
  }
}
