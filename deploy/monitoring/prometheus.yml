# An example to start from (docs/operate/monitoring.md).
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  # one job for each installation; its name begins with "actors"
  - job_name: actors
    static_configs:
      # Prometheus:Listen of each api and each silo
      - targets: ["127.0.0.1:9464"]
