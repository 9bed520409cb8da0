"""Describes errors and stacks. The program's own files have relative names (`sources`)."""

from __future__ import annotations

import ast
import os
import re
import sys
import traceback
from traceback import FrameSummary
from typing import Iterable

MAX_FRAMES = 20
RUNTIME_FOLDER = os.path.dirname(__file__)


def without_folders(text: str) -> str:
    """Shortens the paths of modules, whose folders tell the name of the user's account.

    `<path>/json/decoder.py` is in a folder of `sys.path`.
    """
    if "/" not in text:
        return text
    folders = {os.path.dirname(RUNTIME_FOLDER), *(str(each).rstrip("/") for each in sys.path)}
    longest_first = sorted(filter(os.path.isabs, folders), key=len, reverse=True)
    return re.sub(rf"(?<![\w.])(?:{'|'.join(map(re.escape, longest_first))})/", "<path>/", text)


def _own_frames(frames: Iterable[FrameSummary]) -> list[FrameSummary]:
    return [frame for frame in frames if not frame.filename.startswith(("/", "<"))]


def _locate(frames: Iterable[FrameSummary]) -> str:
    return "".join(f" ({frame.filename}:{frame.lineno})" for frame in _own_frames(frames)[-1:])


def _format(frames: Iterable[FrameSummary]) -> str:
    return "".join(traceback.format_list(_own_frames(frames)[-MAX_FRAMES:]))


def describe_error(error: BaseException) -> str:
    """One line with the error and its location, and then Python's traceback."""
    details = traceback.TracebackException.from_exception(error)
    hidden = (RUNTIME_FOLDER, "<frozen importlib", ast.__file__)
    details.stack[:] = [frame for frame in details.stack if not frame.filename.startswith(hidden)]
    text = str(error).partition("\n")[0]
    summary = type(error).__name__ + (f": {text}" if text else "")
    # A syntax error has its own location. A newer Python may accept the file.
    version = f", with Python {sys.version_info.major}.{sys.version_info.minor}"
    location = version if isinstance(error, SyntaxError) else _locate(details.stack)
    return f"{summary}{location}\n{''.join(details.format())}".rstrip()


def locate_here() -> str:
    return _locate(traceback.extract_stack())


def describe_here(summary: str) -> str:
    """One line with the summary and its location, and then the stack of this thread."""
    frames = traceback.extract_stack()
    return f"{summary}{_locate(frames)}\n{_format(frames)}".rstrip()


def describe_threads(summary: str, real_idents: Iterable[int]) -> str:
    """The summary with the location of the first thread, and then the distinct stacks."""
    frames = sys._current_frames()
    stacks = [traceback.extract_stack(frames[ident]) for ident in real_idents]
    texts = list(dict.fromkeys(filter(None, map(_format, stacks))))
    waits = "".join(f"A thread waits at:\n{text}" for text in texts[:5])
    return f"{summary}{_locate(stacks[0])}\n{waits}".rstrip()
