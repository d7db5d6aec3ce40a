// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigInteger;

/**
 * The part of a transaction that every kind has.
 *
 * @param validUntil The last height that may include it; 0 for any.
 * @param fee In smallest units of the gas asset.
 * @param version The version of the encoding, 1 or 3.
 * @param requestId Null, or what replaces the nonce and {@code validUntil} in version 3.
 */
public record Envelope(String chainId, long nonce, long validUntil, long gasLimit,
        BigInteger fee, int version, SignedTransaction.RequestId requestId) {
    /** What the node reports as the nonce of a transaction with a request id. */
    static final long NO_NONCE = (1L << 53) - 1;

    /**
     * Each transaction that is signed with this envelope gets a random request id, which expires
     * in 5 minutes by this machine's clock.
     */
    public Envelope(String chainId, long gasLimit, BigInteger fee) {
        this(chainId, null, gasLimit, fee);
    }

    /** An envelope with a request id. */
    public Envelope(
            String chainId, SignedTransaction.RequestId requestId, long gasLimit, BigInteger fee) {
        this(chainId, NO_NONCE, 0, gasLimit, fee, 3, requestId);
    }

    /** An envelope with a nonce. */
    public Envelope(String chainId, long nonce, long validUntil, long gasLimit, BigInteger fee) {
        this(chainId, nonce, validUntil, gasLimit, fee, 1, null);
    }
}
