package hotline.node.wiring;

import hotline.api.BuildInfo;
import hotline.api.query.ConnectorApi.ConnectorState;
import hotline.api.query.ConnectorApi.ConnectorStatus;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.query.IfRecordOpen;
import hotline.api.view.CheckState;
import hotline.api.view.Views;
import hotline.api.view.traffic.FeedState;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.base.EntryCounts;
import hotline.node.config.NodeConfig;
import hotline.node.store.LastBackup;
import hotline.node.store.StoredFiles;
import hotline.node.tls.CertificateExpiry;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes a node's Prometheus metrics at each scrape. They contain no statement text and no
 * positions.
 */
final class NodeMetrics {
  private static final Logger LOG = LoggerFactory.getLogger(NodeMetrics.class);

  private final NodeConfig config;
  private final NodeWiring wiring;
  private final EntryCounts entryCounts;

  NodeMetrics(NodeConfig config, NodeWiring wiring, EntryCounts entryCounts) {
    this.config = config;
    this.wiring = wiring;
    this.entryCounts = entryCounts;
  }

  /** Returns all metrics. Scrapes run one at a time, so that they use at most one core. */
  synchronized String scrape() {
    MetricsText out = new MetricsText();
    boolean ready = wiring.api().urgentOnly().isEmpty();
    Views.Line line = wiring.api().line();
    BuildInfo build = BuildInfo.CURRENT;
    out.beginMetric("hotline_build_info", "Always 1.")
        .addSample(
            1,
            "version",
            build.version(),
            "commit",
            build.commit(),
            "party",
            line.party(),
            "node",
            line.node());
    out.beginMetric("hotline_ready", "1 if the record is open, 0 if only urgent messages work.")
        .addSample(ready ? 1 : 0);
    out.beginMetric("hotline_alarms_unaccepted", "Alarms that no officer has acknowledged.")
        .addSample(line.unacceptedAlarms());
    out.beginMetric("hotline_recorded_total", "Entries recorded.")
        .addSample(entryCounts.recorded());
    out.beginMetric("hotline_refused_total", "Entries refused by a rule.")
        .addSample(entryCounts.refused());
    out.beginMetric(
        "hotline_peer_last_contact_timestamp_seconds",
        "When a party's node last answered; 0 if not since the start.");
    wiring
        .peerMonitor()
        .lastAnswerTimes()
        .forEach((peer, time) -> out.addSample(time.getEpochSecond(), "peer", peer));
    writeWarningMetrics(out, line.troubles());
    writeHealthCheckMetrics(out, wiring.api().health().checks());
    writeConnectorMetrics(out, wiring.api().connectors().connectorStatuses());
    // The following metrics are omitted while the record is unavailable, because a value of 0 would
    // look healthy.
    if (ready) {
      writeRecordMetrics(out, line);
      writeFeedMetrics(out, IfRecordOpen.queryOrEmptyList(() -> wiring.api().traffic().feeds()));
    }
    writeDiskAndCertificateMetrics(out);
    out.beginMetric(
            "hotline_last_backup_timestamp_seconds",
            "When the last complete backup was made; 0 if none is known.")
        .addSample(
            LastBackup.read(config.data()).map(last -> last.time().getEpochSecond()).orElse(0L));
    writeProcessMetrics(out);
    return out.toString();
  }

  private static void writeWarningMetrics(MetricsText out, List<Views.Trouble> activeWarnings) {
    Map<String, Boolean> isAlarmByCode = new TreeMap<>();
    activeWarnings.forEach(
        each -> isAlarmByCode.merge(metricCodeOf(each.code()), each.alarm(), Boolean::logicalOr));
    out.beginMetric("hotline_warning", "1 for each warning that is shown now.");
    isAlarmByCode.forEach(
        (code, alarm) -> out.addSample(1, "code", code, "alarm", alarm.toString()));
  }

  /** Removes a statement's id from a warning's code, because each label value is a new series. */
  static String metricCodeOf(String warningCode) {
    return warningCode.replaceFirst("^(unheard|former-stop)-[0-9a-f]+$", "$1");
  }

  private static void writeHealthCheckMetrics(MetricsText out, List<HealthCheck> allChecks) {
    List<HealthCheck> checks =
        allChecks.stream().filter(check -> check.state() != CheckState.NOT_APPLICABLE).toList();
    out.beginMetric("hotline_check_healthy", "1 if a health check has recent positive evidence.");
    checks.forEach(check -> out.addSample(check.passed() ? 1 : 0, prometheusLabels(check)));
    out.beginMetric("hotline_check_evidence_age_seconds", "Age of the evidence of a health check.");
    for (HealthCheck check : checks) {
      if (check.evidenceAgeMs() != null) {
        out.addSample(check.evidenceAgeMs() / 1e3, prometheusLabels(check));
      }
    }
  }

  private static String[] prometheusLabels(HealthCheck check) {
    return new String[] {
      "check", check.name().name().toLowerCase(Locale.ROOT), "subject", check.subject()
    };
  }

  private static void writeRecordMetrics(MetricsText out, Views.Line line) {
    Views.RecordState record = line.record();
    out.beginMetric("hotline_record_entries", "Entries in the record.").addSample(record.size());
    out.beginMetric(
            "hotline_record_confirmed_entries", "Entries that enough parties have cosigned.")
        .addSample(record.confirmedSize());
    out.beginMetric(
            "hotline_record_unconfirmed_entries", "Entries that are waiting for cosignatures.")
        .addSample(
            line.urgentProfile() == null ? Math.max(0, record.size() - record.confirmedSize()) : 0);
    out.beginMetric(
            "hotline_statements_waiting", "This node's statements that are not recorded yet.")
        .addSample(line.outbox().waiting());
  }

  private static void writeFeedMetrics(MetricsText out, List<TrafficViews.Feed> allFeeds) {
    out.beginMetric("hotline_feed_up", "1 if a feed runs without a warning.");
    for (TrafficViews.Feed feed : allFeeds) {
      boolean up = feed.state() == FeedState.RUNNING && feed.trouble() == null;
      out.addSample(up ? 1 : 0, "feed", feed.name());
    }
    out.beginMetric("hotline_feed_reports_total", "Reports received.");
    allFeeds.forEach(feed -> out.addSample(feed.reports(), "feed", feed.name()));
    out.beginMetric("hotline_feed_dropped_total", "Reports dropped because they came too fast.");
    allFeeds.forEach(feed -> out.addSample(feed.dropped(), "feed", feed.name()));
    out.beginMetric("hotline_feed_rejected_total", "Input that could not be used.");
    for (TrafficViews.Feed feed : allFeeds) {
      out.addSample(
          feed.rejects().stream().mapToLong(TrafficViews.Count::count).sum(), "feed", feed.name());
    }
  }

  private static void writeConnectorMetrics(MetricsText out, List<ConnectorStatus> all) {
    out.beginMetric("hotline_connector_up", "1 if a connector can reach its destination.");
    for (ConnectorStatus each : all) {
      int up = each.state() == ConnectorState.WORKING ? 1 : 0;
      out.addSample(up, "connector", each.name(), "kind", each.kind());
    }
    out.beginMetric("hotline_connector_sent_total", "Messages sent.");
    all.forEach(each -> out.addSample(each.sent(), "connector", each.name()));
    out.beginMetric("hotline_connector_failed_total", "Attempts that failed.");
    all.forEach(each -> out.addSample(each.failed(), "connector", each.name()));
    out.beginMetric("hotline_connector_dropped_total", "Messages that were given up.");
    all.forEach(each -> out.addSample(each.dropped(), "connector", each.name()));
  }

  private void writeDiskAndCertificateMetrics(MetricsText out) {
    boolean readable = true;
    try {
      FileStore disk = Files.getFileStore(config.data());
      out.beginMetric("hotline_disk_free_bytes", "Free space for the data folder.")
          .addSample(disk.getUsableSpace());
      out.beginMetric("hotline_disk_size_bytes", "Size of the data folder's disk.")
          .addSample(disk.getTotalSpace());
      out.beginMetric(
          "hotline_certificate_expiry_timestamp_seconds", "When a TLS certificate expires.");
      for (CertificateExpiry each : CertificateExpiry.listAll(config)) {
        out.addSample(
            each.expiresAt().getEpochSecond(), "owner", each.party(), "kind", each.kind());
      }
    } catch (IOException e) {
      readable = false;
      LOG.atWarn()
          .addKeyValue("error", StoredFiles.describeFileError(e))
          .log("some metrics are missing");
    }
    out.beginMetric("hotline_files_readable", "0 if the disk or a certificate cannot be read.")
        .addSample(readable ? 1 : 0);
  }

  private static void writeProcessMetrics(MetricsText out) {
    Runtime runtime = Runtime.getRuntime();
    out.beginMetric("hotline_heap_used_bytes", "Java heap in use.")
        .addSample(runtime.totalMemory() - runtime.freeMemory());
    out.beginMetric("hotline_heap_max_bytes", "Limit of the Java heap.")
        .addSample(runtime.maxMemory());
    ProcessHandle.Info process = ProcessHandle.current().info();
    out.beginMetric("process_start_time_seconds", "When the process started.");
    process.startInstant().ifPresent(start -> out.addSample(start.getEpochSecond()));
    out.beginMetric("process_cpu_seconds_total", "CPU time used.");
    process.totalCpuDuration().ifPresent(time -> out.addSample(time.toMillis() / 1e3));
  }
}
