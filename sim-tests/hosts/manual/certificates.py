"""Rotation of the certificates and the CA, on nodes of all roles."""

import socket
import ssl
from functools import partial

from manual.clients import TIMEOUT_S, operator_tls
from manual.machines import Machines
from manual.pages import blocks
from network import wait

PAGE = "certificates"


def served_certificate(host: str, tls: ssl.SSLContext) -> bytes | None:
    """A node's certificate, or `None` if one side refuses that of the other."""
    with socket.create_connection((host, 8091), 30) as plain:
        try:
            with tls.wrap_socket(plain, server_hostname=host) as stream:
                certificate = stream.getpeercert(binary_form=True)
                stream.sendall(b"GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n")
                return certificate if stream.recv(100).startswith(b"HTTP/1.1 200") else None
        except (ssl.SSLError, ConnectionError):
            return None


def change_certificates(machines: Machines) -> None:
    """Expects the nodes 1, 2 and 5, the shard node and the front."""
    shell, certs = machines.shell, machines.certs
    list_machines, write_script, rotate = blocks(PAGE, "Rotate certificates")
    shell.run(list_machines)
    shell.edit("machines", "n3.example node-3", "n5.example node-5")
    names = dict(line.split() for line in (shell.folder / "machines").read_text().splitlines())

    def served(tls: ssl.SSLContext) -> list[bytes | None]:
        return [served_certificate(host, tls) for host in names]

    def issued() -> list[bytes]:
        return [ssl.PEM_cert_to_DER_cert((certs / f"{name}.pem").read_text()) for name in names.values()]

    def are_loaded(tls: ssl.SSLContext) -> bool:
        return served(tls) == issued()

    first, old = issued(), operator_tls(certs)
    shell.follow(PAGE, "Create certificates")
    assert issued() == first
    shell.run(write_script)
    shell.run(rotate)
    assert set(issued()).isdisjoint(first)
    assert wait(partial(are_loaded, old), TIMEOUT_S), "the nodes have not loaded certificates of the same CA"

    trust_both, renew, trust_new = blocks(PAGE, "Replace the CA")
    shell.run(trust_both)
    old = operator_tls(certs)
    shell.run(renew)
    assert wait(partial(are_loaded, old), TIMEOUT_S), "the nodes do not trust both CAs"
    shell.run(trust_new)
    assert wait(lambda: not any(served(old)), TIMEOUT_S), "the nodes still trust the old CA"
    assert are_loaded(operator_tls(certs))
