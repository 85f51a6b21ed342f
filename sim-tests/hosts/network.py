"""Test hosts in Linux namespaces: a bridge, host names, packet filters and processes.

    network = Network(folder)
    host = network.add_host("n1.example", "10.0.0.1")
    host.spawn(["usher", "start"], folder / "n1.log")
    network.local.run("usher", "cluster", "status", "--admin", "n1.example:8091")

The network has no route to the outside and no name server. Its mounts and processes end with the program, however that
ends, and several programs can run at once with the same addresses. Needs root, iproute2, and nftables for `drop`.
"""

import ctypes
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

LOCAL_IP = "10.0.0.20"
BRIDGE = "br0"
PATH = os.environ.get("PATH", "/usr/bin:/bin") + ":/usr/sbin:/sbin"

_NAMESPACES = Path("/run/netns")
_CLONE_NEWNS, _CLONE_NEWPID, _CLONE_NEWNET = 0x20000, 0x20000000, 0x40000000
_PR_SET_PDEATHSIG = 1

Process = subprocess.Popen[bytes]


def wait(condition: Callable[[], object], seconds: float, pause: float = 0.2) -> bool:
    """Polls until `condition` is true. Returns false if the time runs out first."""
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(pause)
    return True


class Host:
    """A machine with its own addresses, ports and host name. All hosts share the file system."""

    def __init__(self, name: str, ip: str, link: str, enter: Sequence[str]) -> None:
        self.name = name
        self.ip = ip
        #: The host's port of the bridge, an interface of `Network.local`.
        self.link = link
        #: Prefix that runs a command on this host, without a process in between.
        self.enter = list(enter)

    def run(self, *command: str | Path, timeout: float = 120) -> str:
        """Runs a command to its end and returns its output. Raises `RuntimeError` if it fails."""
        done = subprocess.run(
            [*self.enter, *command],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            env={**os.environ, "PATH": PATH},
            timeout=timeout,
            check=False,
        )
        if done.returncode:
            line = " ".join(map(str, command))
            raise RuntimeError(f"{self.name}: {line}: exit {done.returncode}: {done.stdout}{done.stderr}")
        return done.stdout

    def spawn(
        self,
        command: Sequence[str | Path],
        log: Path,
        environment: Mapping[str, str] | None = None,
        cwd: Path | None = None,
    ) -> Process:
        """Starts a process that has only `PATH` and `environment`, and appends its output to `log`."""
        with log.open("ab") as output:
            return subprocess.Popen(
                [*self.enter, *command],
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                env={"PATH": PATH, **(environment or {})},
                cwd=cwd,
            )

    def drop(self, match: str) -> None:
        """Drops arriving packets that fit an nftables expression, so that the sender gets no error."""
        chain = "add chain ip faults in { type filter hook input priority 0; }"
        self.run("nft", f"add table ip faults; {chain}; add rule ip faults in {match} drop")


class Network:
    """The subnet 10.0.0.0/24. The calling program moves to its host `local`.

    Create it once, before the first thread: the program continues in a forked process.
    """

    def __init__(self, folder: Path) -> None:
        _isolate()
        self.local = Host("operator.example", LOCAL_IP, BRIDGE, [])
        self.hosts = [self.local]
        self._aliases: list[tuple[str, Host]] = []
        self._names = folder.resolve() / "etc-hosts"
        run = self.local.run
        run("mount", "--make-rprivate", "/")
        run("mount", "-t", "proc", "proc", "/proc")
        self.mount_tmpfs(_NAMESPACES)
        run("ip", "link", "set", "lo", "up")
        # Without an address of its own, a bridge changes it whenever a port is added.
        run("ip", "link", "add", BRIDGE, "address", "02:00:00:00:00:20", "up", "type", "bridge")
        run("ip", "addr", "add", f"{LOCAL_IP}/24", "dev", BRIDGE)
        self._names.touch()
        self._write_names()
        switch = folder / "etc-nsswitch.conf"
        switch.write_text("passwd: files\ngroup: files\nhosts: files\n")
        run("mount", "--bind", self._names, "/etc/hosts")
        run("mount", "--bind", switch, "/etc/nsswitch.conf")

    def add_host(self, name: str, ip: str) -> Host:
        """Adds a host that all hosts resolve as `name`. Its own host name is the first label."""
        link = f"host{len(self.hosts)}"
        files = {"net": _NAMESPACES / link, "uts": _NAMESPACES / "uts" / link}
        for file in files.values():
            file.parent.mkdir(exist_ok=True)
            file.touch()
        flags = [f"--{kind}={file}" for kind, file in files.items()]
        run = self.local.run
        run("unshare", *flags, "hostname", name.split(".")[0])
        run("ip", "link", "add", link, "type", "veth", "peer", "name", "eth0", "netns", link)
        run("ip", "link", "set", link, "master", BRIDGE, "up")
        host = Host(name, ip, link, ["nsenter", *flags])
        host.run("sh", "-ec", f"ip link set lo up; ip addr add {ip}/24 dev eth0; ip link set eth0 up")
        self.hosts.append(host)
        self._write_names()
        return host

    def add_name(self, name: str, host: Host) -> None:
        """Makes another name resolve to `host`."""
        self._aliases.append((name, host))
        self._write_names()

    def move(self, host: Host, ip: str) -> None:
        """Gives a host another address. Its names follow."""
        host.run("sh", "-ec", f"ip addr del {host.ip}/24 dev eth0; ip addr add {ip}/24 dev eth0")
        host.ip = ip
        self._write_names()

    def mount_tmpfs(self, folder: Path, size_mib: int = 200) -> None:
        """Puts an empty disk at `folder`, visible only within the network."""
        folder.mkdir(parents=True, exist_ok=True)
        self.local.run("mount", "-t", "tmpfs", "-o", f"size={size_mib}m", "tmpfs", folder)

    def heal(self) -> None:
        """Removes the rules of `Host.drop` from all hosts."""
        for host in self.hosts:
            host.run("nft", "add table ip faults; delete table ip faults")

    def _write_names(self) -> None:
        names = [(host.name, host) for host in self.hosts] + self._aliases
        # The mount keeps the inode, so the file cannot be replaced. Overwriting it never shows an empty file.
        with self._names.open("r+") as file:
            file.write("127.0.0.1 localhost\n" + "".join(f"{host.ip:15} {name}\n" for name, host in names))


def _isolate() -> None:
    """Continues as process 1 of new namespaces: when it ends, the kernel ends all their processes."""
    libc = ctypes.CDLL(None, use_errno=True)
    if libc.unshare(_CLONE_NEWNS | _CLONE_NEWPID | _CLONE_NEWNET):
        raise OSError(ctypes.get_errno(), "cannot create namespaces; this needs root")
    sys.stdout.flush()
    if child := os.fork():
        signal.signal(signal.SIGINT, signal.SIG_DFL)
        os._exit(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
    end_with_parent()


def end_with_parent() -> None:
    """Has the kernel kill this process when its parent ends."""
    if ctypes.CDLL(None, use_errno=True).prctl(_PR_SET_PDEATHSIG, signal.SIGKILL):
        raise OSError(ctypes.get_errno(), "cannot set the parent-death signal")
