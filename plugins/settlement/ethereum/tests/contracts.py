# SPDX-License-Identifier: Apache-2.0
"""Compiles contracts, and deploys and calls them on anvil, for the tests."""

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any

from harness import wait_until
from outside import Anvil

HERE = Path(__file__).resolve().parent
CODE_C = (HERE.parent / "code.c").read_text()
ETHER = 10**18
NOBODY = "0x" + "00" * 20
# The kinds of Odd.sol.
PLAIN, RETURNS_NOTHING, TAKES_FEE, RETURNS_FALSE = range(4)
REVERTS, BURNS_ALL_GAS, REVERTS_WITH_MUCH_DATA, NEEDS_MUCH_GAS, CALLS_BACK = range(5)


def output_of(*command: object) -> str:
    return subprocess.check_output([str(word) for word in command], text=True).strip()


def cast(*arguments: object) -> str:
    return output_of("cast", *arguments)


def compile_contracts(*source: Path) -> str:
    """Runs contract/compile with the tools that anvil came with, or skips the test."""
    for folder in Path(shutil.which("anvil") or "/").resolve().parents:
        if (folder / "node_modules" / "solc").is_dir():
            return output_of(HERE.parent / "contract" / "compile", folder, *source)
    print("needs DIR/bin of plugins/settlement/ethereum/fetch-tools on PATH: skipped")
    sys.exit(77)


class Evm(Anvil):
    """anvil with the contracts of Odd.sol. It sends from the payer's account."""

    def __init__(self) -> None:
        self.code = json.loads(compile_contracts(HERE / "Odd.sol"))
        embedded = CODE_C[CODE_C.index("vault[]"):]
        self.code["Vault"] = "".join(re.findall(r"0x(..),", embedded))
        super().__init__()

    def transaction(self, to: str | None, data: str, **numbers: int) -> dict[str, Any]:
        fields = {name: hex(number) for name, number in numbers.items()}
        return {"from": self.payer, "to": to, "data": data, **fields}

    def receipt(self, transaction: str) -> Any:
        def found() -> Any:
            return self.call("eth_getTransactionReceipt", transaction)

        return wait_until(f"{transaction} is mined", found, pause=0.01)

    def run(self, to: str | None, data: str, **numbers: int) -> Any:
        """Returns the receipt, or raises Refused with the reason of a revert."""
        transaction = self.transaction(to, data, **numbers)
        self.call("eth_call", transaction, "latest")
        receipt = self.receipt(self.call("eth_sendTransaction", transaction))
        assert receipt["status"] == "0x1", receipt
        return receipt

    def send(self, to: str, *call: object, **numbers: int) -> Any:
        return self.run(to, cast("calldata", *call), **numbers)

    def read(self, to: str, *call: object) -> int:
        transaction = self.transaction(to, cast("calldata", *call))
        return int(self.call("eth_call", transaction, "latest"), 16)

    def deploy(self, name: str, types: str, *values: object, **numbers: int) -> str:
        data = "0x" + self.code[name] + cast("abi-encode", f"f({types})", *values)[2:]
        return str(self.run(None, data, **numbers)["contractAddress"])

    def balance(self, owner: str, token: str = NOBODY) -> int:
        if token == NOBODY:
            return int(self.call("eth_getBalance", owner, "latest"), 16)
        return self.read(token, "balanceOf(address)", owner)

    def deposit_token(self, vault: str, token: str, amount: int, memo: object) -> Any:
        self.send(token, "approve(address,uint256)", vault, amount)
        function = "depositToken(address,uint256,uint32)"
        return self.send(vault, function, token, amount, memo)
