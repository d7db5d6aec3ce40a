# SPDX-License-Identifier: Apache-2.0
"""One node with the EVM and this service, and a contract to try them with."""

import contextlib
import http.client
import json
import os
import re
import subprocess
import tarfile
from pathlib import Path
from typing import Any

import jsonschema
import yaml
from harness import Chain, wait_until
from outside import need

# The first two keys of Foundry's and Hardhat's public test mnemonic.
KEY = "0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80"
SENDER = "0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266"
POOR_KEY = "0x59c6995e998f97a5a0044966f0945389dc9e86dae88c7a8412f4603b6b78690d"
POOR = "0x70997970c51812dc3a010c7d01b50e0d17dc79c8"
PAYEE = "0x" + "11" * 20
ETHER = 10**18
BECH32 = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"
OPCODES = dict(
    STOP=0x00, SUB=0x03, EQ=0x14, SHR=0x1C, ADDRESS=0x30, CALLER=0x33,
    CALLDATALOAD=0x35, CALLDATASIZE=0x36, CALLDATACOPY=0x37, RETURNDATASIZE=0x3D,
    RETURNDATACOPY=0x3E, BLOCKHASH=0x40, TIMESTAMP=0x42, NUMBER=0x43, PREVRANDAO=0x44,
    BASEFEE=0x48, MSTORE=0x52, SLOAD=0x54, SSTORE=0x55, JUMP=0x56, JUMPI=0x57, GAS=0x5A,
    DUP1=0x80, SWAP1=0x90, LOG0=0xA0, LOG2=0xA2, CALL=0xF1, RETURN=0xF3, REVERT=0xFD)
# The first byte of the input selects a line, and the rest is its argument.
STORE, LOAD, REVERT, NEST, SWALLOW, BLOCK, FLOOD, SPIN, RECURSE = (
    f"0x0{number}" for number in range(9))
REST = "1 CALLDATASIZE SUB DUP1 1 0 CALLDATACOPY"  # leaves its size on the stack
CALL_REST = f"0 0 {REST} 0 0 ADDRESS GAS CALL"
PROBE = f"""
    store: 1 CALLDATALOAD DUP1 0 SSTORE 0 MSTORE CALLER 170 32 0 LOG2 STOP
    load: 0 SLOAD 0 MSTORE 32 0 RETURN
    revert: {REST} 0 REVERT
    nest: {CALL_REST} end JUMPI RETURNDATASIZE 0 0 RETURNDATACOPY
        RETURNDATASIZE 0 REVERT
    swallow: {CALL_REST} STOP
    block: NUMBER 0 MSTORE TIMESTAMP 32 MSTORE 1 NUMBER SUB BLOCKHASH 64 MSTORE
        PREVRANDAO 96 MSTORE BASEFEE 128 MSTORE 160 0 RETURN
    flood: {"30720 0 LOG0 " * 30} STOP
    spin: spin JUMP
    recurse: 1 0 0 CALLDATACOPY 0 0 1 0 0 ADDRESS GAS CALL STOP
    end: STOP"""


def assemble(source: str) -> str:
    """Returns code that jumps to the label which the input's first byte counts."""
    labels = re.findall(r"(\w+):", source)
    words = " ".join(f"0 CALLDATALOAD 248 SHR {number} EQ {label} JUMPI"
                     for number, label in enumerate(labels)).split() + source.split()
    places = dict.fromkeys(labels, 0)
    for _ in range(2):
        code = ""
        for token in words:
            if token.endswith(":"):
                places[token[:-1]] = len(code) // 2
                code += "5b"
            elif token in OPCODES:
                code += f"{OPCODES[token]:02x}"
            else:
                code += f"61{places[token] if token in places else int(token):04x}"
    return code


def creation(code: str) -> str:
    return f"0x61{len(code) // 2:04x}80600a5f395ff3{code}"


def word(value: int | str) -> str:
    return f"{int(value, 16) if isinstance(value, str) else value:064x}"


def height_of(receipt: Any) -> int:
    return int(receipt["blockNumber"], 16)


def alias_of(address: str) -> str:
    """Returns the Bech32m address of an Ethereum address."""
    number = int("08" + address[2:], 16) << 2
    data = [number >> shift & 31 for shift in range(165, -1, -5)]
    check = 1
    for value in [3, 3, 0, 22, 20, *data, 0, 0, 0, 0, 0, 0]:
        top, check = check >> 25, (check & 0x1FFFFFF) << 5 ^ value
        for bit, term in enumerate(
                [0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3]):
            check ^= term if top >> bit & 1 else 0
    data += [(check ^ 0x2BC830A3) >> shift & 31 for shift in range(25, -1, -5)]
    return "vt1" + "".join(BECH32[value] for value in data)


def shown(address: str) -> str:
    """Returns how a Bech32m address appears to Ethereum."""
    bits = "".join(f"{BECH32.index(letter):05b}" for letter in address[3:-6])
    return f"0x{int(bits[8:168], 2):040x}"


class Published:
    """The schemas of ethereum/execution-apis. It is empty without VT_TEST_DATA."""

    def __init__(self) -> None:
        self.results: dict[str, Any] = {}
        self.schemas: dict[str, Any] = {}
        self.checked: set[str] = set()
        path = Path(os.environ["VT_TEST_SRC_DIR"],
                    os.environ.get("VT_TEST_DATA", "../shared/data"),
                    "ethereum/execution-apis.tar.xz")
        if not path.exists():
            print(f"no {path}: the answers are not compared with published schemas")
            return
        with tarfile.open(path) as archive:
            for member in archive:
                if stream := archive.extractfile(member):
                    self.add(Path(member.name).parent.name, stream.read())

    def add(self, folder: str, text: bytes) -> None:
        loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
        if folder == "schemas":
            self.schemas |= yaml.load(text, loader)
        elif folder in ("eth", "debug"):
            self.results |= {method["name"]: method["result"]["schema"]
                             for method in yaml.load(text, loader)}

    def check(self, method: str, result: Any) -> None:
        schema = self.results.get(method)
        # An empty list fits both branches of the published `oneOf`.
        if schema is None or result == []:
            return
        if method == "eth_getTransactionByHash" and result and not result["blockHash"]:
            schema = {"$ref": "#/components/schemas/PendingTransactionInfo"}
        root = {"allOf": [schema], "components": {"schemas": self.schemas}}
        problem = jsonschema.exceptions.best_match(
            jsonschema.Draft7Validator(root).iter_errors(result))
        assert problem is None, f"{method}: {problem}"
        self.checked.add(method)


class EvmNode(Chain):
    """It makes no empty blocks, and compares results with the published schemas."""

    def __init__(self) -> None:
        need("cast")
        super().__init__()
        self.published = Published()
        self.ini = Path("net/node1/node.ini")
        self.is_configured = False
        for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
            del os.environ[name]

    def edit(self, path: Path, section: str, **rows: object) -> None:
        text = path.read_text()
        if f"[{section}]\n" not in text:
            text += f"\n[{section}]\n"
        before, head, after = text.partition(f"[{section}]\n")
        body, bracket, rest = after.partition("\n[")
        for key, value in rows.items():
            body = f"{key} = {value}\n" + re.sub(rf"(?m)^{key} *=.*\n?", "", body)
        path.write_text(before + head + body + bracket + rest)

    def start(self) -> None:
        if not self.is_configured:
            genesis = Path("net/chains/main.ini")
            self.edit(genesis, "chain", engines="wasm, evm", fee_min=1000,
                      signatures="schnorr, secp256k1", empty_block_interval="0s")
            self.edit(genesis, "consensus.universal", settle="0ms")
            self.edit(genesis, "contracts", block_gas=10**9)
            genesis.write_text(re.sub(r"(?m)^(vt1\w+).*", r"\g<0>\n\1 = 100 BVG",
                                      genesis.read_text()))
            self.edit(genesis, "genesis", **{alias_of(SENDER): "1000 BVG"})
            self.edit(self.ini, "services", eth="ethrpc")
            self.edit(self.ini, "service.eth", chains="main")
            self.is_configured = True
        super().start()
        self.url = f"http://{self.api}/services/eth/rpc"

    def is_ready(self) -> bool:
        assert self.running[0].poll() is None, "the node has ended"
        return bool(super().is_ready())

    def post(self, request: Any, token: str = "",
             path: str = "/services/eth/rpc") -> Any:
        """Returns the answer, or the HTTP status of a refusal."""
        connection = http.client.HTTPConnection(self.api, timeout=60)
        with contextlib.closing(connection):
            connection.request("POST", path, json.dumps(request),
                               {"Authorization": f"Bearer {token}"} if token else {})
            response = connection.getresponse()
            return json.load(response) if response.status == 200 else response.status

    def ask(self, method: str, *params: Any, token: str = "") -> Any:
        return self.post(dict(jsonrpc="2.0", id=1, method=method, params=params), token)

    def eth(self, method: str, *params: Any, token: str = "") -> Any:
        reply = self.ask(method, *params, token=token)
        assert "result" in reply, f"{method} {params}: {reply}"
        self.published.check(method, reply["result"])
        return reply["result"]

    def number(self, method: str, *params: Any) -> int:
        return int(self.eth(method, *params), 16)

    def fails(self, code: int, words: str, method: str, *params: Any,
              token: str = "") -> Any:
        reply = self.ask(method, *params, token=token)
        error = reply.get("error", {})
        assert error.get("code") == code and words in error["message"], (
            f"{method} {str(params)[:300]}: {str(reply)[:300]}")
        return error

    def cast(self, *words: object) -> str:
        return subprocess.check_output(
            ["cast", *map(str, words)], text=True, stdin=subprocess.DEVNULL,
            env=os.environ | {"ETH_RPC_URL": self.url}).strip()

    def sign(self, *words: object, key: str = KEY, **options: object) -> str:
        options = {"gas_limit": 200000} | options
        return self.cast("mktx", "--private-key", key,
                         *(f"--{name.replace('_', '-')}={value}"
                           for name, value in options.items()), *words)

    def receipt(self, tx: str) -> Any:
        return wait_until(f"{tx} is final",
                          lambda: self.eth("eth_getTransactionReceipt", tx), pause=0.02)

    def send(self, *words: object, **options: Any) -> Any:
        return self.receipt(
            self.eth("eth_sendRawTransaction", self.sign(*words, **options)))

    def deploy_probe(self) -> str:
        receipt = self.send("--create", creation(assemble(PROBE)), gas_limit=500000)
        assert receipt["status"] == "0x1" and receipt["to"] is None, receipt
        return str(receipt["contractAddress"])
