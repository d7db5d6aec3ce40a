# SPDX-License-Identifier: Apache-2.0
"""enrolment.py PORT CLASS - the checks of enrolment.sh."""
import functools
import json
import re
import subprocess
import sys
import unittest
from pathlib import Path
from typing import Any

from client import Answer, Site

PORT = int(sys.argv.pop(1))
ORIGIN = f"http://127.0.0.1:{PORT}"
UNFILED_MAX, PER_HOUR = 24, 30
MARKUP = '<img src=x> "李\'; DROP TABLE requests; --'
DECISIONS = ("decline", "file", "erase", "erase-similar")


def vtchain(*words: str) -> str:
    return subprocess.run(["vtchain", *words], check=True, text=True,
                          stdout=subprocess.PIPE).stdout.strip()


@functools.cache
def token_of(who: str) -> str:
    """A name without a token's file is that of a key, which is made if need be."""
    if Path(f"{who}.token").exists():
        return Path(f"{who}.token").read_text().strip()
    if who not in ("alice", "bob") and not Path(f"{who}.ended").exists():
        vtchain("key", "new", who, "--no-password", "--quiet")
    token = vtchain("access", "sign-in", "--key", who, "--audience", ORIGIN)
    Path(f"{who}.token").write_text(token)
    return token


def appoint(registrar: str) -> None:
    address = vtchain("key", "address", registrar)
    vtchain("registrars", "set", "main", address, "--key", "alice")


def stored_files() -> list[Path]:
    return [path for path in Path("store").rglob("*") if path.is_file()]


def stored_bytes() -> bytes:
    return b"".join(path.read_bytes() for path in stored_files())


class Case(unittest.TestCase):
    def setUp(self) -> None:
        self.site = Site(PORT)
        self.addCleanup(self.site.connection.close)

    def post(self, who: str, verb: str, network: str = "", **members: Any) -> Answer:
        headers = {"Authorization": f"Bearer {token_of(who)}"} if who else {}
        if network:
            headers["X-Forwarded-For"] = network
        body = {"chain": "main", "application": "shop", "stage": "open", **members}
        return self.site.ask(f"/enrolment/{verb}", headers, json.dumps(body).encode())

    def done(self, who: str, verb: str, **members: Any) -> Any:
        answer = self.post(who, verb, **members)
        self.assertEqual(answer.status, 200, answer.body)
        return answer.json()

    def send(self, who: str, **members: Any) -> Answer:
        form = {"name": who, "contact": f"{who}@example.org", "roles": "buyer"}
        return self.post(who, "apply", **{**form, **members})

    def apply(self, who: str, **members: Any) -> Any:
        answer = self.send(who, **members)
        self.assertEqual(answer.status, 200, answer.body)
        return answer.json()["request"]

    def own(self, who: str) -> Any:
        return self.done(who, "get")["request"]

    def listed(self, **members: Any) -> list[Any]:
        page = self.done("alice", "list", **members)
        if page["next"] is None:
            return list(page["items"])
        return [*page["items"], *self.listed(**{**members, "from": page["next"]})]

    def check_who_sees(self, request: Any) -> None:
        for who, status in {"": 401, "eve": 403, "till": 403, "other": 403,
                            "staff": 200, "alice": 200}.items():
            answer = self.post(who, "list", stage=request["stage"])
            self.assertEqual(answer.status, status, who)
            self.assertEqual(request["contact"].encode() in answer.body, status == 200)
        foreign = self.done("eve", "get", account=request["account"])
        self.assertIsNone(foreign["request"])
        for verb in DECISIONS:
            for who, status in {"": 401, "eve": 403, "lina": 403, "staff": 403}.items():
                answer = self.post(who, verb, id=request["id"], reason="No")
                self.assertEqual(answer.status, status, (verb, who))


class Routes(Case):
    def setUp(self) -> None:
        super().setUp()
        for stage in "open", "filed", "declined":
            for request in self.listed(stage=stage):
                self.done("alice", "erase", id=request["id"])

    def test_branding_is_served_on_both_origins(self) -> None:
        wallet = Site(PORT + 1)
        self.addCleanup(wallet.connection.close)
        for site in self.site, wallet:
            config = site.ask("/config.json").json()
            keys = "name", "wallet_sections", "enrolment"
            self.assertEqual([config[key] for key in keys],
                             ['港湾 "Bank" <b>', ["send", "history"], True])
            logo = site.ask(config["logo"])
            self.assertEqual(logo.body, Path("logo.svg").read_bytes())
            self.assertEqual(logo.headers["Content-Type"], "image/svg+xml")
            self.assertRegex(logo.headers["Content-Security-Policy"],
                             "^default-src 'none';.* sandbox;(?!.*script)")

    def test_the_service_knows_every_section_of_the_wallet(self) -> None:
        web = Path(__file__).parents[1]
        views = (web / "ui/wallet/main.tsx").read_text().partition("VIEWS = {")[2]
        known = (web / "branding.c").read_text().partition("define SECTIONS")[2]
        self.assertEqual(re.findall(r"\w+", known.partition("\n\n")[0]),
                         re.findall(r"(\w+):", views.partition("}")[0]))

    def test_without_the_option_there_is_no_enrolment(self) -> None:
        bare = Site(PORT + 2)
        self.addCleanup(bare.connection.close)
        answer = bare.ask("/enrolment/get", body=b"{}")
        self.assertEqual(answer.status, 404)
        self.assertIn(b"option enrolment", answer.body)
        self.assertEqual(bare.ask("/logo").status, 404)

    def test_on_an_open_chain_reading_makes_nobody_staff(self) -> None:
        self.check_who_sees(self.apply("lina"))
        self.assertEqual(self.send("staff").status, 403)
        self.assertEqual(self.send("", name="Nobody").status, 401)
        foreign = {"Origin": "https://other.example"}
        self.assertEqual(self.site.ask("/enrolment/get", foreign, b"{}").status, 403)
        self.assertEqual(self.site.ask("/enrolment/get").status, 405)

    def test_an_outside_site_gets_nothing_with_its_sign_ins(self) -> None:
        request = self.apply("lina")
        for key in "lina", "alice":
            Path("shop.token").write_text(vtchain(
                "access", "sign-in", "--key", key, "--audience=https://shop.example"))
            token_of.cache_clear()
            self.assertEqual(self.send("shop").status, 403)
            for verb in "get", "withdraw", "list", *DECISIONS:
                answer = self.post("shop", verb, id=request["id"], reason="No")
                self.assertEqual(answer.status, 403, (key, verb))
                self.assertIn(b"for another site", answer.body)
        self.assertEqual(self.own("lina"), request)

    def test_a_former_registrar_sees_nothing(self) -> None:
        appoint("bob")
        statuses = [self.post(who, "list").status for who in ("alice", "bob")]
        appoint("alice")
        self.assertEqual(statuses, [403, 200])

    def test_input_has_limits_and_stays_text(self) -> None:
        for members in ({"name": " "}, {"name": "李" * 101}, {"name": "a\nb"},
                        {"name": 7}, {"roles": ""},
                        {"contact": "c" * 201}, {"contact": "\0"}, {"roles": "a,,b"},
                        {"roles": "Buyer"}, {"roles": "r" * 513}, {"chain": 'a"'},
                        {"application": ""}, {"padding": "p" * 4096}):
            self.assertEqual(self.send("lina", **members).status, 400, members)
        self.assertEqual(self.send("lina", application="nothing").status, 404)
        self.assertEqual(self.send("lina", chain="nothing").status, 401)
        self.assertEqual(self.listed(), [])
        request = self.apply("lina", name="李" * 100, contact=MARKUP)
        self.assertEqual([request["name"], request["contact"]], ["李" * 100, MARKUP])
        self.assertEqual(len(self.listed(search="drop table")), 1)
        self.assertEqual(self.listed(search="%"), [])
        for reason in "", "r" * 501:
            answer = self.post("alice", "decline", id=request["id"], reason=reason)
            self.assertEqual(answer.status, 400)

    def test_a_decision_meets_only_the_request_that_was_seen(self) -> None:
        seen = self.apply("lina")["id"]
        self.done("alice", "decline", id=seen, reason=MARKUP)
        self.assertEqual([self.own("lina")[key] for key in ("stage", "reason")],
                         ["declined", MARKUP])
        changed = self.apply("lina", name="Another")
        self.assertEqual([changed["stage"], changed["reason"]], ["open", ""])
        for verb in DECISIONS:
            self.assertEqual(self.post("alice", verb, id=seen, reason="No").status, 409)
        self.assertEqual(self.own("lina"), changed)

    def test_erased_text_leaves_the_files(self) -> None:
        self.apply("lina", name="first-marker")
        request = self.apply("wei", name="second-marker")
        self.assertIn(b"first-marker", stored_bytes())
        self.done("lina", "withdraw")
        self.assertNotIn(b"first-marker", stored_bytes())
        self.assertEqual(self.own("wei"), request)
        self.done("alice", "erase", id=request["id"])
        self.assertNotIn(b"second-marker", stored_bytes())
        modes = {path.stat().st_mode & 0o777 for path in stored_files()}
        self.assertEqual(modes, {0o600})

    def test_a_member_who_withdraws_stays_listed_without_her_data(self) -> None:
        self.done("alice", "file", id=self.apply("lina", name="third-marker")["id"])
        request = self.apply("lina", name="third-marker", roles="seller")
        self.assertIsNone(self.done("lina", "withdraw")["request"])
        self.assertNotIn(b"third-marker", stored_bytes())
        self.assertNotIn(b"lina@example.org", stored_bytes())
        [member] = self.listed(stage="filed")
        keys = "account", "name", "contact", "roles"
        self.assertEqual([member[key] for key in keys],
                         [request["account"], "", "", ""])
        self.assertEqual(self.post("alice", "file", id=request["id"]).status, 409)
        self.assertEqual(self.apply("lina")["stage"], "open")

    def test_a_flood_displaces_only_itself(self) -> None:
        member = self.apply("wei", network="2001:db8::ffff")
        self.done("alice", "file", id=member["id"])
        early = self.apply("lina", network="192.0.2.1")
        for number in range(PER_HOUR - 1):
            self.apply(f"bot{number}", network=f"2001:db8::{number}")
        refusal = self.send("eve", network="2001:db8::eeee")
        self.assertEqual(refusal.status, 429)
        seconds = int(refusal.headers["Retry-After"])
        self.assertIn(seconds, range(1, 3600 // PER_HOUR + 1))
        late = self.apply("eve", network="192.0.2.2")
        requests = self.listed()
        self.assertEqual([request["similar"] for request in requests],
                         [1, *[UNFILED_MAX - 2] * (UNFILED_MAX - 2), 1])
        self.assertEqual(self.done("alice", "erase-similar", id=requests[1]["id"]),
                         {"count": UNFILED_MAX - 2})
        self.assertEqual([self.own("lina"), self.own("eve")], [early, late])
        self.assertEqual(self.own("wei")["stage"], "filed")

    @classmethod
    def tearDownClass(cls) -> None:
        """Leaves a decision for AfterRestart."""
        case = Case()
        case.setUp()
        case.done("alice", "decline", id=case.apply("lina")["id"], reason="Too young")
        case.doCleanups()


class AfterRestart(Case):
    def test_a_decision_survives_and_stays_private(self) -> None:
        request = self.own("lina")
        self.assertEqual([request["stage"], request["reason"]],
                         ["declined", "Too young"])
        self.check_who_sees(request)
        self.assertEqual(self.apply("lina")["stage"], "open")

    def test_only_a_registrar_reads_the_roles_of_others(self) -> None:
        address = self.own("lina")["account"]
        for who, is_shown in ("alice", True), ("lina", True), ("eve", False):
            headers = {"Authorization": f"Bearer {token_of(who)}"}
            reply = self.site.call("permissions.get", headers, chain="main",
                                   address=address)
            self.assertEqual("result" in reply, is_shown, reply)


if __name__ == "__main__":
    unittest.main()
