# Alerts for the metrics of "recover backup verify --metrics". Name this file in Prometheus's rule_files.
groups:
  - name: cluster-recovery-backup
    rules:
      - alert: ClusterBackupBad
        expr: cluster_recovery_backup_verified == 0 or cluster_recovery_backup_gaps > 0
        labels: {severity: critical}
        annotations:
          summary: "The newest backup of the cluster {{ $labels.cluster_uid }} has failed its verification, or lacks a file."
      - alert: ClusterBackupNotVerified
        # The metrics keep their values if "verify" does not run at all.
        expr: >-
          time() - cluster_recovery_backup_check_timestamp_seconds > 26 * 3600
          or absent(cluster_recovery_backup_check_timestamp_seconds)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "No backup was verified in the last day."
