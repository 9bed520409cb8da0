"""Refuses what cannot be virtual: sockets, other processes, and files as storage.

This keeps runs repeatable. It is no sandbox: a program that wants to can get around it.
A file that is opened for writing is taken for a log, and its lines go to stderr.
"""

from __future__ import annotations

import _posixsubprocess
import builtins
import io
import os
import select
import socket
import sys
from io import open as real_open
from typing import Any, Callable, NoReturn

from . import channel, sources, stacks, streams

NO_NETWORK = "send messages as lines on stdout"
NO_PROCESSES = "use threads or asyncio"
NO_FILES = "keep the state in memory, or in a service such as lin-kv"
NO_PIPES = "use queue.Queue or threading.Event"

# What to do instead, by the name of the interpreter's audit event.
REFUSED_EVENTS = {
    **{f"socket.{name}": NO_NETWORK for name in ("bind", "connect", "sendto", "sendmsg")},
    **{f"socket.{name}": NO_NETWORK for name in ("getaddrinfo", "gethostbyname", "gethostbyaddr")},
    **{f"os.{name}": NO_PROCESSES for name in ("exec", "fork", "forkpty", "posix_spawn", "system")},
    **{f"os.{name}": "use sys.exit or os._exit" for name in ("kill", "killpg")},
    **{f"os.{name}": NO_FILES for name in ("link", "remove", "rename", "rmdir", "symlink")},
    "os.truncate": NO_FILES,
    "subprocess.Popen": NO_PROCESSES,
}

STREAM_FILES = {"/dev/stdin": 0, "/dev/stdout": 1, "/dev/stderr": 2, 0: 0, 1: 1, 2: 2}

_logs: set[str] = set()


def refuse(name: str, advice: str) -> NoReturn:
    """Ends the node. An exception could be caught, and the user would never see the reason."""
    channel.end("crash", stacks.describe_here(f"{name} is not available in a simulation: {advice}"), is_limit=True)


def _refusing(name: str, advice: str) -> Callable[..., NoReturn]:
    return lambda *args, **kwargs: refuse(name, advice)


def _audit(event: str, args: tuple[Any, ...]) -> None:
    if event in REFUSED_EVENTS:
        refuse(event, REFUSED_EVENTS[event])
    elif event == "open" and args[2] & (os.O_WRONLY | os.O_RDWR) and args[0] != os.devnull:
        refuse(f"changing the file {args[0]}", NO_FILES)
    elif event == "sqlite3.connect" and args[0] != ":memory:":
        refuse(f"the database {args[0]}", NO_FILES)


def open_file(file: Any, mode: str = "r", buffering: int = -1, *args: Any, **kwargs: Any) -> Any:
    name = file if isinstance(file, int) else os.path.abspath(os.fsdecode(file))
    if name in STREAM_FILES:
        return streams.open_stream(STREAM_FILES[name], mode, buffering)
    if isinstance(name, str) and name != os.devnull:
        if "r" not in mode:
            _logs.add(name)
            channel.note(f"{os.path.basename(name)} is not written: its lines go to stderr")
            return streams.open_log(mode)
        if name in _logs:
            refuse(f"reading back the file {file}", NO_FILES)
        sources.data_files.add(name)
    return real_open(file, mode, buffering, *args, **kwargs)


def _refuse_multiprocessing() -> None:
    refusal = _refusing("multiprocessing", NO_PROCESSES)
    _posixsubprocess.fork_exec = refusal
    try:
        import _multiprocessing
    except ImportError:
        return
    refusal.SEM_VALUE_MAX = _multiprocessing.SemLock.SEM_VALUE_MAX
    _multiprocessing.SemLock = refusal


def start() -> None:
    builtins.open = io.open = open_file
    # For the folder of a log.
    os.mkdir = os.fsync = lambda *args, **kwargs: None
    os.pipe = _refusing("os.pipe", NO_PIPES)
    socket.socketpair = _refusing("socket.socketpair", NO_PIPES)
    for name in ("epoll", "kqueue"):
        if hasattr(select, name):
            setattr(select, name, _refusing(f"select.{name}", "use selectors or asyncio"))
    _refuse_multiprocessing()
    sys.addaudithook(_audit)
