# One copy of these rules serves any number of clusters: every aggregation keeps the labels job and cluster.
# The name of each scrape job must begin with "kvstore".
groups:
  - name: kvstore
    rules:
      - alert: NodeDown
        expr: up{job=~"kvstore.*"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is unreachable"
          description: "'kv cluster status' shows the cause and the next step."
      - alert: NoLeader
        expr: min by (job, cluster, instance) (kvstore_has_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} knows no leader"
          description: "Its requests are blocked. 'kv cluster status' lists the nodes that are down."
      # A shard whose series have vanished, because all three replicas are down. The rule reads its own result, so that it
      # remembers the shard for as long as the outage lasts.
      - record: shard:kvstore_vanished
        expr: >-
          max by (job, cluster, group) (last_over_time(kvstore_has_leader[1d]) or last_over_time(shard:kvstore_vanished[1d]))
          unless on (job, cluster, group) kvstore_has_leader
          and on (job, cluster) count by (job, cluster) (up{job=~"kvstore.*"} == 0) >= 3
      # Three cases: no replica of a shard knows a leader; all nodes are down; or a shard has vanished.
      - alert: QuorumLost
        expr: >-
          min by (job, cluster) (max by (job, cluster, group) (kvstore_has_leader)) == 0
          or max by (job, cluster) (up{job=~"kvstore.*"}) == 0
          or max by (job, cluster) (shard:kvstore_vanished)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Cluster {{ or $labels.cluster $labels.job }} has lost its quorum, or is unreachable"
          description: "Some or all keys are unavailable. 'kv cluster status' lists the nodes to start."
      - alert: CommitsStalled
        expr: max by (job, cluster, group) (kvstore_commit_stall_seconds) > 15
        labels: {severity: critical}
        annotations:
          summary: "A leader in cluster {{ or $labels.cluster $labels.job }} commits nothing although writes wait"
          description: "Check the disks of the nodes and the network between them. 'kv cluster status' names the leader."
      - alert: ManyElections
        expr: max by (job, cluster) (kvstore_leader_changes_total - min_over_time(kvstore_leader_changes_total[15m])) >= 3
        labels: {severity: warning}
        annotations:
          summary: "A leader in cluster {{ or $labels.cluster $labels.job }} has changed three times in 15 minutes"
          description: "Check fsync latency, round-trip times and the load of the machines."
      - alert: NodeBehind
        expr: max by (job, cluster, instance) (kvstore_entries_behind) > 10000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lags behind its leader"
          description: "Check its disk and network. The cluster may not survive the loss of another node."
      - alert: DiskLow
        expr: >-
          kvstore_disk_free_bytes / kvstore_disk_size_bytes < 0.2
          or predict_linear(kvstore_disk_free_bytes[1h], 4 * 3600) < 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is nearly full, or will be in four hours"
          description: "Free disk space, or delete keys. With full disks, the cluster rejects puts."
      - alert: SlowDisk
        expr: histogram_quantile(0.99, rate(kvstore_fsync_duration_seconds_bucket[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is slow"
          description: "It may delay writes. If the node is a leader, run 'kv cluster move-leader'."
      # Invalid and unauthorized requests are the client's fault, and do not count.
      - alert: RequestsFail
        expr: >-
          sum by (job, cluster) (rate(kvstore_requests_failed_total{reason!~"invalid|denied|unsupported|snapshot_gone"}[5m]))
          / sum by (job, cluster) (rate(kvstore_request_duration_seconds_count[5m])) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "More than 1 % of the requests to cluster {{ or $labels.cluster $labels.job }} fail"
          description: "The dashboard shows the reasons, and 'kv cluster status' the next step."
      - alert: ReplicasDiffer
        expr: kvstore_replicas_differ > 0
        labels: {severity: critical}
        annotations:
          summary: "Replicas in cluster {{ or $labels.cluster $labels.job }} have diverged"
          description: "Run 'kv cluster check', and keep a copy of each directory before you replace a node."
      - alert: ReplicaDamaged
        expr: kvstore_replica_damaged > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has a damaged replica of group {{ $labels.group }}: {{ $labels.file }} is corrupt"
          description: "The repair is automatic; 'kv cluster status' shows whether it is waiting for something."
      - alert: DiskStalled
        expr: kvstore_disk_stalled > 0
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} does not respond, so its replicas count toward no quorum"
          description: "Check the disk, and replace the node if the disk does not recover."
      - alert: DiskCorruptsFiles
        expr: sum by (job, cluster, instance) (increase(kvstore_replica_repairs_total[1d])) > 1.5
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has needed several repairs within a day"
          description: "Its disk may be failing. 'kv cluster status' names the files; replace the disk or the node."
      - alert: TransactionStuck
        expr: max by (job, cluster, group) (kvstore_oldest_lock_seconds) > 30
        labels: {severity: critical}
        annotations:
          summary: "An unresolved transaction blocks keys in cluster {{ or $labels.cluster $labels.job }}"
          description: "It resolves once its home shard has a reachable leader. 'kv cluster status' shows which nodes to start."
      - alert: CertificateExpires
        expr: kvstore_certificate_expiry_timestamp_seconds - time() < 21 * 86400
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.instance }} expires within three weeks"
          description: "'kv cluster status' shows which. For the node's own, run 'kv certs renew HOST' and copy the directory to the node."
      - alert: RestoreUnfinished
        expr: min by (job, cluster) (kvstore_restore_phase{phase="serving"}) == 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "Cluster {{ or $labels.cluster $labels.job }} serves no clients until a restore is complete"
          description: "'kv cluster status' shows the progress. If 'kv restore --into-empty' has stopped, run it again."
      - alert: BackupOld
        expr: time() - max by (job, cluster) (kvstore_last_backup_timestamp_seconds) > 26 * 3600
        labels: {severity: warning}
        annotations:
          summary: "Cluster {{ or $labels.cluster $labels.job }} has no backup from the last 26 hours"
          description: "Run 'kv backup TARGET', and find out why the scheduled backup did not run."
