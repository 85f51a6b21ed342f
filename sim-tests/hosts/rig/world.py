"""The installation on which a scenario acts, and the timeline of its fault."""

import json
import logging
import threading
import time
from pathlib import Path

from network import Network

from . import mail
from .buyers import Buyers
from .cluster import SYSTEM_GROUP, Cluster
from .common import Options, require
from .monitor import Monitor
from .node import Node
from .proxies import Proxies, create_certificate


class World:
    def __init__(self, network: Network, options: Options) -> None:
        self.network = network
        self.options = options
        self.began = 0.0
        self.faulty: list[Node] = []
        self.remarks: list[str] = []
        self.failures: list[str] = []
        self._warnings_before = 0
        create_certificate(network)
        network.add_name(mail.HOST, network.local)
        self.mail = mail.MailServer()
        self.cluster = cluster = Cluster(network, options)
        self.proxies = Proxies(network, [node.http for node in cluster.public()])
        self.monitor = Monitor(network, [node.admin for node in cluster.nodes])
        created = cluster.usher(f"key create --role operator --name rig --json {cluster.admin()}")
        self.operator_key: str = json.loads(created)["key"]
        self.buyers = Buyers(self.mail, self.operator_key)
        self.buyers.start(options.rate)
        self.await_sales()
        # Once more, because a new cluster spreads its leaders only after it has become ready.
        cluster.await_placement()
        #: The group that has the event's seats, and therefore the longest log of all shards.
        self.shard = self._busiest_shard()
        if not options.short:
            self.monitor.await_targets(len(cluster.nodes))
        for node in cluster.nodes:
            threading.Thread(target=_log_readiness, args=(node,), daemon=True).start()

    def begin(self, *faulty: Node) -> None:
        """Starts the measurement. The fault follows at once."""
        self._warnings_before = self.warnings()
        self.began, self.faulty = time.time(), list(faulty)
        logging.info("the fault begins at %.3f on %s; shard %d", self.began, [node.name for node in faulty], self.shard)

    def sleep_until(self, share: float) -> None:
        """Sleeps until this share of the fault's duration has passed."""
        time.sleep(max(0, self.began + share * self.options.fault_s - time.time()))

    def endure(self) -> None:
        """Lets the fault last, logs what an operator would see, and requires sales before the repair."""
        self.sleep_until(0.5)
        self.cluster.usher("cluster status --admin " + ",".join(node.admin for node in self.cluster.nodes), check=False)
        self.await_sales()
        self.sleep_until(1)
        logging.info("the fault ends")

    def await_sales(self) -> None:
        """Waits until three new orders are paid through each proxy."""
        known = len(self.buyers.orders)

        def have_sold() -> bool:
            proxies = [order.paid_through for order in self.buyers.orders[known:]]
            return all(proxies.count(client.proxy) >= 3 for client in self.buyers.clients)

        require("tickets are sold through both proxies", have_sold)

    def expect(self, condition: bool, failure: str) -> None:
        if not condition:
            self.failures.append(failure)

    def others(self, node: Node) -> list[Node]:
        return [other for other in self.cluster.nodes if other is not node]

    def publish(self) -> None:
        """Gives the present nodes to the proxies and to Prometheus."""
        self.proxies.reload([node.http for node in self.cluster.public()])
        self.monitor.set_targets([node.admin for node in self.cluster.nodes])

    def warnings(self) -> int:
        """Number of WARN and ERROR lines of all nodes since the fault began."""
        logs = [log.read_bytes() for log in Path().glob("n[0-9]*.log")]
        return sum(log.count(b" WARN ") + log.count(b" ERROR ") for log in logs) - self._warnings_before

    def _busiest_shard(self) -> int:
        groups = self.cluster.groups(self.cluster.nodes[0])
        return max(groups.keys() - {SYSTEM_GROUP}, key=lambda group: groups[group]["committed"])


def _log_readiness(node: Node) -> None:
    before = "ready"
    while True:
        if (now := node.readiness()) != before:
            logging.info("/readyz of %s: %s", node.name, now)
        before = now
        time.sleep(0.5)
