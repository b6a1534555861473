# Alerts for the metrics of "recover backup follow --metrics". Name this file in Prometheus's rule_files.
groups:
  - name: cluster-recovery-follow
    rules:
      - alert: ClusterChangesNotSaved
        # A follower saves a point each minute, also if nothing changes. With two, the better one counts.
        expr: time() - max by (cluster_uid) (cluster_recovery_follow_saved_timestamp_seconds) > 120
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "No change of the cluster {{ $labels.cluster_uid }} was saved for {{ $value | humanizeDuration }}."
      - alert: ClusterFollowerAbsent
        expr: absent(cluster_recovery_follow_saved_timestamp_seconds)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "No follower writes metrics."
