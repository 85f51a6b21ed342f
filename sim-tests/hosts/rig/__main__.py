"""Command line of `cargo xtask hosts`. Exit code: 0 all scenarios passed, 1 one failed, 2 they could not be run."""

import argparse
import os
import shutil
import signal
import sys
import tempfile
from pathlib import Path

from network import PATH, end_with_parent

from . import trial
from .common import Options
from .scenarios import SCENARIOS, WITH_ROLES

_PACKAGES = {
    "ip": "iproute2",
    "nft": "nftables",
    "cc": "gcc",
    "openssl": "openssl",
    "nginx": "nginx",
    "caddy": "caddy",
    "prometheus": "prometheus",
}


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="cargo xtask hosts", usage=argparse.SUPPRESS)
    parser.add_argument("scenarios", nargs="*")
    parser.add_argument("--program", type=Path)
    parser.add_argument("--roles", action="store_true")
    parser.add_argument("--list", action="store_true")
    parser.add_argument("--check", action="store_true", help="only check arguments and prerequisites")
    parser.add_argument("--short", action="store_true", help="faults of 5 s, and no criteria that depend on time")
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--rate", type=int, default=4)
    parser.add_argument("--logs", type=Path, default=Path(tempfile.gettempdir()))
    return parser


def _run_all(names: list[str], options: Options, folder: Path, jobs: int) -> int:
    """Runs each scenario in a process of its own, and returns the number of those that failed."""
    running = failed = 0
    for name in names:
        if running == jobs:
            failed += os.wait()[1] != 0
            running -= 1
        if os.fork() == 0:
            end_with_parent()
            trial.run(name, options, folder / name)
        running += 1
    return failed + sum(os.wait()[1] != 0 for _ in range(running))


def main() -> int:
    parser = _parser()
    args = parser.parse_args()
    known = WITH_ROLES if args.roles else SCENARIOS
    names = list(dict.fromkeys(args.scenarios or known))
    if unknown := [name for name in names if name not in known]:
        parser.error(f"unknown scenario {unknown[0]}: see --list, with and without --roles")
    if args.list:
        print("\n".join(f"{name:17} {known[name].fault.__doc__}" for name in names))
        return 0
    if args.jobs < 1 or not 1 <= args.rate <= 30:
        parser.error("--jobs must be at least 1, and --rate between 1 and 30")
    if os.geteuid() != 0:
        parser.error("network namespaces need root")
    if missing := [package for program, package in _PACKAGES.items() if not shutil.which(program, path=PATH)]:
        parser.error(f"programs are missing: apt-get install {' '.join(missing)}")
    if args.check:
        return 0
    if not args.program or not shutil.which(args.program.resolve()):
        parser.error(f"--program: {args.program} is not an executable file")

    signal.signal(signal.SIGINT, signal.SIG_DFL)
    options = Options(args.program.resolve(), args.roles, args.short, args.rate)
    args.logs.mkdir(parents=True, exist_ok=True)
    folder = Path(tempfile.mkdtemp(prefix="run-", dir=args.logs.resolve()))
    print(f"Logs: {folder}\nFor each proxy: requests that failed or took over 3 s / requests during the fault.\n")
    print(trial.row(trial.COLUMNS), flush=True)
    failed = _run_all([name for name in names if not known[name].runs_alone], options, folder, args.jobs)
    failed += _run_all([name for name in names if known[name].runs_alone], options, folder, 1)
    print(f"\nScenarios: {len(names) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
