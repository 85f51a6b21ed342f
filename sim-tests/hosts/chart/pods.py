"""Substitute for the scheduler and the kubelet: starts pods, reports their readiness, and ends deleted ones."""

import http.client
import shutil
import threading
import time
from contextlib import closing
from typing import Any

from chart.containers import Containers
from chart.control_plane import ControlPlane
from manual.clients import TIMEOUT_S, call
from manual.site import Site
from network import Host, Process, wait

ZONES = ["a", "b", "c"]
_LONG_AGO = "2020-01-01T00:00:00Z"


def _name(pod: Any) -> str:
    return str(pod["metadata"]["name"])


def _role(pod: Any) -> str:
    return str(pod["metadata"]["labels"]["app.kubernetes.io/component"])


def _is_ready(pod: Any) -> bool:
    return any((it["type"], it["status"]) == ("Ready", "True") for it in pod["status"].get("conditions", []))


class Pods:
    """New pods start only within `start` and `roll`, so a test sees every state in which one is missing."""

    def __init__(self, site: Site, api: ControlPlane) -> None:
        self._site, self._api = site, api
        self._containers = Containers(site, api)
        #: Whether nodes get a process. Without one, a started pod has been ready for a long time.
        self.runs_nodes = True
        #: By the uid of the pod.
        self._started: dict[str, Process | None] = {}
        self._terminated: set[str] = set()
        #: Names of pods.
        self._failed: set[str] = set()
        kubectl = f"{shutil.which('kubectl')} --kubeconfig={api.kubeconfig} --cache-dir={site.folder}/cache"
        site.add_program("kubectl", f'[ "$1" = exec ] || exec {kubectl} "$@"\npod=$2; shift 3; exec "on-$pod" "$@"')
        for zone in ZONES:
            api.call("/api/v1/nodes", {"metadata": {"name": zone, "labels": {"topology.kubernetes.io/zone": zone}}})
        threading.Thread(target=self._watch, daemon=True).start()

    def live(self) -> list[Any]:
        return [pod for pod in self._api.resource("pods")["items"] if "deletionTimestamp" not in pod["metadata"]]

    def uids(self) -> dict[str, str]:
        return {_name(pod): pod["metadata"]["uid"] for pod in self.live()}

    def behind(self, service: str) -> list[Host]:
        """The pods that a Service selects."""
        selector = self._api.resource(f"services/{service}")["spec"]["selector"].items()
        pods = [pod for pod in self.live() if selector <= pod["metadata"]["labels"].items()]
        return [self._containers.hosts[_name(pod)] for pod in pods]

    def start(self, count: int, wait_for: str = "") -> None:
        """Waits until there are `count` pods, starts the new ones, and waits until all are ready, or one of them."""
        assert wait(lambda: len(self.live()) == count, TIMEOUT_S), self.uids()
        self._start_new(self.live())

        def unready() -> list[str]:
            return [_name(pod) for pod in self.live() if wait_for in ("", _name(pod)) and not _is_ready(pod)]

        assert wait(lambda: not unready(), TIMEOUT_S), unready()

    def fail(self, name: str) -> None:
        """Kills a pod's node. It and its successors stay down until `repair`."""
        self._failed.add(name)
        if process := self._started[self.uids()[name]]:
            process.kill()
        assert wait(lambda: not _is_ready(self._api.resource(f"pods/{name}")), TIMEOUT_S)

    def repair(self, name: str) -> None:
        self._failed.remove(name)
        self._started.pop(self.uids().get(name, ""), None)

    def roll(self, release: str, running_min: int, blocked_by: str = "") -> None:
        """Starts pods until the rollout is complete, or until it has replaced `blocked_by` and waits for it.

        Fails if fewer than `running_min` core and shard pods run at any time.
        """
        goal = f"waiting for {blocked_by}" if blocked_by else "all pods are up to date and ready"

        def is_done() -> bool:
            sets = self._api.call("/apis/apps/v1/namespaces/default/statefulsets")["items"]
            pods = self.live()
            members = [pod for pod in pods if _role(pod) in ("core", "shard")]
            running = [_name(pod) for pod in members if self._is_running(pod)]
            assert len(running) >= running_min, f"only these pods run: {running}"
            self._start_new(pods)
            if any(it["status"].get("observedGeneration") != it["metadata"]["generation"] for it in sets):
                return False
            revisions = {it["status"]["updateRevision"] for it in sets}
            updated = {_name(it) for it in members if it["metadata"]["labels"]["controller-revision-hash"] in revisions}
            is_updated = (
                blocked_by in updated if blocked_by else len(updated) == sum(it["spec"]["replicas"] for it in sets)
            )
            logs = [self._site.logs / _name(pod) for pod in pods if _name(pod).startswith(f"{release}-rollout")]
            return is_updated and any(log.read_text().endswith(f"{goal}\n") for log in logs)

        assert wait(is_done, 5 * TIMEOUT_S, 0.5), f"the rollout controller has not logged {goal!r}"

    def _is_running(self, pod: Any) -> bool:
        if pod["metadata"]["uid"] not in self._started or _name(pod) in self._failed:
            return False
        process = self._started.get(pod["metadata"]["uid"])
        return not process or process.poll() is None

    def _start_new(self, pods: list[Any]) -> None:
        for index, pod in enumerate(pods):
            name, uid = _name(pod), pod["metadata"]["uid"]
            if uid in self._started:
                continue
            if "nodeName" not in pod["spec"]:
                binding = {"metadata": {"name": name}, "target": {"kind": "Node", "name": ZONES[index % len(ZONES)]}}
                self._api.resource(f"pods/{name}/binding", binding)
            has_process = name not in self._failed and (self.runs_nodes or _role(pod) == "rollout")
            self._started[uid] = self._containers.run(self._api.resource(f"pods/{name}")) if has_process else None
            # A node has to pass them before its peers exist.
            for kind in ["startupProbe", "livenessProbe"] if has_process else []:
                if probe := self._probe(pod, kind):
                    call(*probe)

    def _watch(self) -> None:
        while True:
            for pod in self._api.resource("pods")["items"]:
                if "deletionTimestamp" in pod["metadata"]:
                    self._end(pod)
                elif pod["metadata"]["uid"] in self._started:
                    self._report(pod)
            time.sleep(0.5)

    def _end(self, pod: Any) -> None:
        uid = pod["metadata"]["uid"]
        if (process := self._started.get(uid)) and process.poll() is None:
            if uid not in self._terminated:
                self._terminated.add(uid)
                process.terminate()
            return
        self._api.change("DELETE", f"pods/{_name(pod)}", {"gracePeriodSeconds": 0, "preconditions": {"uid": uid}})

    def _report(self, pod: Any) -> None:
        is_ready, since = self._is_running(pod), _LONG_AGO
        if is_ready and self._started.get(pod["metadata"]["uid"]):
            probe = self._probe(pod, "readinessProbe")
            is_ready, since = not probe or _succeeds(*probe), time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        if (pod["status"]["phase"], _is_ready(pod)) != ("Running", is_ready):
            condition = {"type": "Ready", "status": str(is_ready), "lastTransitionTime": since}
            unchanged = {"resourceVersion": pod["metadata"]["resourceVersion"]}
            status = {"phase": "Running", "conditions": [condition]}
            self._api.change("PATCH", f"pods/{_name(pod)}/status", {"metadata": unchanged, "status": status})

    def _probe(self, pod: Any, kind: str) -> tuple[str, str] | None:
        """The address and path of a probe."""
        [container] = pod["spec"]["containers"]
        if kind not in container:
            return None
        request = container[kind]["httpGet"]
        [port] = [port["containerPort"] for port in container["ports"] if port["name"] == request["port"]]
        return f"{self._containers.hosts[_name(pod)].ip}:{port}", request["path"]


def _succeeds(address: str, path: str) -> bool:
    try:
        with closing(http.client.HTTPConnection(address, timeout=5)) as connection:
            connection.request("GET", path)
            return connection.getresponse().status == 200
    except OSError:
        return False
