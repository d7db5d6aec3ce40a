# SPDX-License-Identifier: Apache-2.0
"""The embedded vault contracts on anvil, with signatures that `cast` makes."""

import hashlib
import json
import unittest
from typing import Any

import contracts
from contracts import NOBODY, Evm, cast, compile_contracts, listed
from outside import Refused

SECRETS = [f"0x{number:064x}" for number in range(1, 5)]  # the last is a stranger's
FIELDS = "uint64 number,address token,address to,uint128 amount,bool isSweep,uint32 gas"
DOMAIN = "string name,uint256 chainId,address verifyingContract"
PAY = "pay((uint64,address,address,uint128,bool,uint32),bytes)"
EVENTS = ["Deposited(uint32,address,uint128)", "Paid(uint64,uint128)", "Failed(uint64)"]
COLLECT = "collect(uint32[],address)"
# A hash of the code of release 0.2.0, whose vaults must stay valid.
RELEASED = "12e8fcc65551403e5fa318525a0c6c3263ccf35e9c18e3a2e7424e35bd6c01cd"
BOB = "0x" + "b0" * 20


def members(fields: str) -> list[dict[str, str]]:
    return [dict(zip(("type", "name"), field.split())) for field in fields.split(",")]


def memo_of(vault: str, slot: int) -> int:
    return slot * 1000 + (int(vault, 16) - slot * 1000) % 997


class Vault(unittest.TestCase):
    contract = "Vault"

    @classmethod
    def setUpClass(cls) -> None:
        cls.signers = [cast("wallet", "address", secret) for secret in SECRETS[:3]]
        cls.names = {cast("keccak", event): event.split("(")[0] for event in EVENTS}

    def setUp(self) -> None:
        self.vault = self.new_vault()
        self.memo = memo_of(self.vault, 7)
        self.number = 0
        evm.send(self.vault, "deposit(uint32)", self.memo, value=10_000)

    def new_vault(self, threshold: int = 2, order: str = "012") -> str:
        signers = ",".join(self.signers[int(digit)] for digit in order)
        return evm.deploy(self.contract, "uint256,address[]", threshold, f"[{signers}]")

    def payout(self, to: str, token: str = NOBODY, **changes: Any) -> dict[str, Any]:
        self.number += 1
        payout = {"number": self.number, "token": token, "to": to, "amount": 1000}
        return {**payout, "isSweep": False, "gas": 400_000, **changes}

    def sign(self, payout: dict[str, Any], order: str = "02", **domain: Any) -> str:
        own = {"chainId": 31337, "verifyingContract": self.vault}
        data = {
            "types": {"EIP712Domain": members(DOMAIN), "Payout": members(FIELDS)},
            "primaryType": "Payout",
            "domain": {"name": "VTChain vault", **own, **domain},
            "message": payout,
        }
        command = ["wallet", "sign", "--data", json.dumps(data), "--private-key"]
        return "".join(cast(*command, SECRETS[int(digit)])[2:] for digit in order)

    def call(self, payout: dict[str, Any], signatures: str | None = None) -> str:
        values = ",".join(str(value).lower() for value in payout.values())
        signatures = self.sign(payout) if signatures is None else signatures
        return cast("calldata", PAY, f"({values})", "0x" + signatures)

    def outcome(self, receipt: Any) -> tuple[str, int]:
        """The name and the last word of the vault's only event."""
        (log,) = (log for log in receipt["logs"] if log["address"] == self.vault)
        return self.names[log["topics"][0]], int(log["data"][2:][-64:] or "0", 16)

    def pay(self, payout: dict[str, Any]) -> tuple[str, int]:
        return self.outcome(evm.run(self.vault, self.call(payout), gas=570_000))

    def token(self, kind: int) -> tuple[str, int]:
        token = evm.deploy("Token", "uint8", kind)
        receipt = evm.deposit_token(self.vault, token, 10_000, self.memo)
        return token, self.outcome(receipt)[1]

    def test_the_embedded_code_is_that_of_the_source(self) -> None:
        self.assertTrue(compile_contracts() == contracts.CODE_C.strip(), "compile it")
        code = bytes.fromhex(evm.code["Creator"] + evm.code["Vault"])
        self.assertEqual(hashlib.sha256(code).hexdigest(), RELEASED)

    def test_bad_terms_make_no_vault(self) -> None:
        self.assertRaisesRegex(Refused, "bad threshold", self.new_vault, 0)
        self.assertRaisesRegex(Refused, "bad threshold", self.new_vault, 4)
        self.assertRaisesRegex(Refused, "repeated signer", self.new_vault, 2, "010")

    def test_what_would_be_lost_is_refused(self) -> None:
        self.assertRaises(Refused, evm.run, self.vault, "0x", value=1)
        with self.assertRaisesRegex(Refused, "nothing was paid"):
            evm.send(self.vault, "deposit(uint32)", self.memo)
        selector, memo = cast("sig", "deposit(uint32)"), str(memo_of(self.vault, 1234))
        slips = {memo[:i] + d + memo[i + 1:] for i in range(7) for d in "0123456789"}
        slips |= {memo[:i] + memo[i + 1] + memo[i] + memo[i + 2:] for i in range(6)}
        for slip in slips - {memo}:
            with self.assertRaisesRegex(Refused, "not a memo of this vault"):
                evm.run(self.vault, f"{selector}{int(slip):064x}", value=1)
        token = evm.deploy("Token", "uint8", contracts.RETURNS_FALSE)
        for unapproved in (token, BOB, NOBODY):
            with self.assertRaises(Refused):
                function = "depositToken(address,uint256,uint32)"
                evm.send(self.vault, function, unapproved, 5, self.memo)

    def test_only_enough_true_signatures_pay_and_only_once(self) -> None:
        payout = self.payout("0xb1" + self.vault[4:])
        good = self.sign(payout)
        for signatures in (
            "",
            good[:130],
            good[:130] * 2,
            good[130:] + good[:130],
            self.sign(payout, "03"),
            self.sign({**payout, "amount": 999}),
            self.sign({**payout, "gas": 1}),
            self.sign(payout, chainId=1),
            self.sign(payout, verifyingContract=BOB),
        ):
            with self.assertRaisesRegex(Refused, "signature"):
                evm.run(self.vault, self.call(payout, signatures))
        with self.assertRaisesRegex(Refused, "only the vault"):
            function = "move((uint64,address,address,uint128,bool,uint32))"
            evm.send(self.vault, function, f"(1,{NOBODY},{BOB},1,false,0)")
        self.assertEqual(self.pay(payout), ("Paid", 0))
        for again in (payout, {**payout, "to": BOB}):
            with self.assertRaisesRegex(Refused, "done already"):
                evm.run(self.vault, self.call(again, self.sign(again, "12")))
        self.assertEqual(evm.balance(payout["to"]), 1000)
        self.assertEqual(evm.balance(self.vault), 9000)

    def test_a_bad_recipient_fails_for_good(self) -> None:
        for kind in (
            contracts.REVERTS,
            contracts.BURNS_ALL_GAS,
            contracts.REVERTS_WITH_MUCH_DATA,
        ):
            payout = self.payout(evm.deploy("Recipient", "uint8", kind))
            self.assertEqual(self.pay(payout), ("Failed", 0))
            self.assertRaisesRegex(Refused, "done already", self.pay, payout)
        self.assertEqual(evm.balance(self.vault), 10_000)

    def test_no_gas_limit_makes_a_good_payout_fail(self) -> None:
        to = evm.deploy("Recipient", "uint8", contracts.NEEDS_MUCH_GAS)
        data = self.call(self.payout(to))
        # With less than its data costs (EIP-7623), a transaction is never mined.
        for gas in range(35_000, 570_000, 5000):
            transaction = evm.transaction(self.vault, data, gas=gas)
            receipt = evm.receipt(evm.call("eth_sendTransaction", transaction))
            if receipt["status"] == "0x1":
                break
        self.assertEqual(self.outcome(receipt), ("Paid", 0))
        self.assertEqual(evm.balance(to), 1000)

    def test_a_recipient_cannot_enter_again(self) -> None:
        to = evm.deploy("Recipient", "uint8", contracts.CALLS_BACK)
        # With so little gas of its own, only the guard can stop the second payout.
        second = self.payout(self.signers[0], gas=100_000)
        evm.send(to, "setCallBack(bytes)", self.call(second))
        self.assertEqual(self.pay(self.payout(to)), ("Paid", 0))
        self.assertEqual(evm.read(to, "gotIn()"), 0)
        self.assertEqual(self.pay(second), ("Paid", 0))

    def test_odd_tokens(self) -> None:
        for kind, credited, result, received in (
            (contracts.PLAIN, 10_000, "Paid", 1000),
            (contracts.RETURNS_NOTHING, 10_000, "Paid", 1000),
            (contracts.TAKES_FEE, 9900, "Paid", 990),
            (contracts.RETURNS_FALSE, 10_000, "Failed", 0),
        ):
            token, logged = self.token(kind)
            self.assertEqual(logged, credited)
            self.assertEqual(self.pay(self.payout(BOB, token)), (result, 0))
            self.assertEqual(evm.balance(BOB, token), received)
            left = credited - (1000 if received else 0)
            self.assertEqual(evm.balance(self.vault, token), left)

    def test_a_sweep_reports_its_loss(self) -> None:
        new, (token, _) = self.new_vault(), self.token(contracts.TAKES_FEE)
        self.assertEqual(self.pay(self.payout(new, isSweep=True)), ("Paid", 0))
        self.assertEqual(self.pay(self.payout(new, token, isSweep=True)), ("Paid", 10))
        self.assertEqual((evm.balance(new), evm.balance(new, token)), (1000, 990))
        for payout in (self.payout(BOB, isSweep=True), self.payout(new)):
            self.assertEqual(self.pay(payout), ("Failed", 0))


class CollectingVault(Vault):
    """It passes the tests above, too."""
    contract = "CollectingVault"

    def plain(self, slot: int) -> str:
        return f"0x{evm.read(self.vault, 'plainAddress(uint32)', slot):040x}"

    def deposits(self, receipt: Any) -> list[tuple[int, str, int]]:
        return [
            (int(log["topics"][1], 16), "0x" + log["data"][26:66],
             int(log["data"][66:], 16))
            for log in receipt["logs"]
            if self.names.get(log["topics"][0]) == "Deposited"
        ]

    def collect(self, token: str, *slots: int) -> list[tuple[int, str, int]]:
        """It gets the least gas with which it succeeds."""
        return self.deposits(evm.send(self.vault, COLLECT, listed(*slots), token))

    def test_the_embedded_code_is_that_of_the_source(self) -> None:
        code = compile_contracts("collecting_code.c")
        self.assertTrue(code == contracts.COLLECTING_CODE_C.strip(), "compile it")

    def test_a_plain_address_takes_ether_again_and_again(self) -> None:
        plain = self.plain(1)
        for _ in range(2):
            evm.transfer(plain, 5)
            evm.deploy("Stingy", "address", plain, value=2)
            self.assertEqual(self.collect(NOBODY, 2, 1, 1), [(1, NOBODY, 7)])
            self.assertEqual(evm.call("eth_getCode", plain, "latest"), "0x")
        self.assertEqual(self.collect(NOBODY, 1), [])
        self.assertEqual((evm.balance(self.vault), evm.balance(plain)), (10_014, 0))

    def test_what_arrives_is_logged_and_ether_comes_along(self) -> None:
        plain = self.plain(1)
        for kind, arrives in ((contracts.PLAIN, 10_000), (contracts.TAKES_FEE, 9801),
                              (contracts.RETURNS_NOTHING, 10_000)):
            token = evm.deploy("Token", "uint8", kind)
            evm.transfer(plain, 10_000, token)
            evm.transfer(plain, 3)
            self.assertEqual(self.collect(token, 1),
                             [(1, token, arrives), (1, NOBODY, 3)])
            self.assertEqual(evm.balance(self.vault, token), arrives)
        self.assertEqual(evm.balance(self.vault), 10_009)
        self.assertEqual(self.collect(BOB, 1), [])

    def test_a_blocked_slot_stops_no_other_and_keeps_its_funds(self) -> None:
        token = evm.deploy("Token", "uint8", contracts.PLAIN)
        for slot in (1, 2, 3):
            evm.transfer(self.plain(slot), slot, token)
        blocked = self.plain(2)
        evm.transfer(blocked, 9)
        evm.send(token, "setBlocked(address,bool)", blocked, "true")
        self.assertEqual(self.collect(token, 1, 2, 3), [(1, token, 1), (3, token, 3)])
        self.assertEqual(self.collect(NOBODY, 2), [(2, NOBODY, 9)])
        evm.send(token, "setBlocked(address,bool)", blocked, "false")
        self.assertEqual(self.collect(token, 2), [(2, token, 2)])

    def test_a_callback_makes_nothing_count_twice(self) -> None:
        token = evm.deploy("Token", "uint8", contracts.PLAIN)
        hook, first = "setHook(address,bytes)", self.plain(1)
        evm.transfer(self.plain(2), 50, token)
        evm.transfer(token, 1000, token)
        again = cast("calldata", "collectSlot(uint32,address)", 2, token)
        gift = cast("calldata", "transfer(address,uint256)", self.vault, 1000)
        for target, data, gets_in in ((self.vault, again, 0), (token, gift, 1),
                                      (first, cast("calldata", "close()"), 0)):
            evm.transfer(first, 10, token)
            evm.send(token, hook, target, data)
            self.assertEqual(self.collect(token, 1), [(1, token, 10)])
            self.assertEqual(evm.read(token, "gotIn()"), gets_in)
        evm.send(token, hook, self.vault, again)
        receipt = evm.deposit_token(self.vault, token, 100, self.memo)
        self.assertEqual(self.deposits(receipt), [(7, token, 100)])

    def test_a_payout_after_a_collection_in_one_transaction_stays_open(self) -> None:
        plain, token = self.plain(1), evm.deploy("Token", "uint8", contracts.PLAIN)
        evm.transfer(plain, 1)
        evm.transfer(plain, 4, token)
        collect = [cast("calldata", COLLECT, "[1]", one) for one in (NOBODY, token)]
        batch, old = evm.deploy("Batch", "uint8", 0), self.vault
        calls = [(old, data) for data in collect]
        for vault in (old, self.new_vault()):
            self.vault = vault
            evm.send(vault, "acceptSweep()", value=1000)
            pay = self.call(self.payout(plain))
            with self.assertRaisesRegex(Refused, "being collected"):
                evm.together(batch, *calls, (vault, pay))
            self.assertEqual(self.outcome(evm.run(vault, pay)), ("Paid", 0))
        self.assertEqual(self.deposits(evm.together(batch, *calls)),
                         [(1, NOBODY, 2001), (1, token, 4)])

    def test_a_payout_to_a_lasting_copy_of_a_collector_ends(self) -> None:
        collector = cast("compute-address", "--nonce", 1, self.vault)[-40:]
        proxy = f"363d3d373d3d3d363d73{collector}5af43d82803e903d91602b57fd5bf3"
        copy = evm.run(None, "0x3d602d80600a3d3981f3" + proxy)["contractAddress"]
        self.assertEqual(evm.read(copy, "VAULT()"), int(self.vault, 16))
        self.assertEqual(self.pay(self.payout(copy)), ("Failed", 0))

    def test_the_gas_is_that_of_the_manual(self) -> None:
        token, _ = self.token(contracts.PLAIN)
        used = []
        for kind in (NOBODY, token):
            for slots in ([1], range(2, 12)):
                for slot in slots:
                    evm.transfer(self.plain(slot), 1, kind)
                used.append(evm.send(self.vault, COLLECT, listed(*slots), kind))
        used.append(evm.run(self.vault, self.call(self.payout(
            evm.deploy("Recipient", "uint8", contracts.BURNS_ALL_GAS)))))
        thousands = [int(receipt["gasUsed"], 16) / 1000 for receipt in used]
        for found, stated in zip(thousands, (94, 640, 116, 730, 496)):
            self.assertAlmostEqual(found, stated, delta=stated / 50)

    def test_every_event_is_counted_in_its_block(self) -> None:
        token, _ = self.token(contracts.PLAIN)
        evm.transfer(self.plain(1), 1)
        evm.transfer(self.plain(1), 1, token)
        self.collect(token, 1)
        self.pay(self.payout(BOB))
        self.pay(self.payout(token))
        logs = evm.call("eth_getLogs", {"address": self.vault, "fromBlock": "0x0"})
        blocks = [int(log["blockNumber"], 16) for log in logs]
        self.assertEqual(len(blocks), 6)
        for block in range(blocks[0] - 1, blocks[-1] + 2):
            function = "eventCount(uint256,uint256)"
            count = evm.read(self.vault, function, block - 1, block)
            self.assertEqual(count >> 256, blocks.count(block))


if __name__ == "__main__":
    evm = Evm()
    try:
        unittest.main()
    finally:
        evm.stop()
