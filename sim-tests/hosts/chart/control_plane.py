"""A Kubernetes control plane on the test network's host `local`: etcd, the API server and its controllers."""

import http.client
import json
import secrets
import ssl
from contextlib import closing
from pathlib import Path
from typing import Any

from manual.clients import TIMEOUT_S, call
from manual.pages import Shell
from manual.site import Site
from network import LOCAL_IP, wait

PORT = 6443
_ADDRESS = f"{LOCAL_IP}:{PORT}"
_ETCD = "http://127.0.0.1:2379"
_CONTROLLERS = (
    "statefulset,deployment,replicaset,serviceaccount,garbagecollector,pvc-protection,disruption,root-ca-cert-publisher"
)


class ControlPlane:
    """Has no scheduler and no kubelet."""

    def __init__(self, site: Site) -> None:
        self._site = site
        self._token = secrets.token_hex()
        folder = site.folder / "kubernetes"
        folder.mkdir()
        self.kubeconfig = folder / "kubeconfig"
        certificate, key = folder / "apiserver.crt", folder / "accounts.key"
        self._write_kubeconfig(certificate)
        (folder / "tokens").write_text(f"{self._token},test,test,system:masters\n")
        site.network.local.run("openssl", "genrsa", "-out", key, "2048")
        self._start("etcd", data_dir=folder / "etcd", listen_client_urls=_ETCD, advertise_client_urls=_ETCD)
        self._start(
            "kube-apiserver",
            etcd_servers=_ETCD,
            authorization_mode="RBAC",
            bind_address=LOCAL_IP,
            advertise_address=LOCAL_IP,
            cert_dir=folder,
            token_auth_file=folder / "tokens",
            service_account_issuer="https://kubernetes.example",
            service_account_key_file=key,
            service_account_signing_key_file=key,
            service_cluster_ip_range="10.96.0.0/24",
            feature_gates="PodTopologyLabelsAdmission=true",
        )
        assert wait((folder / "apiserver.key").exists, 120), "the API server has not started"
        self._tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self._tls.load_verify_locations(certificate)
        self.call("/readyz")
        self._start(
            "kube-controller-manager",
            kubeconfig=self.kubeconfig,
            root_ca_file=certificate,
            controllers=_CONTROLLERS,
            leader_elect="false",
            secure_port="0",
        )
        self.resource("serviceaccounts/default")

    def shell(self, name: str) -> Shell:
        """An administrator's terminal in a new folder."""
        variables = {"PATH": self._site.path, "KUBECONFIG": str(self.kubeconfig), "HOME": str(self._site.folder)}
        return Shell(self._site.folder / name, variables)

    def call(self, path: str, body: object = None) -> Any:
        return call(_ADDRESS, path, body, self._token, self._tls)

    def resource(self, path: str, body: object = None) -> Any:
        """Reads or creates a core resource of the default namespace."""
        return self.call(f"/api/v1/namespaces/default/{path}", body)

    def change(self, method: str, path: str, body: object) -> None:
        """Sends a merge PATCH or a DELETE for a core resource, which may be gone or replaced by now."""
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self._token}", "Content-Type": kind}
        with closing(http.client.HTTPSConnection(_ADDRESS, context=self._tls, timeout=TIMEOUT_S)) as connection:
            connection.request(method, f"/api/v1/namespaces/default/{path}", json.dumps(body), headers)
            response = connection.getresponse()
            assert response.status in (200, 404, 409), response.read()

    def _start(self, program: str, **flags: str | Path) -> None:
        words = [f"--{name.replace('_', '-')}={value}" for name, value in flags.items()]
        self._site.network.local.spawn([program, *words], self._site.logs / program)

    def _write_kubeconfig(self, certificate: Path) -> None:
        cluster = {"server": f"https://{_ADDRESS}", "certificate-authority": str(certificate)}
        config = {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "test", "cluster": cluster}],
            "users": [{"name": "test", "user": {"token": self._token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test", "namespace": "default"}}],
            "current-context": "test",
        }
        self.kubeconfig.touch(0o600)
        self.kubeconfig.write_text(json.dumps(config))
