# The servers of the directory tell of all offices. Name each at the address of its --metrics.
global:
  scrape_interval: 1m
  evaluation_interval: 1m
rule_files: [alerts.yml]
scrape_configs:
  - job_name: motcua
    static_configs:
      - targets: ["127.0.0.1:9600"]
