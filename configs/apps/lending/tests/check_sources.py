# SPDX-License-Identifier: Apache-2.0
"""Runs the provider's program with --check on sources that this file sets up."""
import contextlib
import io
import json
import os
import random
import subprocess
import sys
import threading
import unittest
from fractions import Fraction
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from unittest import mock

import provider
from people import is_header, parse_number, read_people
from sources import BadSource, parse_csv, parse_json

ONE, TWO = "vs1" + "q" * 40, "vs1" + "p" * 40
HEADER = "account,name,monthly_income,months_employed,monthly_debt,missed_payments"
PLAIN = f"{HEADER}\n{ONE},李娜,8000.00,24,2399.99,0\n{TWO},Pérez,7999.99,5,4000,4\n"
EXPECTED = (f'{ONE} {{"income": 2, "employment": 2, "debt": 1, "missed": 0}}\n'
            f'{TWO} {{"income": 1, "employment": 0, "debt": 3, "missed": 3}}\n')
JSON = json.dumps([dict(zip(HEADER.split(","), row)) for row in [
    (ONE, "李娜", 8000, 24, 2399.99, 0), (TWO, None, "7999.990", 5, 4000, 4)]])


def check(*words):
    out = io.StringIO()
    with (mock.patch.object(sys, "argv", ["provider.py", *words, "--check"]),
          contextlib.redirect_stdout(out), contextlib.redirect_stderr(out)):
        return provider.main(), out.getvalue()


class Service(BaseHTTPRequestHandler):
    def do_GET(self):
        body = (JSON if self.path == "/json" else PLAIN).encode()
        is_known = self.headers["Authorization"] == "Bearer secret"
        self.send_response(302 if self.path == "/moved" else 200 if is_known else 401)
        self.send_header("Location", "/json")
        self.send_header("Content-Length", str(len(body) + (self.path == "/cut")))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *ignored):
        pass


class Sources(unittest.TestCase):
    def file(self, text, *options, encoding="utf-8"):
        Path("people.csv").write_bytes(text.encode(encoding))
        return check("people.csv", *options)

    def refused(self, outcome, words):
        self.assertEqual(outcome[0], 4)
        self.assertIn(words, outcome[1])

    def test_files_as_spreadsheets_save_them(self):
        german = PLAIN.replace(",", ";").replace(".", ",").replace("8000", "8.000")
        chinese = PLAIN.replace(HEADER, "账户,姓名,月收入,在职月数,月还款额,逾期次数")
        for outcome in [
            self.file(PLAIN),
            self.file(JSON),
            self.file(PLAIN.replace("\n", "\r\n"), encoding="utf-8-sig"),
            self.file(PLAIN.replace(",", "\t"), encoding="utf-16"),
            self.file(f"Credit report;;\n\n{german};;;\n"),
            self.file(PLAIN.replace("monthly_income", "Monthly Income ") + HEADER),
            self.file(chinese, "--encoding", "gb18030", encoding="gb18030"),
            self.file(PLAIN.replace("8000.00", '"8,000"'), "--decimal", "point"),
        ]:
            self.assertEqual(outcome, (0, EXPECTED))

    def test_problems_name_their_place(self):
        for old, new, words in [
            ("8000.00", '"8,000"', "line 2: monthly_income: '8,000' is ambiguous"),
            ("8000.00", "8,000", "line 2: it has more cells"),
            ("4000", "-4000", "line 3: monthly_debt: '-4000' is not a number"),
            ("4000,4", "4000", "line 3: missed_payments: '' is not a number"),
            (TWO, ONE, "line 3: the account is also in line 2"),
            (TWO, "bob", "line 3: account: 'bob' is not an address"),
            ("Pérez", '"Pérez', "line 3: unexpected end"),
            ("monthly_debt", "other", "line 1: the column monthly_debt is missing"),
            (",name", ",income", "two columns are called monthly_income"),
            ("account", "who", "no header"),
        ]:
            self.refused(self.file(PLAIN.replace(old, new)), words)
        self.refused(self.file(PLAIN, encoding="gb18030"), "give --encoding")
        self.refused(check("absent.csv"), "No such file")

    def test_postgresql(self):
        url = os.environ["DATABASE"]
        table = ("CREATE TABLE credit_records (account text, name text, monthly_income"
                 " numeric(9, 3), months_employed int, monthly_debt numeric(9, 3),"
                 " missed_payments int)")
        copy = "COPY credit_records FROM STDIN CSV HEADER"
        subprocess.run(["psql", "-Xq", "-d", url, "-c", table, "-c", copy],
                       input=PLAIN.encode(), check=True)
        self.refused(check(url, "--query", "DELETE FROM credit_records"), "read-only")
        self.refused(check(url, "--query", "SELECT * FROM absent"), "absent")
        self.assertEqual(check(url), (0, EXPECTED))

    def test_http(self):
        with HTTPServer(("127.0.0.1", 0), Service) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            url = f"http://127.0.0.1:{server.server_port}"
            self.refused(check(f"{url}/json"), "401")
            with mock.patch.dict(os.environ, SOURCE_TOKEN="secret"):
                self.assertEqual(check(f"{url}/json"), (0, EXPECTED))
                self.assertEqual(check(f"{url}/csv"), (0, EXPECTED))
                self.refused(check(f"{url}/moved"), "302")
                self.refused(check(f"{url}/cut"), "cut short")
                with mock.patch("sources.LOOPBACK", ()):
                    self.refused(check(f"{url}/csv"), "needs https")
            server.shutdown()

    def test_random_numbers_keep_their_value(self):
        generator = random.Random(1)
        for _ in range(2000):
            cents = generator.randrange(10 ** generator.randint(1, 14))
            group, mark = generator.choice([",.", ".,", " ,", "'.", "\u202f,"])
            text = f"{cents // 100:,}".replace(",", group) + f"{mark}{cents % 100:02}"
            self.assertEqual(parse_number(text, None), Fraction(cents, 100))

    def test_damaged_input_is_read_or_refused(self):
        """FUZZ_ROUNDS and FUZZ_SEED make this a longer campaign."""
        generator = random.Random(os.environ.get("FUZZ_SEED", "1"))
        outcomes = set()
        for _ in range(int(os.environ.get("FUZZ_ROUNDS", 3000))):
            is_json = generator.random() < 0.5
            letters = list(JSON if is_json else PLAIN)
            for _ in range(generator.randint(1, 4)):
                letters[generator.randrange(len(letters))] = generator.choice(
                    '",;.\n\r\0 0-e[]{}９²')
            text = "".join(letters)
            try:
                read_people(parse_json(text) if is_json else parse_csv(text, is_header),
                            None)
                outcomes.add("read")
            except BadSource:
                outcomes.add("refused")
        self.assertEqual(outcomes, {"read", "refused"})


unittest.main()
