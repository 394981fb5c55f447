package hotline.node.record;

import hotline.node.order.NotOrdered;
import hotline.node.peer.PeerAnswers;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.StatementBatch;
import hotline.record.merkle.Hash;
import hotline.record.statement.Malformed;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** The host's answers to statements that other nodes hand in: a promise, or why there is none. */
public final class StatementCalls implements Function<byte[], PeerReply> {
  /** Codes of {@link hotline.record.statement.ChainVerdict} for a number that is taken. */
  private static final Set<String> USED = Set.of("double-used", "sequence-used");

  private final StatementIntake intake;
  private final Ordering ordering;

  /** The host's state besides ordering. */
  public interface Ordering {
    /** Whether statements are taken at all. */
    boolean isRunning();

    /** A statement whose signature holds has no place in its chain. */
    void outOfChain(Statement statement);
  }

  /** Hands in at {@code intake}. */
  public StatementCalls(StatementIntake intake, Ordering ordering) {
    this.intake = intake;
    this.ordering = ordering;
  }

  @Override
  public PeerReply apply(byte[] body) {
    if (!ordering.isRunning()) {
      return PeerAnswers.problem(503, "sequencer-stopped", "The sequencer is stopped.");
    }
    try {
      return switch (Statements.parse(body)) {
        case Malformed(String code, String sentence) -> refused(code, sentence);
        case Statement statement -> place(statement);
      };
    } catch (CompletionException failed) {
      return failed.getCause() instanceof NotOrdered not
          ? PeerAnswers.problem(
              not.why() == NotOrdered.Why.BUSY ? 429 : 503,
              not.why().code(),
              String.valueOf(not.getMessage()))
          : PeerAnswers.problem(503, "sequencer-failed", "The sequencer failed. Send it again.");
    } catch (IOException unread) {
      return unreadable();
    }
  }

  /** Answers a batch with one promise: for the last statement before any that got no place. */
  public PeerReply batch(byte[] body) {
    return batch(body, false);
  }

  /**
   * Answers like {@link #batch}, but first waits for the call that this batch continues. An empty
   * body is a probe for support, and is answered with 204.
   */
  public PeerReply nextBatch(byte[] body) {
    return body.length == 0 ? PeerReply.empty(204) : batch(body, true);
  }

  private PeerReply batch(byte[] body, boolean pipelined) {
    List<Statement> batch = StatementBatch.decode(body);
    if (batch.isEmpty()) {
      return refused("malformed", "Send an array of statements, each linked to the one before.");
    }
    List<RecordMachine.Placement.Placed> places = intake.orderBatch(batch, pipelined);
    if (places.isEmpty()) {
      return PeerAnswers.problem(503, "not-placed", "Send the first statement alone.");
    }
    try {
      String party = batch.getFirst().header().chain().party();
      return PeerReply.cose(
          200, intake.promise(party, places.getLast().index(), places.getLast().leaf()));
    } catch (IOException unread) {
      return unreadable();
    }
  }

  private static PeerReply unreadable() {
    return PeerAnswers.problem(503, "disk", "The host cannot read its record. Send it again.");
  }

  private PeerReply place(Statement statement) throws IOException {
    return switch (intake.order(statement).join()) {
      case RecordMachine.Placement.Placed(long index, Optional<Hash> leaf) ->
          PeerReply.cose(200, intake.promise(statement.header().chain().party(), index, leaf));
      case RecordMachine.Placement.NotPlaced(String code, String sentence) -> {
        if (USED.contains(code)) {
          ordering.outOfChain(statement);
        }
        yield refused(code, sentence);
      }
    };
  }

  private static PeerReply refused(String code, String sentence) {
    return PeerAnswers.problem(isOfForm(code) ? 422 : 409, code, sentence);
  }

  /** Whether a refusal is final, whatever the time or order of sending. */
  private static boolean isOfForm(String code) {
    return switch (code) {
      case "malformed", "too-large", "format-unknown", "wrong-line", "bad-signature" -> true;
      default -> false;
    };
  }
}
