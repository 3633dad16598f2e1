"""A project with three servers of peer.py, in which CSnake runs as a user who is not root."""
import json
import os
import shutil
import subprocess
import tempfile
import urllib.parse
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path

NOBODY = 65534
AS_USER = {"user": NOBODY, "group": NOBODY, "extra_groups": []} if os.geteuid() == 0 else {}
SCRATCH = tempfile.TemporaryDirectory()
HOME = Path(SCRATCH.name)
HOME.chmod(0o755)
# That user may not be allowed into the checkout.
PROGRAMS = ["csnake", "csnake-supervisor", "csnake-relay", "csnake-scrape"]
for part, patterns in {"bin": PROGRAMS, "lib": ["**/*.so"]}.items():
    built = Path(os.environ["CSNAKE_BIN"]).parent
    for file in (one for pattern in patterns for one in (built / part).glob(pattern)):
        (HOME / file.relative_to(built)).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(file, HOME / file.relative_to(built))


def peer(name):
    return ["/usr/bin/python3", "-S", "peer.py", name, "{dir}", "{port:a}", "{port:b}", "{port:c}"]


class Project:
    def __init__(self, clock, event, server=None, **keys):
        self.folder = Path(tempfile.mkdtemp(dir=HOME))
        self.launcher = []
        if AS_USER:
            os.chown(self.folder, NOBODY, NOBODY)
        shutil.copy(Path(__file__).with_name("peer.py"), self.folder)
        servers = [{"name": name, "run": peer(name), "ready": {"port": name}, **(server or {})} for name in "abc"]
        soak = {"name": "peers", "servers": servers, "run": peer("load"), "health": "alive: {number}", "warmup": "1s",
                "longest_timeout": "1s", "auto_events": [], "conditions": [], "events": [{"name": "it", **event}]}
        soak = {key: value for key, value in {**soak, **keys}.items() if value is not None}
        file = {"version": 1, "run": {"clock": clock}}
        (self.folder / "csnake.yml").write_text(json.dumps({**file, "soaks": [soak]}))

    def start(self, *arguments):
        environment = {"PATH": "/usr/bin:/bin", "HOME": str(self.folder), "TMPDIR": str(self.folder)}
        return subprocess.Popen([*self.launcher, HOME / "bin/csnake", *arguments], cwd=self.folder, env=environment,
                                text=True, stdout=subprocess.PIPE, stderr=subprocess.PIPE, **AS_USER)

    def csnake(self, *arguments, code=0):
        with self.start(*arguments) as process:
            out, err = process.communicate()
        assert code is None or process.returncode == code, f"exit {process.returncode}\n{out}\n{err}"
        return out + err if code else out

    def trials(self):
        return [one for one in map(json.loads, self.csnake("runs", "--json").splitlines()) if "event" in one]

    def lanes(self, trial):
        return self.course(trial)["lanes"]

    def course(self, trial):
        with self.start("explore") as server:
            try:
                address = urllib.parse.urlsplit(server.stdout.readline().strip())
                token = urllib.parse.parse_qs(address.query)["token"][0]
                with closing(HTTPConnection(address.netloc)) as explorer:
                    explorer.request("GET", "/api/trials/" + trial["id"], headers={"X-CSnake-Token": token})
                    return json.load(explorer.getresponse())
            finally:
                server.terminate()

    def noted(self, word):
        """Who noted it, and the words that follow."""
        lines = map(str.split, (self.folder / "journal").read_text().splitlines())
        return [(who, *rest) for _, who, what, *rest in lines if what == word]
