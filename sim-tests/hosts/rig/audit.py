"""Comparison of the buyers' acknowledgements with the cluster's orders and the provider's payments."""

from collections import Counter

from network import wait

from .buyers import ORDER_PRICE, Order, seats_of
from .client import Client
from .cluster import PROVIDER
from .common import TIMEOUT_S, get


def losses(orders: list[Order], client: Client, operator_key: str) -> list[str]:
    found: list[str] = []
    paid: set[str] = set()
    sold: Counter[str] = Counter()
    for order in orders:
        status, stored = client.call(f"/orders/{order.id}?consistency=linearizable", token=operator_key)
        tickets = sorted(stored.get("ticket_ids") or []) if stored.get("status") in ("paid", "confirmed") else []
        if tickets:
            paid.add(order.id)
            sold.update(seats_of(stored))
        if order.is_after_backup:
            continue
        if status != 200:
            found.append(f"the acknowledged order {order.id} has status {status}")
        elif order.paid_at and (tickets, seats_of(stored)) != (order.tickets, order.seats):
            found.append(f"the paid order {order.id} has changed")
        elif order.refusal:
            found.append(f"the hold {order.id} could not be paid: {order.refusal}")
    found += [f"seat {seat} was sold {count} times" for seat, count in sold.items() if count > 1]
    # Captures and refunds may still be on their way.
    wait(lambda: not _wrong_charges(paid), TIMEOUT_S, pause=2)
    return found + _wrong_charges(paid)


def _wrong_charges(paid: set[str]) -> list[str]:
    charged: Counter[str] = Counter()
    for payment in get(PROVIDER, "/v1/ledger", timeout=TIMEOUT_S)[1]["payments"]:
        charged[payment["order"]] += payment["captured_amount"] - payment["refunded_amount"]
    due = Counter(dict.fromkeys(paid, ORDER_PRICE))
    return [
        f"order {order} was charged {charged[order]} instead of {due[order]}"
        for order in paid | set(charged)
        if charged[order] != due[order]
    ]
