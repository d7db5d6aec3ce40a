// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.function.Supplier;

/** Gives equal transactions different ids. core/wire/salt.h defines the method. */
public final class Salt {
    private static final long MIN = 1L << 52;
    private static final long EXTRA_GAS_RANGE = 1L << 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Salt() {}

    /** Returns a random height that no chain reaches, for {@link Envelope#validUntil}. */
    public static long random() {
        return MIN + RANDOM.nextLong(MIN);
    }

    static Envelope apply(Envelope envelope, Payload payload, Api.ChainStatusResult chain,
            Supplier<Api.TxFeeResult> quote, boolean isFeeFixed) {
        long validUntil = envelope.validUntil();
        long gas = envelope.gasLimit();
        BigInteger fee = envelope.fee();
        if (validUntil == 0) {
            validUntil = random();
        } else if (!Ledger.isMetered(payload.transactionKind())) {
            gas = random();
        } else {
            long extra = random() % EXTRA_GAS_RANGE;
            if (chain.contracts() != null && gas > chain.contracts().blockGas() - extra) {
                extra = -(extra % (gas / 1024 + 1));
            }
            var unit = quote.get();
            var price = Amounts.toUnits(unit.gas(), (int) chain.gas().decimals());
            if (isFeeFixed && extra > 0) {
                while (extra > 0 && price.multiply(BigInteger.valueOf(gas + extra - 1))
                        .add(unit.units()).compareTo(fee) > 0) {
                    extra /= 2;
                }
            } else {
                fee = fee.add(price.multiply(BigInteger.valueOf(extra))).max(BigInteger.ZERO);
            }
            gas += extra;
        }
        return new Envelope(envelope.chainId(), envelope.nonce(), validUntil, gas, fee);
    }
}
