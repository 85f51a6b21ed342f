"""Entry point: `python3 -m chart PROGRAM POSTGRES FOLDER`, as root in the parent directory."""

import argparse
import shutil
import sys
from pathlib import Path

from chart.control_plane import ControlPlane
from chart.pods import Pods
from chart.rollouts import Rollouts
from chart.story import Release
from manual.site import Site

PROGRAMS = ["helm", "kubectl", "kube-apiserver", "kube-controller-manager", "etcd"]
PACKAGES = "kubernetes-helm, kubernetes-client, kubernetes-server (1.33 or later) and etcd"

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", type=Path)
parser.add_argument("postgres", type=Path, help="the folder of PostgreSQL's programs")
parser.add_argument("folder", type=Path, help="an existing folder for temporary files")
arguments = parser.parse_args()
if missing := [name for name in PROGRAMS if not shutil.which(name)]:
    sys.exit(f"not in PATH: {', '.join(missing)}. conda-forge has them in {PACKAGES}")
site = Site(arguments.program, arguments.folder)
with site.logs_on_failure():
    api = ControlPlane(site)
    pods = Pods(site, api)
    Rollouts(api, pods).run()
    Release(site, api, pods, arguments.postgres).run()
print("The chart has passed.")
