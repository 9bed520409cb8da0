"""Makes all randomness come from the node's seed, and hides what differs between computers."""

from __future__ import annotations

import os
import random
from typing import Any

generator = random.Random(0)

_real_seed = random.Random.seed


def urandom(size: int, flags: int = 0) -> bytes:
    return generator.randbytes(size)


def seed(self: random.Random, a: Any = None, version: int = 2) -> None:
    _real_seed(self, generator.getrandbits(64) if a is None else a, version)


def install() -> None:
    os.urandom = os.getrandom = random._urandom = urandom
    random.Random.seed = seed
    random.seed = random._inst.seed
    # It decides the default size of a thread pool.
    os.cpu_count = os.process_cpu_count = lambda: 4

    import socket
    import uuid

    # As under Maelstrom, all nodes are on one host.
    socket.gethostname = lambda: "localhost"
    uuid._generate_time_safe, uuid._node = None, 0x02_00_00_00_00_01


def start(node_seed: int) -> None:
    generator.seed(node_seed)
    random.seed()
    pid = generator.randrange(1000, 1 << 22)
    os.getpid, os.getppid = lambda: pid, lambda: 1
