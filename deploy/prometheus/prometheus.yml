# Scrapes the operators' listeners of three nodes on one machine; put your own addresses here.
global:
  scrape_interval: 5s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: usher
    static_configs:
      - targets: ["127.0.0.1:9101", "127.0.0.1:9102", "127.0.0.1:9103"]
  # usher export postgres --metrics 127.0.0.1:9110
  # - job_name: postgres-export
  #   static_configs:
  #     - targets: ["127.0.0.1:9110"]
