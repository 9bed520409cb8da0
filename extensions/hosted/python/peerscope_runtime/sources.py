"""Loads the program's own files, and lists them for its identity.

They are compiled with names relative to the program's folder, so that tracebacks are the same on
every computer, and with a call in each `while` loop, by which a spinning thread is paused.
"""

from __future__ import annotations

import ast
import builtins
import contextlib
import os
import sys
import warnings
from importlib.machinery import PathFinder, SourceFileLoader
from io import open as real_open
from types import CodeType
from typing import Iterator

from . import scheduler

LOOP_HOOK = "__peerscope_loop__"
STANDARD_LIBRARY = os.path.dirname(os.__file__) + os.sep
SYSTEM_FOLDERS = ("/dev/", "/etc/", "/proc/", "/sys/")
# The interpreter has loaded these before a program starts, so its files cannot hide them.
STARTUP_MODULES = {"abc", "codecs", "encodings", "io", "os", "site", "stat", "__main__"}

# The files that the program has opened for reading.
data_files: set[str] = set()

_folder = ""
_compiled: dict[str, CodeType] = {}
_loaded: set[str] = set()
_server_modules: set[str] = set()


def _is_installed(path: str) -> bool:
    return "/site-packages/" in path or "/dist-packages/" in path


def _is_own(path: str) -> bool:
    return not path.startswith(STANDARD_LIBRARY) and not _is_installed(path)


def _parse(path: str, name: str) -> ast.Module:
    with real_open(path, "rb") as file:
        return ast.parse(file.read(), name)


def _compile(path: str, folder: str) -> CodeType:
    name = os.path.relpath(path, folder)
    tree = _parse(path, name)
    for loop in [node for node in ast.walk(tree) if isinstance(node, ast.While)]:
        call = ast.Expr(ast.Call(ast.Name(LOOP_HOOK, ast.Load()), [], []))
        loop.body.insert(0, ast.copy_location(call, loop.test))
    return compile(ast.fix_missing_locations(tree), name, "exec", dont_inherit=True)


def compile_files(paths: list[str], folder: str) -> dict[str, CodeType]:
    """Leaves out what does not compile: the node that loads it reports the error."""
    compiled = {}
    for path in filter(_is_own, paths):
        with contextlib.suppress(SyntaxError, ValueError), warnings.catch_warnings(record=True):
            compiled[path] = _compile(path, folder)
    return compiled


def load_code(path: str) -> CodeType:
    path = os.path.realpath(path)
    _loaded.add(path)
    return _compiled.get(path) or _compile(path, _folder)


def _list_imports(path: str) -> Iterator[tuple[list[str], list[str]]]:
    """Each module that the file may import: the folders to search, and the parts of its name."""
    for node in ast.walk(_parse(path, path)):
        if isinstance(node, ast.Import):
            yield from ((sys.path, alias.name.split(".")) for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            parent = os.path.normpath(os.path.join(path, *[".."] * node.level))
            package = node.module.split(".") if node.module else []
            for alias in node.names:
                yield [parent] if node.level else sys.path, [*package, alias.name]


def _find_imported_files(path: str) -> Iterator[str]:
    for folders, parts in _list_imports(path):
        for part in parts:
            spec = PathFinder.find_spec(part, folders)
            if spec is not None and spec.origin is not None and _is_own(spec.origin):
                yield os.path.realpath(spec.origin)
            # A package without `__init__.py` is only a folder.
            folders = [os.path.join(folder, part) for folder in folders]


def list_files() -> list[str]:
    """What the program has loaded or read so far, and what its functions may import later."""
    files, unvisited = set(_loaded), list(_loaded)
    while unvisited:
        with contextlib.suppress(SyntaxError, ValueError, OSError):
            found = set(_find_imported_files(unvisited.pop())) - files
            files |= found
            unvisited += found
    for name in sys.modules.keys() - _server_modules:
        path = getattr(sys.modules[name], "__dict__", {}).get("__file__")
        if isinstance(path, str) and _is_installed(path):
            files.add(path)
    files |= {path for path in data_files if _is_own(path) and not path.startswith(SYSTEM_FOLDERS)}
    return sorted({os.path.realpath(path) for path in files if os.path.isfile(path)})


def _forget_hidden_modules() -> None:
    """A file such as `queue.py` beside the program hides the module that the server has loaded."""
    names = {file[:-3] for file in os.listdir(_folder) if file.endswith(".py")}
    for name in names - STARTUP_MODULES - set(sys.builtin_module_names):
        sys.modules.pop(name, None)


def start(folder: str, compiled: dict[str, CodeType]) -> None:
    global _folder, _compiled, _server_modules
    _folder, _compiled, _server_modules = folder, compiled, set(sys.modules)
    os.chdir(folder)
    sys.path[0] = folder
    _forget_hidden_modules()
    setattr(builtins, LOOP_HOOK, scheduler.count_iteration)
    get_code = SourceFileLoader.get_code
    SourceFileLoader.get_code = lambda loader, name: (
        load_code(loader.path) if _is_own(loader.path) else get_code(loader, name)
    )
