"""Paths, options and helpers of all modules. A scenario runs in its own process and working directory."""

import http.client
import json
import ssl
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from network import wait

SOURCES = Path(__file__).resolve().parent
DEPLOY = SOURCES.parents[2] / "deploy"
SHOP = "tickets.example"
PROXY_IPS = {"nginx": "10.0.0.10", "caddy": "10.0.0.11"}
#: Only detects that something hangs.
TIMEOUT_S = 120

Json = dict[str, Any]


@dataclass(frozen=True)
class Options:
    program: Path
    roles: bool
    #: Short faults, and no verdict that depends on time.
    short: bool
    #: Purchases per second, over both proxies.
    rate: float

    @property
    def fault_s(self) -> int:
        return 5 if self.short else 60


def require(what: str, condition: Callable[[], object], pause: float = 0.2) -> None:
    """Waits for a condition without which the scenario cannot continue."""
    if not wait(condition, TIMEOUT_S, pause):
        raise RuntimeError(f"waited in vain until {what}")


def trusting(authority: str) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=authority)
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context


def parse(body: bytes) -> Json:
    try:
        return dict(json.loads(body))
    except ValueError:
        return {"text": body[:200].decode(errors="replace")}


def get(address: str, path: str, tls: ssl.SSLContext | None = None, timeout: float = 2) -> tuple[int, Json]:
    """Status and body. The status is 0 if there is no response."""
    connection = (
        http.client.HTTPSConnection(address, timeout=timeout, context=tls)
        if tls
        else http.client.HTTPConnection(address, timeout=timeout)
    )
    with closing(connection):
        try:
            connection.request("GET", path)
            response = connection.getresponse()
            return response.status, parse(response.read())
        except (OSError, http.client.HTTPException) as error:
            return 0, {"error": type(error).__name__}
