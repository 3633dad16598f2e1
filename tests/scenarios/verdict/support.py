"""For the tests beside this file: a copy of the mailer in a scratch folder, and commands that run in it."""
import os
import pathlib
import shutil
import subprocess
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
FAIL_ON_PLAUSIBLE = "gate: {fail_on: [new-confirmed, new-plausible]}\n"
# What a CI service sets around these tests must not reach the programs under test.
FOREIGN = ("GITHUB_", "CI_", "BUILDKITE", "CHANGE_", "GIT_")
ENV = {name: value for name, value in os.environ.items() if not name.startswith(FOREIGN)}
ENV["PATH"] = os.environ["CSNAKE_BIN"] + os.pathsep + ENV["PATH"]
ENV["GIT_CONFIG_GLOBAL"] = os.devnull
for who in ("AUTHOR", "COMMITTER"):
    ENV.update({f"GIT_{who}_NAME": "test", f"GIT_{who}_EMAIL": "test@example.org"})


def scratch(add_cleanup):
    folder = tempfile.TemporaryDirectory()
    add_cleanup(folder.cleanup)
    return pathlib.Path(folder.name).resolve()


def mailer(folder, more_config=""):
    shutil.copytree(HERE / "mailer", folder)
    with open(folder / "csnake.yml", "a") as config:
        config.write(more_config)
    return folder


def run(folder, *command, code=0, env=None):
    """`code` is the exit code that the command must have; None takes any."""
    done = subprocess.run(command, cwd=folder, env={**ENV, **(env or {})}, stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, errors="replace")
    if code is not None and done.returncode != code:
        raise AssertionError(f"{command} ended with {done.returncode}, not {code}:\n{done.stdout}\n{done.stderr}")
    return done
