package hotline.node.web;

import hotline.node.api.Reply;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An error as RFC 9457 problem details.
 *
 * @param type {@code about:blank}: the code says which it is
 * @param title the meaning of the status
 * @param detail one sentence for a person, which says what to do
 * @param code stable, for programs
 * @param id the statement that was signed and refused; null if none was
 * @param index its place in the record; null if it has none
 */
record Problem(
    String type,
    String title,
    int status,
    String detail,
    String code,
    @Nullable String id,
    @Nullable Long index) {
  static final String MEDIA_TYPE = "application/problem+json";

  static final String NOT_HTTP = "http-malformed";

  /** Refusals that a second attempt on newer state may pass. */
  private static final Set<String> CONFLICTS =
      Set.of("stale", "stale-terms", "gap", "wrong-previous", "sequence-used");

  static Problem of(int status, String code, String detail) {
    return new Problem("about:blank", title(status), status, detail, code, null, null);
  }

  /** An unreadable request. The rest of its connection is ignored. */
  static Problem notHttp(int status) {
    return of(status, NOT_HTTP, "This is no HTTP/1.1 request as this node takes them.");
  }

  /** A refusal by the rules of the line. */
  static Problem refused(Reply said) {
    int status = said.code().equals("not-known") ? 503 : 422;
    if (CONFLICTS.contains(said.code())) {
      status = 409;
    }
    return new Problem(
        "about:blank",
        title(status),
        status,
        said.sentence().toString(),
        said.code(),
        said.id(),
        said.index());
  }

  private static String title(int status) {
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

  static ProblemException refusal(int status, String code, CharSequence detail) {
    return of(status, code, detail.toString()).refusal();
  }

  /** Ends the handling of a request with this problem; thrown and caught in this package only. */
  ProblemException refusal() {
    return new ProblemException(this);
  }

  /** Carries a problem to where answers are written. */
  @SuppressWarnings("serial") // never leaves the thread
  static final class ProblemException extends RuntimeException {
    private final Problem problem;

    ProblemException(Problem problem) {
      super(problem.code(), null, false, false);
      this.problem = problem;
    }

    Problem problem() {
      return problem;
    }
  }
}
