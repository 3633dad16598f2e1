"""rare_test.py CLOCK [TEST...]: the rare kinds of fault, as the servers themselves notice them."""
import errno
import json
import shutil
import socket
import sys
import unittest
from pathlib import Path

from project import Project

CLOCK = sys.argv.pop(1)
LASTS = {"length": "3s"}
LOAD = ["sh", "-c", "touch {dir}/loaded; while sleep 0.5; do echo alive: 100; done"]
OLD_FILES = dict.fromkeys("overwritten appended truncated mapped replaced removed moved".split(), "old")
SYNCED_FILES = {"synced": "new", "dsync": "new", "msynced": "new", "persistent": "new",
                "kept": False, "kept/whole": "new"}
NEW_FILES = {**SYNCED_FILES, "overwritten": "new", "appended": "oldnew", "truncated": "", "mapped": "new",
             "kept/empty": "new", "replaced": "new", "made": False, "made/moved": "old"}


def actor(role, name, *words, **keys):
    return {"name": name, "run": ["/usr/bin/python3", "-S", "actors.py", role, name, "{dir}", *words],
            "ready": {"log": "ready"}, **keys}


def pair(host="127.0.0.1", listens=(), calls=(), role="caller"):
    return [actor("listener", "a", "{port:a}", *listens), actor(role, "b", host, "{port:a}", *calls, after="a")]


def project(event, servers, **keys):
    made = Project(CLOCK, event or {}, servers=servers, **{"run": LOAD, **({} if event else {"events": None}), **keys})
    shutil.copy(Path(__file__).with_name("actors.py"), made.folder)
    return made


class Case(unittest.TestCase):
    def make(self, event, servers, **keys):
        self.project = project(event, servers, **keys)
        self.project.csnake("soak", "--jobs", "1")
        [self.trial] = self.project.trials()
        folder = self.project.folder
        max(folder.glob("journal.*"), key=lambda one: one.stat().st_mtime_ns).rename(folder / "journal")
        self.assertEqual((self.trial["outcome"], self.trial["clock"]), ("recovered", CLOCK), self.trial)
        self.assertGreater(self.trial["effect"], 0)

    def times(self, who, word):
        lines = map(str.split, (self.project.folder / "journal").read_text().splitlines())
        return [float(at) for at, name, what, *_ in lines if (name, what) == (who, word)]


class Disks(Case):
    def files_after_power_loss(self, *words, warmup="9s"):
        self.make({"power_loss": "a", **LASTS}, [actor("storer", "a", *words)], warmup=warmup)
        [(_, files)] = self.project.noted("has")
        return json.loads(files)

    def test_a_power_loss_keeps_only_what_was_synced(self):
        self.assertEqual(self.files_after_power_loss(), {**OLD_FILES, **SYNCED_FILES, "kept/empty": ""})

    def test_syncfs_makes_all_durable(self):
        self.assertEqual(self.files_after_power_loss("syncfs"), NEW_FILES)

    def test_old_changes_are_durable(self):
        self.assertEqual(self.files_after_power_loss(warmup="43s"), NEW_FILES)

    def test_a_server_that_exits_for_a_full_disk_is_restarted(self):
        self.make({"full_disk": "a", **LASTS}, [actor("appender", "a")])
        self.assertEqual(self.project.noted("short"), [("a", "0")])
        self.assertEqual(set(self.project.noted("fails")), {("a", str(errno.ENOSPC))})
        self.assertEqual(len(self.project.noted("starts")), len(self.project.noted("fails")) + 1)

    def test_a_full_disk_has_room_where_it_was_reserved_and_none_in_a_hole(self):
        self.make({"full_disk": "a", **LASTS}, [actor("reserver", "a")])
        self.assertEqual(set(self.project.noted("fails")), {("a", "sparse")})


class Network(Case):
    def silence(self, victim, **options):
        """The seconds until the other end was told; None if it never was."""
        self.make({"silent_loss": victim}, pair(**options), longest_timeout="8s")
        [forgot], told = self.times(victim, "reset"), self.times("ab".replace(victim, ""), "reset")
        return told[0] - forgot if told else None

    def test_the_other_end_of_a_silent_loss_is_never_told(self):
        self.assertIsNone(self.silence("a"))

    def test_keep_alive_ends_a_lost_connection_and_a_new_one_works(self):
        self.assertAlmostEqual(self.silence("a", calls=["keepalive"]), 4.5, delta=1)
        self.assertEqual(len(self.project.noted("accepts")), 2)

    def test_an_accepted_connection_has_the_keep_alive_of_its_listener(self):
        self.assertAlmostEqual(self.silence("b", listens=["keepalive"]), 4.5, delta=1)

    def test_a_user_timeout_ends_a_lost_connection(self):
        self.assertAlmostEqual(self.silence("a", calls=["user-timeout"]), 3.25, delta=0.8)

    def test_a_peer_learns_of_a_power_loss_only_from_a_packet_of_its_own(self):
        for calls, connects in ([], 1), (["keepalive"], 2), (["user-timeout"], 2):
            self.make({"power_loss": "a", "length": "1s"}, pair(calls=calls), longest_timeout="8s")
            self.assertEqual(len(self.project.noted("connects")), connects, calls)

    def test_a_connect_across_a_partition_fails_at_its_timeout(self):
        self.make({"isolate": "a", "length": "9s"}, pair(calls=["user-timeout"]))
        self.assertIn(self.project.noted("unconnected")[0], [("b", "3"), ("b", "4")])
        self.assertEqual(len(self.project.noted("connects")), 2)

    def test_a_connect_that_was_given_up_has_no_further_event(self):
        self.make({"isolate": "a", **LASTS}, pair(role="quitter"))
        self.assertEqual(self.project.noted("haunted"), [])

    def test_a_name_leads_to_the_new_address(self):
        self.make({"new_address": "a", **LASTS}, pair("{host:a}"), verify=["getent", "hosts", "{host:a}"])
        before, after = self.project.noted("connects")
        self.assertNotEqual(before, after)
        self.assertEqual(set(self.project.noted("unresolved")), {("b", str(socket.EAI_NONAME))})
        self.assertNotIn(("a", "127.0.0.1"), self.project.noted("accepts"))

    def test_c_ares_gets_its_answer(self):
        ask = "dns.promises.resolve4(process.argv[1]).then(([one]) => process.exit(!one.startsWith('127.77.') + 0))"
        self.make({"new_address": "a", **LASTS}, pair("{host:a}"), verify=["node", "-e", ask, "{host:a}"])
        self.assertEqual(len(self.project.noted("connects")), 2)

    def test_nobody_answers_at_the_old_address(self):
        self.make({"new_address": "a", **LASTS}, pair("{host:a}", calls=["user-timeout"], role="stale_caller"),
                  longest_timeout="8s")
        self.assertEqual(len(self.project.noted("connects")), 1)
        self.assertGreater(self.times("b", "unconnected")[-1], self.times("a", "starts")[-1] + 3)

    def test_look_ups_fail_for_a_while(self):
        self.make({"dns_failure": "a", **LASTS}, pair("{host:a}"))
        self.assertEqual(set(self.project.noted("unresolved")), {("b", str(socket.EAI_AGAIN))})
        before, after = self.project.noted("connects")
        self.assertEqual(before, after)


class Servers(Case):
    def starts_again(self, event):
        self.make({**event, "length": "6s"}, [actor("hog", name, "1") for name in "abc"])
        return [self.times(name, "starts")[1] for name in "abc"]

    def test_a_full_restart_starts_all_together(self):
        starts = self.starts_again({"full_restart": "all"})
        self.assertLess(max(starts) - min(starts), 1)

    def test_a_restart_in_reverse_order(self):
        a, b, c = self.starts_again({"reverse_restart": "all"})
        self.assertTrue(c + 1 < b and b + 1 < a, (a, b, c))

    def test_a_slow_shutdown_keeps_the_order(self):
        servers = [actor("hog", "a", "1"), actor("hog", "b", "1", "8"), actor("hog", "c", "1")]
        self.make({"reverse_restart": "all", "length": "6s"}, servers, timeouts={"stop": "20s"})
        a, b, c = (self.times(name, "starts")[1] for name in "abc")
        self.assertTrue(self.times("b", "ends")[0] < c < b - 1 < a - 2, (a, b, c))

    def test_a_lone_start(self):
        a, b, c = self.starts_again({"lone_start": "b"})
        self.assertLess(b + 3, min(a, c))

    def test_only_the_victims_wall_clock_jumps(self):
        self.make({"clock_jump": "a", "by": "-10m", **LASTS}, [actor("watch", name) for name in "ab"])
        self.assertEqual(self.project.noted("jumps"), [("a", "-600"), ("a", "600")])
        self.assertEqual(self.project.noted("mistimed"), [])

    def test_only_a_server_beyond_its_limit_on_memory_is_killed_and_restarted(self):
        self.make({"slow": "all", "memory": "40MB", **LASTS}, [actor("hog", "a", "60"), actor("hog", "b", "1")])
        self.assertGreater(len(self.times("a", "starts")), 1)
        self.assertEqual(len(self.times("b", "starts")), 1)


class Builds(Case):
    SERVERS = [actor("versioned", name, "{build}") for name in "ab"]
    KEYS = {"builds": {"current": "new", "previous": "old"}, "env": {"BUILD": "{build}"}}

    def runs_after(self, kind, **keys):
        self.make({kind: "each", **keys}, self.SERVERS, **self.KEYS)
        return self.project.noted("runs")[2:]

    def test_an_upgrade_keeps_the_data(self):
        self.assertEqual(self.runs_after("upgrade"), [("a", "new", "new", "old"), ("b", "new", "new", "old")])

    def test_a_rollback(self):
        self.assertEqual(self.runs_after("rollback"), [("a", "old", "old", "new"), ("b", "old", "old", "new")])

    def test_a_crashed_upgrade_starts_each_server_twice(self):
        self.assertEqual(self.runs_after("crashed_upgrade", length="2s"),
                         [(name, "new", "new", data) for name in "ab" for data in ("old", "new")])


class Busy(unittest.TestCase):
    def test_an_outage_that_leaves_no_time_to_skip_gets_the_window_of_real_time(self):
        again = "[ -e {dir}/data ] && touch {dir}/stuck && echo ready && while :; do :; done"
        server = {"name": "a", "ready": {"log": "ready"},
                  "run": ["sh", "-c", again + "; touch {dir}/data; echo ready; exec sleep 9999"]}
        load = "while sleep 0.5; do [ -e {dir:a}/stuck ] && echo alive: 0 || echo alive: 100; done"
        made = project({"restart": "a"}, [server], run=["sh", "-c", load], longest_timeout="4s")
        made.csnake("soak", "--jobs", "1", "--budget", "45s", code=None)
        first = made.trials()[0]
        self.assertEqual((first["outcome"], first["clock"]), ("stayed", CLOCK))
        self.assertLess(first["simulated_ms"], 60_000)


class Gates(unittest.TestCase):
    def project(self, current, **keys):
        return project(None, Builds.SERVERS, auto_events=None, env={"BUILD": ""}, warmup="100ms",
                       builds={"current": current, "previous": "old"}, **keys)

    def test_a_build_that_cannot_read_its_old_data_fails_until_that_is_a_declared_limit(self):
        text = self.project("broken").csnake("gate", "--budget", "5m", code=1)
        self.assertIn('limits: {upgrade each: "WHY"}', text)
        text = self.project("broken", limits={"upgrade": "needs a dump"}).csnake("gate", "--budget", "5m")
        self.assertIn("declared limit, upgrade: needs a dump", text)
        self.assertIn("power_loss all", text)

    def test_the_previous_build_gives_the_times(self):
        slow = {"name": "a", "ready": {"log": "ready"}, "run": [
            "sh", "-c", "[ -e {dir}/data ] && sleep {build}; touch {dir}/data; echo ready; exec sleep 9999"]}
        made = project({"restart": "a"}, [slow], builds={"current": "6", "previous": "0"})
        self.assertIn("Recovery times were not compared", made.csnake("gate", "--budget", "5m"))
        self.assertRegex(made.csnake("gate", "--budget", "5m", "--against-previous", code=1), "FAILED.*event it")
        self.assertRegex(made.csnake("gate", code=1), "FAILED.*event it")
        self.assertIn("Recovery times were not compared", made.csnake("gate", "--budget", "5m"))

    def test_wrong_keys_name_their_cause(self):
        for event, keys, cause in [
                ({"new_address": "a"}, {}, "nothing calls it by {host:NAME}"),
                ({"upgrade": "each"}, {}, "the soak has no `builds`"),
                ({"pause": "a"}, {"auto_events": ["upgrade"]}, "upgrade cannot strike a: the soak has no `builds`"),
                ({"pause": "a", "by": "1m"}, {}, "only clock_jump takes it"),
                ({"clock_jump": "a", "by": "soon"}, {}, "such as 10m or -30s"),
                ({"pause": "a"}, {"builds": {"current": "x", "previous": "y"}}, "no server uses it"),
                ({"pause": "a"}, {"auto_events": None, "limits": {"power_los": "x"}}, 'did you mean "power_loss"'),
                ({"pause": "a"}, {"auto_events": None, "limits": {"power_loss": None}}, "expected the reason")]:
            self.assertIn(cause, project(event, pair(), **keys).csnake("soak", code=2))


if __name__ == "__main__":
    unittest.main()
