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
COLLECTING_CODE_C = (HERE.parent / "collecting_code.c").read_text()
ETHER = 10**18
NOBODY = "0x" + "00" * 20
# The kinds of Odd.sol.
PLAIN, RETURNS_NOTHING, TAKES_FEE, RETURNS_FALSE, KEEPS_HISTORY = range(5)
REVERTS, BURNS_ALL_GAS, REVERTS_WITH_MUCH_DATA, NEEDS_MUCH_GAS, CALLS_BACK = range(5)


def output_of(*command: object) -> str:
    return subprocess.check_output([str(word) for word in command], text=True).strip()


def cast(*arguments: object) -> str:
    return output_of("cast", *arguments)


def listed(*values: object) -> str:
    return "[" + ",".join(map(str, values)) + "]"


def embedded(text: str, name: str) -> str:
    array = text[text.index(f" {name}[]"):]
    return "".join(re.findall(r"0x(..),", array[:array.index("}")]))


def compile_contracts(*source: Path | str) -> str:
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
        self.code["Creator"] = embedded(CODE_C, "creator")
        self.code["Vault"] = embedded(CODE_C, "vault")
        self.code["CollectingVault"] = embedded(COLLECTING_CODE_C, "collecting")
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

    def deploy_basic_vault(self, threshold: int, *keys: str) -> str:
        """As release 0.2.0 does."""
        terms = cast("abi-encode", "f(uint256,address[])", threshold, listed(*keys))
        code = "0x" + self.code["Vault"] + terms[2:]
        creator = self.deploy("Creator", "bytes", code)
        return cast("create2", "--deployer", creator, "--salt", "00" * 32,
                    "--init-code", code).split()[0].lower()

    def transfer(self, to: str, amount: int, token: str = NOBODY) -> Any:
        """As an exchange pays."""
        if token == NOBODY:
            return self.run(to, "0x", value=amount, gas=21_000)
        return self.send(token, "transfer(address,uint256)", to, amount)

    def together(self, batch: str, *calls: tuple[str, str]) -> Any:
        """Has a `Batch` make these calls, each an address and its data."""
        targets, data = zip(*calls)
        return self.send(batch, "run(address[],bytes[])", listed(*targets),
                         listed(*data), gas=5_000_000)

    def balance(self, owner: str, token: str = NOBODY) -> int:
        if token == NOBODY:
            return int(self.call("eth_getBalance", owner, "latest"), 16)
        return self.read(token, "balanceOf(address)", owner)

    def deposit_token(self, vault: str, token: str, amount: int, memo: object) -> Any:
        self.send(token, "approve(address,uint256)", vault, amount)
        function = "depositToken(address,uint256,uint32)"
        return self.send(vault, function, token, amount, memo)
