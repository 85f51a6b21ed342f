"""Empty machines and the operator's workstation, with substitutes for SSH, APT and systemd."""

import shlex
import sys
from pathlib import Path

from manual.clients import Admin
from manual.pages import ROOT, Shell
from manual.site import Site
from network import Host


class Machines:
    """Machines are named by the first label of their host name, as in `n1`."""

    def __init__(self, site: Site) -> None:
        self.site = site
        self._hosts: dict[str, Host] = {}
        self.shell = Shell(site.folder / "cluster", {"PATH": site.path})
        self.certs = self.shell.folder / "certs"
        self.admin = Admin("n1.example", self.certs)
        # Of the package, only the installation script is used. cli/tests/debian_package.rs installs the real one.
        (self.shell.folder / "usher.deb").write_text((ROOT / "deploy/debian/postinst").read_text())
        site.add_program("apt-get", '[ "$1" = update ] || { mkdir /etc/usher; sh "$3" configure; }')
        site.add_program("ssh", 'host=${1#root@}; shift; exec "on-$host" sh -c "$*"')
        # Copies, because a machine's mounts can hide the repository.
        files = [Path(__file__).with_name("systemctl.py"), ROOT / "deploy/systemd/usher.service"]
        site.network.local.run("cp", *files, site.folder)
        systemctl = shlex.join([sys.executable, "-IS", *(str(site.folder / file.name) for file in files)])
        site.add_program("systemctl", f'exec {systemctl} {site.logs}/$(hostname).example "$@"')
        transient = f'user=${{1#--uid=}}; shift; runuser -u "$user" -- "$@" >> {site.logs}/transient 2>&1 &'
        site.add_program("systemd-run", transient)

    def add(self, *names: str) -> None:
        for name in names:
            host = self.site.network.add_host(f"{name}.example", f"10.0.0.{len(self._hosts) + 1}")
            self._hosts[name] = host
            root = self.site.folder / name
            isolated = self.site.isolate(host, root, {"/mnt/backups": self.site.backups})
            self.site.add_login(host.name, [*isolated.enter, "env", "-iC", str(root), f"PATH={self.site.path}"])

    def run(self, name: str, command: str, status: int = 0) -> str:
        return self.shell.run(f"ssh root@{name}.example {shlex.quote(command)}", status)

    def kill(self, name: str) -> None:
        self.run(name, "systemctl kill --signal=KILL usher")

    def wipe(self, name: str) -> None:
        """Turns a machine into a new one with the same name."""
        self.kill(name)
        root = self.site.folder / name
        self.site.network.local.run("rm", "-r", root / "etc/usher", root / "var/lib/usher")

    def rename(self, name: str, new_name: str, ip: str) -> None:
        """Gives a machine another name and address. The old ones lead nowhere."""
        self.kill(name)
        self.run(name, f"hostname {new_name}")
        host = self._hosts[name]
        host.name = f"{new_name}.example"
        self.site.network.move(host, ip)
        (self.site.programs / f"on-{name}.example").rename(self.site.programs / f"on-{host.name}")
