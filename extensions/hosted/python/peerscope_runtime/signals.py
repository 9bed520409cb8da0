"""Signals. A program may set any handler, but only its own alarm ever fires, in virtual time."""

from __future__ import annotations

import signal
from typing import Any

from . import channel, scheduler

_handlers: dict[int, Any] = {signal.SIGINT: signal.default_int_handler}
# The alarm that is set: when it is due on the monotonic clock, and its interval.
_alarm: tuple[int, float] | None = None
# The task that waits for the alarm, and the threads in `signal.pause`.
_waiters: list[scheduler.Task] = []
_alarms_fired = 0


def get_handler(number: int) -> Any:
    return _handlers.get(number, signal.SIG_DFL)


def set_handler(number: int, handler: Any) -> Any:
    if scheduler.current is not scheduler.main:
        raise ValueError("signal only works in main thread of the main interpreter")
    previous, _handlers[number] = get_handler(number), handler
    return previous


def getitimer(which: int) -> tuple[float, float]:
    if which != signal.ITIMER_REAL or _alarm is None:
        return 0.0, 0.0
    return (_alarm[0] - scheduler.now_ns) / 1e9, _alarm[1]


def setitimer(which: int, seconds: float, interval: float = 0.0) -> tuple[float, float]:
    global _alarm
    previous = getitimer(which)
    # The other timers count processor time, which does not pass.
    if which == signal.ITIMER_REAL:
        alarm = _alarm = (scheduler.now_ns + int(seconds * 1e9), interval) if seconds else None
        scheduler.wake(_waiters)
        if alarm is not None:
            scheduler.spawn(lambda: _await_alarm(alarm, seconds), is_daemon=True)
    return previous


def _await_alarm(alarm: tuple[int, float], seconds: float) -> None:
    global _alarms_fired
    if scheduler.wait_until(lambda: _alarm is not alarm, _waiters, seconds):
        return
    _alarms_fired += 1
    setitimer(signal.ITIMER_REAL, alarm[1], alarm[1])
    handler = get_handler(signal.SIGALRM)
    if callable(handler):
        scheduler.interrupts.append(lambda: handler(signal.SIGALRM, None))
        scheduler.wake([scheduler.main])
    elif handler == signal.SIG_DFL:
        channel.end("crash", "killed by SIGALRM, for which it has no handler")


def pause() -> None:
    fired = _alarms_fired
    scheduler.wait_until(lambda: _alarms_fired > fired, _waiters, None)


def start() -> None:
    signal.signal, signal.getsignal, signal.pause = set_handler, get_handler, pause
    signal.setitimer, signal.getitimer = setitimer, getitimer
    signal.alarm = lambda seconds: round(setitimer(signal.ITIMER_REAL, seconds)[0])
