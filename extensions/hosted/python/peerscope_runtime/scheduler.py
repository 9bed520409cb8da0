"""Runs the program's threads one at a time, in a seeded order and in virtual time.

Each thread is a real one, and blocks on a lock of its own unless it is `current`. When no thread
can run, the step ends, and the thread that ran last waits for the next step.

Code takes no virtual time, with one exception. A thread that polls or spins would stop the clock,
so polls and loops use up a budget (`spend`), and a thread that exhausts it is paused.
"""

from __future__ import annotations

import gc
import itertools
import math
import random
from _thread import allocate_lock as real_lock
from _thread import get_ident as real_ident
from _thread import start_new_thread as real_start
from heapq import heappop, heappush
from typing import Callable

from . import channel, stacks

# The probability that another thread runs at a lock, a flush or a poll.
SWITCH_PROBABILITY = 0.2
# Estimated processor time: what a step may use before a thread is paused, and between pauses.
STEP_BUDGET_US = 50_000
PAUSE_US = 5_000
# Pauses grow to this length while the program neither reads nor writes. Input ends them at once.
MAX_PAUSE_US = 20_000
# A thread that finds stdin empty so often in a row has nothing else to do, and is paused.
MAX_EMPTY_POLLS = 10
# A program that is paused so often while its input waits is in an endless loop.
MAX_PAUSES_WITH_INPUT = 250

_idents = itertools.count(1)


class Task:
    """A thread, as the scheduler sees it."""

    def __init__(self, body: Callable[[], object] | None, is_daemon: bool) -> None:
        self.ident = next(_idents)
        self.is_daemon = is_daemon
        # What it runs; None once its real thread has started.
        self.body = body
        self.real_ident = real_ident()
        # Released to let it run.
        self.turn = real_lock()
        self.turn.acquire()
        # The number of the wait that it is in, or 0. Timers of earlier waits are ignored.
        self.wait_id = 0
        self.pauses = 0
        self.joiners: list[Task] = []


main = current = Task(None, is_daemon=False)
tasks = {main.ident: main}
# The tasks that wait for stdin.
readers: list[Task] = []
# Signal handlers, which the main thread runs when it next waits.
interrupts: list[Callable[[], object]] = []
# The monotonic time of this step, and the latest time that the program has read.
now_ns = read_ns = 0
# How far a fault has made the wall clock jump.
wall_offset_ns = 0

_runnable: list[Task] = []
_timers: list[tuple[int, int, Task]] = []
_wait_ids = itertools.count(1)
_order = random.Random(0)
_budget_us = math.inf
_paused = 0
# Since the program last read or wrote, which was at `_active_ns`.
_empty_polls = _active_ns = 0
# Since the program last read.
_pauses_with_input = 0


def start(seed: int) -> None:
    """Waits for the first step."""
    _order.seed(seed)
    # When the collector runs decides when finalizers run, so `_suspend` calls it at fixed points.
    gc.disable()
    _begin_step()


def spawn(body: Callable[[], object], is_daemon: bool) -> Task:
    task = Task(body, is_daemon)
    tasks[task.ident] = task
    _runnable.append(task)
    return task


def wait_until(is_done: Callable[[], object], waiters: list[Task], seconds: float | None) -> bool:
    """Waits in `waiters`, which whoever changes `is_done` wakes. False after a timeout."""
    if seconds is not None and seconds <= 0:
        spend(20)
        offer_switch()
        return bool(is_done())
    deadline_ns = None if seconds is None else max(now_ns, read_ns) + math.ceil(seconds * 1e9)
    while not is_done():
        if deadline_ns is not None and deadline_ns <= now_ns:
            return False
        _suspend(waiters, deadline_ns)
    return True


def sleep(seconds: float | None) -> None:
    wait_until(lambda: False, [], seconds)


def wake(waiters: list[Task]) -> None:
    for task in waiters:
        if task.wait_id:
            task.wait_id = 0
            _runnable.append(task)


def offer_switch(probability: float = SWITCH_PROBABILITY) -> None:
    spend(5)
    if _runnable and _order.random() < probability:
        me, other = current, _pick()
        _runnable.append(me)
        _switch(me, other)


def spend(cost_us: int) -> None:
    global _budget_us
    _budget_us -= cost_us
    if _budget_us < 0:
        _pause()


def count_iteration() -> None:
    """Called by each `while` loop of the program. Only another thread can end a pure spin."""
    global _budget_us
    if len(tasks) > 1:
        _budget_us -= 1
        if _budget_us < 0:
            _pause()


def count_empty_poll() -> None:
    global _empty_polls
    _empty_polls += 1
    if _empty_polls > MAX_EMPTY_POLLS:
        _pause()


def count_transfer(fd: int) -> None:
    """The program has read or written."""
    global _empty_polls, _active_ns, _pauses_with_input
    _empty_polls, _active_ns = 0, now_ns
    if fd == 0:
        _pauses_with_input = current.pauses = 0


def _pause() -> None:
    global _budget_us, _paused, _pauses_with_input
    _budget_us = PAUSE_US
    _pauses_with_input += bool(channel.stdin)
    if _pauses_with_input > MAX_PAUSES_WITH_INPUT:
        channel.end("hang", stacks.describe_here("an endless loop: it no longer reads stdin"), is_limit=True)
    current.pauses += 1
    if current.pauses == 100 and not _empty_polls:
        channel.note(f"a thread is in a busy loop{stacks.locate_here()}")
    pause_ns = min(PAUSE_US * 1000 + (now_ns - _active_ns) // 4, MAX_PAUSE_US * 1000)
    # Busy threads share one processor, as under the global interpreter lock.
    _paused += 1
    try:
        _suspend(readers, max(now_ns, read_ns) + _paused * pause_ns)
    finally:
        _paused -= 1


def _suspend(waiters: list[Task], deadline_ns: int | None) -> None:
    """May return early: the caller checks its condition again."""
    me, wait_id = current, next(_wait_ids)
    if wait_id % 1000 == 0:
        gc.collect(2 if wait_id % 20_000 == 0 else 1)
    elif not (interrupts and me is main):
        me.wait_id = wait_id
        waiters.append(me)
        if deadline_ns is not None:
            heappush(_timers, (deadline_ns, wait_id, me))
        _switch(me, _pick())
        waiters.remove(me)
    while interrupts and me is main:
        interrupts.pop(0)()


def _pick() -> Task:
    while not _runnable:
        _end_step()
        _begin_step()
    return _runnable.pop(int(_order.random() * len(_runnable)))


def _switch(me: Task | None, other: Task) -> None:
    global current
    if other is me:
        return
    current = other
    if other.body is None:
        other.turn.release()
    else:
        try:
            real_start(_run_task, (other,))
        except RuntimeError:
            channel.end("crash", f"the system refuses another thread, after {len(tasks)}", is_limit=True)
    if me is not None:
        me.turn.acquire()


def _run_task(task: Task) -> None:
    body, task.body, task.real_ident = task.body, None, real_ident()
    assert body is not None
    try:
        body()
    except BaseException as error:
        channel.end("crash", stacks.describe_error(error))
    # Finalizers of what the thread holds must run while it is still its turn.
    del body
    del tasks[task.ident]
    wake(task.joiners)
    _switch(None, _pick())


def _end_step() -> None:
    while _timers and _timers[0][1] != _timers[0][2].wait_id:
        heappop(_timers)
    if not _timers and not readers:
        summary = "a deadlock: all threads wait, and none of them reads stdin"
        idents = [task.real_ident for task in tasks.values()]
        channel.end("hang", stacks.describe_threads(summary, idents))
    channel.report((_timers[0][0] + 999) // 1000 if _timers else None)


def _begin_step() -> None:
    global now_ns, wall_offset_ns, _budget_us, _empty_polls
    unread = len(channel.stdin)
    now_ns, wall_offset_ns = channel.receive()
    _budget_us = PAUSE_US if _paused else STEP_BUDGET_US
    _empty_polls = 0
    while _timers and _timers[0][0] <= now_ns:
        _, wait_id, task = heappop(_timers)
        if task.wait_id == wait_id:
            wake([task])
    if len(channel.stdin) > unread:
        wake(readers)
