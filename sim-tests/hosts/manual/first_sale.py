"""The page "Create a cluster", with which every story begins."""

from manual.clients import TIMEOUT_S, Sale
from manual.machines import Machines
from manual.pages import blocks
from network import wait

PAGE = "create-a-cluster"
#: The system group and the page's shards.
GROUPS = 5


def create_cluster(machines: Machines, more_settings: str = "") -> Sale:
    """Follows the page. Its steps in the browser are made through the API."""
    shell = machines.shell
    machines.add("n1", "n2", "n3")
    shell.follow(PAGE, "1. Write the settings")
    shell.edit("node.toml", "[tls]", f"{more_settings}[tls]")
    shell.follow(PAGE, "2. Create the certificates")
    shell.follow(PAGE, "3. Start the nodes")
    assert wait(lambda: sorted(machines.admin.nodes("leads").values()) == [1, 2, 2], TIMEOUT_S), "uneven leaders"
    assert machines.run("n2", "ls /etc/usher/certs").split() == ["ca.pem", "node-2.key", "node-2.pem"]
    prepare, check_mail = blocks(PAGE, "4. Sell a ticket")
    shell.run(prepare)
    sale = Sale("n1.example", machines.site.mailbox)
    shell.run(check_mail)
    shell.check_complete(PAGE)
    return sale
