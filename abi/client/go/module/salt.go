// SPDX-License-Identifier: Apache-2.0

package client

import (
	"encoding/binary"
	"time"

	"vtchain/client/records"
)

// A salt gives different ids to equal transactions that have one nonce or one key. Otherwise
// they would be one transaction, and both senders would get its receipt.
const (
	gasRange = 1 << 14
	// Such a limit may be the chain's maximum, and the salt is under a thousandth of it.
	gasAmple = 1 << 24
)

func randomSalt() uint64 { return binary.LittleEndian.Uint64(randomBytes(8)) % (1 << 52) }

// saltedGas costs nothing: unused gas is refunded, and a kind that is not metered ignores the limit.
func (d draft) saltedGas() uint64 {
	switch gas := *d.gasLimit; {
	case !records.IsMetered(d.payload) && (d.needsNonce() || d.keyed != nil):
		return randomSalt()
	case !d.needsNonce():
		return gas
	case gas >= gasAmple:
		return gas - randomSalt()%gasRange
	default:
		return gas + randomSalt()%gasRange
	}
}

func (d draft) saltedExpiry(expiry time.Duration) time.Duration {
	if !records.IsMetered(d.payload) {
		return expiry
	}
	return expiry - time.Duration(randomSalt())%(expiry/10+1)
}
