// SPDX-License-Identifier: Apache-2.0
package vtchain;

import vtchain.internal.Host;
import vtchain.internal.JsonWriter;
import vtchain.internal.Operation;

/** The chain's exchange, on which a contract trades with its own balance. */
public final class Exchange {
    /** Call it through a {@link Remote} interface to place and cancel orders. */
    public static final Address ADDRESS = new Address("vt1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqysfc409");

    private Exchange() {}

    /**
     * Pays an exact amount of an asset by spending at most {@code limit} of another, and returns
     * what it has spent. A failure changes nothing, and is thrown as the {@link ChainException}
     * {@code ActionFailed} with the receipt code as its message.
     */
    public static Amount pay(Address to, Asset asset, Amount amount, Asset with, Amount limit) {
        JsonWriter request = Host.request().string(ADDRESS.text()).open('[').string("pay")
                .string(to.text()).string(asset.name()).string(amount.toString())
                .string(with.name()).string(limit.toString()).string("").close(']');
        return Amount.parse(Host.send(Operation.CALL, request).text());
    }
}
