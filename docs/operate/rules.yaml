# Alert rules for Prometheus. They expect the scrape jobs ao and ao-etcd, as in monitoring.md.
# One failure fires one rule: "unless" leaves out a symptom whose cause has a rule of its own.
groups:
  - name: ao-orchestrator
    rules:
      - alert: AoMemberDown
        expr: >-
          up{job="ao"} == 0 and on () actororchestrator_owner unless on ()
          count(up{job="ao"} == 0) <= count(max by (subject) (actororchestrator_alerts{code="AO-API-9513"}))
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not responding. Run `ao status`."
      - alert: AoMemberLost
        expr: max by (job, subject) (actororchestrator_alerts{code="AO-API-9513"})
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Member {{ $labels.subject }} stopped unexpectedly. Start it, or run `ao member forget {{ $labels.subject }}`."
      - alert: AoNoLeader
        expr: >-
          max by (job, otel_scope_orchestrator) (actororchestrator_owner) == 0
          unless on () max(etcd_server_has_leader) == 0
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "{{ $labels.otel_scope_orchestrator }} has no leader. Run `ao explain`."
      - alert: AoNoMembers
        expr: absent(actororchestrator_owner)
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "No member is running, so all jobs, tasks and feeds are down. Start the members."
      - alert: AoNeedsAction
        expr: >-
          max by (job, area, subject, code)
          (actororchestrator_alerts{severity="error", area!~"job|entity|task|changefeed|election"})
          unless on () max(etcd_server_has_leader) == 0
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "{{ $labels.area }} {{ $labels.subject }} needs manual intervention. Run `ao status`."
      - alert: AoBinlogExpires
        expr: max by (job, area, subject) (actororchestrator_alerts{code=~"AO-MST-4321|AO-CAP-8103"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The source may soon purge the binlog that {{ $labels.subject }} needs. `ao status` shows the time left."
  - name: ao-jobs
    rules:
      - alert: AoJobFailed
        expr: max by (job, subject, code) (actororchestrator_alerts{area="job", severity="error", code!~"AO-JOB-033[12]"})
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "Job {{ $labels.subject }} has failed, is stuck, or has been retrying for an hour. Run `ao job list`."
      - alert: AoJobNotRunning
        expr: max by (job, subject) (actororchestrator_alerts{area="job", severity="warning", code!~"AO-JOB-033[3567]|AO-JOB-034[0345]"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Job {{ $labels.subject }} is still retrying or waiting to be scheduled. Run `ao job list`."
      - alert: AoDeliveriesFail
        expr: max by (job, subject) (actororchestrator_alerts{code="AO-JOB-0331"})
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "A command or reminder of job {{ $labels.subject }} keeps failing. `ao status` shows the error."
      - alert: AoDeadLetters
        expr: max by (job, subject) (actororchestrator_alerts{code="AO-JOB-0332"})
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "Job {{ $labels.subject }} has dead letters. Run `ao inbox list`."
      - alert: AoCommandsWait
        expr: >-
          max by (job, subject) (actororchestrator_alerts{code="AO-JOB-0333"})
          unless on (job, subject) actororchestrator_alerts{area="job", code!~"AO-JOB-033[123567]|AO-JOB-034[045]"}
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Commands or reminders of job {{ $labels.subject }} have waited for five minutes. Run `ao inbox list`."
      - alert: AoInboxNearlyFull
        expr: max by (job, subject, code) (actororchestrator_alerts{code=~"AO-JOB-033[567]"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.subject }} has used four fifths of a limit for commands. Run `ao status`."
      - alert: AoIdsGrow
        expr: max by (job, subject, code) (actororchestrator_alerts{code=~"AO-JOB-035[23]"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The ids of {{ $labels.subject }} will soon not fit into etcd or the hosts. Run `ao status`."
      - alert: AoStoreNotCompacted
        expr: max by (job) (actororchestrator_alerts{code="AO-TRE-2713"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "etcd grows without being compacted. Start it with --auto-compaction-retention=5m."
      - alert: AoCommandsUndelivered
        expr: max by (job, subject, code) (actororchestrator_alerts{code=~"AO-JOB-034[45]"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.subject }} has commands for jobs that are full, absent or finished. Run `ao status`."
      - alert: AoScheduleFailed
        expr: max by (job, subject) (actororchestrator_alerts{code="AO-JOB-0340"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A run of {{ $labels.subject }} is failing or has failed. Run `ao schedule show {{ $labels.subject }}`."
      - alert: AoScheduleHangs
        expr: max by (job, subject) (actororchestrator_alerts{code="AO-JOB-0343"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A run of {{ $labels.subject }} seems to hang. Run `ao schedule show {{ $labels.subject }}`."
  - name: ao-tasks
    rules:
      - alert: AoTaskStands
        expr: >-
          max by (job, task) (label_replace(
          actororchestrator_alerts{area="task", severity="error", code!="AO-MST-4320"}, "task", "$1", "subject", "(.*)"))
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "Task {{ $labels.task }} has failed, has no worker, or has been retrying for an hour. Run `ao task show {{ $labels.task }}`."
      - alert: AoTaskDiffers
        expr: max by (job, subject) (actororchestrator_alerts{code="AO-MST-4320"})
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "The target of task {{ $labels.subject }} differs from its source. Run `ao task verify {{ $labels.subject }}`."
      - alert: AoTaskRetries
        expr: >-
          max by (job, task, source) (actororchestrator_dm_subtask_health{health="retrying"})
          unless on (job, task) label_replace(
          actororchestrator_alerts{area="task", severity="error", code!="AO-MST-4320"}, "task", "$1", "subject", "(.*)")
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Task {{ $labels.task }} on {{ $labels.source }} is still retrying. Run `ao task show {{ $labels.task }}`."
      - alert: AoTaskBehind
        expr: >-
          max by (job, task, source) (actororchestrator_dm_subtask_delay_seconds) > 300
          unless on (job, task, source) actororchestrator_dm_subtask_health{health=~"failed|noWorker|retrying"}
          unless on (job, task, source) (actororchestrator_dm_subtask_health{health="waiting"}
          and on (job) actororchestrator_dm_lock_age_seconds > 0)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Task {{ $labels.task }} is {{ $value | humanizeDuration }} behind source {{ $labels.source }}. Run `ao dm status`."
      - alert: AoLockWaits
        expr: >-
          max by (job, mode) (actororchestrator_dm_lock_age_seconds) > 600
          unless on (job) actororchestrator_alerts{area="lock", severity="error"}
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A schema change has been waiting for {{ $value | humanizeDuration }}. Run `ao lock list`."
  - name: ao-feeds
    rules:
      - alert: AoFeedFailed
        expr: >-
          max by (job, feed) (label_replace(
          actororchestrator_alerts{area="changefeed", severity="error"}, "feed", "$1", "subject", "(.*)"))
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "Feed {{ $labels.feed }} has failed, has no worker, or has been retrying for an hour. Run `ao feed show {{ $labels.feed }}`."
      - alert: AoFeedRetries
        expr: >-
          max by (job, feed) (actororchestrator_feed_state{state="warning"})
          unless on (job, feed) label_replace(actororchestrator_alerts{area="changefeed", severity="error"}
          or actororchestrator_alerts{code="AO-CAP-8103"}, "feed", "$1", "subject", "(.*)")
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Feed {{ $labels.feed }} is still retrying. Run `ao feed show {{ $labels.feed }}`."
      - alert: AoFeedBehind
        expr: >-
          max by (job, feed) (actororchestrator_feed_delay_seconds) > 300
          unless on (job, feed) actororchestrator_feed_state{state=~"failed|warning"}
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Feed {{ $labels.feed }} is {{ $value | humanizeDuration }} behind. Run `ao feed show {{ $labels.feed }}`."
  - name: ao-store
    rules:
      - alert: AoStoreDown
        expr: up{job="ao-etcd"} == 0 unless on () max(etcd_server_has_leader) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "etcd at {{ $labels.instance }} is not responding. Run `ao endpoint health`."
      - alert: AoStoreNoLeader
        expr: etcd_server_has_leader == 0
        for: 1m
        labels: {severity: error}
        annotations:
          summary: "etcd at {{ $labels.instance }} has no quorum. Run `ao endpoint status`."
      - alert: AoStoreRedundancy
        expr: max by (job, subject) (actororchestrator_alerts{code="AO-ORC-0113"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "etcd has reduced redundancy: member {{ $labels.subject }} is not voting. Run `ao store member list`."
      - alert: AoStoreFull
        expr: >-
          (etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.8
          or on () max by (job) (actororchestrator_alerts{code="AO-JOB-0314"}))
          unless on () actororchestrator_alerts{code="AO-ETC-0522"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "etcd has used over 80% of its quota. Run `ao store reclaim`, delete keys, or raise --quota-backend-bytes."
      - alert: AoCertificateExpires
        expr: max by (job, subject) (actororchestrator_alerts{code="AO-ORC-0114", severity="warning"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A certificate for etcd ({{ $labels.subject }}) expires within 14 days. Renew it."
