package hotline.node.urgent;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The urgent messages that are not settled, so that a page need not read all history. Thread-safe.
 */
public final class OpenAlarms {
  /** Other parties' alarms that came in time to alarm; guarded by this, as is the one below. */
  private final Map<StatementId, UrgentLane.Arrived> theirs = new LinkedHashMap<>();

  private final Map<StatementId, Statement> ours = new LinkedHashMap<>();

  /** To whom each of {@link #ours} was sent, with or without success. Guarded by this. */
  private final Map<StatementId, Set<String>> tried = new HashMap<>();

  synchronized void comes(UrgentStore.Received received) {
    if (!received.late()) {
      received
          .arrived()
          .filter(each -> each.body() instanceof MessageBody.Message)
          .ifPresent(each -> theirs.put(each.statement().id(), each));
    }
  }

  synchronized void said(Statement own) {
    if (Kind.ofCode(own.header().kind()).filter(Kind::isMessage).isPresent()) {
      ours.put(own.id(), own);
    }
  }

  synchronized boolean isOpen(StatementId message) {
    return theirs.containsKey(message);
  }

  /** Those of other parties, oldest first. */
  public synchronized List<UrgentLane.Arrived> theirs() {
    return List.copyOf(theirs.values());
  }

  /** Own ones, oldest first. */
  public synchronized List<Statement> ours() {
    return List.copyOf(ours.values());
  }

  /** A try to bring a statement to {@code party} is over. */
  synchronized void tried(StatementId own, String party) {
    if (ours.containsKey(own)) {
      tried.computeIfAbsent(own, _ -> new HashSet<>()).add(party);
    }
  }

  /** The parties to which an own message was sent at least once, whether it came there or not. */
  public synchronized Set<String> tried(StatementId message) {
    return Set.copyOf(tried.getOrDefault(message, Set.of()));
  }

  /** Nobody has to do anything about a message any more, whatever comes. */
  public synchronized void settled(StatementId message) {
    theirs.remove(message);
    ours.remove(message);
    tried.remove(message);
  }
}
