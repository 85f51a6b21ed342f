"""Story of a release of the previous chart that is upgraded and restarted while one of its pods is down.

Only the rollout controller runs as a process, so that the many restarts are quick. `story.py` restarts real nodes.
"""

import shlex
import shutil
import uuid

from chart.control_plane import ControlPlane
from chart.pods import Pods
from manual.pages import ROOT

_PREVIOUS_RELEASE = "17b40b0fd"
_MEMBERS = 6
_UPGRADE = "helm upgrade old chart --reuse-values"


class Rollouts:
    def __init__(self, api: ControlPlane, pods: Pods) -> None:
        self._pods = pods
        self._shell = api.shell("rollouts")

    def run(self) -> None:
        shell, pods = self._shell, self._pods
        pods.runs_nodes = False
        self._install_old_chart()
        self._roll_beside("old-core-0", _UPGRADE)
        self._roll_beside("old-core-1", f"{_UPGRADE} --set settings.shop_name=New")
        self._roll_beside("old-shard-0", "kubectl rollout restart statefulset/old-core statefulset/old-shard")
        self._roll_beside("old-core-2", "helm rollback old 2")
        self._undo_broken_upgrade()
        self._refuse_changes()
        shell.run("helm get values old -o yaml > values.yaml && helm uninstall old")
        assert "data-old-core-2" in shell.run("helm install old chart -f values.yaml", status=1)
        shell.run("kubectl delete pvc --all")
        pods.start(0)
        pods.runs_nodes = True

    def _install_old_chart(self) -> None:
        shell = self._shell
        shutil.copytree(ROOT / "deploy/helm/usher", shell.folder / "chart")
        archive = f"git -C {shlex.quote(str(ROOT))} archive {_PREVIOUS_RELEASE}:deploy/helm/usher"
        shell.run(f"mkdir released && {archive} | tar -x -C released")
        values = f"settings.cluster_id={uuid.uuid4()},settings.payments.gateway=sandbox,shard.replicas=3"
        shell.run(f"helm install old released --set {values} --set 'settings.trusted_proxies[0]=10.244.0.0/16'")
        self._pods.start(_MEMBERS + 1)  # With the rollout controller.

    def _roll_beside(self, down: str, command: str) -> None:
        """With one pod down, `command` stops no other. When it is back, all restart, one at a time."""
        pods, before = self._pods, self._members()
        pods.fail(down)
        self._shell.run(command)
        pods.roll("old", _MEMBERS - 1, blocked_by=down)
        assert [name for name, uid in self._members().items() if uid != before[name]] == [down]
        pods.repair(down)
        pods.roll("old", _MEMBERS - 1)
        assert set(self._members().values()).isdisjoint(before.values())

    def _undo_broken_upgrade(self) -> None:
        """An upgrade whose first pod fails stops there, and the earlier values bring that pod back."""
        pods, before = self._pods, self._members()
        pods.fail("old-shard-2")
        self._shell.run(f"{_UPGRADE} --set image.tag=broken")
        pods.roll("old", _MEMBERS - 1, blocked_by="old-shard-2")
        self._shell.run(f"{_UPGRADE} --set image.tag=")
        pods.roll("old", _MEMBERS - 1, blocked_by="old-shard-2")
        pods.repair("old-shard-2")
        pods.roll("old", _MEMBERS - 1)
        assert [name for name, uid in self._members().items() if uid != before[name]] == ["old-shard-2"]

    def _refuse_changes(self) -> None:
        self._pods.fail("old-core-2")
        refused = {
            f"settings.cluster_id={uuid.uuid4()}": "settings.cluster_id: the installed cluster",
            f"settings.lineage={uuid.uuid4()}": "settings.lineage",
            "core.replicas=2": "add 3 to removedNodes",
            "core.replicas=1,removedNodes={2,3}": "old-core-1 is ready",
            "shard.replicas=0": "add 101 to removedNodes",
        }
        for values, message in refused.items():
            assert message in self._shell.run(f"{_UPGRADE} --set '{values}'", status=1)
        self._shell.run(f"{_UPGRADE} --set 'core.replicas=2,removedNodes={{3}}'")

    def _members(self) -> dict[str, str]:
        return {name: uid for name, uid in self._pods.uids().items() if "-rollout-" not in name}
