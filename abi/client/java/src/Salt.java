// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.security.SecureRandom;

/** Gives equal transactions different ids. core/wire/salt.h defines the method. */
public final class Salt {
    private static final long MIN = 1L << 52;
    private static final long GAS_RANGE = 1L << 14;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Salt() {}

    /** Returns a random height that no chain reaches, for {@link Envelope#validUntil}. */
    public static long random() {
        return MIN + RANDOM.nextLong(MIN);
    }

    static Envelope apply(Envelope envelope, Payload payload) {
        long validUntil = envelope.validUntil();
        long gas = envelope.gasLimit();
        if (validUntil == 0) {
            validUntil = random();
        } else if (!Ledger.isMetered(payload.transactionKind())) {
            gas = random();
        }
        return new Envelope(envelope.chainId(), envelope.nonce(), validUntil, gas, envelope.fee());
    }

    static long estimate(long gas, long used, long validFor) {
        return validFor != 0 && gas > used
                ? gas - random() % GAS_RANGE % ((gas - used) / 4 + 1)
                : gas;
    }
}
