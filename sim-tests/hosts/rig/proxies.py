"""nginx and Caddy with the files in `deploy/`, in which only the nodes and the certificate are replaced."""

import re
import signal
from pathlib import Path

from network import Network

from . import mail
from .common import DEPLOY, PROXY_IPS, SHOP


def create_certificate(network: Network) -> None:
    """Creates `web.pem` and `web.key` for the shop and the mail server, and their authority `web-ca.pem`."""
    request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30"
    names = f"-addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:{SHOP},DNS:{mail.HOST}"
    for flags in (
        "-subj /CN=rig -keyout web-ca.key -out web-ca.pem",
        f"-subj /CN={SHOP} -CA web-ca.pem -CAkey web-ca.key {names} -keyout web.key -out web.pem",
    ):
        network.local.run(*request.split(), *flags.split())


class Proxies:
    def __init__(self, network: Network, nodes: list[str]) -> None:
        self._hosts = {name: network.add_host(f"{name}.example", ip) for name, ip in PROXY_IPS.items()}
        _write_nginx(nodes)
        _write_caddy(nodes)
        here = str(Path.cwd())
        nginx = ["nginx", "-e", "stderr", "-p", here, "-c", "nginx.conf"]
        self._nginx = self._hosts["nginx"].spawn(nginx, Path("nginx.log"))
        self._hosts["caddy"].spawn(["caddy", "run", "--config", "Caddyfile"], Path("caddy.log"), {"HOME": here})

    def reload(self, nodes: list[str]) -> None:
        _write_nginx(nodes)
        _write_caddy(nodes)
        self._nginx.send_signal(signal.SIGHUP)
        self._hosts["caddy"].run("caddy", "reload", "--config", "Caddyfile")


def _write_nginx(nodes: list[str]) -> None:
    site = (DEPLOY / "nginx/usher.conf").read_text().replace(f"/etc/ssl/{SHOP}", "web")
    site = site.replace("/var/cache/nginx-usher", "nginx-cache")
    site = re.sub(
        r"(?: +server n\d\.example:8080([^;]*);\n)+",
        lambda lines: "".join(f"    server {node}{lines[1]};\n" for node in nodes),
        site,
    )
    folders = "".join(f"{kind}_temp_path nginx-tmp;\n" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    Path("nginx.conf").write_text(f"""user root;
daemon off;
pid nginx.pid;
error_log stderr warn;
worker_processes 2;
events {{ worker_connections 4096; }}
http {{
log_format tries '$msec $request $status $request_time | $upstream_addr | $upstream_status | $upstream_response_time';
access_log nginx-access.log tries;
{folders}{site}}}
""")


def _write_caddy(nodes: list[str]) -> None:
    site = re.sub(r"( n\d\.example:8080)+", " " + " ".join(nodes), (DEPLOY / "caddy/Caddyfile").read_text())
    site = site.replace(f"{SHOP} {{", f"{SHOP} {{\n\ttls web.pem web.key")
    Path("Caddyfile").write_text("{\n\tauto_https disable_certs\n\tocsp_stapling off\n}\n" + site)
