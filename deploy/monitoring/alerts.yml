# Prometheus alert rules (docs/operate/monitoring.md). A critical alert means that users are not being served.
groups:
  - name: actors
    rules:
      - alert: ActorsProcessDown
        expr: up{job=~"actors.*"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: 'Prometheus cannot scrape {{ $labels.instance }}.'
          runbook: docs/operate/faults.md#silo-keeps-restarting

      - alert: ActorsNoServer
        expr: absent(actors_grains_up{job=~"actors.*"})
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: 'No API process is reporting its status.'
          runbook: docs/operate/faults.md#first-look

      - alert: ActorsProcessRestarting
        expr: changes(actors_process_start_time_seconds{job=~"actors.*"}[15m]) >= 3
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} keeps restarting.'
          runbook: docs/operate/faults.md#silo-keeps-restarting

      - alert: ActorsGrainsDown
        expr: actors_grains_up{job=~"actors.*"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} cannot reach any silo.'
          runbook: docs/operate/faults.md#silo-keeps-restarting

      - alert: ActorsSiloSilent
        expr: max by (job) (actors_silos{job=~"actors.*", state="silent"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'A silo exited without a graceful shutdown.'
          runbook: docs/operate/faults.md#silo-keeps-restarting

      - alert: ActorsDatabaseDown
        expr: actors_database_up{job=~"actors.*"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} cannot read or write the database.'
          runbook: docs/operate/faults.md#database-down

      - alert: ActorsRedisDown
        expr: actors_redis_up{job=~"actors.*"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} cannot read the membership from Redis.'
          runbook: docs/operate/faults.md#redis-down

      - alert: ActorsNewEpoch
        expr: time() - (max by (job) (actors_epoch_time_seconds{job=~"actors.*"}) > 0) < 3600
        labels: { severity: warning }
        annotations:
          summary: 'The database failed over or was restored, and may have lost its newest changes.'
          runbook: docs/operate/faults.md#failover-or-restore

      - alert: ActorsDiskNearlyFull
        expr: |
          actors_disk_free_bytes{job=~"actors.*"} < 1e9
          or actors_disk_free_bytes{job=~"actors.*"} < 2 * actors_database_size_bytes{job=~"actors.*"}
            unless actors_database_size_bytes{job=~"actors.*", role="api"}
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The disk of {{ $labels.instance }} is nearly full.'
          runbook: docs/operate/faults.md#full-disk

      - alert: ActorsClockWrong
        expr: abs(actors_process_time_seconds{job=~"actors.*"} - timestamp(actors_process_time_seconds{job=~"actors.*"})) > 10
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The clocks of {{ $labels.instance }} and Prometheus differ by more than 10 s.'
          runbook: docs/operate/faults.md#clock-wrong

      - alert: ActorsBackupOld
        expr: time() - max by (job) (actors_backup_time_seconds{job=~"actors.*"}) > 2 * 86400
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: 'No backup was recorded in the last two days.'
          runbook: docs/operate/faults.md#other-faults

      - alert: ActorsRequestsFailing
        expr: |
          sum by (job) (rate(http_server_request_duration_seconds_count{job=~"actors.*", http_response_status_code=~"5.."}[2m]))
          / sum by (job) (rate(http_server_request_duration_seconds_count{job=~"actors.*"}[2m])) > 0.05
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'More than 5 % of the requests fail.'
          runbook: docs/operate/faults.md#first-look

      - alert: ActorsScansUnconfirmed
        expr: sum by (job) (rate(actors_tallying_scans_total{job=~"actors.*", outcome="Unconfirmed"}[2m])) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'Check-in scans remain unconfirmed.'
          runbook: docs/operate/faults.md#other-faults

      - alert: ActorsPrintsFailing
        expr: sum by (job) (increase(actors_printing_jobs_total{job=~"actors.*", outcome=~"Failed|Stopped"}[15m])) >= 3
        labels: { severity: warning }
        annotations:
          summary: 'Print jobs are failing or stalled.'
          runbook: docs/operate/faults.md#terminal-silent

      - alert: ActorsTerminalsSilent
        expr: |
          sum by (job) (actors_printing_terminals{job=~"actors.*"}) == 0
          and sum by (job) (actors_printing_terminals{job=~"actors.*"} offset 1w) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'No print terminal is connected, although some were at this time last week.'
          runbook: docs/operate/faults.md#terminal-silent

      - alert: ActorsBigBlueButtonDown
        expr: sum by (job) (increase(actors_meetings_polls_total{job=~"actors.*", outcome="Failed"}[5m])) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'A BigBlueButton server is not responding.'
          runbook: docs/operate/faults.md#other-faults

      - alert: ActorsScheduleFailed
        expr: max by (job) (actors_permits_failed_schedules{job=~"actors.*"}) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'A scheduled permit job keeps failing.'
          runbook: docs/operate/faults.md#other-faults

      - alert: ActorsMailLate
        expr: max by (job) (actors_queue_retrying{job=~"actors.*", queue="mail"} + actors_queue_overdue{job=~"actors.*", queue="mail"}) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: 'Emails are not being sent.'
          runbook: docs/operate/faults.md#mail-not-leaving

      - alert: ActorsMailGivenUp
        expr: sum by (job) (increase(actors_mail_failed_total{job=~"actors.*"}[1h])) > 0
        labels: { severity: warning }
        annotations:
          summary: 'An email failed permanently.'
          runbook: docs/operate/faults.md#mail-not-leaving

      - alert: ActorsQueueLate
        expr: max by (job, queue) (actors_queue_overdue{job=~"actors.*", queue=~"push|webhooks|ticket_mail"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The queue "{{ $labels.queue }}" is more than 15 minutes late.'
          runbook: docs/operate/faults.md#other-faults
