"""Clients of the public API and the operators' API, with which the tests check what the commands have done."""

import http.client
import json
import re
import ssl
import time
import uuid
from pathlib import Path
from typing import Any

from manual.mailbox import Mailbox
from network import wait

TIMEOUT_S = 120
EVENT_NAME = "The Night Ferry"


def call(address: str, path: str, body: object = None, token: str = "", tls: ssl.SSLContext | None = None) -> Any:
    """Sends a GET, or a POST with `body`, and repeats it until it succeeds. Returns JSON or text."""
    headers = {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())}
    headers |= {"Authorization": f"Bearer {token}"} if token else {}
    deadline = time.monotonic() + TIMEOUT_S
    while True:
        connection = http.client.HTTPSConnection(address, context=tls) if tls else http.client.HTTPConnection(address)
        connection.timeout = 20
        try:
            connection.request("POST" if body else "GET", path, json.dumps(body) if body else None, headers)
            response = connection.getresponse()
            text = response.read().decode()
            if response.status < 300:
                return json.loads(text) if text.startswith("{") else text
        except OSError as error:
            text = repr(error)
        finally:
            connection.close()
        assert time.monotonic() < deadline, f"{address}{path}: {text}"
        time.sleep(0.3)


def operator_tls(certs: Path) -> ssl.SSLContext:
    """The operator's present certificate, and trust in the cluster's CA."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.load_verify_locations(certs / "ca.pem")
    tls.load_cert_chain(certs / "operator.pem", certs / "operator.key")
    return tls


class Admin:
    """The operators' API of one node."""

    def __init__(self, host: str, certs: Path) -> None:
        self._address, self._certs = f"{host}:8091", certs

    def get(self, path: str) -> Any:
        return call(self._address, path, tls=operator_tls(self._certs))

    def members(self) -> Any:
        return self.get("/admin/members")

    def nodes(self, field: str) -> dict[int, Any]:
        """A field of every member, by id."""
        return {node["id"]: node[field] for node in self.members()["nodes"]}

    def await_members(self, *ids: int) -> None:
        """Waits until these are the members, and no change is left."""
        is_done = wait(lambda: set(self.nodes("id")) == set(ids) and self.members()["settled"], TIMEOUT_S)
        assert is_done, self.members()

    def await_backup(self) -> None:
        """Waits for a scheduled backup that has begun after this call."""

        def newest() -> float:
            pattern = r"^usher_backup_last_success_timestamp_seconds\S* (\S+)"
            return max(map(float, re.findall(pattern, self.get("/metrics"), re.M)), default=0)

        now = time.time()
        assert wait(lambda: newest() > now, TIMEOUT_S, 0.5), "no scheduled backup"


class Sale:
    """An event that the manual's first organizer puts on sale, and buys tickets for."""

    def __init__(self, host: str, mailbox: Mailbox) -> None:
        self.host = host
        #: The ticket ids of each paid order.
        self.orders: dict[str, list[str]] = {}
        organizer = self._sign_in(mailbox, {"role": "organizer"})
        self._buyer = self._sign_in(mailbox, {})
        event = {
            "name": EVENT_NAME,
            "venue": "Old Theatre",
            "currency": "EUR",
            "opens_at": "2020-01-01T00:00:00Z",
            "max_per_order": 6,
            "max_per_buyer": 100,
            "sections": [{"name": "Stalls", "price": 4200, "rows": 10, "seats_per_row": 10}],
        }
        self._event = self._call("events", event, organizer)["event_id"]
        self.buy()
        mailbox.take(EVENT_NAME)

    def reserve(self) -> str:
        """Holds two seats, and returns the order's id."""
        request = {"event_id": self._event, "best_available": {"count": 2}}
        return str(self._call("seats/reserve", request, self._buyer)["order_id"])

    def buy(self, order: str | None = None) -> str:
        """Pays for a reservation, by default a new one."""
        order = order or self.reserve()
        self._call(f"orders/{order}/pay", {"payment_method": "pm_ok"}, self._buyer)
        assert wait(lambda: self._tickets(order), TIMEOUT_S), f"order {order} has no tickets"
        self.orders[order] = self._tickets(order)
        return order

    def check(self, host: str, held: int = 0) -> None:
        """Checks that `host` is ready and has exactly the paid orders. Later requests go there too."""
        self.host = host
        call(f"{host}:8080", "/readyz")
        assert {order: self._tickets(order) for order in self.orders} == self.orders
        assert wait(lambda: self._counts() == (2 * len(self.orders), held), TIMEOUT_S), self._counts()

    def _counts(self) -> tuple[int, int]:
        counts = self._call(f"events/{self._event}")["counts"]
        return counts["sold"], counts["held"]

    def _tickets(self, order: str) -> list[str]:
        return self._call(f"orders/{order}?consistency=linearizable", None, self._buyer).get("ticket_ids") or []

    def _sign_in(self, mailbox: Mailbox, role: dict[str, str]) -> str:
        started = self._call("signin/codes", {"email": "you@theatre.example"})
        code = re.findall(r"\b\d{6,}\b", mailbox.take("sign-in code"))[0]
        return str(self._call("signin/sessions", {"sign_in_id": started["sign_in_id"], "code": code} | role)["token"])

    def _call(self, path: str, body: object = None, token: str = "") -> Any:
        return call(f"{self.host}:8080", f"/api/v1/{path}", body, token)
