# promtool test rules alerts.test.yml
# Each alert must fire for the job actors-bad, but not for actors-good, which is healthy or has only a transient fault.
# Each sample is one minute.
rule_files: [alerts.yml]
tests:
  - interval: 1m
    input_series:
      - { series: 'up{job="actors-bad"}', values: 0x60 }
      - { series: 'up{job="actors-good"}', values: 1x58 0 0 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsProcessDown", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series: []
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsNoServer", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_process_start_time_seconds{job="actors-bad"}', values: 1x55 2 3 4 4 4 }
      - { series: 'actors_process_start_time_seconds{job="actors-good"}', values: 1x55 2x4 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsProcessRestarting", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_grains_up{job="actors-bad"}', values: 0x60 }
      - { series: 'actors_grains_up{job="actors-good"}', values: 1x59 0 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsGrainsDown", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_silos{job="actors-bad", state="silent"}', values: 1x60 }
      - { series: 'actors_silos{job="actors-good", state="silent"}', values: 0x58 1 1 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsSiloSilent", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_database_up{job="actors-bad"}', values: 0x60 }
      - { series: 'actors_database_up{job="actors-good"}', values: 1x59 0 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsDatabaseDown", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_disk_free_bytes{job="actors-bad"}', values: 3e9x60 }
      - { series: 'actors_disk_free_bytes{job="actors-good"}', values: 5e9x60 }
      - { series: 'actors_database_size_bytes{job="actors-bad"}', values: 2e9x60 }
      - { series: 'actors_database_size_bytes{job="actors-good"}', values: 2e9x60 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsDiskNearlyFull", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_process_time_seconds{job="actors-bad"}', values: -30+60x60 }
      - { series: 'actors_process_time_seconds{job="actors-good"}', values: 1+60x60 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsClockWrong", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_backup_time_seconds{job="actors-bad"}', values: -180000x60 }
      - { series: 'actors_backup_time_seconds{job="actors-good"}', values: -90000x60 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsBackupOld", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'http_server_request_duration_seconds_count{job="actors-bad", http_response_status_code="503"}', values: _x50 1+10x10 }
      - { series: 'http_server_request_duration_seconds_count{job="actors-good", http_response_status_code="503"}', values: 0+1x60 }
      - { series: 'http_server_request_duration_seconds_count{job="actors-bad", http_response_status_code="200"}', values: 0+100x60 }
      - { series: 'http_server_request_duration_seconds_count{job="actors-good", http_response_status_code="200"}', values: 0+100x60 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsRequestsFailing", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_tallying_scans_total{job="actors-bad", outcome="Unconfirmed"}', values: 0+1x60 }
      - { series: 'actors_tallying_scans_total{job="actors-good", outcome="Unconfirmed"}', values: 0x55 9x4 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsScansUnconfirmed", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_printing_jobs_total{job="actors-bad", outcome="Failed"}', values: 0x55 3x4 }
      - { series: 'actors_printing_jobs_total{job="actors-good", outcome="Failed"}', values: 0x55 1x4 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsPrintsFailing", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_meetings_polls_total{job="actors-bad", outcome="Failed"}', values: 0+1x60 }
      - { series: 'actors_meetings_polls_total{job="actors-good", outcome="Failed"}', values: 0x55 2x4 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsBigBlueButtonDown", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_permits_failed_schedules{job="actors-bad"}', values: 1x60 }
      - { series: 'actors_permits_failed_schedules{job="actors-good"}', values: 0x55 1x4 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsScheduleFailed", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_queue_retrying{job="actors-bad", queue="mail"}', values: 0x60 }
      - { series: 'actors_queue_retrying{job="actors-good", queue="mail"}', values: 0x50 1x9 }
      - { series: 'actors_queue_overdue{job="actors-bad", queue="mail"}', values: 1x60 }
      - { series: 'actors_queue_overdue{job="actors-good", queue="mail"}', values: 0x60 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsMailLate", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_mail_failed_total{job="actors-bad"}', values: 0x59 1 }
      - { series: 'actors_mail_failed_total{job="actors-good"}', values: 4x60 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsMailGivenUp", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_queue_overdue{job="actors-bad", queue="push"}', values: 1x60 }
      - { series: 'actors_queue_overdue{job="actors-good", queue="push"}', values: 0x60 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsQueueLate", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_epoch_time_seconds{job="actors-bad"}', values: 0x110 6600x9 }
      - { series: 'actors_epoch_time_seconds{job="actors-good"}', values: 60x120 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsNewEpoch", alertstate="firing"})
        eval_time: 2h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'actors_redis_up{job="actors-bad"}', values: 0x60 }
      - { series: 'actors_redis_up{job="actors-good"}', values: 1x59 0 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsRedisDown", alertstate="firing"})
        eval_time: 1h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
