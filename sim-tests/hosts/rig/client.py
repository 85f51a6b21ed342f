"""HTTPS client of one proxy, with a record of every attempt."""

import http.client
import json
import queue
import socket
import ssl
import time
import uuid
from dataclasses import asdict, dataclass
from pathlib import Path

from .common import PROXY_IPS, SHOP, Json, parse, trusting

SLOW_S = 3
#: Longer than the proxies wait.
_TIMEOUT_S = 75


@dataclass(frozen=True)
class Attempt:
    kind: str
    at: float
    took: float
    #: 0 if there was no response.
    status: int
    is_retry: bool

    @property
    def is_bad(self) -> bool:
        return self.status not in (200, 201) or self.took > SLOW_S


class Client:
    def __init__(self, proxy: str) -> None:
        self.proxy = proxy
        self.attempts: list[Attempt] = []
        self._idle: queue.LifoQueue[http.client.HTTPConnection] = queue.LifoQueue()
        self._tls = trusting("web-ca.pem")

    def call(
        self, path: str, body: Json | None = None, token: str = "", kind: str = "", tries: int = 60
    ) -> tuple[int, Json]:
        """Gets an API route, or posts `body`, and retries each second with the same key.

        Requests with a `kind` are the buyers' load, and are recorded.
        """
        headers = {"Authorization": f"Bearer {token}"} if token else {}
        if body is not None:
            headers |= {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())}
        for number in range(tries):
            time.sleep(1 if number else 0)
            start = time.time()
            try:
                status, answer = self._send(f"/api/v1{path}", body, headers)
            except (OSError, http.client.HTTPException) as error:
                status, answer = 0, {"error": type(error).__name__}
            if kind:
                self._record(Attempt(kind, start, time.time() - start, status, number > 0), path, answer)
            is_processing = kind == "pay" and status == 202
            if status not in (0, 408, 429) and status < 500 and not is_processing:
                break
        return status, answer

    def expect(self, wanted: int, path: str, body: Json | None = None, token: str = "") -> Json:
        status, answer = self.call(path, body, token)
        if status != wanted:
            raise RuntimeError(f"{path} through {self.proxy}: {status} {answer}")
        return answer

    def _record(self, attempt: Attempt, path: str, answer: Json) -> None:
        self.attempts.append(attempt)
        if attempt.is_bad:
            with Path("bad-requests.jsonl").open("a") as log:
                log.write(json.dumps({"proxy": self.proxy, **asdict(attempt), "path": path, "answer": answer}) + "\n")

    def _send(self, path: str, body: Json | None, headers: dict[str, str]) -> tuple[int, Json]:
        method, content = ("GET", None) if body is None else ("POST", json.dumps(body))
        while True:
            try:
                connection, is_reused = self._idle.get_nowait(), True
            except queue.Empty:
                connection, is_reused = connect(self.proxy, self._tls), False
            try:
                connection.request(method, path, content, headers)
                response = connection.getresponse()
                break
            except (ConnectionError, ssl.SSLEOFError):
                connection.close()
                # As in a browser, an idle connection that the proxy has closed is no failure.
                if not is_reused:
                    raise
        answer = parse(response.read())
        if not response.will_close:
            self._idle.put(connection)
        return response.status, answer


def connect(proxy: str, tls: ssl.SSLContext) -> http.client.HTTPConnection:
    stream = socket.create_connection((PROXY_IPS[proxy], 443), _TIMEOUT_S)
    stream.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    connection = http.client.HTTPConnection(SHOP)
    connection.sock = tls.wrap_socket(stream, server_hostname=SHOP)
    return connection
