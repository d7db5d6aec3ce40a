// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigInteger;

/**
 * The part of a transaction that every kind has. A request id needs a {@link FullEnvelope}.
 *
 * @param validUntil The last height that may include it; 0 for any.
 * @param fee In smallest units of the gas asset.
 */
public record Envelope(
        String chainId, long nonce, long validUntil, long gasLimit, BigInteger fee) {}
