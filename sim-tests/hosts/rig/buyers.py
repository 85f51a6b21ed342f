"""Buyers who arrive at a fixed rate, however many still wait. Each makes one purchase of four requests.

A buyer reads the event, reserves, pays and reads the order through the API, and retries a failed request after a
second.
"""

import itertools
import threading
import time
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, field
from datetime import datetime

from .client import Client
from .common import PROXY_IPS, Json, require
from .mail import MailServer

_SEAT_PRICE = 4200
ORDER_PRICE = 2 * _SEAT_PRICE
HOLD_S = 600
#: More than 40 sign-in codes from one address would need a challenge.
_PEOPLE = 32
_PURCHASES_AT_ONCE_MAX = 2000


@dataclass
class Order:
    """An order as it was acknowledged to its buyer."""

    id: str
    token: str
    seats: list[str]
    held_at: float
    held_until: float
    paid_at: float | None = None
    paid_through: str = ""
    tickets: list[str] = field(default_factory=list)
    #: The final answer to a payment that was refused.
    refusal: str = ""
    #: It changed after the backup from which the cluster was restored.
    is_after_backup: bool = False


def seats_of(order: Json) -> list[str]:
    return sorted(seat["seat_id"] for seat in order["seats"])


def _timestamp(ahead_s: int) -> str:
    return time.strftime("%FT%TZ", time.gmtime(time.time() + ahead_s))


class Buyers:
    def __init__(self, mail: MailServer, operator_key: str) -> None:
        self.clients = [Client(proxy) for proxy in PROXY_IPS]
        self.orders: list[Order] = []
        self._mail = mail
        self._stopping = threading.Event()
        self._pool = ThreadPoolExecutor(_PURCHASES_AT_ONCE_MAX)
        self._purchases: list[Future[None]] = []
        event = {
            "name": "The Night Ferry",
            "venue": "Old Theatre",
            "currency": "EUR",
            "opens_at": _timestamp(0),
            "max_per_order": 6,
            "max_per_buyer": 10_000,
            "sections": [{"name": "Stalls", "tier": 1, "price": _SEAT_PRICE, "rows": 100, "seats_per_row": 100}],
            "about": {"starts_at": _timestamp(60 * 86400), "time_zone": "Europe/Berlin"},
        }
        self.event: str = self.clients[0].expect(201, "/events", event, operator_key)["event_id"]
        self._tokens = itertools.cycle(list(self._pool.map(self.sign_in, (f"buyer{n}" for n in range(_PEOPLE)))))

    def sign_in(self, name: str) -> str:
        """Signs in with a code from an email, and returns the session token."""
        client, address = self.clients[0], f"{name}@buyers.example"
        requested = client.expect(202, "/signin/codes", {"email": address})
        require(f"{address} has a sign-in code", lambda: address in self._mail.codes)
        proof = {"sign_in_id": requested["sign_in_id"], "code": self._mail.codes[address]}
        return str(client.expect(201, "/signin/sessions", proof)["token"])

    def reserve(self, client: Client) -> Order | None:
        token = next(self._tokens)
        request = {"event_id": self.event, "best_available": {"count": 2}}
        status, held = client.call("/seats/reserve", request, token, "reserve")
        if status != 201:
            return None
        until = datetime.fromisoformat(held["held_until"]).timestamp()
        order = Order(held["order_id"], token, seats_of(held), time.time(), until)
        self.orders.append(order)
        return order

    def hold(self, client: Client) -> Order:
        """A reservation that has to succeed."""
        order = self.reserve(client)
        if not order:
            raise RuntimeError(f"no reservation is possible through {client.proxy}")
        return order

    def pay(self, client: Client, order: Order, tries: int = 60) -> bool:
        status, paid = client.call(f"/orders/{order.id}/pay", {"payment_method": "pm_ok"}, order.token, "pay", tries)
        if status == 200:
            order.paid_at, order.paid_through, order.tickets = time.time(), client.proxy, sorted(paid["ticket_ids"])
        elif 400 <= status < 500:
            order.refusal = f"{status} {paid.get('error')}"
        return status == 200

    def start(self, rate: float) -> None:
        self._arrivals = self._pool.submit(self._arrive, rate)

    def stop(self) -> None:
        """Ends the arrivals, and waits for the purchases that have begun."""
        self._stopping.set()
        self._arrivals.result()
        require("all buyers have finished", lambda: all(purchase.done() for purchase in self._purchases))
        for purchase in self._purchases:
            purchase.result()

    def _arrive(self, rate: float) -> None:
        start = time.monotonic()
        for number, client in enumerate(itertools.cycle(self.clients)):
            if self._stopping.wait(start + number / rate - time.monotonic()):
                return
            self._purchases.append(self._pool.submit(self._purchase, client))

    def _purchase(self, client: Client) -> None:
        client.call(f"/events/{self.event}", kind="event")
        order = self.reserve(client)
        if order and self.pay(client, order):
            client.call(f"/orders/{order.id}", token=order.token, kind="order")
