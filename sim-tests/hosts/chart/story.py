"""Story of a release that follows docs/operators/kubernetes.md: it sells, grows, restarts, and survives disasters."""

import os
import re
import shlex
import shutil
import uuid
from pathlib import Path

from chart import values
from chart.control_plane import ControlPlane
from chart.pods import ZONES, Pods
from manual.clients import TIMEOUT_S, Admin, Sale
from manual.pages import ROOT, blocks
from manual.site import USHER_ID, Site
from network import wait

PAGE = "kubernetes"
_CORE_0 = "usher-core-0.usher-core.default.svc.cluster.local"
_DATABASE = "postgres://usher@db.example/postgres?sslmode=disable"
#: With two shard nodes, every shard has voters in both StatefulSets.
_MORE_ROLES = "shard: {replicas: 2}\nfront: {enabled: true, replicas: 1}\nexporter: {enabled: true}\n"
_MEMBERS = 5
#: With a front, the exporter and the rollout controller.
_ALL_PODS = _MEMBERS + 3
_OPTIONS = """backup: {claim: backups}
serviceAccount: {create: true}
podLabels: {team: tickets}
priorityClassName: sales
extraVolumes: [{name: texts, configMap: {name: texts, items: [{key: page, path: en/shop/page.ftl}]}}]
extraVolumeMounts: [{name: texts, mountPath: /etc/usher/texts}]
settings:
  texts_dir: /etc/usher/texts
  backup: {to: /mnt/backups, every_s: 10}"""


class Release:
    def __init__(self, site: Site, api: ControlPlane, pods: Pods, postgres: Path) -> None:
        self._site, self._postgres = site, postgres
        self._api, self._pods = api, pods
        self._shell = api.shell("release")
        self._admin = Admin(_CORE_0, self._shell.folder / "certs")

    def run(self) -> None:
        self._start_services()
        sale = self._install()
        self._grow(sale)
        self._grow_volumes()
        self._restart(sale)
        self._replace_pods(sale)
        self._recover(sale)
        self._restore(sale)
        self._shrink(sale)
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
        shell.run(f"kubectl create -f {shlex.quote(str(Path(__file__).with_name('prerequisites.yaml')))}")
        shell.edit("values.yaml", "settings:", _OPTIONS)
        shell.run(install)
        shell.run("""kubectl patch secret usher-environment -p '{"stringData": {"AWS_SECRET_ACCESS_KEY": "a"}}'""")
        shell.follow(PAGE, "Issue certificates")
        self._pods.start(4)
        # In place of `kubectl port-forward`, which needs a kubelet.
        forward = ["socat", "TCP-LISTEN:8091,bind=127.0.0.1,fork", f"TCP:{_CORE_0}:8091"]
        self._site.network.local.spawn(forward, self._site.logs / "port-forward")
        Admin("127.0.0.1", shell.folder / "certs").members()
        shell.follow(PAGE, "Run commands")
        assert list(self._admin.nodes("zone").values()) == ZONES, self._admin.members()
        assert len(self._pods.behind("usher-core")) == 3
        assert self._pods.behind("usher-shop") == self._pods.behind("usher-core")
        return Sale(_CORE_0, self._site.mailbox)

    def _grow(self, sale: Sale) -> None:
        shell = self._shell
        shell.run(f"kubectl create secret generic usher-postgres --from-literal=url={_DATABASE}")
        shell.edit("values.yaml", "settings:", f"{_MORE_ROLES}settings:")
        shell.follow(PAGE, "Change the cluster")
        generation = shell.run("kubectl get statefulset usher-core -o jsonpath={.metadata.generation}")
        assert generation == "1", "adding nodes restarts the core nodes"
        shell.follow(PAGE, "Issue certificates")
        self._pods.start(_ALL_PODS)
        assert self._pods.behind("usher-shop") == self._pods.behind("usher-core")
        shell.follow(PAGE, "Change the cluster")
        shell.run("usher cluster rebalance --wait")
        self._check_all(sale)
        assert shell.run("kubectl get pdb usher-members -o jsonpath={.status.expectedPods}") == str(_MEMBERS)
        self._check_pods()

    def _check_pods(self) -> None:
        """Checks the options of all pods, and what a front can read."""
        accounts = {}
        for pod in self._pods.live():
            labels, spec = pod["metadata"]["labels"], pod["spec"]
            assert (labels["team"], spec["priority"]) == ("tickets", 1000)
            accounts[labels["app.kubernetes.io/component"]] = spec["serviceAccountName"]
        shared = dict.fromkeys(["core", "shard", "exporter"], "usher")
        assert accounts == shared | {"front": "default", "rollout": "usher-rollout"}
        [front] = self._pods.behind("usher-shop")
        files = self._shell.run(f"kubectl exec {front.name} -- find /etc/usher -type f -printf '%f '").split()
        assert sorted(files) == ["ca.pem", "front.key", "front.pem", "node.toml", "page.ftl"]
        for pod, has_key in [(front.name, False), ("usher-core-0", True)]:
            assert ("AWS_" in self._shell.run(f"kubectl exec {pod} -- env | cut -d= -f1")) == has_key

    def _check_all(self, sale: Sale) -> None:
        self._admin.await_members(1, 2, 3, 101, 102)
        assert all(self._admin.nodes("votes").values()), self._admin.members()
        [front] = self._pods.behind("usher-shop")
        sale.check(front.ip)
        sale.buy()

    def _restart(self, sale: Sale) -> None:
        """Restarts all nodes, beginning while one is down."""
        self._pods.fail("usher-core-0")
        self._shell.follow(PAGE, "Restarts")
        self._pods.roll("usher", _MEMBERS - 1, blocked_by="usher-core-0")
        sale.buy()
        self._pods.repair("usher-core-0")
        self._pods.roll("usher", _MEMBERS - 1)
        self._check_all(sale)

    def _grow_volumes(self) -> None:
        shell, pods = self._shell, self._pods.uids()
        for claim in (f"persistentvolumeclaims/data-usher-core-{number}" for number in range(3)):
            self._api.change("PATCH", f"{claim}/status", {"status": {"phase": "Bound"}})
        shell.edit("values.yaml", "settings:", "core: {storage: {size: 40Gi}}\nsettings:")
        shell.follow(PAGE, "Grow the volumes")
        self._pods.roll("usher", _MEMBERS)
        assert self._pods.uids() == pods
        assert shell.run("kubectl get pvc -o jsonpath={..requests.storage}").split().count("40Gi") == 3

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

    def _recover(self, sale: Sale) -> None:
        shell = self._shell
        for pod in ["usher-core-1", "usher-core-2"]:
            self._pods.fail(pod)
        stop, preview, recover, apply = blocks(PAGE, "Recover from a lost majority")
        shell.run(stop)
        self._pods.start(_MEMBERS, wait_for="usher-core-0")
        shell.run(preview)
        ids = dict(re.findall(r'^(cluster_id|lineage) = "(.*)"', shell.run(recover), re.M))
        shell.edit("values.yaml", "cluster_id:", f"cluster_id: {ids['cluster_id']}\n  lineage:")
        assert ids["lineage"] in (shell.folder / "values.yaml").read_text()
        shell.run(apply)
        for pod in ["usher-core-1", "usher-core-2"]:
            self._pods.repair(pod)
        shell.follow(PAGE, "Issue certificates")
        self._pods.start(_MEMBERS)
        self._start_new_cluster(sale)

    def _restore(self, sale: Sale) -> None:
        shell = self._shell
        self._admin.await_backup()
        [old_id] = re.findall(r"cluster_id: (\S+)", (shell.folder / "values.yaml").read_text())
        shell.edit("values.yaml", old_id, str(uuid.uuid4()))
        empty, choose, write = blocks(PAGE, "Restore a backup")
        shell.run(empty)
        shell.follow(PAGE, "Issue certificates")
        self._pods.start(_MEMBERS)
        assert shell.run(choose).startswith(f"/mnt/backups/{old_id}_")
        shell.run(write)
        self._start_new_cluster(sale)

    def _start_new_cluster(self, sale: Sale) -> None:
        list_payments, start, rebalance = blocks(PAGE, "Start the new cluster")
        self._shell.run(list_payments)
        self._shell.run(start)
        self._pods.start(_ALL_PODS)
        self._shell.run(rebalance)
        self._check_all(sale)

    def _shrink(self, sale: Sale) -> None:
        shell = self._shell
        shell.edit("values.yaml", "shard: {replicas: 2}", "shard: {replicas: 1}\nremovedNodes: [102]")
        [upgrade] = blocks(PAGE, "Change the cluster")
        assert "still a member" in shell.run(upgrade, status=1)
        shell.run("usher cluster remove 102 --wait")
        shell.run("kubectl wait pod/usher-shard-1 --for=condition=Ready=false --timeout=2m")
        shell.run(upgrade)
        self._pods.start(_ALL_PODS - 1)
        sale.buy()
