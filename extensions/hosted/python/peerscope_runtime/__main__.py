"""The fork server: it loads the standard library once, so that a node starts in milliseconds.

Requests and responses are lines of JSON on two pipes (`server.ts`). The pipe of requests closes
when Peerscope ends, even by SIGKILL. The server then kills its process group, with all nodes.
"""

from __future__ import annotations

import gc
import json
import os
import shutil
import signal
import sys
import traceback
from types import CodeType
from typing import Any

from . import process, sources

requests = open(3, "rb")
responses = open(4, "wb", buffering=0)

# The compiled files of each program, by path. Nodes run these even if a file is edited meanwhile.
programs: dict[str, dict[str, CodeType]] = {}


def fork_node(launch: process.Launch) -> int:
    os.mkfifo(launch["pipes"] + ".in")
    os.mkfifo(launch["pipes"] + ".out")
    # A node's garbage collector then leaves the shared memory alone.
    gc.freeze()
    pid = os.fork()
    if pid != 0:
        return pid
    try:
        requests.close()
        responses.close()
        process.run(launch, programs.get(launch["program"], {}))
    finally:
        os._exit(1)


def kill_node(pid: int) -> str:
    """Returns the signal or status that ended the node, which may have died before."""
    os.kill(pid, signal.SIGKILL)
    code = os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
    return signal.Signals(-code).name if code < 0 else f"status {code}"


def handle(request: Any) -> object:
    if request["kind"] == "fork":
        return fork_node(request)
    if request["kind"] == "kill":
        return kill_node(request["pid"])
    programs[request["program"]] = sources.compile_files(request["files"], request["folder"])
    return None


def serve() -> None:
    process.install()
    for line in requests:
        try:
            response = {"result": handle(json.loads(line))}
        except OSError as error:
            response = {"error": str(error)}
        responses.write(json.dumps(response).encode() + b"\n")


try:
    serve()
except BrokenPipeError:
    pass
except Exception:
    traceback.print_exc()
finally:
    shutil.rmtree(sys.argv[1], ignore_errors=True)
    os.killpg(os.getpid(), signal.SIGKILL)
