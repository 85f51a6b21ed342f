"""One node's process, disk and clock."""

import shutil
import signal
import struct
from pathlib import Path
from typing import Literal

from network import Host, Network, Process

from .common import TIMEOUT_S, get, require

Role = Literal["core", "shard", "front"]
PEER_PORT = 8090


class Node:
    def __init__(self, network: Network, program: Path, number: int, role: Role) -> None:
        #: The id in the settings. A node that has replaced itself has another Raft id.
        self.number = number
        self.role = role
        self.name = f"n{number}"
        self.host: Host = network.add_host(f"{self.name}.example", f"10.0.0.{30 + number}")
        self.http = f"{self.host.name}:8080"
        self.admin = f"{self.host.name}:8091"
        self.peer = f"{self.host.name}:{PEER_PORT}"
        self.certificate = f"front-{number}" if role == "front" else f"node-{number}"
        self.config = Path(f"{self.name}.toml")
        self.log = Path(f"{self.name}.log")
        self.disk = Path(f"{self.name}-disk").resolve()
        self.data = self.disk / "data"
        self._program = program
        self._process: Process | None = None
        self._clock = Path(f"{self.name}.clock").resolve()
        self._clock.write_bytes(bytes(8))
        network.mount_tmpfs(self.disk, size_mib=200)

    def start(self, *flags: str) -> None:
        environment = {"LD_PRELOAD": str(Path("clock.so").resolve()), "CLOCK_FILE": str(self._clock), "NO_COLOR": "1"}
        self._process = self.host.spawn(
            [self._program, "start", "--config", self.config, *flags], self.log, environment
        )

    def is_running(self) -> bool:
        return self._process is not None and self._process.poll() is None

    def send(self, number: signal.Signals) -> None:
        assert self._process
        self._process.send_signal(number)

    def stop(self, how: signal.Signals = signal.SIGKILL) -> None:
        assert self._process
        self.send(how)
        self._process.wait(TIMEOUT_S)

    def readiness(self) -> str:
        """`ready`, or the reasons against it."""
        status, body = get(self.http, "/readyz")
        return "ready" if status == 200 else f"{status} {body.get('missing') or body.get('error')}"

    def settle(self) -> bool:
        """Waits until the node is ready (true) or has exited (false)."""
        require(f"{self.name} is ready", lambda: not self.is_running() or self.readiness() == "ready")
        return self.is_running()

    def await_ready(self) -> None:
        if not self.settle():
            raise RuntimeError(f"{self.name} has exited: {self.log.read_text()[-400:]}")

    def set_clock(self, ahead_s: int) -> None:
        with self._clock.open("r+b") as file:
            file.write(struct.pack("q", ahead_s))

    def fill_disk(self, leave_bytes: int) -> None:
        # Unbuffered, so that a write is cut short if the node takes some of the space meanwhile.
        with (self.disk / "filler").open("ab", buffering=0) as file:
            file.write(bytes(max(0, shutil.disk_usage(self.disk).free - leave_bytes)))

    def free_disk(self) -> None:
        (self.disk / "filler").unlink()
