"""A node's two pipes to Peerscope (`process.ts`), and the limits of a step.

A step is a line `TIME,WALL_OFFSET` in microseconds, with a space and the input if there is one.
A NUL separates the lines of a burst. The response is a line of JSON, an `Output` of `extensions/hosted/program.ts`.
"""

from __future__ import annotations

import faulthandler
import signal
from json import dumps
from os import _exit as real_exit
from signal import setitimer as real_setitimer
from typing import BinaryIO, Callable, Literal, NoReturn

from . import stacks

MAX_STEP_BYTES = 32 << 20
# A step that uses no processor time can still block, in code that we do not replace.
MAX_BLOCKED_SECONDS = 60

# What has arrived on stdin, and has not been read.
stdin = bytearray()
# What has been written to stdout (1) and stderr (2), and has not been reported.
written = {1: bytearray(), 2: bytearray()}
# Python's buffer of stdout. As on a real pipe, nobody sees it before a flush.
unflushed = bytearray()
# If set, each output also names the files of the program.
list_files: Callable[[], list[str]] | None = None

_steps: BinaryIO
_outputs: BinaryIO
_limit_seconds: float
_noted: set[str] = set()


def connect(pipes: str, limit_seconds: float) -> None:
    global _steps, _outputs, _limit_seconds
    _steps, _outputs = open(pipes + ".in", "rb"), open(pipes + ".out", "wb")
    _limit_seconds = limit_seconds
    # A handler in Python would run only in the main thread, and never inside a loop of C code.
    # These write the stack to the pipe, and then let the signal kill the process.
    faulthandler.enable(_outputs, all_threads=False)
    for number in (signal.SIGPROF, signal.SIGALRM):
        signal.signal(number, signal.SIG_DFL)
        faulthandler.register(number, _outputs, all_threads=number == signal.SIGALRM, chain=True)


def receive() -> tuple[int, int]:
    """Waits for the next step, adds its input to stdin, and returns its times in nanoseconds."""
    line = _steps.readline()
    if not line:
        real_exit(0)
    times, _, text = line.partition(b" ")
    at_us, wall_offset_us = times.split(b",")
    stdin.extend(text.replace(b"\0", b"\n"))
    real_setitimer(signal.ITIMER_PROF, _limit_seconds)
    real_setitimer(signal.ITIMER_REAL, MAX_BLOCKED_SECONDS + _limit_seconds)
    return int(at_us) * 1000, int(wall_offset_us) * 1000


def report(wake_us: int | None, exit: dict[str, object] | None = None) -> None:
    """Ends the step."""
    real_setitimer(signal.ITIMER_REAL, 0)
    if unflushed.endswith(b"\n"):
        note("a line on stdout was not sent, as it was not flushed: use print(..., flush=True)")
    log = [stacks.without_folders(line) for line in _take_lines(2)]
    output = {"lines": _take_lines(1), "log": log, "wakeUs": wake_us, "exit": exit}
    if list_files is not None:
        output["files"] = list_files()
    _outputs.write(dumps(output).encode() + b"\n")
    _outputs.flush()


def _take_lines(fd: int) -> list[str]:
    data = written[fd]
    end = data.rfind(b"\n")
    if end < 0:
        return []
    text = data[:end].decode(errors="replace")
    del data[: end + 1]
    return text.split("\n")


def write(fd: int, data: bytes | bytearray) -> None:
    written[fd] += data
    if len(written[fd]) > MAX_STEP_BYTES:
        written[1].clear()
        written[2].clear()
        end("hang", stacks.describe_here("an endless loop: it writes and never waits"), is_limit=True)


def flush_stdout() -> None:
    data = bytes(unflushed)
    unflushed.clear()
    write(1, data)


def note(text: str) -> None:
    """Adds a hint to the program's stderr, once."""
    if text not in _noted:
        _noted.add(text)
        written[2] += f"peerscope: {text}\n".encode()


def end(kind: Literal["exit", "crash", "hang"], message: str, is_limit: bool = False) -> NoReturn:
    """`is_limit`: the simulator cannot go on, although the program may be correct."""
    for data in written.values():
        if data and not data.endswith(b"\n"):
            data += b"\n"
    limit = {"isLimit": True} if is_limit else {}
    report(None, {"kind": kind, "message": stacks.without_folders(message), **limit})
    real_exit(0)


def end_with_status(status: int) -> NoReturn:
    end("exit" if status == 0 else "crash", f"exited with status {status}")
