"""Network faults."""

import sys
import time
from pathlib import Path

from network import BRIDGE, Host

from .. import mail
from ..cluster import PROVIDER_PORT
from ..common import SOURCES, require
from ..node import PEER_PORT, Node
from ..world import World


def _cut(host: Host, others: list[Host]) -> None:
    host.drop(f"ip saddr {{ {', '.join(other.ip for other in others)} }}")
    for other in others:
        other.drop(f"ip saddr {host.ip}")


def _endure_and_heal(world: World) -> None:
    world.endure()
    world.network.heal()


def host_silent(world: World, node: Node) -> None:
    """The host drops all packets."""
    world.begin(node)
    _cut(node.host, [host for host in world.network.hosts if host is not node.host])
    _endure_and_heal(world)


def one_way(world: World, node: Node) -> None:
    """Packets of the other nodes do not reach the node."""
    world.begin(node)
    node.host.drop(f"ip saddr {{ {', '.join(other.host.ip for other in world.others(node))} }}")
    _endure_and_heal(world)


def port_closed(world: World, node: Node) -> None:
    """A firewall closes the node's peer port. The node can still call the others."""
    world.begin(node)
    node.host.drop(f"tcp dport {PEER_PORT}")
    _endure_and_heal(world)


def isolated(world: World, node: Node) -> None:
    """The node is cut from all other nodes, but not from the proxies."""
    world.begin(node)
    _cut(node.host, [other.host for other in world.others(node)])
    _endure_and_heal(world)


def one_link(world: World, node: Node) -> None:
    """The node is cut from one core node."""
    other = world.others(node)[0]
    world.begin(node, other)
    _cut(node.host, [other.host])
    _endure_and_heal(world)


def no_way_out(world: World, node: Node) -> None:
    """The node reaches neither the payment provider nor the mail server."""
    world.begin(node)
    world.network.local.drop(f"ip saddr {node.host.ip} tcp dport {{ {PROVIDER_PORT}, {mail.PORT} }}")
    _endure_and_heal(world)


def mail_only(world: World, node: Node) -> None:
    """The node does not reach the mail server. Sign-in codes and tickets have to arrive before the repair."""
    world.begin(node)
    world.network.local.drop(f"ip saddr {node.host.ip} tcp dport {mail.PORT}")
    world.buyers.sign_in("latecomer")
    world.remarks.append(f"signed in after {time.time() - world.began:.0f} s")
    world.await_sales()
    paid = sum(order.paid_at is not None for order in world.buyers.orders)
    require("the confirmations are sent", lambda: world.mail.confirmations >= paid)
    took = time.time() - world.began
    world.expect(world.options.short or took < world.options.fault_s, f"emails took {took:.0f} s")
    _endure_and_heal(world)


def delay(world: World, _: Node) -> None:
    """Packets between any two nodes take 20 ms."""
    local = world.network.local
    links = [node.host.link for node in world.cluster.nodes]
    for link in links:
        local.run("ip", "link", "add", f"br-{link}", "up", "type", "bridge")
        for tap, bridge in ((f"a-{link}", f"br-{link}"), (f"b-{link}", BRIDGE)):
            local.run("ip", "tuntap", "add", tap, "mode", "tap")
            local.run("ip", "link", "set", tap, "master", bridge, "up")
        local.spawn([sys.executable, SOURCES / "delay_line.py", f"a-{link}", f"b-{link}", "0.01"], Path("delay.log"))
    require("the delay lines run", lambda: "NO-CARRIER" not in local.run("ip", "link"))
    world.begin()
    for link in links:
        local.run("ip", "link", "set", link, "master", f"br-{link}")
    world.endure()
