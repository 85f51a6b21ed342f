"""Prometheus with the shipped alerts, and a record of when they fire."""

import json
import logging
import threading
import time
from dataclasses import dataclass
from pathlib import Path

from network import Network

from .common import DEPLOY, get, require

_ADDRESS = "127.0.0.1:9090"


@dataclass(frozen=True)
class Alert:
    name: str
    severity: str
    #: The nodes in its labels `instance` and `host`.
    nodes: frozenset[str]


class Monitor:
    def __init__(self, network: Network, targets: list[str]) -> None:
        #: The time at which each alert was first seen firing.
        self.fired: dict[Alert, float] = {}
        self.set_targets(targets)
        job = {
            "job_name": "usher",
            "scrape_interval": "5s",
            "file_sd_configs": [{"files": ["targets/nodes.json"]}],
            "scheme": "https",
            "tls_config": {"ca_file": "certs/ca.pem", "cert_file": "certs/reader.pem", "key_file": "certs/reader.key"},
        }
        config = {"rule_files": [str(DEPLOY / "prometheus/alerts.yml")], "scrape_configs": [job]}
        Path("prometheus.yml").write_text(json.dumps(config))
        flags = ["--config.file=prometheus.yml", "--storage.tsdb.path=tsdb", f"--web.listen-address={_ADDRESS}"]
        network.local.spawn(["prometheus", *flags], Path("prometheus.log"))
        threading.Thread(target=self._watch, daemon=True).start()

    def set_targets(self, targets: list[str]) -> None:
        # Prometheus reads the file again after every change in its folder.
        Path("targets").mkdir(exist_ok=True)
        Path("targets/nodes.json").write_text(json.dumps([{"targets": targets}]))

    def await_targets(self, count: int) -> None:
        def scraped() -> int:
            status, body = get(_ADDRESS, "/api/v1/query?query=usher_node_role")
            return len(body["data"]["result"]) if status == 200 else 0

        require("Prometheus has scraped all nodes", lambda: scraped() == count)

    def _watch(self) -> None:
        while True:
            status, body = get(_ADDRESS, "/api/v1/alerts")
            for found in body["data"]["alerts"] if status == 200 else []:
                labels = found["labels"]
                nodes = frozenset(labels[key].split(".")[0] for key in ("instance", "host") if key in labels)
                alert = Alert(labels["alertname"], labels["severity"], nodes)
                if found["state"] == "firing" and alert not in self.fired:
                    self.fired[alert] = time.time()
                    logging.info("%s (%s): %s", alert.name, alert.severity, found["annotations"]["summary"])
            time.sleep(1)
