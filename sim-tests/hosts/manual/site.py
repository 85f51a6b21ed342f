"""A test network whose hosts have file systems of their own, with the program, a mail server and a backup disk."""

import os
import shlex
import shutil
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

from manual.mailbox import Mailbox
from network import PATH, Host, Network, wait

#: The user and group `usher`, as in the container image.
USHER_ID = 10001
_SYSTEM_FILES = ["alternatives", "ld.so.cache", "localtime", "login.defs", "nsswitch.conf", "pam.d", "security"]


class Site:
    """All files are in memory, and disappear with the test."""

    def __init__(self, program: Path, folder: Path) -> None:
        os.umask(0o022)
        self.network = Network(folder)
        self.folder = Path("/run/netns/site")
        self.network.mount_tmpfs(self.folder, 4096)
        self.logs, self.programs, self.backups = (self.folder / name for name in ["logs", "bin", "backups"])
        for path in [self.logs, self.programs, self.backups]:
            path.mkdir()
        os.chown(self.backups, USHER_ID, USHER_ID)
        self.path = f"{self.programs}:{PATH}"
        # Unlike a link, a mount lets other users run a program from a private home directory.
        (self.programs / "usher").touch()
        self.network.local.run("mount", "--bind", program, self.programs / "usher")
        self.mailbox = Mailbox(self.network, self.folder)

    def add_program(self, name: str, script: str) -> None:
        """Puts a shell script ahead of the real program with that name."""
        (self.programs / name).write_text(f"#!/bin/sh -e\n{script}\n")
        (self.programs / name).chmod(0o755)

    def isolate(self, host: Host, root: Path, volumes: Mapping[str, Path]) -> Host:
        """Returns `host` with `/etc`, `/var/lib` and `/mnt` in the new folder `root`, and `volumes` mounted."""
        self._write_etc(root / "etc")
        steps = [f"mount --bind /etc/hosts {root}/etc/hosts"]
        own = {path: root / path[1:] for path in ["/etc", "/var/lib", "/mnt"]}
        for target, source in {**own, **volumes}.items():
            source.mkdir(parents=True, exist_ok=True)
            steps += [f"mkdir -p {target}", f"mount --rbind {source} {target}"]
        steps += [f"touch {root}/mounted", "exec sleep infinity"]
        holder = host.spawn(["unshare", "--mount", "sh", "-ec", "\n".join(steps)], self.logs / host.name)
        assert wait((root / "mounted").exists, 60, 0.02), f"{host.name} has no file system"
        return Host(host.name, host.ip, host.link, [*host.enter, f"--mount=/proc/{holder.pid}/ns/mnt"])

    def add_login(self, name: str, command: list[str]) -> None:
        """Creates the program `on-NAME`, which runs its arguments behind `command`."""
        self.add_program(f"on-{name}", f'exec {shlex.join(command)} "$@"')

    def _write_etc(self, etc: Path) -> None:
        (etc / "ssl/certs").mkdir(parents=True)
        shutil.copy(self.mailbox.certificate, etc / "ssl/certs/ca-certificates.crt")
        paths = [Path("/etc", name) for name in _SYSTEM_FILES]
        self.network.local.run("cp", "-a", *filter(Path.exists, paths), etc)
        (etc / "hosts").touch()
        (etc / "passwd").write_text(f"root:x:0:0::/:/bin/sh\nusher:x:{USHER_ID}:{USHER_ID}::/:/usr/sbin/nologin\n")
        (etc / "group").write_text(f"root:x:0:\nusher:x:{USHER_ID}:\n")

    @contextmanager
    def logs_on_failure(self) -> Iterator[None]:
        """Prints the end of every log if the test fails."""
        try:
            yield
        except Exception:
            for log in sorted(self.logs.iterdir()):
                print(f"--- {log.name}", *log.read_text().splitlines()[-25:], sep="\n", flush=True)
            raise
