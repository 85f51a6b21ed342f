"""A fault under overload."""

import json
import sys
import time
from collections import Counter
from pathlib import Path

from ..common import PROXY_IPS, SHOP, SOURCES, TIMEOUT_S
from ..node import Node
from ..verdict import Availability
from ..world import World
from . import links

_CONNECTIONS_PER_PROXY = 200
_WARM_UP_S = 5


def host_silent(world: World, node: Node) -> None:
    """The host drops all packets while 400 visitors reload the event's page without a pause."""
    url, seconds = f"https://{SHOP}/e/{world.buyers.event}", _WARM_UP_S + world.options.fault_s
    crowds = {
        proxy: world.network.local.spawn(
            [sys.executable, SOURCES / "crowd.py", ip, url, str(_CONNECTIONS_PER_PROXY), str(seconds)],
            Path(f"crowd-{proxy}.json"),
        )
        for proxy, ip in PROXY_IPS.items()
    }
    time.sleep(_WARM_UP_S)
    links.host_silent(world, node)
    for proxy, crowd in crowds.items():
        crowd.wait(TIMEOUT_S)
        statuses: Counter[str] = Counter(json.loads(Path(f"crowd-{proxy}.json").read_text()))
        errors = Availability(statuses.total() - statuses["200"] - statuses["refused"], statuses.total())
        world.remarks.append(f"pages through {proxy}: {errors} errors, {statuses['refused']} refused")
        world.expect(world.options.short or errors.is_enough(), f"{proxy} failed too many pages")
