"""Story of a cluster whose nodes are restarted, replaced, moved, added and removed, and get new certificates."""

from manual.certificates import change_certificates
from manual.clients import TIMEOUT_S, Sale, call
from manual.first_sale import GROUPS, create_cluster
from manual.machines import Machines
from manual.pages import blocks
from network import wait

PAGE = "membership"


def run(machines: Machines) -> None:
    sale = create_cluster(machines)
    change_a_setting(machines)
    replace(machines, sale)
    grow_and_shrink(machines)
    scale_out(machines, sale)
    change_certificates(machines)
    sale.buy()
    machines.shell.check_complete(PAGE, "scaling-out", "certificates")


def change_a_setting(machines: Machines) -> None:
    machines.shell.follow("settings", "Initialize a cluster by hand")
    machines.shell.edit("node.toml", "[tls]", 'shop_name = "New Theatre"\n[tls]')
    machines.shell.follow("settings", "Change a setting")
    for node in (1, 2, 3):
        assert "New Theatre" in call(f"n{node}.example:8080", "/")


def replace(machines: Machines, sale: Sale) -> None:
    shell, admin = machines.shell, machines.admin
    empty, damaged = blocks(PAGE, "Replace a node")
    machines.wipe("n2")
    shell.run(empty)
    assert admin.nodes("votes") == dict.fromkeys([1, 3, 1002], GROUPS), admin.members()
    sale.check("n2.example")
    sale.buy()

    machines.kill("n2")
    with min((machines.site.folder / "n2/var/lib/usher/data/wal").iterdir()).open("r+b") as log:
        log.seek(200)
        log.write(b"damage")
    machines.run("n2", "systemctl start usher", status=1)
    shell.run(damaged)
    assert admin.nodes("votes") == dict.fromkeys([1, 3, 2002], GROUPS), admin.members()
    sale.check("n2.example")

    machines.rename("n3", "n3b", "10.0.0.33")
    # The address of a node that seems to run cannot be changed.
    probe = "usher cluster set-address 3 n3b.example:8090 --admin n1.example:8091 --dry-run"
    shell.run(f"for _ in $(seq 30); do {probe} && break; sleep 1; done")
    shell.follow(PAGE, "Change a node's address")
    assert admin.nodes("peer")[3] == "n3b.example:8090"
    sale.buy()
    sale.check("n3b.example")


def grow_and_shrink(machines: Machines) -> None:
    shell, admin = machines.shell, machines.admin
    machines.add("n4", "n5")
    [entry] = blocks(PAGE, "Add a node", "toml")
    shell.edit("node.toml", "\n]", f"\n{entry}]")
    shell.follow(PAGE, "Add a node")
    assert len(admin.nodes("votes")) == 4 and all(admin.nodes("votes").values()), admin.members()
    shell.follow(PAGE, "Drain a node for maintenance")
    assert admin.nodes("votes")[3] > 0

    shell.edit("node.toml", "\n]", f"\n{entry.replace('4', '5')}]")
    shell.run(blocks(PAGE, "Add a node")[0].replace("4", "5"))
    shell.follow(PAGE, "Tolerate two failures")
    assert list(admin.nodes("votes").values()) == [GROUPS] * 5
    shell.follow(PAGE, "Move a leader")
    assert wait(lambda: admin.members()["groups"][2]["leader"] == 4, TIMEOUT_S), admin.members()

    shell.run("usher cluster rebalance --replicas 3 --wait --admin n1.example:8091")
    shell.follow(PAGE, "Remove a node")
    assert 4 in admin.members()["gone"]
    # Like a node that was just added, node 5 then has no votes.
    shell.run("usher cluster drain 5 --wait --admin n1.example:8091")
    shell.run("usher cluster undrain 5 --admin n1.example:8091")
    shell.follow(PAGE, "Move a node's votes to another node")
    assert admin.nodes("votes") == dict.fromkeys([1, 5, 2002], GROUPS)
    machines.kill("n3b")


def scale_out(machines: Machines, sale: Sale) -> None:
    shell, admin = machines.shell, machines.admin
    machines.add("f1", "s1")
    shell.follow("scaling-out", "Add a front")
    assert machines.run("f1", "find /etc/usher/secrets -type f") == ""
    start, rebalance = blocks("scaling-out", "Add shard nodes")
    shell.run(start)
    admin.await_members(1, 5, 101, 2002)
    shell.run(rebalance)
    assert admin.nodes("votes")[101] == GROUPS - 1
    shell.follow("scaling-out", "Add shards")
    assert admin.members()["shards"] == 8
    sale.check("f1.example")
    sale.buy()
