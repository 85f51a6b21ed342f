"""One scenario on a new cluster, from its start to its row of the table.

The cluster has three core nodes and three shards, in production mode with TLS. Every node and proxy has its own network
namespace. nginx, Caddy and Prometheus use the files in `deploy/`. Disks are in memory, and payments go to the sandbox
provider.

In the logs, `operator.log` has commands, readiness and alerts, and `bad-requests.jsonl` every bad request. `cargo xtask
test --long` runs `port-closed` and `empty-disk` with short faults, and without the criteria that depend on time.
"""

import logging
import os
import resource
import time
from pathlib import Path
from typing import NoReturn

from network import Network

from . import audit, verdict
from .cluster import PROVIDER
from .common import Options
from .scenarios import WITH_ROLES, Scenario
from .world import World

COLUMNS = ["Scenario", "nginx", "Caddy", "No sale", "First page", "Warnings", "Result"]
#: Requests are still measured for this share of the fault's duration after the cluster has recovered.
_AFTERMATH = 0.1


def row(cells: list[str]) -> str:
    widths = [16, 8, 8, 7, 33, 8, 0]
    return "| " + " | ".join(cell.ljust(width) for cell, width in zip(cells, widths, strict=True)) + " |"


def run(name: str, options: Options, folder: Path) -> NoReturn:
    """Prints the scenario's row and exits, with code 0 if it has passed."""
    folder.mkdir()
    os.chdir(folder)
    logging.basicConfig(filename="operator.log", level=logging.INFO, format="%(asctime)s %(message)s")
    _, files_max = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    try:
        world = World(Network(folder), options)
        cells = _measure(world, WITH_ROLES[name])
        failures, remarks = world.failures, world.remarks
    except Exception as error:
        logging.exception("the scenario was aborted")
        cells, failures, remarks = [""] * 5, [str(error)], []
    for failure in failures:
        logging.error(failure)
    result = "; ".join(["FAILED" if failures else "passed", *failures[:4], *remarks])
    print(row([name, *cells, " ".join(result.split())]), flush=True)
    # Without waiting for the buyers' threads. The kernel ends all other processes.
    os._exit(1 if failures else 0)


def _measure(world: World, scenario: Scenario) -> list[str]:
    buyers, cluster = world.buyers, world.cluster
    # These holds have to survive the fault.
    held = [(client, buyers.hold(client)) for client in buyers.clients]
    scenario.fault(world, scenario.victim(world))
    for node in cluster.nodes:
        node.await_ready()
    cluster.await_placement()
    time.sleep(_AFTERMATH * world.options.fault_s)
    world.sleep_until(1)
    world.await_sales()
    for client, order in held:
        world.expect(buyers.pay(client, order), f"the hold {order.id} from before the fault cannot be paid")
    end = time.time()
    buyers.stop()

    world.failures += audit.losses(buyers.orders, buyers.clients[0], world.operator_key)
    cells = [*_judge_proxies(world, scenario, end), _judge_alerts(world, scenario), str(world.warnings())]
    _verify_disks(world)
    return cells


def _verify_disks(world: World) -> None:
    members = world.cluster.having("core", "shard")
    for node in members:
        node.stop()
    try:
        world.cluster.usher(f"verify {' '.join(str(node.data) for node in members)} --provider http://{PROVIDER}")
    except RuntimeError as error:
        world.failures.append(str(error))


def _judge_proxies(world: World, scenario: Scenario, end: float) -> list[str]:
    cells, gaps = [], []
    for client in world.buyers.clients:
        availability = verdict.Availability.of(client.attempts, world.began, world.options.fault_s)
        if scenario.is_single and not world.options.short:
            world.expect(availability.is_enough(), f"over {verdict.BAD_PERCENT_MAX} % behind {client.proxy}")
        cells.append(str(availability))
        sales = [order.paid_at for order in world.buyers.orders if order.paid_at and order.paid_through == client.proxy]
        gaps.append(verdict.longest_gap(sales, world.began, end))
    return [*cells, f"{max(gaps):.1f} s"]


def _judge_alerts(world: World, scenario: Scenario) -> str:
    if world.options.short:
        return ""
    fired, faulty = dict(world.monitor.fired), [node.name for node in world.faulty]
    for alert in verdict.wrong_pages(fired, set(faulty)):
        world.failures.append(f"{alert.name} blames {', '.join(sorted(alert.nodes))}")
    page = verdict.first_page(fired, faulty[0], world.began) if faulty else None
    world.expect(page is not None or not scenario.pages, "no alert names the node")
    return f"{page.name}, {fired[page] - world.began:.0f} s" if page else ""
