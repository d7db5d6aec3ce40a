// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.time.Instant;

/**
 * Selects the entries of a statement: {@code StatementOptions.DEFAULT.withAsset(gold)}.
 *
 * @param asset An id, ISSUER/SYMBOL or a native symbol, or null for the chain's token.
 * @param from The start of the period, or null.
 * @param to The first moment after it, or null.
 * @param pageSize How many entries one request fetches, from 1 to 1000.
 */
public record StatementOptions(String asset, Instant from, Instant to, int pageSize) {
    public static final StatementOptions DEFAULT = new StatementOptions(null, null, null, 1000);

    public StatementOptions withAsset(String name) {
        return new StatementOptions(name, from, to, pageSize);
    }

    public StatementOptions withPeriod(Instant start, Instant end) {
        return new StatementOptions(asset, start, end, pageSize);
    }

    public StatementOptions withPageSize(int size) {
        return new StatementOptions(asset, from, to, size);
    }
}
