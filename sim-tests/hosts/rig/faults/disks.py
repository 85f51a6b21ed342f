"""Disk faults."""

import logging
import shutil
import signal
import time
from pathlib import Path

from ..common import require
from ..node import Node
from ..world import World

#: Less than the 2 % of its disk that a node keeps free.
_LITTLE_BYTES = 3 << 20


def _flip(path: Path) -> None:
    """Flips a bit in the middle of the written part, and not in padding."""
    with path.open("r+b") as file:
        content = file.read().rstrip(b"\0")
        at = next(at for at in range(len(content) // 2, len(content)) if all(content[at : at + 4]))
        file.seek(at)
        file.write(bytes([content[at] ^ 0x10]))
    logging.info("flipped a bit at %d of %s", at, path)


def _replace(world: World, node: Node) -> None:
    start = time.time()
    node.start("--replace")
    node.await_ready()
    world.cluster.await_placement()
    world.remarks.append(f"replaced in {time.time() - start:.0f} s")
    role = world.cluster.groups(node)[world.shard]["role"]
    votes = node.role == "shard" or not world.options.roles
    world.expect(not votes or role in ("leader", "follower"), f"the new node is a {role}")


def _restart_or_replace(world: World, node: Node) -> None:
    node.stop(signal.SIGTERM)
    node.start()
    if node.settle():
        world.remarks.append("restarted without replacement")
    else:
        _replace(world, node)


def one_full(world: World, node: Node) -> None:
    """The disk has 3 MiB left, and then nothing."""
    world.begin(node)
    node.fill_disk(_LITTLE_BYTES)
    world.sleep_until(0.3)
    node.fill_disk(0)
    world.endure()
    node.free_disk()


def all_full(world: World, _: Node) -> None:
    """All disks have 3 MiB left for 30 s. Reservations are refused, but held orders have to be payable."""
    members = world.cluster.having("core", "shard")
    held = [(client, world.buyers.hold(client)) for client in world.buyers.clients]
    world.begin(*members)
    for node in members:
        node.fill_disk(_LITTLE_BYTES)
    world.sleep_until(0.5)
    for client, order in held:
        world.expect(world.buyers.pay(client, order, tries=1), f"no payment is possible through {client.proxy}")
    for node in members:
        node.free_disk()


def flip_log(world: World, node: Node) -> None:
    """A bit flips in the log, and the node is restarted."""
    world.begin(node)
    _flip(max((node.data / "wal").glob("*.seg")))
    _restart_or_replace(world, node)


def flip_snapshot(world: World, node: Node) -> None:
    """A bit flips in the newest snapshot, and the node is restarted."""
    pattern = f"snapshots/{world.shard:08}-*.snap"
    require("there is a snapshot", lambda: list(node.data.glob(pattern)))
    world.begin(node)
    _flip(max(node.data.glob(pattern)))
    _restart_or_replace(world, node)


def empty(world: World, node: Node) -> None:
    """The node dies, and returns with an empty disk and its old settings."""
    world.begin(node)
    node.stop()
    shutil.rmtree(node.data)
    world.endure()
    _replace(world, node)
