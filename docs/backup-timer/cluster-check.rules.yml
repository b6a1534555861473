# Alerts for the metrics of "recover check --metrics". Name this file in Prometheus's rule_files.
groups:
  - name: cluster-recovery-check
    rules:
      - alert: ClusterRecoveryNotReady
        expr: cluster_recovery_check_ready == 0 and cluster_recovery_check_undecided == 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "A recovery of {{ $labels.site }} ({{ $labels.file }}) would be refused, or fail."
      - alert: ClusterRecoveryCheckFailed
        expr: cluster_recovery_check_undecided == 1
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "The recovery of {{ $labels.site }} ({{ $labels.file }}) could not be checked."
      - alert: ClusterRecoveryStartNotProven
        expr: cluster_recovery_check_unproven_starts > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "An etcd of {{ $labels.site }} ({{ $labels.file }}) may not start again."
      - alert: ClusterRecoveryCheckStale
        expr: time() - cluster_recovery_check_timestamp_seconds > 26 * 3600 or absent(cluster_recovery_check_timestamp_seconds)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "No recovery was checked in the last 26 hours."
      - alert: ClusterRecoveryNotProven
        expr: count by (instance, site, file) (cluster_recovery_check_answer{answer="not_proven"})
        for: 15m
        labels: {severity: info}
        annotations:
          summary: "Some recoveries of {{ $labels.site }} ({{ $labels.file }}) are not proven."
      - alert: ClusterRecoveryWarnings
        expr: cluster_recovery_check_warnings > 0
        for: 15m
        labels: {severity: info}
        annotations:
          summary: "The check of {{ $labels.site }} ({{ $labels.file }}) has warnings, such as certificates that end soon."
