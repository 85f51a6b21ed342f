"""Story of a release that follows docs/operators/kubernetes.md: it sells, grows, loses volumes, and is restored."""

import os
import shlex
import shutil
import uuid
from pathlib import Path

from chart import values
from chart.control_plane import ControlPlane
from chart.pods import ZONES, Pods
from manual.clients import TIMEOUT_S, Admin, Sale
from manual.pages import ROOT, Shell, blocks
from manual.site import USHER_ID, Site
from network import wait

PAGE = "kubernetes"
_CORE_0 = "usher-core-0.usher-core.default.svc.cluster.local"
_DATABASE = "postgres://usher@db.example/postgres"
_MORE_ROLES = "shard: {replicas: 3}\nfront: {enabled: true}\nexporter: {enabled: true}\n"
#: Three core nodes, three shard nodes, a front and the exporter.
_ALL_PODS = 8


class Release:
    def __init__(self, site: Site, postgres: Path) -> None:
        self._site, self._postgres = site, postgres
        self._api = ControlPlane(site)
        self._pods = Pods(site, self._api)
        variables = {"PATH": site.path, "KUBECONFIG": str(self._api.kubeconfig), "HOME": str(site.folder)}
        self._shell = Shell(site.folder / "release", variables)
        self._admin = Admin(_CORE_0, self._shell.folder / "certs")

    def run(self) -> None:
        self._start_services()
        sale = self._install()
        self._grow(sale)
        self._replace_pods(sale)
        self._restore(sale)
        self._shell.check_complete(PAGE)

    def _start_services(self) -> None:
        site, network = self._site, self._site.network
        network.add_name("sandbox.example", network.local)
        provider = ["usher", "sandbox-provider", "--listen", "0.0.0.0:9000"]
        network.local.spawn(provider, site.logs / "provider", {"PATH": site.path})
        data = site.folder / "tables"
        data.mkdir()
        os.chown(data, USHER_ID, USHER_ID)
        host = site.isolate(network.add_host("db.example", "10.0.0.30"), site.folder / "db", {})
        user = ["runuser", "-u", "usher", "--"]
        host.run(*user, self._postgres / "initdb", "--no-sync", "--no-locale", "--encoding=UTF8", data)
        (data / "pg_hba.conf").write_text("host all all samenet trust\n")
        host.spawn([*user, self._postgres / "postgres", "-D", data, "-h", host.ip, "-k", ""], site.logs / host.name)

    def _install(self) -> Sale:
        shell = self._shell
        shutil.copytree(ROOT / "deploy/helm/usher", shell.folder / "chart")
        shell.run("kubectl label namespace default pod-security.kubernetes.io/{enforce,warn}=restricted")
        write_values, install = blocks(PAGE, "Install")
        shell.run(write_values)
        values.check(shell)
        shell.run(f"kubectl create -f {shlex.quote(str(Path(__file__).with_name('backups-claim.yaml')))}")
        backups = "backup: {claim: backups}\nsettings:\n  backup: {to: /mnt/backups, every_s: 10}"
        shell.edit("values.yaml", "settings:", backups)
        shell.run(install)
        shell.follow(PAGE, "Issue certificates")
        self._pods.start(3)
        # In place of `kubectl port-forward`, which needs a kubelet.
        forward = ["socat", "TCP-LISTEN:8091,bind=127.0.0.1,fork", f"TCP:{_CORE_0}:8091"]
        self._site.network.local.spawn(forward, self._site.logs / "port-forward")
        Admin("127.0.0.1", shell.folder / "certs").members()
        shell.follow(PAGE, "Run commands")
        assert list(self._admin.nodes("zone").values()) == ZONES, self._admin.members()
        assert self._pods.behind("usher-shop") == self._pods.behind("usher-core") == list(self._pods.hosts.values())
        return Sale(_CORE_0, self._site.mailbox)

    def _grow(self, sale: Sale) -> None:
        shell = self._shell
        shell.run(f"kubectl create secret generic usher-postgres --from-literal=url={_DATABASE}")
        shell.edit("values.yaml", "settings:", f"{_MORE_ROLES}settings:")
        shell.follow(PAGE, "Change the cluster")
        generation = shell.run("kubectl get statefulset usher-core -o jsonpath={.metadata.generation}")
        assert generation == "1", "adding nodes restarts the core nodes"
        shell.follow(PAGE, "Issue certificates")
        self._start_all(sale)
        assert shell.run("kubectl get pdb usher-members -o jsonpath={.status.expectedPods}") == "6"

    def _start_all(self, sale: Sale) -> None:
        self._pods.start(_ALL_PODS)
        self._admin.await_members(1, 2, 3, 101, 102, 103)
        self._shell.run("usher cluster rebalance --wait")
        assert all(self._admin.nodes("votes").values()), self._admin.members()
        [front] = self._pods.behind("usher-shop")
        sale.check(front.ip)
        sale.buy()

    def _replace_pods(self, sale: Sale) -> None:
        shell, votes = self._shell, self._admin.nodes("votes")
        shell.run("kubectl delete pod usher-core-2")
        self._pods.start(_ALL_PODS)
        self._admin.await_members(*votes)
        [replace] = blocks(PAGE, "Replace a volume")
        for node, code in [(2, replace), (102, replace.replace("core", "shard"))]:
            shell.run(code)
            self._pods.start(_ALL_PODS)
            votes[node + 1000] = votes.pop(node)
            self._admin.await_members(*votes)
            assert self._admin.nodes("votes") == votes
            sale.buy()
        for host in self._pods.behind("usher-core"):
            sale.check(host.ip)
        query = f"{self._postgres}/psql {_DATABASE} -Atc 'SELECT id FROM usher.orders'"
        assert wait(lambda: set(shell.run(query).split()) == set(sale.orders), TIMEOUT_S, 5), "orders are not exported"

    def _restore(self, sale: Sale) -> None:
        shell = self._shell
        self._admin.await_backup()
        shell.edit("values.yaml", "cluster_id:", f"cluster_id: {uuid.uuid4()}\n  lineage:")
        empty, write, start = blocks(PAGE, "Restore a backup")
        shell.run(empty)
        shell.follow(PAGE, "Issue certificates")
        self._pods.start(3)
        shell.run(write)
        shell.run(start)
        self._start_all(sale)
