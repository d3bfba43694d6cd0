"""Prints the stack behind a write to a socket. Faultline runs this in the writing thread, and then ends the run."""

from __future__ import annotations

import gc
import os
import re
import sys
from types import FrameType, FunctionType, ModuleType
from typing import Any

# Frames outside of these have only started the server.
LOOPS = {"_run_once", "run_forever", "run_until_complete", "serve_forever"}


def frames_of_thread(frame: FrameType | None) -> list[FrameType]:
    frames = []
    while frame is not None and frame.f_code.co_name not in LOOPS:
        if frame.f_code.co_filename.endswith("asyncio/runners.py"):
            break
        frames.append(frame)
        frame = frame.f_back
    return frames


def awaitables_of(task: Any) -> list[Any]:
    """Returns the coroutines of a task, the innermost first."""
    chain: list[Any] = []
    step = task.get_coro()
    while hasattr(step, "cr_await"):
        chain.insert(0, step)
        step = step.cr_await
    return chain


def is_transport(value: Any, descriptor: int) -> bool:
    if not type(value).__name__.endswith("Transport"):
        return False
    try:
        return bool(value.get_extra_info("socket").fileno() == descriptor)
    except Exception:
        return False


def waits_for(task: Any, descriptor: int) -> bool:
    """Returns whether the innermost coroutines of a task refer to a connection, within a few steps."""
    shared = (type, ModuleType, FunctionType, type(task), type(task.get_loop()))
    level = awaitables_of(task)[:1]
    for _ in range(4):
        level = [value for value in gc.get_referents(*level) if not isinstance(value, shared)]
        if any(is_transport(value, descriptor) for value in level):
            return True
    return False


def frames_of_sender(descriptor: int) -> list[FrameType] | None:
    asyncio = sys.modules.get("asyncio")
    if asyncio is None or asyncio._get_running_loop() is None or asyncio.current_task() is not None:
        return frames_of_thread(sys._getframe())

    # The event loop sends for a task that is already waiting, as uvloop does.
    tasks = [task for task in asyncio.all_tasks() if waits_for(task, descriptor)]
    if len(tasks) != 1:
        return None
    return [step.cr_frame for step in awaitables_of(tasks[0]) if step.cr_frame is not None]


def package_of(frame: FrameType) -> str:
    return str(frame.f_globals.get("__name__")).partition(".")[0]


def uses(frame: FrameType, package: str) -> bool:
    """Returns whether the module of a frame has imported something from a package."""
    values = list(frame.f_globals.values())
    names = [value.__name__ for value in values if issubclass(type(value), ModuleType)]
    names += [value.__module__ for value in values if issubclass(type(value), (type, FunctionType))]
    return any(str(name).partition(".")[0] == package for name in names)


def named_packages() -> set[str]:
    """Returns the packages that the arguments name, as in `gunicorn shop.wsgi`, or else the program itself."""
    named = set()
    for index, word in enumerate(sys.argv[1:]):
        option = sys.argv[index]
        target = re.fullmatch(r"(?:--app=)?(\w+)([.:][\w.:()]+)?", word)
        if target and (target[2] or option in ("-A", "--app")) and target[1] in sys.modules:
            named.add(target[1])
    program = sys.argv[0][: -len("/__main__.py")] if sys.argv[0].endswith("/__main__.py") else sys.argv[0]
    return named or {os.path.basename(program).replace("-", "_")}


def installed_application(frames: list[FrameType]) -> str:
    """Returns the directory of the application if it is installed like a library, or else an empty text."""
    named = named_packages()
    for index, frame in enumerate(frames):
        package = package_of(frame)
        if package not in named:
            continue

        # A framework calls code that has imported it. An application calls libraries that do not know it.
        if any(uses(inner, package) for inner in frames[:index]):
            return ""
        directory, found, _ = frame.f_code.co_filename.partition(f"-packages/{package}/")
        return os.path.abspath(directory + found) + "/" if found else ""
    return ""


def print_stack(descriptor: int) -> None:
    frames = frames_of_sender(descriptor)
    fields = ["faultline-stack", "deferred" if frames is None else installed_application(frames)]
    for frame in frames or []:
        file = frame.f_code.co_filename

        # Compiled libraries name the files from which they were built.
        if os.path.isfile(file):
            fields += [os.path.abspath(file), str(frame.f_lineno), frame.f_code.co_name]
    os.write(2, os.fsencode("\t".join(fields) + "\n"))
