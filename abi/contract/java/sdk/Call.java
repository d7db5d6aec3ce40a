// SPDX-License-Identifier: Apache-2.0
package vtchain;

import vtchain.internal.Generated;

/**
 * The target and terms of calls to another contract, for example
 * {@code Call.to(shop).paying(price).as(Shop.class).buy("tea")}. A failure of the callee is thrown
 * as a {@link ChainException}. A null asset is the chain's token, and null gas is all that is left.
 */
public record Call(Address target, Amount amount, Asset asset, Long gas) {
    public static Call to(Address target) {
        return new Call(target, Amount.ZERO, null, null);
    }

    /** Sends an amount of the chain's token with each call. */
    public Call paying(Amount payment) {
        return paying(payment, null);
    }

    public Call paying(Amount payment, Asset paidIn) {
        return new Call(target, payment, paidIn, gas);
    }

    /** Limits the callee's gas, so that the caller survives {@code Trap} and {@code OutOfGas}. */
    public Call withGas(long limit) {
        return new Call(target, amount, asset, limit);
    }

    /** Returns an object whose methods call the target. The interface must be {@link Remote}. */
    public <T> T as(Class<T> remote) {
        return remote.cast(Generated.dispatcher().stub(remote, this));
    }
}
