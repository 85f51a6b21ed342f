"""Changes of addresses and members, and the loss of all nodes."""

import shutil
import signal
import time
import uuid

from ..node import Node
from ..world import World


def new_address(world: World, node: Node) -> None:
    """The host dies, and returns under its name with another IP address."""
    world.begin(node)
    node.stop()
    world.network.move(node.host, "10.0.0.100")
    world.endure()
    node.start()
    world.publish()


def add_remove(world: World, node: Node) -> None:
    """A new node is added, and the node is removed."""
    cluster = world.cluster
    world.begin(node)
    new = cluster.add(node.role)
    cluster.configure([new])
    new.start()
    new.await_ready()
    world.publish()
    cluster.usher(f"cluster rebalance --wait {cluster.admin(but=node)}")
    cluster.usher(f"cluster remove {node.number} --wait {cluster.admin(but=node)}")
    node.stop(signal.SIGTERM)
    cluster.nodes.remove(node)
    world.publish()


def restore(world: World, _: Node) -> None:
    """All nodes are lost after an incremental backup. Later sales may be lost, but their money has to go back."""
    cluster = world.cluster
    cluster.usher(f"backup erased --to erased.json {cluster.admin()}")
    cluster.usher(f"backup create --to backups/full {cluster.admin()}")
    world.await_sales()
    backed_up = time.time()
    cluster.usher(f"backup create --to backups/later --since backups/full {cluster.admin()}")
    world.await_sales()
    world.begin(*cluster.nodes)
    for node in cluster.nodes:
        node.stop()
    for node in cluster.having("core", "shard"):
        shutil.rmtree(node.data)

    cluster.id = str(uuid.uuid4())
    cluster.configure(cluster.nodes, renew=True)
    configs = [str(node.config) for node in cluster.having("core")]
    cluster.usher("backup verify backups/later")
    cluster.usher(f"backup restore --from backups/later --erased erased.json --config {' '.join(configs)}")
    cluster.usher(f"backup reconcile --config {configs[0]} --apply")
    for order in world.buyers.orders:
        order.is_after_backup = (order.paid_at or order.held_at) >= backed_up
    cluster.start()
