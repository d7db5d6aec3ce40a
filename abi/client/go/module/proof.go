// SPDX-License-Identifier: Apache-2.0

package client

import (
	"cmp"
	"math"
	"math/big"
	"slices"
	"strconv"

	"vtchain/client/api"
	"vtchain/client/internal/wire"
	"vtchain/client/records"
)

const blockVersion = 1

// A Header is the header of a block.
type Header struct {
	ID, ChainID   Hash
	Height, Epoch uint64
	Parent        Hash
	TimeMs        int64
	Proposer      Address
	ProposerIndex uint32
	TxCount       uint32
	BodyRoot      Hash
	// ExecHeight is the height after which StateRoot and ReceiptsRoot hold.
	ExecHeight              uint64
	StateRoot, ReceiptsRoot Hash
	LedgerRoots             [4]Hash
	Params                  Hash
	Payload, Handoff        []byte
}

// A ProvenReceipt has its amounts in smallest units.
type ProvenReceipt struct {
	Code        string
	Fee, Burned *big.Int
	// Result is the hash of a contract's result. Without it, GasUsed is 0.
	Result  *Hash
	GasUsed uint64
}

// A ProvenTransaction is a transaction in a block.
type ProvenTransaction struct {
	*DecodedTransaction
	Block *Header
	Index uint64
	// Without a Receipt, the transaction is in the block but may have failed.
	Receipt *ProvenReceipt
}

func malformed(err error) error { return &ProofError{"the proof is malformed: " + err.Error()} }

// DecodeHeader decodes the header in a proof, or returns a [*ProofError].
func DecodeHeader(data []byte) (*Header, error) {
	r := wire.Reader{Rest: data}
	if r.Uint(2) != blockVersion {
		return nil, &ProofError{"the header is not that of a block"}
	}
	h := &Header{ID: wire.TaggedHash("VTC/header/1", data)}
	h.ChainID, h.Height, h.Epoch, h.Parent, h.TimeMs = r.Hash(), r.Uint(8), r.Uint(8), r.Hash(), int64(r.Uint(8))
	r.Fill(h.Proposer[:])
	h.ProposerIndex, h.TxCount, h.BodyRoot = uint32(r.Uint(4)), uint32(r.Uint(4)), r.Hash()
	h.ExecHeight, h.StateRoot, h.ReceiptsRoot = r.Uint(8), r.Hash(), r.Hash()
	for i := range h.LedgerRoots {
		h.LedgerRoots[i] = r.Hash()
	}
	h.Params, h.Payload, h.Handoff = r.Hash(), r.Sized(), r.Sized()
	if err := r.End(); err != nil {
		return nil, malformed(err)
	}
	return h, nil
}

// leadsTo reports whether the path leads from a leaf to the root. A node without a
// sibling moves up unchanged.
func leadsTo(root, node Hash, index, count uint64, path []Hash) bool {
	if index >= count {
		return false
	}
	for ; count > 1; index, count = index/2, (count+1)/2 {
		if index^1 >= count {
			continue
		}
		if len(path) == 0 {
			return false
		}
		node, path = parentOf("VTC/merkle/1", node, path[0], index%2 == 1), path[1:]
	}
	return len(path) == 0 && node == root
}

func parentOf(tag string, node, sibling Hash, isRight bool) Hash {
	if isRight {
		node, sibling = sibling, node
	}
	return wire.TaggedHash(tag, node[:], sibling[:])
}

// VerifyTransaction checks that a result of "tx.proof" shows a transaction that has succeeded.
// The caller trusts the block after the transaction's, which proves its receipt. A false proof
// is a [*ProofError], and a transaction that has failed an [*ExecutionError].
func VerifyTransaction(proof api.TxProof, trustedBlock Hash) (*ProvenTransaction, error) {
	proven, err := VerifyInclusion(proof, trustedBlock)
	if err != nil {
		return nil, err
	}
	if proven.Receipt == nil {
		return nil, &ProofError{"the proof has no receipt, so the transaction may have failed; " +
			"ask for it again once the next block is final"}
	}
	if code := proven.Receipt.Code; code != "done" {
		return nil, &ExecutionError{code, "the proof shows that the transaction failed: " + code, nil}
	}
	return proven, nil
}

// VerifyInclusion checks only that a transaction is in a block, where it may have failed. The
// caller trusts that block, or the next if the proof has the receipt.
func VerifyInclusion(proof api.TxProof, trustedBlock Hash) (*ProvenTransaction, error) {
	if proof.Block == nil {
		return nil, &ProofError{"the transaction is not final"}
	}
	block, err := DecodeHeader(proof.Block.Header)
	if err != nil {
		return nil, err
	}
	proven := &ProvenTransaction{Block: block, Index: uint64(proof.Block.Index)}
	leaf := wire.TaggedHash("VTC/txleaf/1", proof.Tx)
	if !leadsTo(block.BodyRoot, leaf, proven.Index, uint64(block.TxCount), proof.Block.Path) {
		return nil, &ProofError{"the transaction is not in the block"}
	}
	if proven.DecodedTransaction, err = DecodeTransaction(proof.Tx); err != nil {
		return nil, malformed(err)
	}
	if proven.ID != proof.ID {
		return nil, &ProofError{"the proof is for another transaction"}
	}
	if proof.Executed != nil {
		if block, err = proven.verifyReceipt(proof.Executed); err != nil {
			return nil, err
		}
	}
	if block.ID != trustedBlock {
		return nil, &ProofError{"the proof is for another block"}
	}
	return proven, nil
}

// verifyReceipt sets the receipt, and returns the header that commits to it.
func (p *ProvenTransaction) verifyReceipt(executed *api.TxProofExecuted) (*Header, error) {
	next, err := DecodeHeader(executed.Header)
	if err != nil {
		return nil, err
	}
	if next.Parent != p.Block.ID {
		return nil, &ProofError{"the receipt is from another block"}
	}
	code := uint64(executed.Code)
	if code > math.MaxUint32 || executed.Result != nil && executed.GasUsed == nil {
		return nil, &ProofError{"the receipt is malformed"}
	}
	fee, feeBytes, feeErr := receiptAmount(executed.FeeUnits)
	burned, burnedBytes, burnedErr := receiptAmount(executed.BurnedUnits)
	if err := cmp.Or(feeErr, burnedErr); err != nil {
		return nil, malformed(err)
	}
	name := cmp.Or(records.ReceiptCode(code), strconv.FormatUint(code, 10))
	p.Receipt = &ProvenReceipt{Code: name, Fee: fee, Burned: burned, Result: executed.Result}
	data := slices.Concat(p.ID[:], wire.Uint(code, 4), feeBytes, burnedBytes)
	leaf := wire.TaggedHash("VTC/receipt/1", data)
	if executed.Result != nil {
		p.Receipt.GasUsed = uint64(*executed.GasUsed)
		leaf = wire.TaggedHash("VTC/receipt/2", data, wire.Uint(p.Receipt.GasUsed, 8), executed.Result[:])
	}
	if !leadsTo(next.ReceiptsRoot, leaf, p.Index, uint64(p.Block.TxCount), executed.Path) {
		return nil, &ProofError{"the receipt is not in the block"}
	}
	return next, nil
}

func receiptAmount(text string) (*big.Int, []byte, error) {
	units, err := ParseAmount(text, 0)
	if err != nil {
		return nil, nil, err
	}
	data, err := wire.Amount(units)
	return units, data, err
}
