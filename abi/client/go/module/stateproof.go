// SPDX-License-Identifier: Apache-2.0

package client

import (
	"slices"

	"vtchain/client/internal/wire"
	"vtchain/client/records"
)

const treeDepthMax = 256

// What the path of a state proof ends at.
const (
	endsAtNothing = iota
	endsAtEntry
	endsAtOther
)

// VerifyEntry checks a state proof against a state root that the caller trusts, or returns
// a [*ProofError]. The entry is nil if the proof shows that it is absent.
func VerifyEntry[E any, P interface {
	*E
	records.Record
}](key records.Key[E], proof []byte, trustedStateRoot Hash) (*E, error) {
	r := &wire.Reader{Rest: proof}
	roots := [][32]byte{r.Hash(), r.Hash(), r.Hash(), r.Hash()}
	if wire.TaggedHash("VTC/state/1", roots[0][:], roots[1][:], roots[2][:], roots[3][:]) != trustedStateRoot {
		return nil, &ProofError{"the proof is for another state"}
	}
	siblings, err := readSiblings(r)
	if err != nil {
		return nil, err
	}
	node, value, err := readLeaf(r, key.Path, len(siblings))
	if err != nil {
		return nil, err
	}
	if err := r.End(); err != nil {
		return nil, malformed(err)
	}
	for depth, sibling := range slices.Backward(siblings) {
		node = parentOf("VTC/node/1", node, sibling, bit(key.Path[:], depth))
	}
	if node != roots[key.Ledger] {
		return nil, &ProofError{"the entry is not in the state"}
	}
	if value == nil {
		return nil, nil
	}
	entry := new(E)
	if err := records.Decode(value, P(entry)); err != nil {
		return nil, malformed(err)
	}
	return entry, nil
}

func bit(data []byte, index int) bool { return data[index/8]>>(7-index%8)&1 == 1 }

// readSiblings reads a path from the root, in which a bitmap omits the empty subtrees.
func readSiblings(r *wire.Reader) ([]Hash, error) {
	depth := r.Uint(2)
	if depth > treeDepthMax {
		return nil, &ProofError{"the path is too long"}
	}
	siblings, isPresent := make([]Hash, depth), make([]byte, (depth+7)/8)
	r.Fill(isPresent)
	for i := range siblings {
		if bit(isPresent, i) {
			siblings[i] = r.Hash()
		}
	}
	return siblings, nil
}

// withoutSalt drops the zero byte and the 12 bytes that begin a salted value.
func withoutSalt(stored []byte) []byte {
	if len(stored) > 13 && stored[0] == 0 {
		return stored[13:]
	}
	return stored
}

// readLeaf returns the hash at the end of the path, and the entry's bytes or nil.
func readLeaf(r *wire.Reader, path Hash, depth int) (Hash, []byte, error) {
	switch r.Uint(1) {
	case endsAtNothing:
		return Hash{}, nil, nil
	case endsAtEntry:
		value := r.Sized()
		digest := wire.TaggedHash("VTC/value/1", value)
		return wire.TaggedHash("VTC/leaf/1", path[:], digest[:]), withoutSalt(value), nil
	case endsAtOther:
		other, digest := r.Hash(), r.Hash()
		isNeighbor := other != path
		for i := range depth {
			isNeighbor = isNeighbor && bit(other[:], i) == bit(path[:], i)
		}
		if isNeighbor {
			return wire.TaggedHash("VTC/leaf/1", other[:], digest[:]), nil, nil
		}
	}
	return Hash{}, nil, &ProofError{"the proof does not show absence"}
}
