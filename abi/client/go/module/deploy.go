// SPDX-License-Identifier: Apache-2.0

package client

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"time"

	"vtchain/client/api"
	"vtchain/client/internal/wire"
	"vtchain/client/records"
)

const (
	pieceBytes    = 48 << 10
	pieceBytesMin = 256
	// setbacksMax is how often other uploads of the same file and sender may set ours back.
	setbacksMax = 32

	migrationPoll = 250 * time.Millisecond
)

// A Deployment is a new contract.
type Deployment struct {
	// Package is the file from `vtchain contract build`.
	Package []byte
	// Runtime is the interpreter that the package needs, unless the chain has it.
	Runtime []byte
	// Args are those of the method "init".
	Args []any
	// Amount and Asset are sent to the contract, as in a [Payment].
	Amount, Asset string
}

// Deploy uploads a package and runs its "init". The options do not apply to the uploads.
func (c *Client) Deploy(ctx context.Context, signer Signer, d Deployment, options ...SendOption) (*Contract, error) {
	if collect(options).sponsor != (Address{}) {
		return nil, badInput("a deployment cannot have a sponsor")
	}
	if _, err := collect(options).keyedRequest(); err != nil {
		return nil, err
	}
	var file records.Package
	err := records.Decode(d.Package, &file)
	if err != nil {
		return nil, err
	}
	contract := &Contract{Client: c}
	if json.Unmarshal([]byte(file.Interface), &contract.Interface) != nil {
		return nil, badInput("the package has no interface")
	}
	payload := &records.TxInvoke{Act: records.TxInvokeActDeploy, Code: new(Hash)}
	if _, hasInit := find(contract.Interface.Methods, "init"); hasInit || len(d.Args) > 0 {
		if payload.Input, err = contract.canonicalInput(ctx, "init", d.Args); err != nil {
			return nil, err
		}
	}
	if payload.Amount, payload.Asset, err = c.Units(ctx, cmp.Or(d.Amount, "0"), d.Asset); err != nil {
		return nil, err
	}
	if len(d.Runtime) > 0 {
		if _, err = c.Upload(ctx, signer, d.Runtime); err != nil {
			return nil, err
		}
	}
	if *payload.Code, err = c.Upload(ctx, signer, d.Package); err != nil {
		return nil, err
	}
	outcome, err := c.Send(ctx, signer, payload, options...)
	if err != nil {
		return nil, err
	}
	switch {
	case outcome.Run != nil:
		contract.Address = outcome.Run.Contract
	case !collect(options).needsNonce():
		digest := wire.TaggedHash("VTC/contractaddress/2", outcome.ID[:])
		copy(contract.Address[1:], digest[:])
	default:
		return nil, fmt.Errorf("transaction %v has deployed the contract, but %w", outcome.ID, errNoRun)
	}
	return contract, nil
}

// Upload stores a package or a runtime on the chain, or resumes doing so, and returns its id.
func (c *Client) Upload(ctx context.Context, signer Signer, data []byte) (Hash, error) {
	id := Hash(sha256.Sum256(data))
	offset, err := c.uploadedBytes(ctx, signer, id, len(data))
	if err != nil {
		return id, err
	}
	size, setbacks := pieceBytes, 0
	for offset < len(data) {
		piece := data[offset:min(offset+size, len(data))]
		_, err := c.Send(ctx, signer, &records.TxUpload{
			File: id, Size: uint32(len(data)), Offset: uint32(offset), Data: piece,
		})
		switch rejected, failed := as[RejectedError](err), as[ExecutionError](err); {
		case err == nil:
			offset += len(piece)
		case rejected != nil && rejected.Code == "too_large" && size > pieceBytesMin:
			// The chain limits transactions to less than the usual size.
			size = max(size/2, pieceBytesMin)
		case failed != nil && failed.Code == "bad_piece":
			// Another program with this key has sent a piece.
			tried := offset
			if offset, err = c.uploadedBytes(ctx, signer, id, len(data)); err != nil {
				return id, err
			}
			if offset <= tried {
				setbacks++
			}
			if setbacks > setbacksMax {
				return id, &RejectedError{Code: "bad_piece", Message: "other uploads with this key keep restarting the file; try again"}
			}
		default:
			return id, err
		}
	}
	return id, nil
}

func (c *Client) uploadedBytes(ctx context.Context, signer Signer, id Hash, size int) (int, error) {
	// In this order, an upload that ends in between is not started again.
	begun, err := c.RPC.ContractsUpload(ctx, api.ContractsUploadParams{Sender: senderOf(signer), ID: id})
	if err != nil {
		return 0, err
	}
	stored, err := c.RPC.ContractsFile(ctx, api.ContractsFileParams{ID: id})
	switch {
	case stored.Value != nil:
		return size, err
	case begun.Value != nil:
		return int(min(uint64(begun.Value.Received), uint64(size))), err
	}
	return 0, err
}

// WaitForMigration waits for the migration that an upgrade has begun, and returns how many
// rows it has skipped. The client's timeout begins again whenever it advances.
func (c *Client) WaitForMigration(ctx context.Context, contract Address) (uint64, error) {
	var rows api.Number
	for since := time.Now(); ; sleep(ctx, migrationPoll) {
		found, err := c.RPC.ContractGet(ctx, api.ContractGetParams{Address: contract, Count: api.Uint64(1)})
		if err != nil {
			return 0, err
		}
		switch m := found.Migration; {
		case m == nil:
			return uint64(*cmp.Or(found.SkippedRows, new(api.Number))), nil
		case m.Error != nil:
			return 0, failureOf("migrating", "", &api.Run{Error: m.Error}, nil)
		case m.Rows != rows:
			rows, since = m.Rows, time.Now()
		case time.Since(since) >= c.timeout:
			return 0, &UnavailableError{Reason: fmt.Sprintf(
				"the migration of %v does not advance; check the chain's status, and wait again", contract)}
		}
	}
}
