"""Substitute for the scheduler, the kubelet and cluster DNS: runs the API server's pods as processes in namespaces."""

import base64
import os
import re
import shutil
import threading
import time
from pathlib import Path
from typing import Any

from chart import image
from chart.control_plane import ControlPlane
from manual.clients import TIMEOUT_S, call
from manual.site import Site
from network import Host, Process, wait

ZONES = ["a", "b", "c"]


class Pods:
    """Every pod gets a new address. A claim keeps its files until it is deleted."""

    def __init__(self, site: Site, api: ControlPlane) -> None:
        self._site, self._api = site, api
        #: By the name of the pod.
        self.hosts: dict[str, Host] = {}
        self._processes: dict[str, Process] = {}
        self._addresses = (f"10.0.0.{number}" for number in range(100, 250))
        self._kubectl = f"{shutil.which('kubectl')} --kubeconfig={api.kubeconfig} --cache-dir={site.folder}/cache"
        script = f'[ "$1" = exec ] || exec {self._kubectl} "$@"\npod=$2; shift 3; exec "on-$pod" "$@"'
        site.add_program("kubectl", script)
        for zone in ZONES:
            api.call("/api/v1/nodes", {"metadata": {"name": zone, "labels": {"topology.kubernetes.io/zone": zone}}})
        threading.Thread(target=self._stop_deleted, daemon=True).start()

    def start(self, count: int) -> None:
        """Waits until there are `count` pods, starts the new ones, and waits for all probes."""
        assert wait(lambda: len(self._live()) == count, TIMEOUT_S), [pod["metadata"]["name"] for pod in self._live()]
        for index, pod in enumerate(self._live()):
            if pod["metadata"]["uid"] not in self._processes:
                name = pod["metadata"]["name"]
                binding = {"metadata": {"name": name}, "target": {"kind": "Node", "name": ZONES[index % len(ZONES)]}}
                self._api.resource(f"pods/{name}/binding", binding)
                self._run(self._api.resource(f"pods/{name}"))
                # A node has to pass it before its peers exist.
                self._probe(pod, "startupProbe")
        for pod in self._live():
            self._probe(pod, "readinessProbe")
            self._probe(pod, "livenessProbe")

    def behind(self, service: str) -> list[Host]:
        """The pods that a Service selects."""
        selector = self._api.resource(f"services/{service}")["spec"]["selector"].items()
        pods = [pod["metadata"] for pod in self._live()]
        return [self.hosts[pod["name"]] for pod in pods if selector <= pod["labels"].items()]

    def _live(self) -> list[Any]:
        return [pod for pod in self._api.resource("pods")["items"] if "deletionTimestamp" not in pod["metadata"]]

    def _stop_deleted(self) -> None:
        while True:
            pods = [pod["metadata"] for pod in self._api.resource("pods")["items"]]
            deleted = [pod for pod in pods if "deletionTimestamp" in pod and pod["uid"] in self._processes]
            for pod in deleted:
                self._processes[pod["uid"]].terminate()
            for pod in deleted:
                self._processes.pop(pod["uid"]).wait(pod["deletionGracePeriodSeconds"])
                self._site.network.local.run(*self._kubectl.split(), "delete", "pod", pod["name"], "--force")
            time.sleep(1)

    def _probe(self, pod: Any, kind: str) -> None:
        [container] = pod["spec"]["containers"]
        if kind in container:
            request = container[kind]["httpGet"]
            [port] = [port["containerPort"] for port in container["ports"] if port["name"] == request["port"]]
            call(f"{self.hosts[pod['metadata']['name']].ip}:{port}", request["path"])

    def _run(self, pod: Any) -> None:
        name, uid, spec = pod["metadata"]["name"], pod["metadata"]["uid"], pod["spec"]
        [container] = spec["containers"]
        user, group, volume_group = (spec["securityContext"][key] for key in ["runAsUser", "runAsGroup", "fsGroup"])
        assert (user, group, volume_group) == (image.USER, image.GROUP, image.GROUP)
        root = self._site.folder / uid
        volumes = {volume["name"]: self._volume(volume, root / "volumes") for volume in spec["volumes"]}
        mounts = {mount["mountPath"]: volumes[mount["name"]] for mount in container["volumeMounts"]}
        assert mounts.get(image.VOLUME) == volumes.get("data")
        host = self._site.isolate(self._host(name, spec), root, mounts)
        prefix = ["setpriv", f"--reuid={user}", f"--regid={group}", "--clear-groups", "--no-new-privs"]
        prefix += ["env", "-i", f"PATH={self._site.path}", *self._variables(pod)]
        self._site.add_login(name, [*host.enter, *prefix])
        command = container.get("command", image.ENTRYPOINT) + container.get("args", [])
        self._processes[uid] = host.spawn([*prefix, *command], self._site.logs / host.name)

    def _host(self, name: str, spec: Any) -> Host:
        full_name = name
        if "subdomain" in spec:
            service = self._api.resource(f"services/{spec['subdomain']}")["spec"]
            assert service["clusterIP"] == "None" and service["publishNotReadyAddresses"]
            full_name = f"{spec['hostname']}.{spec['subdomain']}.default.svc.cluster.local"
        if name in self.hosts:
            self._site.network.move(self.hosts[name], next(self._addresses))
        else:
            self.hosts[name] = self._site.network.add_host(full_name, next(self._addresses))
        return self.hosts[name]

    def _variables(self, pod: Any) -> list[str]:
        """`NAME=VALUE`; later ones take precedence."""
        [container] = pod["spec"]["containers"]
        variables = list(image.VARIABLES)
        for source in container.get("envFrom", []):
            variables += map("=".join, self._secret(source["secretRef"]["name"]).items())
        for variable in container.get("env", []):
            value = variable.get("value")
            if value is None:
                [label] = re.findall(r"labels\['(.*)'\]", variable["valueFrom"]["fieldRef"]["fieldPath"])
                value = pod["metadata"]["labels"].get(label, "")
            variables.append(f"{variable['name']}={value}")
        return variables

    def _secret(self, name: str) -> dict[str, str]:
        data = self._api.resource(f"secrets/{name}")["data"]
        return {key: base64.b64decode(value).decode() for key, value in data.items()}

    def _volume(self, volume: Any, parent: Path) -> Path:
        """A volume's folder, which belongs to root and the pod's `fsGroup`."""
        folder: Path = parent / volume["name"]
        if claim := volume.get("persistentVolumeClaim"):
            metadata = self._api.resource(f"persistentvolumeclaims/{claim['claimName']}")["metadata"]
            assert "deletionTimestamp" not in metadata
            folder = self._site.folder / metadata["uid"]
            (folder / "lost+found").mkdir(0o700, parents=True, exist_ok=True)
        folder.mkdir(parents=True, exist_ok=True)
        os.chown(folder, 0, image.GROUP)
        source = volume.get("secret") or volume.get("configMap")
        folder.chmod(0o2755 if source else 0o2775)
        if source:
            if "secret" in volume:
                data = self._secret(source["secretName"])
            else:
                data = self._api.resource(f"configmaps/{source['name']}")["data"]
            for item in source.get("items", [{"key": key, "path": key} for key in data]):
                (folder / item["path"]).write_text(data[item["key"]])
                (folder / item["path"]).chmod(source["defaultMode"])
        return folder
