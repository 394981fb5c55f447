package hotline.node.service.upkeep;

import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.body.Kind;
import hotline.line.terms.Terms;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.message.StatementText;
import hotline.node.outbox.OutboxSender;
import hotline.node.record.ApplyResult;
import hotline.node.record.LocalRecord;
import hotline.node.service.common.SigningContext;
import hotline.node.service.notice.UndeclaredFlights;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Statement;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Withdraws this party's notices that the host has not ordered within the reply time set in the
 * terms. The conflict check for such a notice is out of date, so the notice must not take effect
 * later without the officer knowing. The officer is informed that the notice is not recorded, and
 * can declare it again. No other kind of statement is ever withdrawn.
 */
public final class OverdueNoticeMonitor implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(OverdueNoticeMonitor.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final SigningContext context;
  private final OutboxSender outboxSender;
  private final UndeclaredFlights undeclaredFlights;
  private final LocalRecord record;
  private final Loop loop;

  /** The listed flights that have been looked up in the record. Only the loop accesses this set. */
  private final Set<String> flightIdsLookedUpInRecord = new HashSet<>();

  /** Creates the monitor without starting it. */
  public OverdueNoticeMonitor(
      SigningContext context,
      LocalRecord record,
      Threads threads,
      OutboxSender outboxSender,
      UndeclaredFlights undeclaredFlights) {
    this.record = record;
    this.outboxSender = outboxSender;
    this.context = context;
    this.undeclaredFlights = undeclaredFlights;
    context.statements().onLateRefusal(undeclaredFlights::addRefused);
    this.loop = threads.newLoop("overdue", this::withdrawOverdueNotices);
  }

  public void start() {
    loop.start();
  }

  /** Updates the list of undeclared flights if the new entry is one of this party's notices. */
  public void onRecorded(ApplyResult.Recorded recorded) {
    Statement statement = recorded.statement();
    if (isNotice(statement) && statement.header().chain().party().equals(context.party())) {
      undeclaredFlights.onRecorded(recorded);
    }
  }

  private Duration withdrawOverdueNotices() {
    removeRecordedFlights();
    undeclaredFlights.saveIfChanged();
    Terms terms = context.terms().orElse(null);
    if (terms == null) {
      return POLL_INTERVAL;
    }
    Duration timeout = Duration.ofNanos(terms.times().replyByUs() * 1_000);
    Instant now = context.clock().instant();
    List<Statement> overdue =
        context.outbox().waitingStatements().stream()
            .filter(each ->
                isNotice(each)
                    && Micros.toInstant(each.header().timeUs()).plus(timeout).isBefore(now)
                    && !outboxSender.isPromised(each.id()))
            .toList();
    // Save the list of undeclared flights before withdrawing the notices, so that a crash cannot
    // leave a flight withdrawn without the officer being informed.
    overdue.forEach(each -> undeclaredFlights.addWithdrawn(each, timeout));
    undeclaredFlights.saveIfChanged();
    overdue.forEach(this::withdrawNotice);
    return POLL_INTERVAL;
  }

  /**
   * Removes listed flights that the record has accepted. {@link #onRecorded} misses a notice that
   * was recorded before it was listed, or just before a crash.
   */
  private void removeRecordedFlights() {
    Set<String> listedIds = undeclaredFlights.flightStatementIds();
    flightIdsLookedUpInRecord.retainAll(listedIds);
    for (String id : listedIds) {
      try {
        if (!flightIdsLookedUpInRecord.contains(id) && isStatementAcceptedInRecord(id)) {
          boolean _ = undeclaredFlights.remove(id);
        }
        flightIdsLookedUpInRecord.add(id);
      } catch (IOException e) {
        LOG.atDebug().setCause(e).log("cannot read a notice's outcome; the next round retries");
      }
    }
  }

  private boolean isStatementAcceptedInRecord(String statementId) throws IOException {
    OptionalLong index =
        StatementText.parseId(statementId).map(record::indexOf).orElse(OptionalLong.empty());
    return index.isPresent()
        && Outcome.decodeLeaf(record.outcomes().entry(index.getAsLong()))
            instanceof Decoded.Value<Outcome.Leaf>(Outcome.Leaf outcome)
        && outcome.verdict() == Verdict.ACCEPTED;
  }

  private static boolean isNotice(Statement statement) {
    return statement.header().kind() == Kind.NOTICE.code();
  }

  private void withdrawNotice(Statement notice) {
    try {
      if (outboxSender.isPromised(notice.id()) || !context.statements().withdraw(notice)) {
        undeclaredFlights.cancelWithdrawal(notice);
      }
    } catch (IOException e) {
      LOG.atError().setCause(e).log("cannot withdraw an overdue notice");
    }
  }

  @Override
  public void close() {
    loop.close();
    undeclaredFlights.saveIfChanged();
  }
}
