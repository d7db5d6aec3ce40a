// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.security.SecureRandom;

/**
 * Gives different ids to equal transactions that have one nonce or one key. Otherwise they would
 * be one transaction, and both senders would get its receipt.
 */
final class Salt {
    private static final long GAS_RANGE = 1L << 14;
    /** Such a limit may be the chain's maximum, and the salt is under a thousandth of it. */
    private static final long GAS_AMPLE = 1L << 24;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Salt() {}

    /** Unused gas is refunded, and a kind that is not metered ignores the limit. */
    static long gas(Payload payload, long limit, SendOptions options) {
        if (!Ledger.isMetered(payload.transactionKind())
                && (options.wantsNonce() || options.requestId != null)) {
            return RANDOM.nextLong(1L << 52);
        }
        long salt = options.wantsNonce() ? RANDOM.nextLong(GAS_RANGE) : 0;
        return limit >= GAS_AMPLE ? limit - salt : limit + salt;
    }

    static long expiry(Payload payload, long expiryMs) {
        return Ledger.isMetered(payload.transactionKind())
                ? expiryMs - RANDOM.nextLong(expiryMs / 10 + 1) : expiryMs;
    }
}
