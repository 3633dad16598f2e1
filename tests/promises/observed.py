"""Lines of interface.txt from what the programs do: their JSON, exit codes, routes, variables and csnake.h."""
import json
import re
import signal
import subprocess
import urllib.error
import urllib.parse
import urllib.request

import declared
from workspace import BIN, CONDITIONAL, CONFIRMED, PLAUSIBLE, built_project, csnake, documents
from workspace import servers_project, stored_project

SITE = "b7bd2edff2e3ae92"  # Where the relay throws.
IDLE_SOAK = "soaks: [{name: idle, run: [./idle], warmup: 100ms}, {name: dies, run: [sh, -c, 'exit 3']}]\n"
IDLE = "#include <unistd.h>\nint main(void) { for (;;) usleep(1000); }\n"


def fields(value, path=""):
    """Yields `a.b[].c TYPE` for each value that is not null; ids that serve as keys become `*`."""
    if isinstance(value, dict):
        for key, part in value.items():
            yield from fields(part, f"{path}.{re.sub(r'^(c-)?[0-9a-f]{12,}$', '*', key)}")
    elif isinstance(value, list):
        yield f"{path} list"
        for part in value:
            yield from fields(part, f"{path}[]")
    elif value is not None:
        yield f"{path} {'boolean' if isinstance(value, bool) else 'text' if isinstance(value, str) else 'number'}"


def answer(project, name, *arguments):
    """The exit code and the JSON fields of a command."""
    done = csnake(project, *arguments, "--json")
    yield f"exit {done.returncode} from {name}"
    for document in documents(done.stdout):
        yield from (f"json {name} {field}" for field in fields(document))


def of_stored(project):
    for command in "cycles", "analyze", "status", "runs", "help config":
        yield from answer(project, command, *command.split())
    for finding in CONFIRMED, PLAUSIBLE:
        yield from answer(project, "show", "show", finding)
    yield from answer(project, "diff", "diff", str(project / "csnake-baseline.json"), ".")


def of_servers(project):
    for command in "cycles", "status", "runs":
        yield from answer(project, command, command)
    yield from answer(project, "show", "show", CONDITIONAL)


def of_variables(source, project):
    for line in set(declared.variables(source)):
        name = line.split()[1]
        if name in csnake(project, "help", "config", **{name: "?"}).stderr:
            yield f"{line} is checked as a setting"


def of_built(project):
    for command in "doctor", "sites list", "run", "gate":
        yield from answer(project, command, *command.split())
    yield from answer(project, "plan", "plan", "--explain", SITE)
    yield from answer(project, "score", "score", "--truth", str(project / "truth.yml"))
    yield from answer(project, "sites show", "sites", "show", SITE)
    config = (project / "csnake.yml").read_text()
    (project / "csnake.yml").write_text(config + "gate: {fail_on: [new-plausible]}\n")
    yield f"exit {csnake(project, 'gate').returncode} from a gate with a finding that fails it"
    csnake(project, "triage", "set", PLAUSIBLE, "accepted", "--reason", "For now", "--owner", "relay-team",
           "--expires", "2099-01-31")
    yield from answer(project, "gate", "gate")
    yield f"exit {csnake(project, 'run', '--no-such-flag').returncode} from an unknown flag"
    yield f"exit {csnake(project, 'run', '--tests', 'NoSuchTest').returncode} from an empty selection"
    red = csnake(project, "run", "--fresh", "--tests", "IsGreen", RELAY_RED="1")
    yield f"exit {red.returncode} from red tests"


def of_soaks(project):
    (project / "csnake.yml").write_text((project / "csnake.yml").read_text() + IDLE_SOAK)
    (project / "src/idle.c").write_text(IDLE)
    subprocess.run([BIN / "csnake-cc", "src/idle.c", "-o", "idle"], cwd=project, check=True)
    yield from answer(project, "doctor", "doctor", "--soak", "idle|dies")
    yield from answer(project, "soak", "soak", "--soak", "idle", "--untriggered", "1")
    for trial in documents(csnake(project, "runs", "--test", "idle", "--json").stdout):
        yield from (line for line in answer(project, "runs", "runs", "--trial", trial["id"]) if ".logs" in line)
    yield f"exit {csnake(project, 'soak', '--soak', 'dies').returncode} from a soak that ends by itself"
    with subprocess.Popen([BIN / "csnake", "-C", project, "profile", "--fresh", "--repeat", "1000"], text=True,
                          stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
        process.stderr.readline()  # The first line of progress comes after the signal handler is set.
        process.send_signal(signal.SIGINT)
        process.communicate()
    yield f"exit {process.returncode} from Ctrl-C"


def of_explorer(project):
    with subprocess.Popen([BIN / "csnake", "-C", project, "explore"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                          text=True) as server:
        try:
            yield from of_routes(urllib.parse.urlsplit(server.stdout.readline().strip()))
        finally:
            server.terminate()


def of_routes(address):
    headers = {"X-CSnake-Token": urllib.parse.parse_qs(address.query)["token"][0], "Content-Type": "application/json",
               "Origin": f"http://{address.netloc}"}
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    lines, answers = [], {}

    def ask(route, path=None, body=None):
        request = urllib.request.Request(f"http://{address.netloc}/api/{path or route}", body, headers)
        try:
            with opener.open(request, timeout=60) as response:
                answers[route] = json.loads(next(filter(lambda line: line.startswith(b"data:"), response))[5:]
                                            if route == "live" else response.read())
            lines.extend(f"json /api/{route} {field}" for field in fields(answers[route]))
        except urllib.error.HTTPError as error:
            print(f"/api/{route}: {error}")

    for route in "overview", "findings", "map", "runs", "trials", "health", "live":
        ask(route)
    ask("findings/{id}", f"findings/{CONFIRMED}")
    ask("findings/{id}", f"findings/{PLAUSIBLE}")
    ask("sites/{site}", f"sites/{SITE}")
    ask("sites/{site}/source", f"sites/{SITE}/source?lines=2")
    ask("runs/{run}", f"runs/{answers['runs']['runs'][0]['id']}")
    change = {"id": PLAUSIBLE, "revision": answers["findings/{id}"]["triage"]["revision"], "state": "expected"}
    ask("triage", body=json.dumps({"changes": [{**change, "reason": "It is meant so"}]}).encode())
    return lines


def of_header(source, folder):
    """A declaration counts when a C and a C++ program that take the function's address link."""
    header = source / "instrument/hooks/csnake.h"
    declarations = re.findall(r"^(\w[^;{}#\n]*?(csnake_\w+)\([^;]*\));", header.read_text(), re.M)
    uses = " ".join(f"use = (void*)&{name};" for _, name in declarations)
    for compiler, file in ("csnake-cc", "user.c"), ("csnake-c++", "user.cc"):
        (folder / file).write_text(f'#include "{header}"\nvoid* volatile use;\nint main(void) {{ {uses} return 0; }}\n')
        if subprocess.run([BIN / compiler, file, "-o", "user"], cwd=folder).returncode == 0:
            yield from (f"csnake.h with {compiler}: {' '.join(text.split())}" for text, _ in declarations)


def everything(source, folder):
    stored, built = stored_project(folder), built_project(folder)
    yield from of_stored(stored)
    yield from of_servers(servers_project(folder))
    yield from of_variables(source, stored)
    yield from of_explorer(stored)
    yield from of_built(built)
    yield from of_soaks(built)
    yield from of_header(source, folder)
