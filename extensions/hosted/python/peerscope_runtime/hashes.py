"""Gives objects hashes that do not depend on their addresses.

The order of a set follows the hashes of its members, and `asyncio.wait` and `as_completed` keep
tasks in sets. Classes that are defined after `install` number their objects in order of first use.
"""

from __future__ import annotations

import gc
import itertools
import sys
import threading
import weakref

# By address: an object's number, and a reference that keeps the entry valid.
_numbers: dict[int, tuple[int, object]] = {}
_counter = itertools.count(1)
# The interpreter's caches may still point to these.
_replaced: list[object] = []


def replace_builtin_attribute(owner: type, name: str, value: object) -> None:
    """Like `setattr`, which types written in C refuse."""
    (attributes,) = gc.get_referents(vars(owner))
    _replaced.append(attributes[name])
    attributes[name] = value
    (getattr(sys, "_clear_internal_caches", None) or sys._clear_type_cache)()


def stable_hash(self: object) -> int:
    address = id(self)
    if address not in _numbers:
        try:
            reference: object = weakref.ref(self, lambda _: _numbers.pop(address))
        except TypeError:
            reference = self
        _numbers[address] = next(_counter), reference
    return _numbers[address][0]


def install() -> None:
    replace_builtin_attribute(object, "__hash__", stable_hash)
    # The tasks and futures of asyncio's C module would keep their addresses as hashes.
    sys.modules["_asyncio"] = None
    threading.Thread.__hash__ = stable_hash
    threading._dangling = weakref.WeakSet(threading.enumerate())


def start() -> None:
    """Each node counts from the same number, whatever the server did before."""
    global _counter
    _counter = itertools.count(1 << 20)
