"""A cluster in production mode with TLS, and its operator's commands."""

import json
import logging
import secrets
import subprocess
import uuid
from pathlib import Path

from network import LOCAL_IP, PATH, Network

from . import mail
from .common import PROXY_IPS, SHOP, SOURCES, TIMEOUT_S, Json, Options, get, require, trusting
from .node import PEER_PORT, Node, Role

PROVIDER_PORT = 9000
PROVIDER = f"{LOCAL_IP}:{PROVIDER_PORT}"
SYSTEM_GROUP = 0
_WEBHOOK_SECRET = "whsec_rig_0123"
_OPERATOR = {
    "USHER_TLS_CA": "certs/ca.pem",
    "USHER_TLS_CERT": "certs/operator.pem",
    "USHER_TLS_KEY": "certs/operator.key",
}


class Cluster:
    """Three core nodes. With roles, also three shard nodes and two fronts."""

    def __init__(self, network: Network, options: Options) -> None:
        self.id = self._lineage = str(uuid.uuid4())
        self.nodes: list[Node] = []
        self._network = network
        self._program = options.program
        self._secret = secrets.token_hex(32)
        network.local.run("cc", "-shared", "-fPIC", "-o", "clock.so", SOURCES / "clock.c", "-ldl")
        counts: dict[Role, int] = {"core": 3, "shard": 3, "front": 2} if options.roles else {"core": 3}
        for role, count in counts.items():
            for _ in range(count):
                self.add(role)
        self._start_provider()
        self.configure(self.nodes)
        self.start()

    def add(self, role: Role) -> Node:
        number = max((node.number for node in self.nodes), default=0) + 1
        self.nodes.append(Node(self._network, self._program, number, role))
        return self.nodes[-1]

    def having(self, *roles: Role) -> list[Node]:
        return [node for node in self.nodes if node.role in roles]

    def public(self) -> list[Node]:
        """The nodes behind the proxies."""
        return self.having("front") or self.having("core")

    def admin(self, but: Node | None = None) -> str:
        """The flag that sends a command to a core node."""
        return "--admin " + next(node.admin for node in self.having("core") if node is not but)

    def configure(self, nodes: list[Node], renew: bool = False) -> None:
        """Writes settings and certificates."""
        flag = "--renew" if renew else ""
        for node in nodes:
            node.config.write_text(self._settings(node))
        self.usher(f"cert create-cluster --config {nodes[0].config} {flag}")
        for node in nodes:
            subject = f"--cluster-id {self.id} --host {node.host.name} --renew"
            if node.role == "shard":
                self.usher(f"cert create-node --node {node.number} {subject}")
            elif node.role == "front":
                self.usher(f"cert create-front --name {node.certificate} {subject}")
        self._tls = trusting(_OPERATOR["USHER_TLS_CA"])
        self._tls.load_cert_chain(_OPERATOR["USHER_TLS_CERT"], _OPERATOR["USHER_TLS_KEY"])

    def start(self) -> None:
        for nodes in (self.having("core"), self.having("shard", "front")):
            for node in nodes:
                node.start()
            for node in nodes:
                node.await_ready()
        if self.having("shard"):
            self.usher(f"cluster rebalance {self.admin()}")
        self.await_placement()

    def await_placement(self) -> None:
        """Waits until all votes and leaders are where they should be."""
        self.usher(f"cluster watch {self.admin()}")

    def usher(self, arguments: str, check: bool = True) -> str:
        """Runs a command as the operator, logs it, and returns its output."""
        done = subprocess.run(
            [self._program, *arguments.split()],
            capture_output=True,
            text=True,
            env={"PATH": PATH, "NO_COLOR": "1", **({} if arguments.startswith("cert ") else _OPERATOR)},
            timeout=TIMEOUT_S,
            check=False,
        )
        output = (done.stdout + done.stderr).rstrip()
        logging.info("$ usher %s (exit %d)\n%s", arguments, done.returncode, output)
        if check and done.returncode:
            raise RuntimeError(f"usher {arguments}: exit {done.returncode}: {output[-400:]}")
        return done.stdout

    def groups(self, node: Node) -> dict[int, Json]:
        """The status of a node's replicas; empty if it does not answer."""
        _, status = get(node.admin, "/admin/status", self._tls, timeout=10)
        return {group["group"]: group for group in status.get("groups", [])}

    def leader(self, group: int) -> Node:
        found: list[Node] = []

        def find() -> bool:
            members = self.having("core", "shard")
            found[:] = [node for node in members if self.groups(node).get(group, {}).get("role") == "leader"]
            return len(found) == 1

        require(f"group {group} has one leader", find)
        return found[0]

    def _start_provider(self) -> None:
        local = self._network.local
        flags = [f"--listen={PROVIDER}", f"--secret={_WEBHOOK_SECRET}"]
        flags += [f"--webhook=http://{node.host.ip}:8080/webhooks/payments/sandbox" for node in self.having("core")]
        local.spawn([self._program, "sandbox-provider", *flags], Path("provider.log"))

    def _settings(self, node: Node) -> str:
        peers = self.having("core") + ([node] if node.role == "shard" else [])
        settings: Json = {
            "cluster_id": self.id,
            "secret": self._secret,
            "shards": 3,
            "role": node.role,
            "http": "0.0.0.0:8080",
            "admin": "0.0.0.0:8091",
            "trusted_proxies": list(PROXY_IPS.values()),
            "public_url": f"https://{SHOP}",
            "shop_name": "Old Theatre",
            "beacon_urls": [],
            # All buyers have one address.
            "clients.network_per_second": 100_000,
            # With the default, a light load would never see a snapshot.
            "raft.snapshot_every_entries": 500,
            "tls.ca": "certs/ca.pem",
            "tls.cert": f"certs/{node.certificate}.pem",
            "tls.key": f"certs/{node.certificate}.key",
            "payments.gateway": "sandbox",
            "payments.url": f"http://{PROVIDER}",
            "payments.webhook_secret": _WEBHOOK_SECRET,
            "mail.smtp": f"smtps://{mail.HOST}",
            "mail.from": f"Old Theatre <tickets@{SHOP}>",
            "mail.ca": "web-ca.pem",
        }
        if node.role != "front":
            settings |= {"node_id": node.number, "data_dir": str(node.data), "peer": f"0.0.0.0:{PEER_PORT}"}
            settings["bootstrap"] = True
        if self.id != self._lineage:
            settings["lineage"] = self._lineage
        listed = ", ".join(f'{{ id = {peer.number}, addr = "{peer.peer}" }}' for peer in peers)
        return f"peers = [{listed}]\n" + "".join(f"{key} = {json.dumps(value)}\n" for key, value in settings.items())
