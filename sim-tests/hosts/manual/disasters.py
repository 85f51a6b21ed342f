"""Story of a cluster that loses its majority, and is restored from a backup."""

from manual.clients import Sale, call
from manual.first_sale import GROUPS, create_cluster
from manual.machines import Machines
from manual.pages import blocks
from network import wait


def run(machines: Machines) -> None:
    sale = create_cluster(machines, '[backup]\nto = "/mnt/backups"\nevery_s = 10\n')
    machines.shell.follow("README", "Conventions of the commands")
    recover(machines, sale)
    restore(machines, sale)
    machines.shell.check_complete("README", "lost-majority", "restore")


def recover(machines: Machines, sale: Sale) -> None:
    held = sale.reserve()
    sale.check("n1.example", held=2)
    machines.kill("n1")
    machines.wipe("n2")
    machines.wipe("n3")
    for code in blocks("lost-majority", "Recover from the surviving nodes"):
        # The page expects errors from the lost machines.
        is_for_lost = code.startswith("for host in")
        machines.shell.run(code, status=int(is_for_lost), keep_going=is_for_lost)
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

    stop, new_id, choose, write, start = blocks("restore", "Restore into a new cluster")
    for code in [stop, new_id, choose, write]:
        # The page expects an error from the lost machine.
        shell.run(code, keep_going=code == stop)
    shell.run(start)
    list_losses, resume = blocks("restore", "Resume the shop")
    assert lost in shell.run(list_losses, status=1)
    shell.run(resume)

    def is_returned() -> bool:
        payments = call("n1.example:9000", "/v1/ledger")["payments"]
        return {it["order"] for it in payments if it["captured_amount"] > it["refunded_amount"]} == set(sale.orders)

    assert wait(is_returned, 60), "the lost order is refunded"
    assert machines.admin.nodes("votes") == dict.fromkeys([1, 2, 3], GROUPS)
    for node in (1, 2, 3):
        sale.check(f"n{node}.example", held=2)
    sale.buy(held)
