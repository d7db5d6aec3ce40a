// SPDX-License-Identifier: Apache-2.0

package client

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"

	"vtchain/client/internal/wire"
	"vtchain/client/records"
)

// checkParsers requires that no parser panics, and that what one accepts has one encoding.
func checkParsers(t *testing.T, data []byte) {
	for _, record := range records.All() {
		if err := records.Decode(data, record); err == nil {
			if again, err := records.Encode(record); err != nil || !bytes.Equal(again, data) {
				t.Errorf("%T: %x became %x, %v", record, data, again, err)
			}
		} else if as[InputError](err) == nil {
			t.Errorf("%T: got %#v", record, err)
		}
	}
	if address, err := records.ParseAddress(string(data)); err == nil &&
		!bytes.EqualFold(data, fmt.Appendf(nil, "0x%x", address[1:])) &&
		!bytes.EqualFold(data, []byte(address.String())) && !bytes.EqualFold(data, []byte(address.SubchainString())) {
		t.Errorf("%q became %v", data, address)
	}
	if units, err := ParseAmount(string(data), 4); err == nil {
		if again, err := ParseAmount(FormatAmount(units, 4), 4); err == nil && again.Cmp(units) != 0 {
			t.Errorf("%q became %v and %v", data, units, again)
		}
	}
	if key, err := ParseKey(string(data), ""); err == nil && !bytes.Contains(data, []byte(key.Address().String())) {
		t.Errorf("%q became the key of %v", data, key.Address())
	}
	// No proof leads to these roots, but the parser gets past their hash.
	roots := bytes.Repeat([]byte{1}, 4*32)
	_, err := VerifyEntry(records.KeyOfAccount(Address{}), append(roots, data...), wire.TaggedHash("VTC/state/1", roots))
	if as[ProofError](err) == nil {
		t.Errorf("the proof %x gave %v", data, err)
	}
	if header, err := DecodeHeader(data); (header == nil) == (err == nil) {
		t.Errorf("the header %x gave %v and %v", data, header, err)
	}
	if file, err := ParseMultisig[MultisigFile](data); err == nil {
		if again, err := ParseMultisig[MultisigFile](FormatMultisig(file)); err != nil || !reflect.DeepEqual(again, file) {
			t.Errorf("%q became %v, %v", data, again, err)
		}
	} else if as[InputError](err) == nil {
		t.Errorf("%q: got %#v", data, err)
	}
	if tx, err := DecodeTransaction(data); err == nil && tx.Payload != nil &&
		reflect.TypeOf(tx.Payload) != reflect.TypeOf(records.NewPayload(tx.Kind)) {
		t.Errorf("%x has a %T", data, tx.Payload)
	}
}

func seeds() [][]byte {
	key := testKey()
	compound := Must(records.Compound(key.Address(), &records.TxNotarize{Note: "a"}, &records.TxTransfer{}))
	account := testAccount()
	proposal := Must(NewProposal(account, compound, Envelope{RequestID: &RequestID{}}))
	return [][]byte{
		FormatMultisig(account), FormatMultisig(proposal), FormatMultisig(Must(proposal.Sign(key))),
		Must(records.Encode(compound)), Must(SignTransaction(key, compound, Envelope{})).Raw,
		[]byte(key.ExportUnencrypted()), []byte(key.Address().String()), []byte("12.50"), make([]byte, 70),
	}
}

func TestParsersOnMutatedInput(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, seed := range seeds() {
		for range 60 {
			data := bytes.Clone(seed)
			data[random.IntN(len(data))] = byte(random.IntN(256))
			checkParsers(t, data)
			checkParsers(t, data[:random.IntN(len(data))])
		}
	}
}

func FuzzParsers(f *testing.F) {
	for _, seed := range seeds() {
		f.Add(seed)
	}
	f.Fuzz(checkParsers)
}
