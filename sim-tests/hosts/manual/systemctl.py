"""Substitute for `systemctl` on a test machine: `systemctl.py UNIT_FILE LOG ARGUMENTS...`.

It runs the command of the unit as its user, with its environment file and state directory, and waits for the
readiness notification. It does not restart a failed node or apply the unit's sandbox.
"""

import os
import select
import shlex
import shutil
import signal
import socket
import subprocess
import sys
from pathlib import Path

PID_FILE = Path("/var/lib/usher.pid")


def running() -> int | None:
    """A descriptor of the node's process, which becomes readable at its exit."""
    try:
        process = os.pidfd_open(int(PID_FILE.read_text()))
    except (FileNotFoundError, ProcessLookupError):
        return None
    return None if select.select([process], [], [], 0)[0] else process


def stop(number: signal.Signals) -> None:
    if process := running():
        signal.pidfd_send_signal(process, number)
        select.select([process], [], [])


def start(unit_file: Path, log: Path) -> None:
    if running():
        return
    unit = dict(line.split("=", 1) for line in unit_file.read_text().splitlines() if "=" in line)
    state = Path("/var/lib", unit["StateDirectory"])
    state.mkdir(int(unit["StateDirectoryMode"], 8), exist_ok=True)
    shutil.chown(state, unit["User"], unit["Group"])
    file = Path(unit["EnvironmentFile"].removeprefix("-"))
    variables = shlex.split(file.read_text()) if file.exists() else []
    user = ["setpriv", "--reuid", unit["User"], "--regid", unit["Group"], "--clear-groups"]
    command = [*user, "env", "NOTIFY_SOCKET=@notify", *variables, *unit["ExecStart"].removeprefix("/usr/bin/").split()]

    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as notifications, log.open("ab") as output:
        notifications.bind("\0notify")
        node = subprocess.Popen(command, cwd="/", stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        PID_FILE.write_text(str(node.pid))
        while node.poll() is None:
            if select.select([notifications], [], [], 0.2)[0] and b"READY=1" in notifications.recv(4096):
                return
    sys.exit(f"usher.service has failed with exit status {node.returncode}")


def main() -> None:
    unit_file, log = map(Path, sys.argv[1:3])
    match " ".join(sys.argv[3:]):
        case "start usher" | "enable --now usher":
            start(unit_file, log)
        case "stop usher" | "disable --now usher":
            stop(signal.SIGTERM)
        case "restart usher":
            stop(signal.SIGTERM)
            start(unit_file, log)
        case "kill --signal=KILL usher":
            stop(signal.SIGKILL)
        case "reset-failed" | "daemon-reload":
            pass
        case other:
            sys.exit(f"the tests do not support `systemctl {other}`")


if __name__ == "__main__":
    main()
