"""Virtual clocks for `time` and `datetime`.

Each reading is a microsecond later than the last, and each node has an offset below a millisecond,
because programs make identifiers and seeds from the time.
"""

from __future__ import annotations

import datetime
import time
from typing import Callable

from . import scheduler
from .hashes import replace_builtin_attribute

# 1 January 2025, as in the runtime for JavaScript.
EPOCH_NS = 1_735_689_600 * 10**9

_offset_ns = 0


def monotonic_ns() -> int:
    scheduler.spend(5)
    scheduler.read_ns = max(scheduler.read_ns + 1000, scheduler.now_ns)
    return scheduler.read_ns


def time_ns() -> int:
    return EPOCH_NS + _offset_ns + monotonic_ns() + scheduler.wall_offset_ns


def clock_gettime_ns(clock: int) -> int:
    return time_ns() if clock == time.CLOCK_REALTIME else monotonic_ns()


def sleep(seconds: float) -> None:
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    scheduler.sleep(seconds)


class Builtin:
    """A function that, like one written in C, does not become a method when a class stores it."""

    def __init__(self, function: Callable[..., object]) -> None:
        self.function = function

    def __call__(self, *args: object) -> object:
        return self.function(*args)


def _replace_clock(name: str, read_ns: Callable[..., int]) -> None:
    setattr(time, f"{name}_ns", Builtin(read_ns))
    setattr(time, name, Builtin(lambda *args: read_ns(*args) / 1e9))


def _default_to_now(name: str, now: Callable[[], object]) -> None:
    convert = getattr(time, name)
    setattr(time, name, Builtin(lambda at=None: convert(now() if at is None else at)))


def install() -> None:
    _replace_clock("time", time_ns)
    _replace_clock("clock_gettime", clock_gettime_ns)
    for name in ("monotonic", "perf_counter", "process_time", "thread_time"):
        _replace_clock(name, monotonic_ns)
    for name in ("localtime", "gmtime", "ctime"):
        _default_to_now(name, time.time)
    _default_to_now("asctime", time.localtime)
    strftime = time.strftime
    time.strftime = Builtin(lambda form, at=None: strftime(form, at or time.localtime()))
    time.sleep = Builtin(sleep)

    now = classmethod(lambda cls, tz=None: cls.fromtimestamp(time.time(), tz))
    today = classmethod(lambda cls: cls.fromtimestamp(time.time()))
    replace_builtin_attribute(datetime.datetime, "now", now)
    # The time zone is UTC.
    replace_builtin_attribute(datetime.datetime, "utcnow", today)
    replace_builtin_attribute(datetime.date, "today", today)


def start(offset_ns: int) -> None:
    global _offset_ns
    _offset_ns = offset_ns
    scheduler.read_ns = 0
