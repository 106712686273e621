# Like alerts.test.yml, for alerts that compare with the previous week. Each sample is one hour.
rule_files: [alerts.yml]
evaluation_interval: 1h
tests:
  - interval: 1h
    input_series:
      - { series: 'actors_printing_terminals{job="actors-bad"}', values: 2x2 0x168 }
      - { series: 'actors_printing_terminals{job="actors-good"}', values: 0x170 }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="ActorsTerminalsSilent", alertstate="firing"})
        eval_time: 7d2h
        exp_samples: [{ labels: '{job="actors-bad"}', value: 1 }]
