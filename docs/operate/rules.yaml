# Alert rules for Prometheus. They expect the scrape jobs ao and ao-etcd, as in monitoring.md.
groups:
  - name: ao-orchestrator
    rules:
      - alert: AoMemberDown
        expr: up{job="ao"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer. Type `ao status`."
      - alert: AoNoLeader
        expr: max by (job, otel_scope_orchestrator) (actororchestrator_owner) == 0
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "No member of {{ $labels.otel_scope_orchestrator }} leads. Type `ao explain`."
      - alert: AoNoMembers
        expr: absent(actororchestrator_owner)
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "No member runs, so no task and no feed does. Start them."
      - alert: AoNeedsAction
        expr: max by (job, area, subject, code) (actororchestrator_alerts{severity="error", area!="task"})
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "{{ $labels.area }} {{ $labels.subject }} will not recover by itself. Type `ao status`."
      - alert: AoMemberLost
        expr: max by (job, subject) (actororchestrator_alerts{code="AO-API-9513"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.subject }} went without a drain. Start it, or type `ao member forget {{ $labels.subject }}`."
  - name: ao-tasks
    rules:
      - alert: AoTaskStands
        expr: max by (job, task, source, health) (actororchestrator_dm_subtask_health{health=~"failed|noWorker"})
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "{{ $labels.task }} on {{ $labels.source }}: {{ $labels.health }}. Type `ao task show {{ $labels.task }}`."
      - alert: AoTaskRetries
        expr: max by (job, task, source) (actororchestrator_dm_subtask_health{health="retrying"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.task }} on {{ $labels.source }} is still retrying. Type `ao task show {{ $labels.task }}`."
      - alert: AoTaskBehind
        expr: max by (job, task, source) (actororchestrator_dm_subtask_delay_seconds) > 300
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.task }} is {{ $value | humanizeDuration }} behind {{ $labels.source }}. Type `ao dm status`."
      - alert: AoLockWaits
        expr: max by (job, mode) (actororchestrator_dm_lock_age_seconds) > 600
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A schema change has waited for {{ $value | humanizeDuration }}. Type `ao lock list`."
  - name: ao-feeds
    rules:
      - alert: AoFeedFailed
        expr: max by (job, feed) (actororchestrator_feed_state{state="failed"})
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "{{ $labels.feed }} has failed. Type `ao feed show {{ $labels.feed }}`."
      - alert: AoFeedRetries
        expr: max by (job, feed) (actororchestrator_feed_state{state="warning"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.feed }} is still retrying. Type `ao feed show {{ $labels.feed }}`."
      - alert: AoFeedBehind
        expr: max by (job, feed) (actororchestrator_feed_delay_seconds) > 300
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.feed }} is {{ $value | humanizeDuration }} behind. Type `ao feed show {{ $labels.feed }}`."
  - name: ao-store
    rules:
      - alert: AoStoreDown
        expr: up{job="ao-etcd"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "etcd at {{ $labels.instance }} does not answer. Type `ao endpoint health`."
      - alert: AoStoreNoLeader
        expr: etcd_server_has_leader == 0
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "etcd at {{ $labels.instance }} has no quorum. Type `ao endpoint status`."
      - alert: AoStoreFull
        expr: etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "etcd has used {{ $value | humanizePercentage }} of its quota. Run ao store reclaim, delete keys, or raise --quota-backend-bytes."
