package hotline.node.watch.conformance;

import hotline.line.base.EntityId;
import hotline.line.base.Reference;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.node.base.Loop;
import hotline.node.config.ConformanceConfig;
import hotline.node.details.DetailExchange;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.common.StatementService;
import hotline.node.watch.WatchContext;
import hotline.node.watch.feed.LiveTraffic;
import hotline.safetynet.flight.ConformanceStatus;
import java.io.Closeable;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the other parties about this party's deviating aircraft while the record is open. It sends
 * their positions and, if so configured, reports their flights as NONCONFORMING. It sends nothing
 * while the checks use the last known flights.
 *
 * <p>This class is thread-safe.
 */
public final class DeviationReporter implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(DeviationReporter.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /** Identifies a report, which is sent once for each version and recorded state of a notice. */
  private record Report(EntityId entity, long version, long stateIndex) {}

  private final StatementService statements;
  private final WatchContext watch;
  private final LiveTraffic traffic;
  private final TelemetrySender telemetry;
  private final Loop loop;
  private final AtomicBoolean isStarted = new AtomicBoolean();

  /** The reports that have been sent and are still due. Accessed only by the loop. */
  private final Set<Report> sent = new HashSet<>();

  /** Creates the reporter without starting it. */
  public DeviationReporter(
      ServiceContext context,
      DetailExchange detailExchange,
      WatchContext watch,
      LiveTraffic traffic) {
    statements = context.statements();
    this.watch = watch;
    this.traffic = traffic;
    telemetry =
        new TelemetrySender(
            context, context.threads(), detailExchange, traffic::picture, watch::isCurrent);
    loop = context.threads().newLoop("conformance", this::sendDueReports);
  }

  /** Starts the threads, unless they are running. A node without feeds needs none. */
  public void start() {
    if (!isStarted.getAndSet(true)) {
      loop.start();
      telemetry.start();
    }
  }

  private Duration sendDueReports() {
    if (watch.config().traffic().conformance().raise() != ConformanceConfig.ReportingMode.SAY
        || !watch.isCurrent()) {
      return POLL_INTERVAL;
    }
    Set<Report> due = new HashSet<>();
    for (ConformanceStatus each : traffic.picture().flights().statuses()) {
      Notice notice = each.notice();
      // The picture can be older than the notice, above all just after the record has returned.
      if (each.proposal() == NoticeState.NONCONFORMING
          && watch.notices().find(notice.entity()).filter(notice::equals).isPresent()) {
        Report report = new Report(notice.entity(), notice.version(), notice.stateIndex());
        if (sent.contains(report) || (!loop.isClosed() && send(report))) {
          due.add(report);
        }
      }
    }
    // A report that is no longer due is forgotten, so that a later deviation is reported again.
    sent.clear();
    sent.addAll(due);
    return POLL_INTERVAL.dividedBy(traffic.feeds().playbackSpeed());
  }

  private boolean send(Report report) {
    var change =
        new NoticeBody.ChangeState(report.entity(), report.version(), NoticeState.NONCONFORMING);
    boolean isSigned = statements.submitAsync(change).isPresent();
    if (!isSigned) {
      LOG.atWarn().log("could not report {} as nonconforming", Reference.ofNotice(report.entity()));
    }
    return isSigned;
  }

  @Override
  public void close() {
    telemetry.close();
    loop.close();
  }
}
