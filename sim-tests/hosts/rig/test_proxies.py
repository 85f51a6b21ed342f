"""Tests of the proxies' retry rules, with mock nodes that count what they apply: `python3 -m rig.test_proxies DIR`."""

import itertools
import os
import sys
import threading
import time
import unittest
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from hashlib import sha256
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from network import LOCAL_IP, Network

from .client import connect
from .common import PROXY_IPS, require, trusting
from .proxies import Proxies, create_certificate

PORTS = [8001, 8002, 8003]
READ, RESERVE, PAY = "GET /api/v1/events/1", "POST /api/v1/seats/reserve", "POST /api/v1/orders/1/pay"
UPLOAD = "POST /api/v1/charts"
#: The reservation has no idempotency key.
UNSAFE = [RESERVE, PAY, UPLOAD, "POST /o/1", "POST /e/1/reserve", "POST /signin", "PATCH /api/v1/me"]
#: More than nginx keeps in memory.
BODY = b"0123456789" * 10_000

unready: set[int] = set()
#: Ports of the nodes that have applied a request, by its id.
applied: dict[str, list[int]] = {}


class MockNode(BaseHTTPRequestHandler):
    """Returns the hash of the request's body. The header `Outcome` is a status, `slow` or `crash`."""

    def do_GET(self) -> None:
        port = self.connection.getsockname()[1]
        digest = sha256(self.rfile.read(int(self.headers.get("Content-Length", 0)))).digest()
        if self.path == "/readyz":
            self._respond(503 if port in unready else 200)
        elif port in unready and self.headers["Usher-If-Ready"]:
            self._respond(502, is_refusal=True)
        else:
            applied[self.headers["Id"]].append(port)
            outcome = self.headers["Outcome"]
            if outcome == "slow":
                time.sleep(3)
                self._respond(200, digest)
            elif outcome != "crash":
                self._respond(int(outcome), digest)

    def do_POST(self) -> None:
        self.do_GET()

    def do_PATCH(self) -> None:
        self.do_GET()

    def log_request(self, code: int | str = "-", size: int | str = "-") -> None:
        """Requests are not logged."""

    def _respond(self, status: int, body: bytes = b"", is_refusal: bool = False) -> None:
        # The proxy may have given up.
        with suppress(ConnectionError):
            self.send_response(status)
            if is_refusal:
                self.send_header("Usher-Not-Ready", "1")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)


def send(proxy: str, request: str, outcome: str = "200", has_key: bool = False) -> tuple[int, list[int]]:
    """The status, and the nodes that have applied the request."""
    method, path = request.split()
    key, body = str(uuid.uuid4()), b"" if method == "GET" else BODY
    applied[key] = []
    headers = {"Id": key, "Outcome": outcome} | ({"Idempotency-Key": key} if has_key else {})
    with closing(connect(proxy, trusting("web-ca.pem"))) as connection:
        connection.request(method, path, body or None, headers)
        response = connection.getresponse()
        assert response.read() == sha256(body).digest() or outcome == "crash", (proxy, request, response.status)
        return response.status, applied[key]


def count(proxy: str, request: str, outcome: str = "200", has_key: bool = False) -> tuple[int, int]:
    status, ports = send(proxy, request, outcome, has_key)
    return status, len(ports)


class Retries(unittest.TestCase):
    def test_a_broken_connection_repeats_no_unsafe_request(self) -> None:
        for case in itertools.product(PROXY_IPS, UNSAFE):
            self.assertEqual(count(*case, "crash"), (502, 1), case)
        for proxy in PROXY_IPS:
            self.assertEqual(count(proxy, PAY, "crash", has_key=True), (502, 1), proxy)

    def test_errors_of_nodes_reach_the_client_unchanged(self) -> None:
        cases = [*itertools.product(UNSAFE, [429, 503, 504]), ("POST /signin/oidc/a/callback", 502)]
        for proxy, (request, status) in itertools.product(PROXY_IPS, cases):
            self.assertEqual(count(proxy, request, str(status)), (status, 1), (proxy, request))

    def test_slow_nodes_still_answer_and_get_at_most_two_copies(self) -> None:
        cases = list(itertools.product(PROXY_IPS, [*UNSAFE, "GET /api/v1/feed", READ, READ, READ]))
        with ThreadPoolExecutor(len(cases)) as pool:
            results = pool.map(lambda case: count(case[0], case[1], "slow"), cases)
            for case, (status, copies) in zip(cases, results, strict=True):
                self.assertEqual(status, 200, case)
                self.assertLessEqual(copies, 2 if case[1] == READ else 1, case)

    def test_nginx_repeats_a_reservation_with_a_key(self) -> None:
        self.assertEqual(count("nginx", RESERVE, "crash", has_key=True), (502, 2))

    def test_unready_nodes_get_requests_only_as_the_last_resort(self) -> None:
        self.addCleanup(unready.clear)
        unready.update(PORTS[:2])
        for request in UNSAFE:
            self.assertEqual(send("nginx", request), (200, PORTS[2:]), request)
        require("Caddy avoids two nodes", lambda: all(send("caddy", it) == (200, PORTS[2:]) for it in UNSAFE))

        unready.update(PORTS)
        for request in (READ, PAY, UPLOAD):
            self.assertEqual(send("nginx", request)[0], 200, request)
        require("Caddy uses any node", lambda: send("caddy", PAY)[1] != PORTS[2:])
        for case in itertools.product(PROXY_IPS, UNSAFE):
            self.assertEqual(count(*case), (200, 1), case)


def _listens(proxy: str) -> bool:
    with suppress(ConnectionRefusedError):
        return send(proxy, READ)[0] == 200
    return False


def main(folder: Path) -> None:
    os.chdir(folder)
    network = Network(folder)
    create_certificate(network)
    ThreadingHTTPServer.request_queue_size = 128
    for port in PORTS:
        threading.Thread(target=ThreadingHTTPServer((LOCAL_IP, port), MockNode).serve_forever, daemon=True).start()
    Proxies(network, [f"{network.local.name}:{port}" for port in PORTS])
    require("the proxies listen", lambda: all(map(_listens, PROXY_IPS)))
    unittest.main(argv=sys.argv[:1])


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve())
