"""Delayed link between two TAP devices, which needs no `netem` in the kernel: `delay_line.py A B SECONDS`."""

import fcntl
import os
import select
import struct
import sys
import time
from collections import deque

_TUNSETIFF, _IFF_TAP, _IFF_NO_PI = 0x400454CA, 0x2, 0x1000


def attach(name: str) -> int:
    device = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(device, _TUNSETIFF, struct.pack("16sH22x", name.encode(), _IFF_TAP | _IFF_NO_PI))
    return device


def relay(a: int, b: int, delay_s: float) -> None:
    frames: deque[tuple[float, int, bytes]] = deque()
    while True:
        timeout = max(0, frames[0][0] - time.monotonic()) if frames else None
        for source in select.select([a, b], [], [], timeout)[0]:
            frames.append((time.monotonic() + delay_s, b if source == a else a, os.read(source, 65536)))
        while frames and frames[0][0] <= time.monotonic():
            _, target, frame = frames.popleft()
            os.write(target, frame)


if __name__ == "__main__":
    relay(attach(sys.argv[1]), attach(sys.argv[2]), float(sys.argv[3]))
