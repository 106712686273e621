# A sample configuration (docs/operate/monitoring.md).
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  # Use one job per installation. Its name must begin with "actors".
  - job_name: actors
    static_configs:
      # The Prometheus:Listen address of each API process and each silo.
      - targets: ["127.0.0.1:9464"]
