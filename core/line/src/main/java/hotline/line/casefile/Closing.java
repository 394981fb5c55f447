package hotline.line.casefile;

import hotline.line.base.Coded;
import hotline.line.rule.Digested;
import hotline.record.statement.StatementId;
import org.jspecify.annotations.Nullable;

/**
 * A party's statement that closes or reopens an incident or a case.
 *
 * @param words the closing note, or the reason for reopening
 * @param seat the working group seat on whose behalf the statement was made; null outside the
 *     working group
 */
public record Closing(
    Attribution said, StatementId file, Step step, String words, @Nullable String seat)
    implements Digested {
  /**
   * Whether a statement closes an incident or case for one party, closes it for all parties, or
   * reopens it.
   */
  public enum Step implements Coded {
    /**
     * The party has nothing more to add to the incident or case, but not all parties have closed it
     * yet.
     */
    CLOSE(0),
    /**
     * Every party has now closed the incident or case, and this statement came from the last of
     * them.
     */
    CLOSED(1),
    REOPEN(2);

    private final int code;

    Step(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }
  }
}
