"""stdin, stdout and stderr, as files and as file descriptors.

Python's own binary buffers hold a real lock while they wait, so these take their place.
"""

from __future__ import annotations

import errno
import io
import os
import sys
from os import read as real_read
from os import write as real_write
from typing import Any

from . import channel, scheduler

BUFFER_BYTES = 8192


def _take(size: int) -> bytes:
    data = bytes(channel.stdin[:size])
    del channel.stdin[:size]
    if data:
        scheduler.count_transfer(0)
    else:
        scheduler.count_empty_poll()
    return data


def _await_input(size: int = 1) -> None:
    if len(channel.stdin) < size:
        seconds = None if os.get_blocking(0) else 0
        scheduler.wait_until(lambda: len(channel.stdin) >= size, scheduler.readers, seconds)


class Stream(io.BufferedIOBase):
    def __init__(self, fd: int) -> None:
        self.fd, self.name = fd, ("<stdin>", "<stdout>", "<stderr>")[fd]

    @property
    def raw(self) -> Stream:
        return self

    def fileno(self) -> int:
        return self.fd


class Input(Stream):
    def readable(self) -> bool:
        return True

    def readline(self, size: int | None = -1) -> bytes:
        _await_input()
        # Input arrives in whole lines.
        length = channel.stdin.find(b"\n") + 1
        return _take(length if size is None or size < 0 else min(size, length))

    # At most one line, so that a reader's buffer does not hide the next one from `select`.
    read1 = readline

    def read(self, size: int | None = -1) -> bytes:
        # stdin has no end, so a read of all of it never returns.
        size = sys.maxsize if size is None or size < 0 else size
        if size == sys.maxsize and os.get_blocking(0):
            channel.note("read() waits for the end of stdin, which never comes: read by lines")
        _await_input(size)
        return _take(size)


class UnbufferedInput(Input):
    def read(self, size: int | None = -1) -> bytes:
        return super().read(size) if size is None or size < 0 else self.readline(size)


class Output(Stream):
    def __init__(self, fd: int, is_buffered: bool) -> None:
        super().__init__(fd)
        self.is_buffered = is_buffered

    def writable(self) -> bool:
        return True

    def write(self, data: Any) -> int:
        scheduler.count_transfer(self.fd)
        if not self.is_buffered:
            channel.write(self.fd, data)
        else:
            channel.unflushed += data
            if len(channel.unflushed) > BUFFER_BYTES:
                channel.flush_stdout()
        return len(data)

    def flush(self) -> None:
        if self.is_buffered:
            channel.flush_stdout()
        scheduler.offer_switch()


class LogFile(Output):
    """Writes to stderr, and always seems empty, so that a log is never rotated."""

    def seekable(self) -> bool:
        return True

    def seek(self, offset: int, whence: int = 0) -> int:
        return 0


def open_stream(fd: int, mode: str, buffering: int = -1) -> Any:
    """Like `open`, for one of the three standard descriptors."""
    if fd == 0:
        return _wrap(UnbufferedInput(0) if buffering == 0 else Input(0), mode, buffering)
    return _wrap(Output(fd, is_buffered=fd == 1 and buffering != 0), mode, buffering)


def open_log(mode: str) -> Any:
    return _wrap(LogFile(2, is_buffered=False), mode, -1)


def _wrap(binary: Stream, mode: str, buffering: int) -> Any:
    if "b" in mode:
        return binary
    errors = "backslashreplace" if binary.fd == 2 else "strict"
    text = io.TextIOWrapper(binary, "utf-8", errors, "\n", buffering == 1, write_through=True)
    text.mode = mode
    return text


def read(fd: int, size: int) -> bytes:
    if fd != 0:
        return real_read(fd, size)
    _await_input()
    if data := _take(size):
        return data
    raise BlockingIOError(errno.EAGAIN, os.strerror(errno.EAGAIN))


def write(fd: int, data: Any) -> int:
    if fd not in (1, 2):
        return real_write(fd, data)
    scheduler.count_transfer(fd)
    channel.write(fd, data)
    return len(data)


def start(is_unbuffered: bool) -> None:
    # The real descriptors only keep their flags, such as O_NONBLOCK, which nodes must not share.
    for fd in (0, 1, 2):
        null = os.open(os.devnull, os.O_RDWR)
        os.dup2(null, fd)
        os.close(null)
    os.read, os.write, os._exit = read, write, channel.end_with_status
    sys.stdin = sys.__stdin__ = open_stream(0, "r")
    sys.stdout = sys.__stdout__ = open_stream(1, "w", 0 if is_unbuffered else -1)
    sys.stderr = sys.__stderr__ = open_stream(2, "w")
