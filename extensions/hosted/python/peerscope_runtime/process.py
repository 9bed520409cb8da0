"""The life of a node: it runs the program as `python3 FILE` would, and reports how it ended."""

from __future__ import annotations

import atexit
import importlib
import os
import sys
from types import CodeType, ModuleType
from typing import NoReturn, TypedDict

from . import channel, clock, entropy, hashes, isolation, polling, scheduler, signals, sources
from . import stacks, streams, threads

# What many programs import. Each node would otherwise load it again.
COMMON_MODULES = """
    argparse asyncio concurrent.futures.thread copy dataclasses decimal hashlib logging pathlib
    pprint queue secrets string typing uuid
""".split()


class Launch(TypedDict):
    """`NodeLaunch` in `server.ts` describes the fields."""

    program: str
    file: str
    args: list[str]
    isUnbuffered: bool
    limitMs: int
    seed: int
    pipes: str
    listsFiles: bool


def install() -> None:
    """Replaces parts of the standard library, before other modules bind their names."""
    for part in (hashes, clock, threads, entropy, polling):
        part.install()
    for name in COMMON_MODULES:
        importlib.import_module(name)


def run(launch: Launch, compiled: dict[str, CodeType]) -> NoReturn:
    file = launch["file"]
    channel.connect(launch["pipes"], launch["limitMs"] / 1000)
    if launch["listsFiles"]:
        channel.list_files = sources.list_files
    sys.argv = [file, *launch["args"]]
    sources.start(os.path.dirname(file), compiled)
    hashes.start()
    entropy.start(launch["seed"])
    clock.start(entropy.generator.randrange(1_000_000))
    threads.start()
    signals.start()
    streams.start(launch["isUnbuffered"])
    isolation.start()
    scheduler.start(entropy.generator.getrandbits(64))
    try:
        status = run_main(file)
        threads.join_all()
        atexit._run_exitfuncs()
    except BaseException as error:
        channel.flush_stdout()
        channel.end("crash", stacks.describe_error(error))
    channel.flush_stdout()
    channel.end_with_status(status)


def run_main(file: str) -> int:
    """Returns the exit status."""
    main = sys.modules["__main__"] = ModuleType("__main__")
    main.__file__ = file
    try:
        exec(sources.load_code(file), vars(main))
    except SystemExit as request:
        if request.code is None or isinstance(request.code, int):
            return request.code or 0
        print(request.code, file=sys.stderr)
        return 1
    return 0
