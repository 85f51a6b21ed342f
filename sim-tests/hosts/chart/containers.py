"""Substitute for the container runtime and cluster DNS: runs a pod's command as a process in namespaces."""

import base64
import os
import re
from pathlib import Path
from typing import Any

from chart import image
from chart.control_plane import PORT, ControlPlane
from manual.site import Site
from network import LOCAL_IP, Host, Process


class Containers:
    """Every pod gets a new address. A claim keeps its files until it is deleted."""

    def __init__(self, site: Site, api: ControlPlane) -> None:
        self._site, self._api = site, api
        #: By the name of the pod.
        self.hosts: dict[str, Host] = {}
        self._addresses = (f"10.0.0.{number}" for number in range(100, 250))

    def run(self, pod: Any) -> Process:
        name, uid, spec = pod["metadata"]["name"], pod["metadata"]["uid"], pod["spec"]
        [container] = spec["containers"]
        user, group, volume_group = (spec["securityContext"][key] for key in ["runAsUser", "runAsGroup", "fsGroup"])
        assert (user, group, volume_group) == (image.USER, image.GROUP, image.GROUP)
        root = self._site.folder / uid
        volumes = {volume["name"]: self._volume(volume, root / "volumes", spec) for volume in spec["volumes"]}
        mounts = {mount["mountPath"]: volumes[mount["name"]] for mount in container["volumeMounts"]}
        assert mounts.get(image.VOLUME) == volumes.get("data")
        host = self._site.isolate(self._host(name, spec), root, mounts)
        prefix = ["setpriv", f"--reuid={user}", f"--regid={group}", "--clear-groups", "--no-new-privs"]
        prefix += ["env", "-i", f"PATH={self._site.path}", *self._variables(pod)]
        self._site.add_login(name, [*host.enter, *prefix])
        command = container.get("command", image.ENTRYPOINT) + container.get("args", [])
        return host.spawn([*prefix, *command], self._site.logs / host.name)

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
        variables = [*image.VARIABLES, f"KUBERNETES_SERVICE_HOST={LOCAL_IP}", f"KUBERNETES_SERVICE_PORT={PORT}"]
        for source in container.get("envFrom", []):
            variables += map("=".join, self._secret(source["secretRef"]["name"]).items())
        for variable in container.get("env", []):
            source = variable.get("valueFrom", {})
            if reference := source.get("secretKeyRef"):
                value = self._secret(reference["name"]).get(reference["key"])
                assert value is not None or reference["optional"]
            elif reference := source.get("fieldRef"):
                [label] = re.findall(r"labels\['(.*)'\]", reference["fieldPath"])
                value = pod["metadata"]["labels"].get(label, "")
            else:
                value = variable["value"]
            if value is not None:
                variables.append(f"{variable['name']}={value}")
        return variables

    def _secret(self, name: str) -> dict[str, str]:
        data = self._api.resource(f"secrets/{name}")["data"]
        return {key: base64.b64decode(value).decode() for key, value in data.items()}

    def _volume(self, volume: Any, parent: Path, spec: Any) -> Path:
        """A volume's folder, which belongs to root and the pod's `fsGroup`."""
        folder: Path = parent / volume["name"]
        if claim := volume.get("persistentVolumeClaim"):
            metadata = self._api.resource(f"persistentvolumeclaims/{claim['claimName']}")["metadata"]
            assert "deletionTimestamp" not in metadata
            folder = self._site.folder / metadata["uid"]
            (folder / "lost+found").mkdir(0o700, parents=True, exist_ok=True)
        folder.mkdir(parents=True, exist_ok=True)
        os.chown(folder, 0, image.GROUP)
        source = volume.get("secret") or volume.get("configMap") or volume.get("projected")
        folder.chmod(0o2755 if source else 0o2775)
        for part in source.get("sources", [volume]) if source else []:
            for name, text in self._files(part, spec).items():
                (folder / name).parent.mkdir(parents=True, exist_ok=True)
                (folder / name).write_text(text)
                (folder / name).chmod(source["defaultMode"])
        return folder

    def _files(self, part: Any, spec: Any) -> dict[str, str]:
        """The files of a Secret, a ConfigMap or a service account's token, by path."""
        if source := part.get("serviceAccountToken"):
            path = f"serviceaccounts/{spec['serviceAccountName']}/token"
            return {source["path"]: self._api.resource(path, {"spec": {}})["status"]["token"]}
        if source := part.get("secret"):
            data = self._secret(source["secretName"])
        else:
            source = part["configMap"]
            data = self._api.resource(f"configmaps/{source['name']}")["data"]
        return {item["path"]: data[item["key"]] for item in source["items"]} if "items" in source else data
