package hotline.node.outbox;

import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.WatchBody;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import java.util.List;
import java.util.stream.Stream;

/**
 * The statements in the outbox by which an officer takes or hands over the watch. They apply in
 * this party's room before they are recorded, so that officers can change while the host is down.
 *
 * <p>An instance lasts as long as the node, and is read without a lock. The name of the officer who
 * acknowledges a STOP therefore depends neither on the disk nor on the record being open.
 */
public final class WaitingWatches {
  /** A taking or a handover, with its signing time in µs since 1970 UTC. */
  public record Change(WatchBody body, Mode mode, long signedUs) {}

  private volatile List<Change> changes = List.of();

  static boolean isWatchStatement(Statement statement) {
    long kind = statement.header().kind();
    return kind == Kind.WATCH_TAKE.code() || kind == Kind.WATCH_HANDOVER.code();
  }

  void replaceWith(Stream<Statement> waiting) {
    changes =
        waiting
            .filter(WaitingWatches::isWatchStatement)
            .flatMap(each ->
                Body.of(each, WatchBody.class).stream()
                    .map(body -> new Change(body, each.header().mode(), each.header().timeUs())))
            .toList();
  }

  /** Returns the changes at one of this party's posts, in the order in which they were signed. */
  public List<Change> at(String post, Mode mode) {
    return changes.stream()
        .filter(each -> each.body().post().equals(post) && each.mode() == mode)
        .toList();
  }
}
