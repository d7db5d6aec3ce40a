// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigInteger;

/**
 * An {@link Envelope} with what version 3 adds.
 *
 * @param validUntil The last height that may include it; 0 for any.
 * @param fee In smallest units of the gas asset.
 * @param version 1, or 3, which needs rule version 3.
 * @param requestId Null, or what replaces the nonce and {@code validUntil} in version 3.
 */
public record FullEnvelope(String chainId, long nonce, long validUntil, long gasLimit,
        BigInteger fee, int version, SignedTransaction.RequestId requestId) {
    /** What the node reports as the nonce of a transaction with a request id. */
    static final long NO_NONCE = (1L << 53) - 1;

    /** An envelope of version 1, which every chain accepts. */
    public FullEnvelope(Envelope basic) {
        this(basic.chainId(), basic.nonce(), basic.validUntil(), basic.gasLimit(), basic.fee(), 1,
                null);
    }

    /** An envelope of version 3 with a request id. */
    public FullEnvelope(
            String chainId, SignedTransaction.RequestId requestId, long gasLimit, BigInteger fee) {
        this(chainId, NO_NONCE, 0, gasLimit, fee, 3, requestId);
    }

    /** Leaves out the version and the request id. */
    public Envelope basic() {
        return new Envelope(chainId, nonce, validUntil, gasLimit, fee);
    }
}
