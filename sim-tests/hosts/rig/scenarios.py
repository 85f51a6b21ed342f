"""The list of scenarios: a fault, the node that has it, and the criteria that apply.

The fault hits the leader of the event's shard, which is a shard node with `--roles`. In `mail-only` and `core-*` it
hits the system group's leader. It lasts 60 s, unless it is an operation such as a restart. `restore` may lose the
orders after its backup. `silent-overload` saturates the CPU, but does not reach the nodes' limit for load shedding.
"""

from collections.abc import Callable
from dataclasses import dataclass

from .cluster import SYSTEM_GROUP
from .faults import clocks, disks, links, members, overload, processes
from .node import Node
from .world import World


def _shard_leader(world: World) -> Node:
    return world.cluster.leader(world.shard)


def _system_leader(world: World) -> Node:
    return world.cluster.leader(SYSTEM_GROUP)


def _front(world: World) -> Node:
    return world.cluster.having("front")[0]


@dataclass(frozen=True)
class Scenario:
    fault: Callable[[World, Node], None]
    victim: Callable[[World], Node] = _shard_leader
    #: The fault lasts a minute, so an alert has to name the node.
    pages: bool = True
    #: At most one host is faulty, so the limit for bad requests applies.
    is_single: bool = True
    #: It uses up the CPU, so no other scenario may run beside it.
    runs_alone: bool = False


SCENARIOS = {
    "none": Scenario(processes.none, pages=False),
    "host-silent": Scenario(links.host_silent),
    "one-way": Scenario(links.one_way),
    "port-closed": Scenario(links.port_closed),
    "leader-isolated": Scenario(links.isolated),
    "one-link": Scenario(links.one_link),
    "no-way-out": Scenario(links.no_way_out),
    "mail-only": Scenario(links.mail_only, _system_leader),
    "delay": Scenario(links.delay, pages=False),
    "kill": Scenario(processes.kill),
    "sigstop": Scenario(processes.sigstop),
    "rolling-restart": Scenario(processes.rolling_restart, pages=False),
    "clock-10m": Scenario(clocks.ten_minutes),
    "clock-1d": Scenario(clocks.one_day),
    "clock-elected": Scenario(clocks.elected, pages=False, is_single=False),
    "disk-one": Scenario(disks.one_full),
    "disk-all": Scenario(disks.all_full, is_single=False),
    "flip-log": Scenario(disks.flip_log, pages=False),
    "flip-snapshot": Scenario(disks.flip_snapshot, pages=False),
    "empty-disk": Scenario(disks.empty),
    "new-address": Scenario(members.new_address),
    "add-remove": Scenario(members.add_remove, pages=False),
    "restore": Scenario(members.restore, pages=False, is_single=False),
    "silent-overload": Scenario(overload.host_silent, runs_alone=True),
}

#: With roles, the leader of the event's shard is a shard node. These scenarios add faults of the other two roles.
WITH_ROLES = SCENARIOS | {
    "core-kill": Scenario(processes.kill, _system_leader),
    "core-silent": Scenario(links.host_silent, _system_leader),
    "core-port-closed": Scenario(links.port_closed, _system_leader),
    "core-empty-disk": Scenario(disks.empty, _system_leader),
    "front-kill": Scenario(processes.kill, _front),
    "front-silent": Scenario(links.host_silent, _front),
    "front-isolated": Scenario(links.isolated, _front),
}
