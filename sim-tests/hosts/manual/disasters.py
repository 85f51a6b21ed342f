"""Story of a cluster that changes its certificates, loses its majority, and is restored from a backup."""

import socket
import ssl
from functools import partial

from manual.clients import TIMEOUT_S, Sale, call, operator_tls
from manual.first_sale import GROUPS, create_cluster
from manual.machines import Machines
from manual.pages import blocks
from network import wait


def run(machines: Machines) -> None:
    sale = create_cluster(machines, '[backup]\nto = "/mnt/backups"\nevery_s = 10\n')
    machines.shell.follow("README", "Conventions of the commands")
    change_certificates(machines)
    recover(machines, sale)
    restore(machines, sale)
    machines.shell.check_complete("README", "certificates", "lost-majority", "restore")


def served_certificate(node: int, tls: ssl.SSLContext) -> bytes | None:
    """A node's certificate, or `None` if one side refuses that of the other."""
    host = f"n{node}.example"
    with socket.create_connection((host, 8091), 30) as plain:
        try:
            with tls.wrap_socket(plain, server_hostname=host) as stream:
                certificate = stream.getpeercert(binary_form=True)
                stream.sendall(b"GET /admin/version HTTP/1.1\r\nHost: localhost\r\n\r\n")
                return certificate if stream.recv(100).startswith(b"HTTP/1.1 200") else None
        except (ssl.SSLError, ConnectionError):
            return None


def change_certificates(machines: Machines) -> None:
    shell, certs = machines.shell, machines.certs

    def served(tls: ssl.SSLContext) -> list[bytes | None]:
        return [served_certificate(node, tls) for node in (1, 2, 3)]

    def issued() -> list[bytes]:
        return [ssl.PEM_cert_to_DER_cert((certs / f"node-{node}.pem").read_text()) for node in (1, 2, 3)]

    def are_loaded(tls: ssl.SSLContext) -> bool:
        return served(tls) == issued()

    first, old = issued(), operator_tls(certs)
    shell.follow("certificates", "Create certificates")
    assert issued() == first
    shell.follow("certificates", "Rotate certificates")
    assert set(issued()).isdisjoint(first)
    assert wait(partial(are_loaded, old), TIMEOUT_S), "the nodes have not loaded certificates of the same CA"

    trust_both, renew, trust_new = blocks("certificates", "Replace the CA")
    shell.run(trust_both)
    old = operator_tls(certs)
    shell.run(renew)
    assert wait(partial(are_loaded, old), TIMEOUT_S), "the nodes do not trust both CAs"
    shell.run(trust_new)
    assert wait(lambda: not any(served(old)), TIMEOUT_S), "the nodes still trust the old CA"
    assert are_loaded(operator_tls(certs))


def recover(machines: Machines, sale: Sale) -> None:
    held = sale.reserve()
    sale.check("n1.example", held=2)
    machines.kill("n1")
    machines.wipe("n2")
    machines.wipe("n3")
    machines.shell.follow("lost-majority", "Recover from the surviving nodes")
    assert list(machines.admin.nodes("votes").values()) == [GROUPS] * 3, machines.admin.members()
    sale.check("n3.example", held=2)
    sale.buy(held)


def restore(machines: Machines, sale: Sale) -> None:
    shell, backups = machines.shell, machines.site.backups
    held = sale.reserve()
    machines.admin.await_backup()
    # The nodes cannot write another backup, so the next order is lost.
    backups.chmod(0)
    lost = sale.buy()
    del sale.orders[lost]
    machines.wipe("n2")
    machines.kill("n1")
    machines.kill("n3")
    backups.chmod(0o755)

    stop, new_id, write, list_payments, return_payments, start = blocks("restore", "Restore into a new cluster")
    for code in [stop, new_id, write]:
        # The page expects an error from the lost machine.
        shell.run(code, keep_going=code == stop)
    assert lost in shell.run(list_payments, status=1)
    shell.run(return_payments)
    payments = call("n1.example:9000", "/v1/ledger")["payments"]
    assert {it["order"] for it in payments if it["captured_amount"] > it["refunded_amount"]} == set(sale.orders)
    shell.run(start)
    assert machines.admin.nodes("votes") == dict.fromkeys([1, 2, 3], GROUPS)
    for node in (1, 2, 3):
        sale.check(f"n{node}.example", held=2)
    sale.buy(held)
