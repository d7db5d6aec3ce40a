// SPDX-License-Identifier: Apache-2.0

package client

import (
	"bytes"
	"encoding/json"
	"io"
	"os"

	"vtchain/client/api"
)

const (
	multisigFormat  = "vtchain multisig 1"
	multisigFileMax = 256 << 10
)

// A MultisigFile is a [*MultisigAccount], a [*Proposal] or a [*Signature]. The command line
// and the wallet use the same files.
type MultisigFile interface {
	fields() multisigFields
}

type multisigFields struct {
	Format    string         `json:"format"`
	What      string         `json:"what"`
	Account   *accountFields `json:"account,omitzero"`
	Unsigned  api.Hex        `json:"unsigned,omitzero"`
	ID        Hash           `json:"id,omitzero"`
	Key       api.Hex        `json:"key,omitzero"`
	Signature api.Hex        `json:"signature,omitzero"`
}

type accountFields struct {
	Scheme    string    `json:"scheme"`
	All       bool      `json:"all"`
	Threshold int       `json:"threshold"`
	Keys      []api.Hex `json:"keys"`
	Address   *Address  `json:"address"`
}

func (a *MultisigAccount) fields() multisigFields {
	address := a.OwnAddress()
	account := &accountFields{Scheme: schemeNames[a.scheme], Threshold: a.threshold, Address: &address}
	for _, key := range a.keys {
		account.Keys = append(account.Keys, key)
	}
	return multisigFields{What: "account", Account: account}
}

func (p *Proposal) fields() multisigFields {
	return multisigFields{What: "transaction", Account: p.account.fields().Account, Unsigned: p.unsigned}
}

func (s *Signature) fields() multisigFields {
	return multisigFields{What: "signature", ID: s.ID, Key: s.Key, Signature: s.Signature}
}

func (f *accountFields) decode() (*MultisigAccount, error) {
	if f == nil {
		return nil, badInput(`"account" is missing`)
	}
	if f.All {
		return nil, badInput("the keys of this account sign as one (MuSig2); use the command line or the wallet for it")
	}
	var keys [][]byte
	for _, key := range f.Keys {
		keys = append(keys, key)
	}
	for scheme, name := range schemeNames {
		if name == f.Scheme {
			account, err := NewMultisigAccount(scheme, f.Threshold, keys...)
			if err == nil && f.Address != nil && *f.Address != account.Address() {
				return nil, badInput("its address is not that of its keys and threshold")
			}
			return account, err
		}
	}
	return nil, badInput("the scheme is schnorr or ed25519, not %.20q", f.Scheme)
}

func (f multisigFields) decode() (MultisigFile, error) {
	switch f.What {
	case "account":
		return f.Account.decode()
	case "transaction":
		account, err := f.Account.decode()
		if err != nil {
			return nil, err
		}
		return decodeProposal(account, f.Unsigned)
	case "signature":
		if len(f.Key) != memberKeyBytes || len(f.Signature) != signatureBytes {
			return nil, badInput(`"key" needs %d bytes and "signature" %d`, memberKeyBytes, signatureBytes)
		}
		return &Signature{f.ID, f.Key, f.Signature}, nil
	}
	return nil, badInput("it holds %.20q, which is no account, transaction or signature", f.What)
}

// ParseMultisig reads the text of a file, which has at most 256 KiB.
func ParseMultisig[T MultisigFile](text []byte) (file T, err error) {
	var fields multisigFields
	if len(text) > multisigFileMax {
		return file, badInput("a multisig file has at most %d bytes", multisigFileMax)
	}
	if err := json.Unmarshal(bytes.TrimPrefix(text, []byte("\ufeff")), &fields); err != nil {
		return file, badInput("this is not a multisig file: %w", err)
	}
	if fields.Format != multisigFormat {
		return file, badInput("its format is not %q", multisigFormat)
	}
	found, err := fields.decode()
	if err != nil {
		return file, err
	}
	file, isWanted := found.(T)
	if !isWanted {
		return file, badInput("it holds %q, but a %T is needed", fields.What, file)
	}
	return file, nil
}

// LoadMultisig reads a file, as in LoadMultisig[*Proposal]("pay.tx"). For an account it
// honours a file PATH.acts-for, as [LoadKey] does.
func LoadMultisig[T MultisigFile](path string) (file T, err error) {
	source, err := os.Open(path)
	if err != nil {
		return file, &InputError{Err: err}
	}
	defer source.Close()
	text, err := io.ReadAll(io.LimitReader(source, multisigFileMax+1))
	if err == nil {
		file, err = ParseMultisig[T](text)
	}
	if err != nil {
		return file, badInput("%s: %w", path, err)
	}
	if a, isAccount := any(file).(*MultisigAccount); isAccount {
		if a.account, err = recordedAccount(path, a.account); err != nil {
			return *new(T), err
		}
	}
	return file, nil
}

// FormatMultisig returns the text of a file.
func FormatMultisig(file MultisigFile) []byte {
	fields := file.fields()
	fields.Format = multisigFormat
	return append(Must(json.MarshalIndent(fields, "", "  ")), '\n')
}

// SaveMultisig writes a new file. It never overwrites one.
func SaveMultisig(path string, file MultisigFile) error {
	return createFile(path, FormatMultisig(file), 0o644)
}
