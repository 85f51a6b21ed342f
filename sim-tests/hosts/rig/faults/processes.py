"""Process faults."""

import signal

from ..node import Node
from ..world import World


def none(world: World, _: Node) -> None:
    """No fault."""
    world.begin()
    world.endure()


def kill(world: World, node: Node) -> None:
    """The process is killed."""
    world.begin(node)
    node.stop()
    world.endure()
    node.start()


def sigstop(world: World, node: Node) -> None:
    """The process is frozen. Its host still accepts connections."""
    world.begin(node)
    node.send(signal.SIGSTOP)
    world.endure()
    node.send(signal.SIGCONT)


def rolling_restart(world: World, _: Node) -> None:
    """All nodes are restarted, one after the other."""
    world.begin()
    for node in world.cluster.nodes:
        node.stop(signal.SIGTERM)
        node.start()
        node.await_ready()
