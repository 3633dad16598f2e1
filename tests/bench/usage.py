"""What a command costs: its own processor time, that of all its processes, and the time on the clock."""
import ctypes
import dataclasses
import os
import pathlib
import subprocess
import sys
import tempfile
import time


@dataclasses.dataclass(frozen=True)
class Usage:
    """In seconds."""

    wall: float
    own: float  # Of all threads of the command's first process.
    total: float  # With the processes that it waited for, and theirs.


def use_programs(usage: str | None) -> None:
    """Puts the folder that the command line names in front of PATH, or ends with `usage`."""
    if len(sys.argv) != 2 or not (pathlib.Path(sys.argv[1]) / "csnake").is_file():
        sys.exit(usage)
    os.environ["PATH"] = os.path.abspath(sys.argv[1]) + os.pathsep + os.environ["PATH"]


def processor_seconds(pid: int) -> float:
    """Of a process that nobody has waited for yet. /proc would tell it only in steps of 10 ms."""
    clock = ctypes.c_int()
    if error := ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)):
        raise OSError(error, os.strerror(error))
    return time.clock_gettime(clock.value)


def measure(command: list[str], folder: pathlib.Path) -> Usage:
    """Runs the command in the folder. A failure ends the benchmark with the command's output."""
    with tempfile.TemporaryFile() as output:
        begin = time.monotonic()
        with subprocess.Popen(command, cwd=folder, stdin=subprocess.DEVNULL, stdout=output, stderr=output) as process:
            os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)
            wall = time.monotonic() - begin
            own = processor_seconds(process.pid)
            _, status, used = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode != 0:
            output.seek(0)
            sys.exit(f"`{' '.join(command)}` ended with {process.returncode}:\n"
                     + output.read()[-4000:].decode(errors="replace"))
    return Usage(wall, own, used.ru_utime + used.ru_stime)


def printed(command: list[str], folder: pathlib.Path) -> str:
    """The standard output of a command that must succeed."""
    return subprocess.run(command, cwd=folder, check=True, stdout=subprocess.PIPE, text=True).stdout
