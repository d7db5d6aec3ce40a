# SPDX-License-Identifier: Apache-2.0
"""Usage: scenario.py README EXAMPLE_FILE EXAMPLE_COMMAND ADAPTER_COMMAND

The scenario that every client SDK passes. It commands the SDK's adapter, as
../README.md describes, and checks the effects on the nodes by itself.
"""
import json
import os
import random
import re
import shlex
import shutil
import socket
import subprocess
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from decimal import Decimal
from pathlib import Path
from typing import Any

import pruned
import signers
from driver import Adapter
from gateway import Gateway
from lagging import lagging_node
from network import BUILD, Network, Relay, configure, vtchain, wait_until

HERE = Path(__file__).parent
WIRE = json.loads((HERE.parents[2] / "core/wire/vectors.json").read_text())
PASSWORD = "pässword 密码"
ALICE, ERIN = "net/keys/alice.key", "net/keys/erin.key"
CA = "server/ca.crt"
CHARGE = Decimal("0.002")
# The fee of a transfer.
FEE = Decimal("0.001") + CHARGE
# The driver asks this node, which is never killed. The last one serves TLS.
WITNESS = 2
# The offset of the nonce in a transaction with a key of 32 bytes.
NONCE_AT = 71
# The offsets of the guard and the expiry in such a transaction of version 3.
GUARD_AT, EXPIRY_AT = 72, 105
NONCE, RANDOM_ID, REQUEST_KEY = range(3)
WITH_RANDOM_ID = {"request_expiry_ms": 300_000}
# The opening balance, the entries and the closing balance of the multisig account.
BOARD_STATEMENT = [0, 10, -1, -2, -4, 3]
# The rejections of a proof from another chain that a fresh one may replace.
SUPERSEDED = ("not_vouched", "move_over", "controls_outdated")
# What an unhealthy node has in its status, and what a client says about it.
FAULTS = [({"quorum_reachable": False}, "quorum"), ({"caught_up": False}, "caught up"),
          ({"halted": True}, "halted")]


def same(actual, expected):
    assert actual == expected, f"got {actual!r}, expected {expected!r}"


def is_value(actual, expected):
    """The C tables know only bytes and integers, where an SDK has richer types."""
    if isinstance(expected, dict) and not isinstance(actual, dict):
        return len(expected) == 1 and is_value(actual, *expected.values())
    if isinstance(expected, dict):
        actual = {key: value for key, value in actual.items() if value is not None}
        return [*actual] == [*expected] and is_value([*actual.values()],
                                                     [*expected.values()])
    if isinstance(expected, list):
        return len(actual) == len(expected) and all(map(is_value, actual, expected))
    if isinstance(actual, bool):
        return expected == f"{actual:d}n"
    return expected in (actual, f"0x{actual}", f"0x{actual.encode().hex()}")


def flip(text, position):
    """Changes one hexadecimal digit."""
    return f"{text[:position]}{int(text[position], 16) ^ 1:x}{text[position + 1:]}"


def guard_of(raw: str) -> int:
    return bytes.fromhex(raw)[GUARD_AT] if raw.startswith("03") else NONCE


def expiry_of(raw: str) -> int:
    return int.from_bytes(bytes.fromhex(raw)[EXPIRY_AT:][:8], "little")


def tx_error(node: str, *words: str, status: int = 5) -> str:
    done = subprocess.run(
        [BUILD / "vtchain", "tx", *words, "--chain", "trade", "--node", node],
        capture_output=True, text=True)
    assert done.returncode == status, done
    return done.stderr


class Scenario:
    def __init__(self, network, sdk, token):
        self.token = token
        self.network, self.sdk, self.nodes = network, sdk, network.addresses
        self.alice, self.carol = network.accounts["alice"], network.accounts["carol"]

    def rpc(self, method, chain="trade", /, **params):
        return self.network.post(WITNESS, method, {"chain": chain, **params})

    def balance(self, address, asset="TRD", chain="trade"):
        found = self.rpc("balance.get", chain, address=address, asset=asset)
        return Decimal(found["amount"])

    def nonce(self):
        return self.rpc("account.get", address=self.alice)["nonce"]

    def settle(self, *outcomes):
        """Waits until the witness has what the SDK reported as final."""
        for outcome in outcomes:
            wait_until("the witness has the transaction", lambda: self.rpc(
                "tx.get", id=outcome["id"])["where"] == "final")

    def connect(self, *nodes, **options):
        self.sdk.ok("connect", nodes=nodes or [self.nodes[WITNESS]], chain="trade",
                    **options)

    def pay(self, *amounts, key=ALICE, **options):
        return self.sdk.ok("pay", key=key, to=self.carol, amounts=amounts, **options)

    def paid(self, amount, **options):
        [reply] = self.pay(amount, **options)
        assert "result" in reply, f"{options}: {reply}"
        return reply["result"]

    def last_raw(self):
        return self.sdk.ok("last_signed")["raw"]

    def cli(self, *args, key=ALICE, status=0):
        return vtchain(*args, "--key", key, "--chain", "trade",
                       "--node", self.nodes[WITNESS], status=status)

    def dry_run(self, *args, key=ALICE):
        return vtchain(*args, "--key", key, "--chain", "trade", "--dry-run",
                       "--node", self.nodes[WITNESS])

    def records_match_the_node(self):
        output = subprocess.check_output([BUILD / "abi/client/tests/vectors"])
        vectors = [json.loads(line) for line in output.splitlines()]
        valid = [{"record": row["record"], "bytes": row["bytes"]} for row in vectors]
        for vector, reply in zip(vectors, self.sdk.ask_all("record", valid)):
            assert "result" in reply, f"{vector}: {reply}"
            got = reply["result"]
            # Readers pass over a flag with which a later release ends an entry.
            if "1n" in (vector["value"].pop("is_rotated", None),
                        vector["value"].pop("has_v4_code", None)):
                vector["bytes"] = vector["bytes"][:-2]
            assert is_value(got["value"], vector["value"]), f"{got} is not {vector}"
            same(got["bytes"], vector["bytes"])
        # Other bytes are refused, or they are the only encoding of their value.
        rng, damaged = random.Random(1), []
        for request, vector in zip(valid, vectors):
            data = bytes.fromhex(vector["bytes"][2:])
            changed = bytearray(data or b"\0")
            changed[rng.randrange(len(changed))] = rng.choice([0, 1, 2, 255])
            damaged += [request | {"bytes": "0x" + other.hex()}
                        for other in (data[:-1], data + b"\0", changed)]
        for request, reply in zip(damaged, self.sdk.ask_all("record", damaged)):
            if reply.get("error") != "InputError":
                same(reply.get("result", reply).get("bytes"), request["bytes"])

    def addresses_and_amounts_are_strict(self):
        for row in WIRE["addresses"]:
            for text in (row["main"], row["subchain"], row["main"].upper()):
                same(self.sdk.ok("address", text=text), "0x" + row["address"])
        for row in WIRE["wrong_addresses"]:
            self.sdk.fails("InputError", "address", text=row["text"])
        # An example of EIP-55.
        cased = "5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed"
        for digits in (cased, cased.lower(), cased.upper()):
            same(self.sdk.ok("address", text=f"0x{digits}"), f"0x08{cased.lower()}")
        same(self.sdk.ok("address", text="0x" + "00" * 20), "0x" + "00" * 21)
        for digits in (cased[:-1] + "D", cased[:-2], cased + "00", "g" * 40):
            self.sdk.fails("InputError", "address", text=f"0x{digits}")
        for row in WIRE["addresses"]:
            for text, is_same in [(row["subchain"], True), (f"0x{cased}", False),
                                  ("0x" + row["address"][2:], True)]:
                same(self.sdk.ok("same_address", text=text, address=row["main"]),
                     is_same)
        for text, decimals, units, again in [
                ("12.50", 4, "125000n", "12.5"), ("100", 0, "100n", "100"),
                ("0.000", 2, "0n", "0"), ("0.01", 2, "1n", "0.01"),
                ("9007199254740993", 18, f"9007199254740993{'0' * 18}n",
                 "9007199254740993")]:
            same(self.sdk.ok("amount", text=text, decimals=decimals), [units, again])
        for text in ("", "-1", "1e3", "1,5", ".5", "1.", "0.001", " 1", "1\n", "١"):
            self.sdk.fails("InputError", "amount", text=text, decimals=2)

    def key_files_work_both_ways(self):
        Path("password").write_text(PASSWORD + "\n")
        Path("password").chmod(0o600)
        for scheme, password in [("schnorr", PASSWORD), ("ed25519", None)]:
            flags = ["--password-file", "password"] if password else []
            ours, theirs = f"./{scheme}-cli.key", f"./{scheme}-sdk.key"
            made = vtchain("key", "new", ours, "--scheme", scheme,
                           *flags or ["--no-password"])
            same(self.sdk.ok("load_key", file=ours, password=password), made["address"])
            new = {"file": theirs, "scheme": scheme, "password": password}
            address = self.sdk.ok("new_key", **new)
            self.sdk.fails("InputError", "new_key", "exists", **new)
            vtchain("key", "export", theirs, "--out", f"{scheme}.secret", *flags)
            same(vtchain("key", "import", f"./{scheme}-again.key", "--scheme", scheme,
                         "--secret-file", f"{scheme}.secret",
                         "--no-password")["address"], address)
        for password in (None, "wrong"):
            self.sdk.fails("InputError", "load_key", "password",
                           file="schnorr-cli.key", password=password)
        text, other = Path(ALICE).read_text(), Path(shutil.copy(ALICE, "other.key"))
        other.write_bytes(b"\xef\xbb\xbf" + text.replace("\n", "\r\n").encode())
        same(self.sdk.ok("load_key", file="other.key"), self.alice)
        for damaged in (flip(text, len(text) - 2), text[:-9], ""):
            other.write_text(damaged)
            self.sdk.fails("InputError", "load_key", "other.key", file="other.key")
        other.write_text(text)
        other.chmod(0o644)
        self.sdk.fails("InputError", "load_key", "chmod", file="other.key")

    def signatures_match_the_node(self):
        for key in (ALICE, ERIN):
            raw = self.dry_run("tx", "send", self.carol, "1.5", "--memo", "é",
                               "--valid-for", 9, key=key)["raw"]
            same(self.sdk.ok("sign", key=key, raw=raw)["raw"], raw)
        Path("vector.secret").write_text(WIRE["key"]["secret"])
        Path("vector.secret").chmod(0o600)
        vtchain("key", "import", "./vector.key", "--secret-file", "vector.secret",
                "--no-password")
        raw = self.dry_run("tx", "send", self.carol, "1", "--request-id", "订单",
                           key=ERIN)["raw"]
        same(self.sdk.ok("sign", key=ERIN, raw=raw)["raw"], raw)
        requests = [row for row in WIRE["version_3_transactions"] if row["guard"]]
        for row in WIRE["transactions"] + requests:
            if row["public_key"] == WIRE["key"]["public"]:
                signed = self.sdk.ok("sign", key="vector.key", raw=row["encoded"])
                same(signed["id"], row["id"])
        for row in WIRE["form_1_transactions"]:
            if row["public_key"] == WIRE["key"]["public"]:
                key = f"vector.key@{self.sdk.ok('decode', raw=row['encoded'])[1]}"
                same(self.sdk.ok("sign", key=key, raw=row["encoded"])["id"], row["id"])
        # A key that is named with its own account signs as it always has.
        same(self.sdk.ok("sign", key=f"{ERIN}@{self.network.accounts['erin']}",
                         raw=raw)["raw"], raw)

    def envelopes_are_decoded_strictly(self):
        for row in (WIRE["transactions"] + WIRE["version_3_transactions"]
                    + WIRE["form_1_transactions"]):
            tx, sender, *fields = self.sdk.ok("decode", raw=row["encoded"])
            if "signer" in row:
                same(self.sdk.ok("address", text=fields.pop()), "0x" + row["signer"])
            same(tx, row["id"])
            same(self.sdk.ok("address", text=sender), "0x" + row["sender"])
            expected = [row.get("nonce", 2**53 - 1), row.get("valid_until", 0),
                        row["fee"]]
            if row.get("guard"):
                expected += [row["request_id"], row["guard"] == 2, row["expires_ms"]]
            same([str(field).removesuffix("n") for field in fields],
                 [*map(str, expected)])
        wrong = [row["encoded"] for row in WIRE["wrong_transactions"]]
        row = WIRE["version_3_transactions"][1]
        raw, payload = row["encoded"], row["payload"]
        wrong += [raw[:end] for end in range(2, len(raw), 2)]
        wrong += [raw + "00", "02" + raw[2:]]

        def grown_to(size):
            length = size - (len(raw) - len(payload)) // 2
            before, after = raw.split(payload)
            sized = length.to_bytes(4, "little") + bytes(length)
            return before[:-8] + sized.hex() + after

        self.sdk.ok("decode", raw=grown_to(65_536))
        for encoded in wrong + [grown_to(65_537)]:
            self.sdk.fails("InputError", "decode", raw=encoded)

    def the_readme_pays(self):
        readme, file, command = sys.argv[1:4]
        example = re.search(r"```(?!sh)\w+\n(.*?)```", Path(readme).read_text(), re.S)
        assert len(example[1].splitlines()) <= 10, "a first payment takes ten lines"
        assert "127.0.0.1:7201" in example[1], "the example uses the first node"
        Path(file).write_text(example[1].replace("127.0.0.1:7201", self.nodes[WITNESS]))
        bob = self.network.accounts["bob"]
        before = self.balance(bob, "BVC", "main")
        printed = subprocess.check_output(shlex.split(command), text=True)
        # The main chain burns 0.001 % of a payment.
        same(self.balance(bob, "BVC", "main") - before, Decimal("12.499875"))
        same(Decimal(printed.split()[-1]), self.balance(bob, "BVC", "main"))

    def a_rejection_leaves_no_gap(self):
        self.connect()
        first, refused, last = self.pay("1", "9999999", "2", key=ERIN, ordered=True)
        same((refused["error"], refused["code"]), ("RejectedError", "no_funds"))
        same(first["result"]["receipt"]["code"], "done")
        same(Decimal(last["result"]["receipt"]["fee"]), FEE)
        same(self.balance(self.carol), 3)
        same(Decimal(self.sdk.ok("balance", address=self.carol, asset="TRD")), 3)
        same(self.pay("1", fee="0")[0]["code"], "fee_too_low")

    def any_kind_can_be_sent(self):
        raw = self.dry_run("asset", "register", "GOLD", "--name", "Gold")["raw"]
        send = {"key": ALICE, "raw": raw, "ordered": True}
        self.sdk.ok("send", **send)
        failed = self.sdk.fails("ExecutionError", "send", **send)
        same((failed["code"], self.nonce()), ("asset_exists", 2))
        # Another program may use the key in between.
        self.cli("notary", "add", "ab" * 32, "--nonce", 2)
        same(self.paid("1", ordered=True)["receipt"]["code"], "done")
        same(self.sdk.fails("RpcError", "rpc", method="block.get",
                            params={"height": 10**9})["code"], "-32001n")

    def a_bare_integer_is_no_amount(self) -> None:
        """The other languages have no function that would accept one."""
        if not sys.argv[2].endswith((".js", ".py")):
            return
        before = self.balance(self.carol)
        for reply in self.pay("25n", "-1n", 25, True):
            same(reply.get("error"), "InputError")
            assert "whole units" in reply["message"], reply
        same(self.balance(self.carol), before)

    def an_unknown_outcome_is_settled_once(self):
        before = self.balance(self.carol)
        rival = self.dry_run("tx", "send", self.carol, "70", "--nonce", self.nonce())
        self.connect(Relay(self.nodes[0], lambda _: True).address, timeout_ms=200)
        wait_until("node1 has caught up", lambda: self.nonce() == self.network.post(
            0, "account.get", {"chain": "trade", "address": self.alice})["nonce"])
        [lost] = self.pay("7", ordered=True)
        same(lost["error"], "OutcomeUnknownError")
        same(lost["transaction"], self.sdk.ok("last_signed"))
        self.connect()
        for _ in range(2):
            same(self.sdk.ok("wait", **lost["transaction"])["id"],
                 lost["transaction"]["id"])
        same(self.sdk.fails("RejectedError", "wait", id=rival["id"],
                            raw=rival["raw"])["code"], "replay")
        same(self.balance(self.carol) - before, 7)

    def sign_many(self, count):
        """Returns Alice's next transactions, which each pay Carol 0.001."""
        first = self.nonce()
        raw = self.dry_run("tx", "send", self.carol, "0.001", "--nonce", first)["raw"]
        start, end = 2 * NONCE_AT, 2 * (NONCE_AT + 8)
        return [reply["result"] for reply in self.sdk.ask_all("sign", [
            {"key": ALICE,
             "raw": raw[:start] + nonce.to_bytes(8, "little").hex() + raw[end:]}
            for nonce in range(first, first + count)])]

    def submit_many(self, transactions, **options):
        """Returns the error of each, with its code if it is a rejection."""
        return [reply.get("code") or reply.get("error") for reply in
                self.sdk.ok("submit_many", transactions=transactions, **options)]

    def many_are_submitted_at_once(self):
        before, node = self.balance(self.carol), self.nodes[WITNESS]
        *valid, ahead, last = self.sign_many(4)
        forged = last | {"raw": flip(last["raw"], len(last["raw"]) - 1)}
        relay = Relay(node, lambda _: False)
        self.connect(relay.address)
        same(self.submit_many([]), [])
        # Copies fill the first batch. They cannot be final before the second.
        same(self.submit_many([ahead, forged, forged, *[ahead] * 1021, *valid]),
             [None] + ["bad_signature"] * 2 + [None] * 1023)
        # Two batches, and each forged one again for the reason.
        same(relay.submissions, 4)
        self.sdk.ok("wait", **ahead)

        old = Relay(node, lambda _: False, has_batches=False)
        self.connect(Relay(node, lambda _: True).address, old.address)
        three = self.sign_many(3)
        same(self.submit_many(three), [None] * 3)
        same(old.submissions, 3)
        self.sdk.ok("wait", **three[-1])

        # Only the first batch is sent, and the node's answer to it is lost.
        self.connect(Relay(node, lambda _: True).address, timeout_ms=1)
        sent, unsent = self.sign_many(2)
        same(self.submit_many([sent] * 1024 + [unsent]),
             ["OutcomeUnknownError"] * 1024 + ["UnavailableError"])
        wait_until("the first is final", lambda: self.balance(self.carol) - before
                   == Decimal("0.007"))
        self.connect()
        same(self.submit_many(three), [None] * 3)

    def a_silent_node_is_left(self):
        with socket.create_server(("127.0.0.1", 0)) as listener:
            silent = "127.0.0.1:%d" % listener.getsockname()[1]
            self.connect(silent, timeout_ms=1, request_timeout_ms=50)
            same(self.pay("1")[0]["error"], "UnavailableError")
            self.connect(silent, self.nodes[WITNESS], request_timeout_ms=300)
            same(self.sdk.ok("rpc", method="chain.status", params={})["name"], "trade")
        self.connect(chain_id="00" * 32)
        same(self.pay("1")[0]["error"], "AccessError")

    def an_unhealthy_node_is_left(self) -> None:
        node = self.nodes[WITNESS]
        read = {"address": self.carol, "asset": "TRD"}
        for status, says in FAULTS:
            sick = Gateway(node, **status)
            self.connect(sick.url, node)
            self.sdk.ok("balance", **read)
            same(set(sick.methods), {"chain.status"})

    def a_stale_read_is_an_error(self) -> None:
        node, read = self.nodes[WITNESS], {"address": self.carol, "asset": "TRD"}
        for status, says in FAULTS:
            for count in (1, 2):
                sick = [Gateway(node, **status) for _ in range(count)]
                urls = [gateway.url for gateway in sick]
                self.connect(*urls, timeout_ms=1, request_timeout_ms=60_000)
                self.sdk.fails("UnavailableError", "balance", says, **read)
                self.sdk.fails("UnavailableError", "rpc", says, method="tx.get",
                               params={"id": pruned.TX})
                same(self.pay("1")[0].get("error"), "UnavailableError")
                same({m for gateway in sick for m in gateway.methods}, {"chain.status"})
                # An operator needs the status, and a submission is right on any node.
                self.sdk.ok("rpc", method="chain.status", params={})
                self.connect(*urls)
                [signed] = self.sign_many(1)
                same(self.sdk.ok("wait", **signed)["id"], signed["id"])
                self.connect(*urls, allow_stale=True)
                same(Decimal(self.sdk.ok("balance", **read)), self.balance(self.carol))

    def a_node_that_catches_up_is_awaited(self) -> None:
        starting = Gateway(self.nodes[WITNESS], caught_up=False)
        starting.failures["chain.status"] = [0, 503]
        self.connect(starting.url, timeout_ms=90_000)
        with ThreadPoolExecutor() as pool:
            read = pool.submit(self.sdk.ok, "balance", address=self.carol, asset="TRD")
            wait_until("the client has asked again", lambda: len(starting.methods) > 2)
            same(set(starting.methods), {"chain.status"})
            starting.status = {}
            same(Decimal(read.result()), self.balance(self.carol))

    def reads_include_the_own_writes(self) -> None:
        node = self.nodes[WITNESS]
        read = {"address": self.carol, "asset": "TRD"}
        first, second = Gateway(node), Gateway(node)
        self.connect(first.url, second.url, timeout_ms=1, request_timeout_ms=60_000)
        wait_until("the witness is healthy",
                   lambda: "result" in self.sdk.ask("balance", **read))
        height = int(self.pay("1")[0]["result"]["height"][:-1])
        assert first.connections < len(first.methods), "no connection was reused"
        first.status = second.status = {"executed_height": height - 1}
        second.methods.clear()
        # "Not found" makes the client turn to the next node.
        self.sdk.fails("RpcError", "rpc", method="block.get", params={"height": 10**9})
        self.sdk.fails("UnavailableError", "balance", f"to block {height}", **read)
        second.status = {"executed_height": height}
        wait_until("the second node answers",
                   lambda: "result" in self.sdk.ask("balance", **read))
        same([m for m in second.methods if m != "chain.status"], ["balance.get"])

    def a_subscription_leaves_a_cut_off_node(self) -> None:
        node, outage = self.nodes[WITNESS], Path("outage")
        self.connect()
        paid = self.pay("1")[0]["result"]
        cut_off = Gateway(node)
        with socket.socket() as spare:
            # It refuses connections until the relay takes it over.
            spare.bind(("127.0.0.1", 0))
            self.connect(cut_off.url, "127.0.0.1:%d" % spare.getsockname()[1])
            self.sdk.ok("subscribe", start=int(paid["height"][:-1]), count=1)
            wait_until("the stream is open", lambda: cut_off.streams)
            cut_off.status = {"quorum_reachable": False}
            wait_until("the program hears of the outage",
                       lambda: "127.0.0.1" in outage.read_text())
            same(cut_off.streams, 1)
            spare.listen()
            Relay(node, lambda _: False, listener=spare.dup())
        same(self.sdk.ok("collect")[0]["tx"], paid["id"])

    def the_command_line_chooses_a_healthy_node(self) -> None:
        node = self.nodes[WITNESS]
        sick, good = Gateway(node, caught_up=False), Gateway(node)

        def command(*words: str, nodes: str) -> list[str]:
            return [str(BUILD / "vtchain"), *words, "--chain", "trade", "--node", nodes]

        for nodes, code, says in [(f"{sick.url},{good.url}", 0, ""),
                                  (sick.url, 1, "may be out of date")]:
            same(set(sick.methods) - {"chain.status"}, set())
            done = subprocess.run(command("account", "show", self.carol, nodes=nodes),
                                  capture_output=True, text=True)
            assert done.returncode == code and says in done.stderr, done
        events = subprocess.Popen(
            command("events", "--count", "1", "--types", "transaction", "--json",
                    nodes=f"{good.url},{node}"), stdout=subprocess.PIPE)
        self.network.processes.append(events)
        wait_until("the stream is open", lambda: good.streams)
        self.connect()
        paid = self.pay("1")[0]["result"]
        good.status = {"caught_up": False}
        same(json.loads(events.communicate()[0])["data"]["tx"]["id"], paid["id"])

    def the_command_line_admits_a_lost_answer(self) -> None:
        gateway, sent = Gateway(self.nodes[WITNESS]), []

        def hang_up(raw: str) -> None:
            sent.append(raw)
            raise ConnectionResetError

        gateway.on_submit = hang_up
        for more in ((), ("--request-id", "lost")):
            said = tx_error(gateway.url, "send", self.carol, "1", "--key", ALICE, *more)
            lost = self.sdk.ok("decode", raw=sent[-1])[0]
            assert "not known yet" in said and f"--chain trade {lost}" in said, said
        assert "not known" not in tx_error("unix:" + str(Path("absent").resolve()),
                                           "submit", sent[0], status=3)

    def the_command_line_knows_a_superseded_proof(self) -> None:
        """The node takes each payment, and the gateway then ends the wait for it."""
        gateway = Gateway(self.nodes[WITNESS])
        for code in ("bad_proof", *SUPERSEDED):
            answers = [None, code]
            gateway.on_submit = lambda _: answers.pop(0)
            said = tx_error(gateway.url, "send", self.carol, "1", "--key", ALICE,
                            status=1 if code in SUPERSEDED else 5)
            assert code in said, said
            same("not known yet" in said, code not in SUPERSEDED)
        vtchain("tx", "send", self.carol, "1", "--key", ALICE,
                "--node", self.nodes[WITNESS])

    def contracts_are_called_by_interface(self):
        self.connect()
        start = self.rpc("chain.status")["final_height"] + 1
        vtchain("contract", "new", "probe", "--language", "javascript")
        shutil.copyfile(HERE / "probe.js", "probe/contract.js")
        vtchain("contract", "build", "probe")
        [package] = Path("probe/build").glob("*.vtc")
        runtime = Path(os.environ["VTCHAIN_RUNTIME_DIR"], "javascript/quickjs.wasm")
        deploy = {"key": ALICE, "package": str(package), "runtime": str(runtime),
                  "args": ["40n"], "request_id": "deployment"}
        # Two workers upload the runtime's pieces at once, and deploy one contract.
        other = Adapter(sys.argv[4])
        self.network.processes.append(other.process)
        other.ok("connect", nodes=[self.nodes[WITNESS]], chain="trade")
        with ThreadPoolExecutor() as pool:
            address, twin = pool.map(lambda sdk: sdk.ok("deploy", **deploy),
                                     [self.sdk, other])
        other.process.stdin.close()
        same((twin, other.process.wait(60)), (address, 0))
        same(self.sdk.ok("deploy", **deploy), address)
        add = {"key": ALICE, "contract": address, "method": "add"}
        events = [{"name": "Added", "fields": {"step": "2n", "paid": "15000n"}}]
        called = self.sdk.ok("call", **add, args=["2n"], amount="1.5")
        same((called["result"], called["events"]), ("42n", events))
        same(self.balance(address), Decimal("1.5"))
        same(self.sdk.ok("contract_event", contract=address, start=start), events)
        # The contract pays for its timer, whose event then comes without a receipt.
        funding = self.dry_run("tx", "send", address, "20", "TGAS")["raw"]
        self.sdk.ok("send", key=ALICE, raw=funding)
        start = self.rpc("chain.status")["final_height"] + 1
        self.sdk.ok("call", **add | {"method": "later"}, args=[])
        same(self.sdk.ok("contract_event", contract=address, start=start),
             [{"name": "Added", "fields": {"step": "0n", "paid": "0n"}}])
        sample = {"flag": True, "small": "-7n", "large": f"{-2**63}n",
                  "funds": f"{2**128 - 1}n", "huge": f"{-10**60}n", "price": "-12.50",
                  "text": "\"密\u2028\n😀", "data": "0x00ff", "holder": address,
                  "state": "closed", "list": ["1n", f"{2**53}n"], "note": None}
        same(self.sdk.ok("view", contract=address, method="echo", args=[sample]),
             sample)
        # A simulated failure is free, and one in a block costs its fee.
        gas = self.balance(self.alice, "TGAS")
        for limit, is_free in [(None, True), (10**8, False)]:
            failed = self.sdk.fails("ContractError", "call", "at most 100", **add,
                                    args=["101n"], gas_limit=limit)
            same(failed["reason"], "TooMuch")
            same(self.balance(self.alice, "TGAS") == gas, is_free)
        same(self.sdk.fails("ContractError", "view", contract=address, method="echo",
                            args=["1n"])["reason"], "TypeError")
        self.sdk.fails("InputError", "call", **add, args=[0.5])
        self.sdk.fails("InputError", "view", "echo", contract=address, method="eco",
                       args=[])
        same(self.rpc("contract.ask", address=address, method="get", args=[])["result"],
             42)
        self.call_id, self.probe = self.sdk.ok("last_signed")["id"], address

    def a_migration_is_awaited(self) -> None:
        def migrating(rows: int, **more: object) -> dict[str, object]:
            return {"status": "migrating", "migration": {
                "status": "running", "since": 1, "rows": rows, "gas_used": 9,
                "task": "rows", **more}}

        gateway = Gateway(self.nodes[WITNESS])
        # Only a migration that does not advance runs into this timeout.
        self.connect(gateway.url, timeout_ms=1, request_timeout_ms=60_000)
        same(self.sdk.ok("wait_for_migration", contract=self.probe), "0n")
        gateway.contracts = [migrating(1), migrating(2), {"skipped_rows": 3}]
        same(self.sdk.ok("wait_for_migration", contract=self.probe), "3n")
        gateway.contracts = [migrating(2)] * 2
        self.sdk.fails("UnavailableError", "wait_for_migration", "does not advance",
                       contract=self.probe)
        gateway.contracts = [migrating(2, status="stopped", row=[7], error={
            "name": "NoRate", "message": "no rate for 7", "location": ""})]
        failed = self.sdk.fails("ContractError", "wait_for_migration", "no rate for 7",
                                contract=self.probe)
        same((failed["reason"], failed["code"]), ("NoRate", "migrating"))
        self.connect()

    def actions_are_atomic(self):
        before, nonce = self.balance(self.carol), self.nonce()
        pay = {"to": self.carol, "amount": "2"}
        add = {"contract": self.probe, "method": "add"}
        self.settle(self.sdk.ok("compound", key=ALICE, ordered=True,
                                actions=[pay, add | {"args": ["3n"]}, pay]))
        same(self.sdk.fails("ContractError", "compound", key=ALICE, actions=[
            pay, add | {"args": ["101n"]}], ordered=True)["reason"], "TooMuch")
        for count in (0, 65):
            self.sdk.fails("InputError", "compound", "count", key=ALICE,
                           actions=[pay] * count)
        same((self.balance(self.carol) - before, self.nonce()), (4, nonce + 1))
        same(self.sdk.ok("view", contract=self.probe, method="get", args=[]), "45n")

    def a_sponsor_pays_fees_and_charges(self):
        key, sponsor = "newcomer.key", self.network.accounts["erin"]
        newcomer = self.sdk.ok("new_key", file=key, scheme="ed25519", password=None)
        add = {"key": key, "contract": self.probe, "method": "add", "args": ["1n"]}
        same(self.sdk.fails("RejectedError", "call", **add, sponsor=sponsor)["code"],
             "no_sponsorship")
        offer = self.dry_run("sponsor", "set", "10", "--anybody", key=ERIN)["raw"]
        self.sdk.fails("InputError", "send", "of its own", key=key, raw=offer,
                       sponsor=sponsor)
        self.sdk.ok("send", key=ERIN, raw=offer)
        self.sdk.ok("pay", key=ALICE, to=newcomer, amounts=["3"])
        same(self.pay("1", key=key)[0]["error"], "RejectedError")

        before = self.balance(sponsor, "TGAS")
        same(self.sdk.ok("call", **add, sponsor=sponsor)["result"], "46n")
        call = self.rpc("tx.get", id=self.sdk.ok("last_signed")["id"])
        one = self.pay("1", key=key, sponsor=sponsor)[0]["result"]
        two = self.sdk.ok("compound", key=key, sponsor=sponsor,
                          actions=[{"to": self.carol, "amount": "1"}] * 2)
        fees = [Decimal(done["receipt"]["fee"]) for done in (call, one, two)]
        # Each of these actions also costs 50,000 gas.
        gas = Decimal(self.rpc("chain.status")["contracts"]["gas_price"]) * 50_000
        same(fees[1:], [FEE + gas, FEE + CHARGE + 2 * gas])
        same(before - self.balance(sponsor, "TGAS"), sum(fees))
        same((self.balance(newcomer), self.balance(newcomer, "TGAS")), (0, 0))

    def an_equal_payment_gets_no_earlier_receipt(self) -> None:
        contracts = self.rpc("chain.status")["contracts"]
        gas = Decimal(contracts["gas_price"]) * 50_000
        # A sponsor makes it a compound transaction, which uses gas.
        sponsored = {"sponsor": self.network.accounts["erin"]}
        expiring = {"valid_for": 1000}
        fixed_gas = {"gas_limit": 50_000}
        for options in ({}, expiring, sponsored, sponsored | expiring,
                        sponsored | fixed_gas, sponsored | fixed_gas | expiring):
            before = self.balance(self.carol)
            with lagging_node(self.nodes[WITNESS]) as node:
                self.connect(node)
                [first] = self.pay("5", ordered=True, **options)
                self.connect(node)
                [second] = self.pay("5", ordered=True, **options)
            assert "result" in first, f"{options}: {first}"
            assert second.get("code") == "replay", f"{options}: {second}"
            # The salt costs nothing.
            same(Decimal(first["result"]["receipt"]["fee"]),
                 FEE + gas if "sponsor" in options else FEE)
            # A program that stored the second and crashed learns the same.
            stored = self.sdk.ok("last_signed")
            self.connect()
            same(self.sdk.fails("RejectedError", "wait", **stored)["code"], "replay")
            same(self.balance(self.carol) - before, 5)

    def equal_payments_are_all_paid(self) -> None:
        """Even from a node that is behind, and with nothing left for a salt."""
        before = self.balance(self.carol)
        fixed = {"sponsor": self.network.accounts["erin"], "gas_limit": 50_000}
        with lagging_node(self.nodes[WITNESS]) as node:
            for options in ({}, {}, fixed, fixed):
                self.connect(node)
                signed = self.rpc("tx.get", id=self.paid("5", **options)["id"])["tx"]
                same(int(signed["gas_limit"]), options.get("gas_limit", 0))
        self.connect()
        raw = self.dry_run("tx", "send", self.carol, "5")["raw"]
        for signed in [self.sdk.ok("sign_plainly", key=ALICE, raw=raw) for _ in "12"]:
            self.check_random_id(signed["raw"])
            self.sdk.ok("wait", **signed)
        same(self.balance(self.carol) - before, 30)

    def check_random_id(self, raw: str) -> None:
        same(guard_of(raw), RANDOM_ID)
        assert 200 < expiry_of(raw) / 1000 - time.time() <= 301, expiry_of(raw)

    def the_salt_fits_the_gas_limit(self) -> None:
        self.connect()
        # The second limit is the most that this chain allows.
        for limit, sign in ((50_000, 1), (10**8, -1)):
            paid = self.paid("1", sponsor=self.network.accounts["erin"], ordered=True,
                             gas_limit=limit)
            signed = self.rpc("tx.get", id=paid["id"])["tx"]
            assert 0 <= sign * (int(signed["gas_limit"]) - limit) < 1 << 14, signed

    def the_command_line_salts_too(self) -> None:
        pay = ["tx", "send", self.carol, "5", "--key", ALICE, "--chain", "trade",
               "--sponsor", self.network.accounts["erin"], "--valid-for", "1000"]
        with lagging_node(self.nodes[WITNESS]) as node:
            vtchain(*pay, "--node", node)
            second = subprocess.run([BUILD / "vtchain", *pay, "--node", node],
                                    capture_output=True, text=True)
        assert second.returncode == 1 and "replay" in second.stderr, second

    def the_options_choose_the_guard(self) -> None:
        self.connect()
        nonce = self.nonce()
        for options, guard in [({}, RANDOM_ID), (WITH_RANDOM_ID, RANDOM_ID),
                               ({"ordered": True}, NONCE),
                               ({"request_id": "x" * 256}, REQUEST_KEY),
                               ({"valid_for": 999}, NONCE)]:
            same(self.paid("1", **options)["repeated"], False)
            same(guard_of(self.last_raw()), guard)
        same(self.nonce(), nonce + 2)
        self.paid("1")
        self.check_random_id(self.last_raw())
        for options, blocks in [({"ordered": True}, 1000), ({"valid_for": 500}, 500)]:
            height = int(self.paid("1", **options)["height"][:-1])
            last = int(self.sdk.ok("decode", raw=self.last_raw())[3].removesuffix("n"))
            assert blocks - 100 < last - height < blocks, (last, height)
        self.paid("1", request_id="patient", request_expiry_ms=80_000_000)
        for wrong in ({"request_id": ""}, {"request_id": "密" * 86},
                      {"request_id": "a", "ordered": True},
                      {"request_id": "a", "valid_for": 9},
                      WITH_RANDOM_ID | {"ordered": True},
                      WITH_RANDOM_ID | {"valid_for": 9},
                      {"request_expiry_ms": 600_001},
                      {"request_id": "a", "request_expiry_ms": 86_400_001}):
            [reply] = self.pay("1", **wrong)
            assert reply.get("error") == "InputError", f"{wrong}: {reply}"

    def javascript_refuses_misspelt_options(self) -> None:
        if "adapter.js" not in sys.argv[4]:
            return
        for name in ("request_id", "requestID", "idempotencyKey", "Idempotency-Key",
                     "onsigned", "valid_for", "timeout"):
            [reply] = self.pay("1", stray={name: "a"})
            assert reply.get("error") == "InputError", f"{name}: {reply}"
        for options in ("order-7", 7, None, ["order-7"]):
            [reply] = self.pay("1", instead=options)
            assert reply.get("error") == "InputError", f"{options}: {reply}"
        self.paid("1", stray={"requester": "a"})

    def a_queued_send_keeps_its_timeout(self) -> None:
        stuck = Gateway(self.nodes[WITNESS])
        stuck.account = {"next_nonce": None}
        self.connect(stuck.url, timeout_ms=500, request_timeout_ms=60_000)
        replies = self.pay(*"11111", ordered=True)
        same({reply.get("error") for reply in replies}, {"UnavailableError"})
        # Whoever gets the turn names the node's fault, and the others give up.
        same({("caught up" in reply["message"], "not signed" in reply["message"])
              for reply in replies}, {(True, False), (False, True)})
        assert "tx.submit" not in stuck.methods, stuck.methods

    def a_moving_queue_outlasts_the_timeout(self) -> None:
        slow, seen = Gateway(self.nodes[WITNESS]), set()

        def delay(raw: str) -> None:
            if raw not in seen:
                seen.add(raw)
                time.sleep(0.3)

        slow.on_submit = delay
        before = self.balance(self.carol)
        # The last payment queues for at least 15 delays, or 4.5 seconds.
        self.connect(slow.url, timeout_ms=3500, request_timeout_ms=60_000)
        replies = self.pay(*["0.01"] * 16, ordered=True)
        self.connect()
        for reply in replies:
            # On a busy machine, finality may take longer than this timeout.
            if reply.get("error") == "OutcomeUnknownError":
                reply = self.sdk.ask("wait", **reply["transaction"])
            assert "result" in reply, reply
            self.settle(reply["result"])
        same((len(seen), self.balance(self.carol) - before), (16, Decimal("0.16")))

    def contend(self, interfere: Callable[[str, int], str | None],
                status: dict[str, Any] | None = None, gap: int = 0,
                timeout_ms: int = 90_000, ordered: bool = True,
                allow_stale: bool = False, **options: Any) -> tuple[str, list[int]]:
        """Pays once, while `interfere` gets each submission and its number.

        Returns "done" or the error, and the guard of the one transaction sent.
        """
        before, sent = self.balance(self.carol), []

        def on_submit(raw: str) -> str | None:
            sent.append(raw)
            return interfere(raw, len(sent))

        gateways = [Gateway(self.nodes[WITNESS], **status or {}) for _ in range(2)]
        for gateway in gateways:
            gateway.on_submit = on_submit
            gateway.account = {"next_nonce": self.nonce() + gap}
        self.connect(*(gateway.url for gateway in gateways), timeout_ms=timeout_ms,
                     request_timeout_ms=60_000, allow_stale=allow_stale)
        [reply] = self.pay("1", ordered=ordered, **options)
        same({self.last_raw()}, set(sent))
        if "result" in reply:
            same(reply["result"]["id"], self.sdk.ok("decode", raw=sent[-1])[0])
            same(self.balance(self.carol) - before, 1)
        elif reply["error"] == "RejectedError":
            same(self.balance(self.carol), before)
        result = reply["code"] if reply.get("error") == "RejectedError" else reply.get(
            "error", "done")
        return result, [*map(guard_of, dict.fromkeys(sent))]

    def take_the_nonce(self, _: str, number: int) -> None:
        if number == 1:
            self.cli("tx", "send", self.network.accounts["erin"], "1",
                     "--nonce", self.nonce())

    def take_the_nonce_and_hang_up(self, raw: str, number: int) -> None:
        self.take_the_nonce(raw, number)
        if number == 1:
            raise ConnectionResetError

    def an_order_is_signed_once(self) -> None:
        def repeat_like_a_proxy(raw: str, _: int) -> None:
            self.rpc("tx.submit", raw=raw, wait="final", timeout_ms=50_000)

        for options in ({}, {"asynchronous": True}):
            same(self.contend(self.take_the_nonce, **options), ("replay", [NONCE]))
            for interfere in (self.take_the_nonce, repeat_like_a_proxy):
                same(self.contend(interfere, ordered=False, **options),
                     ("done", [RANDOM_ID]))
        same(self.contend(repeat_like_a_proxy), ("done", [NONCE]))
        for code in ("replay", "pool_underpriced", "request_expired"):
            same(self.contend(lambda *_: code, ordered=False), (code, [RANDOM_ID]))

    def a_failed_submission_is_no_success(self) -> None:
        if sys.argv[2].endswith(".c"):  # It has no function that only submits.
            return
        self.connect()
        raw = self.dry_run("asset", "register", "ZINC", "--name", "Zinc")["raw"]
        first, second = (self.sdk.ok("sign_plainly", key=ALICE, raw=raw) for _ in "12")
        same(self.sdk.ok("submit", **first), first["id"])
        same(self.sdk.fails("ExecutionError", "submit", **second)["code"],
             "asset_exists")

    def an_undecided_nonce_is_not_replaced(self) -> None:
        before = self.balance(self.carol)

        def run_but(*answers: str) -> Callable[[str, int], str | None]:
            """The payment runs, whatever the client is told."""
            def interfere(raw: str, number: int) -> str | None:
                self.rpc("tx.submit", raw=raw, wait="final", timeout_ms=50_000)
                answer = answers[min(number, len(answers)) - 1]
                if answer == "lost":
                    raise ConnectionResetError
                return answer or None
            return interfere

        same(self.contend(run_but("lost", "")), ("done", [NONCE]))
        # Behind one gateway, a pruned node refuses and a full one answers the rest.
        same(self.contend(run_but("lost", "replay", "")), ("done", [NONCE]))
        pruned_node = {"status": {"first_height": 2}, "timeout_ms": 600}
        same(self.contend(run_but("lost", "replay"), **pruned_node),
             ("OutcomeUnknownError", [NONCE]))
        # A node that is still catching up does not know the transaction either.
        same(self.contend(run_but("lost", "replay"), {"caught_up": False},
                          timeout_ms=600, allow_stale=True),
             ("OutcomeUnknownError", [NONCE]))
        # A lost answer is remembered through later refusals.
        doubts = "lost", "pool_underpriced", "replay"
        same(self.contend(run_but(*doubts), **pruned_node),
             ("OutcomeUnknownError", [NONCE]))
        same(self.contend(run_but(*doubts, ""), {"first_height": 2}), ("done", [NONCE]))
        same(self.contend(run_but("", "replay"), wait="executed", **pruned_node),
             ("OutcomeUnknownError", [NONCE]))
        same(self.contend(lambda *_: "pool_underpriced", timeout_ms=300),
             ("pool_underpriced", [NONCE]))
        same(self.balance(self.carol) - before, 7)

    def a_cancelled_payment_is_not_made(self) -> None:
        rejected = "replay", [NONCE]
        same(self.contend(self.take_the_nonce_and_hang_up), rejected)
        for options in ({}, {"asynchronous": True}):
            filler, rival = self.filler_and_rival(2 * FEE)

            def displace(_: str, number: int) -> None:
                if number == 2:
                    self.submit_to(WITNESS, rival)
                    self.submit_to(WITNESS, filler)

            same(self.contend(displace, gap=1, **options), rejected)

    def filler_and_rival(self, fee: Decimal) -> tuple[str, str]:
        """The rival, and a payment with its nonce, wait until the filler is sent."""
        send = "tx", "send", self.network.accounts["erin"]
        rival = self.dry_run(*send, "2", "--fee", fee, "--nonce", self.nonce() + 1)
        return self.dry_run(*send, "1", "--nonce", self.nonce())["raw"], rival["raw"]

    def submit_to(self, node: int, raw: str) -> None:
        # A competing transaction may have reached this node first.
        with suppress(AssertionError):
            self.network.post(node, "tx.submit", {"chain": "trade", "raw": raw})

    def rivals_in_the_mempools_cost_no_second_payment(self) -> None:
        filler, rival = self.filler_and_rival(FEE)

        same(self.contend(lambda *_: self.submit_to(WITNESS, rival), gap=1),
             ("pool_underpriced", [NONCE]))
        for raw in (filler, rival):
            self.rpc("tx.submit", raw=raw, wait="final", timeout_ms=50_000)
        filler, rival = self.filler_and_rival(FEE)

        def race(raw: str, number: int) -> None:
            if number == 1:
                with ThreadPoolExecutor() as pool:
                    list(pool.map(self.submit_to, [WITNESS, 0], [raw, rival]))
                self.submit_to(0, filler)

        # Either transaction may win, and `contend` checks the balance.
        assert self.contend(race, gap=1) in [
            (result, [NONCE]) for result in ("done", "replay", "pool_underpriced")]
        self.share_a_key(0)

    def share_a_key(self, node: int) -> None:
        """Two programs pay at once, through the witness and `node`, and all succeed."""
        before = self.balance(self.carol)
        other = Adapter(sys.argv[4])
        self.network.processes.append(other.process)
        other.ok("connect", nodes=[self.nodes[node]], chain="trade", timeout_ms=90_000)
        self.connect(timeout_ms=90_000)
        with ThreadPoolExecutor() as pool:
            replies = sum(pool.map(lambda sdk: sdk.ok(
                "pay", key=ALICE, to=self.carol, amounts=["1"] * 10),
                [self.sdk, other]), [])
        other.process.stdin.close()
        assert all("result" in reply for reply in replies), replies
        self.settle(*(reply["result"] for reply in replies))
        same((self.balance(self.carol) - before, other.process.wait(60)), (20, 0))

    def a_request_is_paid_once(self) -> None:
        self.connect()
        before = self.balance(self.carol)
        order = {"request_id": "订单 1", "memo": "one"}
        first = self.paid("2", **order)
        for asynchronous in (False, True):
            again = self.paid("2", **order, request_expiry_ms=60_000,
                              asynchronous=asynchronous)
            same(again, first | {"repeated": True})
            for amount, memo in [("3", "one"), ("2", "two")]:
                [other] = self.pay(amount, **order | {"memo": memo},
                                   asynchronous=asynchronous)
                same((other.get("error"), other.get("code")),
                     ("RejectedError", "request_conflict"))
        by_cli = self.cli("tx", "send", self.carol, "2", "--memo", "one",
                          "--request-id", order["request_id"])
        same((by_cli["id"], by_cli["repeated"]), (first["id"], True))
        # A refusal does not use the key up, and concurrent attempts are one payment.
        same(self.pay("9999999", request_id="two")[0].get("code"), "no_funds")
        same(len({r["result"]["id"] for r in self.pay(*"111", request_id="two")}), 1)
        # Without a key, equal payments are separate, whatever answers are lost.
        self.connect(Relay(self.nodes[WITNESS], lambda number: number <= 3).address)
        replies = self.pay(*"1111", asynchronous=True)
        same(len({reply["result"]["id"] for reply in replies}), 4)
        same(self.balance(self.carol) - before, 7)

    def a_random_id_begins_with_its_expiry_and_is_proven(self) -> None:
        self.connect()
        tx = self.rpc("tx.get", id=self.paid("1", **WITH_RANDOM_ID)["id"])["tx"]
        same(tx["request_id"][:8], f"{tx['request_expires_ms'] % 2**32:08x}")
        name = {"sender": tx["sender"], "id": tx["request_id"], "proof": True}
        wait_until("a proof", lambda: self.rpc("ledger.request", **name)["value"])
        found = self.rpc("ledger.request", **name)
        same(self.sdk.ok("verify_request", address=tx["sender"], id=tx["request_id"],
                         proof=found["proof"], root=found["state_root"]), tx["id"])

    def a_freeze_is_proven(self) -> None:
        """Its key leaves out the first byte of the address."""
        lead = f"{self.alice}/LEAD"
        self.cli("asset", "register", "LEAD", "--name", "Lead", "--controls", "freeze")
        self.cli("asset", "freeze", self.carol, lead, "--reason", "case 7")
        asset = vtchain("asset", "show", lead, "--chain", "trade",
                        "--node", self.nodes[WITNESS])["id"]
        name = {"asset": asset, "address": self.carol, "proof": True}
        wait_until("a proof", lambda: self.rpc("bank.holder", **name)["value"])
        found = self.rpc("bank.holder", **name)
        same(self.sdk.ok("verify_holder", address=self.carol, id=asset,
                         proof=found["proof"], root=found["state_root"]), "case 7")

    def attempts_at_one_moment_differ(self) -> None:
        """The clock stands still, so only the salt can give the attempts their ids."""
        ahead_ms = int(time.time() * 1000) + 120_000
        self.connect(Gateway(self.nodes[WITNESS], final_time_ms=ahead_ms).url)
        same([self.paid("1", request_id="twin")["repeated"] for _ in range(2)],
             [False, True])
        expiries = set()
        for _ in range(3):
            self.sdk.ok("call", key=ALICE, contract=self.probe, method="add",
                        args=["0n"], gas_limit=10**8, request_id="twin call")
            expiries.add(expiry_of(self.sdk.ok("last_signed")["raw"]) - ahead_ms)
        assert len(expiries) > 1 and min(expiries) >= 270_000, expiries

    def a_repeat_reports_the_first_attempt(self) -> None:
        """The first attempts spend everything, so that new ones would fail."""
        self.connect()
        key = "spender.key"
        spender = self.sdk.ok("new_key", file=key, scheme="ed25519", password=None)
        self.cli("tx", "send", spender, "3")
        self.cli("tx", "send", spender, "20", "TGAS")
        add = {"key": key, "contract": self.probe, "method": "add"}
        call = add | {"args": ["0n"], "amount": "1", "request_id": "call"}
        failing = add | {"args": ["101n"], "request_id": "failing"}
        compound = {"key": key, "request_id": "compound",
                    "actions": [{"to": self.carol, "amount": "0.5"}] * 2}
        called = self.sdk.ok("call", **call)
        combined = self.sdk.ok("compound", **compound)
        self.sdk.fails("ContractError", "call", **failing, gas_limit=10**8)
        paid = self.paid("1", key=key, request_id="payment")
        self.cli("tx", "send", self.alice, self.balance(spender, "TGAS") - FEE, "TGAS",
                 key=f"./{key}")
        same((self.balance(spender), self.balance(spender, "TGAS")), (0, 0))

        later = {"request_expiry_ms": 60_000}
        again = self.sdk.ok("call", **call, **later)
        same((again["result"], again["events"]), (called["result"], called["events"]))
        same(self.sdk.ok("compound", **compound, **later),
             combined | {"repeated": True})
        same(self.paid("1", key=key, request_id="payment", **later),
             paid | {"repeated": True})
        same(self.sdk.fails("ContractError", "call", **failing, **later)["reason"],
             "TooMuch")
        # With an unused key, a failed simulation is just that.
        same(self.sdk.fails("ContractError", "compound",
                            **compound | {"request_id": "new"})["code"], "no_funds")

        raw = self.dry_run("asset", "register", "GOLD", "--name", "Gold")["raw"]
        gas_after = []
        for options in ({}, later):
            same(self.sdk.fails("ExecutionError", "send", key=ALICE, raw=raw, **options,
                                request_id="gold")["code"], "asset_exists")
            gas_after.append(self.balance(self.alice, "TGAS"))
        same(*gas_after)

    def requests_expire_by_the_time_of_the_chain(self) -> None:
        before, gateway = self.balance(self.carol), Gateway(self.nodes[WITNESS])
        attempts: list[str] = []

        def delay_the_first(raw: str) -> None:
            attempts.append(raw)
            if len(attempts) == 1:
                time.sleep(max(0, expiry_of(raw) / 1000 - time.time()) + 0.01)

        gateway.on_submit = delay_the_first
        self.connect(gateway.url, timeout_ms=90_000)
        assert not self.paid("1", request_id="late", request_expiry_ms=1500)["repeated"]
        assert expiry_of(attempts[-1]) > expiry_of(attempts[0]), "it did not sign again"

        raw = self.dry_run("tx", "send", self.carol, "1", "--request-id", "old")["raw"]
        expiry = raw[2 * EXPIRY_AT:][:16]
        past = expiry_of(attempts[0]).to_bytes(8, "little").hex()
        stale = self.sdk.ok("sign", key=ALICE, raw=raw.replace(expiry, past))
        same(self.sdk.fails("RejectedError", "wait", **stale)["code"],
             "request_expired")

        # To the client, the node is two minutes ahead.
        ahead_ms = int(time.time() * 1000) + 120_000
        gateway.status, gateway.clock_offset = {"final_time_ms": ahead_ms}, 120
        self.connect(gateway.url)
        self.paid("1", request_id="early")
        assert 298_000 <= expiry_of(attempts[-1]) - ahead_ms < 400_000, attempts[-1]
        # The chain has been idle for a day.
        gateway.status["final_time_ms"] -= 86_400_000
        gateway.clock_offset = 0
        gateway.on_submit = lambda _: gateway.status.clear()
        self.connect(gateway.url)
        self.paid("1", **WITH_RANDOM_ID)
        same(self.balance(self.carol) - before, 3)

    def a_node_far_ahead_gets_no_expiry(self) -> None:
        node, lead = self.nodes[WITNESS], 3 * 3600
        by_clock = Gateway(node)
        by_clock.clock_offset = lead
        by_block = Gateway(node, final_time_ms=int(time.time() + lead) * 1000)
        for gateway, options in [(by_clock, {"request_id": "ahead"}),
                                 (by_block, WITH_RANDOM_ID)]:
            self.connect(gateway.url)
            [reply] = self.pay("1", **options)
            same(reply.get("error"), "AccessError")
            assert "minutes ahead of this machine's" in reply["message"], reply
            assert "tx.submit" not in gateway.methods
        self.connect(by_clock.url, node)
        self.paid("1", request_id="ahead")
        assert expiry_of(self.last_raw()) <= (time.time() + 301) * 1000
        # A nonce needs no time, and an hour is within the tolerance.
        self.connect(by_clock.url)
        self.paid("1", ordered=True)
        by_clock.clock_offset = 3600
        self.connect(by_clock.url)
        assert self.paid("1", request_id="ahead")["repeated"]

    def an_overlong_expiry_is_named(self) -> None:
        """Such bytes become valid later, so they must not count as rejected."""
        raw = self.dry_run("tx", "send", self.carol, "1", "--request-id", "far")["raw"]
        far = (expiry_of(raw) + 2 * 86_400_000).to_bytes(8, "little").hex()
        signed = self.sdk.ok("sign", key=ALICE,
                             raw=raw.replace(raw[2 * EXPIRY_AT:][:16], far))
        self.connect(timeout_ms=1, request_timeout_ms=60_000)
        self.sdk.fails("OutcomeUnknownError", "wait",
                       "cannot run until that is at most 86400 s", **signed)

    def an_open_request_is_never_called_rejected(self) -> None:
        before, node = self.balance(self.carol), self.nodes[WITNESS]
        hurried = {"timeout_ms": 1, "request_timeout_ms": 60_000}
        gateway = Gateway(node)
        for code in ("request_pending", "request_forgotten"):
            gateway.on_submit = lambda _: code
            self.connect(gateway.url, **hurried)
            [reply] = self.pay("1", request_id="open")
            same(reply.get("error"), "OutcomeUnknownError")
        # One node takes it and its answer is lost; the next one refuses it.
        gateway.on_submit = lambda _: "no_fee_funds"
        for options in ({}, {"ordered": True},
                        {"request_id": "open", "asynchronous": True}):
            self.connect(Relay(node, lambda _: True).address, gateway.url, **hurried)
            [lost] = self.pay("1", **options)
            same(lost.get("error"), "OutcomeUnknownError")
            self.connect()
            same(self.sdk.ok("wait", **lost["transaction"])["id"],
                 lost["transaction"]["id"])
        same(self.balance(self.carol) - before, 3)

    def a_superseded_proof_ends_the_wait(self) -> None:
        """`wait` must assume that some node holds the transaction."""
        held = self.dry_run("tx", "send", self.carol, "1")
        gateway = Gateway(self.nodes[WITNESS], first_height=2)
        for code in SUPERSEDED:
            gateway.on_submit = lambda _: code
            self.connect(gateway.url, timeout_ms=90_000, request_timeout_ms=60_000)
            gateway.methods.clear()
            reply = self.sdk.fails("RejectedError", "wait",
                                   id=held["id"], raw=held["raw"])
            same((reply["code"], gateway.methods.count("tx.submit")), (code, 1))

    def a_light_node_proves_no_replay(self) -> None:
        nonce = self.rpc("account.get", "main", address=self.alice)["nonce"]
        pay = ["tx", "send", self.carol, "--key", ALICE, "--node", self.nodes[WITNESS],
               "--nonce", nonce]
        rival = vtchain(*pay, "1", "--dry-run")
        vtchain(*pay, "2")
        light = self.network.start_light(WITNESS)
        for node, error in [(light, "OutcomeUnknownError"),
                            (self.nodes[WITNESS], "RejectedError")]:
            self.sdk.ok("connect", nodes=[node], chain="main", timeout_ms=1,
                        request_timeout_ms=60_000)
            self.sdk.fails(error, "wait", id=rival["id"], raw=rival["raw"])

    def multisig_files_work_both_ways(self) -> None:
        self.connect()
        before, account = self.balance(self.carol), "./board.account"
        bob, carol, dave = (f"net/keys/{name}.key" for name in ("bob", "carol", "dave"))
        board = vtchain("key", "multisig", account, ALICE, bob, carol,
                        "--threshold", 2)["address"]
        same(self.sdk.ok("multisig_address", account=account), board)
        self.cli("tx", "send", board, "10")
        self.cli("tx", "send", board, "1", "TGAS")

        self.sdk.ok("multisig_propose", account=account, to=self.carol, amount="1",
                    out="sdk.tx")
        # Two equal proposals differ, and each leaves a day to collect the signatures.
        self.sdk.ok("multisig_propose", account=account, to=self.carol, amount="1",
                    out="equal.tx")
        # The retry of a key must expire before the ledger forgets the first attempt.
        self.sdk.ok("multisig_propose", account=account, to=self.carol, amount="1",
                    out="keyed.tx", request_id="order-1")
        (*_, first, _, expiry), (*_, second, _, _), (*_, keyed_expiry) = (self.sdk.ok(
            "decode", raw=json.loads(Path(file).read_text())["unsigned"] + "00" * 4)
            for file in ("sdk.tx", "equal.tx", "keyed.tx"))
        assert first != second, first
        assert 86_000 < int(expiry.removesuffix("n")) / 1000 - time.time() < 86_400
        assert 0 < int(keyed_expiry.removesuffix("n")) / 1000 - time.time() < 310
        self.sdk.ok("multisig_sign", file="sdk.tx", key=carol, out="sdk-carol.part")
        vtchain("tx", "sign", "sdk.tx", "--key", ALICE, "--out", "sdk-alice.part")
        combined = vtchain("tx", "combine", "sdk.tx", "sdk-carol.part",
                           "sdk-alice.part")
        vtchain("tx", "submit", combined["raw"], "--chain", "trade",
                "--node", self.nodes[WITNESS])

        self.cli("tx", "send", self.carol, "2", "--unsigned", "cli.tx",
                 "--request-id", "board 1", key=account)
        for name, key in [("alice", ALICE), ("carol", carol)]:
            self.sdk.ok("multisig_sign", file="cli.tx", key=key, out=f"{name}.part")
        vtchain("tx", "sign", "cli.tx", "--key", bob, "--out", "bob.part")
        part = json.loads(Path("bob.part").read_text())
        Path("forged.part").write_text(
            json.dumps(part | {"signature": flip(part["signature"], 100)}))
        for wrong in ([], ["alice.part"], ["sdk-carol.part"], ["forged.part"]):
            self.sdk.fails("InputError", "multisig_send",
                           files=["cli.tx", "alice.part", *wrong])
        self.sdk.fails("InputError", "multisig_sign", file="cli.tx", key=dave, out="x")
        self.sdk.ok("multisig_send",
                    files=["cli.tx", "carol.part", "bob.part", "alice.part"])

        pay = {"account": account, "to": self.carol, "amount": "4"}
        for keys in ([bob], [bob, bob], [bob, dave]):
            self.sdk.fails("InputError", "multisig_pay", **pay, keys=keys)
        paid = self.sdk.ok("multisig_pay", **pay, keys=[carol, ALICE, bob])
        same(Decimal(paid["receipt"]["fee"]), 2 * FEE - CHARGE)
        same((self.balance(self.carol) - before, self.balance(board)), (7, 3))
        self.board = board

    def bad_multisig_files_are_refused(self) -> None:
        text, bad = Path("board.account").read_text(), Path("bad.json")
        good = json.loads(text)
        keys = good["account"]["keys"]
        changes = [{"threshold": 0}, {"threshold": 4}, {"threshold": "two"},
                   {"keys": keys[:1], "threshold": 1}, {"keys": keys + keys[:1]},
                   {"keys": keys + ["ab"]}, {"keys": None}, {"scheme": "rsa"}]
        # No point of secp256k1 has the x 5, and none of Ed25519 has the y 2.
        changes += [{"address": self.alice}, {"address": "nobody"},
                    {"keys": keys + [f"{5:064x}"]}]
        edwards = {"scheme": "ed25519", "keys": [
            vtchain("key", "new", f"./member{number}.key", "--scheme", "ed25519",
                    "--no-password")["public_key"] for number in range(3)]}
        # The C SDK checks keys as the node does, which leaves this to verification.
        if not sys.argv[2].endswith(".c"):
            changes.append(edwards | {"keys": edwards["keys"] + ["02" + "00" * 31]})
        # A stated address would give every other change away.
        del good["account"]["address"]
        for change in {}, edwards:
            bad.write_text(json.dumps(good | {"account": good["account"] | change}))
            self.sdk.ok("multisig_address", account=str(bad))
        texts = [json.dumps(good | {"account": good["account"] | c}) for c in changes]
        texts += [json.dumps(good | {"format": "other"}), text + " " * (2 << 20), "[]",
                  *(text[:end] for end in range(0, len(text) - 2, 41))]
        for damaged in texts:
            bad.write_text(damaged)
            reply = self.sdk.ask("multisig_address", account=str(bad))
            assert reply.get("error") == "InputError", f"{damaged[:500]}: {reply}"
        # The bytes must be those of the account that the file shows to its signer.
        proposal = json.loads(Path("cli.tx").read_text())
        bad.write_text(json.dumps(proposal).replace('"threshold": 2', '"threshold": 3'))
        self.sdk.fails("InputError", "multisig_sign", file=str(bad), key=ALICE, out="x")

    def damaged_multisig_files_are_refused_or_read_rightly(self) -> None:
        rng, bad, out = random.Random(1), Path("bad.json"), Path("bad.part")
        proposal = json.loads(Path("cli.tx").read_text())
        signed_id = json.loads(Path("alice.part").read_text())["id"]
        address = self.sdk.ok("multisig_address", account="board.account")

        def ask(name: str, op: str, **args: object) -> dict[str, object] | None:
            text = Path(name).read_text()
            at, insert = rng.randrange(len(text)), rng.choice(["", *'"[{0a,-.é\0'])
            damaged = text[:at] + insert + text[at + rng.randrange(2):]
            bad.write_bytes(damaged.encode())
            reply = self.sdk.ask(op, **args)
            assert reply.get("error") in (None, "InputError"), (damaged, reply)
            return None if "error" in reply else reply

        for _ in range(100):
            if reply := ask("board.account", "multisig_address", account=str(bad)):
                same(reply["result"], address)
            out.unlink(missing_ok=True)
            if ask("cli.tx", "multisig_sign", file=str(bad), key=ALICE, out=str(out)):
                same(json.loads(out.read_text())["id"] == signed_id,
                     proposal["unsigned"].encode() in bad.read_bytes())
            # No damage turns one member's signature into that of a second one.
            assert not ask("alice.part", "multisig_send",
                           files=["cli.tx", "alice.part", str(bad)])

    def statement(self, **query: object) -> list[Decimal]:
        found = self.sdk.ok("statement", **{"address": self.board} | query)
        return [*map(Decimal, (found["opening"], *found["amounts"], found["closing"]))]

    def await_the_coordinator(self) -> None:
        height = self.rpc("chain.status")["final_height"]
        wait_until("the coordinator has caught up", lambda: height <= self.network.post(
            0, "chain.status", {"chain": "trade"})["executed_height"])

    def statements_are_complete(self) -> None:
        self.await_the_coordinator()
        self.connect(self.nodes[WITNESS], self.nodes[0])
        for size in (1, 3, 4):
            same(self.statement(page_size=size), BOARD_STATEMENT)
        fee = 2 * FEE - CHARGE
        same(self.statement(asset="TGAS"), [0, 1, *[-fee] * 3, 1 - 3 * fee])
        same(self.statement(address=self.network.accounts["bob"]), [2_000_000] * 2)
        whole = self.network.post(0, "account.statement",
                                  {"chain": "trade", "address": self.board})
        _, second, _, fourth = (int(entry["time_ms"]) for entry in whole["entries"])
        for period, expected in [
                ({"from_ms": second}, [10, -1, -2, -4, 3]),
                ({"to_ms": fourth}, [0, 10, -1, -2, 7]),
                ({"from_ms": second, "to_ms": fourth}, [10, -1, -2, 7]),
                ({"from_ms": second + 1, "to_ms": second + 1}, [9, 9])]:
            same(self.statement(page_size=1, **period), expected)
        self.connect()
        assert "coordinator" in self.sdk.ask("statement", address=self.board)["message"]
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            dead = f"127.0.0.1:{closed.getsockname()[1]}"
            reworded = Gateway(self.nodes[WITNESS])
            reworded.error_message = "only the reason tells"
            self.connect(f"http://{dead}", reworded.url, timeout_ms=300)
            self.sdk.fails("UnavailableError", "statement", dead, address=self.board)

    def statements_survive_changes_between_pages(self) -> None:
        gateway = Gateway(self.nodes[0])
        first_height = int(self.network.post(0, "account.statement", {
            "chain": "trade", "address": self.board})["entries"][0]["height"])

        def read_with(change: dict[str, object], *others: str) -> None:
            changed = []

            def change_later_pages(params: dict[str, object],
                                   page: dict[str, object]) -> None:
                if params.get("page"):
                    page |= change
                    changed.append(page)

            gateway.on_statement = change_later_pages
            self.connect(gateway.url, *others)
            same(self.statement(page_size=1), BOARD_STATEMENT)
            assert changed, "the client did not ask the first node"

        for fault in ({"height": first_height}, {"opening": "11"},
                      {"complete_from": first_height + 1}):
            read_with(fault | {"entries": [], "next": None}, self.nodes[0])
        # Pruning does no harm up to the block of the last entry that was read.
        read_with({"complete_from": first_height})

        def pay_meanwhile(*_: object) -> None:
            gateway.on_statement = lambda *_: None
            self.cli("tx", "send", self.board, "5")
            self.await_the_coordinator()

        gateway.on_statement = pay_meanwhile
        same(self.statement(page_size=1), BOARD_STATEMENT)
        same(self.statement(), [*BOARD_STATEMENT[:-1], 5, 8])

    def python_passes_its_own_checks(self) -> None:
        if sys.argv[2].endswith(".py"):
            subprocess.run([sys.executable, HERE.parent / "python/tests/checks.py",
                            self.nodes[WITNESS], self.nodes[0], self.probe], check=True)

    def markets_and_invoices_are_reached(self):
        def send(key, *command):
            raw = self.dry_run(*command, key=key)["raw"]
            self.settle(self.sdk.ok("send", key=key, raw=raw))

        def ask(method, **params):
            return self.sdk.ok("rpc", method=method, params=params)

        self.connect()
        merchant = self.network.accounts["erin"]
        self.cli("exchange", "sell", "3", "TRD", "--for", "TGAS", "--price", "0.5")
        send(ERIN, "invoices", "create", "1", "TRD", "--reference", "订单 7")
        self.cli("invoices", "pay", merchant, "订单 7", "--with", "TGAS", key=ERIN)
        invoice = ask("invoices.get", merchant=merchant, reference="订单 7")["value"]
        same((invoice["state"], Decimal(invoice["amount"])), ("paid", 1))
        pair = {"base": "TRD", "quote": "TGAS"}
        same(Decimal(ask("exchange.ticker", **pair)["ask"]), Decimal("0.5"))
        [level] = ask("exchange.depth", **pair)["asks"]
        same(Decimal(level["quantity"]), 2)
        [trade] = ask("exchange.trades", **pair)["trades"]
        same((trade["side"], Decimal(trade["quantity"])), ("buy", 1))
        [candle] = ask("exchange.candles", market=1, seconds=60)["items"]
        same(Decimal(candle["close"]), Decimal("0.5"))

    def proofs_are_checked(self):
        paid = self.pay("1", "2", "3", wait="executed")[1]["result"]["id"]
        ordered = vtchain("tx", "send", self.carol, "1", "--request-id", "order-1001",
                          "--key", ALICE, "--chain", "trade", "--wait", "executed",
                          "--node", self.nodes[WITNESS])["id"]
        for tx in (self.call_id, ordered, paid):
            proof = self.rpc("tx.proof", id=tx)
            block = self.rpc("block.get", height=proof["height"] + 1)
            claim = {"proof": proof, "block": block["id"]}
            if tx == self.call_id:
                same(self.sdk.fails("ExecutionError", "verify_transaction", "failed",
                                    **claim)["code"], "run_reverted")
            else:
                same(self.sdk.ok("verify_transaction", **claim),
                     {"id": tx, "code": "done"})
            same(self.sdk.ok("verify_inclusion", **claim), tx)
            # Leaving the receipt out must not hide a failure.
            bare = {"proof": {k: v for k, v in proof.items() if k != "executed"},
                    "block": block["parent"]}
            self.sdk.fails("ProofError", "verify_transaction", "no receipt", **bare)
            same(self.sdk.ok("verify_inclusion", **bare), tx)
        executed = proof["executed"]
        for change in [{"tx": flip(proof["tx"], len(proof["tx"]) - 1)},
                       {"id": self.call_id}, {"executed": executed | {"code": 10}},
                       {"executed": executed | {"path": executed["path"] + [paid]}},
                       {"block": proof["block"] | {"index": 99}}, {"block": {}}]:
            self.sdk.fails("ProofError", "verify_transaction", proof=proof | change,
                           block=block["id"])
        self.sdk.fails("ProofError", "verify_transaction", proof=proof,
                       block=block["parent"])
        for address in (self.carol, self.network.accounts["dave"]):
            found = self.rpc("account.get", address=address, proof=True)
            claim = {"address": address, "root": found["state_root"]}
            token = self.balance(address) * 10**4
            same(self.sdk.ok("verify_account", **claim, proof=found["proof"]),
                 f"{token:.0f}n" if token else None)
            for position in range(0, len(found["proof"]), 37):
                self.sdk.fails("ProofError", "verify_account", **claim,
                               proof=flip(found["proof"], position))
            self.sdk.fails("ProofError", "verify_account", proof=found["proof"],
                           **claim | {"address": self.alice})

    def tls_and_tokens_are_honoured(self):
        url, token = f"https://{self.nodes[3]}", Path("token").read_text()
        status = {"method": "chain.status", "params": {}}
        for options, says in [({"token": token}, "TLS"), ({"ca": CA}, ""),
                              ({"ca": CA, "token": token[:-5] + "0000"}, "401")]:
            self.connect(url, **options)
            reply = self.sdk.ask("rpc", **status)
            # To a caller without rights, the chain does not exist.
            same(reply.get("error"), "AccessError" if says else "RpcError")
            assert says in reply["message"], reply
        self.connect(url, ca=CA, certificate="net/node2/node.crt",
                     certificate_key="net/node2/tls.key")
        same(self.sdk.ok("rpc", **status)["name"], "trade")
        self.connect(url, ca=CA, token=token)
        wait_until("node4 has caught up", lambda: self.sdk.ok(
            "rpc", method="account.get", params={"address": self.alice}
        )["nonce"] == f"{self.nonce()}n")
        paid = self.pay("1")[0]["result"]
        self.sdk.ok("subscribe", start=int(paid["height"][:-1]), count=1)
        same(self.sdk.ok("collect")[0]["tx"], paid["id"])
        self.settle(paid)
        batch = self.sign_many(2)
        same(self.submit_many(batch), [None] * 2)
        self.settle(self.sdk.ok("wait", **batch[-1]))
        # This is the witness, under a name that no client takes for loopback.
        disguised = self.nodes[WITNESS].replace("127.0.0.1", "[::ffff:127.0.0.1]")
        self.sdk.fails("InputError", "connect", "https", chain="trade", token=token,
                       nodes=[f"http://{disguised}"])

    def archives_are_followed(self):
        def ask(url, method):
            self.connect(url, ca=CA, token=pruned.TOKEN, allow_stale=True)
            params = {"id": pruned.TX} if method == "tx.get" else {}
            return str(self.sdk.ask("rpc", method=method, params=params))

        pruned.check(ask)

    def arguments_are_canonical(self) -> None:
        """Otherwise one call under one key would be a conflict between clients."""
        self.connect()
        sample = {"list": [f"{1 - 2**53}n", f"{2**53}n", "-0"], "state": "open",
                  "holder": self.alice.upper(), "data": "00FF", "price": "-01.50",
                  "text": "\"ä\u2028\n\x1f\x7f\\n</😀", "huge": "-5n", "funds": "6n",
                  "large": "007", "small": "-7n", "flag": False}
        self.sdk.ok("call", key=ALICE, contract=self.probe, method="take", args=[
            sample, [None, "01" + "00" * 31, "AB" * 32, "TRD"], ["-0.00", "3n"]])
        plain = sample | {"list": [], "huge": 0, "funds": 0, "small": 0}
        holder = self.rpc("contract.ask", address=self.probe, method="echo",
                          args=[plain])["result"]["holder"]
        expected = (
            '["take",{"flag":false,"small":-7,"large":7,"funds":"6","huge":"-5",'
            '"price":"-1.50","text":"\\"ä\u2028\\u000a\\u001f\x7f\\\\n</😀",'
            f'"data":"00ff","holder":"{holder}","state":"open",'
            f'"list":[{1 - 2**53},"{2**53}",0],"note":null}},'
            f'["TRD","TGAS","{"ab" * 32}","TRD"],["0.00","3"],null]')
        raw = bytes.fromhex(self.last_raw())
        assert expected.encode() in raw, raw
        # The node writes the same, and the contract sees the scale of a decimal.
        record = expected[len('["take",'):expected.index("}") + 1]
        for given in record, record.replace("-1.50", "-1.5"):
            echoed = self.rpc("contract.ask", address=self.probe,
                              input=f'["echo",{given}]'.encode().hex())
            same(bytes.fromhex(echoed["output"]).decode(), given)

    def a_retired_contract_is_named(self) -> None:
        self.connect()
        self.cli("contract", "retire", self.probe)
        self.sdk.fails("InputError", "call", "is retired", key=ALICE,
                       contract=self.probe, method="later", args=[])

    def fund(self, address: str) -> None:
        self.cli("tx", "send", address, "100")
        self.cli("tx", "send", address, "1", "TGAS")

    def send_key_kind(self, kind: str, new: str, key: str) -> None:
        """The SDK builds the kind's record from a vector that gets another address."""
        [row] = (row for row in WIRE["form_1_transactions"] if row["name"] == kind)
        payload = self.sdk.ok("address", text=new)[2:]
        self.sdk.ok("send", key=key,
                    raw=row["encoded"].replace(row["payload"], payload))

    def a_new_key_signs_for_its_account(self) -> None:
        self.connect()
        account, new = (vtchain("key", "new", file, "--no-password")["address"]
                        for file in ("./old.key", "./new.key"))
        self.fund(account)
        key = f"new.key@{account}"
        same(self.pay("1", key=key)[0]["error"], "RejectedError")
        self.send_key_kind("key_offer", new, "old.key")
        self.send_key_kind("key_accept", new, key)
        same(self.pay("1", key="old.key")[0]["error"], "RejectedError")
        for options in ({}, {"ordered": True}, {"request_id": "after the rotation"}):
            paid = self.paid("1", key=key, wait="executed", **options)["id"]
        same((self.balance(account), self.balance(new)), (97, 0))
        proof = self.rpc("tx.proof", id=paid)
        block = self.rpc("block.get", height=proof["height"] + 1)
        same(self.sdk.ok("verify_transaction", proof=proof, block=block["id"]),
             {"id": paid, "code": "done"})
        found = self.rpc("account.get", address=account, proof=True)
        same(self.sdk.ok("verify_account", address=account, proof=found["proof"],
                         root=found["state_root"]), "970000n")

    def errors_name_their_cause(self) -> None:
        self.connect()
        actions = [{"to": self.carol, "amount": n} for n in ("1", "1000000000")]
        code = self.pay("1000000000")[0]
        for options in ({}, {"gas_limit": 1_000_000}):
            self.sdk.fails("ContractError", "compound",
                           f"ActionFailed: action 2 failed: {code['message']}",
                           key=ALICE, actions=actions, **options)
        poor = vtchain("key", "new", "./poor.key", "--no-password")["address"]
        [reply] = self.pay("1", key="./poor.key")
        same(reply["code"], "no_fee_funds")
        assert f"the sender is {poor}" in reply["message"], reply
        if sys.argv[2].endswith(".js"):
            assert "formatAmount(units, " in self.pay("100n")[0]["message"]
        if sys.argv[2].endswith((".js", ".py")):
            self.sdk.fails("InputError", "connect", nodes=self.nodes[:1],
                           chain="trade", allow_stale="false")

    def an_issuer_and_a_symbol_name_an_asset(self) -> None:
        self.connect()
        tin = f"{self.alice}/TIN"
        self.cli("asset", "register", "TIN", "--name", "Tin")
        self.cli("asset", "issue", self.carol, "5", tin)
        same(Decimal(self.sdk.ok("balance", address=self.carol, asset=tin)), 5)
        for wrong in (f"{self.alice}/", "alice/TIN"):
            self.sdk.fails("InputError", "balance", address=self.carol, asset=wrong)

    def sender_with(self, key: str) -> str:
        signed = self.sdk.ok("sign", key=key, raw=WIRE["transactions"][0]["encoded"])
        return self.sdk.ok("decode", raw=signed["raw"])[1]

    def a_rotated_key_file_signs_as_in_the_command_line(self) -> None:
        self.connect()
        account = vtchain("key", "new", "./first.key", "--no-password")["address"]
        self.fund(account)
        old = "./first.key"
        for scheme in ("ed25519", "p256"):
            new = f"./heir-{scheme}.key"
            own = vtchain("key", "new", new, "--scheme", scheme,
                          "--no-password")["address"]
            self.cli("account", "rotate", "--to", new, key=old)
            same(vtchain("key", "address", new)["address"], account)
            # Half of all ECDSA signatures have the high s that a chain refuses.
            replies = self.pay(*["1"] * 8, key=new)
            assert all("result" in reply for reply in replies), replies
            same(self.sender_with(f"{new}@{own}"), own)
            old = new
        same(self.balance(account), 84)
        same(self.sdk.ok("load_key", file="heir-ed25519.key"), account)
        # A new key of the same name ignores the file, and none passes over damage.
        note = Path(shutil.copy(f"{old}.acts-for", "stale.key.acts-for"))
        shutil.copy(ALICE, "stale.key")
        same(self.sender_with("stale.key"), self.alice)
        for damaged in ("", f"key {self.alice}\naccount {account[:-1]}\n"):
            note.write_text(damaged)
            self.sdk.fails("InputError", "load_key", note.name, file="stale.key")

    def other_key_files_name_their_scheme_and_the_cure(self) -> None:
        # These plugins are optional, so the files are made here.
        for scheme, code, size in [("sm2", 5, 33), ("mldsa", 6, 1952)]:
            raw = (b"\3" + bytes(34) + bytes([code]) + size.to_bytes(4, "little")
                   + bytes(size + 51))
            address = self.sdk.ok("decode", raw=raw.hex())[1]
            file = Path(shutil.copy(ALICE, f"{scheme}.key"))
            file.write_text(re.sub(
                r"scheme = .*\n.*\n.*", f"scheme = {scheme}\npublic_key = {'00' * size}"
                f"\naddress = {address}", file.read_text()))
            error = self.sdk.fails("InputError", "load_key", f"scheme {scheme};",
                                   file=file.name)
            assert "account rotate" in error["message"], error
        vtchain("key", "new", "./p256.key", "--scheme", "p256", "--no-password")
        if sys.argv[2].endswith((".js", ".py")):
            self.sdk.fails("InputError", "load_key", "p256; open", file="p256.key")
        file = Path("p256.key")
        head = file.read_text().partition("protection = ")[0]
        for protection in ("signer", "signer-with-pin"):
            file.write_text(f"{head}protection = {protection}\nsigner = pkcs11:\n")
            self.sdk.fails("InputError", "load_key", file=file.name,
                           says="p256 key in an external signer; reach that with")

    def new_members_propose_for_their_account(self) -> None:
        self.connect()
        account = vtchain("key", "new", "./founder.key", "--no-password")["address"]
        self.fund(account)
        Path("member.secret").write_text(signers.ed25519_secret())
        Path("member.secret").chmod(0o600)
        vtchain("key", "import", "./member.key", "--scheme", "ed25519",
                "--secret-file", "member.secret", "--no-password")
        vtchain("key", "new", "./partner.key", "--scheme", "ed25519", "--no-password")
        file, keys = "./members.account", ["./member.key", "./partner.key"]
        own = vtchain("key", "multisig", file, *keys, "--threshold", 1,
                      "--scheme", "ed25519")["address"]
        named = f"{file}@{account}"

        def sign_and_send(proposal: str) -> None:
            key = "pkcs11:ed25519" if "ed25519" in self.token else keys[0]
            self.sdk.ok("multisig_sign", file=proposal, key=key, out=f"{proposal}.part")
            self.sdk.ok("multisig_send", files=[proposal, f"{proposal}.part"])

        # The rotation is pending until the members accept it.
        self.cli("account", "rotate", "--to", own, key="./founder.key", status=5)
        self.cli("account", "accept", "--account", account, "--unsigned", "accept.tx",
                 key=file)
        sign_and_send("accept.tx")
        note = Path(f"{file}.acts-for")
        for number, source in enumerate((named, file)):
            note.unlink(missing_ok=True)
            if source == file:
                note.write_text(f"key {own}\naccount {account}\n")
                same(vtchain("key", "address", file)["address"], account)
            pay = {"account": source, "to": self.carol, "amount": "1"}
            self.sdk.ok("multisig_propose", **pay, out=f"members-{number}.tx")
            sign_and_send(f"members-{number}.tx")
            self.sdk.ok("multisig_pay", **pay, keys=keys[1:])
        same(self.balance(account), 96)

    def a_token_signs(self) -> None:
        self.connect()
        raw = WIRE["transactions"][0]["encoded"]
        for scheme in self.token:
            key = f"pkcs11:{scheme}"
            self.sdk.fails("InputError", "sign", "not a pair", raw=raw,
                           key=f"pkcs11:mixed-{scheme}")
            address = self.sender_with(key)
            same(self.sdk.ok("address", text=address), "0x" + self.token[scheme])
            self.fund(address)
            # Half of a token's ECDSA signatures have the high s that a chain refuses.
            replies = self.pay(*["1"] * 16, key=key)
            assert all("result" in reply for reply in replies), replies
            same(self.balance(address), 84)

    def a_killed_node_costs_nothing(self):
        count, nonce = 40, self.nonce()
        before = self.balance(self.carol), self.balance(self.alice, "TGAS")
        start = self.rpc("chain.status")["final_height"] + 1
        self.connect(*self.nodes[:3])
        self.sdk.ok("subscribe", start=start, count=count + 1)
        self.settle(self.paid("1", ordered=True))

        def kill_midway(number):
            if number == 20:
                self.network.kill(0)
            return number >= 20

        relays = [Relay(self.nodes[0], lambda number: number >= 5),
                  Relay(self.nodes[0], kill_midway)]
        self.connect(*(relay.address for relay in relays), *self.nodes[1:3])
        replies = self.pay(*["1"] * count, ordered=True)
        assert all("result" in reply for reply in replies), replies
        assert self.network.processes[0].poll() is not None, "no node was killed"
        self.settle(*(reply["result"] for reply in replies))
        same(len({reply["result"]["id"] for reply in replies}), count)
        same(self.nonce(), nonce + count + 1)
        same(self.balance(self.carol) - before[0], count + 1)
        same(before[1] - self.balance(self.alice, "TGAS"), (count + 1) * FEE)

        expected = [{"id": f"{height}.{index}", "tx": tx} for height in
                    range(start, self.rpc("chain.status")["executed_height"] + 1)
                    for index, tx in
                    enumerate(self.rpc("block.get", height=height)["txs"], 1)]
        same(self.sdk.ok("collect"), expected)
        self.sdk.ok("subscribe", after=expected[9]["id"], count=count - 9)
        same(self.sdk.ok("collect"), expected[10:])
        self.connect(*self.nodes[1:3])  # A relay takes every answer for a stream.
        last = expected[9]["id"]
        block = self.rpc("block.get", height=int(last.split(".")[0]))["id"]
        self.sdk.ok("subscribe", after=f"{last}@{block}", count=1)
        same(self.sdk.ok("collect"), expected[10:11])
        self.sdk.ok("subscribe", after=f"{last}@{'ab' * 32}", count=1)
        self.sdk.fails("AccessError", "collect", says="fork at height")

    STEPS = (records_match_the_node, addresses_and_amounts_are_strict,
             key_files_work_both_ways, signatures_match_the_node,
             envelopes_are_decoded_strictly, the_readme_pays,
             a_rejection_leaves_no_gap, any_kind_can_be_sent,
             a_bare_integer_is_no_amount,
             an_unknown_outcome_is_settled_once, many_are_submitted_at_once,
             a_silent_node_is_left, an_unhealthy_node_is_left,
             a_stale_read_is_an_error, a_node_that_catches_up_is_awaited,
             reads_include_the_own_writes, a_subscription_leaves_a_cut_off_node,
             the_command_line_chooses_a_healthy_node,
             the_command_line_admits_a_lost_answer,
             the_command_line_knows_a_superseded_proof,
             contracts_are_called_by_interface, a_migration_is_awaited,
             actions_are_atomic, a_sponsor_pays_fees_and_charges,
             an_equal_payment_gets_no_earlier_receipt, the_command_line_salts_too,
             equal_payments_are_all_paid, the_salt_fits_the_gas_limit,
             the_options_choose_the_guard,
             javascript_refuses_misspelt_options, a_queued_send_keeps_its_timeout,
             a_moving_queue_outlasts_the_timeout,
             an_order_is_signed_once, a_failed_submission_is_no_success,
             an_undecided_nonce_is_not_replaced, a_cancelled_payment_is_not_made,
             rivals_in_the_mempools_cost_no_second_payment, a_request_is_paid_once,
             a_random_id_begins_with_its_expiry_and_is_proven, a_freeze_is_proven,
             attempts_at_one_moment_differ, a_repeat_reports_the_first_attempt,
             requests_expire_by_the_time_of_the_chain,
             a_node_far_ahead_gets_no_expiry, an_overlong_expiry_is_named,
             an_open_request_is_never_called_rejected, a_light_node_proves_no_replay,
             a_superseded_proof_ends_the_wait,
             multisig_files_work_both_ways, bad_multisig_files_are_refused,
             damaged_multisig_files_are_refused_or_read_rightly,
             statements_are_complete, statements_survive_changes_between_pages,
             python_passes_its_own_checks, markets_and_invoices_are_reached,
             arguments_are_canonical,
             proofs_are_checked, tls_and_tokens_are_honoured, archives_are_followed,
             a_retired_contract_is_named, a_new_key_signs_for_its_account,
             a_rotated_key_file_signs_as_in_the_command_line,
             errors_name_their_cause,
             an_issuer_and_a_symbol_name_an_asset,
             other_key_files_name_their_scheme_and_the_cure,
             new_members_propose_for_their_account,
             a_token_signs, a_killed_node_costs_nothing)


def serve_tls(config):
    """The certificates are those that an operator gets from `vtchain ca`."""
    vtchain("ca", "init", "example", "--ca", "ca", "--no-password")
    vtchain("ca", "issue", "server", "--ca", "ca", "--hosts", "127.0.0.1",
            "--unencrypted-key")
    text = Path(config).read_text()
    Path(config).write_text(text.replace("[api]\n", (
        "[api]\ncertificate = ../../server/api.crt\n"
        "certificate_key = ../../server/tls.key\n")))
    configure(config, "api", anonymous="none", client_certificates="optional")
    vtchain("access", "token", "shop", "--config", config, "--out", "token",
            "--rights", "trade:read+submit+subscribe")


def main():
    with Network() as network:
        serve_tls("net/node4/node.ini")
        # The file has smallest units, of which the gas asset has 10^8 to one.
        configure("net/chains/trade.ini", "fees", transfer=int(CHARGE * 10**8))
        configure("net/chains/trade.ini", "chain", signatures="schnorr, ed25519, p256")
        network.start()
        # The PKCS#11 libraries of the other languages have no Ed25519.
        token = signers.make_token(sys.argv[2].endswith((".c", ".js", ".py")))
        sdk = Adapter(sys.argv[4])
        network.processes.append(sdk.process)
        scenario = Scenario(network, sdk, token)
        for step in Scenario.STEPS:
            if not re.search(os.environ.get("VT_ONLY", ""), step.__name__):
                continue
            began = time.monotonic()
            step(scenario)
            print(f"ok: {step.__name__} ({time.monotonic() - began:.1f} s)", flush=True)
        sdk.process.stdin.close()
        same(sdk.process.wait(60), 0)


if __name__ == "__main__":
    main()
