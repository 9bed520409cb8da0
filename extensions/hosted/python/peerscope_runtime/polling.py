"""`select`, `selectors` and the event loop of asyncio. Only the standard streams are ever ready."""

from __future__ import annotations

import select
import selectors
from selectors import EVENT_READ, EVENT_WRITE, SelectorKey
from typing import Any, Iterable

from . import channel, scheduler


def _get_fd(file: Any) -> int:
    return file if isinstance(file, int) else file.fileno()


def _get_ready_events(fd: int) -> int:
    if fd == 0:
        return EVENT_READ if channel.stdin else 0
    return EVENT_WRITE if fd in (1, 2) else 0


def select_files(
    readers: Iterable[Any], writers: Iterable[Any], _: object, timeout: float | None = None
) -> tuple[list[Any], list[Any], list[Any]]:
    inputs = [file for file in readers if _get_fd(file) == 0]
    outputs = [file for file in writers if _get_fd(file) in (1, 2)]
    if timeout == 0 and not outputs and not channel.stdin:
        scheduler.count_empty_poll()
    scheduler.wait_until(lambda: outputs or (inputs and channel.stdin), scheduler.readers, timeout)
    return inputs if channel.stdin else [], outputs, []


class Poll:
    def __init__(self) -> None:
        self._masks: dict[int, int] = {}

    def register(self, file: Any, mask: int = select.POLLIN | select.POLLOUT) -> None:
        self._masks[_get_fd(file)] = mask

    modify = register

    def unregister(self, file: Any) -> None:
        del self._masks[_get_fd(file)]

    def poll(self, timeout_ms: float | None = None) -> list[tuple[int, int]]:
        inputs, outputs, _ = select_files(
            [fd for fd, mask in self._masks.items() if mask & select.POLLIN],
            [fd for fd, mask in self._masks.items() if mask & select.POLLOUT],
            [],
            None if timeout_ms is None or timeout_ms < 0 else timeout_ms / 1000,
        )
        return [(fd, select.POLLIN) for fd in inputs] + [(fd, select.POLLOUT) for fd in outputs]


class Selector(selectors._BaseSelectorImpl):
    def __init__(self) -> None:
        super().__init__()
        self._is_woken = False
        self._selecting: list[scheduler.Task] = []

    def wake(self) -> None:
        """Takes the place of the socket by which another thread wakes an event loop."""
        self._is_woken = True
        scheduler.wake(self._selecting)

    def select(self, timeout: float | None = None) -> list[tuple[SelectorKey, int]]:
        self._selecting = [scheduler.current]
        waiters = scheduler.readers if 0 in self._fd_to_key else []
        scheduler.wait_until(lambda: self._is_woken or self._list_ready(), waiters, timeout)
        self._is_woken, self._selecting = False, []
        return self._list_ready()

    def _list_ready(self) -> list[tuple[SelectorKey, int]]:
        keys = self._fd_to_key.items()
        return [(key, ready) for fd, key in keys if (ready := key.events & _get_ready_events(fd))]


def install() -> None:
    select.select, select.poll = select_files, Poll
    for name in ("Default", "Select", "Poll", "Epoll", "Kqueue"):
        setattr(selectors, f"{name}Selector", Selector)

    from asyncio import SelectorEventLoop as Loop

    Loop._make_self_pipe = Loop._close_self_pipe = lambda loop: None
    Loop._write_to_self = lambda loop: loop._selector and loop._selector.wake()
    # No signal comes from outside.
    Loop.add_signal_handler = lambda loop, number, callback, *args: None
