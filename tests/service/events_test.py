"""`hearth event query` with the real DuckDB, over a folder and over SeaweedFS."""

import csv
import gzip
import hashlib
import io
import json
import os
import pathlib
import re
import signal
import subprocess
import tempfile
import unittest

from cluster import MEDIA, PROGRAM, Cluster, EdgeCluster, https_connection, media_files, wait_for
from harness import DEGRADED, Machine
from seaweed import SECRET_KEY, Seaweed

MANUAL = pathlib.Path(__file__).parents[2] / "docs/operating/events.md"
QUESTIONS = re.findall(r"```sql\n(.*?)```", MANUAL.read_text(), re.DOTALL)
STREAMS = "select count(*) as n from events where type = 'stream'"
PHOTOS = MEDIA / "Photos"


class QueryTest(unittest.TestCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="it's [a]*")))
        self.environment = {**os.environ, "XDG_CACHE_HOME": str(self.work / "cache"),
                            "XDG_RUNTIME_DIR": str(self.work / "run")}

    def start(self, cluster, **variables):
        self.addCleanup(cluster.close)
        cluster.environment.update(variables, XDG_CACHE_HOME=str(self.work / "cache"))
        self.environment = cluster.environment
        return cluster.start().scanned(len(media_files(PHOTOS)))

    def query(self, *arguments, code=0, **variables):
        done = subprocess.run([PROGRAM, "event", "query", *map(str, arguments)], text=True,
                              env={**self.environment, **variables}, capture_output=True,
                              timeout=120, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        return done

    def rows(self, *arguments, **more):
        return json.loads(self.query(*arguments, "--json", **more).stdout)

    def test_the_manual_s_questions_have_answers(self):
        cluster = self.start(EdgeCluster([PHOTOS], regions="eu,us,ap"))
        photos = cluster.media_items()
        for photo in photos:
            cluster.fetch(photo)
        way = (cluster.edge["address"], cluster.edge["ca"])
        https_connection(cluster.edge["url"], *way).close()
        self.assertEqual(self.rows(STREAMS), [{"n": len(photos)}])
        with self.assertRaises(OSError):
            https_connection("https://nobody.test", *way)

        def knows_the_leaders(directory):
            shown = cluster.metrics(directory)
            return shown["hearth_raft_groups_with_quorum"] == shown["hearth_raft_groups"]

        # A directory reports that it has taken over only from a leader that its survey has seen.
        directories = [each for each in cluster.ready["processes"] if each["role"] == "directory"]
        wait_for("the first surveys", lambda: all(map(knows_the_leaders, directories)), pause=0.5)
        leader = max(directories, key=lambda each: cluster.metrics(each)["hearth_raft_groups_led"])
        os.kill(leader["pid"], signal.SIGSTOP)
        self.addCleanup(subprocess.run, ["kill", "-CONT", str(leader["pid"])], check=False,
                        capture_output=True)
        store = ("--store", cluster.data / "store")
        elsewhere = {"XDG_RUNTIME_DIR": str(self.work / "run")}  # So as not to wait for the leader.
        for question in (QUESTIONS[6], QUESTIONS[8]):
            wait_for("the events of a lost directory",
                     lambda sql=question: self.rows(sql, *store, **elsewhere), pause=2)
        os.kill(leader["pid"], signal.SIGKILL)
        wait_for("its restart", lambda: self.rows(QUESTIONS[9]), pause=1)

        answers = [self.rows(question) for question in QUESTIONS]
        self.assertEqual([bool(answer) for answer in answers], [True] * 10)
        self.assertEqual(sum(row["signups"] for row in answers[0]), 1)
        self.assertEqual(sum(row["streams"] for row in answers[1]), len(photos))
        relayed = {row["kind"]: row["bytes"] for row in answers[4]}
        self.assertGreater(relayed["play"], sum(photo["size"] for photo in photos))
        self.assertIn("browser", relayed)
        self.assertEqual({row["kind"] for row in answers[6]}, {"leader"})
        self.assertEqual([(row["role"], row["region"]) for row in answers[9]],
                         [("directory", leader["region"])])

    def test_a_result_from_one_of_several_stores_is_partial(self):
        first, second = (Machine(self.work / name) for name in ("first", "second"))
        for server in (first, second):
            self.addCleanup(server.stop)
        invitation = first.start("serve", "--public", "127.0.0.1:21000",
                                 until=r"(hearth://\S+)\n")[1]
        first.operate("event", "query", STREAMS)
        request = second.start("serve", "--public", "127.0.0.2:21100", "--join", invitation,
                               "--store", second.data / "store",
                               until=r"cluster admit '(\S+)'")[1]
        first.operate("cluster", "admit", request)
        self.assertRegex(first.operate("event", "query", STREAMS, code=DEGRADED),
                         "partial.*127.0.0.2: .*--store")
        first.stop()
        first.operate("event", "query", STREAMS, code=DEGRADED)

    def test_an_empty_store_answers_every_question(self):
        self.assertEqual(self.rows(STREAMS, "--store", self.work), [{"n": 0}])
        for question in QUESTIONS:
            self.assertEqual(self.rows(question, "--store", self.work), [])
        header = self.query("select type, day from events;", "--csv", "--store", self.work)
        self.assertEqual(header.stdout, "type,day\n")

    def test_events_that_a_restored_server_ships_again_count_once(self):
        for last in (2, 3):
            text = "".join(f'{{"type":"stream","node":"aa","boot":1,"number":{number}}}\n'
                           for number in range(1, last + 1)).encode()
            digest = hashlib.blake2b(text, digest_size=16).hexdigest()
            key = f"events/day=2026-01-01/region=eu/aa-1-1-{last}-{digest}.ndjson.gz"
            member = gzip.compress(text)
            for path, content in ((key, member),
                                  (f".sha256/{key}", hashlib.sha256(member).hexdigest().encode())):
                (self.work / path).parent.mkdir(parents=True, exist_ok=True)
                (self.work / path).write_bytes(content + (b"" if path == key else b"\n"))
        self.assertEqual(self.rows(STREAMS, "--store", self.work), [{"n": 3}])

    def test_cells_stay_what_they_are(self):
        sql = """select '=1+1' as "@a", -3 as n, 0/0 as nan, 'it''s\n.quit\n"x"' as t, null as z"""
        done = self.query(sql, "--csv", "--store", self.work)
        header, row = csv.reader(io.StringIO(done.stdout))
        self.assertEqual(header, ["'@a", "n", "nan", "t", "z"])
        self.assertEqual(row[:2] + row[3:], ["'=1+1", "-3", 'it\'s\n.quit\n"x"', ""])
        self.assertEqual(self.rows(sql, "--store", self.work),
                         [{"@a": "=1+1", "n": -3, "nan": None, "t": row[3], "z": None}])

    def test_mistakes_get_one_line_with_the_cause(self):
        store = ("--store", self.work)
        for code, cause, arguments in (
                (2, "nope", ("select nope from events", *store)),
                (2, "single SELECT", ("select 1; select 2", *store)),
                (2, "empty", (" ", *store)),
                (2, "--since", (STREAMS, "--since", "soon", *store)),
                (2, "excludes", (STREAMS, "--json", "--csv", *store)),
                (3, "no store at", (STREAMS, "--store", self.work / "typo"))):
            done = self.query(*arguments, code=code)
            self.assertRegex(done.stderr, rf"\Ahearth: [^\n]*{cause}[^\n]*\n\Z")
        done = self.query(STREAMS, *store, code=3, PATH=str(self.work), HOME=str(self.work))
        self.assertIn("install DuckDB", done.stderr)

    def test_damage_is_reported_and_never_counted(self):
        cluster = self.start(Cluster([PHOTOS], regions="eu"))
        for played in (1, 2, 3):
            cluster.fetch(cluster.media_items()[0])
            self.assertEqual(self.rows(STREAMS), [{"n": played}])
        cluster.stop()
        data = ("--data", cluster.data)
        for copy in (self.work / "cache").rglob("*.gz"):
            copy.write_bytes(b"a damaged copy is fetched again")
        self.assertEqual(self.rows(STREAMS, *data), [{"n": 3}])
        self.assertEqual(self.rows(STREAMS, *data, "--since", "2999-01-01"), [{"n": 0}])

        second = self.rows("from events where type = 'stream' order by number", *data)[1]
        victim = next(path for path in (cluster.data / "store/events").rglob(f"{second['node']}-*")
                      if int(path.name.split("-")[2]) <= second["number"]
                      <= int(path.name.split("-")[3]))
        victim.write_bytes(victim.read_bytes()[:-1])
        done = self.query(STREAMS, *data, "--csv", code=7)
        self.assertEqual(done.stdout, "n\n2\n")
        self.assertIn(victim.name, done.stderr)
        victim.unlink()
        self.assertIn("gone from the store", self.query(STREAMS, *data, code=7).stderr)

    def test_streams_played_during_an_outage_of_s3_are_counted(self):
        s3 = self.enterContext(Seaweed(self.enterContext(tempfile.TemporaryDirectory())))
        cluster = self.start(Cluster([PHOTOS], regions="eu", options=["--store", s3.location("x")]),
                             **s3.environment())
        photo = cluster.media_items()[0]
        cluster.fetch(photo)
        # A new SeaweedFS holds some puts for 15 s.
        wait_for("the first stream", lambda: self.rows(STREAMS) == [{"n": 1}], pause=1)
        s3.stop()
        for _ in range(4):
            cluster.fetch(photo)
        relay = cluster.one("super-peer", "eu")
        wait_for("a failed upload", lambda: not cluster.metrics(relay)["hearth_events_store_up"],
                 pause=0.5)
        s3.start()
        wait_for("the spool", lambda: not cluster.metrics(relay)["hearth_events_spool_events"],
                 pause=0.5)
        self.assertEqual(self.rows(STREAMS, "--store", s3.location("x")), [{"n": 5}])
        self.assertNotIn(SECRET_KEY, cluster.log())


if __name__ == "__main__":
    unittest.main()
