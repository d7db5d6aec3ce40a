# SPDX-License-Identifier: Apache-2.0
"""Merkle proofs against a block that the caller trusts to be final."""
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any, TypeVar

from .address import format_address
from .api import ApiTxProof, ApiTxProofExecuted
from .codec import decode_record, entry_key
from .errors import ExecutionError, ProofError
from .layout import Entry
from .records import RECEIPT_CODES
from .transaction import DecodedTransaction, decode_transaction
from .wire import Reader, from_hex, tagged_hash, uint

E = TypeVar("E", bound=Entry)
BLOCK_VERSION = 1
TREE_DEPTH_MAX = 256


@dataclass(frozen=True)
class Header:
    id: str
    chain_id: str
    height: int
    epoch: int
    parent: str
    time_ms: int
    proposer: str
    proposer_index: int
    tx_count: int
    body_root: str
    # The height after which `state_root` and `receipts_root` hold.
    exec_height: int
    state_root: str
    receipts_root: str
    ledger_roots: list[str]
    params: str
    payload: bytes
    handoff: bytes


@dataclass(frozen=True)
class ProvenReceipt:
    code: str
    fee: int
    burned: int
    gas_used: int | None
    # The hash of a contract's result.
    result: str | None


@dataclass(frozen=True)
class ProvenTransaction:
    transaction: DecodedTransaction
    block: Header
    index: int
    # Without it, the transaction is in the block but may have failed.
    receipt: ProvenReceipt | None


def _check(condition: bool, failure: str) -> None:
    if not condition:
        raise ProofError(failure)


@contextmanager
def _as_proof() -> Iterator[None]:
    """Whatever is malformed in a proof makes it a false proof."""
    try:
        yield
    except (KeyError, TypeError, ValueError) as error:
        raise ProofError(f"the proof is malformed: {error}") from error


def decode_header(encoded: str, prefix: str = "vt") -> Header:
    with _as_proof():
        reader = Reader(from_hex(encoded))
        _check(reader.number(2) == BLOCK_VERSION, "the header is not that of a block")
        header = Header(
            id=tagged_hash("VTC/header/1", reader.source).hex(),
            chain_id=reader.hash(), height=reader.number(8), epoch=reader.number(8),
            parent=reader.hash(),
            time_ms=int.from_bytes(reader.take(8), "little", signed=True),
            proposer=format_address(reader.take(21), prefix),
            proposer_index=reader.number(4), tx_count=reader.number(4),
            body_root=reader.hash(), exec_height=reader.number(8),
            state_root=reader.hash(), receipts_root=reader.hash(),
            ledger_roots=[reader.hash() for _ in range(4)], params=reader.hash(),
            payload=reader.sized(), handoff=reader.sized())
        reader.end()
        return header


def _merkle_root(node: bytes, index: int, count: int, path: list[str]) -> str:
    """A node without a sibling moves up unchanged."""
    _check(0 <= index < count, "the index is out of range")
    siblings = [from_hex(sibling, 32) for sibling in path]
    while count > 1:
        if index ^ 1 < count:
            _check(bool(siblings), "the Merkle path is too short")
            pair = (siblings.pop(0), node) if index % 2 else (node, siblings.pop(0))
            node = tagged_hash("VTC/merkle/1", *pair)
        index, count = index // 2, (count + 1) // 2
    _check(not siblings, "the Merkle path is too long")
    return node.hex()


def verify_transaction(proof: ApiTxProof, trusted_block_id: str,
                       prefix: str = "vt") -> ProvenTransaction:
    """Checks that a result of `tx.proof` shows a transaction that has succeeded.

    The trusted block is the one after the transaction's, which proves its receipt.
    A transaction that has failed is an ExecutionError.
    """
    proven = verify_inclusion(proof, trusted_block_id, prefix)
    if proven.receipt is None:
        raise ProofError("the proof has no receipt, so the transaction may have "
                         "failed; ask for it again once the next block is final")
    if (code := proven.receipt.code) != "done":
        raise ExecutionError(f"the proof shows that the transaction failed: {code}",
                             code)
    return proven


def verify_inclusion(proof: ApiTxProof, trusted_block_id: str,
                     prefix: str = "vt") -> ProvenTransaction:
    """Checks only that a transaction is in a block, where it may have failed.

    The trusted block is the transaction's, or the next if the proof has the receipt.
    """
    with _as_proof():
        _check("block" in proof, "the transaction is not final")
        inclusion, receipt = proof["block"], None
        newest = block = decode_header(inclusion["header"], prefix)
        index = int(inclusion["index"])
        leaf = tagged_hash("VTC/txleaf/1", from_hex(proof["tx"]))
        root = _merkle_root(leaf, index, block.tx_count, inclusion["path"])
        _check(root == block.body_root, "the transaction is not in the block")
        transaction = decode_transaction(proof["tx"], prefix)
        _check(transaction.id == proof["id"], "the proof is for another transaction")
        if executed := proof.get("executed"):
            newest = decode_header(executed["header"])
            _check(newest.parent == block.id, "the receipt is from another block")
            receipt, leaf = _read_receipt(transaction.id, executed)
            root = _merkle_root(leaf, index, block.tx_count, executed["path"])
            _check(root == newest.receipts_root, "the receipt is not in the block")
        _check(newest.id == trusted_block_id, "the proof is for another block")
        return ProvenTransaction(transaction, block, index, receipt)


def _read_receipt(tx: str, executed: ApiTxProofExecuted) -> tuple[ProvenReceipt, bytes]:
    code, result, gas_used = int(executed["code"]), executed.get("result"), None
    fee, burned = int(executed["fee_units"]), int(executed["burned_units"])
    data = from_hex(tx) + uint(code, 4) + uint(fee, 16) + uint(burned, 16)
    leaf = tagged_hash("VTC/receipt/1", data)
    if result is not None:
        gas_used = int(executed["gas_used"])
        leaf = tagged_hash("VTC/receipt/2", data, uint(gas_used, 8),
                           from_hex(result, 32))
    name = RECEIPT_CODES.get(code, str(code))
    return ProvenReceipt(name, fee, burned, gas_used, result), leaf


def verify_entry(cls: type[E], key: Mapping[str, Any], proof: str,
                 trusted_state_root: str, prefix: str = "vt") -> E | None:
    """Checks a state proof. Returns None if it proves that the entry is absent."""
    place = entry_key(cls, key)
    with _as_proof():
        reader = Reader(from_hex(proof))
        roots = [reader.take(32) for _ in range(4)]
        _check(tagged_hash("VTC/state/1", *roots).hex() == trusted_state_root,
               "the proof is for another state")
        depth = reader.number(2)
        _check(depth <= TREE_DEPTH_MAX, "the path is too long")
        present = _bits(reader.take((depth + 7) // 8), depth)
        siblings = [reader.take(32) if bit else bytes(32) for bit in present]
        node, value = _read_leaf(reader, place, depth)
        reader.end()
        for is_right, sibling in reversed([*zip(_bits(place, depth), siblings)]):
            pair = (sibling, node) if is_right else (node, sibling)
            node = tagged_hash("VTC/node/1", *pair)
        _check(node == roots[cls.LEDGER], "the entry is not in the state")
        return None if value is None else decode_record(cls, value, prefix)


def _bits(data: bytes, count: int) -> list[int]:
    return [data[i // 8] >> 7 - i % 8 & 1 for i in range(count)]


def _without_salt(stored: bytes) -> bytes:
    """A salted value begins with a zero byte and 12 bytes of salt."""
    return stored[13:] if len(stored) > 13 and stored[0] == 0 else stored


def _read_leaf(reader: Reader, place: bytes, depth: int) -> tuple[bytes, bytes | None]:
    """The path ends at nothing (0), at the entry (1) or at another entry (2)."""
    end = reader.number(1)
    if end == 0:
        return bytes(32), None
    if end == 1:
        value = reader.sized()
        digest = tagged_hash("VTC/value/1", value)
        return tagged_hash("VTC/leaf/1", place, digest), _without_salt(value)
    other = reader.take(32)
    _check(end == 2 and other != place and _bits(other, depth) == _bits(place, depth),
           "the proof does not show absence")
    return tagged_hash("VTC/leaf/1", other, reader.take(32)), None
