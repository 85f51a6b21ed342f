"""Checks of the chart that start no pod: lints, refused values, and the API server's validation."""

import re
import tomllib

from manual.pages import ROOT, Shell

_VARIANTS = [
    "core.replicas=1,placement.separateHosts=false,secrets.files=",
    "shard.replicas=3,front.enabled=true,exporter.enabled=true,backup.claim=backups,settings.backup.to=/mnt/backups",
    "front.enabled=true,front.autoscaling.enabled=false,service.type=LoadBalancer,placement.zones=DoNotSchedule,"
    "core.storage.className=fast,core.nodeSelector.disk=ssd,core.tolerations[0].operator=Exists,"
    "podAnnotations.team=tickets,image.pullSecrets[0].name=registry,settings.https.cert=a,settings.https.key=b",
    "front.enabled=true,serviceAccount.create=true,serviceAccount.name=nodes,front.variables={RUST_LOG},image.tag=0.6.0",
]
#: Invalid values, and a part of their message.
_REFUSED = {
    "settings.cluster_id=one": "cluster_id",
    "core.replica=3": "replica",
    "core.replicas=0": "replicas",
    "shard.replicas=62": "at most 64",
    "front.replicas=11": "maxReplicas",
    "settings.secret=abc": "USHER_SECRET",
    "settings.trusted_proxies=null": "trusted_proxies is required",
    "settings.node_id=1": "the chart sets it",
    "settings.backup.to=/mnt/backups": "backup.claim",
    r"podLabels.app\.kubernetes\.io/component=shop": "podLabels",
}


def check(shell: Shell) -> None:
    version = tomllib.loads((ROOT / "Cargo.toml").read_text())["workspace"]["package"]["version"]
    assert {f"version: {version}", f"appVersion: {version}"} <= set(shell.run("helm show chart chart").splitlines())
    shell.run("helm lint --strict chart")
    render = "helm template usher chart -f values.yaml"
    for values in _VARIANTS:
        shell.run(f"helm lint --strict chart -f values.yaml --set '{values}'")
        shell.run(f"{render} --set '{values}' | kubectl create --dry-run=server --warnings-as-errors -f -")
    assert "cluster_id" in shell.run("helm template usher chart", status=1)
    for values, message in _REFUSED.items():
        assert message in shell.run(f"{render} --set '{values}'", status=1)
    assert set(re.findall(r'image: ".*:(.*)"', shell.run(render))) == {version}
    _check_front_secrets(shell, f"{render} --show-only templates/fronts.yaml --set front.enabled=true")


def _check_front_secrets(shell: Shell, render: str) -> None:
    names = ["https.key", "human_check.secret_file", "oidc[0].ca", "oidc[0].secret_file", "google_wallet.key_file"]
    render += "".join(f" --set 'settings.{name}=/etc/usher/secrets/file-{index}'" for index, name in enumerate(names))
    assert set(re.findall(r'key: "(?!USHER_)(.*?)"', shell.run(render))) == {"file-0", "file-1", "file-2"}
    assert "HTTPS_PROXY" in shell.run(f"{render} --set settings.outgoing_proxy=true")
