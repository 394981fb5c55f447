# Prometheus alerting rules for a scrape job named "hotline". See docs/operations/monitoring.md.
groups:
  - name: hotline
    rules:
      - alert: HotlineDown
        expr: up{job="hotline"} == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "The node is not responding. Tell the duty room to use the telephone, then check the node's log."
      - alert: HotlineNotScraped
        expr: absent(up{job="hotline"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Prometheus has no scrape job named hotline, so the node is not monitored. Add the job."
      - alert: HotlineUrgentOnly
        expr: hotline_ready == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The node's record is not open, so only urgent messages work. Run hotline check."
      - alert: HotlineAlarmNotAccepted
        expr: hotline_alarms_unaccepted > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No officer has acknowledged an alarm. Call the duty room."
      - alert: HotlinePeerSilent
        expr: time() - hotline_peer_last_contact_timestamp_seconds > 60
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "The node of {{ $labels.peer }} is not responding. Call that party."
      - alert: HotlineAlarm
        expr: hotline_warning{alarm="true"}
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The warning {{ $labels.code }} is sounding an alarm in the duty room. See docs/reference/messages.md."
      - alert: HotlineWarning
        expr: hotline_warning{alarm="false"}
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The node shows the warning {{ $labels.code }}. See docs/reference/messages.md."
      - alert: HotlineNotConfirmed
        expr: hotline_record_unconfirmed_entries > 0 and changes(hotline_record_confirmed_entries[2m]) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "New entries are not being confirmed. Check that all parties' nodes are running."
      - alert: HotlineStatementsWaiting
        expr: hotline_statements_waiting > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "This node's statements are still waiting to be recorded. Run hotline status show."
      - alert: HotlineFeedDown
        expr: hotline_feed_up == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The feed {{ $labels.feed }} is not working. Run hotline feed list."
      - alert: HotlineConnectorDown
        expr: hotline_connector_up == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The connector {{ $labels.connector }} is not working. Run hotline connector list."
      - alert: HotlineCertificateEnds
        expr: hotline_certificate_expiry_timestamp_seconds{kind="node"} - time() < 14 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The node's certificate expires within 14 days and has not been renewed. Check the node's log."
      - alert: HotlineAuthorityEnds
        expr: hotline_certificate_expiry_timestamp_seconds{kind="authority"} - time() < 90 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The TLS authority of {{ $labels.owner }} expires within 90 days. See docs/operations/keys.md."
      - alert: HotlineDiskLow
        expr: hotline_disk_free_bytes < 2 * 1024 ^ 3
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Less than 2 GiB is free on the disk of the data folder. Enlarge the disk."
      - alert: HotlineDiskFills
        expr: predict_linear(hotline_disk_free_bytes[1d], 14 * 86400) < 0
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: "At the current rate, the disk of the data folder will be full within two weeks. Enlarge it."
      - alert: HotlineBackupStale
        expr: time() - hotline_last_backup_timestamp_seconds > 36 * 3600
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "No complete backup has been made for 36 hours. See docs/operations/backup.md."
      - alert: HotlineFilesUnreadable
        expr: hotline_files_readable == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk or a certificate cannot be read. Run hotline check."
      - alert: HotlineRestarts
        expr: changes(process_start_time_seconds{job="hotline"}[30m]) > 2
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The node has restarted more than twice in 30 minutes. Check the node's log."
