"""Visitors who reload a page without a pause: `crowd.py IP URL CONNECTIONS SECONDS` prints their statuses as JSON.

It is a process of its own, so that it does not delay the threads of the measured buyers.
"""

import http.client
import json
import socket
import ssl
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlsplit


def visit(ip: str, url: str, tls: ssl.SSLContext, end: float) -> Counter[str]:
    statuses: Counter[str] = Counter()
    page = urlsplit(url)
    connection = http.client.HTTPConnection(page.netloc)
    while time.monotonic() < end:
        try:
            if connection.sock is None:
                connection.sock = tls.wrap_socket(socket.create_connection((ip, 443), 75), server_hostname=page.netloc)
            connection.request("GET", page.path)
            response = connection.getresponse()
            response.read()
            # Unlike a proxy's error, a node's refusal has this header.
            statuses["refused" if response.getheader("Retry-After") else str(response.status)] += 1
        except (OSError, http.client.HTTPException) as error:
            statuses[type(error).__name__] += 1
            connection.close()
    return statuses


def main(ip: str, url: str, connections: int, seconds: float) -> None:
    tls = ssl.create_default_context(cafile="web-ca.pem")
    tls.verify_flags &= ~ssl.VERIFY_X509_STRICT
    end = time.monotonic() + seconds
    with ThreadPoolExecutor(connections) as pool:
        visits = [pool.submit(visit, ip, url, tls, end) for _ in range(connections)]
    print(json.dumps(sum((done.result() for done in visits), Counter[str]())))


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2], int(sys.argv[3]), float(sys.argv[4]))
