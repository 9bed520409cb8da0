"""Threads and locks on the scheduler.

Conditions, events, semaphores, timers, queues and pools of the standard library are built from
these, and stay as they are.
"""

from __future__ import annotations

import _thread
import functools
import threading
import time
from threading import Thread
from typing import Any, Callable

from . import scheduler


class Lock:
    def __init__(self) -> None:
        self._is_held = False
        self._waiters: list[scheduler.Task] = []

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        scheduler.offer_switch()
        if self._is_held:
            seconds = None if timeout < 0 else timeout
            if not (blocking and scheduler.wait_until(self._is_free, self._waiters, seconds)):
                return False
        self._is_held = True
        return True

    def release(self, *_: object) -> None:
        if not self._is_held:
            raise RuntimeError("release unlocked lock")
        self._is_held = False
        if self._waiters:
            scheduler.wake(self._waiters)

    def locked(self) -> bool:
        return self._is_held

    def _is_free(self) -> bool:
        return not self._is_held

    def __reduce__(self) -> str:
        raise TypeError("cannot pickle '_thread.lock' object")

    __enter__, __exit__, _at_fork_reinit = acquire, release, __init__


def start_thread(thread: Thread) -> None:
    if thread.ident is not None:
        raise RuntimeError("threads can only be started once")
    task = scheduler.spawn(lambda: _run_thread(thread), thread.daemon)
    _register(thread, task.ident)
    thread._started.set()
    scheduler.offer_switch(0.5)


def _register(thread: Thread, ident: int) -> None:
    thread._ident = thread._native_id = ident
    threading._active[ident] = thread


def _run_thread(thread: Thread) -> None:
    try:
        thread.run()
    except BaseException as error:
        # As in Python, the error is printed, and the other threads go on.
        frames = error.__traceback__ = error.__traceback__ and error.__traceback__.tb_next
        threading.excepthook(threading.ExceptHookArgs((type(error), error, frames, thread)))
    del threading._active[thread.ident]


def is_alive(thread: Thread) -> bool:
    return thread.ident in scheduler.tasks and not (thread.ident == _MAIN and _has_main_ended)


def join(thread: Thread, timeout: float | None = None) -> None:
    if thread.ident is None:
        raise RuntimeError("cannot join thread before it is started")
    if thread.ident == scheduler.current.ident:
        raise RuntimeError("cannot join current thread")
    if is_alive(thread):
        joiners = scheduler.tasks[thread.ident].joiners
        scheduler.wait_until(lambda: not is_alive(thread), joiners, timeout)


def start_new_thread(function: Callable[..., object], args: Any, kwargs: Any = None) -> int:
    thread = Thread(target=function, args=args, kwargs=kwargs, daemon=True)
    thread.start()
    return thread.ident or 0


_MAIN = scheduler.main.ident
_has_main_ended = False


def join_all() -> None:
    """What the interpreter does at the end of the main program: it waits for all but daemons."""
    global _has_main_ended
    threading._SHUTTING_DOWN = True
    for shut_down_pools in reversed(threading._threading_atexits):
        shut_down_pools()
    _has_main_ended = True
    scheduler.wake(scheduler.main.joiners)
    while others := [t for t in scheduler.tasks.values() if not t.is_daemon and t.ident != _MAIN]:
        task = others[0]
        scheduler.wait_until(lambda: task.ident not in scheduler.tasks, task.joiners, None)


def install() -> None:
    _thread.allocate_lock = threading.Lock = threading._allocate_lock = Lock
    _thread.RLock = functools.RLock = threading._CRLock = threading._PyRLock
    _thread.start_new_thread = start_new_thread
    threading._time = time.monotonic
    Thread.start, Thread.join, Thread.is_alive = start_thread, join, is_alive

    import queue

    queue.SimpleQueue = queue._PySimpleQueue


def start() -> None:
    """Real identifiers of threads are addresses. `fork` needed them; from here on nothing does."""
    threading.get_ident = threading.get_native_id = lambda: scheduler.current.ident
    threading._active.clear()
    _register(threading.main_thread(), _MAIN)
