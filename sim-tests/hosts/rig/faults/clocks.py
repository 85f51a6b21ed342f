"""Clock faults."""

from ..buyers import HOLD_S
from ..node import Node
from ..world import World

_DAY_S = 86400
#: A deadline is reported late by the time for which its request was delayed.
_DEADLINE_ERROR_S_MAX = 90


def _check_deadlines(world: World) -> None:
    world.await_sales()
    error = max(abs(order.held_until - order.held_at - HOLD_S) for order in world.buyers.orders)
    world.expect(error < _DEADLINE_ERROR_S_MAX, f"the deadline of a hold is off by {error:.0f} s")


def _step(world: World, node: Node, ahead_s: int) -> None:
    world.begin(node)
    node.set_clock(ahead_s)
    world.endure()
    node.set_clock(0)
    _check_deadlines(world)


def ten_minutes(world: World, node: Node) -> None:
    """The clock jumps ten minutes ahead, and back."""
    _step(world, node, 600)


def one_day(world: World, node: Node) -> None:
    """The clock jumps a day ahead, and back."""
    _step(world, node, _DAY_S)


def elected(world: World, node: Node) -> None:
    """The leader is killed while a follower's clock is a day ahead; once for each follower."""
    voters = world.cluster.having(node.role)
    world.begin(*voters)
    for turn, follower in enumerate(voter for voter in voters if voter is not node):
        follower.set_clock(_DAY_S)
        world.sleep_until(turn / 2 + 0.15)
        node.stop()
        world.sleep_until(turn / 2 + 0.25)
        follower.set_clock(0)
        node.start()
        node.await_ready()
        world.cluster.await_placement()
    _check_deadlines(world)
