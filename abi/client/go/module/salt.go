// SPDX-License-Identifier: Apache-2.0

package client

import (
	"cmp"
	"crypto/rand"
	"encoding/binary"

	"vtchain/client/api"
	"vtchain/client/records"
)

const (
	saltMin  = 1 << 52
	gasRange = 1 << 14
)

// RandomSalt returns a random height that no chain reaches, for [Envelope.ValidUntil].
func RandomSalt() uint64 {
	var bits [8]byte
	rand.Read(bits[:]) // It never returns an error.
	return saltMin + binary.LittleEndian.Uint64(bits[:])%saltMin
}

// salted gives equal transactions different ids. core/wire/salt.h defines the method.
func (e FullEnvelope) salted(d draft) FullEnvelope {
	switch salt := RandomSalt(); {
	case e.ValidUntil == 0:
		e.ValidUntil = salt
	case !records.IsMetered(d.payload):
		e.GasLimit = salt
	}
	return e
}

// saltRequest tells attempts with one key apart.
func (e *FullEnvelope) saltRequest(d draft) {
	if !records.IsMetered(d.payload) {
		e.GasLimit = RandomSalt()
		return
	}
	expiryMs := cmp.Or(d.requestExpiry, requestExpiryDefault).Milliseconds()
	e.RequestID.ExpiresMs -= int64(RandomSalt()) % (expiryMs/10 + 1)
}

func saltedEstimate(trial api.TxSimulateResult, validFor uint64) *uint64 {
	gas, used := uint64(trial.GasEstimate), uint64(trial.GasUsed)
	if validFor > 0 && gas > used {
		gas -= RandomSalt() % gasRange % ((gas-used)/4 + 1)
	}
	return &gas
}
