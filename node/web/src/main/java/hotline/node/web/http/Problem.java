package hotline.node.web.http;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.line.rule.Refusals;
import hotline.record.statement.ChainVerdict;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An error as RFC 9457 problem details.
 *
 * @param type always {@code about:blank}, because {@code code} identifies the error
 * @param title a short description of the status
 * @param detail a sentence that tells the user what to do
 * @param code a stable identifier for programs
 * @param id the ID of the statement that was signed and refused, or null if none was signed
 * @param index that statement's index in the record, or null if it was not recorded
 */
public record Problem(
    String type,
    String title,
    int status,
    String detail,
    String code,
    @Nullable String id,
    @Nullable Long index) {
  public static final String MEDIA_TYPE = "application/problem+json";

  static final String MALFORMED_HTTP_CODE = "http-malformed";

  /**
   * The codes of refusals that are caused by a concurrent change, and are reported with HTTP status
   * 409. The request may succeed if it is repeated against the current state.
   */
  private static final Set<String> CONFLICT_CODES =
      Set.of(
          Refusals.STALE.code(),
          Refusals.STALE_TERMS.code(),
          RefusalCodes.KEY_IN_PROGRESS,
          RefusalCodes.AMENDMENT_WAITS,
          ChainVerdict.GAP,
          ChainVerdict.WRONG_PREVIOUS,
          ChainVerdict.SEQUENCE_USED);

  /**
   * The codes of refusals that are caused by the condition of a node, and are reported with HTTP
   * status 503. The same request may succeed later.
   */
  private static final Set<String> UNAVAILABLE_CODES =
      Set.of(
          RefusalCodes.BUSY,
          RefusalCodes.DISK,
          RefusalCodes.HOST_NOT_REACHED,
          RefusalCodes.NOT_KNOWN,
          RefusalCodes.PLAN_BUSY,
          RefusalCodes.SEQUENCER_FAILED,
          RefusalCodes.URGENT_ONLY);

  public static Problem of(int status, String code, String detail) {
    return new Problem("about:blank", titleForStatus(status), status, detail, code, null, null);
  }

  /** Returns the problem for a request that cannot be parsed as HTTP. */
  static Problem malformedHttp(int status) {
    return of(status, MALFORMED_HTTP_CODE, "The request is not valid HTTP/1.1.");
  }

  /** Returns the problem for a request that the node or the rules of the line refused. */
  static Problem fromRefusedReply(Reply reply) {
    int status = UNAVAILABLE_CODES.contains(reply.code()) ? 503 : 422;
    if (CONFLICT_CODES.contains(reply.code())) {
      status = 409;
    }
    return new Problem(
        "about:blank",
        titleForStatus(status),
        status,
        reply.sentence().toString(),
        reply.code(),
        reply.id(),
        reply.index());
  }

  /** Returns the problem for a refusal that was thrown, which may be for lack of memory. */
  static Problem fromRefusal(RefusedException refusal) {
    return memoryStatus(refusal)
        .map(status -> of(status, refusal.code(), refusal.reply().sentence().toString()))
        .orElseGet(() -> fromRefusedReply(refusal.reply()));
  }

  /** Returns the status of a refusal that is due to the node's load or memory. */
  public static Optional<Integer> memoryStatus(RefusedException refusal) {
    return switch (refusal.code()) {
      case RefusalCodes.BUSY -> Optional.of(503);
      case RefusalCodes.TOO_LARGE_FOR_MEMORY -> Optional.of(413);
      default -> Optional.empty();
    };
  }

  private static String titleForStatus(int status) {
    return switch (status) {
      case 400 -> "Bad request";
      case 401 -> "Not signed in";
      case 403 -> "Forbidden";
      case 404 -> "Not found";
      case 405 -> "Method not allowed";
      case 408 -> "Too slow";
      case 409 -> "Overtaken";
      case 413, 414, 431 -> "Too large";
      case 415 -> "Wrong content type";
      case 421 -> "Wrong host";
      case 422 -> "Refused by the rules";
      case 429 -> "Too many attempts";
      case 503 -> "Busy";
      default -> "Failed";
    };
  }

  public static ProblemException newException(int status, String code, CharSequence detail) {
    return of(status, code, detail.toString()).toException();
  }

  /**
   * Returns an exception that ends the request with this problem. It is used only within this
   * package.
   */
  ProblemException toException() {
    return new ProblemException(this);
  }

  /** Carries a problem to the code that writes the response. */
  @SuppressWarnings("serial") // The exception is never serialised.
  public static final class ProblemException extends RuntimeException {
    private final Problem problem;

    ProblemException(Problem problem) {
      super(problem.code(), null, false, false);
      this.problem = problem;
    }

    public Problem problem() {
      return problem;
    }
  }
}
