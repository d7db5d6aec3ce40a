# SPDX-License-Identifier: Apache-2.0
"""The store against a real server: lost connections, rivals and restores."""

import os
import select
import shutil
import socket
import subprocess
import tempfile
import threading
import time
import unittest
from pathlib import Path
from typing import Callable
from unittest import mock

from relay import Relay, cut_after, drain, fall_silent, lose_answer

BUILD = os.environ["VT_TEST_BUILD_DIR"]
CONSOLE = f"{BUILD}/plugins/storage/postgres/tests/console"
ADMIN = os.environ["PG_URL"]
PASSWORD = os.environ["PG_PASSWORD"]
PORT = int(os.environ["PG_PORT"])
CERTIFICATES = os.environ["PG_FOLDER"]
WRITERS = "pg_stat_activity WHERE application_name LIKE 'vtchain writer%'"


def sql(text: str, url: str = ADMIN) -> str:
    command = ["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-d", url]
    script = f"SET client_min_messages = warning; {text}"
    return subprocess.check_output(command, input=script, text=True).strip()


def url_of(*ports: int, user: str = "indexer", keys: str = "sslmode=disable") -> str:
    hosts = ",".join(f"127.0.0.1:{port}" for port in ports)
    return f"postgresql://{user}:{PASSWORD}@{hosts}/postgres?{keys}"


def wait_for(condition: Callable[[], str]) -> str:
    deadline = time.monotonic() + 60
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError
        time.sleep(0.02)
    return value


def require_standby(name: str) -> None:
    sql(f"ALTER SYSTEM SET synchronous_standby_names = '{name}'")
    sql("SELECT pg_reload_conf()")


def waiting(but: str = "0") -> str:
    return sql(f"SELECT pid FROM {WRITERS} AND wait_event = 'SyncRep' AND pid <> {but}")


class Store:
    """A process with the store open, unless `opened` is an error."""

    def __init__(
        self, folder: Path, options: dict[str, str], wait: bool = True
    ) -> None:
        words = [word for option in options.items() for word in option]
        self.process = subprocess.Popen(
            [CONSOLE, folder, *words],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )
        self.opened = self.answer() if wait else ""

    def send(self, line: str) -> None:
        print(line, file=self.process.stdin, flush=True)

    def answer(self) -> str:
        line = self.process.stdout.readline().strip()
        assert PASSWORD not in line, line
        return line

    def has_answer(self) -> bool:
        return bool(select.select([self.process.stdout], [], [], 0)[0])

    def ask(self, line: str) -> str:
        self.send(line)
        return self.answer()

    def kill(self) -> None:
        self.process.kill()
        self.process.communicate()

    def close(self) -> None:
        if self.process.returncode is None:
            self.process.communicate(timeout=60)
            assert self.process.returncode == 0


class Case(unittest.TestCase):
    def setUp(self) -> None:
        # The quotes must not end the comment that names the folder.
        self.folder = Path(tempfile.mkdtemp(prefix="it's \\'账本", dir=os.getcwd()))
        self.relay = Relay(PORT)
        self.addCleanup(self.relay.close)

    def open(self, folder: Path | None = None, **options: str) -> Store:
        defaults = {"url": url_of(self.relay.port), "timeout": "1m"}
        store = Store(folder or self.folder, defaults | options)
        self.addCleanup(store.close)
        return store

    def started(self, **options: str) -> Store:
        store = self.open(**options)
        self.assertEqual(store.opened, "ok")
        self.put(store, "a", "first")
        return store

    def put(self, store: Store, key: str, value: object) -> None:
        self.assertEqual(store.ask(f"put {key} {value}"), "ok")

    @property
    def marker(self) -> Path:
        [file] = self.folder.iterdir()
        return file

    def copy_folder(self) -> Path:
        return Path(shutil.copytree(self.folder, f"{self.folder}-copy"))

    def select(self, what: str, table: str) -> int:
        return int(sql(f"SELECT {what} FROM {self.marker.name}.{table}"))

    def end_sessions(self) -> None:
        ours = "pg_stat_activity WHERE application_name LIKE 'vtchain%'"
        sql(f"SELECT pg_terminate_backend(pid, 60000) FROM {ours}")

    def commit_without_standby(self, store: Store) -> str:
        """Returns the id of the server's process that waits for the standby."""

        def commit_waits() -> str:
            """The server takes a moment to apply the setting."""
            store.send("put a second")
            got = wait_for(lambda: store.answer() if store.has_answer() else waiting())
            return "" if got == "ok" else got

        self.addCleanup(require_standby, "receiver")
        require_standby("absent")
        return wait_for(commit_waits)

    def dump(self) -> str:
        command = ["pg_dump", "-d", ADMIN, "-n", self.marker.name]
        return subprocess.check_output(command).decode()


class LostConnections(Case):
    def test_a_commit_cut_anywhere_is_stored_once(self) -> None:
        store = self.started()
        self.put(store, "a", "second")
        cuts = range(0, len(self.relay.last_request) + 12, 12)
        for count in cuts:
            self.put(store, "b", count)  # It prepares the new connection.
            self.relay.fault = cut_after(count)
            self.put(store, "a", count)
            self.assertEqual(store.ask("get a"), str(count))
        self.assertEqual(self.select("number", "head"), 2 + 2 * len(cuts))
        self.assertIn(f"resolved {len(cuts)} commits", store.ask("stats"))

    def test_a_large_commit_is_one_pipeline_and_survives_a_cut(self) -> None:
        store = self.started()
        before = self.relay.pipelines
        self.assertEqual(store.ask("fill 5000 200"), "ok")
        self.assertLessEqual(self.relay.pipelines, before + 1)
        self.relay.fault = cut_after(700_000)
        self.assertEqual(store.ask("fill 6000 200"), "ok")
        self.assertEqual(store.ask("count"), "6001")
        self.assertEqual(self.select("number", "head"), 3)

    def test_a_session_that_still_waits_for_its_commit_is_ended(self) -> None:
        store = self.started()
        was_ended = threading.Event()

        def linger(client: socket.socket, server: socket.socket, data: bytes) -> None:
            server.sendall(data[:-20])
            client.shutdown(socket.SHUT_RDWR)
            drain(server)
            was_ended.set()

        self.relay.fault = linger
        self.put(store, "a", "second")
        self.assertTrue(was_ended.wait(60))
        self.assertEqual(self.select("number", "head"), 2)

    def test_a_silent_server_is_left(self) -> None:
        store = self.started(timeout="6s")
        self.relay.fault = fall_silent
        self.put(store, "a", "second")
        self.assertEqual(self.select("number", "head"), 2)

    def test_a_commit_that_stays_unknown_ends_writing_until_reopened(self) -> None:
        store = self.started(retry="200ms")

        def vanish(client: socket.socket, server: socket.socket, data: bytes) -> None:
            self.relay.is_down = True
            lose_answer(client, server, data)

        self.relay.fault = vanish
        error = store.ask("put a second")
        self.assertRegex(error, "^error .*: check the server")
        self.relay.is_down = False
        self.assertEqual(store.ask("put a third"), error)
        self.assertEqual(store.ask("get a"), "first")
        store.close()
        self.assertEqual(self.open().ask("get a"), "second")

    def test_a_commit_that_the_server_refuses_leaves_the_store_usable(self) -> None:
        store = self.started()
        table = f"{self.marker.name}.entries"
        sql(f"ALTER TABLE {table} ADD CHECK (value <> 'bad')")
        self.assertRegex(store.ask("put a bad"), "^error .*violates check")
        self.put(store, "a", "good")
        self.assertEqual(self.select("number", "head"), 2)

    def test_a_snapshot_outlives_its_connection_and_its_host(self) -> None:
        second = Relay(PORT)
        self.addCleanup(second.close)
        store = self.started(url=url_of(self.relay.port, second.port))
        store.ask("hold")
        self.assertEqual(store.ask("get a"), "first")
        self.relay.is_down = True
        for value in range(3):
            self.put(store, "a", value)
        self.assertEqual(store.ask("get a"), "first")
        second.fault = lose_answer
        self.assertEqual(store.ask("count"), "1")
        self.assertIsNone(second.fault)

    def test_no_commit_is_acknowledged_before_the_standby_has_it(self) -> None:
        options = "sslmode=disable&options=-csynchronous_commit%3Doff"
        store = self.started(url=url_of(PORT, keys=options))
        first = self.commit_without_standby(store)
        sql(f"SELECT pg_cancel_backend({first})")
        wait_for(lambda: waiting(first))
        self.assertFalse(store.has_answer())
        require_standby("receiver")
        self.assertEqual(store.answer(), "ok")
        self.assertIn("resolved 1 commits", store.ask("stats"))


class SecondWriter(Case):
    def test_it_is_refused_while_the_first_is_connected(self) -> None:
        first = self.started()
        second = self.open(self.copy_folder(), timeout="8s")
        self.assertIn("another node is writing", second.opened)
        self.put(first, "a", "still mine")

    def test_it_fences_out_a_first_that_was_away(self) -> None:
        first = self.started()
        self.end_sessions()
        second = self.open(self.copy_folder())
        self.put(second, "a", "rival")
        self.assertIn("another node has taken over", first.ask("put a late"))
        self.assertRegex(first.ask("get a"), "^error")
        self.assertEqual(second.ask("get a"), "rival")
        first.close()
        second.close()
        self.assertIn("another node has taken over", self.open().opened)
        self.marker.write_bytes(b"")
        self.assertEqual(self.open().ask("get a"), "rival")

    def test_one_that_left_without_a_commit_locks_nobody_out(self) -> None:
        self.started().close()
        copy = self.copy_folder()
        self.open(copy).close()
        first = self.open()
        self.put(first, "a", "mine again")
        first.close()
        self.assertIn("another node has taken over", self.open(copy).opened)

    def test_each_commit_checks_the_token(self) -> None:
        store = self.started()
        sql(f"UPDATE {self.marker.name}.head SET writer = 2")
        self.assertIn("another node has taken over", store.ask("put a late"))
        self.assertEqual(self.select("count(*)", "entries"), 1)

    def test_a_crash_before_the_new_token_is_stored_is_no_takeover(self) -> None:
        self.started().close()
        token = self.select("writer", "head")
        self.open().close()
        sql(f"UPDATE {self.marker.name}.head SET writer = {token}")
        self.assertEqual(self.open().ask("get a"), "first")


class BackInTime(Case):
    def lose_a_commit(self) -> Store:
        store = self.started()
        dump = self.dump()
        self.put(store, "a", "second")
        self.assertEqual(store.ask("get a"), "second")
        sql(f"DROP SCHEMA {self.marker.name} CASCADE;\n{dump}")
        return store

    def test_a_commit_notices(self) -> None:
        error = self.lose_a_commit().ask("put b third")
        self.assertIn("went back in time, from commit 2 to 1", error)
        self.assertEqual(self.select("number", "head"), 1)

    def test_a_read_notices(self) -> None:
        store = self.lose_a_commit()
        self.assertRegex(store.ask("get a"), "^error")
        self.assertRegex(store.ask("count"), "^error")
        self.assertIn("went back in time", store.ask("put b third"))

    def test_a_start_after_a_kill_notices_until_the_loss_is_accepted(self) -> None:
        store = self.lose_a_commit()
        store.kill()
        for _ in range(2):
            self.assertRegex(self.open().opened, "back in time.* accept the loss$")
        self.marker.write_bytes(b"")
        self.assertEqual(self.open().ask("get a"), "first")

    def test_a_start_records_a_commit_that_the_marker_missed(self) -> None:
        store = self.started()
        marker, dump = self.marker.read_bytes(), self.dump()
        self.put(store, "a", "second")
        store.close()
        self.marker.write_bytes(marker)
        self.open().close()
        sql(f"DROP SCHEMA {self.marker.name} CASCADE;\n{dump}")
        self.assertIn("from commit 2 to 1", self.open().opened)

    def test_a_missing_store_is_not_made_again(self) -> None:
        self.started().close()
        sql(f"DROP SCHEMA {self.marker.name} CASCADE")
        self.assertIn("the database has no schema", self.open().opened)
        self.marker.write_bytes(b"")
        self.assertIn("the database has no schema", self.open().opened)

    def test_every_damaged_byte_of_the_marker_is_found(self) -> None:
        self.started().close()
        good = self.marker.read_bytes()
        flipped = [good[:i] + bytes([good[i] ^ 16]) + good[i + 1:] for i in range(32)]
        for bad in [*flipped, good[:-1], good + b"\0"]:
            self.marker.write_bytes(bad)
            self.assertIn("is damaged", self.open().opened)


class ReplacedPrimary(Case):
    """It accepts writes, but lacks the commits since the failover."""

    def setUp(self) -> None:
        super().setUp()
        sql("CREATE DATABASE replaced")
        self.addCleanup(sql, "DROP DATABASE replaced WITH (FORCE)")
        self.old = Relay(PORT)
        self.addCleanup(self.old.close)
        self.old.database = b"replaced"
        self.url = url_of(self.old.port, self.relay.port)

    def fail_over(self, **options: str) -> Store:
        store = self.started(**options)
        sql(self.dump(), url_of(self.old.port))
        self.put(store, "a", "second")
        return store

    def become_standby(self, dump: str) -> None:
        """The new primary's relay then leads to a read-only copy of the dump."""
        sql("CREATE DATABASE readonly")
        self.addCleanup(sql, "DROP DATABASE readonly WITH (FORCE)")
        self.relay.database = b"readonly"
        sql(dump, url_of(self.relay.port))
        sql("ALTER DATABASE readonly SET default_transaction_read_only = on")

    def send_and_let_it_search(self, store: Store, request: str) -> None:
        self.old.pipelines = 0
        store.send(request)
        wait_for(lambda: "tried" * (self.old.pipelines > 10 or store.has_answer()))

    def test_a_start_skips_it(self) -> None:
        self.fail_over().close()
        store = self.open(url=self.url)
        self.assertEqual(store.opened, "ok")
        self.assertEqual(store.ask("get a"), "second")

    def test_a_start_skips_one_from_before_the_store(self) -> None:
        self.started().close()
        self.assertEqual(self.open(url=self.url).opened, "ok")

    def test_a_start_leaves_it_while_a_stuck_session_there_has_the_lock(self) -> None:
        self.started().close()
        sql(self.dump(), url_of(self.old.port))
        holder = self.open(self.copy_folder(), url=url_of(self.old.port))
        stuck = self.commit_without_standby(holder)
        holder.kill()
        store = Store(self.folder, {"url": self.url, "timeout": "8s"}, wait=False)
        self.addCleanup(store.close)
        # Both databases share a server, so the new one lacks a standby too.
        wait_for(lambda: "refused" if store.has_answer() else waiting(but=stuck))
        require_standby("receiver")
        self.assertEqual(store.answer(), "ok")
        self.put(store, "a", "second")
        self.assertEqual(self.select("number", "head"), 2)

    def test_a_start_leaves_it_when_its_own_write_finds_no_standby(self) -> None:
        first = self.started()
        self.commit_without_standby(first)
        first.kill()
        self.end_sessions()
        sql(f"SET synchronous_commit = local; {self.dump()}", url_of(self.old.port))
        number = self.select("number", "head")
        store = Store(self.folder, {"url": self.url, "timeout": "8s"}, wait=False)
        self.addCleanup(store.close)
        stuck = wait_for(waiting)
        wait_for(lambda: waiting(but=stuck))
        require_standby("receiver")
        self.assertEqual(store.answer(), "ok")
        self.put(store, "a", "second")
        self.assertEqual(self.select("number", "head"), number + 1)

    def test_the_token_from_before_the_start_is_no_rival(self) -> None:
        self.started().close()
        sql(self.dump(), url_of(self.old.port))
        self.open().close()
        store = self.open(url=url_of(self.relay.port, self.old.port, PORT))
        self.relay.is_down = True
        self.assertEqual(store.ask("get a"), "first")
        self.put(store, "a", "second")
        self.assertEqual(self.select("number", "head"), 2)

    def test_it_is_no_damage_while_the_new_one_fails_the_query(self) -> None:
        self.fail_over().close()
        with subprocess.Popen(["psql", "-Xq", ADMIN], stdin=subprocess.PIPE) as psql:
            psql.stdin.write(f"BEGIN; LOCK {self.marker.name}.head;\n".encode())
            psql.stdin.flush()
            locks = f"pg_locks WHERE relation = '{self.marker.name}.head'::regclass"
            wait_for(lambda: sql(f"SELECT pid FROM {locks}"))
            refusal = self.open(url=f"{self.url}&options=-clock_timeout%3D100").opened
        self.assertRegex(refusal, "^error VT_E_IO .* out of date")

    def test_a_second_node_does_not_escape_to_it(self) -> None:
        first = self.started()
        sql(self.dump(), url_of(self.old.port))
        url = url_of(self.relay.port, self.old.port)
        second = self.open(self.copy_folder(), url=url, timeout="8s")
        self.assertIn("another node is writing", second.opened)
        self.put(first, "a", "still mine")

    def test_reads_and_commits_skip_it(self) -> None:
        store = self.fail_over(url=url_of(self.relay.port, self.old.port, PORT))
        self.relay.is_down = True
        self.assertEqual(store.ask("get a"), "second")
        self.put(store, "a", "third")
        self.assertEqual(self.select("number", "head"), 3)

    def test_reads_and_commits_wait_for_the_new_one(self) -> None:
        store = self.fail_over(url=url_of(self.relay.port, self.old.port))
        for request, answer in ("get a", "second"), ("put a third", "ok"):
            self.relay.is_down = True
            self.send_and_let_it_search(store, request)
            self.relay.is_down = False
            self.assertEqual(store.answer(), answer)

    def test_a_commit_waits_while_the_new_one_is_read_only(self) -> None:
        store = self.fail_over(url=url_of(self.relay.port, self.old.port))
        self.become_standby(self.dump())
        self.end_sessions()
        self.send_and_let_it_search(store, "put a third")
        self.relay.database = b"postgres"
        self.assertEqual(store.answer(), "ok")

    def test_a_commit_leaves_a_host_that_has_no_standby(self) -> None:
        self.old.database = b"postgres"
        store = self.started(url=self.url, timeout="2s")
        self.commit_without_standby(store)
        wait_for(lambda: self.relay.last_request.hex())
        require_standby("receiver")
        self.assertEqual(store.answer(), "ok")

    def test_it_is_no_damage_while_the_new_one_is_away(self) -> None:
        self.fail_over().close()
        self.relay.is_down = True
        refusal = self.open(url=self.url).opened
        self.assertRegex(refusal, "^error VT_E_IO .* out of date.* only if it is lost")
        self.relay.is_down = False
        self.assertEqual(self.open(url=self.url).ask("get a"), "second")

    def test_it_is_no_damage_while_a_standby_has_the_commit(self) -> None:
        self.fail_over().close()
        self.become_standby(self.dump())
        self.assertRegex(self.open(url=self.url).opened, "^error VT_E_IO .* of date")

    def test_it_is_a_loss_if_the_standby_lacks_the_commit_too(self) -> None:
        self.fail_over().close()
        self.become_standby("")
        refusal = self.open(url=self.url).opened
        self.assertRegex(refusal, "^error VT_E_CORRUPT .* from commit 2 to 1")

    def test_an_empty_marker_accepts_it_if_the_new_one_is_lost(self) -> None:
        self.fail_over().close()
        self.relay.is_down = True
        self.marker.write_bytes(b"")
        self.assertEqual(self.open(url=self.url).ask("get a"), "first")

    def test_commits_that_were_given_up_never_come_back(self) -> None:
        self.fail_over().close()
        self.marker.write_bytes(b"")
        store = self.open(url=url_of(self.old.port))
        self.put(store, "a", "kept")
        store.close()
        url = url_of(self.relay.port, self.old.port)
        self.old.is_down = True
        self.assertIn("out of date", self.open(url=url).opened)
        self.old.is_down = False
        for is_truncated in False, False, True:
            if is_truncated:
                self.marker.write_bytes(b"")
            store = self.open(url=url)
            self.assertEqual(store.ask("get a"), "kept")
            store.close()

    def test_an_empty_marker_takes_the_primary_with_most_commits(self) -> None:
        self.fail_over().close()
        self.marker.write_bytes(b"")
        self.assertEqual(self.open(url=self.url).ask("get a"), "second")

    def test_an_empty_marker_skips_one_from_before_the_store(self) -> None:
        self.started().close()
        self.marker.write_bytes(b"")
        self.assertEqual(self.open(url=self.url).opened, "ok")

    def test_a_start_records_nothing_that_only_it_has(self) -> None:
        store = self.started()
        self.commit_without_standby(store)
        replicated, marker = self.dump(), self.marker.read_bytes()
        store.kill()
        self.end_sessions()
        self.assertIn("within the timeout", self.open(timeout="4s").opened)
        self.assertTrue(waiting())
        self.assertEqual(self.marker.read_bytes(), marker)
        refusal = self.open(timeout="4s").opened
        self.assertRegex(refusal, "waits for a standby .* check the standbys$")
        require_standby("receiver")
        self.end_sessions()
        sql(f"DROP SCHEMA {self.marker.name} CASCADE;\n{replicated}")
        self.assertEqual(self.open().opened, "ok")


class Asynchronous(Case):
    def turn_replication_off(self) -> None:
        self.addCleanup(self.set_standby, "receiver")
        self.set_standby("")

    def set_standby(self, name: str) -> None:
        require_standby(name)
        wait_for(lambda: "set" * (sql("SHOW synchronous_standby_names") == name))

    def test_only_a_single_host_opens(self) -> None:
        self.turn_replication_off()
        refusal = self.open(url=url_of(self.relay.port, PORT)).opened
        self.assertRegex(refusal, "several hosts.*: set synchronous_standby_names")
        self.started(url=url_of(PORT).replace("127.0.0.1", "localhost"))

    def test_the_addresses_of_one_name_are_several_hosts(self) -> None:
        self.turn_replication_off()
        url = url_of(PORT).replace("127.0.0.1", "pair.test")
        sanitizer = os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"
        resolver = os.environ["PAIR_RESOLVER"]
        with mock.patch.dict(os.environ, LD_PRELOAD=resolver, ASAN_OPTIONS=sanitizer):
            refusal = self.open(url=url).opened
            self.assertRegex(refusal, "hosts at 127.0.0.1, 127.0.0.2 .* or hostaddr")
            self.started(url=url + "&hostaddr=127.0.0.1")

    def test_a_commit_that_loses_its_standby_waits_for_the_next(self) -> None:
        store = self.started(url=url_of(self.relay.port, PORT))
        self.commit_without_standby(store)
        self.relay.pipelines = 0
        self.turn_replication_off()
        wait_for(lambda: "tried" * (self.relay.pipelines > 20 or store.has_answer()))
        self.assertFalse(store.has_answer())
        self.set_standby("receiver")
        self.assertEqual(store.answer(), "ok")
        self.assertIn("resolved 1 commits", store.ask("stats"))


class Space(Case):
    def test_old_versions_go_once_no_snapshot_needs_them(self) -> None:
        store = self.started()
        store.ask("hold")
        for value in range(20):
            self.put(store, "a", value)
        self.assertEqual(store.ask("del a"), "ok")
        self.assertEqual(self.select("count(*)", "entries"), 22)
        store.close()
        store = self.open()
        for value in range(10):
            self.put(store, "b", value)
        self.assertEqual(self.select("count(*)", "entries"), 2)
        self.assertEqual(self.select("count(*)", "garbage"), 1)

    def test_a_renamed_folder_keeps_its_store(self) -> None:
        self.started().close()
        renamed = self.folder.rename(f"{self.folder}-renamed")
        self.folder.mkdir()
        self.assertEqual(self.open().ask("get a"), "none")
        self.assertEqual(self.open(renamed).ask("get a"), "first")


class Connecting(Case):
    def test_tls_is_verified_unless_the_url_says_otherwise(self) -> None:
        for keys in "", f"sslrootcert={CERTIFICATES}/other.crt":
            refused = self.open(url=url_of(PORT, keys=keys))
            self.assertRegex(refused.opened, "check the host and sslrootcert in url$")
        keys = f"sslrootcert={CERTIFICATES}/server.crt"
        store = self.started(url=url_of(PORT, keys=keys))
        self.assertEqual(store.ask("fill 100 60000"), "ok")
        self.assertEqual(store.ask("count"), "101")
        encrypted = f"SELECT bool_or(ssl) FROM pg_stat_ssl NATURAL JOIN {WRITERS}"
        self.assertEqual(sql(encrypted), "t")

    def test_errors_name_their_cure_and_never_the_password(self) -> None:
        sql(f"CREATE USER guest PASSWORD '{PASSWORD}'")
        host = f"127.0.0.1:{PORT}/postgres?sslmode=disable"
        read_only = "sslmode=disable&options=-cdefault_transaction_read_only%3Don"
        for url, cure in [
            ("", "must start with postgresql://"),
            (f"password={PASSWORD}", "must start with postgresql://"),
            (f"postgresql://indexer:{PASSWORD}%@{host}", "must have the form"),
            (f"postgresql://indexer:x@{PASSWORD}@{host}", "write @ as %40"),
            (f"postgresql://indexer:{PASSWORD}/x@{host}", "write @ as %40"),
            (f"postgresql://127.0.0.1?password=x@{PASSWORD}", "write @ as %40"),
            (url_of(PORT, user="nobody"), "check the user and the password"),
            (url_of(PORT, keys=read_only), "list the primary server"),
            (url_of(PORT, user="guest"), "grant the user CREATE"),
        ]:
            self.assertIn(cure, self.open(url=url).opened)
        sql("GRANT CREATE ON DATABASE postgres TO guest")
        store = self.started(url=url_of(self.relay.port, user="guest"))
        self.relay.fault = lose_answer
        self.put(store, "a", "by a user without other rights")

    def test_readers_follow_the_writer_past_a_primary_that_wakes(self) -> None:
        self.relay.is_down = True
        store = self.started(url=url_of(self.relay.port, PORT))
        self.relay.is_down = False
        self.assertEqual(store.ask("get a"), "first")
        self.assertEqual(self.relay.last_request, b"")

    def test_a_silent_host_is_skipped(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as silent:
            keys = "sslmode=disable&connect_timeout=4"
            self.started(url=url_of(silent.getsockname()[1], PORT, keys=keys))


class Pooling(Case):
    @staticmethod
    def url(mode: str) -> str:
        return os.environ["PG_POOLED_URL"].replace("/MODE?", f"/{mode}?")

    def test_session_mode_works_and_keeps_a_rival_out(self) -> None:
        store = self.started(url=self.url("session"))
        self.assertEqual(store.ask("fill 5000 200"), "ok")
        self.end_sessions()
        self.put(store, "a", "second")
        self.assertEqual(store.ask("count"), "5001")
        rival = self.open(self.copy_folder(), url=self.url("session"), timeout="4s")
        self.assertIn("another node is writing", rival.opened)
        store.close()
        self.assertEqual(self.open(url=self.url("session")).ask("get a"), "second")

    def test_other_modes_are_refused_and_keep_no_trace(self) -> None:
        traces = """SELECT count(*) FROM pg_prepared_statements UNION ALL
            SELECT count(*) FROM pg_settings WHERE source = 'session'
            AND name NOT IN ('client_min_messages', 'application_name',
                             'client_encoding')"""
        for mode in "transaction", "statement":
            refusal = self.open(url=self.url(mode)).opened
            self.assertIn("set pool_mode = session", refusal)
            self.assertEqual(sql(traces, self.url(mode)).split(), ["0", "0"])
        self.assertEqual(list(self.folder.iterdir()), [])

    def test_a_pooler_that_cannot_be_examined_is_refused(self) -> None:
        folder = Path(os.environ["PG_FOLDER"], "pool")
        ini = folder / "single.ini"
        limits = "listen_port = 6433\nmax_client_conn = 1\n"
        ini.write_text((folder / "pool.ini").read_text() + limits)
        pooler = subprocess.Popen(["pgbouncer", "--quiet", str(ini)])
        self.addCleanup(pooler.wait)
        self.addCleanup(pooler.kill)
        wait_for(lambda: "".join(map(str, folder.glob(".s.PGSQL.6433"))))
        url = self.url("transaction").replace("port=6432", "port=6433")
        self.assertIn("refused a second connection", self.open(url=url).opened)

    def test_a_refused_startup_option_names_its_cure(self) -> None:
        url = self.url("session") + "&options=-cjit%3Doff"
        self.assertIn("remove options from url", self.open(url=url).opened)


if __name__ == "__main__":
    unittest.main()
